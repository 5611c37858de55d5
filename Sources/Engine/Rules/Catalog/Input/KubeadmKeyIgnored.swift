import ClusterModel
import Syntax

struct KubeadmKeyIgnored: Rule {
  static let about = RuleMetadata(
    name: "kubeadm-key-ignored", category: .input,
    grades: [.alwaysWarning],
    summary: "kubeadm ignores an unknown key in its configuration.",
    rationale: """
      kubeadm only warns about a misspelled or misplaced key, and then installs the cluster without \
      that setting.
      """,
    remedy: """
      Compare the key with `kubeadm config print init-defaults`, or run `kubeadm config validate`.
      """,
    sources: [
      "kubernetes cmd/kubeadm/app/util/config/strict", "kubeadm config API, v1beta1 to v1beta4",
    ],
    fixRisk: "it activates a setting that has had no effect so far",
    examples: [
      .bad(
        kubeadm("⟦controllermanager⟧: {extraArgs: [{name: v, value: \"2\"}]}"),
        file: "kubeadm.yaml", becomes: "controllerManager"),
      .bad(kubeadm("⟦certSANs⟧: [api.lan]"), file: "kubeadm.yaml"),
      .bad(kubeadm("⟦replicas⟧: 3"), file: "kubeadm.yaml"),
      .good(kubeadm("apiServer: {certSANs: [api.lan]}"), file: "kubeadm.yaml"),
    ])

  private static func kubeadm(_ line: String) -> String {
    ExampleText.kubeadm("controlPlaneEndpoint: api.lan:6443", line)
  }

  func violations(in view: ClusterView) -> [Violation] {
    var all: [Violation] = []
    for mark in view.marks {
      guard let violation = violation(mark) else { continue }
      // Several keys that belong to another document type have one cause, a wrong `kind`.
      if let last = all.last, last.help == violation.help, violation.fixes.isEmpty,
        last.span.file == violation.span.file
      {
        all[all.count - 1].related.append(.init("also ignored", at: mark.span))
      } else {
        all.append(violation)
      }
    }
    return all
  }

  /// Help for plausible keys that kubeadm has never supported.
  private static let helpByUnsupportedKey = [
    "labels": "set `node-labels` in kubeletExtraArgs instead",
    "replicas": "run `kubeadm join --control-plane` on each additional node instead",
    "controlPlaneReplicas": "run `kubeadm join --control-plane` on each additional node instead",
    "uploadCerts": "run `kubeadm init --upload-certs` instead; there is no config key for it",
    "cgroupDriver": "move the key to a KubeletConfiguration",
    "loadBalancer": "set controlPlaneEndpoint to the load balancer's address instead",
  ]

  private func violation(_ mark: TextMark) -> Violation? {
    var violation = Violation(
      "kubeadm ignores the unknown key `\(mark.text)`", at: mark.span)
    switch mark.kind {
    case .ignoredPatch(let version):
      violation = Violation(
        "kind skips this patch because it generates a \(version) config", at: mark.span)
      violation.help = "remove `apiVersion` from the patch, so that it matches any version"
    case .keyOfOtherVersion(let since):
      violation.help =
        since.map { "use config version \($0) or later, which added this key" }
        ?? "remove the key; this config version no longer has it"
    case .ignoredKey(let meant, let isThere):
      guard let first = meant.first else {
        violation.help =
          Self.helpByUnsupportedKey[mark.text]
          ?? "remove the key; `kubeadm config print init-defaults` shows valid keys"
        return violation
      }
      if first.hasSuffix(".\(mark.text)") {
        let places = meant.map { $0.dropLast(mark.text.count + 1) }
        violation.help = "move the key to \(places.joined(separator: " or "))"
      } else if first.hasSubstring(".") {
        violation.help = "use \(first), which replaced this key"
      } else if isThere {
        violation.help = "remove the key; \(first) is already set"
      } else {
        violation.help = "did you mean \(first)?"
        // kubeadm accepts the file as it is, and the rename activates a setting that had no effect.
        violation.setFix("rename to \(first)", safety: .unsafe, [.replaceText(mark.span, first)])
      }
    default: return nil
    }
    return violation
  }
}
