import TestSupport

/// A sound cluster with up to three planted faults, as a spec or a description that lists or counts
/// its machines.
struct PlantedFaults {
  enum Fault: CaseIterable {
    case evenMembers, oneAPIServer, oneBalancer, crowdedZone, balancersInOneZone
    case shortList, staleList, spacesInList
    case shortLease, electionOff, slowHeartbeat

    /// The prefixes of the rules that can report the fault.
    var rules: [String] {
      switch self {
      case .evenMembers: ["etcd-even-", "etcd-two-"]
      case .oneAPIServer: ["apiserver-single"]
      case .oneBalancer: ["lb-single-"]
      case .crowdedZone: ["two-zone-", "etcd-domain-"]
      case .balancersInOneZone: ["single-point-"]
      case .shortList, .staleList: ["etcd-servers-"]
      case .spacesInList: ["flag-value-invalid"]
      case .shortLease: ["leader-elect-lease-"]
      case .electionOff: ["leader-elect-disabled"]
      case .slowHeartbeat: ["etcd-election-heartbeat-"]
      }
    }
  }

  /// The faults that rule each other out, or in which one makes the other harmless.
  private static let exclusive: [Set<Fault>] = [
    [.oneBalancer, .balancersInOneZone], [.oneAPIServer, .electionOff],
    [.oneAPIServer, .oneBalancer], [.evenMembers, .crowdedZone],
  ]

  let faults: Set<Fault>
  let isSpec: Bool
  let hasCounts: Bool
  private let isExternal: Bool
  private let hasList: Bool
  private let hasRequirement: Bool
  /// The zone of each machine, which is empty if the file has no zones.
  private let (nodes, members, balancers): ([String], [String], [String])

  init(seed: UInt64) {
    var random = SeededRandom(seed)
    var faults: Set<Fault>
    repeat {
      faults = Set(Fault.allCases.shuffled(using: &random).prefix(random.number(1...3)))
    } while Self.exclusive.contains { $0.isSubset(of: faults) }
    self.faults = faults

    isSpec = random.oneIn(2)
    // A member without an address cannot contradict an endpoint.
    hasCounts = !faults.contains(.staleList) && random.oneIn(2)
    isExternal = faults.contains(.oneAPIServer) || random.oneIn(2)
    hasList = !faults.isDisjoint(with: [.shortList, .staleList, .spacesInList]) || random.oneIn(3)
    hasRequirement = random.oneIn(3)

    let hasZones = !faults.isDisjoint(with: [.crowdedZone, .balancersInOneZone]) || random.oneIn(2)
    let zones = hasZones ? ["east", "west", "north"] : [""]
    func spread(_ count: Int) -> [String] { (0..<count).map { zones[$0 % zones.count] } }

    let fewest = faults.isSuperset(of: [.shortList, .spacesInList]) ? 4 : 2
    members =
      faults.contains(.crowdedZone)
      ? ["east", "east", "west"]
      : spread(faults.contains(.evenMembers) ? random.pick([fewest, 4]) : 3)
    nodes = isExternal ? spread(faults.contains(.oneAPIServer) ? 1 : 3) : members
    balancers =
      faults.contains(.balancersInOneZone)
      ? ["west", "west"] : spread(faults.contains(.oneBalancer) ? 1 : 2)
  }

  /// The names, addresses and zones that the user wrote.
  var userValues: Set<String> {
    let groups = [("cp", 1, nodes), ("db", 2, isExternal ? members : []), ("lb", 3, balancers)]
    return Set(
      groups.flatMap { name, network, zones in
        zones
          + (0..<(hasCounts ? 0 : zones.count)).flatMap {
            ["\(name)\($0 + 1)", "10.0.\(network).\($0 + 1)"]
          }
      })
  }

  var text: String {
    let requirement = hasRequirement ? ["requirements: {survive: [1 machine]}"] : []
    return (["name: shop"] + (isSpec ? specLines : descriptionLines) + requirement)
      .map { $0 + "\n" }.joined()
  }

  private var specLines: [String] {
    var lines = ["controlPlane:"] + machines(nodes, key: "nodes", name: "cp", network: 1)
    if hasList { lines.append("  apiServer: {flags: {etcd-servers: \"\(endpoints)\"}}") }
    if !electionFlags.isEmpty {
      lines += ["  scheduler:", "    flags:"] + electionFlags.map { "      \($0): \($1)" }
    }
    lines += etcdLines
    if hasCounts { return lines + ["loadBalancers:", "  vip: 10.0.0.10"] + count(of: balancers) }
    return lines + ["loadBalancers:"]
      + items(balancers, name: "lb", network: 3, extra: ", vip: 10.0.0.10")
  }

  private var descriptionLines: [String] {
    var lines = ["masters:"] + machines(nodes, key: "hosts", name: "cp", network: 1) + etcdLines
    if hasList { lines.append("api_server: {etcd_servers: \"\(endpoints)\"}") }
    if !electionFlags.isEmpty {
      lines += ["scheduler:", "  flags:"] + electionFlags.map { "    - --\($0)=\($1)" }
    }
    return lines + ["load_balancer:", "  type: haproxy", "  vip: 10.0.0.10"]
      + machines(balancers, key: "hosts", name: "lb", network: 3)
  }

  private var etcdLines: [String] {
    ["etcd:", "  topology: \(isExternal ? "external" : "stacked")"]
      + (isExternal ? machines(members, key: "members", name: "db", network: 2) : [])
      + (faults.contains(.slowHeartbeat) ? ["  flags: {heartbeat-interval: 500}"] : [])
  }

  private var electionFlags: [(String, String)] {
    (faults.contains(.electionOff) ? [("leader-elect", "false")] : [])
      + (faults.contains(.shortLease) ? [("leader-elect-lease-duration", "10s")] : [])
  }

  private var endpoints: String {
    let network = faults.contains(.staleList) ? 9 : isExternal ? 2 : 1
    return (1...members.count - (faults.contains(.shortList) ? 1 : 0))
      .map { "https://10.0.\(network).\($0):2379" }
      .joined(separator: faults.contains(.spacesInList) ? ", " : ",")
  }

  private func machines(_ zones: [String], key: String, name: String, network: Int) -> [String] {
    hasCounts
      ? count(of: zones)
      : ["  \(key):"] + items(zones, name: name, network: network).map { "  " + $0 }
  }

  private func count(of zones: [String]) -> [String] {
    guard zones[0] != "" else { return ["  count: \(zones.count)"] }
    let counts = Set(zones).sorted().map { zone in "\(zone): \(zones.count { $0 == zone })" }
    return ["  zones: {\(counts.joined(separator: ", "))}"]
  }

  private func items(_ zones: [String], name: String, network: Int, extra: String = "") -> [String]
  {
    zones.enumerated().map { index, zone in
      let domain = zone.isEmpty ? "" : isSpec ? ", domains: {zone: \(zone)}" : ", zone: \(zone)"
      return
        "  - {name: \(name)\(index + 1), address: 10.0.\(network).\(index + 1)\(extra)\(domain)}"
    }
  }
}
