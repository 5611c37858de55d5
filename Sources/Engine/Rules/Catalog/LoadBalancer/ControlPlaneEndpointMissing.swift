import ClusterModel

struct ControlPlaneEndpointMissing: Rule {
  static let about = RuleMetadata(
    name: "control-plane-endpoint-missing", category: .loadBalancer, grades: [.error],
    summary: "A kubeadm cluster has several control-plane nodes but no controlPlaneEndpoint.",
    rationale: """
      kubeadm cannot join another control-plane node to a cluster without controlPlaneEndpoint. \
      Adding the endpoint later requires new certificates and kubeconfig files.
      """,
    remedy: "Set controlPlaneEndpoint, preferably to a DNS name, before the first kubeadm init.",
    sources: [
      "kubernetes cmd/kubeadm/app/cmd/phases/join/preflight.go "
        + "checkIfReadyForAdditionalControlPlane",
      "kubernetes/kubernetes#95564, kubernetes/website#15524",
    ],
    examples: [
      .bad(
        nodes("apiVersion: kubeadm.k8s.io/v1beta3\nkind: ⟦ClusterConfiguration⟧"),
        file: "kubeadm.yaml"),
      .good(
        nodes(
          "apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\n"
            + "controlPlaneEndpoint: api.internal:6443"), file: "kubeadm.yaml"),
    ])

  private static func nodes(_ cluster: String) -> String {
    """
    \(cluster)
    ---
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: InitConfiguration
    nodeRegistration: {name: m1}
    localAPIEndpoint: {advertiseAddress: 10.0.0.1}
    ---
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: JoinConfiguration
    nodeRegistration: {name: m2}
    controlPlane:
      localAPIEndpoint: {advertiseAddress: 10.0.0.2}
    ---
    apiVersion: kubeadm.k8s.io/v1beta3
    kind: JoinConfiguration
    nodeRegistration: {name: m3}
    controlPlane:
      localAPIEndpoint: {advertiseAddress: 10.0.0.3}

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    guard let place = cluster.configWithoutEndpoint else { return [] }
    var violation = Violation(
      "controlPlaneEndpoint is not set, so kubeadm can set up only 1 of "
        + "\(cluster.apiServers.count) control-plane nodes", at: place)
    // A variable or a task that haplan does not evaluate may still set the endpoint.
    violation.isUnconfirmed = place == cluster.stated.kubeadmTemplateWithoutEndpoint
    violation.basis = cluster.controlPlaneBasis
    violation.help = "set controlPlaneEndpoint to the DNS name or address of a load balancer or VIP"
    return [violation]
  }
}
