internal import ClusterModel
internal import Syntax

/// The verdicts that hold although the input lacks some facts.
extension Assessment {
  /// Whether the only server found keeps its state in a local file, so that no other can join it.
  package var isStandaloneServer: Bool {
    let acceptsNoOtherServer = cluster.stated.start != nil
    guard acceptsNoOtherServer, cluster.etcd.members.isEmpty else { return false }
    guard cluster.isControlPlaneComplete else { return cluster.controlPlaneNodes.count == 1 }

    // A node count from the user does not change what the only file shows.
    return cluster.controlPlaneBasis == .assumed && cluster.files.count == 1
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

    if isStandaloneServer, let server = cluster.controlPlaneNodes.first {
      let isLost = failures.losses(of: .machine, through: [.machine, .node, .apiServer]).count > 0
      return isLost ? [Element(.machine, server.name)] : nil
    }

    if isEtcdOnly {
      let members = failures.losses(of: .etcdMember, through: [.machine, .node, .etcdMember])
      return witness(failures, .etcdQuorum) ?? witness([members], .etcdQuorum)
    }

    if failures.contains(where: \.failureClass.containsEveryMachine) {
      let machines = failures.losses(of: .machine, through: [.machine])
      if let outage = witness([machines], service) { return outage }
    }

    // Every service needs a quorum, and all but etcd need an API server, however they are connected.
    guard [.stated, .assumed].contains(cluster.controlPlaneBasis) else { return nil }
    let nodes = cluster.controlPlaneNodes
    let lostNodes = failures.losses(of: .machine, through: [.machine, .node]).count
    if service != .etcdQuorum, !nodes.isEmpty, nodes.count <= lostNodes {
      return nodes.map { Element(.machine, $0.name) }
    }

    // If no file states the member count, there may be more members than were found.
    return cluster.etcd.basis == .seen ? nil : witness(failures, .etcdQuorum)
  }
}

extension [Requirements.Failures] {
  /// Returns how many elements of a class these failures can take down, wherever the elements are. Each
  /// failure of one of the `causes` counts as one, and so does each lost zone, rack or the like. For
  /// example, `1 zone + 1 machine` can take down any 2 machines.
  fileprivate func losses(
    of failureClass: FailureClass, through causes: [FailureClass]
  ) -> Requirements.Failures {
    let relevant = filter {
      causes.contains($0.failureClass) || $0.failureClass.containsEveryMachine
    }
    return Requirements.Failures(className: failureClass.name, count: relevant.totalCount)
  }
}

extension FailureClass {
  /// Whether every machine is in exactly one failure domain of this type.
  fileprivate var containsEveryMachine: Bool {
    guard case .domain(let level) = self else { return false }
    return DomainType(level).rank != nil
  }
}
