internal import ClusterModel
internal import OutputSupport
internal import Syntax

/// A plan with the details that generated files need: each machine's address, the control-plane
/// endpoint and each API server's etcd endpoints.
struct EmittedCluster {
  struct Machine: Hashable {
    let name: String
    /// The failure domains, of which the first is the one that the plan spreads machines over.
    let domains: [FailureDomain]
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
  /// The machines that run a load balancer or can hold the VIP.
  private(set) var balancers: [Machine] = []
  /// Every machine, in the order of `PlannedCluster.machines`.
  private(set) var machines: [Machine] = []

  var tools: [ArtifactTool] { request.tools }
  var installer: ArtifactTool? { request.installer }
  var installerName: String { installer?.rawValue ?? "" }
  var proxy: ArtifactTool? { tools.first { $0.kind == .proxy } }
  /// Whether the load balancers have no machines of their own.
  var isOnNodes: Bool { !balancers.isEmpty && placement.balancers == 0 }
  /// Whether one of the tools holds the VIP.
  var holdsVIP: Bool { tools.contains { $0.kind == .address } || installer == .talos && isOnNodes }

  init(_ candidate: PlanCandidate, _ request: PlanRequest) throws(Refusal) {
    self.request = request
    placement = candidate.placement
    try validateSettings()
    let planned = PlannedCluster(candidate.placement, request)
    let hosts = planned.balancerHosts(request)
    for (list, var net) in [
      (planned.nodes, DocumentationNet.controlPlane), (planned.members, .members),
      (planned.balancers, .balancers),
    ] {
      for own in list {
        let machine = Machine(
          name: own.name, domains: request.domains(of: own), address: try address(of: own, &net))
        machines.append(machine)
        if planned.nodes.contains(own) { controlPlaneNodes.append(machine) }
        if hosts.contains(own) { balancers.append(machine) }
        if own.member != nil || planned.members.contains(own) {
          members.append(
            Member(name: own.member ?? own.name, machine: machine, isDedicated: own.member == nil))
        }
      }
    }
  }

  private func address(of machine: PlannedCluster.Machine, _ net: inout DocumentationNet)
    throws(Refusal) -> EmittedAddress
  {
    let name = machine.name
    guard HostName.isPlain(name) else {
      throw Refusal(
        "`\(name)` is not a valid machine name; use only letters, digits, `-` and `.`")
    }
    if let address = machine.address {
      guard Self.isHost(address) else {
        throw Refusal("address `\(address)` of \(name) is not a valid IP address or DNS name")
      }
      // Only the proxies and talosctl accept a DNS name for a machine.
      if IPAddress.parse(address) != nil || tools.allSatisfy({ $0.kind == .proxy || $0 == .talos })
      {
        return EmittedAddress(text: address, placeholderNote: nil)
      }
    }
    guard let made = net.next() else {
      throw Refusal(
        "there are placeholder addresses for only \(DocumentationNet.most) machines per role; set "
          + "addresses for the rest under spec.zones[].machines")
    }
    return EmittedAddress(text: made, placeholderNote: "address of \(name)")
  }

  private func validateSettings() throws(Refusal) {
    if let vip = request.virtualAddress, !Self.isHost(vip) {
      throw Refusal("virtualAddress `\(vip)` is not a valid IP address")
    }
    guard KubernetesVersion.parse(version) != nil, HostName.isPlain(version) else {
      throw Refusal("`\(version)` is not a Kubernetes version, such as v1.36.5")
    }
    if let endpoint = request.endpoint,
      HostPort.parse(endpoint).map({ Self.isHost($0.host) }) != true
    {
      throw Refusal(
        "endpoint `\(endpoint)` is not valid; use an IP address or DNS name with an optional port, "
          + "such as k8s.example:6443")
    }
  }

  /// Returns whether a string is an IP address or a DNS name. `10.0.0.300` is neither.
  private static func isHost(_ text: String) -> Bool {
    if IPAddress.parse(text) != nil { return true }
    return HostName.isPlain(text) && !text.hasSubstring("..")
      && text.split(separator: ".").last?.allSatisfy(\.isNumber) == false
  }

