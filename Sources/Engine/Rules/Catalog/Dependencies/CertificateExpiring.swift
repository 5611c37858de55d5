import ClusterModel

struct CertificateExpiring: Rule {
  static let about = RuleMetadata(
    name: "certificate-expiring", category: .pki, grades: [.alwaysWarning],
    summary: "A certificate expires within 28 days, or a CA within a year.",
    rationale: """
      The certificates of all nodes are usually issued on the same day, so redundancy does not help \
      when they expire. This includes kube-apiserver's in-memory loopback certificate, which only a \
      restart replaces. It lasts one year, or three since Kubernetes 1.33. Pass --as-of DATE to check \
      another day, or require `certificatesValidFor: 60d` for earlier notice.
      """,
    remedy: "Renew the certificate before that date, and restart the component that uses it.",
    sources: [
      "kubernetes.io, Certificate Management with kubeadm",
      "k8s.io/apiserver pkg/server/options/serving_with_loopback.go",
    ],
    examples: [
      .bad(examplePod(started: "⟦2024-03-04T08:15:00Z⟧"), file: "pod.yaml"),
      .good(examplePod(started: "2025-01-10T08:15:00Z"), file: "pod.yaml"),
    ])

  private static func examplePod(started: String) -> String {
    """
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-apiserver-m1, namespace: kube-system}
    spec:
      nodeName: m1
      containers:
        - name: kube-apiserver
          image: registry.k8s.io/kube-apiserver:v1.29.2
          command: [kube-apiserver, "--etcd-servers=http://127.0.0.1:2379"]
    status:
      conditions: [{type: Ready, status: "True", lastTransitionTime: "2025-02-20T10:00:00Z"}]
      containerStatuses:
        - name: kube-apiserver
          image: registry.k8s.io/kube-apiserver:v1.29.2
          state:
            running:
              startedAt: \(started)

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.expiryViolation(of: view.cluster.certificates.filter { $0.expiresSoon && !$0.hasExpired })
  }
}
