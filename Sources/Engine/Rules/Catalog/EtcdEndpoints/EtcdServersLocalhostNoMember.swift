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

  /// Reports loopback endpoints on which the local member does not listen or, if there are none,
  /// loopback endpoints on nodes without a member.
  func violations(in view: ClusterView) -> [Violation] {
    if let violation = notListeningViolation(in: view) { return [violation] }
    return noLocalMemberViolations(in: view)
  }

  /// Returns one violation for all loopback endpoints on which the local member does not listen.
  private func notListeningViolation(in view: ClusterView) -> Violation? {
    let reason = "the local member does not listen there"
    var violations: [Violation] = []
    for server in view.cluster.apiServers {
      for endpoint in server.servers.endpoints where endpoint.url?.isLoopback == true {
        let isNothingListening = view.answer(to: endpoint) == .nobody
        if isNothingListening {
          violations.append(unreachableViolation(endpoint, of: server, reason: reason, view))
        }
      }
    }
    guard var merged = violations.first else { return nil }

    // `basis` is the evidence for a finding. The listen URLs prove this fault, even if the member
    // list is only inferred.
    merged.basis = .stated
    merged.related += violations.dropFirst().map { .init("also here", at: $0.span) }
    merged.failingInvocations = violations.flatMap(\.failingInvocations)
    return merged
  }

  /// Reports the loopback endpoints of API servers on nodes that run no etcd member.
  private func noLocalMemberViolations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    // Only endpoints that the input lists explicitly can be wrong.
    guard !view.serversWithStatedLists.isEmpty else { return [] }

    // To rule out a local member, the node of every member must be known. If a spec declares
    // external etcd without listing members, none of them is on a control-plane node.
    let isExternal = cluster.stated.specStatesExternalEtcd && cluster.etcd.members.isEmpty
    let areAllMembersPlaced =
      cluster.etcd.isComplete && cluster.etcd.members.allSatisfy { $0.node != nil }
    guard isExternal || areAllMembersPlaced else { return [] }

    let isPlacementStated = cluster.etcd.basis == .stated || isExternal
    let allEndpoints = cluster.apiServers.flatMap(\.servers.endpoints)
    let urlsReachingMembers = Set(allEndpoints.filter { $0.member != nil }.map(\.text.value))
    let etcdNodes = Set(cluster.etcd.members.compactMap(\.node))

    let reason = "no member runs on that node"
    var violations: [Violation] = []
    for server in view.serversWithStatedLists {
      guard let node = server.node, !etcdNodes.contains(node) else { continue }

      for endpoint in server.servers.endpoints where isUnmatchedLoopback(endpoint) {
        // An inferred member list may lack this node's member. Report the endpoint then only if
        // the same URL reaches a member on another node.
        guard isPlacementStated || urlsReachingMembers.contains(endpoint.text.value) else {
          continue
        }
        violations.append(unreachableViolation(endpoint, of: server, reason: reason, view))
      }
    }

    // API servers can share a list, whose endpoints are reported once.
    return violations.uniqued(by: \.span)
  }

  /// Returns whether an endpoint is on loopback, and is neither a member nor a possible proxy.
  private func isUnmatchedLoopback(_ endpoint: EtcdEndpoint) -> Bool {
    endpoint.member == nil && !endpoint.isUnresolved && endpoint.url?.isLoopback == true
  }

  /// Reports an endpoint that `server` cannot reach. `reason` is the clause that ends the message.
  private func unreachableViolation(
    _ endpoint: EtcdEndpoint, of server: APIServer, reason: String, _ view: ClusterView
  ) -> Violation {
    let etcd = view.cluster.etcd
    var violation = Violation(
      "\(Component.apiServer.program) on \(server.name) cannot reach etcd at "
        + "\(endpoint.text.value): \(reason)", on: server.name, at: endpoint.text.span)
    violation.related = [.init("etcd members defined here", at: etcd.statedAt)]
    // The finding is as certain as the member list. Without members, it rests on the spec's
    // statement that etcd is external.
    violation.basis = etcd.members.isEmpty ? .stated : etcd.basis
    violation.help = "list the members' client URLs in \(view.endpointsSetting(of: server))"
    // The API server fails to start only if its other endpoints are unreachable too.
    violation.failingInvocations = view.invocationsWithoutEtcd([server])
    return violation
  }
}
