package import ClusterModel
internal import Syntax

/// The checks that need files from the machines.
extension DrainQuery {
  /// Refuses a drain that takes the API from the kubelet of another node.
  func strandedKubelets(_ assessment: Assessment) -> DrainVerdict? {
    guard assessment.cluster.stated.outages != nil else { return nil }
    let elements = machines.flatMap { [Element(.node, $0), Element(.machine, $0)] }
    let names = assessment.present.kubeletsCutOff(by: elements)
    guard !names.isEmpty else { return nil }
    return .refused(
      .outage,
      "without \(Words.listed(machines)), the kubelet on \(Words.few(names)) has no API server; "
        + "point its kubeconfig at the load balancer")
  }

  /// Returns the limits of a yes that come from files that were not read, or that contradict a process.
  func uncheckedHosts(in cluster: Cluster) -> [DrainDecision.Unchecked] {
    guard machines.contains(where: cluster.runsControlPlanePart) else { return [] }
    let doubtful = cluster.stated.presence.failsAtRestart.map(\.component.program).uniqued
    let restarts: [DrainDecision.Unchecked] =
      doubtful.isEmpty
      ? []
      : [
        (
          .hostConfig,
          "whether \(Words.listed(doubtful)) can work after a restart (see `haplan check`)"
        )
      ]
    guard cluster.hasConfigurableKubeconfigs else { return restarts }
    let unread = cluster.nodesWithUnreadKubeconfigs.filter { !machines.contains($0) }
    let knowsWorkers =
      cluster.stated.kubeletPath != nil || cluster.balancers.contains { $0.kind == .nodeLocal }
      || cluster.stated.clients.contains { client in
        client.kind == .kubelet && !cluster.nodes.contains { $0.name == client.machine }
      }
    if unread.isEmpty {
      return restarts
        + (knowsWorkers ? [] : [(.hostConfig, "the workers' kubeconfigs (add a worker to --ssh)")])
    }
    let hosts = cluster.controlPlaneNodes.map(\.name).filter { !cluster.downMachines.contains($0) }
    return restarts + [
      (
        .hostConfig,
        "the kubeconfigs and certificates of standby controllers and kubelets (pass --ssh "
          + "\(hosts.joined(separator: ",")))"
      )
    ]
  }
}

extension Cluster {
  /// Whether files on each machine decide which API server its kubelet and controllers use. The
  /// distributions generate those files, and `--ssh` cannot read the nodes of kOps or OpenShift.
  fileprivate var hasConfigurableKubeconfigs: Bool {
    stated.distribution == nil && stated.presence.learnerPromoter == nil
      && stated.managedProvider == nil && ![.kOps, .openShift].contains(installer)
  }

  /// The control-plane nodes for which nothing shows the API server that their controllers use.
  package var nodesWithUnreadKubeconfigs: [String] {
    guard hasConfigurableKubeconfigs, controlPlaneNodes.count > 1 else { return [] }
    let read = (schedulers + controllerManagers).filter { $0.invocation.flag("master") != nil }
    return controlPlaneNodes.map(\.name).filter { name in
      !stated.maintenance.collectedHosts.contains(name) && !downMachines.contains(name)
        && !read.contains { $0.name == name }
    }
  }
}
