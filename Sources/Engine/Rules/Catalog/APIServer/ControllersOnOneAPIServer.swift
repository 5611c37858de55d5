import ClusterModel
import Syntax

struct ControllersOnOneAPIServer: Rule {
  static let about = RuleMetadata(
    name: "controllers-on-one-api-server", category: .apiServer, grades: [.error],
    summary: "All schedulers or controller managers connect to the same API server.",
    rationale: """
      A config copied from the first control-plane node points every replica at that node. When the \
      node is down, no other scheduler or controller manager can take over, so pods are neither \
      scheduled nor replaced.
      """,
    remedy:
      "Point each replica at its local API server, or at a load balancer for all API servers.",
    sources: ["kubeadm app/phases/kubeconfig: scheduler.conf has the machine's own address"],
    outages: [.otherMachine],
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane:",
          "  nodes: [{name: m1, address: 10.0.0.1}, {name: m2, address: 10.0.0.2}]",
          "  scheduler: {flags: {master: ⟦https://10.0.0.1:6443⟧}}",
          "etcd: {topology: external, count: 3}")),
      .good(
        ExampleCluster.spec(
          "controlPlane:",
          "  nodes: [{name: m1, address: 10.0.0.1}, {name: m2, address: 10.0.0.2}]",
          "  scheduler: {flags: {master: https://10.0.0.9:6443}}",
          "etcd: {topology: external, count: 3}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    var found: [(server: Int, component: Component, places: [Span])] = []
    for electors in [cluster.schedulers, cluster.controllerManagers] where electors.count > 1 {
      let places = electors.filter { $0.remoteAPIServer != nil }
        .compactMap { $0.invocation.flag("master")?.flag.valueSpan }
      guard !places.isEmpty else { continue }
      let servers = Set(electors.map(cluster.server(of:)))
      guard servers.count == 1, let server = servers.first ?? nil else { continue }
      found.append((server, electors[0].invocation.component, places))
    }
    return found.grouped(by: \.server).map { group in
      let name = cluster.apiServers[group[0].server].name
      let all = group.map(\.component.program).joined(separator: " and ")
      let places = group.flatMap(\.places)
      var violation = Violation(
        "every \(all) connects to the API server on \(name), so \(name) is a single point of failure",
        at: places[0])
      violation.label = "reaches only \(name)"
      violation.related = places.uniqued.dropFirst().map { .init("also here", at: $0) }
      violation.help = "point each kubeconfig's `server` or --master at the local API server"
      return violation
    }
  }
}
