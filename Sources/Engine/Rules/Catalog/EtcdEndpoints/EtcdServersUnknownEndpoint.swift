import ClusterModel
import FaultTolerance
import Syntax

struct EtcdServersUnknownEndpoint: Rule {
  private static let allUnknownGrade = Grade.refused.only("none of the endpoints is a member")

  private static let possibleProxyGrade = Grade.warning.only(
    "the only endpoint may be a load balancer or an etcd gateway")

  static let about = RuleMetadata(
    name: "etcd-servers-unknown-endpoint", category: .etcdEndpoints,
    grades: [.weakness, allUnknownGrade, possibleProxyGrade],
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
    var violations = view.cluster.possibleEtcdProxies.map(possibleProxyViolation)
    // Only a file that lists all members can show that an endpoint is not one of them.
    guard case .stated(let membersSpan) = view.cluster.etcd.membership else { return violations }
    var reportedSpans: Set<Span> = []
    for server in view.serversWithStatedLists {
      for endpoint in Self.unknownEndpoints(of: server, view) {
        // API servers can share a list, whose endpoints are reported once.
        guard reportedSpans.insert(endpoint.text.span).inserted else { continue }
        violations.append(violation(for: endpoint, of: server, membersSpan: membersSpan, view))
      }
    }
    return violations + surplusViolations(membersSpan: membersSpan, view)
  }

  private func possibleProxyViolation(_ endpoint: Located<String>) -> Violation {
    var violation = Violation(
      "\(endpoint.value) is not an etcd member, so it works only if a load balancer or an etcd gateway listens there",
      of: Component.apiServer.program, at: endpoint.span)
    violation.help = "list the members' client URLs, or add the proxy's config to the input"
    violation.grade = Self.possibleProxyGrade
    violation.cause = endpoint.value
    return violation
  }

  /// Reports the lists that have more hosts than etcd has members. At least one of those hosts is
  /// not a member, even if the input does not show which.
  ///
  /// - Parameter membersSpan: The location that defines the etcd members.
  private func surplusViolations(membersSpan: Span, _ view: ClusterView) -> [Violation] {
    let memberCount = view.cluster.etcd.members.count
    guard memberCount > 0 else { return [] }

    // If the members' addresses are known, each wrong endpoint is reported individually.
    if view.cluster.membersHaveAddresses { return [] }

    var violations: [Violation] = []
    for server in view.cluster.apiServers {
      let hostCount = possibleMemberHosts(listedBy: server).count
      guard hostCount > memberCount, let span = server.servers.span else { continue }

      // An endpoint that is already reported as unknown explains the surplus.
      guard Self.unknownEndpoints(of: server, view).isEmpty else { continue }

      var violation = Violation(
        "\(view.endpointsSetting(of: server)) lists \(hostCount) hosts for "
          + Words.counted(memberCount, "etcd member"), of: view.title(of: server), at: span)
      violation.related = [.init("etcd members defined here", at: membersSpan)]
      violation.help = "list one endpoint for each member, or correct the number of members"
      violation.dependsOnMembers = true
      violations.append(violation)
    }

    // API servers can share a list, which is reported once.
    return violations.uniqued(by: \.span)
  }

  /// Returns the hosts in an API server's list that should each be a different member. A load
  /// balancer or a loopback address is excluded, because it may lead to a member that is also listed.
  private func possibleMemberHosts(listedBy server: APIServer) -> Set<String> {
    var hosts: Set<String> = []
    for endpoint in server.servers.endpoints where endpoint.doubt != .loadBalancer {
      if let url = endpoint.url, !url.isLoopback { hosts.insert(url.host) }
    }
    return hosts
  }

  /// Returns the subject that all findings on an API server's endpoint list share, so that one rule
  /// can supersede another.
  static func subject(of server: APIServer) -> String {
    if case .flag(let flagSet) = server.servers.source {
      return FlagKind.subject(flagSet: flagSet, name: "etcd-servers")
    }

    // A list that is not a flag is identified by its offset in the file.
    let listOffset = server.servers.span?.start ?? 0
    return "etcd endpoints \(listOffset) of \(server.name)"
  }

  /// Returns the endpoints in an API server's list that the input shows are not members.
  static func unknownEndpoints(of server: APIServer, _ view: ClusterView) -> [EtcdEndpoint] {
    // Unless a file lists all members, the endpoint may be a member that the input lacks.
    guard case .stated = view.cluster.etcd.membership else { return [] }

    return server.servers.endpoints.filter { endpoint in
      guard matchesNoMember(endpoint, view) else { return false }

      // The lack of a match is evidence only if the members can be compared with the endpoint:
      // either they are known by other hostnames, or all their addresses are known.
      return endpoint.doubt == .strayName || view.cluster.membersHaveAddresses
    }
  }

