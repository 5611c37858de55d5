package import ClusterModel

/// The state of one component across all machines, regardless of faults in other components.
package struct ComponentState: Sendable {
  /// The reason why a component is down.
  package enum Fault: Sendable {
    case willNotStart, notRunning, noQuorum, rejectsWrites, cannotReachEtcd, noRouteToAPI
    case lostDependency(Dependency)
  }

  /// The number of running instances that can fail.
  package enum Tolerance: Sendable {
    case exact(Int)
    /// Missing facts could lower the number.
    case atMost(Int)
    /// The number covers the load balancers that were found. There may be others.
    case amongFound(Int)
    case unknown
    case down(Fault)
  }

  /// The number of instances, without etcd learners.
  package let total: Int
  /// The number of instances that are up.
  package let up: Int
  package let tolerance: Tolerance
  /// Whether there is an instance whose loss is survived, so that a failover can happen.
  package let canFailOver: Bool
  /// The number of instances that would be enough if any would do: a quorum, or one.
  package let minimum: Int

  /// Whether fewer instances can fail than that suggests, as when an API server lists one etcd member.
  package var needsParticularInstances: Bool {
    if case .exact(let spare) = tolerance { up - spare > minimum } else { false }
  }
}

extension Assessment {
  /// The cluster as it is now, without the machines and components that have failed. Its
  /// `Service.controlPlane` covers only the services that are not down, so one fault does not hide
  /// the tolerance of the rest.
  package var ofWorkingServices: Assessment {
    let current = cluster.failures.isEmpty ? self : now ?? self
    let down = model.includedServices.filter { current.status(of: $0) == .down }
    return down.isEmpty ? current : Assessment(cluster, without: current.gone, excluding: down)
  }

  /// The services of the cluster that are not excluded.
  package var workingServices: [Service] {
    model.includedServices.filter { $0 != .etcdQuorum || cluster.datastoreName == nil }
  }

  /// Returns the state of a component. `working` must be this assessment's `ofWorkingServices`.
  package func state(of component: FailureClass, in working: Assessment) -> ComponentState {
    let scenario = ScenarioState(working.model, failed: [])
    let learners = cluster.etcdClusters.flatMap(\.members).count(where: \.isLearner)
    let total = elements(of: component).count - (component == .etcdMember ? learners : 0)
    let counted = cluster.etcdClusters.filter { !$0.voters.isEmpty }
    let needed = max(1, counted.map(cluster.membersNeeded).reduce(0, +))
    let up = scenario.runningCount(of: component)
    func state(_ tolerance: ComponentState.Tolerance, canFailOver: Bool = true) -> ComponentState {
      ComponentState(
        total: total, up: up, tolerance: tolerance, canFailOver: canFailOver,
        minimum: component == .etcdMember ? needed : 1)
    }
    if let fault = scenario.fault(of: component) { return state(.down(fault), canFailOver: false) }
    if component == .loadBalancer, !entryPoint.isComplete {
      let spare = working.foundBalancerTolerance ?? 0
      return state(spare > 0 ? .amongFound(spare) : .unknown)
    }
    // If another component stops this one's service, the figure holds for the repaired cluster.
    let isBlocked = working.excludedServices.contains(component.service)
    let sources = isBlocked ? [working, onceStarted ?? self] : [working]
    let rows = sources.compactMap { $0.tolerance(of: .controlPlane, against: component) }
    let figures = rows.compactMap(\.figures)
    let isKnown = sources.allSatisfy { $0.status(of: .controlPlane).reason == nil }
    guard isKnown, rows.allSatisfy({ $0.reason == nil }) else { return state(.unknown) }
    let limits = rows.filter { $0.figures?.weakestCut != nil }.compactMap(\.tolerance.limit)
    let spare = limits.reduce(isBlocked ? max(0, up - 1) : up, min)
    return state(
      rows.contains(where: \.tolerance.isInDoubt) ? .atMost(spare) : .exact(spare),
      canFailOver: spare > 0 || up > 1 && figures.allSatisfy { $0.bestCase > 0 })
  }

