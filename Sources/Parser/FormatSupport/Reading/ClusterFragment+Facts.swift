package import ClusterModel
package import Syntax

/// Facts that many readers record in the same way.
extension ClusterFragment {
  /// Records stacked etcd, with each API server using its local member.
  package mutating func setStacked(at place: Span) {
    topology = Located(.stacked, place)
    memberList = .onEachNode
    endpointPolicy = Located(.local, place)
  }

  /// Records `count` control-plane nodes, numbered from `first`. Returns false if the count is out
  /// of range.
  package mutating func setNodes(
    _ count: Located<Int>, _ field: String, named base: String, from first: Int, _ facts: FactReader
  ) -> Bool {
    let most = MachineLimit.most
    guard (0...most).contains(count.value) else {
      facts.report("\(field) must be an integer from 0 to \(most)", count.span)
      return false
    }
    nodesStatedAt = count.span
    nodes = (0..<count.value).map { number in
      var node = NodeFact(name: "\(base)-\(number + first)", span: count.span)
      node.hasPlaceholderName = true
      return node
    }
    return true
  }

  /// Assigns the nodes to failure domains round-robin, as filling the emptiest domain first would.
  package mutating func spread(over domains: [FailureDomain]) {
    guard !domains.isEmpty else { return }
    for index in machineGroups.indices where machineGroups[index].role == .controlPlane {
      machineGroups[index].places = domains
    }
    guard nodes.allSatisfy(\.domains.isEmpty) else { return }
    for index in nodes.indices { nodes[index].domains = [domains[index % domains.count]] }
  }

  /// Returns whether an address belongs to a control-plane node.
  package func hasNode(at address: Located<String>?) -> Bool {
    nodes.contains { $0.addresses.contains { $0.value == address?.value } }
  }

  /// Records MicroK8s's dqlite in place of etcd. At most three nodes vote, and only one of two
  /// (go-dqlite app/roles.go). Of more than three nodes, dqlite picks the voters itself, so they
  /// are unknown without `voters`.
  package mutating func setDqlite(at place: Span, voters: [NodeFact]? = nil) {
    topology = Located(.stacked, place)
    etcdAnchor = place
    endpointPolicy = Located(.all, place)
    let knownVoterCount =
      switch nodes.count {
      case 1, 2: 1
      case 3: 3
      default: 0
      }
    let known = voters ?? Array(nodes.prefix(knownVoterCount))
    members = known.map { node in MemberFact(node: Located(node.name, node.span), at: node.span) }
    memberList = known.isEmpty ? .open : .complete(place)
    if voters == nil, nodes.count == 2 || nodes.count > 3 {
      let which = known.first.map { "whether \($0.name) is the one node that votes" }
      missingFacts.append(
        MissingFact(
          about: "etcd", fact: "voters",
          message: "\(which ?? "which 3 of the \(nodes.count) nodes vote") in dqlite", span: place,
          file: "the output of `microk8s status`"))
    }
    missingFacts.append(
      MissingFact(
        about: "etcd", topic: .dqlite, message: "which nodes dqlite elects to vote after a failure",
        span: place))
  }

  /// Adds a VIP holder, such as keepalived, on every node that runs an API server.
  package mutating func addVIP(
    _ address: Located<String>?, heldBy kind: LoadBalancer.Kind, at place: Span
  ) {
    for node in nodes where node.components.contains(.apiServer) {
      var fact = LoadBalancerFact(kind, "\(kind.rawValue)-\(node.name)", at: place)
      fact.node = Located(node.name, node.span)
      fact.vip = address
      balancers.append(fact)
    }
    if nodesStatedAt != nil { stated.balancersStatedAt = place }
  }
}

extension LoadBalancerFact {
  /// Creates a load balancer of the given kind.
  package init(_ kind: LoadBalancer.Kind, _ name: String, at span: Span) {
    self.init(name: name, span: span)
    self.kind = kind
  }
}

extension FailureDomain {
  package init(_ level: String, _ name: Located<String>) {
    self.init(level: level, names: [name.value], span: name.span)
  }

  /// Returns the zone with the given name.
  package static func zone(_ name: Located<String>) -> FailureDomain { FailureDomain("zone", name) }
}

extension FactReader {
  /// Returns the failure domains in a list of zone names.
  package func zones(_ node: DataNode?) -> [FailureDomain] {
    (items(node, "zones", topic: .failureDomains) ?? []).compactMap {
      fact($0, "zones", topic: .failureDomains).map(FailureDomain.zone)
    }
  }
}

extension [Located<Int>?] {
  /// The sum, or `nil` if any element is unknown.
  package var sum: Located<Int>? {
    let known = compactMap(\.self)
    guard let first = known.first, known.count == count else { return nil }
    let sum = known.reduce(0) { $0.addingReportingOverflow($1.value).partialValue }
    return sum >= 0 ? Located(sum, first.span) : nil
  }
}

extension Located<String> {
  /// Returns `host:port`, with an IPv6 address in brackets.
  package func withPort(_ port: String) -> Located<String> {
    map { $0.hasSubstring(":") ? "[\($0)]:\(port)" : "\($0):\(port)" }
  }

  /// Adds the port that a tool uses if an endpoint has none. A placeholder may include a port, so it stays.
  package func withDefaultPort(_ port: Int) -> Located<String> {
    guard !Placeholder.isUnknown(value), !Placeholder.isUnfilled(value), !value.hasSubstring("$"),
      !value.hasSubstring("/"), let address = HostPort.parse(value), address.port == nil
    else { return self }
    return map { _ in HostPort(host: address.host, port: port).text }
  }
}

extension MemberFact {
  /// Creates a member. `node` is the machine that it runs on.
  package init(
    id: String? = nil, name: Located<String>? = nil, node: Located<String>? = nil,
    peers: [Located<String>?] = [], clients: [Located<String>?] = [], isLearner: Bool = false,
    isStarted: Bool = true, at span: Span
  ) {
    self.init(span: span)
    (self.id, self.name, self.node) = (id, name, node)
    (peerURLs, clientURLs) = (peers.compactMap(\.self), clients.compactMap(\.self))
    (self.isLearner, self.isStarted) = (isLearner, isStarted)
  }
}

extension Component {
  /// The keys under which specs, kubeadm and other installers configure the Kubernetes components.
  package static let sectionKeys: [(String, Component)] = [
    ("apiServer", .apiServer), ("controllerManager", .controllerManager), ("scheduler", .scheduler),
  ]
}
