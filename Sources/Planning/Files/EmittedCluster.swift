internal import ClusterModel
internal import Reporting
internal import Syntax

/// A plan with the details that generated files need: each machine's address, the control-plane
/// endpoint and each API server's etcd endpoints.
struct EmittedCluster {
  struct Machine: Hashable {
    let name: String
    let zone: String
    let address: EmittedAddress
  }

  /// An etcd member on a control-plane node or a dedicated machine.
  struct Member: Hashable {
    let name: String
    let machine: Machine
    let isDedicated: Bool

    var clientURL: String { "https://\(machine.address.host):\(StandardPort.etcd)" }
    var peerURL: String { "https://\(machine.address.host):\(StandardPort.etcdPeer)" }
  }

  let request: PlanRequest
  let placement: Placement
  /// Control-plane nodes.
  private(set) var controlPlaneNodes: [Machine] = []
  private(set) var members: [Member] = []
  private(set) var balancers: [Machine] = []
  private(set) var tools: [ArtifactTool] = []

  init(_ candidate: Candidate, _ request: PlanRequest, _ tools: [ArtifactTool])
    throws(Refusal)
  {
    self.request = request
    self.tools = tools
    placement = candidate.placement
    try Self.validateEndpointAndVIP(of: request, tools)
    let planned = PlannedCluster(candidate.placement, request)
    var net = DocumentationNet.controlPlane
    for node in planned.nodes {
      let machine = try Self.machine(node.name, node.zone, node.address, &net)
      controlPlaneNodes.append(machine)
      if let member = node.member {
        members.append(Member(name: member, machine: machine, isDedicated: false))
      }
    }
    net = .members
    for member in planned.members {
      let machine = try Self.machine(member.name, member.zone, member.address, &net)
      members.append(Member(name: member.name, machine: machine, isDedicated: true))
    }
    net = .balancers
    for balancer in planned.balancers {
      balancers.append(try Self.machine(balancer.name, balancer.zone, balancer.address, &net))
    }
  }

  private static func machine(
    _ name: String, _ zone: String, _ address: String?, _ net: inout DocumentationNet
  ) throws(Refusal) -> Machine {
    guard isHostName(name) else {
      throw Refusal(
        "`\(name)` is not a valid machine name; use only letters, digits, `-` and `.`")
    }
    if let address {
      guard isHost(address) else {
        throw Refusal("address `\(address)` of \(name) is not a valid IP address or DNS name")
      }
      return Machine(
        name: name, zone: zone, address: EmittedAddress(text: address, placeholderNote: nil))
    }
    guard let made = net.next() else {
      throw Refusal(
        "there are placeholder addresses for only \(DocumentationNet.most) machines per role; set "
          + "addresses for the rest under spec.zones[].machines")
    }
    return Machine(
      name: name, zone: zone,
      address: EmittedAddress(text: made, placeholderNote: "address of \(name)"))
  }

  private static func validateEndpointAndVIP(
    of request: PlanRequest, _ tools: [ArtifactTool]
  ) throws(Refusal) {
    if let endpoint = request.endpoint, HostPort.parse(endpoint).map({ isHost($0.host) }) != true {
      throw Refusal(
        "endpoint `\(endpoint)` is not valid; use an IP address or DNS name with an optional port, "
          + "such as k8s.example:6443")
    }
    guard let vip = request.virtualAddress, IPAddress.parse(vip) == nil else { return }
    // Only keepalived needs an IP address. The other tools also accept a name.
    if tools.contains(.keepalived) || !isHost(vip) {
      throw Refusal("virtualAddress `\(vip)` is not a valid IP address")
    }
  }

  /// Returns whether a string is an IP address or a DNS name. `10.0.0.300` is neither.
  private static func isHost(_ text: String) -> Bool {
    if IPAddress.parse(text) != nil { return true }
    return isHostName(text) && !text.hasSubstring("..")
      && text.split(separator: ".").last?.allSatisfy(\.isNumber) == false
  }

