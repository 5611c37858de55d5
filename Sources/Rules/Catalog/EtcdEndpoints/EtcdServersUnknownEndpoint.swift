import ClusterModel
import FaultTolerance
import Syntax

struct EtcdServersUnknownEndpoint: Rule {
  private static let allUnknownGrade = Grade.refused.only("none of the endpoints is a member")

  static let about = RuleMetadata(
    name: "etcd-servers-unknown-endpoint", category: .etcdEndpoints,
    grades: [.warning, allUnknownGrade],
    summary: "An API server lists an endpoint that is not an etcd member.",
    rationale: """
      The endpoint of a removed member delays new connections, and its address may later be \
      reassigned to another machine.
      """,
    remedy: "Remove the endpoint, or replace it with the client URL of the new member.",
    sources: ["etcd documentation, op-guide/runtime-configuration: replace a failed machine"],
    fixRisk: "the endpoint may be a member that the input does not show",
    examples: [
      .bad(
        ExampleCluster.external(
          "etcd-servers: https://10.0.0.21:2379,https://10.0.0.22:2379,https://10.0.0.23:2379,"
            + "⟦https://10.0.0.99:2379⟧"),
        fixed: ExampleCluster.external(ExampleCluster.allMembersFlag)),
      .bad(
        ExampleCluster.external("etcd-servers: ⟦https://10.9.0.21:2379⟧,https://10.9.0.22:2379"),
        fixed: ExampleCluster.external(ExampleCluster.allMembersFlag)),
      .good(ExampleCluster.external(ExampleCluster.allMembersFlag)),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    guard case .stated(let membersSpan) = view.cluster.etcd.membership else { return [] }

    let unknown = view.serversWithStatedLists.flatMap { server in
      Self.endpoints(of: server, view).map { (server: server, endpoint: $0) }
    }
    // API servers can share a list, whose endpoints are reported once.
    return unknown.uniqued(by: \.endpoint.text.span).map { server, endpoint in
      violation(endpoint, server, membersSpan: membersSpan, view)
    } + surplusViolations(membersSpan: membersSpan, view)
  }

  /// Reports the lists that have more hosts than etcd has members, if no address shows which is wrong.
  private func surplusViolations(membersSpan: Span, _ view: ClusterView) -> [Violation] {
    let memberCount = view.cluster.etcd.members.count
    return view.cluster.apiServers.compactMap { server -> Violation? in
      let endpoints = server.servers.endpoints.filter { $0.doubt != .loadBalancer }
      let hosts = Set(endpoints.compactMap(\.url).filter { !$0.isLoopback }.map(\.host))
      guard hosts.count > memberCount, memberCount > 0, !view.cluster.membersHaveAddresses,
        Self.endpoints(of: server, view).isEmpty, let span = server.servers.span
      else { return nil }

      var violation = Violation(
        "\(view.endpointsSetting(of: server)) lists \(hosts.count) hosts for "
          + Words.counted(memberCount, "etcd member"), of: view.title(of: server), at: span)
      violation.related = [.init("etcd members defined here", at: membersSpan)]
      violation.help = "list one endpoint for each member, or correct the number of members"
      return violation
    }.uniqued(by: \.span)
  }

  /// Returns the subject that all findings on an API server's endpoint list share.
  static func subject(of server: APIServer) -> String {
    if case .flag(let set) = server.servers.source {
      return FlagKind.subject(flagSet: set, name: "etcd-servers")
    }
    return "etcd endpoints \(server.servers.span?.start ?? 0) of \(server.name)"
  }

  /// Returns the endpoints that match no member. That takes either the members' addresses, or a
  /// stray name: a host name that matches none of the known machines.
  static func endpoints(of server: APIServer, _ view: ClusterView) -> [EtcdEndpoint] {
    guard case .stated = view.cluster.etcd.membership else { return [] }
    return server.servers.endpoints.filter {
      isUnknown($0, view) && ($0.doubt == .strayName || view.cluster.membersHaveAddresses)
    }
  }

  /// Returns whether an endpoint matches no member. Other rules report wrong ports and loopback URLs.
  private static func isUnknown(_ endpoint: EtcdEndpoint, _ view: ClusterView) -> Bool {
    let cluster = view.cluster
    guard endpoint.member == nil, !endpoint.isUnresolved, let url = endpoint.url,
      !EtcdServersPeerPort.isPeerPort(url, cluster), !url.isLoopback
    else { return false }
    // If an etcd process advertises this URL, the member list is at fault, not the endpoint.
    let advertised = cluster.invocations(of: .etcd).flatMap {
      view.urls(of: "advertise-client-urls", $0)
    }
    return !advertised.contains { $0.value.host == url.host && $0.value.port == url.port }
  }

  private func violation(
    _ endpoint: EtcdEndpoint, _ server: APIServer, membersSpan: Span, _ view: ClusterView
  ) -> Violation {
    // A stray name matches no machine, but may still reach a member as a DNS alias.
    let strayNames = server.servers.strayNames
    let reachesNoMember = server.servers.members.isEmpty && strayNames.isEmpty
    var violation = Violation(
      "\(endpoint.text.value) is not an etcd member"
        + (reachesNoMember ? ", and the API server lists no other member to connect to" : ""),
      of: view.title(of: server), at: endpoint.text.span)
    violation.related = [.init("etcd members defined here", at: membersSpan)]
    violation.help = "remove the endpoint, or replace it with a current member's client URL"
    violation.grade = reachesNoMember ? Self.allUnknownGrade : nil
    violation.subject = Self.subject(of: server)

    if endpoint.doubt == .strayName {
      let members = view.cluster.etcd.members
      let unlisted = members.indices.filter { !server.servers.members.contains($0) }
      let unlistedNames = unlisted.compactMap { view.cluster.statedName(of: members[$0]) }
      if let help = StrayNames.replacements(of: strayNames, by: unlistedNames) {
        violation.help = help
      }
      violation.notes = [StrayNames.note(strayNames, owner: "member")]
    }

    // Rewrite a list that has no member. If it has one, removing this endpoint is enough.
    if reachesNoMember, view.voters(listedBy: server).isEmpty {
      setFixForStaleList(of: server, in: &violation, view)
    } else if !server.servers.members.isEmpty, case .flag(let set) = server.servers.source,
      let flag = view.cluster.flagSets[set].flag("etcd-servers")
    {
      violation.setFix(
        "remove \(endpoint.text.value)",
        safety: view.isManagedByKubeadm(server) ? .suggestion : .unsafe,
        view.changes(endpoint.text, to: nil, of: flag, in: set))
    }
    return violation
  }

  /// Sets a fix that replaces a list without any member by the URLs of all voting members.
  private func setFixForStaleList(
    of server: APIServer, in violation: inout Violation, _ view: ClusterView
  ) {
    let members = view.cluster.etcd.members
    let voters = members.indices.filter { members[$0].isPresentVoter }
    let names = Words.listed(voters.compactMap { view.cluster.statedName(of: members[$0]) })

    // The shared cause merges the violations of all endpoints in the list into one.
    violation.cause = violation.subject
    violation.help = "list the client URLs of \(names) in \(view.endpointsSetting(of: server))"
    EtcdListFix(server: server, view: view).add(to: &violation, missing: voters, names: names)
  }
}
