import ClusterModel
import Syntax

struct KeepalivedScriptMissing: Rule {
  static let about = RuleMetadata(
    name: "keepalived-script-missing", category: .loadBalancer, grades: [.weakness],
    summary: "keepalived does not monitor the service behind its virtual IP.",
    rationale: """
      Without a health check, keepalived moves the virtual IP only when the whole machine fails. If \
      just the proxy exits, the virtual IP stays on a machine that cannot serve requests.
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
    // Another rule reports a script that always fails.
    let failing = Set(view.cluster.unservedPortProbes.map(\.script.name.span))
    var seen: Set<Span> = []
    var found: [(name: String, instance: VRRPInstance)] = []
    for balancer in view.cluster.balancers {
      guard !balancer.isKernelBased || reachesOnlyItsOwnServer(balancer) else { continue }
      for instance in balancer.vrrp where !instance.tracksService {
        if instance.scripts.contains(where: { failing.contains($0.name.span) }) { continue }
        guard !instance.isIncomplete, seen.insert(instance.name.span).inserted else { continue }
        found.append((balancer.name, instance))
      }
    }
    guard let first = found.first else { return [] }
    let address = first.instance.addresses.first.map { "VIP \($0.value)" } ?? "the VIP"
    let names = Set(found.map(\.name))
    let others = names.count > 1 ? " (and \(names.count - 1) more)" : ""
    var violation = Violation(
      "\(first.name)\(others) keeps \(address) even if the service behind it is down",
      at: first.instance.name.span)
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
      violation.related = [.init("probes port 6443", at: script.span)]
      violation.related += found.dropFirst().map { .init("also here", at: $0.instance.name.span) }
      violation.help = "make \(script.value) probe the port that the proxy listens on"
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
