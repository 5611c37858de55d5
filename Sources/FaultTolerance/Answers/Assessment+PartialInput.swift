internal import ClusterModel
internal import Syntax

/// The verdicts that hold although the input lacks some facts.
extension Assessment {
  /// Whether the only server found keeps its state in a local file, so that no other can join it.
  package var isStandaloneServer: Bool {
    let acceptsNoOtherServer = cluster.stated.start != nil
    guard acceptsNoOtherServer, cluster.etcd.members.isEmpty else { return false }
    guard cluster.isControlPlaneComplete else { return cluster.controlPlaneNodes.count == 1 }

    // The user may supply a count, as with `--control-planes 3`. If there is only one file, it
    // still describes a server that no other can join.
    return cluster.controlPlaneBasis == .assumed && cluster.files.count == 1
  }

  /// Whether the input describes etcd and no other part of the control plane.
  package var isEtcdOnly: Bool {
    !cluster.isControlPlaneComplete && cluster.controlPlaneNodes.isEmpty
      && !cluster.hasSupposed && !cluster.etcd.members.isEmpty
  }

  /// Returns elements that these failures can take down, and whose loss stops the service whatever
  /// the missing facts are; `nil` if none are found. For example, if cp1 is a single point of
  /// failure, `1 zone` is not survived: cp1 is in some zone, even if no file names it.
  func certainOutage(within failures: [Requirements.Failures], service: Service) -> [Element]? {
    func witness(_ failures: [Requirements.Failures], _ service: Service) -> [Element]? {
      if case .fails(let witness) = survives(failures, service: service) { witness } else { nil }
    }

    // Any failure that can hit the only server is an outage.
    if isStandaloneServer, let server = cluster.controlPlaneNodes.first {
      let isLost = failures.losses(of: .machine, through: [.machine, .node, .apiServer]).count > 0
      return isLost ? [Element(.machine, server.name)] : nil
    }

    // Only quorum can be checked. Wherever the members run, each lost machine or zone can cost one.
    if isEtcdOnly {
      let members = failures.losses(of: .etcdMember, through: [.machine, .node, .etcdMember])
      return witness(failures, .etcdQuorum) ?? witness([members], .etcdQuorum)
    }

    // Losing a zone or rack is at least as bad as losing one machine in it.
    if failures.contains(where: \.failureClass.containsEveryMachine) {
      let machines = failures.losses(of: .machine, through: [.machine])
      if let outage = witness([machines], service) { return outage }
    }

    // With a known node count, two outages remain certain. The first is the loss of every
    // control-plane node, because all services but etcd need an API server.
    guard [.stated, .assumed].contains(cluster.controlPlaneBasis) else { return nil }
    let nodes = cluster.controlPlaneNodes
    let lostNodes = failures.losses(of: .machine, through: [.machine, .node]).count
    if service != .etcdQuorum, !nodes.isEmpty, nodes.count <= lostNodes {
      return nodes.map { Element(.machine, $0.name) }
    }

    // The second is the loss of quorum, which every service needs. But if no file states the member
    // count, there may be more members than were found.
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