  /// Returns whether an endpoint matches no member, for a reason that no other rule reports.
  private static func matchesNoMember(_ endpoint: EtcdEndpoint, _ view: ClusterView) -> Bool {
    // An unresolved endpoint (a load balancer, or a name that no input resolves) may be any member.
    guard endpoint.member == nil, !endpoint.isUnresolved, let url = endpoint.url else {
      return false
    }

    // etcd-servers-peer-port and etcd-servers-localhost-no-member report these.
    if EtcdServersPeerPort.hasNonClientPort(url, in: view.cluster) || url.isLoopback {
      return false
    }

    // If an etcd process advertises this URL, the member list is at fault, not the endpoint.
    let advertisedURLs = view.cluster.invocations(of: .etcd).flatMap { invocation in
      view.urls(of: "advertise-client-urls", invocation).map(\.value)
    }
    let isAdvertised = advertisedURLs.contains { $0.host == url.host && $0.port == url.port }
    return !isAdvertised
  }

  /// Reports an endpoint that is not a member, with a higher grade if the whole list reaches none.
  ///
  /// - Parameter membersSpan: The location that defines the etcd members.
  private func violation(
    for endpoint: EtcdEndpoint, of server: APIServer, membersSpan: Span, _ view: ClusterView
  ) -> Violation {
    let listsAnyMember = !server.servers.members.isEmpty
    // A stray name matches no machine, but may still reach a member as a DNS alias.
    let reachesNoMember = !listsAnyMember && server.servers.strayNames.isEmpty

    var message = "\(endpoint.text.value) is not an etcd member"
    if reachesNoMember { message += ", and the API server lists no other member to connect to" }

    var violation = Violation(message, of: view.title(of: server), at: endpoint.text.span)
    violation.related = [.init("etcd members defined here", at: membersSpan)]
    violation.help = "remove the endpoint, or replace it with a current member's client URL"
    violation.grade = reachesNoMember ? Self.allUnknownGrade : nil
    violation.dependsOnMembers = true
    violation.isUnconfirmed = server.servers.mayReachUnlistedMembers(of: view.cluster.etcd)
    violation.subject = Self.subject(of: server)

    if endpoint.doubt == .strayName {
      addStrayNameAdvice(to: &violation, for: server, in: view.cluster)
    }

    // If the list has a member, removing this endpoint is enough. Otherwise the list is rewritten,
    // unless it may reach a member through a DNS alias, or has a voter with the wrong port.
    // `voters(listedBy:)` includes such a voter, and etcd-servers-peer-port fixes its endpoint.
    if listsAnyMember {
      setFixRemoving(endpoint, of: server, in: &violation, view)
    } else if reachesNoMember, view.voters(listedBy: server).isEmpty {
      setFixForStaleList(of: server, in: &violation, view)
    }
    return violation
  }

  /// Adds a note on the hostnames in a list that match no machine. The help suggests the members
  /// that the list lacks as their replacements, if possible.
  private func addStrayNameAdvice(
    to violation: inout Violation, for server: APIServer, in cluster: Cluster
  ) {
    let members = cluster.etcd.members
    let unlistedIndices = members.indices.filter { !server.servers.members.contains($0) }
    let unlistedNames = unlistedIndices.compactMap { cluster.statedName(of: members[$0]) }

    let strayNames = server.servers.strayNames
    if let help = StrayNames.replacements(of: strayNames, by: unlistedNames) {
      violation.help = help
    }
    violation.notes = [StrayNames.note(strayNames, owner: "member")]
  }

  /// Sets a fix that removes an endpoint, if the list is the value of --etcd-servers. In a kubeadm
  /// config, the fix is only a suggestion, which is never applied automatically.
  private func setFixRemoving(
    _ endpoint: EtcdEndpoint, of server: APIServer, in violation: inout Violation,
    _ view: ClusterView
  ) {
    guard case .flag(let flagSet) = server.servers.source,
      let flag = view.cluster.flagSets[flagSet].flag("etcd-servers")
    else { return }

    let safety: Fix.Safety = view.isManagedByKubeadm(server) ? .suggestion : .unsafe
    let removal = view.changes(endpoint.text, to: nil, of: flag, in: flagSet)
    violation.setFix("remove \(endpoint.text.value)", safety: safety, removal)
  }

  /// Sets a fix that replaces a list without any member by the URLs of all voting members, and
  /// updates the help to match.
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