  // MARK: Control-plane endpoint

  /// The VIP, or `nil` if there is no load balancer, or only one that needs none.
  var virtualIP: EmittedAddress? {
    guard !balancers.isEmpty else { return nil }
    if let settled = request.virtualAddress {
      return EmittedAddress(text: settled, placeholderNote: nil)
    }
    guard balancers.count > 1 || holdsVIP else { return nil }
    if let host = endpointHost, IPAddress.parse(host) != nil {
      return EmittedAddress(text: host, placeholderNote: nil)
    }
    return EmittedAddress(
      text: DocumentationNet.shared,
      placeholderNote: "VIP of the load balancers")
  }

  private var endpointHost: String? { request.endpoint.flatMap { HostPort.parse($0)?.host } }

  /// `host:port` where kubelets and clients connect.
  var endpoint: (text: String, mark: String) {
    ("\(endpointAddress.host):\(endpointPort)", EmittedAddress.mark(endpointAddress))
  }

  var endpointAddress: EmittedAddress {
    endpointHost.map { EmittedAddress(text: $0, placeholderNote: nil) } ?? virtualIP ?? balancers
      .first?.address
      ?? EmittedAddress(
        text: MarkedPlaceholder.host, placeholderNote: "DNS name that resolves to every API server")
  }

  /// The endpoint's host, and then the VIP if it differs.
  var certificateNames: [EmittedAddress] {
    [endpointAddress, virtualIP].compactMap(\.self).uniqued
  }

  /// The host of the requested endpoint, if it is a DNS name.
  var endpointName: String? { endpointHost.flatMap { IPAddress.parse($0) == nil ? $0 : nil } }

  var endpointPort: Int {
    request.endpoint.flatMap { HostPort.parse($0)?.port } ?? request.defaultEndpointPort
  }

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
      let version = (text.hasPrefix("v") ? "" : "v") + text.prefix { $0 != "+" }
      let isMinor = version.dropFirst().split(separator: ".").count == 2
      return isMinor && version.last?.isNumber == true ? "\(version).0" : version
    }
  }

  var hasIPv6Nodes: Bool { controlPlaneNodes.first?.address.isIPv6 == true }

  /// The range of service addresses. The API server requires the family of its own address.
  var serviceRange: String {
    request.settings.serviceRange ?? (hasIPv6Nodes ? "fd00:10:96::/112" : "10.96.0.0/12")
  }

  /// Returns the lines that set the stated networks under an installer's names for them. With `forcesFamily`,
  /// IPv6 nodes get IPv6 networks, because the installer's defaults are always IPv4.
  func networkLines(
    pods: String, services: String, asLists: Bool = false, forcesFamily: Bool = false
  ) -> [String] {
    let needsBoth = forcesFamily && hasIPv6Nodes
    return [
      (pods, request.settings.podRange ?? (needsBoth ? "fd00:10:244::/56" : nil)),
      (services, needsBoth ? serviceRange : request.settings.serviceRange),
    ].compactMap {
      key, range in
      range.map {
        "\(key): "
          + (asLists
            ? "[\($0.split(separator: ",").map { "\"\($0)\"" }.joined(separator: ", "))]"
            : YAMLText.scalar($0, inFlow: false))
      }
    }
  }

  /// Returns the node labels for those failure domains of a machine that are valid as labels.
  func labels(of machine: Machine) -> [(String, String)] {
    machine.domains.compactMap(\.nodeLabel)
  }

  /// Returns a single line such as `m1, zone a`, for the header comment of a machine's files.
  func title(of machine: Machine) -> String {
    let text =
      machine.name + (machine.domains.first.map { ", \($0.level) \(Words.listed($0.names))" } ?? "")
    return String(String.UnicodeScalarView(text.unicodeScalars.filter { $0.value >= 0x20 }))
  }
}
