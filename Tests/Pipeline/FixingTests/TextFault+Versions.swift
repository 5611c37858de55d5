import Rules

extension TextFault {
  /// Flags and feature gates that the component's version does not support.
  static let versions = [
    TextFault(
      "flag-unknown", .safe, in: "kubeadm.yaml",
      """
       apiVersion: kubeadm.k8s.io/v1beta3
       kind: ClusterConfiguration
       kubernetesVersion: v1.30.2
       controllerManager:
         extraArgs:
      -    leader-elect-lease-duraton: 30s
      +    leader-elect-lease-duration: 30s
           leader-elect-renew-deadline: 20s
      """),
    TextFault(
      "flag-not-in-version", .safe, in: "kubeadm.yaml",
      """
       apiVersion: kubeadm.k8s.io/v1beta4
       kind: ClusterConfiguration
       kubernetesVersion: v1.37.0
       etcd:
         local:
           extraArgs:
      -    - name: experimental-compaction-batch-limit
      +    - name: compaction-batch-limit
             value: "500"
      """),
    TextFault(
      "feature-gate-refused", .safe, in: "kubeadm.yaml",
      """
       apiVersion: kubeadm.k8s.io/v1beta3
       kind: ClusterConfiguration
       kubernetesVersion: v1.27.3
       apiServer:
         extraArgs:
      -    feature-gates: EphemeralContainers=true,NodeSwap=true
      +    feature-gates: NodeSwap=true
           profiling: "false"
      """),
  ]
}
