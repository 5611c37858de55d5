internal import ClusterModel
internal import Syntax

/// Decides whether each API server and etcd member is up, down or unconfirmed.
///
/// A component is up only on positive evidence. The absence of an outage is not evidence.
struct HealthEvaluator {
  typealias State = ComponentHealth.State

  let stated: StatedFacts
  let nodes: [Node]
  let leases: LeaseEvaluator
  /// The indices of the nodes that the `kubernetes` Service lists.
  let inService: Set<Int>
  /// The strongest sighting by class and resolved name.
  let sightings: [FailureClass: [String: HealthEvidence]]

  private static let podListHint =
    "add the output of `kubectl get pods,leases -n kube-system -o yaml`"
  private static let notRenewed = State.unconfirmed(
    reason: "no lease renewal was seen", remedy: "run the check again")

  private var etcdctlHint: String {
    let addresses = nodes.compactMap(\.address?.value).filter { IPAddress.parse($0) != nil }
    let command = EtcdQuery.clusterStatus.command(
      for: stated.management?.tool, nodes: addresses.count == nodes.count ? addresses : [])
    return stated.presence.query == nil
      ? "add the output of `\(command)`" : "pass --from-command '\(command)'"
  }

  /// Returns the states of the members of `etcd`, then of `overrides`, then of the API servers.
  func components(
    etcd: EtcdCluster, overrides: [EtcdCluster], servers: [APIServer]
  ) -> [ComponentHealth] {
    let observed = servers.map(observedState)
    let isAnyObserved = observed.contains { if case .up? = $0 { true } else { false } }
    let pairs = Array(zip(servers, observed))
    var members = etcd.members.enumerated().map { index, member in
      let clients = pairs.filter { usesOnly(index, $0.0) }.compactMap(\.1)
      return health(of: member, state(of: member, clients: clients))
    }
    for member in overrides.flatMap(\.members)
    where !members.contains(where: { $0.name == member.name }) {
      // A member without a URL is on the loopback address of its node's API server.
      let clients = pairs.filter { member.clientURLs.isEmpty && $0.0.node == member.node }
      members.append(health(of: member, state(of: member, clients: clients.compactMap(\.1))))
    }
    return members
      + pairs.map { server, observed in
        // A node list alone is the best evidence only if the input shows no API server at all.
        let fallback: State =
          !isAnyObserved && isReady(server.node)
          ? .up(.nodeReady)
          : .unconfirmed(reason: "the input shows no pod or lease", remedy: Self.podListHint)
        let machine = server.node.map { nodes[$0].name }
        return ComponentHealth(.apiServer, server.name, on: machine, observed ?? fallback)
      }
  }

  private func health(of member: Member, _ state: State) -> ComponentHealth {
    ComponentHealth(.etcdMember, member.name, on: member.node.map { nodes[$0].name }, state)
  }

  /// Returns the state that pods, leases and endpoints show; `nil` if none of them mentions the server.
  private func observedState(of server: APIServer) -> State? {
    if isDown(.apiServer, server.name, on: server.node) { return .down }
    if let state = stateAfterFailedRequest(.apiServer) { return state }
    let verdict = server.node.flatMap { leases.verdicts[$0] }
    switch verdict {
    case .renewed: return .up(.leaseRenewed)
    case .current: return .up(.leaseCurrent)
    case .pending, .stopped: return Self.notRenewed
    case .ambiguous:
      return .unconfirmed(
        reason: "the identity leases show either an outage or clock skew",
        remedy: "check the clocks of the control-plane nodes")
    case .skewed, .missing, nil: break
    }
    if server.node.map(inService.contains) == true { return .up(.inService) }
    if let evidence = sightings[.apiServer]?[server.name] { return .up(evidence) }
    guard verdict == .missing else { return nil }
    return .unconfirmed(
      reason: "an identity lease is missing", remedy: "check the API server on \(server.name)")
  }

