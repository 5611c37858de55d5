internal import ClusterModel
internal import Reliability
internal import Syntax

extension Assessment {
  /// Whether the load balancers that were found lower no machine or failure-domain tolerance. More
  /// load balancers could only help, so the verdict then holds even if the list is incomplete.
  var foundBalancersSuffice: Bool {
    if cluster.isEndpointExternal { return true }
    guard model.hasRedundantKnownBalancers else { return false }
    return ([.machine] + cluster.levels.map(FailureClass.domain)).allSatisfy { failureClass in
      guard let row = tolerance(of: .controlPlane, against: failureClass),
        let events = model.elementClass(failureClass)?.events
      else { return true }
      guard let guaranteed = row.figures?.guaranteed else { return false }
      // A load balancer without a failure domain may be in whichever one fails.
      let isPlaced = model.unplaced[failureClass.name] == nil
      let worst = isPlaced ? model : model(suspecting: [failureClass.name])
      guard events.count <= Self.maxQueryElements,
        let diagram = try? DecisionDiagram(
          worst.formulas, root: worst.knownBalancersLost, order: worst.inOrder(events))
      else { return false }
      return row.isUpperBound || diagram.smallestCut().map { $0 > guaranteed } ?? true
    }
  }
}

extension Assessment {
  /// How many of the load balancers that were found can fail, if they share the clients' VIP. More load
  /// balancers could only raise it.
  package var foundBalancerTolerance: Int? {
    guard model.hasRedundantKnownBalancers, let events = model.elementClass(.loadBalancer)?.events,
      events.count <= Self.maxQueryElements,
      let diagram = try? DecisionDiagram(
        model.formulas, root: model.knownBalancersLost, order: model.inOrder(events))
    else { return nil }
    return diagram.smallestCut().map { $0 - 1 }
  }
}

extension SystemModel {
  /// Whether the known load balancers are managed, or share the clients' VIP between several machines.
  fileprivate var hasRedundantKnownBalancers: Bool {
    guard case .balancers(let indices)? = clientPath.knownWorkingBalancers(of: cluster),
      !formulas.isDown(unreachableCondition(.balancers(indices)), failed: [])
    else { return false }
    let known = indices.map { cluster.balancers[$0] }
    if known.allSatisfy({ $0.kind == .cloud && !$0.isGuessed }) { return true }
    let vips = Set(known.map { $0.vip.map { HostName.addressKey($0.value) } })
    let endpoint = cluster.endpoint.map { HostName.addressKey($0.value) }
    guard vips.count == 1, let vip = vips.first ?? nil,
      endpoint == vip || endpoint.flatMap(IPAddress.parse) == nil,
      // The failure of an unplaced kube-vip's node is not in the model.
      known.allSatisfy({ $0.node != nil || $0.kubeVIP == nil && $0.placement == nil })
    else { return false }
    return Set(known.map(\.machineName)).count > 1
  }
}
