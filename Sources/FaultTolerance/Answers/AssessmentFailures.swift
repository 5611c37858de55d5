package import ClusterModel
internal import Reliability
internal import Syntax

extension Assessment {
  /// The result of checking a service against a set of failures.
  package enum Survival: Sendable, Hashable {
    case survives
    /// The service fails. `witness` is a minimal example, and is empty if it is already down.
    case fails(witness: [Element])
    case unknown(String)
  }

  /// Returns the status of each service after the elements fail. Unknown elements are ignored.
  package func afterFailing(_ elements: [Element]) -> [Service: ServiceStatus] {
    let state = ScenarioState(model, failed: events(of: elements))
    return Dictionary(uniqueKeysWithValues: Service.allCases.map { ($0, state.status(of: $0)) })
  }

  /// Returns whether a service survives every combination of these simultaneous failures. A witness
  /// has minimal size, and follows the order of `failures`.
  package func survives(_ failures: [Requirements.Failures], service: Service) -> Survival {
    switch status(of: service) {
    case .down: return .fails(witness: [])
    case .unknown(let reason): return .unknown(reason)
    case .works: break
    }
    guard let witness = witness(failures, service, in: model) else {
      return .unknown(Self.budgetReason)
    }
    if !witness.isEmpty { return .fails(witness: witness) }
    for failure in failures {
      if let reason = missing(failure.failureClass, for: service) { return .unknown(reason) }
    }
    if model.unplaced.isEmpty { return .survives }
    let classes = failures.compactMap { model.elementClass($0.failureClass) }
    let levels = Set(classes.map(\.failureClass.name)).intersection(model.unplaced.keys)
    if !levels.isEmpty {
      guard let worst = self.witness(failures, service, in: model(suspecting: levels)),
        worst.isEmpty
      else { return .unknown(reason(unplacedAt: levels)) }
    }
    return .survives
  }

  /// Returns whether a service survives these failures while any one node is drained.
  package func duringMaintenance(
    _ failures: [Requirements.Failures], service: Service
  ) -> Survival {
    survives(failures.withDrainedNode, service: service)
  }

  /// Returns whether these failures can take down every load balancer of a list that may be incomplete.
  func canLoseFoundBalancers(to failures: [Requirements.Failures]) -> Bool {
    guard hasOpenListOfBalancers else { return false }
    return witness(failures, causing: model.knownBalancersLost, in: model)?.isEmpty != true
  }

  /// Returns whether a service survives these failures even if the named nodes do not exist.
  func survives(_ failures: [Requirements.Failures], service: Service, without names: [String])
    -> Bool
  {
    let gone = zip(cluster.nodes, model.inventory.nodes).filter { names.contains($0.0.name) }
    let worst = SystemModel(cluster, gone: Set(gone.map { model.events[$0.1] }))
    return worst.status(of: service, in: worst.initialStates) == .works
      && witness(failures, service, in: worst)?.isEmpty == true
  }

  /// Returns the missing placement, if all load balancers of such a list may be in the lost failure domains.
  func unplacedFoundBalancersReason(for failures: [Requirements.Failures]) -> String? {
    let levels = Set(failures.map(\.className)).intersection(model.unplaced.keys)
    guard hasOpenListOfBalancers, !levels.isEmpty else { return nil }

    let worst = model(suspecting: levels)
    let isSurvived =
      witness(failures, causing: worst.knownBalancersLost, in: worst)?.isEmpty == true
    return isSurvived ? nil : reason(unplacedAt: levels)
  }

  /// Whether some working load balancers are known, and there may be others.
  var hasOpenListOfBalancers: Bool {
    guard case .open = model.clientPath else { return false }
    return !cluster.isEndpointExternal && model.knownBalancersLost != .never
  }

  /// Returns a smallest set of failures that takes the service down. The result is empty if there
  /// is none, and `nil` if the search exceeds the budget.
  private func witness(
    _ failures: [Requirements.Failures], _ service: Service, in model: SystemModel
  ) -> [Element]? {
    guard case .when(let formula)? = model.failing[service] else { return nil }
    return witness(failures, causing: formula, in: model)
  }

  private func witness(
    _ failures: [Requirements.Failures], causing formula: Formula, in model: SystemModel
  ) -> [Element]? {
    let limits = FailureLimits(failures, in: model)
    func search() -> [Int]? {
      guard limits.events.count <= Self.maxQueryElements else { return nil }
      do {
        let diagram = try DecisionDiagram(
          model.formulas, root: formula, order: model.inOrder(limits.events))
        return try diagram.smallestJointCut(
          limits: limits.limits(inOrderOf: model.classes.map(\.failureClass)),
          inOrder: limits.ranking) ?? []
      } catch {
        return nil
      }
    }
    let cut =
      model.sharedAnswers.map { $0.witness(of: formula, within: limits, compute: search) }
      ?? search()
    return cut.map { $0.isEmpty ? [] : elements(of: $0, failures) }
  }

  /// Returns the elements of a cut set, each under the first requested class that contains it.
  private func elements(of stop: [Int], _ failures: [Requirements.Failures]) -> [Element] {
    var left = Set(stop)
    return failures.compactMap { model.elementClass($0.failureClass) }.flatMap { elements in
      defer { left.subtract(elements.events) }
      return elements.elements(of: left)
    }
  }

  private func missing(_ failureClass: FailureClass, for service: Service) -> String? {
    if let reason = uncountableReason(of: service, against: failureClass) { return reason }
    guard model.elementClass(failureClass) == nil else { return nil }
    switch failureClass {
    case .loadBalancer: return cluster.balancers.isEmpty ? "no load balancer was found" : nil
    case .domain(let level): return "no machine has its \(DomainType(level).noun) set"
    default: return nil
    }
  }

  private func reason(unplacedAt levels: Set<String>) -> String {
    let level = cluster.levels.first(where: levels.contains) ?? ""
    let names = (model.unplaced[level] ?? []).map(\.element.name)
    let subject = names.isEmpty ? "a machine" : Words.few(names)
    return "\(subject) \(names.count > 1 ? "have" : "has") no \(DomainType(level).noun)"
  }
}

extension [Requirements.Failures] {
  /// The failures with one more node, which is down for maintenance.
  var withDrainedNode: Self {
    let nodes = filter { $0.failureClass == .node }.reduce(1) {
      $0 + Swift.min($1.count, 1_000_000)
    }
    return [.init(className: FailureClass.node.name, count: nodes)]
      + filter { $0.failureClass != .node }
  }
}
