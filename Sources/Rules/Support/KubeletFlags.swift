import ClusterModel
import Syntax

extension ClusterView {
  /// Findings on the flags that kubelets are given: without its kubelet a machine runs nothing of the
  /// control plane. `fault`: what is wrong with a flag and its value, as far as that is known, in a
  /// release, and what helps.
  func ofKubelets(
    _ fault: (_ name: String, _ value: String?, _ release: Release?) -> (
      text: String, help: String
    )?
  ) -> [Violation] {
    let release = cluster.version.map(Release.init)
    return marks.compactMap { mark in
      guard case .kubeletFlag(let value) = mark.kind,
        let (text, help) = fault(mark.text, value, release)
      else { return nil }
      var violation = Violation("\(text), so it will not start", at: mark.span)
      (violation.help, violation.cause) = (help, text)
      return violation
    }
  }
}

/// Labels that a kubelet may give its own machine (k8s.io/kubelet pkg/apis/well_known_labels.go).
enum KubeletLabels {
  private static let allowed: Set<String> = [
    "kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch",
    "beta.kubernetes.io/instance-type", "beta.kubernetes.io/os", "beta.kubernetes.io/arch",
    "failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region",
    "failure-domain.kubernetes.io/zone", "failure-domain.kubernetes.io/region",
    "topology.kubernetes.io/zone", "topology.kubernetes.io/region",
  ]

  /// The first of `a=b,c=d` that it refuses.
  static func refused(in text: String) -> String? {
    text.split(separator: ",").map { String($0.prefix { $0 != "=" }) }.first { label in
      let space = label.prefix { $0 != "/" }
      func isBelow(_ name: String) -> Bool { space == name || space.hasSuffix(".\(name)") }
      return label.contains("/") && (isBelow("kubernetes.io") || isBelow("k8s.io"))
        && !allowed.contains(label) && !isBelow("kubelet.kubernetes.io")
        && !isBelow("node.kubernetes.io")
    }
  }
}
