import ClusterModel
import Syntax

struct EtcdTimingMismatch: Rule {
  static let about = RuleMetadata(
    name: "etcd-timing-mismatch", category: .etcdTiming, grades: [.warning],
    summary: "etcd members have different heartbeat intervals or election timeouts.",
    rationale: """
      A member with a shorter election timeout starts elections while the leader is healthy. A \
      leader with a longer heartbeat interval causes its followers to do the same. The cluster \
      changes leader repeatedly, and writes are blocked during each election.
      """,
    remedy: "Set the same heartbeat interval and election timeout on all members.",
    sources: ["etcd.io docs tuning: the values should be the same for all members"],
    fixRisk: "the timeouts may have been tuned for your network and disks",
    examples: [
      .bad(
        ExampleText.etcdPods(
          ["--name=e1", "--election-timeout=5000", "--heartbeat-interval=500"],
          ["--name=e2", "--election-timeout=⟦1000⟧", "--heartbeat-interval=100"]),
        file: "etcd.yaml",
        fixed: ExampleText.etcdPods(
          ["--name=e1", "--election-timeout=5000", "--heartbeat-interval=500"],
          ["--name=e2", "--election-timeout=5000", "--heartbeat-interval=500"])),
      .bad(
        ExampleText.etcdPods(["--name=e1", "--heartbeat-interval=⟦200⟧"], ["--name=e2"]),
        file: "etcd.yaml"),
      .good(
        ExampleText.etcdPods(
          ["--name=e1", "--heartbeat-interval=100"], ["--name=e2"], ["--name=e3"]),
        file: "etcd.yaml"),
    ])

  /// A known timing value of one member.
  private struct MemberTiming {
    let process: EtcdProcess
    let milliseconds: Int64
    let span: Span?

    init?(_ process: EtcdProcess, _ fact: Fact<Int64>) {
      guard let value = fact.value else { return nil }
      self.process = process
      milliseconds = value
      span = fact.span
    }

    var name: String { process.invocation.machine ?? "the other members" }
  }

  func violations(in view: ClusterView) -> [Violation] {
    // Other rules report timings that stop etcd from starting.
    let processes = view.etcdProcesses.filter { view.cluster.starts($0.invocation) }
    let heartbeats = processes.compactMap { MemberTiming($0, $0.timing.heartbeat) }
    let elections = processes.compactMap { MemberTiming($0, $0.timing.election) }
    let differing =
      [("election timeout", elections), ("heartbeat interval", heartbeats)].first { _, values in
        Set(values.map(\.milliseconds)).count > 1
      }
    guard let (title, values) = differing,
      let most = values.map(\.milliseconds).mostFrequent,
      let other = values.last(where: { $0.milliseconds != most && $0.span != nil })
        ?? values.last(where: { $0.span != nil }), let span = other.span,
      let usual = values.first(where: { $0.milliseconds != other.milliseconds })
    else { return [] }
    var violation = Violation(
      "\(title) is \(other.milliseconds) ms on \(other.name) but \(usual.milliseconds) ms on "
        + "\(usual.name), which can cause needless elections",
      of: "etcd", at: span)
    violation.related = values.compactMap { value in
      guard let place = value.span, place != span else { return nil }
      return .init("\(title) \(value.milliseconds) ms on \(value.name)", at: place)
    }
    violation.timedComponents = [.etcd]
    violation.help = "set the same heartbeat-interval and election-timeout on all members"
    violation.fix = fix(heartbeats, elections, processes)
    return [violation]
  }

  /// Returns a fix that applies the majority's timings, or else the longest, to all members.
  /// Requires that etcd accepts the pair and that every differing value can be edited.
  private func fix(
    _ heartbeats: [MemberTiming], _ elections: [MemberTiming], _ processes: [EtcdProcess]
  ) -> Fix? {
    guard heartbeats.count == processes.count, elections.count == processes.count else {
      return nil
    }
    let most = zip(heartbeats, elections).map { [$0.milliseconds, $1.milliseconds] }.majority
    guard let heartbeat = most?.first ?? heartbeats.map(\.milliseconds).max(),
      let election = most?.last ?? elections.map(\.milliseconds).max(),
      election >= heartbeat.saturatingMultiply(EtcdTiming.minimumHeartbeatRatio)
    else { return nil }
    var changes: [Change] = []
    let wanted = [
      (EtcdTiming.heartbeatFlag, heartbeat, heartbeats),
      (EtcdTiming.electionFlag, election, elections),
    ]
    for (flag, wanted, values) in wanted {
      for value in values where value.milliseconds != wanted {
        guard let change = value.process.change(flag, to: wanted) else { return nil }
        if !changes.contains(change) { changes.append(change) }
      }
    }
    return Fix(
      "set heartbeat-interval to \(heartbeat) and election-timeout to \(election) on all members",
      safety: .unsafe, changes)
  }
}
