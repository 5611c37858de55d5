/// A small random cluster. The simulator reads it directly, and the code under test reads it as a
/// `Cluster`.
struct Sketch {
  struct Place {
    var level: String
    var names: [String]
  }

  struct Machine {
    var name: String
    var places: [Place] = []
  }

  struct Voter {
    var name: String
    /// An index into all machines: control-plane nodes first, then external etcd machines.
    var machine: Int
    var isLearner = false
    var places: [Place] = []
  }

  struct Balancer {
    var name: String
    var kind = "haproxy"
    var machine: Int?
    var vip: String?
    var places: [Place] = []
    /// The indices of the backend API servers, or `nil` for all. -1 is a backend that matches no
    /// server.
    var backends: [Int]?

    /// Whether it only holds a VIP on a control-plane node.
    var isBareVIP: Bool { ["keepalived", "kube-vip"].contains(kind) }
  }

  enum Endpoint {
    case none
    case machine(Int)
    case host(String)
  }

  var machines: [Machine] = []
  var masters = 0
  var isStacked = true
  var members: [Voter] = []
  var overrides: [[Voter]] = []
  var version: String?
  /// The indices of the etcd members that each API server lists.
  var lists: [[Int]] = []
  var balancers: [Balancer] = []
  var endpoint = Endpoint.none
  var managersUseEndpoint = false
  var schedulersUseEndpoint = false

  var levels: [String] {
    ["zone", "rack"].filter { level in places.contains { $0.level == level } }
  }

  var places: [Place] {
    machines.flatMap(\.places) + (members + overrides.flatMap(\.self)).flatMap(\.places)
      + balancers.flatMap(\.places)
  }
}
