import ClusterModel
import Syntax

struct EtcdServersLocalhostNoMember: Rule {
  static let about = RuleMetadata(
    name: "etcd-servers-localhost-no-member", category: .etcdEndpoints, grades: [.refused],
    summary: "An API server connects to etcd on localhost, but no member listens there.",
    rationale:
      "A loopback address reaches only the local machine. Without a local member, the connection fails.",
    remedy: "List the client URLs of the etcd members in --etcd-servers.",
    sources: [
      "kops nodeup/pkg/model/kube_apiserver.go: rewrites 127.0.0.1 for API servers without a member"
    ],
    stopsComponent: true,
    examples: [
      .bad(ExampleCluster.external("etcd-servers: ⟦https://127.0.0.1:2379⟧")),
      .good(
        ExampleCluster.spec(
          "controlPlane:", "  count: 3", "  apiServer:", "    flags:",
          "      etcd-servers: https://127.0.0.1:2379", "etcd: stacked")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    if let violation = notListeningViolation(in: view) { return [violation] }
    return noLocalMemberViolations(in: view)
  }

  /// Returns one violation for all loopback endpoints on which the local member does not listen.
  private func notListeningViolation(in view: ClusterView) -> Violation? {
    let violations = view.cluster.apiServers.flatMap { server in
      server.servers.endpoints.compactMap { endpoint -> Violation? in
        guard endpoint.url?.isLoopback == true,
          view.answer(to: endpoint) == .nobody
        else { return nil }
        return violation(endpoint, server, reason: "the local member does not listen there", view)
      }
    }
    guard var merged = violations.first else { return nil }

    // The listen URLs prove the fault, even if the member list is only inferred.
    merged.basis = .stated
    merged.related += violations.dropFirst().map { .init("also here", at: $0.span) }
    merged.failingInvocations = violations.flatMap(\.failingInvocations)
    return merged
  }

  /// Reports the loopback endpoints of API servers on nodes that run no etcd member.
  private func noLocalMemberViolations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    // An external member is on no control-plane node, however many members there are.
    let isExternal = cluster.stated.specStatesExternalEtcd && cluster.etcd.members.isEmpty
    guard !view.serversWithStatedLists.isEmpty, cluster.etcd.isComplete || isExternal,
      cluster.etcd.members.allSatisfy({ $0.node != nil })
    else { return [] }

    // If the member list is inferred, require that the same URL reaches a member on another node.
    let isPlacementStated = cluster.etcd.basis == .stated || isExternal
    let memberEndpoints = cluster.apiServers.flatMap(\.servers.endpoints).filter {
      $0.member != nil
    }
    let urlsReachingMembers = Set(memberEndpoints.map(\.text.value))
    let etcdNodes = Set(cluster.etcd.members.compactMap(\.node))

    return view.serversWithStatedLists.flatMap { server -> [Violation] in
      guard let node = server.node, !etcdNodes.contains(node) else { return [] }
      return server.servers.endpoints.compactMap { endpoint in
        guard endpoint.member == nil, !endpoint.isUnresolved, endpoint.url?.isLoopback == true,
          isPlacementStated || urlsReachingMembers.contains(endpoint.text.value)
        else { return nil }
        return violation(endpoint, server, reason: "no member runs on that node", view)
      }
    }.uniqued(by: \.span)
  }

  private func violation(
    _ endpoint: EtcdEndpoint, _ server: APIServer, reason: String, _ view: ClusterView
  ) -> Violation {
    let etcd = view.cluster.etcd
    var violation = Violation(
      "\(Component.apiServer.program) on \(server.name) cannot reach etcd at "
        + "\(endpoint.text.value): \(reason)", at: endpoint.text.span)
    violation.related = [.init("etcd members defined here", at: etcd.statedAt)]
    violation.basis = etcd.members.isEmpty ? .stated : etcd.basis
    violation.help = "list the members' client URLs in \(view.endpointsSetting(of: server))"
    violation.failingInvocations = view.invocationsWithoutEtcd([server])
    return violation
  }
}
