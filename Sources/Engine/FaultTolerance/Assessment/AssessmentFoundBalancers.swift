package import ClusterModel
internal import Reliability
internal import Syntax

extension Assessment {
  /// Whether the load balancers that were found lower no machine or failure-domain tolerance. More
  /// load balancers could only help, so the verdict then holds even if the list is incomplete.
  var foundBalancersSuffice: Bool {
    cluster.isEndpointExternal
      || foundBalancersSuffice(against: [.machine] + cluster.levels.map(FailureClass.domain))
  }

  /// The assumption under which clients still reach the API after machine failures, and the number
  /// of machines that can then fail. Either the nodes use local proxies, or the input shows every
  /// load balancer. `nil` if the figures already cover client access, or if neither assumption helps.
  package var assumedClientAccess: (assumption: Assumption, machines: Int)? {
    guard !coversClientAccess, doubtfulHolder == nil,
      let machines = tolerance(against: .machine).proven
    else {
      return nil
    }
    if entryPoint.kind == .nodeLocal { return (.localProxies, machines) }

    // The load balancers may lower the machine tolerance, but not to 0, and no domain tolerance at
    // all.
    guard foundBalancersSuffice(against: cluster.levels.map(FailureClass.domain)),
      let balancerTolerance = knownBalancersTolerance(against: .machine), balancerTolerance > 0
    else { return nil }

    let hostCount = Set(entryPoint.balancers.map(\.machineName)).count
    return (.balancersFound(hostCount), min(machines, balancerTolerance))
  }

  /// Returns whether, for each class, the load balancers that were found survive at least as many failures
  /// as the rest of the control plane.
  private func foundBalancersSuffice(against classes: [FailureClass]) -> Bool {
    guard model.hasRedundantKnownBalancers else { return false }
    return classes.allSatisfy { failureClass in
      guard let row = tolerance(of: .controlPlane, against: failureClass),
        let events = model.elementClass(failureClass)?.events
      else { return true }
      guard let limit = row.tolerance.limit else { return false }

      // A load balancer without a failure domain may be in whichever one fails.
      let isPlaced = model.unplaced[failureClass.name] == nil
      let worst = isPlaced ? model : model(suspecting: [failureClass.name])
      guard events.count <= Self.maxQueryElements,
        let diagram = try? DecisionDiagram(
          worst.formulas, root: worst.knownBalancersLost, order: worst.inOrder(events))
      else { return false }

      // A verdict such as "at most 1 zone" stays true even if the load balancers survive less.
      if row.tolerance.isInDoubt { return true }
      guard let failuresToLoseAll = diagram.smallestCut() else { return true }
      return failuresToLoseAll > limit
    }
  }

  /// How many of the load balancers that were found can fail, if they share the clients' VIP. More load
  /// balancers could only raise it.
  package var foundBalancerTolerance: Int? {
    guard model.hasRedundantKnownBalancers else { return nil }
    let tolerance = knownBalancersTolerance(against: .loadBalancer)
    return tolerance == Int.max ? nil : tolerance
  }

  /// Whether the crash of one proxy cuts clients off, unless there is a load balancer that was not found.
  /// A crash that `check` does not report as a fault does not count.
  package var mayStrandVIP: Bool {
    hasOpenListOfBalancers && foundBalancerTolerance == 0 && rules?.toleratesCrash(self) != true
  }

  /// Returns whether two versions of a cluster both have a list of load balancers that may be
  /// incomplete, and those found now survive at least as many failures as before.
  ///
  /// For example, after growing from 3 nodes to 5, the same 2 load balancers become the weakest
  /// part, but client access tolerates as many failures as before.
  package func hasFoundBalancers(asGoodAs earlier: Assessment) -> Bool {
    guard case .open = model.clientPath, case .open = earlier.model.clientPath,
      model.hasRedundantKnownBalancers, earlier.model.hasRedundantKnownBalancers
    else { return false }

    let classes = [.machine] + earlier.cluster.levels.map(FailureClass.domain)
    return classes.allSatisfy { failureClass in
      guard let old = earlier.knownBalancersTolerance(against: failureClass),
        let new = knownBalancersTolerance(against: failureClass)
      else { return false }
      return new >= old
    }
  }

  /// Returns how many failures of a class leave one of the known load balancers working, if the list
  /// may be incomplete. The result is `Int.max` if any number does, and `nil` if the query is too large.
  func knownBalancersTolerance(against failureClass: FailureClass) -> Int? {
    guard model.knownBalancersLost != .never, let events = model.elementClass(failureClass)?.events
    else { return .max }
    guard events.count <= Self.maxQueryElements,
      let diagram = try? DecisionDiagram(
        model.formulas, root: model.knownBalancersLost, order: model.inOrder(events))
    else { return nil }

    guard let failuresToLoseAll = diagram.smallestCut() else { return .max }
    return failuresToLoseAll - 1
  }
}

extension SystemModel {
  /// Whether the known load balancers work, and are managed or share the clients' VIP.
  fileprivate var hasRedundantKnownBalancers: Bool {
    guard [.managed, .sharedAddress].contains(entryPoint.kind),
      let path = clientPath.knownWorkingBalancers(of: cluster)
    else { return false }
    return !formulas.isDown(unreachableCondition(path), failed: [])
  }
}
