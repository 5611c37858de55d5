package import ClusterModel

/// The result of a failure, its reason, and what is left. A service that is down already stays down.
package struct FailureEffect: Hashable, Sendable {
  /// The change that the failure makes, from best to worst.
  package enum Result: Comparable, Sendable {
    case up
    /// The services stay up, but a load balancer keeps sending requests to a failed API server.
    case degraded
    case unknown
    case down
  }

  /// The services that users of the cluster notice.
  package static let services: [Service] = [
    .apiWrite, .nodeHeartbeats, .scheduling, .reconciliation,
  ]

  /// The worst change to a service that was not down before.
  package fileprivate(set) var result: Result
  /// The outcome of each of the `services`, and of etcd's quorum.
  package let outcomes: [Service: MatrixOutcome]
  /// The reasons for an outage or for an unknown result.
  package fileprivate(set) var causes: [FailureCause] = []
  /// The tiers that lack an instance. It is empty after an outage, and for several scenarios.
  package internal(set) var left: [Remainder] = []
  /// For a cut link, the sides that can keep quorum.
  package fileprivate(set) var sides: [Element] = []

  /// The `services` that are down in at least one scenario, including those that were down before.
  package var lostServices: [Service] {
    Self.services.filter { outcomes[$0]?.needsHighlight == true }
  }
}

extension Assessment {
  /// Returns the effect of a failure, or `nil` if the cluster has nothing that it names.
  package func effect(of failure: ReviewedFailure) -> FailureEffect? {
    switch failure {
    case .nothing: return effect(ofLosing: [])
    case .any(let count, let kind): return effect(ofAny: count, kind)
    case .each, .other, .restart:
      return effect(ofOneOf: choices(for: failure).flatMap(\.among).map { [$0] })
    case .pair(let firsts, let seconds):
      return effect(ofOneOf: MachineMap(self).pairs(firsts, seconds))
    case .link(let one, let other): return effect(ofCutBetween: one, other)
    case .together(let failures):
      let witness: [Element]? =
        if case .fails(let own) = survives(failures, service: .controlPlane) { own } else { nil }
      return effect(witness: witness) { MatrixOutcome(survives(failures, service: $0)) }
    }
  }

  /// Returns the effect of one scenario, in which all of these elements fail.
  package func effect(ofLosing elements: [Element]) -> FailureEffect {
    let state = ScenarioState(model, failed: events(of: elements))
    let worst = possiblyFailedElements(withFailing: elements)?.remaining
    var effect = effect(witness: nil) {
      MatrixOutcome(state.status(of: $0), worst: worst?.status(of: $0))
    }

    switch effect.result {
    case .down: effect.causes = state.outageCauses
    case .unknown:
      effect.causes = [state.doubt ?? placementDoubt(afterFailing: elements)]
      // If the input covers only etcd, its count is all that is known.
      if isPartial { effect.left = state.remainders(atWorst: worst).filter(\.isOfEtcd) }
    case .up, .degraded:
      effect.left = state.remainders(atWorst: worst)
      if !state.misrouting(of: .apiWrite).isEmpty { effect.result = .degraded }
    }
    return effect
  }

  /// Returns the worst effect among the scenarios, with the causes that the worst ones share.
  private func effect(ofOneOf scenarios: [[Element]]) -> FailureEffect? {
    let effects = scenarios.map(effect(ofLosing:))
    guard let result = effects.map(\.result).max() else { return nil }

    let worst = effects.filter { $0.result == result }
    var combined = effect(witness: nil) { service in
      MatrixOutcome(ofAll: effects.compactMap { $0.outcomes[service] })
    }
    combined.result = result
    combined.causes = worst[0].causes.filter { cause in
      worst.allSatisfy { $0.causes.contains(where: cause.isSameFault) }
    }
    return combined
  }

