package import ClusterModel
package import FaultTolerance
internal import Syntax

extension Assessment {
  /// The repair as an instruction; `nil` if the input shows no damage.
  package var repairAdvice: String? {
    damage.map { $0.advice(cluster.managingTool, input: repairInput($0)) }
  }

  /// Returns the arguments that read the cluster again, without the sources that cannot answer.
  package func repairInput(_ damage: Damage) -> CommandInput {
    var input = cluster.commandInput
    let names = MachineNames([cluster])
    let silent = cluster.failures.filter { $0.failureClass == .node }.map(\.name)
    input.destinations = input.destinations.filter { !silent.contains(names.machine($0.key) ?? "") }
    // The API needs a quorum and valid certificates.
    switch damage {
    case .noQuorum, .expiredCertificates:
      let files = input.paths.filter { PathName.liveContext(of: $0) == nil }
      let hasOtherSources = !files.isEmpty || !input.destinations.isEmpty || input.hasCommands
      if hasOtherSources, cluster.stated.presence.query == nil { input.paths = files }
    default: break
    }
    // Without --merge, migrate takes a second path for the target.
    input.merges = input.paths.count > 1
    return input
  }
}

extension Damage {
  /// Returns the repair as an instruction. Bringing a machine back always comes before replacing it.
  package func advice(_ tool: ManagingTool?, input: CommandInput) -> String {
    func migrate(_ flags: [String] = []) -> String {
      guard tool?.installer.hasRecoveryPage != false else { return "see `haplan explain recovery`" }
      return "run `\(SuggestedCommand(["migrate"], input: input, trailing: flags).text)`"
    }
    func dead(_ names: [String]) -> [String] { ["--dead", names.joined(separator: ",")] }
    switch self {
    case .reported(_, let next): return next
    case .rejectsWrites(.noSpace):
      return "free space in etcd and disarm the alarm: for the steps, \(migrate())"
    case .expiredCertificates: return "renew the expired certificates: for the steps, \(migrate())"
    case .rejectsWrites(.corrupt):
      return
        "find the corrupt member with `\(EtcdQuery.alarms.command(for: tool))`, then \(migrate(dead(["MEMBER"]))) "
        + "and `\(tool == .talos ? "talosctl etcd" : "etcdctl") alarm disarm`"
    case .rejectsWrites(.split):
      return
        "stop the API servers, save a snapshot of each etcd cluster, and choose the one to keep"
    case .rejectsWrites(.noLeader), .rejectsWrites(.stalled):
      return
        "bring back any etcd member that is down, and check that the members can reach each other"
    case .noHealthyMember:
      return
        "bring back any etcd machine that is down. Without quorum, a running member is unhealthy too, so add "
        + "the output of `\(EtcdQuery.memberStatus.command(for: tool))` from each member to find those that are up"
    case .moved(let moved):
      return
        "bring \(moved.node) back at \(moved.oldAddress); if it has to stay at \(moved.newAddress), "
        + migrate(dead([moved.member]))
        + ([.k3s, .rke2, .talos].contains(tool) ? "" : ", then join it again")
    case .noQuorum(let silent, let needed):
      let some =
        if needed >= silent.count {
          Words.listed(silent)
        } else if needed == 1, silent.count == 2 {
          silent.joined(separator: " or ")
        } else {
          "\(needed) of \(Words.listed(silent))"
        }
      let method = tool?.installer.recoveryMethod.map { ", which uses \($0)" } ?? ""
      return
        "bring \(some) back, which restores quorum; only if \(silent.count == 1 ? "it is" : "they are") gone for good, "
        + migrate(dead(silent) + ["--recover"]) + method
    case .down(let outages, let stale, let replaceable):
      let subjects =
        outages.map { $0.subject(among: outages) }.uniqued + stale.map { "etcd member \($0)" }
      let back = "bring \(Words.few(subjects)) back"
      guard !replaceable.isEmpty else { return back }
      let (pronoun, verb) = replaceable.count == 1 ? ("it", "is") : ("they", "are")
      let areAllReplaceable = subjects.count == replaceable.count
      let subject = areAllReplaceable ? pronoun : Words.listed(replaceable)
      return "\(back); if \(subject) \(verb) gone for good, \(migrate(dead(replaceable)))"
    }
  }
}

extension Outage {
  /// The thing that is down, such as `m3` or `the scheduler on m2 and m3`.
  fileprivate func subject(among outages: [Outage]) -> String {
    let machines = outages.filter { $0.failureClass == failureClass && $0.cause == cause }
    return switch (failureClass, cause) {
    case (.node, _), (_, .stopped(.kubeVIP)): name
    case (_, .stopped(let program)): "\(program.rawValue) on \(name)"
    case (_, .silentStore(let store)): "the \(store) etcd member on \(name)"
    case (.etcdMember, _): "etcd member \(name)"
    default: "the \(Words.noun(of: failureClass)) on \(Words.few(machines.map(\.name)))"
    }
  }
}
