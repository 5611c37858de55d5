internal import Syntax

/// Opens a comparison of more than two designs, in at most two sentences that repeat nothing.
extension DesignComparison {
  /// Names the smallest design that meets the requirements, or else the smallest for each tolerance. The
  /// other sentence gives the faults, or else the failures that every design survives.
  var shortConclusion: String {
    let leads = mainRows.flatMap(leads).filter { $0.columns.count < names.count }
    let common = commonTolerance(of: knownColumns, in: mainRows)

    let clauses: [String?]
    if let smallestSufficientDesigns {
      clauses = [smallestSufficientDesigns, faults(includingRequirements: false) ?? common]
    } else if let faults = faults(includingRequirements: true) {
      clauses = [smallestDesigns(leads), faults]
    } else {
      // The smallest design overall needs no failures of its own, because `common` names them.
      let smallest = leads.first(where: \.isCommon).map {
        ", and \(subject($0.columns, "is", "are")) the smallest"
      }
      clauses = [
        common.map { $0 + (smallest ?? "") }, smallestDesigns(leads.filter { !$0.isCommon }),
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
      let columns = names.indices.filter { row.figures[$0]?.count ?? 0 >= count }
      let least = columns.map { sizes[$0] }.min()
      return columns.filter { sizes[$0] == least }
    }

    let counts = Set(row.figures.compactMap { $0?.count }).filter { $0 > 0 }.sorted()
    // A design that also leads with more failures is named only for those.
    return counts.filter { smallest(surviving: $0) != smallest(surviving: $0 + 1) }.map {
      Lead(
        columns: smallest(surviving: $0), failures: "any \(Words.counted($0, row.noun))",
        isCommon: $0 <= row.leastCount(among: Array(names.indices)))
    }
  }

  /// The clause with the smallest designs that meet every requirement; `nil` unless some do and all
  /// others are known not to.
  private var smallestSufficientDesigns: String? {
    func columns(meeting isMet: Bool, in row: Row) -> [Int] {
      names.indices.filter { row.figures[$0]?.meaning == .requirement(isMet: isMet) }
    }

    let requirements = rows.filter { row in
      [true, false].contains { !columns(meeting: $0, in: row).isEmpty }
    }
    let failing = Set(requirements.flatMap { columns(meeting: false, in: $0) })
    let others = names.indices.filter { !failing.contains($0) }
    let areOthersProven = requirements.allSatisfy {
      Set(columns(meeting: true, in: $0)).isSuperset(of: others)
    }
    guard !failing.isEmpty, !others.isEmpty, areOthersProven else { return nil }

    let least = others.map { sizes[$0] }.min()
    let smallest = others.filter { sizes[$0] == least }
    let predicate = smallest.count == 1 ? "design that meets" : "designs that meet"
    let object =
      requirements.count == 1 ? "the requirement \"\(requirements[0].title)\"" : "every requirement"
    return "\(subject(smallest, "is", "are")) the smallest \(predicate) \(object)"
  }

  /// Returns the clauses for the leads; `nil` if there are none.
  private func smallestDesigns(_ leads: [Lead]) -> String? {
    let groups = leads.grouped(by: \.columns)
    // A design with an unknown figure may be smaller still.
    let isCertain = mainRows.flatMap(\.figures).allSatisfy { $0?.meaning != nil }

    let clauses = groups.enumerated().map { index, group in
      let columns = group[0].columns
      let failures = Words.listed(group.map(\.failures), "or")
      guard index == 0 else {
        return "for \(failures), \(subject(columns, "is", "are")) the smallest"
      }

      let verb =
        isCertain ? (columns.count == 1 ? "that survives" : "that survive") : "known to survive"
      let noun = Words.noun("design", for: columns.count)
      return "\(subject(columns, "is", "are")) the smallest \(noun) \(verb) the loss of \(failures)"
    }
    return clauses.isEmpty ? nil : clauses.joined(separator: "; ")
  }

  /// Returns the clauses on the designs that a reviewer would reject, or cannot evaluate. A design is
  /// named only for its worst fault, but a fault of every design is always stated.
  private func faults(includingRequirements: Bool) -> String? {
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

    for row in rows where includingRequirements {
      add(
        .requirement(isMet: false), in: row.figures,
        verb: ("does not meet", "do not meet", "none meets"),
        "the requirement \"\(row.title)\"")
    }
    for row in mainRows where row.id != "tolerance/machine" {
      add(
        .count(0), in: row.figures, verb: ("does not survive", "do not survive", "none survives"),
        "every \(row.noun) outage")
    }
    return clauses.isEmpty ? nil : clauses.joined(separator: "; ")
  }

  /// Returns the names of some designs, with the verb that agrees with them.
  private func subject(_ columns: [Int], _ singular: String, _ plural: String) -> String {
    "\(Words.few(columns.map { names[$0] })) \(columns.count == 1 ? singular : plural)"
  }
}