  /// Returns whether a name is safe as a directory name, a hostname and a word in every format.
  private static func isHostName(_ name: String) -> Bool {
    guard let first = name.utf8.first, name.utf8.count <= 253 else { return false }
    return (first.isLetter || first.isDigit)
      && name.utf8.allSatisfy { $0.isLetter || $0.isDigit || "-.".utf8.contains($0) }
  }

  // MARK: Control-plane endpoint

  /// The VIP, or `nil` if there is no load balancer, or only one without keepalived.
  var virtualIP: EmittedAddress? {
    guard balancers.count > 1 || !balancers.isEmpty && tools.contains(.keepalived) else {
      return nil
    }
    if let settled = request.virtualAddress {
      return EmittedAddress(text: settled, placeholderNote: nil)
    }
    if let host = endpointHost, IPAddress.parse(host) != nil {
      return EmittedAddress(text: host, placeholderNote: nil)
    }
    return EmittedAddress(
      text: DocumentationNet.shared,
      placeholderNote: "VIP of \(Words.listed(balancers.map(\.name)))")
  }

  private var endpointHost: String? { request.endpoint.flatMap { HostPort.parse($0)?.host } }

  /// `host:port` where kubelets and clients connect.
  var endpoint: (text: String, mark: String) {
    if let host = endpointHost { return (HostPort(host: host, port: endpointPort).text, "") }
    if let address = virtualIP ?? balancers.first?.address {
      return ("\(address.host):\(StandardPort.apiServer)", EmittedAddress.mark(address))
    }
    return (
      "\(Self.placeholderEndpointName):\(StandardPort.apiServer)",
      "  # replace: DNS name that resolves to every API server, for kubelets and clients"
    )
  }

  /// The host of the requested endpoint, if it is a DNS name.
  var endpointName: String? { endpointHost.flatMap { IPAddress.parse($0) == nil ? $0 : nil } }

  var endpointPort: Int {
    request.endpoint.flatMap { HostPort.parse($0)?.port } ?? StandardPort.apiServer
  }

  /// The placeholder endpoint, in a domain reserved for documentation (RFC 2606).
  private static let placeholderEndpointName = "kubernetes.example.com"

  // MARK: etcd

  /// Whether every control-plane node runs an etcd member, and no member runs elsewhere.
  var isStacked: Bool {
    members.allSatisfy { !$0.isDedicated } && members.count == controlPlaneNodes.count
  }

  /// Whether API servers list only their local etcd member or all members.
  var policy: EndpointPolicy { placement.endpoints(in: request) }

  func member(on machine: Machine) -> Member? { members.first { $0.machine == machine } }

  /// Returns a control-plane node's `--etcd-servers` URLs and the addresses in them.
  func etcdServers(of node: Machine) -> (urls: [String], addresses: [EmittedAddress]) {
    if policy == .local, member(on: node) != nil { return (["https://127.0.0.1:2379"], []) }
    return (members.map(\.clientURL), members.map(\.machine.address))
  }

  // MARK: Kubernetes

  /// The requested version with a `v` prefix, or else the version that these generators target.
  var version: String { statedVersion ?? "v1.36.5" }

  /// The requested version. Tools require a patch version, so a minor version gets `.0`.
  var statedVersion: String? {
    request.kubernetesVersion.map { text in
      let version = text.hasPrefix("v") ? text : "v\(text)"
      let isMinor = version.dropFirst().split(separator: ".").count == 2
      return isMinor && version.last?.isNumber == true ? "\(version).0" : version
    }
  }

  /// Returns a single-line location such as `zone a`, for the header comment of a machine's files.
  func place(of machine: Machine) -> String {
    let text = "\(request.level) \(machine.zone)"
    return String(String.UnicodeScalarView(text.unicodeScalars.filter { $0.value >= 0x20 }))
  }
}
