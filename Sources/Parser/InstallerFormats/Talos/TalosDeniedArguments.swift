internal import ClusterModel
internal import Syntax

/// The `extraArgs` that Talos rejects because it sets them itself
/// (internal/app/machined/pkg/controllers/k8s/control_plane_final.go, system/services/etcd.go).
enum TalosDeniedArguments {
  private static let alwaysDenied: [Component: Set<String>] = [
    .apiServer: [
      "etcd-servers", "etcd-cafile", "etcd-certfile", "etcd-keyfile", "client-ca-file",
      "requestheader-client-ca-file", "proxy-client-cert-file", "proxy-client-key-file",
      "encryption-provider-config", "kubelet-client-certificate", "kubelet-client-key",
      "service-account-key-file", "service-account-signing-key-file", "tls-cert-file",
      "tls-private-key-file",
    ],
    .controllerManager: [
      "cluster-signing-cert-file", "cluster-signing-key-file", "authentication-kubeconfig",
      "authorization-kubeconfig", "root-ca-file", "service-account-private-key-file",
    ],
    .scheduler: ["kubeconfig", "authentication-kubeconfig", "authorization-kubeconfig", "config"],
    .etcd: [
      "name", "data-dir", "listen-peer-urls", "listen-client-urls", "client-cert-auth", "cert-file",
      "key-file", "trusted-ca-file", "peer-client-cert-auth", "peer-cert-file", "peer-key-file",
      "peer-trusted-ca-file", "auto-tls", "peer-auto-tls",
    ],
  ]

  /// Arguments that Talos 1.14 rejects, and that earlier releases may accept.
  private static let deniedSince114: [Component: Set<String>] = [
    .apiServer: ["tls-min-version", "authorization-config"],
    .etcd: [
      "feature-gates", "tls-min-version", "watch-progress-notify-interval",
      "listen-client-http-urls",
    ],
  ]

  /// Prefixes that a KubeAPIServerConfig rejects (pkg/machinery/config/types/k8s/apiserver.go).
  private static let documentPrefixes = [
    "anonymous-auth", "oidc-", "authentication-config", "authorization-config",
    "authorization-mode", "authorization-webhook-",
  ]

  /// Returns whether Talos rejects an argument. `isInDocument` is true for the component's own
  /// document, and `isRecent` for Talos 1.14 or later.
  static func contains(
    _ name: String, of component: Component, isInDocument: Bool, isRecent: Bool
  ) -> Bool {
    alwaysDenied[component]?.contains(name) == true
      || (isRecent || isInDocument) && deniedSince114[component]?.contains(name) == true
      || isInDocument && component == .apiServer && documentPrefixes.contains(where: name.hasPrefix)
  }

  /// Returns whether a version or an installer image names Talos 1.14 or later.
  static func isRecent(_ text: String) -> Bool {
    let tag = text.prefix { $0 != "@" }.split(separator: ":").last.map(String.init) ?? ""
    return KubernetesVersion.parse(tag).map { ($0.major, $0.minor) >= (1, 14) } ?? false
  }
}
