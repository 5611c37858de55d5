internal import ClusterModel

/// What would stop too, should something have failed with the rest of which nobody knows where it
/// stands.
package struct Doubt: Sendable, Hashable {
  /// What may stand there, the first of many by name.
  package let subject: String
  /// The first service that would be down then, and why.
  package let outcome: Outcome

  /// The doubt as a sentence, such as `m3 may be there too, which would take down API writes: …`.
  package var sentence: String {
    "\(subject) may be there too, which would take down \(outcome.service.spoken): \(outcome.why)"
  }
}

extension Assessment {
  /// `nil` where nothing can change the answers that `outcomes(afterFailing:)` gives.
  package func doubt(afterFailing elements: [Element]) -> Doubt? {
    guard let suspects = suspects(withFailing: elements) else { return nil }
    let changed = outcomes(afterFailing: elements).first {
      $0.status == .works && suspects.remaining.status(of: $0.service) == .down
    }
    let names = suspects.names
    return changed.map {
      Doubt(
        subject: names.count > 3
          ? "\(names[0]) and \(names.count - 1) others"
          : Words.listed(names, machineGap == nil ? "and" : "or"),
        outcome: suspects.remaining.outcome(of: $0.service))
    }
  }

  /// What may have failed with these, as nobody knows where it stands, by name, and what is left then:
  /// what has no name at a level of one of them, and members of etcd on machines that nobody knows.
  /// `nil` where there is no such thing.
  func suspects(
    withFailing elements: [Element]
  ) -> (names: [String], remaining: Remaining)? {
    let levels = model.unplaced.keys.filter { level in
      elements.contains { $0.failureClass == .domain(level) }
    }
    let failed = events(of: elements)
    // A machine has one member of a cluster at most.
    let machines = elements.count { [.node, .machine].contains($0.failureClass) }
    let unhoused =
      machines == 0
      ? []
      : model.unhoused.map { voters in
        voters.filter { !failed.contains($0) && !gone.contains(model.events[$0]) }
      }
    guard !levels.isEmpty || unhoused.contains(where: { !$0.isEmpty }) else { return nil }
    let unplaced = levels.sorted().flatMap { model.unplaced[$0] ?? [] }.map(\.element)
    var seen = Set(elements)
    let open = (unplaced + unhoused.joined().map { model.events[$0] })
      .filter { seen.insert($0).inserted }
    let worst = levels.isEmpty ? model : model(suspecting: Set(levels))
    let fallen = unhoused.flatMap { $0.prefix(machines) }
    return (open.map(\.name), Remaining(worst, failed: failed.union(fallen)))
  }
}
