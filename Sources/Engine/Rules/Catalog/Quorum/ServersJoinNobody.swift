import ClusterModel
import Syntax

struct ServersJoinNobody: Rule {
  private static let etcdMembersGrade = Grade.mistake.only(
    "etcd members that each bootstrap alone")
  private static let wrongJoinAddressGrade = Grade.refused.only("a server has a wrong join address")
  private static let rke2JoinPort = 9345
  /// The maximum number of other machines that a finding points to.
  private static let maxRelatedMachines = 4

  static let about = RuleMetadata(
    name: "servers-join-nobody", category: .quorum,
    grades: [.error, etcdMembersGrade, wrongJoinAddressGrade],
    summary: "Servers or etcd members do not form a single cluster.",
    rationale: """
      The first server initializes the cluster and the others join it. A server that initializes \
      its own cluster, or cannot join, shares no state with the others and provides no redundancy. \
      The same applies to an etcd member that first starts without a member list.
      """,
    remedy: """
      Join every other server to the first: use `server` or K3S_URL in RKE2 and k3s, --token-file \
      in k0s, or `kubeadm join --control-plane`. For etcd, list all members in --initial-cluster.
      """,
    sources: [
      "docs.k3s.io, High availability embedded etcd", "docs.rke2.io, High availability",
    ],
    outages: [.etcdMachine],
    fixRisk: "it assumes which server the others should join",
    examples: [
      .bad(
        "⟦cluster-init⟧: true\n", file: "m1/config.yaml",
        beside: ["m2/config.yaml": "cluster-init: true\n"]),
      .bad(
        "⟦ETCD_NAME⟧=e1\nETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.0.0.1:2380\n",
        file: "m1/etcd.conf",
        beside: [
          "m2/etcd.conf": "ETCD_NAME=e2\nETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.0.0.2:2380\n"
        ]),
      .bad(
        "⟦tls-san⟧: [a.example]\n", file: "k3s/m1/config.yaml",
        beside: ["k3s/m2/config.yaml": "server: https://10.0.0.1:6443\ntls-san: [a.example]\n"]),
      .good(
        "cluster-init: true\n", file: "m1/config.yaml",
        beside: [
          "m2/config.yaml": "server: https://10.0.0.1:6443\ntls-san: [a.example]\n",
          "m3/config.yaml": "server: https://10.0.0.1:6443\ntls-san: [a.example]\n",
        ]),
    ])

  /// Finds RKE2 agents that register on the API port. Only the supervisor port serves the CA
  /// certificate and the agent's config (docs.rke2.io, Quick Start).
  private func agentsOnAPIPortViolations(in cluster: Cluster) -> [Violation] {
    let rke2Agents = cluster.stated.clients.filter { $0.kind == .joiningAgent && $0.joinsRKE2 }

    var violations: [Violation] = []
    for joinURL in rke2Agents.flatMap(\.servers) {
      guard let address = HostPort.parse(joinURL.value), address.port == StandardPort.apiServer
      else { continue }

      let supervisorAddress = HostPort(host: address.host, port: Self.rke2JoinPort)
      var violation = Violation(
        "this node cannot join: RKE2 registers nodes on port 9345, not on the API port",
        at: joinURL.span)
      violation.help = "use https://\(supervisorAddress.text)"
      // Agents with the same URL share one finding.
      violation.cause = joinURL.value
      violations.append(violation)
    }
    return violations
  }

  /// Reports machines that are meant to form one cluster but do not: etcd members without peers,
  /// servers that each have a SQLite database, and servers or agents with wrong join settings.
  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster

    // Members without peers each bootstrap their own cluster, unless the input has a complete member
    // list that shows them in one.
    let members = cluster.invocations(of: .etcd)
    if !cluster.etcd.isComplete, members.count > 1, members.allSatisfy(\.hasNoPeers) {
      return peerlessMemberViolations(members)
    }

    // With SQLite, no join setting can help, so those settings are not checked.
    if cluster.stated.usesSQLite {
      let nodes = cluster.controlPlaneNodes.map { ClusterStarter(machine: $0.name, span: $0.span) }
      let reason = "SQLite cannot be shared between machines"
      guard let violation = separateClustersViolation(nodes, reason: reason) else { return [] }
      return [violation]
    }

