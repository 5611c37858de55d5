import ClusterModel

struct EtcdServersMissing: Rule {
  static let about = RuleMetadata(
    name: "etcd-servers-missing", category: .etcdEndpoints, grades: [.refused],
    summary: "An API server has no etcd endpoints.",
    rationale: "--etcd-servers has no default, and kube-apiserver will not start without it.",
    remedy: "List the client URLs of the etcd members in --etcd-servers.",
    sources: ["k8s.io/apiserver pkg/server/options/etcd.go EtcdOptions.Validate"],
    examples: [
      .bad(
        ExampleText.unit(
          "⟦/usr/local/bin/kube-apiserver⟧", "--secure-port=6443", "--allow-privileged=true"),
        file: "kube-apiserver.service"),
      .good(
        ExampleText.unit(
          "/usr/local/bin/kube-apiserver", "--etcd-servers=http://127.0.0.1:2379",
          "--secure-port=6443"), file: "kube-apiserver.service"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.apiServers.compactMap { server in
      guard server.servers.source == .missing else { return nil }

      // A missing flag has no location, so fall back to the command, and then to the cluster.
      let span = server.servers.span ?? server.invocation.anchor ?? view.cluster.anchor
      var violation = Violation(
        "--etcd-servers is not set, so the API server will not start",
        of: Component.apiServer.program, at: span)
      violation.help = "list the client URLs of the etcd members in --etcd-servers"
      return violation
    }
  }
}
