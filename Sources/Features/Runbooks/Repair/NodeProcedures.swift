/// The replacement of a control-plane node that has no etcd member.
extension RepairProcedure {
  /// A control-plane machine without a kubelet has no Node, but is an endpoint of the API's Service.
  private static let isSameCluster =
    hasTools("kubectl") + [
      "OBJECTS=$(kubectl get nodes,endpointslices -n default -o yaml)",
      check(
        "echo \"$OBJECTS\" | grep -qwF -e {survivor} -e {survivor-address}",
        else: "kubectl points to another cluster"),
    ]

  static let manualNode = RepairProcedure(
    steps: guarded(
      [
        .init(
          "Delete node {node}", on: .workstation,
          ["kubectl delete node {node-name} --ignore-not-found"],
          isIrreversible: true),
        .init(
          "Start the control plane on a new {node}", on: .node,
          building: .controlPlaneUnits), restoreBalancer,
      ].repeated(for: .dead), on: .workstation, by: isSameCluster),
    link: "https://kubernetes.io/docs/setup/best-practices/certificates/")

  static let kubeadmNode = RepairProcedure(
    steps: guarded(
      [printJoinCommand] + ([deleteNode] + kubeadmJoin).repeated(for: .dead), on: .survivor,
      by: [hasStaticPod("kube-apiserver"), "export KUBECONFIG=/etc/kubernetes/admin.conf"]
        + hasTools("kubeadm", "kubectl")),
    link:
      "https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/",
    isTested: true
  )

  static let kubesprayNode = RepairProcedure(
    steps: guarded(
      [
        .init(
          "Remove {node}", on: .workstation,
          note: "First move {node} to the end of kube_control_plane in the inventory.",
          [MachineStage.kubespray(removing: "{node}", isAlive: false)], isIrreversible: true)
      ].repeated(for: .dead) + kubesprayInstall, on: .workstation,
      by: [check("[ -f remove-node.yml ]", else: "this is not a kubespray checkout")] + hasInventory
        + isSameCluster
    ), link: kubesprayPage)
}
