import ClusterModel
import FaultTolerance
import Syntax

struct EtcdServersIncomplete: Rule {
  private static let outageRiskGrade = Grade(
    "a failure that etcd tolerates can take the API server down", lab: .warning, standard: .error,
    prod: .error)
  private static let partialListGrade = Grade.mistake.only("some members are not listed")
  private static let localMemberOnlyGrade = Grade(
    "stacked etcd with only the local member listed", lab: nil, standard: nil, prod: .note)

  static let about = RuleMetadata(
    name: "etcd-servers-incomplete", category: .etcdEndpoints,
    grades: [outageRiskGrade, partialListGrade, localMemberOnlyGrade],
    summary: "An API server lists only some of the etcd members.",
    rationale: """
      An API server connects only to the members in --etcd-servers and does not discover others. \
      If all the listed members fail, that API server goes down even though etcd may still have \
      quorum. If every API server lists the same members, the whole API goes down.
      """,
    remedy: """
      List every voting member in --etcd-servers. With stacked etcd, kubeadm and kOps list only the \
      local member by design, so each API server goes down with its own member.
      """,
    sources: [
      "kubernetes.io, Options for highly available topology",
      "k8s.io/apiserver pkg/storage/storagebackend/factory/etcd3.go: no endpoint synchronization",
      "kubernetes/kubeadm#3028, scality/metalk8s#2080",
    ],
    supersedes: ["etcd-servers-unknown-endpoint", "etcd-servers-differ"],
    fixRisk: "the host, scheme or port of a missing member is inferred from the other endpoints",
    examples: [
      .bad(
        ExampleCluster.external("etcd-servers: ⟦https://10.0.0.21:2379⟧"),
        fixed: ExampleCluster.external(ExampleCluster.allMembersFlag)),
      .bad(
        ExampleCluster.external("etcd-servers: ⟦https://10.0.0.21:2379,https://10.0.0.22:2379⟧"),
        fixed: ExampleCluster.external(ExampleCluster.allMembersFlag)),
      .good(ExampleCluster.external(ExampleCluster.allMembersFlag)),
      .bad(
        ExampleCluster.spec(
          "controlPlane:",
          "  nodes: [{name: a, address: 10.0.0.1}, {name: b, address: 10.0.0.2}, "
            + "{name: c, address: 10.0.0.3}]",
          "  apiServer: {flags: {etcd-servers: ⟦https://10.0.0.1:2379⟧, etcd-cafile: /a, "
            + "etcd-certfile: /b, etcd-keyfile: /c}}",
          "etcd: stacked")),
      .bad(kubeadm("⟦https://10.0.0.1:2379⟧"), file: "kubeadm.yaml"),
      .good(
        kubeadm("https://10.0.0.1:2379,https://10.0.0.2:2379,https://10.0.0.3:2379"),
        file: "kubeadm.yaml"),
    ])

  /// Returns a kubeadm config whose external etcd endpoints are overridden by --etcd-servers.
  private static func kubeadm(_ servers: String) -> String {
    """
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    etcd:
      external:
        endpoints: ["https://10.0.0.1:2379", "https://10.0.0.2:2379", "https://10.0.0.3:2379"]
        caFile: /etc/etcd/ca.crt
        certFile: /etc/etcd/client.crt
        keyFile: /etc/etcd/client.key
    apiServer:
      extraArgs:
        - {name: etcd-servers, value: "\(servers)"}

    """
  }

  /// An API server's endpoint list that has some of the voting members, but not all.
  private struct PartialList {
    let server: APIServer
    let span: Span
    /// The listed voting members, as indices into the etcd cluster's `members`.
    let listed: Set<Int>
    /// Whether the list has only the member on the API server's own node, as kubeadm's lists do.
    let isLocalByDesign: Bool
  }

