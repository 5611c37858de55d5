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
      // Machines with the same priority usually share their config, so one finding covers them.
      let violations = group.strandingHolders.compactMap { violation(of: $0, in: group) }
      guard var first = violations.first else { return [] }
      for other in violations.dropFirst() { first.merge(other) }
      return [first]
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

  /// Returns `nil` if no check of the holder fails, which keepalived-script-missing reports.
  private func violation(of holder: VRRPGroup.Member, in group: VRRPGroup) -> Violation? {
    let scripts = holder.instance.decidingScripts
    guard let script = scripts.max(by: { abs($0.weight.value ?? 0) < abs($1.weight.value ?? 0) }),
      case .stated(let weight, let span) = script.weight,
      case .keeps(let left?) = holder.instance.knownLoss,
      let top = holder.instance.healthyPriority.value
    else { return nil }

    let peers = group.peers(of: holder)
    let next = peers.map(\.instance).filter(\.preempts).compactMap(\.healthyPriority.value).max()
    let reason: String
    var wanted = 0
    var label = "does not trigger a failover"
    if top == VRRPInstance.ownerPriority {
      reason = "\(holder.name) has priority 255, which weights do not change"
    } else if let next {
      reason = "\(holder.name) only drops from priority \(top) to \(left), not below \(next)"
      label = "must exceed the priority gap of \(top - next)"
      // Positive weights raise the priorities. The new weight must also work once the peers have it too.
      let gain = max(0, weight)
      let rival =
        next
        - (peers.contains { $0.instance.healthyPriority.value != $0.instance.priority.value }
          ? gain : 0)
      let gap = top - gain - rival
      if rival > 1, gap < 253 { wanted = -max(0, gap) - 1 }
    } else {
      reason =
        "\(Words.listed(peers.map(\.name))) \(peers.count == 1 ? "uses" : "use") nopreempt and "
        + "will not take over while \(holder.name) is up"
    }

    let names = Words.listed(scripts.map(\.name.value))
    var violation = Violation(
      "VIP \(group.address) does not move when \(names) \(scripts.count == 1 ? "fails" : "fail"): \(reason)",
      at: span)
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
