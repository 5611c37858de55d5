import ClusterModel

struct ManifestCopyRead: Rule {
  static let about = RuleMetadata(
    name: "manifest-copy-read", category: .input,
    grades: [.alwaysWarning],
    summary: "The kubelet's manifest directory contains a copy of a static pod manifest.",
    rationale: """
      The kubelet loads every file in its manifest directory whose name does not begin with a dot, \
      regardless of the extension. If two files define the same pod, it runs only one of them, so \
      after your next edit it may silently run the old copy.
      """,
    remedy: "Keep backups in another directory, such as /etc/kubernetes/backup.",
    sources: [
      "kubernetes.io: Create static Pods", "kubernetes/kubernetes#136962",
      "kubernetes/kubeadm#2823",
    ],
    examples: [
      .bad(
        scheduler("⟦kube-scheduler⟧"), file: "manifests/kube-scheduler.yaml",
        beside: ["manifests/kube-scheduler.yaml.bak": scheduler("kube-scheduler")]),
      .good(
        scheduler("kube-scheduler"), file: "manifests/kube-scheduler.yaml",
        beside: ["backup/kube-scheduler.yaml": scheduler("kube-scheduler")]),
    ])

  private static func scheduler(_ command: String) -> String {
    """
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-scheduler}
    spec:
      containers:
      - name: kube-scheduler
        command:
        - \(command)
        - --leader-elect=true

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.marks.filter { $0.kind == .manifestCopy }.map {
      var violation = Violation(
        "the kubelet also loads \($0.text), and may run that copy instead of this manifest",
        at: $0.span)
      violation.help = "move \($0.text) out of the manifest directory"
      return violation
    }
  }
}
