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

  /// Returns an outage that these failures can cause wherever the machines and the etcd members are; `nil`
  /// if none is found. For example, if cp1 is a single point of failure, `1 zone` is not survived: cp1 is
  /// in some zone, even if no file names it.
  func outageInAnyPlacement(within failures: [Requirements.Failures], service: Service)
    -> [Element]?
  {
    func witness(_ losses: Requirements.Failures, _ service: Service) -> [Element]? {
      if case .fails(let witness) = survives([losses], service: service) { witness } else { nil }
    }

    // Any failure that can hit the only server is an outage.
    if isStandaloneServer, let server = cluster.controlPlaneNodes.first {
      let isLost = failures.losses(of: .machine, through: [.machine, .node, .apiServer]).count > 0
      return isLost ? [Element(.machine, server.name)] : nil
    }

    // A lost zone or rack can cost any one machine, and a lost machine any one member.
    return witness(failures.losses(of: .machine, through: [.machine]), service)
      ?? witness(failures.losses(of: .node, through: [.machine, .node]), service)
      ?? witness(
        failures.losses(of: .etcdMember, through: [.machine, .node, .etcdMember]), .etcdQuorum)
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
