import ClusterModel
import Syntax

struct KeepalivedScriptMissing: Rule {
  private static let unknownScriptGrade = Grade.advice.only(
    "it is unknown whether a script fails with the proxy")
  static let about = RuleMetadata(
    name: "keepalived-script-missing", category: .loadBalancer,
    grades: [.weakness, unknownScriptGrade],
    summary: "keepalived does not monitor the service behind its virtual IP.",
    rationale: """
      Without a health check, keepalived moves the virtual IP only when the whole machine fails. If \
      just the proxy exits, the virtual IP stays on a machine that cannot serve requests. A script \
      counts only if it then exits with a nonzero status, or stops keepalived. A later command such as \
      `echo` or `tee` hides a failure, and `pgrep haproxy` also matches a script named check_haproxy.sh.
      """,
    remedy: "Monitor the proxy with a vrrp_script listed in track_script, or with track_process.",
    sources: ["keepalived.conf(5), track_script", "kubeadm docs/ha-considerations.md"],
    examples: [
      .bad(
        ExampleKeepalived.instance("virtual_router_id 51", "priority 100", script: nil)
          .replacing("VI_1", with: "⟦VI_1⟧"), file: "keepalived.conf"),
      .good(
        ExampleKeepalived.instance("virtual_router_id 51", "priority 100"),
        file: "keepalived.conf"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    missingCheckViolations(in: view) + view.cluster.vrrpGroups.compactMap(unknownScriptViolation)
  }

  private func unknownScriptViolation(in group: VRRPGroup) -> Violation? {
    let scripts = group.decisiveUnknownScripts
    guard let name = scripts.first?.name else { return nil }

    let reason =
      "it is unknown whether \(name.value) fails when the service behind VIP \(group.address) is down"
    let step =
      "track a direct check too, such as `pidof haproxy`, or suppress this finding if \(name.value) does fail"
    var violation = Violation(reason, at: name.span)
    violation.label = "the script's result could not be determined"
    violation.related = scripts.dropFirst().map { .init("also here", at: $0.name.span) }
    violation.help = step
    violation.grade = Self.unknownScriptGrade
    violation.doubt = Doubt(reaching: [.clientAccess], reason, step: step, at: name.span)
    return violation
  }

  private func missingCheckViolations(in view: ClusterView) -> [Violation] {
    if view.cluster.balancers.allSatisfy(\.vrrp.isEmpty) { return [] }
    // Another rule reports a script that always fails.
    let failing = Set(view.cluster.unservedPortProbes.map(\.script.name.span))
    var seen: Set<Span> = []
    var found: [(name: String, instance: VRRPInstance)] = []
    for balancer in view.cluster.balancers {
      guard !balancer.isKernelBased || reachesOnlyItsOwnServer(balancer) else { continue }
      for instance in balancer.vrrp where !instance.mayNoticeProxyFailure {
        if instance.scripts.contains(where: { failing.contains($0.name.span) }) { continue }
        guard seen.insert(instance.name.span).inserted else { continue }
        found.append((balancer.name, instance))
      }
    }
    guard let first = found.first else { return [] }
    let address = first.instance.addresses.first.map { "VIP \($0.value)" } ?? "the VIP"
    let names = Set(found.map(\.name))
    let others = names.count > 1 ? " (and \(names.count - 1) more)" : ""
    var violation = Violation(
      "\(first.name)\(others) keeps \(address) even if the service behind it is down",
      on: first.name, at: first.instance.name.span)
    violation.label = "no health check"
    if let script = first.instance.ignoredScript {
      violation.notes = ["keepalived ignores weighted scripts in a vrrp_sync_group"]
      violation.related = [.init("this script is ignored", at: script.span)]
    }
    violation.related += found.dropFirst().map {
      .init("no health check here either", at: $0.instance.name.span)
    }
    violation.help =
      first.instance.ignoredScript == nil
      ? "add a track_script that probes the local proxy" : "remove `weight` from the script"
    if let script = first.instance.bypassingScript {
      violation.label = "does not monitor the proxy"
      violation.related = [.init("probes only the API server", at: script.span)]
      violation.related += found.dropFirst().map { .init("also here", at: $0.instance.name.span) }
      violation.help = "make \(script.value) probe the port that the proxy listens on"
    } else if let script = first.instance.scripts.first?.name {
      violation.label = "no check fails with the proxy"
      violation.related = [.init("still exits 0 if the proxy is down", at: script.span)]
      violation.related += found.dropFirst().map { .init("also here", at: $0.instance.name.span) }
      violation.help =
        "make \(script.value) exit 1 if the proxy is down, or track a check such as `pidof haproxy`"
    }
    if let place = view.cluster.balancers.first(where: reachesOnlyItsOwnServer)?.natSetting {
      violation.notes.append(
        "with NAT, other API servers reply directly to clients in their subnet, so only the holder's "
          + "own API server works unless SNAT is set up")
      violation.related.append(.init("IPVS forwards by NAT", at: place))
      violation.help = "add a track_script that probes the local API server"
    }
    return [violation]
  }

  /// Whether IPVS on a control-plane node forwards by NAT within the VIP's subnet.
  private func reachesOnlyItsOwnServer(_ balancer: LoadBalancer) -> Bool {
    guard balancer.natSetting != nil, balancer.node != nil, let vip = balancer.vip else {
      return false
    }
    return balancer.listedBackends.allSatisfy { HostName.areInSameSubnet($0.fact.host, vip.value) }
  }
}
