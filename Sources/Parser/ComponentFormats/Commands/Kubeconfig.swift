internal import ClusterModel
package import FormatSupport
package import Syntax

/// Reads the API server address from the kubeconfig of a scheduler, controller manager or kubelet.
package enum Kubeconfig {
  /// Returns the server address as the equivalent `--master` flag, or `nil` if the file has none.
  static func layer(of file: SourceFile, for set: FlagSet, _ facts: FactReader) -> FlagSet? {
    guard let root = FormatInput(parsing: file).documents.documents.first?.root,
      let server = server(in: root)
    else { return nil }
    let flag = Flag("master", facts.flagValue(server), at: server.span)
    return FlagSet(
      component: set.component, machines: set.machines, flags: [flag], style: .derived,
      anchor: set.anchor, format: set.format)
  }

  /// Returns the server address of the current context's cluster.
  package static func server(in root: DataNode) -> Located<String>? {
    currentCluster(in: root)?.located("server")
  }

  /// Returns whether a client verifies the serving certificate against the server address.
  package static func verifiesServer(in root: DataNode) -> Bool {
    let cluster = currentCluster(in: root)
    return cluster?["tls-server-name"] == nil
      && cluster?["insecure-skip-tls-verify"]?.bool() != true
  }

  private static func currentCluster(in root: DataNode) -> DataNode? {
    let context = named(root["current-context"]?.text, in: root["contexts"])?["context"]
    let clusters = root["clusters"]
    let cluster = named(context?["cluster"]?.text, in: clusters) ?? clusters?.item(0)
    return cluster?["cluster"]
  }

  /// Returns whether the file name or the user name identifies a kubelet's kubeconfig.
  package static func isOfKubelet(_ input: FormatInput) -> Bool {
    input.outline.has(kind: "Config")
      && (["kubelet.conf", "kubelet.kubeconfig"].contains(input.file.name)
        || input.contains("system:node:"))
      && !input.looksLikeScript
  }

  /// Returns the kubeconfig path in a scheduler's config file.
  static func path(in configuration: SourceFile) -> String? {
    FormatInput(parsing: configuration).documents.documents.firstResult {
      $0.root["clientConnection"]?["kubeconfig"]?.text
    }
  }

  private static func named(_ name: String?, in list: DataNode?) -> DataNode? {
    list?.items.first { $0["name"]?.text == name && name != nil }
  }
}
