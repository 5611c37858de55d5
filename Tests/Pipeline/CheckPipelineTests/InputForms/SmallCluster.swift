import ClusterModel

/// A small cluster with at most one fault, which can be written in several notations.
struct SmallCluster {
  enum Fault: CaseIterable {
    case loopbackEndpoint, peerPort, onePeerPort, oneEndpoint, noEndpoint, extraEndpoint
    case endpointIsNode, oneBackend, extraBackend, backendPort, oneBalancer, shortLease
  }

  /// The way in which a file gives its machines.
  enum Notation: CaseIterable {
    case addresses, counts, names
    /// The machines have names, but endpoints and backends have addresses.
    case namesWithAddressedLists
  }

  enum Form: CaseIterable { case spec, description }

  let size: Int
  let topology: EtcdCluster.Topology
  let fault: Fault?
  let hasRequirement: Bool

  static let all: [SmallCluster] = [(3, false), (3, true), (5, true)].flatMap { size, isRequired in
    EtcdCluster.Topology.allCases.flatMap { topology in
      ([nil] + Fault.allCases).map {
        SmallCluster(size: size, topology: topology, fault: $0, hasRequirement: isRequired)
      }
    }
  }

  /// The rule that must report the fault, or `nil` if there is none. A loopback endpoint is normal for
  /// stacked etcd.
  var expectedRule: String? {
    switch fault {
    case nil: nil
    case .loopbackEndpoint: topology == .stacked ? nil : "etcd-servers-localhost-no-member"
    case .peerPort, .onePeerPort: "etcd-servers-peer-port"
    case .oneEndpoint: "etcd-servers-incomplete"
    case .noEndpoint: "etcd-servers-missing"
    case .extraEndpoint: "etcd-servers-unknown-endpoint"
    case .endpointIsNode: "control-plane-endpoint-is-a-node"
    case .oneBackend: "lb-backend-missing"
    case .extraBackend: "lb-backend-stale"
    case .backendPort: "lb-out-of-reach"
    case .oneBalancer: "lb-single-instance"
    case .shortLease: "leader-elect-lease-not-greater-than-renew"
    }
  }

  /// Whether a file without addresses leaves open which host is wrong, or whether it is another proxy.
  var isAmbiguousWithoutAddresses: Bool {
    [.extraEndpoint, .extraBackend, .backendPort].contains(fault)
  }

  func text(_ notation: Notation, _ form: Form) -> String {
    let nodes = machines("cp", subnet: 0, notation)
    let members = machines("store", subnet: 1, notation)
    let host = fault == .endpointIsNode ? hosts("cp", subnet: 0, notation)[0] : "10.0.0.100"
    let flags = "{flags: {secure-port: 6443, etcd-servers: \"\(endpoints(notation))\"}}"
    let lease = "{flags: {leader-elect-lease-duration: \(fault == .shortLease ? 5 : 15)s}}"
    let balancerCount = fault == .oneBalancer ? 1 : 2
    let routing = "vip: 10.0.0.100, backends: \(backends(notation))"
    let requirement = hasRequirement ? "requirements: {survive: [1 machine]}" : ""

    if form == .description {
      return """
        topology: \(topology)
        masters: \(nodes)
        \(topology == .external ? "etcd_nodes: \(members)" : "")
        endpoint: \(host):6443
        api_server: \(flags)
        scheduler: \(lease)
        load_balancer: {type: haproxy, count: \(balancerCount), \(routing)}
        \(requirement)

        """
    }

    let external = "{topology: external, \(notation == .counts ? "count" : "members"): \(members)}"
    let balancers = (1...balancerCount).map { "{name: lb\($0), kind: haproxy, \(routing)}" }
    return """
      apiVersion: haplan.dev/v1alpha1
      kind: Cluster
      metadata: {name: prod}
      spec:
        controlPlane:
          \(notation == .counts ? "count" : "nodes"): \(nodes)
          endpoint: \(host):6443
          apiServer: \(flags)
          scheduler: \(lease)
        etcd: \(topology == .external ? external : "stacked")
        loadBalancers: [\(balancers.joined(separator: ", "))]
        \(requirement)

      """
  }

  func backends(_ notation: Notation) -> [String] {
    var hosts = hosts("cp", subnet: 0, notation)
    if fault == .oneBackend { hosts = [hosts[0]] }
    if fault == .extraBackend { hosts.append(notation == .names ? "cp9" : "10.0.0.9") }
    return hosts.map { "\($0):\(fault == .backendPort ? 443 : 6443)" }
  }

  private func endpoints(_ notation: Notation) -> String {
    let (prefix, subnet) = topology == .stacked ? ("cp", 0) : ("store", 1)
    let all = hosts(prefix, subnet: subnet, notation)
    let listed: [String] =
      switch fault {
      case .loopbackEndpoint: ["127.0.0.1"]
      case .oneEndpoint: [all[0]]
      case .noEndpoint: []
      case .extraEndpoint: all + [notation == .names ? "\(prefix)9" : "10.0.\(subnet).9"]
      default: all
      }
    return listed.map { host in
      let hasPeerPort = fault == .peerPort || (fault == .onePeerPort && host == all[0])
      return "https://\(host):\(hasPeerPort ? 2380 : 2379)"
    }.joined(separator: ",")
  }

  private func hosts(_ prefix: String, subnet: Int, _ notation: Notation) -> [String] {
    (1...size).map { notation == .names ? "\(prefix)\($0)" : "10.0.\(subnet).\($0)" }
  }

  private func machines(_ prefix: String, subnet: Int, _ notation: Notation) -> String {
    if notation == .counts { return "\(size)" }
    return "\(hosts(prefix, subnet: subnet, notation == .addresses ? .addresses : .names))"
  }
}
