internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// The `bindPort` of a kubeadm config. It is the API server's port, and also the endpoint's unless that has
/// its own (cmd/kubeadm/app/util/config/initconfiguration.go, SetClusterDynamicDefaults).
struct KubeadmBindPort {
  /// The port, or `nil` if it is a placeholder.
  private var port: Int? = StandardPort.apiServer
  private var hasInitConfiguration = false
  /// Whether the ClusterConfiguration may be the copy that a cluster stores, which lacks the `bindPort`.
  var mayBeStoredCopy = false

  /// Reads an InitConfiguration, or the MasterConfiguration of the oldest API versions.
  mutating func read(initial document: DataNode) {
    hasInitConfiguration = true
    let endpoint = document["localAPIEndpoint"] ?? document["apiEndpoint"] ?? document["api"]
    guard let written = endpoint?["bindPort"], !written.isNull, written.int() != 0 else { return }
    port = Int(written.text)
  }

  /// Completes the endpoint, and records the port of API servers that have no other setting.
  func apply(to part: inout ClusterFragment) {
    guard part.isWhole, let port else { return }
    part.endpoint = part.endpoint?.withDefaultPort(port)

    // Each node has its own `bindPort`. If the first changes it, those that join later may do so too.
    let isDefaultEverywhere =
      port == StandardPort.apiServer && (hasInitConfiguration || !mayBeStoredCopy)
      && part.flagSets.compactMap { $0.flag("secure-port") }.allSatisfy { $0.text == String(port) }
    guard isDefaultEverywhere else { return }

    let flags = FlagSet(
      component: .apiServer, flags: [Flag("secure-port", .text(String(port)), at: part.anchor)],
      style: .derived, anchor: part.anchor, format: .kubeadm, isBuiltIn: true)
    part.flagSets.insert(flags, at: 0)
  }
}
