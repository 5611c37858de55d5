internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The objects that describe clusters with a managed control plane, whose topology is not visible.
package enum ManagedFormat: Format {
  /// The provider for each API group and kind.
  private static let providers: [(group: String, kind: String, provider: String)] = [
    ("core.gardener.cloud/", "Shoot", "Gardener"),
    ("kamaji.clastix.io/", "TenantControlPlane", "Kamaji"),
    ("eksctl.io/", "ClusterConfig", "EKS"),
    ("container.cnrm.cloud.google.com/", "ContainerCluster", "GKE"),
    ("k3k.io/", "Cluster", "k3k"),
  ]

  private static func provider(_ version: String, _ kind: String) -> String? {
    providers.first { $0.kind == kind && version.hasPrefix($0.group) }?.provider
  }

  package static let signature: Signature = .words(providers.map(\.group))

  package static func detect(_ input: FormatInput) -> Detection {
    input.outline.contains { provider($0.apiVersion, $0.kind) != nil } ? .certain : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(input, detect: .certain) { root, facts in
      guard let kind = root["kind"],
        let provider = provider(root["apiVersion"]?.text ?? "", kind.text)
      else { return nil }
      var part = ClusterFragment(format: .managed, anchor: kind.valueSpan, isWhole: true)
      part.name = facts.label(root["metadata"]?["name"], "metadata.name")
      part.stated.managedProvider = Located(provider, kind.valueSpan)
      return [part]
    }
  }
}
