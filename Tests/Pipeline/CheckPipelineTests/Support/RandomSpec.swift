import TestSupport

/// A seeded random spec with every kind of element and requirement. A new kind belongs here, so
/// that the laws cover it.
struct RandomSpec {
  private var random: SeededRandom
  private let level: String
  private let domains: [String]
  private let nodeCount: Int
  /// Whether the spec may also have racks, a learner, bad flags and an endpoint on one machine.
  private let isRough: Bool
  private var hasRacks = false
  private var lines = [
    "apiVersion: haplan.dev/v1alpha1", "kind: Cluster", "metadata: {name: design}", "spec:",
  ]

  var text: String { lines.joined(separator: "\n") + "\n" }

  init(seed: UInt64, isRough: Bool = false) {
    self.isRough = isRough
    var random = SeededRandom(seed)
    level = random.pick(["zone", "zone", "hypervisor"])
    domains = Array(["a", "b", "c", "d"].prefix(random.pick([1, 2, 2, 3, 3, 3, 3, 4])))
    nodeCount = random.pick([1, 2, 3, 3, 3, 3, 4, 5])
    self.random = random
    hasRacks = isRough && level == "zone" && self.random.oneIn(2)
    addControlPlane()
    addLoadBalancers()
    addDependencies()
    addRequirements()
  }

  private mutating func machines(_ prefix: String, _ count: Int, _ keys: String = "") -> String {
    let isSpread = !random.oneIn(4)
    let entries = (0..<count).map { index in
      let domain = isSpread ? domains[index % domains.count] : random.pick(domains)
      let rack = hasRacks ? ", rack: \(domain)\(random.pick([1, 2]))" : ""
      let learner = isRough && prefix == "db" && index == 3 ? "learner: true, " : ""
      return "{name: \(prefix)\(index + 1), \(keys)\(learner)domains: {\(level): \(domain)\(rack)}}"
    }
    return "[\(entries.joined(separator: ", "))]"
  }

  private mutating func addControlPlane() {
    let nodes = machines("cp", nodeCount)
    lines += ["  controlPlane:", "    nodes: \(nodes)"]
    if isRough, random.oneIn(6) { lines.append("    endpoint: cp1:6443") }
    if isRough, random.oneIn(3) { lines.append("    etcdEndpoints: all") }
    if isRough, random.oneIn(6) {
      lines.append(
        "    scheduler: {flags: {leader-elect-lease-duration: 10s, leader-elect-renew-deadline: 15s}}"
      )
    } else if random.oneIn(4) {
      let (lease, deadline) = random.pick([(60, 40), (30, 20), (137, 107)])
      lines.append(
        "    \(random.pick(["scheduler", "controllerManager"])): {flags: "
          + "{leader-elect-lease-duration: \(lease)s, leader-elect-renew-deadline: \(deadline)s}}")
    }
    let members = machines("db", random.pick(isRough ? [1, 2, 3, 4, 4, 4] : [1, 3, 3, 3, 4, 5]))
    let topology = random.oneIn(isRough ? 2 : 4) ? "external, members: \(members)" : "stacked"
    let backup = random.oneIn(3) ? ", backup: {every: \(random.pick(["1h", "24h"]))}" : ""
    lines.append("  etcd: {topology: \(topology)\(backup)}")
  }

  private mutating func addLoadBalancers() {
    func colocated(_ kind: String, _ count: Int) -> String {
      let entries = (1...count).map {
        "{name: lb\($0), kind: \(kind), node: cp\($0), vip: 10.0.0.4}"
      }
      return "[\(entries.joined(separator: ", "))]"
    }
    let list: String? =
      switch random.number(0...6) {
      case 0: nil
      case 1, 2: "[{name: api, kind: cloud}]"
      case 3: colocated("kube-vip", nodeCount)
      case 4: colocated("haproxy", min(2, nodeCount))
      // A worker can be a load balancer too.
      case 5: machines("w", random.pick([1, 2]), "kind: haproxy, vip: 10.0.0.4, ")
      default: machines("lb", random.pick([1, 2, 2, 3]), "kind: haproxy, vip: 10.0.0.4, ")
      }
    if let list { lines.append("  loadBalancers: \(list)") }
  }

  private mutating func addDependencies() {
    if random.oneIn(3) {
      let place =
        switch random.number(0...4) {
        case 0: ""
        case 1: ", domains: {\(level): \(random.pick(domains))}"
        case 2: ", nodes: [cp1]"
        default: ", nodes: \(machines("vault", random.pick([1, 2, 3])))"
        }
      let kind = random.pick(["kms", "dns", "storage", "other"])
      lines.append("  dependencies: [{name: vault, kind: \(kind)\(place)}]")
    }
    guard random.oneIn(3) else { return }
    let blocks = random.pick(["leases, own-pods", "leases", "own-pods"])
    let nodes = machines("w", random.pick([1, 2, 2, 3]))
    lines.append("  webhooks: [{name: policy, blocks: [\(blocks)], nodes: \(nodes)}]")
  }

  private mutating func addRequirements() {
    var entries: [String] = []
    if !random.oneIn(3) {
      let goals = ["1 machine", "1 \(level)", "1 \(level)", "2 nodes", "1 node, 1 \(level)"]
      entries.append("survive: [\(random.pick(goals))]")
    }
    if random.oneIn(8) { entries.append("duringMaintenance: {node: 1}") }
    if random.oneIn(3) { entries.append("controllerTakeover: \(random.pick([20, 30, 60]))s") }
    if random.oneIn(5) { entries.append("dataLoss: 12h") }
    if random.oneIn(10) { entries.append("certificatesValidFor: 30d") }
    if random.oneIn(5) {
      entries.append("availability: \(random.pick(["99.9%", "99.99%"]))")
      if !random.oneIn(4) { lines.append("  assumptions: {node: {unavailability: 0.002}}") }
    }
    if !entries.isEmpty { lines.append("  requirements: {\(entries.joined(separator: ", "))}") }
  }
}
