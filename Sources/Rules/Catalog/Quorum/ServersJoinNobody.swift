import ClusterModel
import Syntax

struct ServersJoinNobody: Rule {
  private static let etcdMembersGrade = Grade.alwaysWarning.only(
    "etcd members that each bootstrap alone")
  private static let wrongJoinAddressGrade = Grade.refused.only("a server has a wrong join address")
  private static let rke2JoinPort = 9345

  static let about = RuleMetadata(
    name: "servers-join-nobody", category: .quorum,
    grades: [.warning, etcdMembersGrade, wrongJoinAddressGrade],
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
  private func agentsOnAPIPort(_ cluster: Cluster) -> [Violation] {
    cluster.stated.clients.filter { $0.kind == .joiningAgent && $0.joinsRKE2 }.flatMap(\.servers)
      .compactMap { server in
        guard let address = HostPort.parse(server.value), address.port == StandardPort.apiServer
        else { return nil }

        var violation = Violation(
          "this node cannot join: RKE2 registers nodes on port 9345, not on the API port",
          at: server.span)
        violation.help = "use https://\(HostPort(host: address.host, port: Self.rke2JoinPort).text)"
        violation.cause = server.value
        return violation
      }
  }

  /// Reports machines that are meant to form one cluster but do not: etcd members without peers,
  /// servers that each have a SQLite database, and servers or agents with wrong join settings.
  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    let members = cluster.invocations(of: .etcd)
    if !cluster.etcd.isComplete, members.count > 1, members.allSatisfy(\.hasNoPeers) {
      return peerlessMemberViolations(members)
    }

    if cluster.stated.usesSQLite {
      let nodes = cluster.controlPlaneNodes.map { ($0.name, $0.span) }
      let reason = "SQLite cannot be shared between machines"
      guard let violation = separateClusters(nodes, reason: reason) else { return [] }
      return [violation]
    }

    let servers = cluster.stated.separate
    var violations = repeatedBootstrapViolations(servers, cluster)
    violations += settingMismatchViolations(servers)
    violations += agentsOnAPIPort(cluster)
    violations += servers.compactMap {
      missingJoinAddressViolation($0, cluster) ?? joinFailureViolation($0, cluster)
    }
    return violations
  }

  /// Reports etcd members that are all configured without peers.
  private func peerlessMemberViolations(_ members: [Invocation]) -> [Violation] {
    let machines = members.compactMap { member -> (machine: String, place: Span)? in
      guard let machine = member.machine, let anchor = member.anchor else { return nil }
      return (machine, anchor)
    }
    let reason = "no --initial-cluster lists the other members"
    guard var violation = separateClusters(machines, reason: reason) else { return [] }

    violation.grade = Self.etcdMembersGrade
    violation.help = "list all members in --initial-cluster on each member that has no data yet"
    return [violation]
  }

  /// Reports the servers that start a new cluster, if there are several.
  private func repeatedBootstrapViolations(_ servers: [SeparateServer], _ cluster: Cluster)
    -> [Violation]
  {
    let machines = servers.filter { $0.start == .startsNewCluster }.map { ($0.machine, $0.place) }
    let reason = "none is configured to join another"
    guard var violation = separateClusters(machines, reason: reason) else { return [] }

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
    guard case .lacks = server.start, cluster.formats.contains(.k3s),
      let other = nodeToJoin(from: server, in: cluster)
    else { return nil }

    var violation = Violation(
      "\(server.machine) has no `server` setting, so on an empty disk it starts a separate cluster",
      at: server.place)
    violation.subject = server.machine
    let port = cluster.managingTool == .rke2 ? Self.rke2JoinPort : StandardPort.apiServer
    let address = HostPort(host: other.address?.value ?? other.name, port: port)
    violation.help =
      "start \(server.machine) with `--server https://\(address.text)` and the cluster's token"
    return violation
  }

