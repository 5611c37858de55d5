/// A form from the table in docs/descriptions.md, and the parts of a spec that say the same.
package struct DescriptionForm: Sendable {
  /// A fact that only one form of a description may state.
  package enum Fact: Sendable { case nodes, etcd, domains, lease, heartbeat, access, goal, version }

  /// The values of an equivalent spec.
  package struct Spec {
    var nodes = ["name: master-1", "name: master-2", "name: master-3"]
    var level = "zone"
    var nodeDomains: [String] = []
    /// The failure domains over which every kind of machine is spread.
    var spread: [String] = []
    var externalMembers: [String] = []
    var hasWitness = false
    var balancers: [String] = []
    var controlPlane: [String] = []
    var etcd: [String] = []
    var others: [String] = []

    package init() {}

    package var text: String {
      func list(_ items: [String], in domains: [String]) -> String {
        let placed = items.enumerated().map { index, item in
          domains.isEmpty
            ? "{\(item)}" : "{\(item), domains: {\(level): \(domains[index % domains.count])}}"
        }
        return "[\(placed.joined(separator: ", "))]"
      }
      var members = "topology: stacked"
      let witness = hasWitness ? ["name: tie"] : []
      if !externalMembers.isEmpty {
        members = "topology: external, members: " + list(externalMembers + witness, in: spread)
      } else if hasWitness {
        let names = (nodes + witness).map { $0.dropFirst("name: ".count).prefix { $0 != "," } }
        members =
          "topology: unknown, members: " + list(names.map { "name: \($0), node: \($0)" }, in: [])
      }
      let machines = "nodes: " + list(nodes, in: nodeDomains + spread)
      let sections =
        [
          "controlPlane: {\(([machines] + controlPlane).joined(separator: ", "))}",
          "etcd: {\(([members] + etcd).joined(separator: ", "))}",
        ] + (balancers.isEmpty ? [] : ["loadBalancers: " + list(balancers, in: spread)]) + others
      return "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nspec:\n"
        + sections.map { "  \($0)\n" }.joined()
    }

    mutating func setLease(_ flag: String, of keys: [String] = ["controllerManager", "scheduler"]) {
      controlPlane += keys.map { "\($0): {flags: {leader-elect-\(flag)}}" }
    }
  }

  package let text: String
  package let facts: Set<Fact>
  package let apply: @Sendable (inout Spec) -> Void

  init(_ text: String, _ facts: Fact..., apply: @escaping @Sendable (inout Spec) -> Void = { _ in })
  {
    self.text = text
    self.facts = Set(facts)
    self.apply = apply
  }

  /// Returns the lines of a description with these forms, completed by three stacked nodes.
  package static func lines(of forms: [DescriptionForm]) -> [String] {
    let facts = forms.flatMap(\.facts)
    return forms.map(\.text) + (facts.contains(.nodes) ? [] : ["master_count: 3"])
      + (facts.contains(.etcd) ? [] : ["etcd_topology: stacked"])
  }

  /// Returns up to six forms that state different facts.
  package static func random(_ random: inout SeededRandom) -> [DescriptionForm] {
    var forms: [DescriptionForm] = []
    for form in all.shuffled(using: &random).prefix(6)
    where forms.allSatisfy({ $0.facts.isDisjoint(with: form.facts) }) {
      forms.append(form)
    }
    return forms
  }

  package static let all = machines + domains + settings + access

  private static let machines: [DescriptionForm] = [
    .init("masters: 3", .nodes), .init("controlPlane: {replicas: 3}", .nodes),
    .init("k3s: {servers: 3}", .nodes),
    .init("master_ips: [10.0.0.1, 10.0.0.2, 10.0.0.3]", .nodes) {
      $0.nodes = (1...3).map { "name: 10.0.0.\($0), address: 10.0.0.\($0)" }
    },
    .init("nodes: {m1: master, m2: master, m3: master, w1: worker}", .nodes) {
      $0.nodes = (1...3).map { "name: m\($0)" }
    },
    .init("masters: [m1, m2, m3, {name: m4, status: retired}]", .nodes) {
      $0.nodes = (1...3).map { "name: m\($0)" }
    },
    .init("etcd: stacked", .etcd), .init("external_etcd: false", .etcd),
    .init("etcd_nodes: 5", .etcd) { $0.externalMembers = (1...5).map { "name: etcd-\($0)" } },
    .init("etcd: {mode: external, members: [e1, e2, e3]}", .etcd) {
      $0.externalMembers = (1...3).map { "name: e\($0)" }
    },
    .init("etcd_members: [e1, e2, {name: e3, voting: false}]", .etcd) {
      $0.externalMembers = ["name: e1", "name: e2", "name: e3, learner: true"]
    },
    .init("etcd: {mode: stacked, witness: tie}", .etcd) { $0.hasWitness = true },
  ]

  private static let domains: [DescriptionForm] = [
    .init("zones: [a, b, c]", .domains) { $0.spread = ["a", "b", "c"] },
    .init("zones: 2", .domains) { $0.spread = ["a", "b"] },
    .init("zones: {a: 2, b: 1}", .domains) { $0.nodeDomains = ["a", "a", "b"] },
    .init("sites: [{name: a, masters: 2}, {name: b, masters: 1}]", .domains) {
      $0.level = "site"
      $0.nodeDomains = ["a", "a", "b"]
    },
    .init("masters: {zones: 3, per_zone: 1}", .nodes, .domains) {
      $0.nodeDomains = ["a", "b", "c"]
    },
    .init("masters: [{name: m1, ip: 10.0.0.1, rack: r1}]", .nodes, .domains) {
      $0.nodes = ["name: m1, address: 10.0.0.1, domains: {rack: r1}"]
    },
  ]

  private static let settings: [DescriptionForm] = [
    .init("flags: [--leader-elect-lease-duration=30s]", .lease) {
      $0.setLease("lease-duration: 30s")
    },
    .init("scheduler: {extraArgs: {leader-elect-retry-period: 3s}}", .lease) {
      $0.setLease("retry-period: 3s", of: ["scheduler"])
    },
    .init("ExecStart: /usr/bin/etcd --heartbeat-interval=50", .heartbeat) {
      $0.etcd = ["flags: {heartbeat-interval: 50}"]
    },
    .init("leaseDuration: 20s", .lease) { $0.setLease("lease-duration: 20s") },
    .init("renew_deadline_seconds: 12", .lease) { $0.setLease("renew-deadline: 12s") },
    .init("heartbeat_interval_ms: 50", .heartbeat) {
      $0.etcd = ["flags: {heartbeat-interval: 50}"]
    },
    .init("requirements: {survive: [1 zone]}", .goal) {
      $0.others.append("requirements: {survive: [1 zone]}")
    },
    .init("failures_to_tolerate: 2", .goal) {
      $0.others.append("requirements: {survive: [2 machines]}")
    },
    .init("survive_zone_loss: true", .goal) {
      $0.others.append("requirements: {survive: [1 zone]}")
    },
    .init("version: v1.33.2", .version) { $0.others.append("kubernetesVersion: v1.33.2") },
  ]

  private static let access: [DescriptionForm] = [
    .init("endpoint: api.corp.internal:6443", .access) {
      $0.controlPlane.append("endpoint: 'api.corp.internal:6443'")
    },
    .init("loadBalancers: 2", .access) { $0.balancers = ["name: lb-1", "name: lb-2"] },
    .init("lb: {type: haproxy, hosts: [p1, p2], vip: 10.0.0.9}", .access) {
      $0.controlPlane.append("endpoint: 10.0.0.9")
      $0.balancers = (1...2).map { "name: p\($0), kind: haproxy, vip: 10.0.0.9" }
    },
    .init("lb: {count: 1, backends: [m1, m2]}", .access) {
      $0.balancers = ["name: lb-1, backends: [m1, m2]"]
    },
  ]
}
