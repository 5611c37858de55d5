internal import ClusterModel
internal import Syntax

/// The Kubernetes distribution or managed service that a document is specific to.
struct Distribution: Hashable {
  /// The name that distinguishes it from other distributions. k3s and RKE2 share a config format.
  let family: String
  /// `k3s` or `RKE2`, if the document shows which of the two it is for.
  private(set) var variant: String?

  /// Returns `nil` for a document that any distribution could use, such as a load balancer config.
  init?(_ document: Document) {
    let part = document.part
    let name: String? =
      switch part.format {
      case _ where part.isLive:
        (part.stated.anonymousAuthDisabledBy ?? part.stated.managedProvider)?.value
      case .staticPod: Self.usesKubeadmCertificates(part) ? "kubeadm" : nil
      default: part.format.traits.distribution
      }
    guard let name else { return nil }
    family = name == "RKE2" ? "k3s" : name
    if family == "k3s" { variant = part.isLive ? name : Self.variant(inPathOf: document) }
  }

  /// Returns whether one cluster can have files of both distributions.
  func isCompatible(with other: Distribution) -> Bool {
    family == other.family && (variant == nil || other.variant == nil || variant == other.variant)
  }

  /// Returns whether both sides show a distribution, and they have none in common.
  static func differ(_ one: [Document], _ other: [Document]) -> Bool {
    let left = Set(one.compactMap(Distribution.init))
    guard !left.isEmpty else { return false }
    let right = Set(other.compactMap(Distribution.init))
    return !right.isEmpty && !left.contains { right.contains(where: $0.isCompatible) }
  }

  /// RKE2 and Talos also run static pods, but keep their certificates elsewhere.
  private static func usesKubeadmCertificates(_ part: ClusterFragment) -> Bool {
    part.flagSets.contains { flags in
      ["client-ca-file", "trusted-ca-file"].contains {
        flags.flag($0)?.text?.hasPrefix("/etc/kubernetes/pki/") == true
      }
    }
  }

  /// The innermost directory that is named after k3s or RKE2 decides.
  private static func variant(inPathOf document: Document) -> String? {
    let names = ["k3s": "k3s", "rke2": "RKE2"]
    return document.relativeDirectory.fields(at: "/").compactMap { names[$0.inLowercase] }.last
  }
}