  func violations(in view: ClusterView) -> [Violation] {
    let etcd = view.cluster.etcd
    // Only a known number of members can show that a list lacks some.
    guard etcd.isComplete else { return [] }

    // An unresolved host (a load balancer, or a name that no input resolves) may reach any member,
    // so `unmatchedListViolations` checks such lists by their length.
    let servers = view.serversWithStatedLists.filter { !$0.servers.hasUnresolvedHost }
    let votersByServer = servers.map { view.voters(listedBy: $0) }

    // If the membership is inferred from these lists, etcd-servers-differ reports differences.
    let listsDiffer = Set(votersByServer).count > 1
    if etcd.isListedByEndpoints, listsDiffer { return [] }

    // If all lists together have no more members than etcd can lose, then losing those members
    // takes every API server down while etcd keeps its quorum.
    let areAllListsKnown =
      view.cluster.isControlPlaneComplete && servers.count == view.cluster.apiServers.count
    let votersInAnyList = Set(votersByServer.joined())
    let affectsAllServers = areAllListsKnown && votersInAnyList.count <= etcd.tolerance

    var violations: [Violation] = []
    for list in partialLists(of: servers, votersByServer: votersByServer, in: view.cluster) {
      // Listing only the local member is normal, unless it puts every API server at risk at once.
      if list.isLocalByDesign, !affectsAllServers {
        violations.append(localMemberViolation(list, view))
      } else {
        violations.append(missingMembersViolation(list, affectsAllServers: affectsAllServers, view))
      }
    }
    return violations + unmatchedListViolations(view)
  }

  /// Returns the lists that lack a voting member. A list that API servers share is returned once.
  ///
  /// - Parameter votersByServer: The indices of the voting members that each of `servers` lists.
  private func partialLists(
    of servers: [APIServer], votersByServer: [Set<Int>], in cluster: Cluster
  ) -> [PartialList] {
    // Members that never started, or no longer exist, should not be listed.
    let expectedCount = cluster.etcd.voters.count(where: \.canVote)

    var lists: [PartialList] = []
    for (server, listed) in zip(servers, votersByServer) {
      // Other rules report a list that has no member at all.
      let isPartial = !listed.isEmpty && listed.count < expectedCount
      guard isPartial, let span = server.servers.span else { continue }

      lists.append(
        PartialList(
          server: server, span: span, listed: listed,
          isLocalByDesign: cluster.isLocalByDesign(server, listed: listed)))
    }

    // A shared list can be local for one API server and remote for the others. The remote case is
    // more severe, so it comes first and is the one that is kept.
    let remoteLists = lists.filter { !$0.isLocalByDesign }
    let localLists = lists.filter(\.isLocalByDesign)
    return (remoteLists + localLists).uniqued(by: \.span)
  }

  /// Reports lists that are too short, even though their endpoints cannot be matched to members:
  /// for example, two DNS names for three members known only by IP address.
  private func unmatchedListViolations(_ view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    // The length of a list proves nothing unless the input states the number of members.
    guard cluster.etcd.basis == .stated else { return [] }

    // `commonAPIServer` has the shared flags if no API server is known individually.
    let servers = if let common = cluster.commonAPIServer { [common] } else { cluster.apiServers }
    let unmatchedServers = servers.filter(\.servers.hasUnresolvedHost)
    let oneServerPerList = unmatchedServers.uniqued(by: \.servers.span)

    // Members that never started, or no longer exist, should not be listed.
    let voterCount = cluster.etcd.voters.count(where: \.canVote)
    return oneServerPerList.compactMap { shortListViolation(of: $0, voterCount: voterCount, view) }
  }