  private func effect(ofAny count: Int, _ kind: ReviewGroup.Kind) -> FailureEffect? {
    let elements = elements(ofKind: kind)
    if elements.isEmpty { return nil }

    // The figures count on load balancers that were not found, and only the scenario says so.
    let isAllFound = kind == .balancer && count == elements.count && !entryPoint.isComplete
    if isAllFound { return effect(ofLosing: elements) }

    let known =
      bestCaseFigures(of: .controlPlane, among: elements)
    let cut = known?.weakestCut
    let mayLoseBalancers = count > provenBalancerTolerance(against: kind)
    var effect = effect(witness: cut.flatMap { $0.count <= count ? $0 : nil }) { service in
      guard status(of: service).reason == nil else {
        return MatrixOutcome(
          bestCaseFigures(of: service, among: elements), after: count, isInDoubt: true)
      }
      let row = kind.failureClass.flatMap { tolerance(of: service, against: $0) }
      return MatrixOutcome(
        kind.failureClass == nil ? figures(of: service, among: elements) : row?.figures,
        after: count,
        isInDoubt: row?.tolerance.isInDoubt == true || mayLoseBalancers && service == .apiWrite)
    }
    if let cut, cut.count < count {
      // The weakest cut may have a cause of its own, which other combinations do not share.
      let others = elements.filter { !cut.contains($0) } + cut
      let causes = self.effect(ofLosing: Array(others.prefix(count))).causes
      if let cause = causes.first { effect.causes = [cause] }
    }
    if effect.result == .up, !misrouting(of: .apiWrite, afterFailingAnyOf: elements).isEmpty {
      effect.result = .degraded
    }
    return effect
  }

  /// Returns how many failures of a kind are certain to leave a known load balancer. The tolerance
  /// itself also counts on load balancers that were not found.
  func provenBalancerTolerance(against kind: ReviewGroup.Kind) -> Int {
    if case .domain(let level) = kind, !unplaced(at: level).isEmpty, !coversClientAccess,
      !cluster.balancers.isEmpty
    {
      return 0
    }
    return knownBalancersTolerance(against: kind.failureClass ?? .node) ?? 0
  }

  private func effect(ofCutBetween one: Element, _ other: Element) -> FailureEffect? {
    guard event(of: one) != nil, event(of: other) != nil else { return nil }
    // The side of one domain is the cluster without the other.
    let sides = [(one, afterFailing([other])), (other, afterFailing([one]))].filter {
      $1[.etcdQuorum] != .down
    }
    var effect = effect(witness: sides.isEmpty ? [one] : nil) { service in
      MatrixOutcome(ofAll: sides.map { MatrixOutcome($1[service]) })
    }
    effect.sides = sides.map(\.0)
    return effect
  }

  /// Returns the effect with these outcomes. `witness` is one of many scenarios that cause an outage, so
  /// only its main cause is kept.
  private func effect(witness: [Element]?, _ outcome: (Service) -> MatrixOutcome) -> FailureEffect {
    let outcomes = Dictionary(
      uniqueKeysWithValues: (FailureEffect.services + [.etcdQuorum]).map {
        ($0, excludedServices.contains($0) ? .down : outcome($0))
      })

    let working = workingServices.compactMap { outcomes[$0] }
    let result: FailureEffect.Result =
      if working.contains(where: \.needsHighlight) {
        .down
      } else if working.allSatisfy({ $0 == .works }) {
        .up
      } else {
        .unknown
      }
    let causes = witness.map { ScenarioState(model, failed: events(of: $0)).outageCauses } ?? []
    return FailureEffect(result: result, outcomes: outcomes, causes: Array(causes.prefix(1)))
  }
}

extension MatrixOutcome {
  /// Creates the outcome of several scenarios, any one of which may happen.
  fileprivate init(ofAll outcomes: [MatrixOutcome]) {
    let worst = outcomes.max { $0.rawValue < $1.rawValue } ?? .down
    self = worst == .down && outcomes.contains { $0 != .down } ? .mayFail : worst
  }
}
