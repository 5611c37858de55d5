internal import ClusterModel
internal import Syntax

/// The verdicts that hold although the input lacks some facts.
extension Assessment {
  /// Whether the only server found keeps its state in a local file, so that no other can join it.
  package var isStandaloneServer: Bool {
    guard cluster.stated.start != nil, cluster.etcd.members.isEmpty else { return false }
    return cluster.isControlPlaneComplete
      ? cluster.controlPlaneBasis == .assumed && cluster.files.count == 1
      : cluster.controlPlaneNodes.count == 1
  }

  /// Whether the input describes etcd and no other part of the control plane.
  package var isEtcdOnly: Bool {
    !cluster.isControlPlaneComplete && cluster.controlPlaneNodes.isEmpty
      && !cluster.hasSupposed && !cluster.etcd.members.isEmpty
  }

  /// Returns a loss within these failures that takes the service down whatever the missing facts are.
  /// For example, a machine that is a single point of failure is in some zone, even if no file names it.
  func certainOutage(within failures: [Requirements.Failures], service: Service) -> [Element]? {
    func witness(_ failures: [Requirements.Failures], _ service: Service) -> [Element]? {
      if case .fails(let witness) = survives(failures, service: service) { witness } else { nil }
    }
    func losses(of failureClass: FailureClass, in containers: [FailureClass])
      -> Requirements.Failures
    {
      let counted = failures.filter {
        containers.contains($0.failureClass) || $0.failureClass.containsEveryMachine
      }
      let count = counted.reduce(0) { $0 + min($1.count, 1_000_000) }
      return Requirements.Failures(className: failureClass.name, count: count)
    }

    if isStandaloneServer, let server = cluster.controlPlaneNodes.first {
      let isLost = losses(of: .machine, in: [.machine, .node, .apiServer]).count > 0
      return isLost ? [Element(.machine, server.name)] : nil
    }
    let members = losses(of: .etcdMember, in: [.machine, .node, .etcdMember])
    if isEtcdOnly { return witness(failures, .etcdQuorum) ?? witness([members], .etcdQuorum) }
    if failures.contains(where: \.failureClass.containsEveryMachine),
      let machines = witness([losses(of: .machine, in: [.machine])], service)
    {
      return machines
    }

    // Every service needs a quorum, and all but etcd need an API server, however they are connected.
    guard [.stated, .assumed].contains(cluster.controlPlaneBasis) else { return nil }
    let nodes = cluster.controlPlaneNodes
    let lostNodes = losses(of: .machine, in: [.machine, .node]).count
    if service != .etcdQuorum, !nodes.isEmpty, nodes.count <= lostNodes {
      return nodes.map { Element(.machine, $0.name) }
    }
    return cluster.etcd.basis == .seen ? nil : witness(failures, .etcdQuorum)
  }
}

extension FailureClass {
  /// Whether every machine is in exactly one failure domain of this type.
  fileprivate var containsEveryMachine: Bool {
    guard case .domain(let level) = self else { return false }
    return DomainType(level).rank != nil
  }
}
