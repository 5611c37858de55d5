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
    case .kubeadm:
      return KubeadmJoin(machine: machine, clusters: cluster.map { [$0] } ?? []).stage(resets: true)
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
      stage.checks = RepairProcedure.hasTools("curl") + Self.rancherChecks(tool)
      return stage
    }
  }

  /// Returns the checks of config.yaml and config.yaml.d, which is JSON if Rancher has written it.
  private static func rancherChecks(_ tool: ManagingTool) -> [String] {
    let files = "/etc/rancher/\(tool.option)/config.yaml*"
    func has(_ key: String, _ value: String = "") -> String {
      "grep -rqsE '(^|\")\(key)\"?:\(value)' \(files)"
    }
    let tokenFile =
      "$(grep -rhsoE 'token-file\"?:[^,]*' \(files) | grep -o '/[^\"]*' | tail -n 1 | xargs)"
    let checks = [
      (has("server"), "restore the config, and set server in it"),
      ("\(has("token")) || [ -s \"\(tokenFile)\" ]", "the config has no token or token file"),
    ]
    let hardening = (
      "! \(has("profile", " *.?cis")) || id etcd >/dev/null",
      "the CIS profile needs the user etcd and the sysctls of the hardening guide"
    )
    return (checks + (tool == .rke2 ? [hardening] : [])).map { RepairProcedure.check($0, else: $1) }
  }

  /// The three units, which wait for the files that their flags name.
  private var controlPlaneUnits: MachineStage {
    let servers = cluster?.invocations.filter {
      $0.component != .etcd && [nil, machine.machine].contains($0.machine)
    }
    let paths = (servers ?? []).flatMap(\.flags).compactMap(\.inputFile)
    var stage = MachineStage.controlPlaneUnits
    stage.prerequisites +=
      " Give the machine its own certificates and kubeconfigs, and the cluster's CAs and service account keys."
      + " The README from `haplan plan` has the commands that create them."
    stage.checks = paths.uniqued.map { Visible.text($0) }.map {
      RepairProcedure.check("[ -s \(ShellWord.quoted($0)) ]", else: "restore \($0)")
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

  /// The load balancers on this machine. If `--ssh` has read only other nodes, it is assumed to match those.
  private var balancer: MachineStage? {
    guard let cluster, machine.isStacked else { return nil }
    if cluster.stated.balancersStatedAt == nil, cluster.endpointNode == nil,
      cluster.balancers.allSatisfy({ $0.kind == .other && $0.node == nil })
    {
      return MachineStage(
        prerequisites:
          "The input does not show what serves \(cluster.endpoint.map { Visible.text($0.value) } ?? "the API endpoint"). "
          + "If this machine ran a load balancer or could hold the VIP, restore that too; `--ssh` with the other nodes adds those commands."
      )
    }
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

extension [Cluster] {
  /// Returns the port of a machine's API server, from its flags or the backends, or else from the other machines.
  func apiServerPort(on machine: MigrationElement) -> Int {
    firstResult { cluster in
      let flags = cluster.invocations(of: .apiServer, like: machine).compactMap {
        $0.flag("secure-port")?.flag.text.flatMap { Int($0) }
      }
      let own = cluster.backends(on: machine)
      let backends = (own.isEmpty ? cluster.balancers.flatMap(\.listedBackends) : own)
        .filter { $0.apiServer != nil }.compactMap { HostPort.parse($0.text.value)?.port }
      return [flags, backends].first { Set($0).count == 1 }?.first
    } ?? StandardPort.apiServer
  }
}

extension Cluster {
  /// Returns the command lines of a component on a machine, or on all machines if its own has no flags.
  func invocations(of component: Component, like machine: MigrationElement) -> [Invocation] {
    let all = invocations(of: component)
    let own = all.filter { $0.machine == machine.machine }
    let shared = Set(all.filter { $0.machine != machine.machine }.flatMap(\.layers))
    return own.contains { !shared.isSuperset(of: $0.layers) } ? own : all
  }

  fileprivate func backends(on machine: MigrationElement) -> [Backend] {
    balancers.flatMap(\.listedBackends).filter { backend in
      let node = backend.apiServer.flatMap { apiServers[$0].node }
      return !backend.isInferred && node.map { nodes[$0].name } == machine.machine
    }
  }

  /// Returns a machine's address, which only the load balancers' backends may have.
  func address(of machine: MigrationElement) -> String {
    let addresses = backends(on: machine).filter(\.isAddress).map(\.fact.host).uniqued
    return !machine.hasAddress && addresses.count == 1 ? addresses[0] : machine.host
  }

  /// Returns whether the input has a systemd unit for a component.
  func hasUnit(of component: Component) -> Bool {
    invocations(of: component).flatMap(\.layers).contains { flagSets[$0].format == .systemdUnit }
  }

  /// The check that ends a repair. It reads the machines, because the API does not show a stopped standby.
  var toleranceCheck: MigrationReport.Check {
    let hosts =
      controlPlaneNodes.filter { !$0.isUnnamed }.map {
        MigrationElement(machine: $0, in: self).host
      }
      + etcd.members.map { MigrationElement($0, in: self) }.filter(\.hasAddress).map(\.host)
      + balancers.filter(\.kind.isSelfHosted).compactMap {
        $0.address.map { Visible.text($0.value) }
      }
    let ssh =
      hosts.isEmpty || managingTool == .talos
      ? "" : " --ssh \(ShellWord.quoted(hosts.map(sshHost).uniqued.joined(separator: ",")))"
    return .init(
      "haplan status live:\(ssh)",
      expect: "nothing is down, and the cluster tolerates as many machine failures as before")
  }
}
