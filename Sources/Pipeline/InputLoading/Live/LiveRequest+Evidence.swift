internal import ClusterStateFormats
internal import InstallerFormats
internal import Syntax

extension LiveRequest {
  /// The pods of more control-plane nodes than this are not listed.
  private static let maxNodes = 16
  private static let metricsPath = "/metrics"

  /// kube-vip and network agents may be in any namespace, and have no common label.
  private static let daemonSets = LiveRequest(
    subject: "the DaemonSets", resource: "daemonsets", arguments: ["--all-namespaces"],
    role: .clients)

  /// Returns the optional requests that depend on the control plane's own objects: its other pods and clients, etcd's size and
  /// the certificates that the API shows.
  static func evidence(besides objects: [LiveObject]) -> [LiveRequest] {
    let nodes = objects.filter { $0.fields.kind == "Node" }
    let metrics = LiveRequest(
      subject: "etcd's size", resource: "--raw", arguments: [metricsPath], role: .optional,
      isMaintenance: true)
    guard !nodes.isEmpty else { return [metrics] }
    // Static pods such as kube-vip's have no labels to select them by.
    let pods = nodes.compactMap(\.fields.hosts.first).prefix(maxNodes).map { name in
      LiveRequest(
        subject: "the pods on the control-plane nodes", resource: "pods", namespace: "kube-system",
        arguments: ["--field-selector", "spec.nodeName=\(name)"], role: .optional)
    }
    let authorities = MaintenanceObjects.authorityConfigMaps.map { name, _ in
      LiveRequest(
        subject: "the CA certificates", resource: "configmap", namespace: "kube-system",
        arguments: [name, "--ignore-not-found"], role: .optional, isMaintenance: true)
    }
    let reportsExpiry = nodes.contains {
      ByteSearch.contains("+k3s", in: $0.bytes) || ByteSearch.contains("+rke2", in: $0.bytes)
    }
    let events = MaintenanceObjects.eventReasons.map { reason in
      LiveRequest(
        subject: "the certificate events", resource: "events", namespace: "default",
        arguments: ["--field-selector", "reason=\(reason)"], role: .optional, isMaintenance: true)
    }
    let clients =
      ClientReader.configMaps.map { name in
        LiveRequest(
          subject: "the config of kube-proxy and the network plugin", resource: "configmap",
          namespace: "kube-system", arguments: [name, "--ignore-not-found"], role: .clients)
      } + [daemonSets]
    return pods + clients + [metrics] + authorities + (reportsExpiry ? events : [])
  }

  /// Returns the objects in kubectl's output, or `nil` if it is truncated. Of the metrics, only etcd's size is kept.
  func objects(in output: [UInt8]) -> [LiveObject]? {
    if resource == Self.daemonSets.resource {
      let marks: [StaticString] = ["KUBERNETES_SERVICE_HOST", "kube-vip", "kube-proxy"]
      return LiveObject.split(output)?.filter { object in
        marks.contains { ByteSearch.contains($0, in: object.bytes) }
      }
    }
    guard arguments == [Self.metricsPath] else { return LiveObject.split(output) }
    return MaintenanceObjects.storageSizeObject(inMetrics: output).map { [LiveObject(bytes: $0)] }
      ?? []
  }
}
