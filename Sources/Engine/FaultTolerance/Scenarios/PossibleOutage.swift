internal import ClusterModel
internal import Syntax

/// An outage that would also occur if a machine of unknown location were affected by a failure.
package struct PossibleOutage: Sendable, Hashable {
  /// The names of the elements that may be affected, as a phrase.
  package let subject: String
  /// The outcome of the first service that would then be down.
  package let outcome: Outcome

  /// The doubt as a sentence, such as `the failure may also affect m3, which would take down API writes: …`.
  package var sentence: String {
    "the failure may also affect \(subject), which would take down \(outcome.service.spoken): \(outcome.why)"
  }
}

extension Assessment {
  /// Returns the outage that unknown locations could add to `outcomes(afterFailing:)`, if any.
  package func doubt(afterFailing elements: [Element]) -> PossibleOutage? {
    guard let possiblyFailedElements = possiblyFailedElements(withFailing: elements) else {
      return nil
    }
    let changed = outcomes(afterFailing: elements).first {
      $0.status == .works && possiblyFailedElements.remaining.status(of: $0.service) == .down
    }
    guard let changed else { return nil }

    let names = possiblyFailedElements.names
    let conjunction = unknownMachinesReason == nil ? "and" : "or"
    let subject =
      names.count > 3
      ? "\(names[0]) and \(names.count - 1) others" : Words.listed(names, conjunction)
    return PossibleOutage(
      subject: subject, outcome: possiblyFailedElements.remaining.outcome(of: changed.service))
  }

  /// Returns the names of the elements that may have failed too, and the resulting worst case, or
  /// `nil` if there are none. These are the machines without a failure domain at a failed level,
  /// and the etcd members whose machines are unknown.
  func possiblyFailedElements(
    withFailing elements: [Element]
  ) -> (names: [String], remaining: ScenarioState)? {
    let levels = model.unplaced.keys.filter { level in
      elements.contains { $0.failureClass == .domain(level) }
    }
    let failed = events(of: elements)
    // A machine runs at most one member of each etcd cluster.
    let machines = elements.count { [.node, .machine].contains($0.failureClass) }
    let unplacedMembers =
      machines == 0
      ? []
      : model.unplacedMembers.map { voters in
        voters.filter { !failed.contains($0) && !gone.contains(model.events[$0]) }
      }
    guard !levels.isEmpty || unplacedMembers.contains(where: { !$0.isEmpty }) else { return nil }
    let unplaced = levels.sorted().flatMap { model.unplaced[$0] ?? [] }.map(\.element)
    var seen = Set(elements)
    let open = (unplaced + unplacedMembers.joined().map { model.events[$0] })
      .filter { seen.insert($0).inserted }
    let worst = levels.isEmpty ? model : model(suspecting: Set(levels))
    let fallen = unplacedMembers.flatMap { $0.prefix(machines) }
    return (open.map(\.name), ScenarioState(worst, failed: failed.union(fallen)))
  }
}
