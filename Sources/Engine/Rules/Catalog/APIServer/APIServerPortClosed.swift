import ClusterModel
import Syntax

struct APIServerPortClosed: Rule {
  static let about = RuleMetadata(
    name: "apiserver-port-closed", category: .apiServer, grades: [.refused],
    summary: "A scheduler or controller manager uses the wrong API server address or port.",
    rationale: """
      The component's kubeconfig or --master flag gives the address and port of an API server. If \
      nothing listens there, the component can never acquire the leader lease or act as a standby. If \
      every replica is affected, nothing is scheduled or reconciled.
      """,
    remedy: "Point the component at the API server's --bind-address and --secure-port.",
    sources: [
      "kubernetes cmd/kube-apiserver/app/options: --secure-port, --bind-address",
      "kubernetes/kubernetes#95856: no plain HTTP from 1.20 on",
    ],
    stopsComponent: true,
    examples: [
      .bad(
        ExampleText.unit(
          "/usr/local/bin/kube-scheduler", "--master=⟦https://127.0.0.1:6433⟧"),
        file: "m1/kube-scheduler.service", beside: ["m1/kube-apiserver.service": server]),
      .good(
        ExampleText.unit("/usr/local/bin/kube-scheduler", "--master=https://127.0.0.1:6443"),
        file: "m1/kube-scheduler.service", beside: ["m1/kube-apiserver.service": server]),
    ])

  private static let server = ExampleText.unit(
    "/usr/local/bin/kube-apiserver", "--etcd-servers=http://127.0.0.1:2379")

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    if cluster.flagSets.isEmpty { return [] }
    var found: [Violation] = []
    var causes: [[String?]] = []
    for elector in cluster.schedulers + cluster.controllerManagers {
      guard let (flag, _) = elector.invocation.flag("master"), let text = flag.text,
        let url = EndpointURL.parse(text), let server = server(at: url, of: elector, cluster),
        let listener = cluster.blockedListener(of: server, at: url.host, url.port)
      else { continue }
      let program = elector.invocation.component.program
      let cause = [program, listener.address == nil ? String(listener.port) : nil]
      if let index = causes.firstIndex(of: cause) {
        found[index].related.append(.init("also here", at: flag.valueSpan))
        found[index].failingInvocations.append(elector.invocation)
        // One address for all nodes would make that API server a single point of failure.
        if listener.address != nil {
          found[index].help = Self.help(target: "the --bind-address of each node's own API server")
        }
        continue
      }
      var violation = Violation(
        "\(program) on \(elector.name) cannot connect to \(text): kube-apiserver listens "
          + (listener.address.map { "only on \($0)" } ?? "on port \(listener.port)"),
        at: flag.valueSpan)
      violation.related = listener.span.map { [.init("kube-apiserver listens here", at: $0)] } ?? []
      violation.help = Self.help(target: listener.address ?? "port \(listener.port)")
      violation.failingInvocations = [elector.invocation]
      found.append(violation)
      causes.append(cause)
    }
    return found
  }

  private static func help(target: String) -> String {
    "point the kubeconfig's `server` or --master at \(target)"
  }

  /// Returns the index of the API server at `url`. A loopback address refers to the local one.
  private func server(at url: EndpointURL, of elector: ControllerInstance, _ cluster: Cluster)
    -> Int?
  {
    let node =
      url.isLoopback
      ? elector.node
      : cluster.nodes.firstIndex { node in node.addresses.contains { $0.value == url.host } }
    return node.flatMap { node in cluster.apiServers.firstIndex { $0.node == node } }
  }
}
