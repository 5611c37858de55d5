internal import Rendering
internal import Syntax

/// Opens a comparison of more than two designs, in at most two sentences that repeat nothing.
extension DesignComparison {
  /// Gives the verdict on the requirements, or else the smallest sound design, and then the faults of
  /// the others. If there are none, it says what all designs survive, and which is the next step up.
  var shortConclusion: String {
    let clauses: [String?] =
      if let requirementVerdict {
        [requirementVerdict, faults(afterVerdict: true) ?? sharedTolerance]
      } else if let faults = faults(afterVerdict: false) {
        [smallestSoundDesign, faults]
      } else {
        sharedToleranceAndNextStep
      }
    return clauses.compactMap { $0.map { $0 + "." } }.joined(separator: " ")
  }

  private var sharedTolerance: String? { commonTolerance(of: knownColumns, in: mainRows) }

  /// The clause on the smallest design that survives one failure of each type, or else one machine's.
  private var smallestSoundDesign: String? {
    let survivableRows = mainRows.filter { row in row.figures.contains { $0?.count ?? 0 > 0 } }
    let failures = survivableRows.map { (row: $0, count: 1) }
    return smallestDesign(surviving: failures)
      ?? smallestDesign(surviving: Array(failures.prefix(1)))
  }

  private var sharedToleranceAndNextStep: [String?] {
    let all = Array(names.indices)
    let oneMoreFailure = mainRows.map { [(row: $0, count: $0.leastCount(among: all) + 1)] }
    let nextStep = oneMoreFailure.first { !survivors(of: $0).isEmpty } ?? []

    // The smallest design is named only once, even if it also takes the next step.
    let smallest = smallest(of: all)
    let isNamedLater =
      !nextStep.isEmpty && survivors(of: nextStep).contains(where: smallest.contains)
    let size =
      smallest == all || isNamedLater ? "" : ", and \(subject(smallest, "is", "are")) the smallest"
    return [sharedTolerance.map { $0 + size }, smallestDesign(surviving: nextStep)]
  }

  /// Numbers of failures of different types, each of which is survived on its own.
  private typealias Failures = [(row: Row, count: Int)]

  private func survivors(of failures: Failures) -> [Int] {
    names.indices.filter { column in
      failures.allSatisfy { $0.row.figures[column]?.count ?? 0 >= $0.count }
    }
  }

  /// Returns the clause on the smallest designs that survive the failures; `nil` if none does.
  private func smallestDesign(surviving failures: Failures) -> String? {
    let survivors = survivors(of: failures)
    guard !failures.isEmpty, !survivors.isEmpty else { return nil }

    let chosen = smallest(of: survivors)
    let loss =
      "the loss of "
      + Words.listed(failures.map { "any \(Words.counted($0.count, $0.row.noun))" }, "or")
    if chosen.count == names.count { return "All survive \(loss)" }

    // A design with an unknown figure may survive them too.
    let isCertain = failures.flatMap(\.row.figures).allSatisfy { $0?.meaning != nil }
    let verb =
      isCertain ? (chosen.count == 1 ? "that survives" : "that survive") : "known to survive"
    let designs =
      chosen == survivors
      ? "only \(Words.noun("design", for: chosen.count))" : noun(forSmallestOf: survivors)
    return "\(subject(chosen, "is", "are")) the \(designs) \(verb) \(loss)"
  }

  /// Returns the clauses on the designs that a reviewer would reject, or cannot evaluate. A design is
  /// named only for its worst fault, but a fault of every design is always stated.
  ///
  /// - Parameter afterVerdict: Whether `requirementVerdict` has already covered the requirements.
  private func faults(afterVerdict: Bool) -> String? {
    var clauses: [String] = []
    var named: Set<Int> = []
    func add(
      _ meaning: DesignFigure.Meaning?, in figures: [DesignFigure?],
      verb: (singular: String, plural: String, forAll: String), _ object: String,
      withCauses: ([String]) -> String? = { _ in nil }
    ) {
      let columns = names.indices.filter { figures[$0]?.meaning == meaning }
      let unnamed = columns.filter { !named.contains($0) }
      if columns.count == names.count {
        clauses.append("\(clauses.isEmpty ? verb.forAll.capitalizedFirst : verb.forAll) \(object)")
      } else if !unnamed.isEmpty {
        // The causes are worth naming if the designs share them.
        let causes = unnamed.map { figures[$0]?.causes ?? [] }.uniqued
        let specific = causes.count == 1 && !causes[0].isEmpty ? withCauses(causes[0]) : nil
        clauses.append("\(subject(unnamed, verb.singular, verb.plural)) \(specific ?? object)")
        named.formUnion(unnamed)
      }
    }

    let machines = figures("tolerance/machine")
    add(.down, in: machines, verb: ("is", "are", "all are"), "down with the current config")
    add(nil, in: machines, verb: ("has", "have", "all have"), "an unknown fault tolerance")
    add(
      .count(0), in: machines, verb: ("has", "have", "all have"), "a single point of failure",
      withCauses: { "a single point of failure (\(Words.few($0)))" })

    for row in requirementRows where !afterVerdict {
      add(
        .requirement(isMet: false), in: row.figures,
        verb: ("does not meet", "do not meet", "none meets"),
        phrase(for: [row]))
    }
    for row in mainRows
    where row.id != "tolerance/machine" && !(afterVerdict && isCoveredByVerdict(row)) {
      add(
        .count(0), in: row.figures, verb: ("does not survive", "do not survive", "none survives"),
        "every \(row.noun) outage", withCauses: { "the loss of \(Words.listed($0, "or"))" })
    }
    return clauses.isEmpty ? nil : clauses.joined(separator: "; ")
  }

  /// Returns the names of some designs, with the verb that agrees with them.
  func subject(_ columns: [Int], _ singular: String, _ plural: String) -> String {
    "\(Words.few(columns.map { names[$0] })) \(columns.count == 1 ? singular : plural)"
  }
}