  /// Returns the state of an etcd member from the strongest evidence.
  ///
  /// `clients` are the states of the API servers that depend on this member alone. A lease renewal by one
  /// of them proves that the member commits writes.
  private func state(of member: Member, clients: [State]) -> State {
    let isVoting = member.canVote && !member.isLearner
    if !isVoting || isDown(.etcdMember, member.name, on: member.node) { return .down }
    if let state = stateAfterFailedRequest(.etcdMember) { return state }
    if clients.contains(.up(.leaseRenewed)) { return .up(.committedRenewal) }

    // A sighting without a name applies to every member.
    let evidence = sightings[.etcdMember]?[member.name] ?? sightings[.etcdMember]?[""]
    // etcdctl output is conclusive only without a live query, whose evidence would be newer.
    if evidence == .answered, stated.presence.query == nil { return .up(.answered) }

    return stateAfterHungReads(hasAnswered: evidence == .answered)
      ?? stateShown(byClients: clients, evidence: evidence)
      ?? stateWithoutClients(of: member, evidence: evidence)
  }

  /// Returns `unconfirmed` if reads from etcd timed out and this member may be the cause.
  private func stateAfterHungReads(hasAnswered: Bool) -> State? {
    guard stated.presence.hasHungEtcdReads else { return nil }
    // A member that is known to be down explains the timeouts only if the others responded.
    if hasAnswered, isAnyMemberDown { return nil }

    return .unconfirmed(
      reason: "reads from etcd timed out, as they do while a member is frozen",
      remedy: hasAnswered ? "run the check again" : etcdctlHint)
  }

  /// Infers a member's state from the API servers that depend on it; `nil` if there are none.
  private func stateShown(byClients clients: [State], evidence: HealthEvidence?) -> State? {
    let isAnyClientUp = clients.contains { if case .up = $0 { true } else { false } }
    if isAnyClientUp { return .up(max(.servesAPIServer, evidence ?? .servesAPIServer)) }

    if clients.contains(.down) {
      if evidence == .answered { return .up(.answered) }
      // A frozen member fails its API server's probe in seconds, and its own only after 45 s.
      return .unconfirmed(
        reason: "the API server that depends on it is not ready",
        remedy: "check etcd and the API server on that node")
    }

    // Every client is unconfirmed, so the member is unconfirmed for the same reason.
    return clients.first
  }

  /// Returns the state that a member's own sighting or its node shows.
  private func stateWithoutClients(of member: Member, evidence: HealthEvidence?) -> State {
    if let node = member.node, leases.verdicts[node] == .pending { return Self.notRenewed }
    if let evidence { return .up(evidence) }
    if stated.presence.embedsDatastore, isReady(member.node) { return .up(.nodeReady) }
    return .unconfirmed(reason: "the input does not show etcd's health", remedy: etcdctlHint)
  }

  /// Returns whether the member is known to be the server's only etcd endpoint.
  private func usesOnly(_ member: Int, _ server: APIServer) -> Bool {
    let endpoints = server.servers.endpoints
    guard !endpoints.isEmpty, endpoints.allSatisfy({ $0.member == member }) else { return false }
    // k3s, RKE2, k0s and Talos always use the local member. Elsewhere that is only a default.
    return server.servers.source != .assumed || stated.distribution != nil
  }

  private func isDown(_ failureClass: FailureClass, _ name: String, on node: Int?) -> Bool {
    (stated.outages ?? []).contains { outage in
      outage.failureClass == failureClass && outage.name == name
        || outage.failureClass == .node && outage.cause != .cordoned
          && outage.name == node.map { nodes[$0].name }
    }
  }

  private var isAnyMemberDown: Bool {
    (stated.outages ?? []).contains {
      [.etcdMember, .node].contains($0.failureClass) && $0.cause != .cordoned
    }
  }

  private func isReady(_ node: Int?) -> Bool {
    node.flatMap { sightings[.node]?[nodes[$0].name] } != nil
  }

  /// Returns the state of a component that a failed request could have shown to be down.
  private func stateAfterFailedRequest(_ failureClass: FailureClass) -> State? {
    stated.presence.query?.failures.first { $0.affects.contains(failureClass) }.map {
      .unconfirmed(reason: $0.reason, remedy: $0.remedy)
    }
  }
}
