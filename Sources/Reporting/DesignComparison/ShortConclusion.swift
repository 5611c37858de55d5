internal import Syntax

/// Opens a comparison of more than two designs, in at most two sentences that repeat nothing.
extension DesignComparison {
  /// Gives the verdict on the requirements, or else the smallest design for each tolerance. The
  /// other sentence gives the faults, or else the failures that every design survives.
  var shortConclusion: String {
    let leads = mainRows.flatMap(leads).filter { $0.columns.count < names.count }
    let common = commonTolerance(of: knownColumns, in: mainRows)

    let clauses: [String?]
    if let requirementVerdict {
      clauses = [requirementVerdict, faults(afterVerdict: true) ?? common]
    } else if let faults = faults(afterVerdict: false) {
      clauses = [smallestDesigns(leads), faults]
    } else {
      // The smallest design overall needs no failures of its own, because `common` names them.
      let smallest = leads.first(where: \.isCommon).map {
        ", and \(subject($0.columns, "is", "are")) the smallest"
      }
      clauses = [
        common.map { $0 + (smallest ?? "") },
        smallestDesigns(leads.filter { !$0.isCommon }, opening: "Beyond that, the"),
      ]
    }
    return clauses.compactMap { $0.map { $0 + "." } }.joined(separator: " ")
  }

  /// A number of failures that the designs in `columns` survive, and that no smaller design does.
  private struct Lead {
    let columns: [Int]
    let failures: String
    /// Whether every design survives these failures.
    let isCommon: Bool
  }

  /// Returns the leads in one row, starting with the fewest failures.
  private func leads(in row: Row) -> [Lead] {
    func smallest(surviving count: Int) -> [Int] {
      self.smallest(of: names.indices.filter { row.figures[$0]?.count ?? 0 >= count })
    }

    let counts = Set(row.figures.compactMap { $0?.count }).filter { $0 > 0 }.sorted()
    // A design that also leads with more failures is named only for those.
    return counts.filter { smallest(surviving: $0) != smallest(surviving: $0 + 1) }.map {
      Lead(
        columns: smallest(surviving: $0), failures: "any \(Words.counted($0, row.noun))",
        isCommon: $0 <= row.leastCount(among: Array(names.indices)))
    }
  }

  /// Returns the clause for the leads, from the smallest design to the largest; `nil` if there are none.
  private func smallestDesigns(_ leads: [Lead], opening: String = "The") -> String? {
    let groups = leads.grouped(by: \.columns).map { leads in
      (columns: leads[0].columns, failures: Words.listed(leads.map(\.failures), "or"))
    }.sorted { sizes[$0.columns[0]] < sizes[$1.columns[0]] }
    guard let first = groups.first else { return nil }

    // A design with an unknown figure may be smaller still.
    let isCertain = mainRows.flatMap(\.figures).allSatisfy { $0?.meaning != nil }
    if groups.count == 1 {
      let isPlural = first.columns.count > 1
      let verb = isCertain ? (isPlural ? "that survive" : "that survives") : "known to survive"
      return
        "\(subject(first.columns, "is", "are")) the smallest \(isPlural ? "designs" : "design") "
        + "\(verb) the loss of \(first.failures)"
    }

    let choices = groups.enumerated().map { index, group in
      let designs = Words.listed(group.columns.map { names[$0] }, "or")
      return "\(designs) for \(index == 0 ? "the loss of " : "")\(group.failures)"
    }
    let list = choices.dropLast().joined(separator: ", ") + ", and " + choices[choices.count - 1]
    return "\(opening) smallest \(isCertain ? "" : "proven ")choice is \(list)"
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
      verb: (singular: String, plural: String, forAll: String), _ object: String
    ) {
      let columns = names.indices.filter { figures[$0]?.meaning == meaning }
      let unnamed = columns.filter { !named.contains($0) }
      if columns.count == names.count {
        clauses.append("\(clauses.isEmpty ? verb.forAll.capitalizedFirst : verb.forAll) \(object)")
      } else if !unnamed.isEmpty {
        clauses.append("\(subject(unnamed, verb.singular, verb.plural)) \(object)")
        named.formUnion(unnamed)
      }
    }

    let machines = figures("tolerance/machine")
    add(.down, in: machines, verb: ("is", "are", "all are"), "down with the current config")
    add(nil, in: machines, verb: ("has", "have", "all have"), "an unknown fault tolerance")
    add(.count(0), in: machines, verb: ("has", "have", "all have"), "a single point of failure")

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
        "every \(row.noun) outage")
    }
    return clauses.isEmpty ? nil : clauses.joined(separator: "; ")
  }

  /// Returns the names of some designs, with the verb that agrees with them.
  func subject(_ columns: [Int], _ singular: String, _ plural: String) -> String {
    "\(Words.few(columns.map { names[$0] })) \(columns.count == 1 ? singular : plural)"
  }
}