  /// Reports an API server that lists fewer distinct endpoints than etcd has voting members. The
  /// missing members are unknown, so the fix adds placeholder addresses.
  private func shortListViolation(of server: APIServer, voterCount: Int, _ view: ClusterView)
    -> Violation?
  {
    // A single unresolved endpoint may be a load balancer in front of all members, unless it is numbered like one of them.
    let endpoints = server.servers.endpoints
    let isOneMember =
      endpoints.count == 1 && endpoints[0].doubt == .unresolved
      && endpoints[0].url.map { Self.isMemberName($0.host) } == true
    guard isOneMember || endpoints.count(where: \.isUnresolved) > 1 else { return nil }

    let listedCount = Set(endpoints.map(\.text.value)).count
    guard listedCount < voterCount, let span = server.servers.span else { return nil }

    let missingCount = voterCount - listedCount
    var violation = Violation(
      "only \(Words.counted(listedCount, "endpoint")) \(isOneMember ? "is" : "are") listed for \(voterCount) etcd members, so the API server "
        + "cannot fail over to the rest", of: view.title(of: server), at: span)
    violation.label = "missing \(Words.counted(missingCount, "member"))"
    violation.risk = Risk(extent: missingCount)
    violation.subject = EtcdServersUnknownEndpoint.subject(of: server)
    violation.help = "list every voting member in \(view.endpointsSetting(of: server))"
    EtcdListFix(server: server, view: view).addPlaceholders(to: &violation, count: missingCount)
    violation.grade = Self.partialListGrade
    violation.dependsOnMembers = true
    return violation
  }

  /// Returns whether a host name ends in a machine's number, as `etcd1` does, but neither `etcd-lb1` nor `etcd-dc1`.
  private static func isMemberName(_ host: String) -> Bool {
    let name = HostName.shortName(host)
    let digits = name.reversed().prefix(while: \.isNumber).count
    let words = name.split { !$0.isLetter }
    let isShared =
      words.contains { word in
        ["lb", "vip", "proxy", "balancer", "gateway"].contains { word.hasSuffix($0) }
      }
      || words.last.map {
        DomainType.suggested(by: String($0))?.has(.linked) == true || $0 == "cluster" || $0 == "v"
      } == true
      || !Environment.all(in: String(words.last ?? "")).isEmpty
    return IPAddress.parse(host) == nil && (1...3).contains(digits) && !isShared
  }

  /// Reports a list that has only the local member, which is the usual setup for stacked etcd.
  private func localMemberViolation(_ list: PartialList, _ view: ClusterView) -> Violation {
    var violation = Violation(
      "only the local etcd member is listed, so the API server goes down with it",
      of: view.title(of: list.server), at: list.span)
    violation.grade = Self.localMemberOnlyGrade
    return violation
  }

  /// Returns the violation for a partial list, with a fix that completes it. `affectsAllServers` is
  /// whether one failure that etcd tolerates can take every API server down.
  private func missingMembersViolation(
    _ list: PartialList, affectsAllServers: Bool, _ view: ClusterView
  ) -> Violation {
    let etcd = view.cluster.etcd
    let server = list.server
    let missing = etcd.members.indices.filter { index in
      etcd.members[index].isPresentVoter && !list.listed.contains(index)
    }
    let unknownEndpoints = EtcdServersUnknownEndpoint.unknownEndpoints(of: server, view)

    let fault = describeList(
      listedCount: list.listed.count, missingCount: missing.count,
      unknownEndpoints: unknownEndpoints)
    let (effect, grade) = consequence(of: list, affectsAllServers: affectsAllServers, in: etcd)
    var violation = Violation("\(fault), so \(effect)", of: view.title(of: server), at: list.span)
    violation.grade = grade
    violation.dependsOnMembers = true
    violation.isUnconfirmed = server.servers.mayReachUnlistedMembers(of: etcd)

    // A mistyped address is both an unknown endpoint and a missing member. With the same subject,
    // this finding supersedes that of etcd-servers-unknown-endpoint.
    violation.subject = EtcdServersUnknownEndpoint.subject(of: server)
    violation.related += unknownEndpoints.map { .init("not an etcd member", at: $0.text.span) }

    addAdvice(to: &violation, for: list, missing: missing, view)
    return violation
  }

