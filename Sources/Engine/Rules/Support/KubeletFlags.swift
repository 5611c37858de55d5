import ClusterModel
import Syntax

extension ClusterView {
  /// Returns violations for kubelet flags. A node whose kubelet fails runs no control-plane pods.
  /// `fault` returns the message and help for an invalid flag; its value and release may be unknown.
  func kubeletViolations(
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

/// The labels that a kubelet may set on its own node (k8s.io/kubelet pkg/apis/well_known_labels.go).
enum KubeletLabels {
  private static let allowedLabels: Set<String> = [
    "kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch",
    "beta.kubernetes.io/instance-type", "beta.kubernetes.io/os", "beta.kubernetes.io/arch",
    "failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region",
    "failure-domain.kubernetes.io/zone", "failure-domain.kubernetes.io/region",
    "topology.kubernetes.io/zone", "topology.kubernetes.io/region",
  ]

  /// Returns the first label in a list such as `a=b,c=d` that the kubelet rejects.
  static func refused(in text: String) -> String? {
    text.split(separator: ",").map { String($0.prefix { $0 != "=" }) }.first { label in
      let space = label.prefix { $0 != "/" }
      func isBelow(_ name: String) -> Bool { space == name || space.hasSuffix(".\(name)") }
      return label.hasSubstring("/") && (isBelow("kubernetes.io") || isBelow("k8s.io"))
        && !allowedLabels.contains(label) && !isBelow("kubelet.kubernetes.io")
        && !isBelow("node.kubernetes.io")
    }
  }
}
