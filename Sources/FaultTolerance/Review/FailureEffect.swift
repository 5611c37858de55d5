package import ClusterModel
internal import Syntax

/// The effect of a `ReviewedFailure` on the services. One that is down already stays down.
package struct FailureEffect: Sendable {
  /// The services that users of the cluster notice.
  package static let services: [Service] = [
    .apiWrite, .nodeHeartbeats, .scheduling, .reconciliation,
  ]

  package let outcomes: [Service: MatrixOutcome]
  /// The state after one combination of the failures that causes a new outage.
  package fileprivate(set) var outage: Aftermath?
  /// The dependency whose loss causes that outage.
  package fileprivate(set) var dependency: Dependency?
  /// Whether a load balancer keeps sending requests to a failed API server.
  package fileprivate(set) var isDegraded = false
  /// For a cut link, the sides that can keep quorum.
  package fileprivate(set) var sides: [Element] = []
}

extension Assessment {
  /// Returns the effect of a failure, or `nil` if the cluster has nothing that it names.
  package func effect(of failure: ReviewedFailure) -> FailureEffect? {
    let working = gone.isEmpty && excludedServices.isEmpty ? ofWorkingServices : self
    guard working.workingServices.contains(where: FailureEffect.services.contains) else {
      return working.effect(witness: nil) { _ in .down }
    }
    return working.effectOnWorkingServices(of: failure)
  }

  private func effectOnWorkingServices(of failure: ReviewedFailure) -> FailureEffect? {
    switch failure {
    case .nothing: return effect(witness: nil) { MatrixOutcome(status(of: $0)) }
    case .any(let count, let kind): return effect(ofAny: count, kind)
    case .each(let named): return effect(ofEach: named.filter { event(of: $0) != nil })
    case .restart(let dependency): return effectOnWorkingServices(of: .each([dependency]))
    case .other(let failureClass, let named):
      return effect(ofEach: elements(of: failureClass).filter { !named.contains($0) })
    case .link(let one, let other): return effect(ofCutBetween: one, other)
    case .together(let failures):
      let witness: [Element]? =
        if case .fails(let own) = survives(failures, service: .controlPlane) { own } else { nil }
      return effect(witness: witness) { MatrixOutcome(survives(failures, service: $0)) }
    }
  }

  private func effect(ofAny count: Int, _ kind: ReviewGroup.Kind) -> FailureEffect? {
    let elements = elements(ofKind: kind)
    if elements.isEmpty { return nil }
    let worst = figures(of: .controlPlane, among: elements)
    let cut = worst?.weakestCut
    var effect = effect(witness: cut.flatMap { $0.count <= count ? $0 : nil }) { service in
      let row = kind.failureClass.flatMap { tolerance(of: service, against: $0) }
      return MatrixOutcome(
        kind.failureClass == nil ? figures(of: service, among: elements) : row?.figures,
        after: count, isUpperBound: row?.isUpperBound ?? false)
    }
    effect.isDegraded = !misrouting(of: .apiWrite, afterFailingAnyOf: elements).isEmpty
    return effect
  }

  private func effect(ofEach elements: [Element]) -> FailureEffect? {
    if elements.isEmpty { return nil }
    let states = elements.map {
      (plain: afterFailing([$0]), worst: afterFailing([$0], suspectingUnplaced: true))
    }
    let fatal = zip(elements, states).first { $1.plain[.controlPlane] == .down }?.0
    var effect = effect(witness: fatal.map { [$0] }) { service in
      MatrixOutcome(
        ofAll: states.map { MatrixOutcome($0.plain[service], worst: $0.worst[service]) })
    }
    effect.isDegraded = !misrouting(of: .apiWrite, afterFailingAnyOf: elements).isEmpty
    return effect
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

  private func effect(witness: [Element]?, _ outcome: (Service) -> MatrixOutcome) -> FailureEffect {
    let outcomes = FailureEffect.services.map {
      ($0, excludedServices.contains($0) ? .down : outcome($0))
    }
    return FailureEffect(
      outcomes: Dictionary(uniqueKeysWithValues: outcomes), outage: witness.map(aftermath(of:)),
      dependency: witness.flatMap { dependencies(stopping: .controlPlane, afterFailing: $0).first })
  }
}

extension MatrixOutcome {
  /// Creates the outcome of several scenarios, any one of which may happen.
  fileprivate init(ofAll outcomes: [MatrixOutcome]) {
    let worst = outcomes.max { $0.rawValue < $1.rawValue } ?? .down
    self = worst == .down && outcomes.contains { $0 != .down } ? .mayFail : worst
  }
}
