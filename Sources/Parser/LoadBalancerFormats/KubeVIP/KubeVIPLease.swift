internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Determines the API server from which kube-vip requests its lease (`New` in pkg/manager/manager.go).
struct KubeVIPLease {
  /// The only release that uses the server in admin.conf instead of the `kubernetes` host alias.
  private static let versionIgnoringHostAlias = KubernetesVersion(major: 1, minor: 2, patch: 2)
  private static let mountPaths = ["/etc/kubernetes/admin.conf", "/etc/kubernetes"]
  /// The pod's fields that identify its node. kube-vip uses the host's network.
  private static let ownNodeFields = ["status.hostIP", "status.podIP", "spec.nodeName"]

  let container: DataNode
  /// The pod's `spec`.
  let pod: DataNode
  let environment: [String: DataNode]
  let version: KubernetesVersion?

  /// The server, or `nil` if it is unknown.
  var server: Located<KubeVIPFact.LeaseServer>? {
    guard let mount = kubeconfigMount else {
      let name = "KUBERNETES_SERVICE_HOST"
      let entry = container["env"]?.children.last { $0["name"]?.text == name }
      if let field = entry?["valueFrom"]?["fieldRef"]?.located("fieldPath"),
        Self.ownNodeFields.contains(field.value)
      {
        return Located(.ownNode, field.span)
      }
      // A static pod has no service account, and a partial manifest may omit its kubeconfig.
      guard entry == nil, container["envFrom"] == nil, container["volumeMounts"] == nil,
        let account = pod["serviceAccountName"]
      else { return setting(name) }
      return Located(.service, account.valueSpan)
    }
    if let stated = setting("kubernetes_addr") {
      return HostName.addressKey(stated.value.address ?? "") == "kubernetes"
        ? hostAliasServer : stated
    }
    guard environment["k8s_config_file"] == nil else { return nil }
    if version == Self.versionIgnoringHostAlias, let image = container["image"] {
      // The kubeconfigs of k3s and RKE2 point at 127.0.0.1.
      let volume = pod["volumes"]?.children.first { $0["name"]?.text == mount["name"]?.text }
      let path = volume?["hostPath"]?["path"]?.text ?? ""
      return path.hasSuffix("admin.conf") || path == "/etc/kubernetes"
        ? Located(.adminConf, image.valueSpan) : nil
    }
    return environment["cp_detect"].flatMap { GoBool.parse($0.text) } == true
      ? nil : hostAliasServer
  }

  private var kubeconfigMount: DataNode? {
    container["volumeMounts"]?.children.first {
      Self.mountPaths.contains($0["mountPath"]?.text ?? "")
    }
  }

  private func setting(_ name: String) -> Located<KubeVIPFact.LeaseServer>? {
    environment[name]?.located?.map { .address($0, setting: name) }
  }

  private var hostAliasServer: Located<KubeVIPFact.LeaseServer>? {
    let entry = pod["hostAliases"]?.children.first { entry in
      entry["hostnames"]?.children.contains { $0.text == "kubernetes" } == true
    }
    return entry?.located("ip")?.map { .address($0, setting: "hostAliases") }
  }
}
