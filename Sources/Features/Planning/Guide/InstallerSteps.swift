internal import ClusterModel
internal import Runbooks
internal import Syntax

/// The steps that start the control plane with each installer.
extension EmittedCluster {
  private typealias Step = SetupGuide.Step

  var installerSteps: [SetupGuide.Step] {
    switch installer {
    case .kubeadm: kubeadmSteps
    case .systemd: systemdSteps
    case .k3s, .rke2: rancherSteps
    case .talos: talosSteps
    case .kubespray:
      [
        Step(
          title: "Run kubespray",
          note:
            "First list the workers under kube_node in inventory.yaml, and set KUBESPRAY to your checkout.",
          commands: [
            "INVENTORY=$PWD/inventory.yaml",
            "(cd \"${KUBESPRAY:?}\" && \(MachineStage.kubesprayCommand))",
          ])
      ]
    default:
      tools.contains(.kubeVIP)
        ? [
          Step(
            title: "Start kube-vip", machines: balancers, note: Self.kubeVIPNote,
            commands: Self.installKubeVIP)
        ] : []
    }
  }

  private var first: [Machine] { Array(controlPlaneNodes.prefix(1)) }
  private var joining: [Machine] { Array(controlPlaneNodes.dropFirst()) }

  private static let installKubeVIP = MachineStage.kubeVIP.installCommands
  private static let kubeVIPNote = MachineStage.kubeVIP.prerequisites

  /// Whether admin.conf gets its permissions only after the API server is up, as it does since 1.29.
  private var hasSuperAdmin: Bool {
    KubernetesVersion.parse(version).map {
      $0 >= KubernetesVersion(major: 1, minor: 29, patch: nil)
    } ?? true
  }

  private var kubeadmSteps: [Step] {
    var start = Step(
      title: "Create the cluster", machines: first,
      note:
        "Prepare every node first. \(KubeadmNode.prerequisites(version: version))"
        + (statedVersion == nil
          ? " To use another version, pass `--kubernetes-version` to `haplan plan`." : "")
        + (request.settings.podRange == nil
          ? " If your network plugin needs networking.podSubnet, set it in kubeadm.yaml now." : ""),
      commands: ["kubeadm init --config kubeadm.yaml"])
    let holders = tools.contains(.kubeVIP) ? balancers : []
    if first.allSatisfy(holders.contains) {
      let bootstrap =
        "sed -i '/hostPath/s/admin/super-admin/' /etc/kubernetes/manifests/kube-vip.yaml"
      start.note +=
        " " + Self.kubeVIPNote
        + (hasSuperAdmin ? " It needs super-admin.conf until `kubeadm init` is done." : "")
      start.commands =
        Self.installKubeVIP
        + (hasSuperAdmin ? [bootstrap] + start.commands + Self.installKubeVIP : start.commands)
    }
    guard !joining.isEmpty else { return [start] }
    return [
      start,
      Step(
        title: "Create the join credentials", machines: first,
        note: "Copy the token, the hash and the key from the output into kubeadm.yaml on "
          + "\(Words.listed(joining.map(\.name))). The key expires in two hours.",
        commands: KubeadmNode.printJoinCommand(config: "kubeadm.yaml")),
      Step(
        title: "Join the other nodes, one at a time", machines: joining,
        commands: ["kubeadm join --config kubeadm.yaml"]),
      Step(
        title: "Start kube-vip on the other nodes", machines: joining.filter(holders.contains),
        commands: Self.installKubeVIP),
    ].filter { !$0.machines.isEmpty }
  }

