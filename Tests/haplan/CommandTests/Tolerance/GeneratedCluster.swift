import TestSupport

/// A seeded random cluster, with a simulator that shares no code with haplan.
struct GeneratedCluster {
  enum Result: Comparable { case up, unknown, down }
  /// With `onlyVIP`, the input does not say what holds the address.
  enum Endpoint: CaseIterable { case haproxy, kubeVIP, managed, onlyVIP }

  enum Process { case etcd, eventsEtcd, apiServer, controllerManager, balancer }

  let nodes: [String]
  /// The machines of the main etcd cluster, and of the one for events if there is one.
  let members: [String]
  let eventMembers: [String]
  let balancers: [String]
  let endpoint: Endpoint
  let hasStartupError: Bool
  /// The external members in `--etcd-servers`; `nil` if each API server uses its local member.
  private let listed: [String]?
  private(set) var zoneOfMachine: [String: String] = [:]

  var machines: [String] { Set(nodes + members + eventMembers + balancers).sorted() }
  var etcdHosts: [String] { (members + eventMembers).filter { !nodes.contains($0) } }
  var zones: [String] { Set(zoneOfMachine.values).sorted() }

  init(seed: UInt64) {
    var random = SeededRandom(seed)
    func names(_ prefix: String, _ counts: [Int]) -> [String] {
      (1...random.pick(counts)).map { "\(prefix)\($0)" }
    }
    nodes = names("cp", [2, 3, 3, 3, 5])
    members = random.oneIn(3) ? names("db", [1, 3, 4]) : nodes
    eventMembers = random.oneIn(2) ? (random.oneIn(2) ? nodes : names("ev", [1, 3])) : []
    listed = members == nodes ? nil : Array(members.prefix(random.pick([1, 2, 4])))
    endpoint = random.pick(Endpoint.allCases + [.haproxy])
    balancers =
      endpoint == .onlyVIP ? ["lb0"] : endpoint == .haproxy ? names("lb", [1, 2, 2, 3]) : []
    hasStartupError = random.oneIn(4)

    let zoneCount = random.pick([0, 2, 3, 3])
    let placesBalancers = endpoint == .haproxy && random.oneIn(2)
    for (index, machine) in machines.enumerated() where zoneCount > 0 {
      guard balancers.contains(machine) ? placesBalancers : !random.oneIn(10) else { continue }
      zoneOfMachine[machine] = "z\(index % zoneCount + 1)"
    }
  }

  var text: String {
    func address(_ machine: String) -> String {
      "10.0.1.\((machines.firstIndex(of: machine) ?? 0) + 1)"
    }
    func list(_ names: [String], _ keys: String = "") -> String {
      let entries = names.map { name in
        let zone = zoneOfMachine[name].map { ", domains: {zone: \($0)}" } ?? ""
        return "{name: \(name), address: \(address(name))\(keys)\(zone)}"
      }
      return "[\(entries.joined(separator: ", "))]"
    }
    func topology(_ names: [String]) -> String {
      names == nodes ? "topology: stacked" : "topology: external, members: \(list(names))"
    }

    var lines = ["name: generated", "controlPlane:", "  nodes: \(list(nodes))"]
    if let urls = listed?.map({ "https://\(address($0)):2379" }).joined(separator: ",") {
      lines.append("  apiServer: {flags: {etcd-servers: \"\(urls)\"}}")
    }
    if hasStartupError { lines.append("  scheduler: {flags: {leader-elect-lease-duration: 5s}}") }
    let events = ", overrides: [{name: events, resources: [/events], \(topology(eventMembers))}]"
    lines.append("etcd: {\(topology(members))\(eventMembers.isEmpty ? "" : events)}")
    let access =
      switch endpoint {
      case .haproxy: "loadBalancers: \(list(balancers, ", kind: haproxy, vip: 10.0.0.9"))"
      case .kubeVIP: "loadBalancers: {type: kube-vip, vip: 10.0.0.9}"
      case .managed: "loadBalancers: [{name: api, kind: cloud}]"
      case .onlyVIP: "vip: 10.0.0.9"
      }
    return (lines + [access, ""]).joined(separator: "\n")
  }

  /// Returns the machines that are certain to go down with these machines and zones.
  func lost(with failed: [String]) -> Set<String> {
    Set(machines.filter { failed.contains($0) || failed.contains(zoneOfMachine[$0] ?? "") })
  }

  /// Returns the result of losing machines and zones, once every component starts.
  func result(of failed: [String]) -> Result {
    let certain = result(without: lost(with: failed))
    guard certain == .up, failed.contains(where: zones.contains) else { return certain }
    let unplaced = machines.filter { zoneOfMachine[$0] == nil }
    return result(without: lost(with: failed + unplaced)) == .up ? .up : .unknown
  }

  /// Returns whether the control plane stays up if one process stops on these machines.
  func survivesCrash(of process: Process, on hosts: [String]) -> Bool {
    switch process {
    case .etcd:
      2 * hosts.count < members.count && !Set(hosts).isSuperset(of: listed ?? nodes)
    case .eventsEtcd: 2 * hosts.count < eventMembers.count
    case .apiServer, .controllerManager: hosts.count < nodes.count
    case .balancer: hosts.count < balancers.count
    }
  }

  private func result(without lost: Set<String>) -> Result {
    let hasQuorums = [members, eventMembers].allSatisfy {
      $0.isEmpty || 2 * $0.count(where: lost.contains) < $0.count
    }
    let isServing = nodes.contains { !lost.contains($0) && !lost.isSuperset(of: listed ?? [$0]) }
    guard hasQuorums, isServing else { return .down }
    guard !balancers.isEmpty, lost.isSuperset(of: balancers) else { return .up }
    return endpoint == .onlyVIP ? .unknown : .down
  }
}
