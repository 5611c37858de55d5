/// The replacement of a control-plane node that has no etcd member.
extension RepairProcedure {
  private static let deletion = Step(
    "Delete node {node}", on: .workstation, ["kubectl delete node {node} --ignore-not-found"],
    isIrreversible: true)

  /// A control-plane machine without a kubelet has no Node, but is an endpoint of the API's Service.
  private static let isSameCluster = check(
    "kubectl get nodes,endpointslices -n default -o yaml | grep -qwF -e {survivor} -e {survivor-address}",
    else: "kubectl does not reach this cluster")

  static let manualNode = RepairProcedure(
    steps: guarded(
      [
        deletion,
        .init(
          "Start the control plane on a new {node}", on: .node,
          building: .controlPlaneUnits), restoreBalancer,
      ].repeated(for: .dead), on: .workstation, by: [isSameCluster]),
    link: "https://kubernetes.io/docs/setup/best-practices/certificates/")

  /// With external etcd, `upload-certs` needs the cluster config or it looks for a local etcd CA.
  static let kubeadmNode = RepairProcedure(
    steps: guarded(
      [
        .init(
          "Print a join command", on: .survivor, note: "It is valid for two hours.",
          [
            "export KUBECONFIG=/etc/kubernetes/admin.conf", "CONFIG=$(mktemp)",
            "kubectl -n kube-system get configmap kubeadm-config -o jsonpath={.data.ClusterConfiguration} >\"$CONFIG\"",
          ] + KubeadmNode.printJoinCommand(flags: " --config \"$CONFIG\""))
      ] + ([deletion] + kubeadmJoin).repeated(for: .dead), on: .survivor,
      by: [hasStaticPod("kube-apiserver")]),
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
          [
            "ansible-playbook -i INVENTORY -b remove-node.yml -e node={node} -e reset_nodes=false "
              + "-e allow_ungraceful_removal=true  # replace: INVENTORY"
          ], isIrreversible: true)
      ].repeated(for: .dead) + [kubesprayInstall], on: .workstation,
      by: [
        check("[ -f remove-node.yml ]", else: "this is not a kubespray checkout"), isSameCluster,
      ]), link: kubesprayPage)
}
