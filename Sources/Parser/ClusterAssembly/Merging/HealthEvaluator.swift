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

  /// The name in a sighting that covers all members, such as the status of OpenShift's etcd operator.
  private static let everyMember = ""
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
    if let state = stateIfLiveQueryFailed(for: .apiServer) { return state }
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
    // A learner, an unstarted member or one whose machine is gone adds no vote, so it counts as down.
    if !member.isPresentVoter || isDown(.etcdMember, member.name, on: member.node) { return .down }
    if let state = stateIfLiveQueryFailed(for: .etcdMember) { return state }
    if clients.contains(.up(.leaseRenewed)) { return .up(.committedRenewal) }

    let evidence = directEvidence(for: member)
    // In a saved dump, an answer to etcdctl is conclusive. A live query may have newer evidence.
    let isSavedDump = stated.presence.query == nil
    if isSavedDump, evidence == .answered { return .up(.answered) }

    return stateAfterHungReads(hasAnswered: evidence == .answered)
      ?? stateShown(byClients: clients, evidence: evidence)
      ?? stateWithoutClients(of: member, evidence: evidence)
  }

  /// Returns the evidence that this member is up, or else the evidence that all members are.
  private func directEvidence(for member: Member) -> HealthEvidence? {
    sightings[.etcdMember]?[member.name] ?? sightings[.etcdMember]?[Self.everyMember]
  }

  /// Returns `unconfirmed` if reads from etcd timed out and this member may be the cause.
  private func stateAfterHungReads(hasAnswered: Bool) -> State? {
    guard stated.presence.hasHungEtcdReads else { return nil }
    // This member is not the cause if it answered and another member is known to be down.
    if hasAnswered, isAnyMemberDown { return nil }

    return .unconfirmed(
      reason: "reads from etcd timed out, as they do while a member is frozen",
      remedy: hasAnswered ? "run the check again" : etcdctlHint)
  }

  /// Infers a member's state from the API servers that depend on it; `nil` if there are none.
  private func stateShown(byClients clients: [State], evidence: HealthEvidence?) -> State? {
    let isAnyClientUp = clients.contains { if case .up = $0 { true } else { false } }
    if isAnyClientUp {
      let strongestEvidence = max(.servesAPIServer, evidence ?? .servesAPIServer)
      return .up(strongestEvidence)
    }

    if clients.contains(.down) {
      if evidence == .answered { return .up(.answered) }
      // A Ready etcd pod proves nothing here. If etcd freezes, the API server's probe fails in seconds,
      // but etcd's probe only after 45 s.
      return .unconfirmed(
        reason: "the API server that depends on it is not ready",
        remedy: "check etcd and the API server on that node")
    }

    // Every client is unconfirmed, so the member is unconfirmed for the same reason.
    return clients.first
  }

  /// Returns the state that a member's direct evidence or its node shows.
  private func stateWithoutClients(of member: Member, evidence: HealthEvidence?) -> State {
    // Until the API server on the same node renews its lease, the node may have just failed.
    if let node = member.node, leases.verdicts[node] == .pending { return Self.notRenewed }
    // Its node and pod stay Ready for a while after a power loss, so only an answer rules that out.
    if evidence != .answered, isAPIServerUnlisted(on: member.node) {
      return .unconfirmed(
        reason: "the API server on its node is out of service", remedy: etcdctlHint)
    }
    if let evidence { return .up(evidence) }
    // Embedded etcd, as in k3s, has no pod, so a Ready node is the best evidence.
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
      if outage.failureClass == failureClass, outage.name == name { return true }
      guard let node else { return false }
      return outage.isNodeDown && outage.name == nodes[node].name
    }
  }

  private func isAPIServerUnlisted(on node: Int?) -> Bool {
    guard let node else { return false }
    return (stated.outages ?? []).contains { $0.cause == .unlisted && $0.name == nodes[node].name }
  }

  private var isAnyMemberDown: Bool {
    (stated.outages ?? []).contains {
      [.etcdMember, .node].contains($0.failureClass) && $0.cause != .cordoned
    }
  }

  private func isReady(_ node: Int?) -> Bool {
    node.flatMap { sightings[.node]?[nodes[$0].name] } != nil
  }

  /// Returns `unconfirmed` if a request of the live query failed that could have revealed an outage of
  /// this component type.
  private func stateIfLiveQueryFailed(for failureClass: FailureClass) -> State? {
    stated.presence.query?.failures.first { $0.affects.contains(failureClass) }.map {
      .unconfirmed(reason: $0.reason, remedy: $0.remedy)
    }
  }
}