  private var systemdSteps: [Step] {
    let names = (["127.0.0.1"] + certificateNames.map(\.text)).joined(separator: ",")
    let admin = hasSuperAdmin ? "super-admin" : "admin"
    return controlPlaneNodes.map { node in
      let address = "--apiserver-advertise-address \(node.address.text)"
      return Step(
        title: "Start the control plane on \(node.name)", machines: [node],
        note: first.contains(node)
          ? "\(MachineStage.controlPlaneUnits.prerequisites) kubeadm only creates certificates "
            + "and kubeconfigs here; yours is /etc/kubernetes/\(admin).conf." : "",
        commands: [
          "kubeadm init phase certs apiserver \(address) \\",
          "  --apiserver-cert-extra-sans \(names) --service-cidr \(serviceRange)",
          "kubeadm init phase certs apiserver-kubelet-client",
          "kubeadm init phase certs front-proxy-client",
          "for name in controller-manager scheduler \(admin); do",
          "  kubeadm init phase kubeconfig $name \(address) \\",
          "    --control-plane-endpoint \(ShellWord.quoted(endpoint.text))", "done",
        ] + MachineStage.controlPlaneUnits.installCommands)
    } + [
      Step(
        title: "Let the API servers call the kubelets", machines: first,
        note: "`kubectl logs` and `kubectl exec` need this. Wait until the endpoint answers.",
        commands: [
          "kubectl --kubeconfig /etc/kubernetes/\(admin).conf \\",
          "  create clusterrolebinding kube-apiserver-kubelet-client \\",
          "  --clusterrole system:kubelet-api-admin --user kube-apiserver-kubelet-client",
        ])
    ]
  }

  private var rancherSteps: [Step] {
    let name = installerName
    let stage = MachineStage.rancher(
      installer == .k3s ? .k3s : .rke2, version: request.kubernetesVersion)
    let start = stage.installCommands
    let server = "/var/lib/rancher/\(name)/server"
    let hasKubeVIP = tools.contains(.kubeVIP)
    return [
      Step(
        title: "Create the cluster", machines: first,
        note: stage.prerequisites + (hasKubeVIP ? " " + Self.kubeVIPNote : ""),
        commands: (hasKubeVIP ? ["install -D -m 600 -t \(server)/manifests kube-vip.yaml"] : [])
          + start),
      Step(
        title: "Join the other servers, one at a time", machines: joining,
        note:
          "First copy \(server)/token from \(Words.listed(first.map(\.name))) into each machine's directory. "
          + "If you ever rebuild the first server, give it a config like these, or it starts a new cluster.",
        commands: ["install -D -m 600 -t /etc/rancher/\(name) token"] + start),
    ].filter { !$0.machines.isEmpty }
  }

  private var talosSteps: [Step] {
    let addresses = controlPlaneNodes.map(\.address.text)
    let release = statedVersion.map { " --kubernetes-version \($0.dropFirst())" } ?? ""
    let node = "--nodes \(addresses.first ?? "")"
    return [
      Step(
        title: "Generate the base config",
        note:
          "This needs a Talos release that supports this Kubernetes version (at least 1.12), and talosctl "
          + "of the same minor version. It creates the cluster's secrets: keep its files out of version "
          + "control. Talos erases /dev/sda, unless you add `--install-disk`.",
        commands: [
          "talosctl gen config \(ShellWord.quoted(Visible.text(request.name))) \(ShellWord.quoted("https://" + endpoint.text)) \\",
          "  --talos-version v1.12\(release)",
        ]),
      Step(
        title: "Configure the nodes",
        note:
          "Boot each machine from the Talos image first. The patches set no addresses, so reserve these in DHCP.",
        commands: controlPlaneNodes.map {
          MachineStage.talosCommand(node: $0.name, address: $0.address.text).joined(
            separator: " \\\n  ")
        }),
      Step(
        title: "Bootstrap etcd, once",
        note:
          "Wait until the nodes have rebooted. talosctl uses their own addresses, which work without etcd.",
        commands: [
          "export TALOSCONFIG=$PWD/talosconfig",
          "talosctl config endpoint \(addresses.joined(separator: " "))",
          "talosctl bootstrap \(node)", "talosctl kubeconfig \(node) .",
        ]),
    ]
  }
}
