import CommandTestSupport
import TestSupport
import Testing

/// Stating a fact for the first time passes `diff`, and never hides a loss in the same change.
@Suite struct SharedFactsLawTests {
  enum Fact: CaseIterable { case balancers, zones, installer, members }
  enum Loss: CaseIterable { case lease, nodes, members, balancer, zone }

  /// A sound cluster, and the facts that its earlier revision omits.
  struct Change: Sendable, CustomTestStringConvertible {
    let nodes: Int
    /// The number of external etcd members, or 0 for stacked etcd.
    let members: Int
    let installer: String
    let omitted: Set<Fact>

    var testDescription: String {
      "\(nodes) nodes, \(members) members, \(installer), without \(Fact.allCases.filter(omitted.contains))"
    }

    /// The losses of something that both revisions state.
    var losses: [Loss] {
      Loss.allCases.filter { loss in
        switch loss {
        case .lease: true
        case .nodes: members == 0
        case .members: members > 0 && !omitted.contains(.members)
        case .balancer: !omitted.contains(.balancers)
        case .zone: omitted.isDisjoint(with: [.zones, .members])
        }
      }
    }

    func spec(without omitted: Set<Fact> = [], losing loss: Loss? = nil) -> String {
      func machines(_ prefix: String, _ count: Int, _ more: String = "") -> String {
        let items = (0..<count).map { index in
          let zone = ["a", "b", "c"][index % (loss == .zone ? 2 : 3)]
          return
            "{name: \(prefix)\(index)\(more)\(omitted.contains(.zones) ? "" : ", domains: {zone: \(zone)}")}"
        }
        return "[\(items.joined(separator: ", "))]"
      }

      var lines = [
        "name: prod", "controlPlane:",
        "  nodes: \(machines("cp", loss == .nodes ? nodes - 2 : nodes))",
      ]
      if loss == .lease { lines.append("  scheduler: {flags: {leader-elect-lease-duration: 60s}}") }

      let external =
        "{topology: external, members: \(machines("db", loss == .members ? 2 : members))}"
      lines.append(
        "etcd: \(members == 0 ? "stacked" : omitted.contains(.members) ? "external" : external)")
      if !omitted.contains(.installer) { lines.append("distribution: \(installer)") }
      if !omitted.contains(.balancers) {
        lines.append(
          "loadBalancers: \(machines("lb", loss == .balancer ? 1 : 2, ", kind: haproxy, vip: 10.2.0.9"))"
        )
      }
      return lines.joined(separator: "\n") + "\n"
    }
  }

  private static let changes: [Change] = {
    let subsets = (1..<16).map { bits in
      Set(Fact.allCases.enumerated().filter { bits >> $0.0 & 1 == 1 }.map(\.1))
    }
    let layouts = [
      (3, 0, "kubeadm"), (5, 0, "kubeadm"), (3, 0, "k3s"), (5, 0, "rke2"), (3, 3, "kubeadm"),
      (3, 5, "kubeadm"),
    ]
    return layouts.flatMap { nodes, members, installer in
      subsets.filter { members > 0 || !$0.contains(.members) }.map {
        Change(nodes: nodes, members: members, installer: installer, omitted: $0)
      }
    }
  }()

  private func diff(from old: String, to new: String) throws -> Haplan.Result {
    try TemporaryDirectory(files: ["old.yaml": old, "new.yaml": new]).haplan(
      "diff old.yaml new.yaml")
  }

  @Test(arguments: changes.sampled(every: 29).sliced)
  func `a first statement passes, and a loss beside it fails`(_ change: Change) throws {
    let base = change.spec(without: change.omitted)
    let stated = try diff(from: base, to: change.spec())
    #expect(stated.status == 0 && !stated.stdout.contains("worse"), "\(stated.stdout)")

    for loss in change.losses {
      let lost = try diff(from: base, to: change.spec(losing: loss))
      #expect(lost.status == 1, "\(loss): \(lost.stdout)")
    }
  }

  @Test(
    arguments: changes.filter { $0.omitted == [.balancers] || $0.omitted == [.zones] }.sampled
      .sliced)
  func `dropping a fact fails, and is never better`(_ change: Change) throws {
    let result = try diff(from: change.spec(), to: change.spec(without: change.omitted))
    #expect(result.status == 1 && !result.stdout.contains("better"), "\(result.stdout)")
  }

  @Test func `a flag that replaces the installer's default is a change`() throws {
    let base = "name: prod\ncontrolPlane: {count: 3}\n"
    let installed = base + "distribution: k3s\netcd: stacked\n"
    let slower =
      base + "distribution: k3s\netcd: {topology: stacked, flags: {election-timeout: 4000}}\n"
    #expect(try diff(from: base + "etcd: stacked\n", to: installed).status == 0)
    #expect(try diff(from: base + "etcd: stacked\n", to: slower).status == 1)
  }
}
