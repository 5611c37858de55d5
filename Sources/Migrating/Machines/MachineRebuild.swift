internal import ClusterModel
internal import Syntax

/// Selects the stages that a blank machine needs to take its place in a cluster.
struct MachineRebuild {
  let machine: MigrationElement
  /// The cluster; `nil` in the manual.
  let cluster: Cluster?

  /// The name of a stage in a repair procedure.
  enum Part: Sendable {
    case kubeadm, etcd, controlPlaneUnits, stackedControlPlane, balancer, kubeVIP, rancher(
      ManagingTool)
  }

  /// Returns a stage, or `nil` if this machine does not need it.
  func stage(_ part: Part) -> MachineStage? {
    let version = cluster?.kubernetesVersion?.value
    switch part {
    case .kubeadm: return kubeadm(version: version.flatMap { KubernetesVersion.parse($0) })
    case .etcd: return etcdPreparation
    case .controlPlaneUnits: return controlPlaneUnits
    case .stackedControlPlane: return stackedControlPlane
    case .balancer: return balancer
    case .kubeVIP:
      guard cluster?.balancers.contains(where: { $0.kind == .kubeVIP }) != false else { return nil }
      // A spec does not say how kube-vip is deployed, so no command can insist on the file.
      return MachineStage(
        prerequisites:
          "Skip this if kube-vip is a DaemonSet. \(MachineStage.restoring(MachineStage.kubeVIP.files.map(\.path))) Two nodes with one vip_nodename both take the VIP."
      )
    case .rancher(let tool):
      var stage = MachineStage.rancher(tool, version: version ?? "vX.Y.Z")
      if version == nil { stage.start[0] += "  # replace: your version" }
      let directory = "/etc/rancher/\(tool.option)"
      let tokenFile = "$(sed -n 's/^token-file://p' \(directory)/config.yaml | xargs)"
      stage.checks = [
        RepairProcedure.check(
          "grep -rqs ^token: \(directory) || [ -s \"\(tokenFile)\" ]",
          else: "the config has no token or token file")
      ]
      return stage
    }
  }

  func kubeadm(version: KubernetesVersion?) -> MachineStage {
    KubeadmNode(
      name: machine.machine, address: address, domains: machine.domains, version: version
    ).joining
  }

  /// The command lines of the Kubernetes servers on this machine.
  private var servers: [Invocation] {
    cluster?.invocations.filter {
      $0.component != .etcd && [nil, machine.machine].contains($0.machine)
    } ?? []
  }

  /// The three units, which wait for the credentials that their flags name.
  private var controlPlaneUnits: MachineStage {
    let flags = [
      "tls-cert-file", "service-account-signing-key-file", "etcd-certfile", "kubeconfig",
    ]
    let paths = servers.flatMap { server in flags.compactMap { server.flag($0)?.flag.text } }
    var stage = MachineStage.controlPlaneUnits
    stage.prerequisites +=
      " Give the machine its own certificates and kubeconfigs, and the cluster's CAs and service account keys."
      + " The README from `haplan plan` has the commands that create them."
    stage.checks = paths.filter { $0.hasPrefix("/") }.uniqued.map { Visible.text($0) }.map {
      RepairProcedure.check(
        "[ -s \(ShellWord.quoted($0)) ]", else: "restore the certificates and kubeconfigs")
    }
    return stage
  }

  /// The Kubernetes servers that share a machine with a manually managed etcd member.
  private var stackedControlPlane: MachineStage? {
    guard let cluster, machine.isStacked,
      cluster.apiServers.contains(where: {
        $0.node.map { cluster.nodes[$0].name } == machine.machine
      })
    else { return nil }
    if cluster.hasUnit(of: .apiServer) { return controlPlaneUnits }
    return MachineStage(
      prerequisites:
        "If the machine is new, install and start kube-apiserver, kube-controller-manager and kube-scheduler in "
        + "the same way as on the other nodes, with its own certificates and kubeconfigs.")
  }