  /// Returns the state of each etcd cluster that has voting members, the main one first.
  package func etcdStates(in working: Assessment) -> [(etcd: EtcdCluster, state: ComponentState)] {
    let whole = state(of: .etcdMember, in: working)
    let stores = cluster.etcdClusters.enumerated().filter { !$1.voters.isEmpty }
    guard stores.count > 1 else { return [(cluster.etcd, whole)] }

    let scenario = ScenarioState(working.model, failed: [])
    let spares = stores.map { scenario.votersUp(of: $0).count - cluster.membersNeeded(in: $1) }
    return zip(stores, spares).map { store, spare in
      let (position, etcd) = store
      let needed = cluster.membersNeeded(in: etcd)
      let tolerance: ComponentState.Tolerance =
        switch whole.tolerance {
        case _ where !etcd.isComplete: .unknown
        case .down where spare < 0: whole.tolerance
        case _ where spare < 0: .down(.noQuorum)
        // A limit that no quorum explains comes from the members that the API servers list.
        case .exact(let count) where position == 0 && spares.allSatisfy { $0 > count }:
          .exact(count)
        default: .exact(spare)
        }
      let state = ComponentState(
        total: etcd.voters.count, up: spare + needed, tolerance: tolerance,
        canFailOver: spare > 0, minimum: needed)
      return (etcd, state)
    }
  }
}

extension FailureClass {
  /// The service that a component provides.
  fileprivate var service: Service {
    switch self {
    case .etcdMember: .etcdQuorum
    case .controllerManager: .reconciliation
    case .scheduler: .scheduling
    default: .apiWrite
    }
  }
}

extension ScenarioState {
  private var isEtcdUp: Bool {
    requiredEtcdClusters(of: .apiWrite).allSatisfy { position in
      position == 0
        ? status(of: .etcdQuorum) != .down
        : !hasLostQuorum(of: position)
    }
  }

  private var listeningCount: Int { cluster.apiServers.indices.count(where: isListening) }

  fileprivate func runningCount(of component: FailureClass) -> Int {
    switch component {
    case .etcdMember: return cluster.etcdClusters.indices.flatMap(votersUp).count
    case .apiServer:
      // An API server without a working member is down, unless all of etcd is to blame.
      let areEndpointsKnown = model.status(of: .apiWrite, in: states).reason == nil
      return isEtcdUp && areEndpointsKnown ? serving.count : listeningCount
    case .controllerManager: return cluster.controllerManagers.count { isUp($0, component) }
    case .scheduler: return cluster.schedulers.count { isUp($0, component) }
    default:
      let running = cluster.balancers.indices.filter {
        isUp(balancer: $0) && !cluster.balancers[$0].isRefused
      }
      return Set(running.compactMap { model.inventory.balancers[$0] }).count
    }
  }

  /// Returns the reason why a component itself is down, or `nil` if it is not.
  fileprivate func fault(of component: FailureClass) -> ComponentState.Fault? {
    let isDown = component == .etcdMember ? !isEtcdUp : runningCount(of: component) == 0
    guard isDown else { return component == .loadBalancer && isRoutingBroken ? .noRouteToAPI : nil }
    if failsToStart(component) { return .willNotStart }
    if let lost = dependencies(stopping: component.service).first { return .lostDependency(lost) }
    switch component {
    case .etcdMember: return cluster.refusal == nil ? .noQuorum : .rejectsWrites
    case .apiServer: return listeningCount > 0 ? .cannotReachEtcd : .notRunning
    default: return .notRunning
    }
  }

  /// Whether the load balancers keep clients from API servers that would serve them.
  private var isRoutingBroken: Bool {
    guard case .balancers = model.clientPath else { return false }
    return status(of: .apiWrite) == .down && isEtcdUp && dependencies(stopping: .apiWrite).isEmpty
      && !serving.allSatisfy(cluster.serversRejectedByClients.contains)
  }

  private func failsToStart(_ component: FailureClass) -> Bool {
    Component.allCases.first { $0.failureClass == component }.map(cluster.failsToStart)
      ?? cluster.balancers.allSatisfy(\.isRefused)
  }
}

extension Cluster {
  /// Returns whether a component fails to start on every machine.
  package func failsToStart(_ component: Component) -> Bool {
    refused.contains { $0.component == component }
      && !invocations(of: component).contains { starts($0) }
  }
}

extension Cluster {
  /// The components that have several replicas, of which at least one runs without leader election.
  package var componentsWithoutElection: [Component] {
    Component.electing.filter { component in
      let replicas = component == .scheduler ? schedulers : controllerManagers
      let configured = replicas.map(\.invocation).filter {
        $0.flag(LeaderElection.electFlag) != nil
      }
      return replicas.count > 1 && configured.contains { LeaderElection($0).elect.value == false }
    }
  }
}
