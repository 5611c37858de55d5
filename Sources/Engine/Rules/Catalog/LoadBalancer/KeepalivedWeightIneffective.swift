import ClusterModel
import Syntax

struct KeepalivedWeightIneffective: Rule {
  static let about = RuleMetadata(
    name: "keepalived-weight-ineffective", category: .loadBalancer, grades: [.weakness],
    summary: "A failed keepalived check does not move the virtual IP.",
    rationale: """
      A script's weight only adjusts the priority. The virtual IP stays on a machine whose proxy has \
      failed if that machine still has the highest priority, if its priority is 255 (which is never \
      adjusted), or if its peers use `nopreempt`. Clients then lose the API even though other machines \
      could serve it. The same happens if the script probes the virtual IP itself, because it then \
      fails on all machines at once.
      """,
    remedy: """
      Make the weight larger than the gap to the next priority, or remove it. With weight 0, a failed \
      check releases the virtual IP immediately.
      """,
    sources: [
      "keepalived.conf(5), vrrp_script weight, nopreempt", "kubeadm docs/ha-considerations.md",
      "keepalived -t: ignoring tracked script with weights due to address_owner",
      "keepalived vrrp/vrrp.c vrrp_state_backup: nopreempt stays below a lower priority",
    ],
    fixRisk: "a failing script then moves the VIP",
    examples: [
      .bad(
        ExampleKeepalived.instance("virtual_router_id 51", "priority 150", script: "weight ⟦-20⟧"),
        file: "lb-1/keepalived.conf", beside: ExampleKeepalived.other("priority 100", name: "lb-2"),
        becomes: "-51"),
      .bad(
        ExampleKeepalived.instance("virtual_router_id 51", "priority 120", script: "weight ⟦10⟧"),
        file: "lb-1/keepalived.conf",
        beside: ExampleKeepalived.other("priority 100", name: "lb-2", script: "weight 10"),
        becomes: "-21"),
      .bad(
        ExampleKeepalived.instance(
          "nopreempt", "virtual_router_id 51", "priority 101", script: "weight ⟦-20⟧"),
        file: "lb-1/keepalived.conf",
        beside: ExampleKeepalived.other("nopreempt", "priority 100", name: "lb-2"), becomes: "0"),
      .bad(
        ExampleKeepalived.instance("virtual_router_id 51", "priority 255", script: "weight ⟦-20⟧"),
        file: "lb-1/keepalived.conf",
        beside: ExampleKeepalived.other("priority 250", name: "lb-2")),
      .good(
        ExampleKeepalived.instance("virtual_router_id 51", "priority 101", script: "weight -2"),
        file: "lb-1/keepalived.conf",
        beside: ExampleKeepalived.other("priority 100", name: "lb-2", script: "weight -2")),
      .good(
        ExampleKeepalived.instance("virtual_router_id 51", "priority 150", script: "weight 0"),
        file: "lb-1/keepalived.conf",
        beside: ExampleKeepalived.other("priority 100", name: "lb-2")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.vrrpGroups.flatMap { group -> [Violation] in
      if let violation = probesVIP(group) { return [violation] }
      guard let holder = group.holder else { return [] }
      return group.members[holder].instance.scripts.compactMap { script in
        group.failoverBlocker(of: script, at: holder).flatMap {
          violation(group, holder, script, $0)
        }
      }
    }
  }

  /// Reports scripts that probe the VIP itself, and so pass or fail on all machines together.
  private func probesVIP(_ group: VRRPGroup) -> Violation? {
    let scripts = group.members.flatMap(\.instance.scripts).filter {
      $0.asked?.value == group.address
    }
    guard group.members.count > 1, let script = scripts.first, let place = script.asked?.span else {
      return nil
    }
    var violation = Violation(
      "\(script.name.value) probes VIP \(group.address) instead of the local proxy, so the VIP does "
        + "not fail over", at: place)
    violation.notes = [
      "if the proxy on the machine that holds the VIP fails, the check fails on every machine"
    ]
    violation.related = scripts.dropFirst().compactMap(\.asked).map {
      .init("also here", at: $0.span)
    }
    violation.help = "probe the local proxy, for example https://localhost:6443/readyz"
    return violation
  }

  private func violation(
    _ group: VRRPGroup, _ holder: Int, _ script: VRRPScript,
    _ failoverBlocker: VRRPGroup.FailoverBlocker
  ) -> Violation? {
    guard case .stated(let weight, let span) = script.weight else { return nil }
    let member = group.members[holder]
    let others = group.members.enumerated().filter { $0.offset != holder }.map(\.element)
    let reason: String
    var wanted = 0
    var label = "does not trigger a failover"
    switch failoverBlocker {
    case .owner:
      reason = "\(member.name) has priority 255, which weights do not change"
    case .noPeerPreempts:
      reason =
        "\(Words.listed(others.map(\.name))) \(others.count == 1 ? "uses" : "use") nopreempt and "
        + "will not take over while \(member.name) is up"
    case .priority(let left, let next):
      let top = member.instance.healthyPriority.value ?? left
      reason =
        "\(member.name) only drops from priority \(top) to \(left), not below \(next)"
      label = "must exceed the priority gap of \(top - next)"
      // Positive weights raise the priorities. The new weight must also work once the peers have it too.
      let rival = min(next, others.compactMap(\.instance.priority.value).max() ?? next)
      let gap = top - max(0, weight) - rival
      if rival > 1, gap < 253 { wanted = -gap - 1 }
    }
    var violation = Violation(
      "VIP \(group.address) does not move when \(script.name.value) fails: \(reason)", at: span)
    violation.label = label
    violation.related = group.members.compactMap { other in
      other.instance.priority.span.map { .init("\(other.name)'s priority", at: $0) }
    }
    violation.help =
      wanted == 0
      ? "remove `weight` so that a failed check releases the VIP immediately"
      : "set `weight \(wanted)` to drop below the next priority, or remove `weight`"
    violation.setFix(
      "set `weight \(wanted)`", safety: .unsafe, [.replaceText(span, String(wanted))])
    return violation
  }
}
