internal import ClusterModel
internal import Syntax

/// The distribution, installer or managed service that a document is specific to.
enum ClusterKind: Hashable {
  case tool(ManagingTool)
  /// A config in the format that k3s and RKE2 share, which does not show which it is for.
  case k3sOrRKE2
  case managed(provider: String)

  /// Returns `nil` for a document that any cluster could use, such as a load balancer config.
  init?(_ document: Document) {
    let part = document.part
    let kind: ClusterKind? =
      switch part.format {
      case _ where part.isLive:
        part.stated.distribution.map { .tool($0.value) }
          ?? part.stated.managedProvider.map { .managed(provider: $0.value) }
      case .staticPod: Self.usesKubeadmCertificates(part) ? .tool(.kubeadm) : nil
      case .kubeadm: .tool(.kubeadm)
      case .k3s: Self.distribution(inPathOf: document).map { .tool($0) } ?? .k3sOrRKE2
      default: part.format.traits.distribution.map { .tool($0) }
      }
    guard let kind else { return nil }
    self = kind
  }

  /// Returns whether one cluster can have files of both kinds.
  func isCompatible(with other: ClusterKind) -> Bool {
    switch (self, other) {
    case (.k3sOrRKE2, .tool(let one)), (.tool(let one), .k3sOrRKE2):
      one == .k3s || one == .rke2
    default: self == other
    }
  }

  /// Returns whether both sides show a kind, and they have none in common.
  static func differ(_ one: [Document], _ other: [Document]) -> Bool {
    let left = Set(one.compactMap(ClusterKind.init))
    guard !left.isEmpty else { return false }
    let right = Set(other.compactMap(ClusterKind.init))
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
  private static func distribution(inPathOf document: Document) -> ManagingTool? {
    let names: [String: ManagingTool] = ["k3s": .k3s, "rke2": .rke2]
    return document.relativeDirectory.fields(at: "/").compactMap { names[$0.inLowercase] }.last
  }
}