  /// Returns another node that is in the cluster already, or else the one that starts it.
  private func nodeToJoin(from server: SeparateServer, in cluster: Cluster) -> Node? {
    // A member ID or a node dump shows that the cluster already exists.
    let hasNodeDump = cluster.formats.contains(.nodeDump)
    let existingMembers = cluster.etcd.members.filter { $0.id != nil || hasNodeDump }
    let memberNodes = existingMembers.compactMap(\.node).map { cluster.nodes[$0] }
    return memberNodes.first { $0.name != server.machine }
      ?? cluster.nodes.first { $0.name == server.founder }
  }

  /// A setting in which a server differs from the first server.
  private struct Difference {
    let machine: String
    /// A description whose first word is the setting's key, such as `token`.
    let text: String
    let span: Span

    var key: String { String(text.prefix { $0 != " " }) }
  }

  /// Returns one violation for each group of servers that differ from the first server in the same
  /// way.
  private func settingMismatchViolations(_ servers: [SeparateServer]) -> [Violation] {
    let differences = servers.compactMap { server -> Difference? in
      guard case .differs(let text) = server.start else { return nil }
      return Difference(machine: server.machine, text: text, span: server.place)
    }
    let differencesByServer = differences.grouped(by: \.machine)
    let serverGroups = differencesByServer.grouped { $0.map(\.text) }
    return serverGroups.map(mismatchViolation)
  }

  /// Returns one violation for servers that all have the same differences.
  private func mismatchViolation(_ differencesByServer: [[Difference]]) -> Violation {
    let sharedDifferences = differencesByServer[0]
    let keys = Words.listed(sharedDifferences.map(\.key))

    // Each server is shown at its first difference.
    let servers = differencesByServer.map { $0[0] }
    let names = Words.listed(servers.map(\.machine))
    let span = servers[0].span

    var violation = Violation(
      "\(names) cannot join the cluster: \(keys) must match the first server", at: span)
    violation.notes = sharedDifferences.map { "\($0.text) on \(names)" }
    violation.related = servers.dropFirst().filter { $0.span != span }.prefix(4)
      .map { .init("also differs", at: $0.span) }
    violation.help =
      "set the same \(Words.noun("value", for: sharedDifferences.count)) on all servers"
    return violation
  }

  /// Returns a violation if several machines each bootstrap their own cluster.
  private func separateClusters(_ servers: [(machine: String, place: Span)], reason: String)
    -> Violation?
  {
    guard servers.count > 1 else { return nil }

    let machines = servers.map(\.machine)
    let names = servers.count > 2 ? Words.truncated(machines, after: 2) : Words.listed(machines)
    var violation = Violation(
      "\(names) each start a separate cluster: \(reason)",
      at: servers[0].place)
    violation.related = servers.dropFirst().filter { $0.place != servers[0].place }.prefix(4)
      .map { .init("also starts a cluster", at: $0.place) }
    return violation
  }

  /// Returns a violation for a server that cannot be joined, or that has a wrong join address.
  private func joinFailureViolation(_ server: SeparateServer, _ cluster: Cluster) -> Violation? {
    var violation: Violation
    switch server.start {
    case .startsNewCluster, .joins, .differs: return nil
    case .lacks(let option, _):
      violation = Violation(
        "no server can join \(server.machine) because it starts without \(option)",
        at: server.place)
      violation.subject = server.machine
      // Each server that got the option would start a cluster of its own.
      let isOneOfSeveral = cluster.stated.separate.count { $0.start == server.start } > 1
      violation.help =
        isOneOfSeveral
        ? "start only the first server with \(option), and join the others to it"
        : "start \(server.machine) with \(option), unless other servers have already joined it"
    case .isSingle(let option):
      violation = Violation(
        "no server can join \(server.machine) because it starts with \(option)", at: server.place)
      violation.help = "remove \(option)"
    case .joinAddressUnreachable(let correctAddress):
      violation = Violation(
        "\(server.machine) cannot join the cluster: "
          + (correctAddress == nil
            ? "the join address is its own address" : "no server accepts joins at this address"),
        at: server.place)
      violation.grade = Self.wrongJoinAddressGrade
      violation.help =
        "set the join address to \(correctAddress ?? "the address of the first server")"
      if let correctAddress {
        violation.setFix(
          "replace with \(correctAddress)", safety: .unsafe,
          [.replaceText(server.place, correctAddress)])
      }
    }
    return violation
  }
}
