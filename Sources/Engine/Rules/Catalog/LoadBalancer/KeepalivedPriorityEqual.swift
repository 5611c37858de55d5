import ClusterModel
import Syntax

struct KeepalivedPriorityEqual: Rule {
  private static let multipleMasters = Grade.advice.only("if more than one starts as MASTER")

  static let about = RuleMetadata(
    name: "keepalived-priority-equal", category: .loadBalancer, grades: [.advice, multipleMasters],
    summary: "keepalived peers have the same priority, or several start as MASTER.",
    rationale: """
      With equal priorities, the machine with the highest IP address wins the election, so the config \
      does not show which one holds the virtual IP after a recovery. In keepalived 1.4 and earlier, \
      machines that start as MASTER all claim the virtual IP until they receive each other's \
      advertisements. Later versions listen first.
      """,
    remedy: "Give each machine a different priority, and set `state MASTER` on at most one.",
    sources: ["keepalived.conf(5), priority: all systems should have different priorities"],
    fixRisk: "it chooses which machine holds the VIP first",
    examples: [
      .bad(
        ExampleKeepalived.instance("virtual_router_id 51", "priority ⟦100⟧"),
        file: "lb-2/keepalived.conf",
        beside: ExampleKeepalived.other("priority 100")),
      .bad(
        ExampleKeepalived.instance("state ⟦MASTER⟧", "virtual_router_id 51", "priority 100"),
        file: "lb-2/keepalived.conf",
        beside: ExampleKeepalived.other("state MASTER", "priority 101"), becomes: "BACKUP"),
      .good(
        ExampleKeepalived.instance("state BACKUP", "virtual_router_id 51", "priority 100"),
        file: "lb-2/keepalived.conf",
        beside: ExampleKeepalived.other("state MASTER", "priority 101")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.vrrpGroups.filter { $0.members.count >= 2 }.compactMap { group in
      multipleMasters(group) ?? equalPriorityViolation(group)
    }
  }

  /// Returns the priority if it is the same on all machines.
  private func commonPriority(_ group: VRRPGroup) -> Int? {
    guard let values = group.known({ $0.priority }), Set(values).count == 1 else { return nil }
    return values.first
  }

  private func equalPriorityViolation(_ group: VRRPGroup) -> Violation? {
    guard let priority = commonPriority(group), let last = group.members.last else { return nil }
    var violation = Violation(
      "\(group.members.count == 2 ? "both" : "all \(group.members.count)") machines for VIP "
        + "\(group.address) have priority \(priority), so the highest IP address wins the election",
      at: last.instance.priority.span ?? last.instance.name.span)
    violation.related = group.members.dropLast().map {
      .init("same priority on \($0.name)", at: $0.instance.priority.span ?? $0.instance.name.span)
    }
    violation.help = "set a different `priority` on each machine"
    return violation
  }

  /// Reports several machines that start as MASTER. They usually share a copied file, and so a
  /// priority too.
  private func multipleMasters(_ group: VRRPGroup) -> Violation? {
    let members = group.members.filter { $0.instance.state.value == .master }
    let places = members.compactMap(\.instance.state.span)
    guard places.count == members.count, members.count > 1 else { return nil }
    let names = members.map(\.name)
    var violation = Violation(
      "\(names.dropFirst().joined(separator: ", ")) and \(names[0]) \(names.count == 2 ? "both" : "all") "
        + "start as MASTER for VIP \(group.address)", at: places[1])
    violation.notes = [
      "in keepalived 1.4 and earlier, each claims the VIP until it receives a peer's advertisement"
    ]
    violation.grade = Self.multipleMasters
    violation.related =
      [.init("also MASTER on \(names[0])", at: places[0])]
      + zip(names, places).dropFirst(2).map { .init("also MASTER on \($0)", at: $1) }
    violation.help = "set `state BACKUP` on all but one machine"
    if let priority = commonPriority(group) {
      violation.notes.append(
        "every machine has priority \(priority), so the highest IP address wins the election")
      violation.help =
        "set `state BACKUP` on all but one machine, and give each a different `priority`"
    }
    violation.setFix(
      "set `state BACKUP`", safety: .unsafe, places.dropFirst().map { .replaceText($0, "BACKUP") })
    return violation
  }
}
