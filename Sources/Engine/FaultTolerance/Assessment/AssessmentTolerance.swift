package import ClusterModel
internal import Reliability

extension Assessment {
  /// Returns the control plane's tolerance for failures of one class, which is unknown if the cluster has
  /// no such class.
  package func tolerance(against failureClass: FailureClass) -> FailureTolerance {
    tolerance(of: .controlPlane, against: failureClass)?.tolerance ?? .unknown
  }

  /// Returns the control plane's tolerance for failures among some elements of one class.
  package func tolerance(among elements: [Element]) -> FailureTolerance {
    guard let failureClass = elements.first?.failureClass,
      let row = tolerance(of: .controlPlane, against: failureClass)
    else { return .unknown }
    return row.tolerance(of: figures(of: .controlPlane, among: elements))
  }

  /// Computes a service's tolerance for failures of one class.
  func findTolerance(of service: Service, against elements: ElementClass) -> ToleranceRow {
    func row(
      _ figures: ToleranceRow.Figures?, reason: String? = nil, isUpperBound: Bool = false
    ) -> ToleranceRow {
      ToleranceRow(
        failureClass: elements.failureClass, total: elements.elements.count, figures: figures,
        reason: reason, isUpperBound: isUpperBound)
    }

    guard status(of: service) == .works else { return row(nil) }

    let missingFact = uncountableReason(of: service, against: elements.failureClass)
    guard case .when(let formula)? = model.failing[service],
      let answer = classTolerance(to: formula, failing: elements.events)
    else {
      var unanswered = row(nil, reason: missingFact ?? Self.budgetReason)
      unanswered.exceedsBudget = missingFact == nil
      return unanswered
    }

    // A missing fact normally leaves the row without figures. This overload makes one exception: a
    // machine that `answer` shows to be a single point of failure.
    if let reason = uncountableReason(of: service, against: elements.failureClass, answer) {
      return row(nil, reason: reason)
    }

    let figures = answer.figures(of: elements.elements.count) { elements.elements(of: $0) }
    let isUpperBound =
      missingFact != nil || couldBeLess(than: figures, of: service, against: elements)
    return row(figures, isUpperBound: isUpperBound)
  }

  /// Returns whether the figures for a failure-domain type, such as zones, could be lower once
  /// every machine's zone is known. They are compared with the worst case, in which each machine
  /// without a zone is in one that fails. If that cannot be computed, the result is `true`.
  private func couldBeLess(
    than figures: ToleranceRow.Figures, of service: Service, against elements: ElementClass
  ) -> Bool {
    guard model.unplaced[elements.failureClass.name] != nil else { return false }
    guard let diagram = worstCaseDiagram(of: service, against: elements) else { return true }

    let guaranteed = diagram.smallestCut().map { cutSize in cutSize - 1 } ?? elements.elements.count
    if guaranteed < figures.guaranteed { return true }

    let bestCase = diagram.largestSurvived() ?? 0
    return bestCase < figures.bestCase
  }

  /// Returns how many of `elements` can still fail after `others` have failed. The result is `nil`
  /// if the service is already down or unknown, or if those elements cannot take it down.
  package func left(
    of service: Service, among elements: [Element], afterFailing others: [Element]
  ) -> Int? {
    guard status(of: service) == .works, let failureClass = elements.first?.failureClass,
      uncountableReason(of: service, against: failureClass) == nil,
      case .when(let formula)? = model.failing[service]
    else { return nil }

    let failed = events(of: others)
    let events = Set(elements.compactMap { eventsByElement[$0] }).subtracting(failed)
    guard
      let diagram = try? DecisionDiagram(
        model.formulas, root: formula, order: model.inOrder(events), failed: failed),
      !diagram.isAlwaysDown
    else { return nil }

    guard let failuresToOutage = diagram.smallestCut() else { return nil }
    return failuresToOutage - 1
  }

  /// Returns a service's tolerance for failures among some elements of one class, or `nil` if the
  /// service is down or its status is unknown.
  package func figures(of service: Service, among elements: [Element]) -> ToleranceRow.Figures? {
    status(of: service) == .works ? bestCaseFigures(of: service, among: elements) : nil
  }

  /// Returns the same figures even if the service's status is unknown. They then prove only its outages.
  func bestCaseFigures(of service: Service, among elements: [Element]) -> ToleranceRow.Figures? {
    guard status(of: service) != .down, let failureClass = elements.first?.failureClass,
      let answer = classTolerance(
        to: model.downCondition(of: service), failing: elements.compactMap { eventsByElement[$0] }),
      uncountableReason(of: service, against: failureClass, answer) == nil
    else { return nil }

    return answer.figures(of: elements.count) { cut in
      elements.filter { eventsByElement[$0].map(cut.contains) ?? false }
    }
  }
}

extension ClassTolerance {
  /// Returns the figures for `total` elements. `elementsOfCut` maps base events to elements.
  fileprivate func figures(
    of total: Int, elementsOfCut: (Set<Int>) -> [Element]
  ) -> ToleranceRow.Figures {
    guard let weakestCut, let bestCase else {
      // Without a cut set, even the loss of every element is survived.
      return .init(guaranteed: total, bestCase: total, weakestCut: nil, cuts: "0")
    }
    return .init(
      guaranteed: weakestCut.count - 1, bestCase: bestCase,
      weakestCut: elementsOfCut(Set(weakestCut)),
      cuts: cuts)
  }
}
