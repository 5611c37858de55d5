import ClusterModel

struct EtcdLocalAndExternal: Rule {
  static let about = RuleMetadata(
    name: "etcd-local-and-external", category: .etcdEndpoints, grades: [.refused],
    summary: "A kubeadm config sets both etcd.local and etcd.external.",
    rationale: "The two settings are mutually exclusive, so kubeadm rejects the config.",
    remedy: "Remove either etcd.local or etcd.external.",
    sources: ["kubernetes cmd/kubeadm/app/apis/kubeadm/validation/validation.go ValidateEtcd"],
    examples: [
      .bad(
        ExampleText.kubeadm(
          "etcd:", "  local:", "    dataDir: /var/lib/etcd", "  ⟦external⟧:", "    endpoints:",
          "      - https://10.0.0.1:2379"), file: "kubeadm.yaml"),
      .good(
        ExampleText.kubeadm("etcd:", "  local:", "    dataDir: /var/lib/etcd"),
        file: "kubeadm.yaml"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    guard let places = view.cluster.stated.localAndExternal else { return [] }
    var violation = Violation(
      "etcd.local and etcd.external are both set, so kubeadm rejects the config",
      at: places.external)
    violation.related = [.init("etcd.local set here", at: places.local)]
    violation.help = "remove either etcd.local or etcd.external"
    return [violation]
  }
}
