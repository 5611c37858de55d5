/// One way to write a healthy three-node cluster with some load balancer, and the answers that it must get.
struct BalancerDesign: Sendable, CustomStringConvertible {
  enum Notation: CaseIterable {
    case count, list, hosts, oneMapping, kindOnly, specCount, specList
  }

  /// The address that the file gives clients.
  enum Address: CaseIterable {
    case none, vip, dnsName, keepalived
  }

  /// The effect of losing one load balancer.
  enum Loss {
    case down, up, unknown
    /// The load balancer has no machine of its own.
    case impossible
  }

  let type: String
  /// The number of load balancers; `nil` if the file does not give it.
  let count: Int?
  let address: Address
  let notation: Notation

  /// Every combination that can be written.
  static let all: [BalancerDesign] = {
    let counts: [(type: String, counts: [Int?])] = [
      ("haproxy", [nil, 1, 2]), ("nginx", [1]), ("f5", [nil, 1, 2]), ("keepalived", [nil]),
      ("customer-managed", [nil, 1, 2]), ("aws-nlb", [nil, 1]), ("kube-vip", [nil, 3]),
    ]
    var designs: [BalancerDesign] = []
    for (type, counts) in counts {
      for count in counts {
        for address in Address.allCases {
          designs += Notation.allCases.map {
            BalancerDesign(type: type, count: count, address: address, notation: $0)
          }
        }
      }
    }
    return designs.filter(\.canBeWritten)
  }()

  // MARK: Expected answers

  var isManaged: Bool { type == "aws-nlb" }

  var loss: Loss {
    if isManaged || type == "kube-vip" { return .impossible }
    return count.map { $0 == 1 ? .down : .up } ?? .unknown
  }

  /// Whether the verdict rests on a shared address that the file does not show.
  var assumesSharedAddress: Bool { loss == .up && [.none, .dnsName].contains(address) }

  /// Whether the fix has to make up a VIP.
  var needsVIP: Bool { loss == .down && address == .none }

  /// The port that clients use, if the file has one.
  var port: Int? { [.vip, .dnsName].contains(address) && !isSpec ? 8443 : nil }

  // MARK: Text

  var description: String { text }

  private var isSpec: Bool { notation == .specCount || notation == .specList }

  private var canBeWritten: Bool {
    if (count == nil) != (notation == .kindOnly) { return false }
    if address == .keepalived, isSpec || loss == .impossible || type == "keepalived" {
      return false
    }
    if isManaged, address == .vip { return false }
    return switch notation {
    // Beside keepalived, the one address may be the VIP.
    case .oneMapping: count == 1 && address != .keepalived
    case .list, .hosts, .specList: type != "kube-vip"
    case .count, .kindOnly, .specCount: true
    }
  }

  var text: String {
    let endpoint = "endpoint: \"api.example.com:8443\""
    guard isSpec else {
      return "masters: [cp1, cp2, cp3]\netcd: stacked\n"
        + (address == .dnsName ? endpoint + "\n" : "") + describedBalancers
    }
    return """
      apiVersion: haplan.dev/v1alpha1
      kind: Cluster
      spec:
        controlPlane:
          nodes: [cp1, cp2, cp3]\(address == .dnsName ? "\n    " + endpoint : "")
        etcd: stacked
        loadBalancers: \(specifiedBalancers)

      """
  }

  private var names: [String] { (0..<(count ?? 0)).map { "edge\($0 + 1)" } }

  private var describedBalancers: String {
    let shared: [String] =
      switch address {
      case .vip: ["vip: 10.0.0.9:8443"]
      case .keepalived: ["keepalived: true"]
      case .none, .dnsName: []
      }
    let own: [String]
    switch notation {
    case .list:
      let items = names.map { "  - {name: \($0), type: \(type)}" }
      return (["loadBalancers:"] + items + shared).map { $0 + "\n" }.joined()
    case .count: own = ["count: \(names.count)"]
    case .hosts: own = ["hosts:"] + names.map { "  - \($0)" }
    case .oneMapping: own = ["name: edge1", "ip: 10.0.0.5"]
    case .kindOnly, .specCount, .specList: own = []
    }
    return "loadBalancer:\n" + (["type: \(type)"] + shared + own).map { "  \($0)\n" }.joined()
  }

  private var specifiedBalancers: String {
    let kind = ["f5": "other", "customer-managed": "other", "aws-nlb": "cloud"][type] ?? type
    let keys = "kind: \(kind)" + (address == .vip ? ", vip: 10.0.0.9" : "")
    guard notation == .specList else { return "{count: \(names.count), \(keys)}" }
    return "[" + names.map { "{name: \($0), \(keys)}" }.joined(separator: ", ") + "]"
  }
}
