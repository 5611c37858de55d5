import TestSupport

/// A control plane with random faults. The simulator reads it directly, and haplan reads it as
/// config files.
struct FaultyCluster {
  struct Machine {
    var name: String
    var address: String
    var zone: String?
  }

  struct Voter {
    var name: String
    /// An index into the control-plane nodes if etcd is stacked, or else into the etcd-only
    /// machines.
    var machine: Int
    var isLearner = false
  }

  /// The health check that a load balancer runs against the API servers.
  enum Check: CaseIterable {
    case connection, readyz, plainRequest, head, root

    /// Returns whether a healthy server passes. `isOpen` means that it allows anonymous requests.
    func passes(isOpen: Bool) -> Bool {
      switch self {
      case .connection: true
      case .readyz: isOpen
      case .plainRequest, .head, .root: false
      }
    }
  }

  /// The condition that keepalived tracks in addition to the machine being up.
  enum Watch: Equatable {
    case nothing
    /// Tracks the proxy. If the proxy is down, the priority drops by this weight; a weight of 0
    /// releases the VIP.
    case proxy(cost: Int)
  }

  struct Balancer {
    var machine: Machine
    var backends: [Int]
    var check = Check.connection
    var priority = 100
    var watch = Watch.nothing
  }

  /// A flag, and whether its component accepts it.
  struct Setting {
    var program: String
    var flags: [(name: String, value: String)]
    /// The rule that reports why the component fails to start, or `nil` if it starts.
    var fault: String?
    /// The control-plane node that has the flag, or `nil` for all nodes. etcd flags always apply to
    /// all.
    var master: Int?
  }

  var masters: [Machine] = []
  /// The etcd-only machines; empty if etcd is stacked.
  var stores: [Machine] = []
  var voters: [Voter] = []
  /// A member that counts toward quorum but never started.
  var hasGhost = false
  /// The voting members that each node's API server lists.
  var lists: [[Int]] = []
  var balancers: [Balancer] = []
  /// Whether the input declares the list of load balancers complete.
  var knowsBalancers = true
  /// Whether the input includes the keepalived configs.
  var knowsKeepalived = false
  var settings: [Setting] = []
  /// The control-plane node whose own address all clients use.
  var endpoint: Int?

  static let address = "10.0.0.100"

  var hasZones: Bool { masters.contains { $0.zone != nil } }
}

extension FaultyCluster {
  init(from random: inout SeededRandom) {
    let zones = random.chance(0.5) ? ["a", "b", "c"] : []
    masters = (0..<random.number(1...5)).map { Machine("m", 0, $0, zones, &random) }
    if random.chance(0.3) {
      stores = (0..<random.number(1...3)).map { Machine("e", 1, $0, zones, &random) }
    }
    voters = (stores.isEmpty ? masters : stores).indices.map {
      Voter(name: "etcd-\($0 + 1)", machine: $0, isLearner: $0 > 0 && random.chance(0.05))
    }
    hasGhost = random.chance(0.1)
    let listsOwn = stores.isEmpty && random.chance(0.6)
    lists = masters.indices.map { master in
      listsOwn ? [master] : random.chance(0.1) ? [0] : Array(voters.indices)
    }
    drawBalancers(zones, &random)
    drawSettings(&random)
    if balancers.isEmpty, random.chance(0.2) { endpoint = random.number(0...(masters.count - 1)) }
  }

  private mutating func drawBalancers(_ zones: [String], _ random: inout SeededRandom) {
    guard random.chance(0.7) else { return }
    let check = Check.allCases.randomElement(using: &random) ?? .connection
    knowsKeepalived = random.chance(0.5)
    knowsBalancers = random.chance(0.75)
    for index in 0..<random.number(1...3) {
      var balancer = Balancer(
        machine: Machine("lb-", 2, index, zones, &random), backends: Array(masters.indices))
      balancer.check = knowsKeepalived || random.chance(0.6) ? check : .connection
      if !knowsKeepalived, masters.count > 1, random.chance(0.2) { balancer.backends.removeLast() }
      balancer.priority = 150 - 10 * index
      let cost = [0, 5, 15, 25].randomElement(using: &random) ?? 0
      balancer.watch = random.chance(0.3) ? .nothing : .proxy(cost: cost)
      balancers.append(balancer)
    }
  }

  private mutating func drawSettings(_ random: inout SeededRandom) {
    for _ in 0..<random.number(0...2) {
      guard var setting = Self.catalogue.randomElement(using: &random),
        !settings.contains(where: { $0.program == setting.program })
      else { continue }
      if setting.program != "etcd", random.chance(0.5) {
        setting.master = random.number(0...(masters.count - 1))
      }
      settings.append(setting)
    }
  }

  /// Flags whose effect on Kubernetes 1.34 and etcd 3.6 is known.
  private static let catalogue: [Setting] = [
    Setting(program: "apiServer", flags: [("profiling", "false")]),
    Setting(program: "apiServer", flags: [("anonymous-auth", "false")]),
    Setting(program: "apiServer", flags: [("profiling", "no")], fault: "flag-value-invalid"),
    Setting(program: "apiServer", flags: [("profilng", "false")], fault: "flag-unknown"),
    Setting(program: "apiServer", flags: [("cloud-provider", "aws")], fault: "flag-not-in-version"),
    Setting(
      program: "apiServer", flags: [("authorization-mode", "RBAC,Foo")], fault: "flag-value-invalid"
    ),
    Setting(
      program: "apiServer", flags: [("feature-gates", "EphemeralContainers=true")],
      fault: "feature-gate-refused"),
    Setting(program: "scheduler", flags: [("leader-elect-lease-duration", "20s")]),
    Setting(
      program: "scheduler", flags: [("leader-elect-lease-duration", "8s")],
      fault: "leader-elect-lease-not-greater-than-renew"),
    Setting(program: "scheduler", flags: [("port", "0")], fault: "flag-not-in-version"),
    Setting(program: "controllerManager", flags: [("controllers", "*,-ttl")]),
    Setting(
      program: "controllerManager", flags: [("controllers", "*,nosuch")],
      fault: "flag-value-invalid"),
    Setting(
      program: "controllerManager", flags: [("leader-elect-retry-period", "9s")],
      fault: "leader-elect-renew-not-greater-than-jittered-retry"),
    Setting(
      program: "etcd", flags: [("heartbeat-interval", "100"), ("election-timeout", "1500")]),
    Setting(
      program: "etcd", flags: [("heartbeat-interval", "500"), ("election-timeout", "2000")],
      fault: "etcd-election-heartbeat-ratio"),
  ]
}

extension FaultyCluster.Machine {
  fileprivate init(
    _ kind: String, _ network: Int, _ index: Int, _ zones: [String], _ random: inout SeededRandom
  ) {
    name = "\(kind)\(index + 1)"
    address = "10.0.\(network).\(index + 1)"
    zone = zones.randomElement(using: &random)
  }
}