  /// Returns a phrase such as "only 2 of 3 etcd members are listed (10.0.0.9 matches no member)".
  private func describeList(listedCount: Int, missingCount: Int, unknownEndpoints: [EtcdEndpoint])
    -> String
  {
    let total = listedCount + missingCount
    let phrase =
      "only \(listedCount) of \(total) etcd members \(listedCount == 1 ? "is" : "are") listed"

    let unknownHosts = unknownEndpoints.compactMap(\.url?.host).uniqued
    if unknownHosts.isEmpty { return phrase }

    let verb = unknownHosts.count == 1 ? "matches" : "match"
    return "\(phrase) (\(Words.few(unknownHosts)) \(verb) no member)"
  }

  /// Returns the effect of a partial list and its grade. The grade is higher if etcd survives losing
  /// all the listed members, because the list alone then causes the outage. A list with a hostname
  /// that matches no machine keeps the lower grade, because that outage is not certain.
  private func consequence(of list: PartialList, affectsAllServers: Bool, in etcd: EtcdCluster)
    -> (effect: String, grade: Grade)
  {
    let etcdSurvivesLosingListed = list.listed.count <= etcd.tolerance
    // A stray hostname may be a DNS alias of a member that appears to be missing.
    let isOutageCertain = list.server.servers.strayNames.isEmpty
    guard etcdSurvivesLosingListed, isOutageCertain else {
      return ("the API server cannot fail over to the rest", Self.partialListGrade)
    }

    let members = list.listed.count == 1 ? "that member" : "those members"
    let servers = affectsAllServers ? "every API server" : "this API server"
    return ("losing \(members) takes \(servers) down", Self.outageRiskGrade)
  }

  /// Adds the label, risk, help and fix for the members at the indices `missing`, and advice for any
  /// hostname that matches no machine. The members are counted if their names are not all known.
  private func addAdvice(
    to violation: inout Violation, for list: PartialList, missing: [Int], _ view: ClusterView
  ) {
    let members = view.cluster.etcd.members
    let server = list.server
    let names = missing.compactMap { view.cluster.statedName(of: members[$0]) }

    // An endpoint that matched no member may have been assigned to one by position.
    // The assignment is a guess, so any member may be the missing one.
    let hasGuessedMatch = list.listed.contains { members[$0].hasGuessedURL }
    let areNamesKnown = names.count == missing.count && !hasGuessedMatch

    let missingText =
      areNamesKnown ? names.joined(separator: ", ") : Words.counted(missing.count, "member")
    violation.label = "missing \(missingText)"
    violation.risk = Risk(names: areNamesKnown ? names : [], extent: missing.count)

    let additions = areNamesKnown ? Words.listed(names) : "the missing members"
    violation.help = "add \(additions) to \(view.endpointsSetting(of: server))"
    let listFix = EtcdListFix(server: server, view: view)
    listFix.add(to: &violation, missing: missing, names: additions)

    addStrayNameAdvice(to: &violation, for: server, missingNames: names, view)
    listFix.offerLocalMember(in: &violation)
  }

  /// Adds advice for the hostnames in a list that match no machine, if there are any. Each is either
  /// a typo of one of `missingNames`, the members that the list lacks, or a DNS alias.
  private func addStrayNameAdvice(
    to violation: inout Violation, for server: APIServer, missingNames: [String],
    _ view: ClusterView
  ) {
    let strayNames = server.servers.strayNames
    guard !strayNames.isEmpty else { return }

    violation.notes.append(StrayNames.note(strayNames, owner: "member"))
    violation.fixRisk = "a replaced name may be a DNS alias of a member"

    // If there is a fix, the help already describes it.
    guard violation.fix == nil else { return }
    if let replacements = StrayNames.replacements(of: strayNames, by: missingNames) {
      violation.help = "\(replacements) in \(view.endpointsSetting(of: server))"
    }
  }
}
