import ClusterModel
import FaultTolerance
import Syntax

struct EtcdServersIncomplete: Rule {
  private static let outageRiskGrade = Grade(
    "a failure that etcd tolerates can take the API server down", lab: .warning, standard: .error,
    prod: .error)
  private static let partialListGrade = Grade.alwaysWarning.only("some members are not listed")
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
      .good(ExampleCluster.external(ExampleCluster.allMembersFlag)),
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

  func violations(in view: ClusterView) -> [Violation] {
    let etcd = view.cluster.etcd
    guard etcd.isComplete, !etcd.voters.isEmpty else { return [] }
    let servers = view.serversWithStatedLists.filter { !$0.servers.hasUnresolvedHost }
    let lists = servers.map(view.voters)
    // If the membership is inferred from these lists, etcd-servers-differ reports differences.
    if case .namedByEndpoints = etcd.membership, Set(lists).count > 1 { return [] }
    // Members that never started, or no longer exist, should not be listed.
    let there = etcd.voters.count(where: \.canVote)
    let partial = zip(servers, lists).filter { !$1.isEmpty && $1.count < there }
    let isJoint =
      view.cluster.isControlPlaneComplete && servers.count == view.cluster.apiServers.count
      && Set(lists.joined()).count <= etcd.tolerance
    var spans: Set<Span> = []
    // A shared list can be local for one API server and remote for the others, so check those
    // first.
    let ordered =
      partial.filter { !view.cluster.isLocalByDesign($0, listed: $1) }
      + partial.filter { view.cluster.isLocalByDesign($0, listed: $1) }
    return ordered.compactMap { server, listed in
      guard let span = server.servers.span, spans.insert(span).inserted else { return nil }
      return violation(server, listed, isJoint, at: span, view)
    } + unmatchedListViolations(view)
  }

  /// Returns a violation for each list that is too short, although its endpoints cannot be matched
  /// to members. A single such endpoint may be a load balancer in front of all of them.
  private func unmatchedListViolations(_ view: ClusterView) -> [Violation] {
    let (cluster, etcd) = (view.cluster, view.cluster.etcd)
    guard etcd.basis == .stated else { return [] }
    let voters = etcd.voters.count(where: \.canVote)
    let servers = cluster.commonAPIServer.map { [$0] } ?? cluster.apiServers
    return servers.filter(\.servers.hasUnresolvedHost).uniqued(by: \.servers.span).compactMap {
      server in
      let count = server.servers.endpoints.map(\.text.value).uniqued.count
      guard server.servers.endpoints.count(where: \.isUnresolved) > 1, count < voters,
        let span = server.servers.span
      else { return nil }
      var violation = Violation(
        "only \(count) endpoints are listed for \(voters) etcd members, so the API server cannot "
          + "fail over to the rest", of: view.title(of: server), at: span)
      violation.label = "missing \(Words.counted(voters - count, "member"))"
      violation.risk = Risk(extent: voters - count)
      violation.subject = EtcdServersUnknownEndpoint.subject(of: server)
      violation.help = "list every voting member in \(view.endpointsSetting(of: server))"
      EtcdListFix(server: server, view: view).addPlaceholders(to: &violation, count: voters - count)
      violation.grade = Self.partialListGrade
      return violation
    }
  }

  private func violation(
    _ server: APIServer, _ listed: Set<Int>, _ isJoint: Bool, at span: Span, _ view: ClusterView
  ) -> Violation {
    let etcd = view.cluster.etcd
    let missing = etcd.members.indices.filter {
      etcd.members[$0].isPresentVoter && !listed.contains($0)
    }
    if !isJoint, view.cluster.isLocalByDesign(server, listed: listed) {
      var violation = Violation(
        "only the local etcd member is listed, so the API server goes down with it",
        of: view.title(of: server),
        at: span)
      violation.grade = Self.localMemberOnlyGrade
      return violation
    }
    // A stray name may be a DNS alias of a missing member, so the outage is not certain.
    let strayNames = server.servers.strayNames
    let isFatal = strayNames.isEmpty && (isJoint || listed.count <= etcd.tolerance)
    let voters = listed.count + missing.count
    let count = "\(listed.count) of \(voters) etcd members \(listed.count == 1 ? "is" : "are")"
    let effect =
      isFatal
      ? "losing \(listed.count == 1 ? "that member" : "those members") takes "
        + (isJoint ? "every API server down" : "this API server down")
      : "the API server cannot fail over to the rest"
    let strays = EtcdServersUnknownEndpoint.endpoints(of: server, view)
    let strayHosts = strays.compactMap { EndpointURL.parse($0.text.value)?.host }.uniqued
    let verb = strayHosts.count == 1 ? "matches" : "match"
    let aside = strayHosts.isEmpty ? "" : " (\(Words.few(strayHosts)) \(verb) no member)"
    var violation = Violation(
      "only \(count) listed\(aside), so \(effect)", of: view.title(of: server), at: span)
    // If an endpoint was paired with its member by position, any member may be the missing one.
    let names = missing.compactMap { view.cluster.statedName(of: etcd.members[$0]) }
    let areKnown =
      names.count == missing.count && !listed.contains { etcd.members[$0].hasGuessedURL }
    violation.label =
      "missing \(areKnown ? names.joined(separator: ", ") : Words.counted(missing.count, "member"))"
    violation.risk = Risk(names: areKnown ? names : [], extent: missing.count)
    // A mistyped address is both an unknown endpoint and a missing member; report it once.
    violation.subject = EtcdServersUnknownEndpoint.subject(of: server)
    violation.related += strays.map {
      .init("not an etcd member", at: $0.text.span)
    }
    violation.grade = isFatal ? Self.outageRiskGrade : Self.partialListGrade
    let additions = areKnown ? Words.listed(names) : "the missing members"
    violation.help = "add \(additions) to \(view.endpointsSetting(of: server))"
    EtcdListFix(server: server, view: view).add(to: &violation, missing: missing, names: additions)
    if !strayNames.isEmpty {
      violation.notes.append(StrayNames.note(strayNames, owner: "member"))
      violation.fixRisk = "a replaced name may be a DNS alias of a member"
      if violation.fix == nil, let help = StrayNames.replacements(of: strayNames, by: names) {
        violation.help = "\(help) in \(view.endpointsSetting(of: server))"
      }
    }
    return violation
  }
}
