package import ClusterModel
internal import Syntax

/// Distinguishes load balancer pools of API servers from other pools, by port and name.
package enum APIPorts {
  /// The common API ports other than 6443. Other services use them too, so a name must confirm it.
  private static let alternativePorts: Set<Int> = [
    443, 5443, 6444, 7443, 8443, 9443, 10443, 16443, 60443, 8383,
  ]
  /// The ports of other cluster services: OpenShift's machine config server, the RKE2 supervisor,
  /// konnectivity, etcd and HTTP.
  private static let otherServicePorts: Set<Int> = [
    22623, 22624, 9345, 8132, 8133, 2379, 2380, 80, 8080,
  ]

  /// Whether a pool's backends are API servers, based on its ports and, if ambiguous, its names.
  package static func isAPIServerPool(targets: [Int?], binds: [Int], names: [String]) -> Bool {
    let stated = Set(targets.compactMap(\.self))
    if stated.contains(StandardPort.apiServer) { return true }
    guard stated.isDisjoint(with: otherServicePorts) else { return false }
    if binds.contains(StandardPort.apiServer) { return true }
    let isLikely =
      stated.isEmpty
      ? binds.contains(where: alternativePorts.contains)
      : !stated.isDisjoint(with: alternativePorts)
    return isLikely && names.contains(where: isName)
  }

  /// Infers whether the API servers allow anonymous requests from the load balancer's other ports
  /// (the RKE2 supervisor, Talos apid, the k0s join API) or from a distribution in its names.
  package static func access(ports: Set<Int>, names: [String]) -> AnonymousAccess? {
    let hasDistributionPorts =
      !ports.isDisjoint(with: [9345, 50000]) || ports.isSuperset(of: [8132, 9443])
    if hasDistributionPorts { return .closed }
    let distributions = ["k3s", "rke2", "talos", "k0s", "microk8s"]
    return names.contains { name in distributions.contains { name.inLowercase.hasSubstring($0) } }
      ? .either : nil
  }

  /// Whether a name refers to the API, like `kube-apiserver-https`, `k8s_api` or `control-plane`.
  /// Names like `kubernetes-ingress` and `kubernetes_https` refer to other services.
  package static func isName(_ name: String) -> Bool {
    let name = name.inLowercase.filter { $0 != "-" && $0 != "_" && $0 != "." }
    let isPlain =
      [
        "apiserver", "kubeapi", "k8sapi", "kubernetesapi", "controlplane", "kubemaster",
        "k8smaster",
      ]
      .contains { name.hasSubstring($0) }
    if isPlain || ["k8s", "api", "apik8s", "masters", "master"].contains(name) { return true }
    return name.hasSubstring("kubernetes")
      && !["ingress", "dashboard", "http"].contains { name.hasSubstring($0) }
  }
}
