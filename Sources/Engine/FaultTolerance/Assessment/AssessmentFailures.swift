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
    let status = status(of: service)
    if status == .down { return .fails(witness: []) }

    // An outage among the known elements is certain, even if other facts are missing.
    guard let witness = witness(failures, service, in: model) else {
      return .unknown(status.reason ?? Self.budgetReason)
    }
    if !witness.isEmpty { return .fails(witness: witness) }
    if let reason = status.reason { return .unknown(reason) }

    for failure in failures {
      if let reason = unknownReason(of: service, against: failure.failureClass) {
        return .unknown(reason)
      }
    }
    if model.unplaced.isEmpty { return .survives }

    // A machine without a failure domain may be in the one that fails, so that case must be survived too.
    let classes = failures.compactMap { model.elementClass($0.failureClass) }
    let levels = Set(classes.map(\.failureClass.name)).intersection(model.unplaced.keys)
    if levels.isEmpty { return .survives }

    let worstCaseWitness = self.witness(failures, service, in: model(suspecting: levels))
    let survivesWorstCase = worstCaseWitness?.isEmpty == true
    return survivesWorstCase ? .survives : .unknown(reason(unplacedAt: levels))
  }

  /// Returns whether these failures can take down every load balancer of a list that may be incomplete.
  func canLoseFoundBalancers(to failures: [Requirements.Failures]) -> Bool {
    // A search that exceeds the budget proves no survival, so it counts as a loss.
    guard hasOpenListOfBalancers else { return false }
    let isSurvived =
      witness(failures, causing: model.knownBalancersLost, in: model)?.isEmpty == true
    return !isSurvived
  }

  /// Returns whether a service survives these failures even if the named nodes do not exist.
  func survives(_ failures: [Requirements.Failures], service: Service, without names: [String])
    -> Bool
  {
    var gone: Set<Element> = []
    for (node, event) in zip(cluster.nodes, model.inventory.nodes) where names.contains(node.name) {
      gone.insert(model.events[event])
    }

    let worst = SystemModel(cluster, gone: gone)
    return worst.status(of: service, in: worst.initialStates) == .works
      && witness(failures, service, in: worst)?.isEmpty == true
  }

  /// Returns a reason such as "lb-1 has no zone", if the list of load balancers may be incomplete
  /// and all that were found may be in the lost failure domains. For example, lb-1 may share a zone
  /// with lb-2, so `1 zone` is not proven.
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

  /// Returns a smallest set of failures that certainly takes the service down. The result is empty if
  /// there is none, and `nil` if the search exceeds the budget.
  private func witness(
    _ failures: [Requirements.Failures], _ service: Service, in model: SystemModel
  ) -> [Element]? {
    witness(failures, causing: model.downCondition(of: service), in: model)
  }

  /// Returns a smallest set of failures that makes a formula true. The result is empty if there is none,
  /// and `nil` if the search exceeds the budget.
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
      if let sharedAnswers = model.sharedAnswers {
        sharedAnswers.witness(of: formula, within: limits, compute: search)
      } else {
        search()
      }
    guard let cut else { return nil }
    return cut.isEmpty ? [] : elements(of: cut, failures)
  }

  /// Returns the elements of a cut set, each under the first class in `failures` that contains it.
  /// For example, the same event is `node:cp1` for `1 node`, but `machine:cp1` for `1 machine`.
  private func elements(of cut: [Int], _ failures: [Requirements.Failures]) -> [Element] {
    var remainingEvents = Set(cut)
    var elements: [Element] = []
    for failure in failures {
      guard let elementClass = model.elementClass(failure.failureClass) else { continue }
      elements += elementClass.elements(of: remainingEvents)
      remainingEvents.subtract(elementClass.events)
    }
    return elements
  }

  /// Returns the missing fact that keeps failures of a class from being evaluated, if there is one.
  private func unknownReason(of service: Service, against failureClass: FailureClass) -> String? {
    if let reason = uncountableReason(of: service, against: failureClass) { return reason }
    guard model.elementClass(failureClass) == nil else { return nil }

    // The cluster has no element of this class. For these two classes, the input may just omit them.
    switch failureClass {
    case .loadBalancer: return cluster.balancers.isEmpty ? "no load balancer was found" : nil
    case .domain(let level): return "no machine has its \(DomainType(level).noun) set"
    default: return nil
    }
  }

  /// Returns a clause such as "cp1 and cp2 have no zone" for the first of these failure-domain types.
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
    let nodeCount = filter { $0.failureClass == .node }.totalCount
    let otherFailures = filter { $0.failureClass != .node }
    return [.init(className: FailureClass.node.name, count: nodeCount + 1)] + otherFailures
  }

  /// The sum of the counts. Each is capped, so that the sum cannot overflow.
  var totalCount: Int {
    reduce(0) { total, failure in total + Swift.min(failure.count, 1_000_000) }
  }
}