    // These are the servers whose config keeps them out of the others' cluster.
    let servers = cluster.stated.separate
    var violations = repeatedBootstrapViolations(servers, cluster)
    violations += settingMismatchViolations(servers)
    violations += agentsOnAPIPortViolations(in: cluster)
    violations += servers.compactMap { server in
      missingJoinAddressViolation(server, cluster) ?? joinFailureViolation(server, cluster)
    }
    return violations
  }

  /// A machine that starts a cluster of its own, and the location at which to report it.
  private struct ClusterStarter {
    let machine: String
    let span: Span
  }

  /// Reports etcd members that are all configured without peers.
  private func peerlessMemberViolations(_ members: [Invocation]) -> [Violation] {
    let starters = members.compactMap { member -> ClusterStarter? in
      // The anchor is the location of the member's etcd command or config.
      guard let machine = member.machine, let anchor = member.anchor else { return nil }
      return ClusterStarter(machine: machine, span: anchor)
    }
    let reason = "no --initial-cluster lists the other members"
    guard var violation = separateClustersViolation(starters, reason: reason) else { return [] }

    violation.grade = Self.etcdMembersGrade
    violation.help = "list all members in --initial-cluster on each member that has no data yet"
    return [violation]
  }

  /// Reports the servers that start a new cluster, if there are several.
  private func repeatedBootstrapViolations(_ servers: [SeparateServer], _ cluster: Cluster)
    -> [Violation]
  {
    let bootstrappingServers = servers.filter { $0.start == .startsNewCluster }
    let starters = bootstrappingServers.map { ClusterStarter(machine: $0.machine, span: $0.place) }
    let reason = "none is configured to join another"
    guard var violation = separateClustersViolation(starters, reason: reason) else { return [] }

    violation.help =
      cluster.formats.contains(.k3s)
      ? "set `server: https://…` on every server except the first"
      : "initialize the cluster on the first server only, and join the others to it"
    return [violation]
  }

  /// Reports a k3s or RKE2 server that has neither `server` nor `cluster-init`, although its cluster
  /// exists or another server starts it. With `cluster-init`, it would start a second cluster, so the
  /// help recommends `server`.
  private func missingJoinAddressViolation(_ server: SeparateServer, _ cluster: Cluster)
    -> Violation?
  {
    // `.lacks` means that the server joins no other and has no option such as `cluster-init`.
    // RKE2 uses the k3s config format too.
    guard case .lacks = server.start, cluster.formats.contains(.k3s),
      let joinTarget = nodeToJoin(from: server, in: cluster)
    else { return nil }

    var violation = Violation(
      "\(server.machine) has no `server` setting, so on an empty disk it starts a separate cluster",
      on: server.machine, at: server.place)
    violation.subject = server.machine

    // k3s accepts joins on the API port, whereas RKE2 has a separate supervisor port.
    let port = cluster.managingTool == .rke2 ? Self.rke2JoinPort : StandardPort.apiServer
    let address = HostPort(host: joinTarget.address?.value ?? joinTarget.name, port: port)
    violation.help =
      "start \(server.machine) with `--server https://\(address.text)` and the cluster's token"
    return violation
  }

  /// Returns another node that is in the cluster already, or else the one that starts it.
  private func nodeToJoin(from server: SeparateServer, in cluster: Cluster) -> Node? {
    // A member ID or a node dump (`kubectl get nodes` output) shows that the cluster already
    // exists.
    let hasNodeDump = cluster.formats.contains(.nodeDump)
    let existingMembers = cluster.etcd.members.filter { $0.id != nil || hasNodeDump }
    let memberNodes = existingMembers.compactMap(\.node).map { cluster.nodes[$0] }
    if let otherMemberNode = memberNodes.first(where: { $0.name != server.machine }) {
      return otherMemberNode
    }

    // The founder is the other server that is configured to start the cluster, if there is one.
    return cluster.nodes.first { $0.name == server.founder }
  }

  /// A setting in which a server differs from the first server.
  private struct Difference {
    let machine: String
    /// A description whose first word is the setting's key, such as `token`.
    let text: String
    let span: Span

    /// The setting's key, which is the first word of `text`.
    var key: String { String(text.prefix { $0 != " " }) }
  }

  /// Returns one violation for each group of servers that differ from the first server in the same
  /// way.
  private func settingMismatchViolations(_ servers: [SeparateServer]) -> [Violation] {
    let differences = servers.compactMap { server -> Difference? in
      guard case .differs(let text) = server.start else { return nil }
      return Difference(machine: server.machine, text: text, span: server.place)
    }

    // A server has one entry for each setting in which it differs.
    let differencesByServer = differences.grouped(by: \.machine)
    let groupsWithEqualDifferences = differencesByServer.grouped { serverDifferences in
      serverDifferences.map(\.text)
    }
    return groupsWithEqualDifferences.map(mismatchViolation)
  }

  /// Returns one violation for servers that all have the same differences.
  ///
  /// - Parameter differencesByServer: One array for each server. No array is empty, and all have
  ///   the same descriptions.
  private func mismatchViolation(_ differencesByServer: [[Difference]]) -> Violation {
    let sharedDifferences = differencesByServer[0]
    let keys = Words.listed(sharedDifferences.map(\.key))

    // Each server is shown at its first difference.
    let firstDifferences = differencesByServer.map { serverDifferences in serverDifferences[0] }
    let machineNames = Words.listed(firstDifferences.map(\.machine))
    let span = firstDifferences[0].span
    let otherSpans = firstDifferences.map(\.span).filter { $0 != span }

    var violation = Violation(
      "\(machineNames) cannot join the cluster: \(keys) must match the first server", at: span)
    violation.notes = sharedDifferences.map { "\($0.text) on \(machineNames)" }
    violation.related = otherSpans.prefix(Self.maxRelatedMachines).map {
      .init("also differs", at: $0)
    }
    violation.help =
      "set the same \(Words.noun("value", for: sharedDifferences.count)) on all servers"
    return violation
  }

  /// Returns a violation if several machines each bootstrap their own cluster.
  ///
  /// - Parameter reason: The clause that ends the message and explains why they do.
  private func separateClustersViolation(_ starters: [ClusterStarter], reason: String)
    -> Violation?
  {
    guard starters.count > 1 else { return nil }

    let machines = starters.map(\.machine)
    let names = machines.count > 2 ? Words.truncated(machines, after: 2) : Words.listed(machines)

    // Machines that share a config have the same location, which is not shown again as related.
    let span = starters[0].span
    let otherSpans = starters.map(\.span).filter { $0 != span }

    var violation = Violation("\(names) each start a separate cluster: \(reason)", at: span)
    violation.related = otherSpans.prefix(Self.maxRelatedMachines).map {
      .init("also starts a cluster", at: $0)
    }
    return violation
  }

  /// Returns a violation for a server that cannot be joined, or that has a wrong join address.
  private func joinFailureViolation(_ server: SeparateServer, _ cluster: Cluster) -> Violation? {
    switch server.start {
    case .startsNewCluster, .joins, .differs:
      // `repeatedBootstrapViolations` reports servers that start a new cluster, and
      // `settingMismatchViolations` those that differ. A server that joins has no fault.
      return nil
    case .lacks(let option, _):
      return missingOptionViolation(of: server, option: option, in: cluster)
    case .isSingle(let option):
      var violation = Violation(
        "no server can join \(server.machine) because it starts with \(option)", on: server.machine,
        at: server.place)
      violation.help = "remove \(option)"
      return violation
    case .joinAddressUnreachable(let correctAddress):
      return wrongJoinAddressViolation(of: server, correctAddress: correctAddress)
    }
  }

  /// Reports a server that starts without `option`, which it needs before others can join it.
  private func missingOptionViolation(
    of server: SeparateServer, option: String, in cluster: Cluster
  ) -> Violation {
    var violation = Violation(
      "no server can join \(server.machine) because it starts without \(option)",
      on: server.machine, at: server.place)
    violation.subject = server.machine

    // If several servers lack the option, adding it to each would start several clusters.
    let serversLackingOption = cluster.stated.separate.count { $0.start == server.start }
    violation.help =
      serversLackingOption > 1
      ? "start only the first server with \(option), and join the others to it"
      : "start \(server.machine) with \(option), unless other servers have already joined it"
    // The option matters only for the first start, and may have been removed since.
    violation.isUnconfirmed = serversLackingOption < 2
    return violation
  }

  /// Reports a server whose join address leads to no other server.
  ///
  /// - Parameter correctAddress: The address that accepts joins, or `nil` if the server tries to
  ///   join itself, in which case the intended address is unknown.
  private func wrongJoinAddressViolation(of server: SeparateServer, correctAddress: String?)
    -> Violation
  {
    let reason =
      correctAddress == nil
      ? "the join address is its own address" : "no server accepts joins at this address"
    var violation = Violation(
      "\(server.machine) cannot join the cluster: \(reason)", on: server.machine, at: server.place)
    violation.item = correctAddress
    violation.grade = Self.wrongJoinAddressGrade
    violation.help =
      "set the join address to \(correctAddress ?? "the address of the first server")"

    if let correctAddress {
      violation.setFix(
        "replace with \(correctAddress)", safety: .unsafe,
        [.replaceText(server.place, correctAddress)])
    }
    return violation
  }
}