  /// The machine's address, which only the load balancers' backends may have.
  private var address: String {
    guard let cluster, !machine.hasAddress else { return machine.host }
    let addresses = cluster.balancers.flatMap(\.listedBackends).filter { backend in
      let node = backend.apiServer.flatMap { cluster.apiServers[$0].node }
      return backend.isAddress && !backend.isInferred
        && node.map { cluster.nodes[$0].name } == machine.machine
    }.map(\.fact.host).uniqued
    return addresses.count == 1 ? addresses[0] : machine.host
  }

  /// The load balancers on this machine. If `--ssh` has read only other nodes, it is assumed to match those.
  private var balancer: MachineStage? {
    guard let cluster, machine.isStacked else { return nil }
    let hosted = cluster.balancers.compactMap { balancer in
      balancer.node.map { (balancer: balancer, node: cluster.nodes[$0]) }
    }
    var own = hosted.filter {
      $0.node.name == machine.machine || $0.node.address?.value == machine.host
    }
    var guesses: [String] = []
    let collected = cluster.stated.presence.hosts
    if own.isEmpty, collected[machine.machine] == nil {
      own = hosted.filter { collected[$0.node.name] != nil }
      guesses.append("this machine had the same load balancer as the other nodes")
    }
    var kinds = own.map(\.balancer.kind)
    let hasProxyVIP = own.contains {
      $0.balancer.vip != nil && [.haproxy, .nginx].contains($0.balancer.kind)
    }
    if hasProxyVIP, !kinds.contains(.keepalived), !kinds.contains(.kubeVIP) {
      kinds.append(.keepalived)
      if !cluster.formats.contains(.keepalived) { guesses.append("keepalived holds the VIP") }
    }
    var stage = MachineStage.balancer(kinds)
    if !guesses.isEmpty {
      stage?.prerequisites +=
        " This assumes that \(Words.listed(guesses, "and that")); if not, leave out those commands."
    }
    return stage
  }

  /// etcd's stage without its start, which has to wait until the member has been added.
  private var etcdPreparation: MachineStage {
    let files = CertificateFiles(of: cluster)
    let hasTLS = machine.peerURL.hasPrefix("https")
    let isPod = MemberSetup(of: machine, in: cluster, tool: .etcd).source == .staticPod
    let config = isPod ? "etcd manifest (as \(MemberSetup.stoppedManifest))" : "etcd unit"
    let certificates = (hasTLS && files.isStated && !isPod ? [files.ca] : []).map {
      RepairProcedure.check("[ -s \(ShellWord.quoted($0)) ]", else: "restore the certificates")
    }
    return MachineStage(
      prerequisites: (isPod ? "" : MachineStage.etcd.prerequisites + " ")
        + MachineStage.restoring([config] + (hasTLS ? ["certificates"] : []))
        + " Create any user that the config names, with a data directory that it owns. Do not start etcd yet, or it may form a second cluster.",
      start: certificates
        + (isPod
          ? []
          : [
            "systemctl daemon-reload",
            RepairProcedure.check("systemctl cat etcd >/dev/null", else: "restore the etcd unit"),
          ]))
  }
}

extension Cluster {
  /// Returns whether the input has a systemd unit for a component.
  func hasUnit(of component: Component) -> Bool {
    invocations(of: component).flatMap(\.layers).contains { flagSets[$0].format == .systemdUnit }
  }

  /// The check that ends a repair. It reads the machines, because the API does not show a stopped standby.
  var toleranceCheck: MigrationReport.Check {
    let hosts =
      controlPlaneNodes.filter { !$0.isUnnamed }.map { MigrationElement($0).host }
      + etcd.members.map { MigrationElement($0, in: self) }.filter(\.hasAddress).map(\.host)
      + balancers.filter(\.kind.isSelfHosted).compactMap {
        $0.address.map { Visible.text($0.value) }
      }
    let ssh =
      hosts.isEmpty || managingTool == .talos
      ? "" : " --ssh \(ShellWord.quoted(hosts.uniqued.joined(separator: ",")))"
    return .init(
      "haplan status live:\(ssh)",
      expect: "nothing is down, and the cluster tolerates as many machine failures as before")
  }
}
