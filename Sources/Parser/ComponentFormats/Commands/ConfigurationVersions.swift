package import ClusterModel
package import FormatSupport
package import Syntax

/// Marks the API versions of component config files, because not every release supports each one.
package enum ConfigurationVersions {
  /// The flags that name a versioned config file.
  private static let files = [
    "admission-control-config-file", "audit-policy-file", "authentication-config",
    "authorization-config", "egress-selector-config-file", "encryption-provider-config",
    "leader-migration-config", "tracing-config-file",
  ]

  /// Marks the versions of the sibling files that a fragment's flags refer to.
  package static func mark(filesOf part: inout ClusterFragment, besides input: FormatInput) {
    for set in part.flagSets where [.apiServer, .controllerManager].contains(set.component) {
      for name in files {
        guard let file = set.flag(name)?.text.flatMap(input.environmentFile) else { continue }
        let own = FactReader(FormatInput(parsing: file), isRunnable: true)
        let takesOldKMS = set.flag("feature-gates")?.text?.hasSubstring("KMSv1=true") ?? false
        for document in own.input.documents.documents {
          mark(document.root, own)
          for plugin in document.root["plugins"]?.children ?? [] {
            mark(plugin["configuration"], own)
          }
          if !takesOldKMS { markKMSPlugins(document.root, own) }
        }
        part.stated.marks += own.takeMarks()
      }
    }
  }

  /// Marks the version of one document.
  package static func mark(_ root: DataNode?, _ facts: FactReader) {
    guard let version = root?.located("apiVersion"), let kind = root?.located("kind") else {
      return
    }
    facts.mark(version, .configurationVersion(of: kind.value))
  }

  /// Marks the KMS plugins of an EncryptionConfiguration, which have their own API version.
  private static func markKMSPlugins(_ root: DataNode, _ facts: FactReader) {
    for provider in (root["resources"]?.children ?? []).flatMap({ $0["providers"]?.children ?? [] })
    {
      guard let (key, value) = provider.entry("kms") else { continue }
      let version = value.located("apiVersion") ?? Located("v1", key.valueSpan)
      facts.mark(version, .configurationVersion(of: "KMS plugins"))
    }
  }
}
