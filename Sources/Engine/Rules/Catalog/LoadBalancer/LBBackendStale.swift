import ClusterModel
import Syntax

struct LBBackendStale: Rule {
  static let about = RuleMetadata(
    name: "lb-backend-stale", category: .loadBalancer, grades: [.warning],
    summary: "A load balancer routes to a machine that is not an API server.",
    rationale: """
      A stale backend receives a share of the connections until its health check fails. If its \
      address is reused, clients send their credentials to an unrelated machine.
      """,
    remedy: "Remove the backend.",
    sources: ["k3s-io/k3s#2907", "rancher/rke2#2101", "harvester/harvester#1521"],
    fixRisk: "the backend may be an API server that the input does not show",
    examples: [
      .bad(
        balancer("[\"10.0.0.1:6443\", \"10.0.0.2:6443\", \"⟦10.0.0.9:6443⟧\"]"),
        fixed: balancer("[\"10.0.0.1:6443\", \"10.0.0.2:6443\"]")),
      .good(balancer("[\"10.0.0.1:6443\", \"m2:6443\"]")),
      .bad(
        ExampleLoadBalancer.haproxy(
          "server m1 10.0.0.1:6443 check", "server m2 ⟦10.0.0.1:6443⟧ check"), file: "haproxy.cfg"),
      .bad(
        ExampleLoadBalancer.haproxy(
          "server m1 10.0.0.1:6443 check", "server m2 10.0.0.2:6443 check",
          "server old ⟦10.0.0.9:6443⟧ check", "server m3 10.0.0.3:6443 check"),
        file: "lb-1/haproxy.cfg", beside: ["cluster.yaml": ExampleLoadBalancer.cluster],
        fixed: ExampleLoadBalancer.haproxy(
          "server m1 10.0.0.1:6443 check", "server m2 10.0.0.2:6443 check",
          "server m3 10.0.0.3:6443 check")),
    ])

  private static func balancer(_ backends: String) -> String {
    ExampleCluster.spec(
      "controlPlane:", "  nodes:", "    - {name: m1, address: 10.0.0.1}",
      "    - {name: m2, address: 10.0.0.2}", "etcd: {topology: external, count: 3}",
      "loadBalancers:", "  - name: lb-1", "    kind: cloud", "    backends: \(backends)")
  }

  func violations(in view: ClusterView) -> [Violation] {
    staleViolations(in: view)
      + view.cluster.balancers.compactMap { doubtViolation(of: $0, view.cluster) }
  }

  /// Reports backends that may be stale, although no address proves it.
  private func doubtViolation(of balancer: LoadBalancer, _ cluster: Cluster) -> Violation? {
    guard let doubt = cluster.backendDoubt(of: balancer) else { return nil }

    let hosts = Words.few(doubt.hosts)
    let servers = Words.counted(cluster.apiServers.count, "API server")
    let fault =
      switch doubt.kind {
      case .otherNames:
        "routes to \(hosts), which \(doubt.hosts.count == 1 ? "matches" : "match") no control-plane node"
      case .singleName: "routes only to \(hosts), which may not lead to all \(servers)"
      case .surplus(let count): "lists \(count) backends for \(servers)"
      }

    var violation = Violation(
      "\(cluster.title(of: balancer)) \(fault)", on: balancer.name, at: doubt.span)
    violation.related =
      cluster.controlPlaneStatedAt.map { [.init("the control-plane nodes", at: $0)] } ?? []
    violation.subject = balancer.name
    violation.help = "list each control-plane node once in the backends"
    if case .otherNames = doubt.kind {
      violation.notes = [StrayNames.note(doubt.hosts, owner: "node")]
    }
    return violation
  }

  private func staleViolations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    let isKnown =
      cluster.controlPlaneNodes.allSatisfy { $0.address != nil }
      || cluster.balancers.flatMap(\.listedBackends).contains {
        $0.isStrayName || $0.namesOtherMachine
      }
    guard let place = cluster.controlPlaneStatedAt, isKnown, !cluster.apiServers.isEmpty
    else { return cluster.balancers.flatMap(duplicateBackendViolations) }
    // If the node list may be incomplete, a backend is evidence of another node, unless other load
    // balancers lack it.
    let isSeen = cluster.controlPlaneBasis == .seen
    return cluster.balancers.indices.flatMap { index in
      let balancer = cluster.balancers[index]
      let isOpen = isSeen && !cluster.apiServers(missingBehind: balancer).isEmpty
      return (isSeen ? duplicateBackendViolations(of: balancer) : [])
        + (isOpen ? [] : violations(of: index, view, nodes: place))
    }
  }

  /// Finds duplicate backends. Used when no complete node list shows which API server is missing.
  private func duplicateBackendViolations(of balancer: LoadBalancer) -> [Violation] {
    var first: [String: Span] = [:]
    return balancer.listedBackends.compactMap { backend in
      let text = backend.text
      guard let place = first.updateValue(text.span, forKey: text.value), place != text.span else {
        return nil
      }
      var violation = Violation(
        "\(balancer.name) lists backend \(text.value) twice", on: balancer.name, at: text.span)
      violation.related = [.init("first listed here", at: place)]
      violation.subject = balancer.name
      violation.help = "correct the address if you meant another machine, or remove the duplicate"
      return violation
    }
  }

  private func violations(of index: Int, _ view: ClusterView, nodes place: Span) -> [Violation] {
    let balancer = view.cluster.balancers[index]
    let backends = balancer.listedBackends
    let live = backends.filter { $0.apiServer != nil }.count
    let knowsAddresses = view.cluster.controlPlaneNodes.allSatisfy { $0.address != nil }
    return backends.indices.filter {
      backends[$0].isStray && (knowsAddresses || !backends[$0].isAddress)
    }
    .map { position in
      let backend = backends[position]
      var violation = Violation(
        "\(balancer.name) routes to \(backend.text.value), which is not an API server",
        on: balancer.name, at: backend.text.span)
      violation.related = [.init("the control-plane nodes", at: place)]
      violation.subject = balancer.name
      if backend.isStrayName {
        violation.notes = [StrayNames.note([backend.fact.host], owner: "node")]
      }
      let isThere =
        place.file != backend.text.span.file && view.names(backend.fact.host, in: place.file)
      let isSeen = view.cluster.controlPlaneBasis == .seen
      violation.help =
        isSeen ? "remove the backend, or add it to every load balancer" : "remove the backend"
      if isThere { violation.help = "remove the backend, or make the machine a control-plane node" }
      if live > 0, !isThere, !isSeen {
        violation.setFix(
          "remove the backend", safety: .unsafe, [.changeBalancer(index, .removeBackend(position))])
      }
      return violation
    }
  }
}
