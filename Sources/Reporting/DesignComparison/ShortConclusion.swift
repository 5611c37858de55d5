internal import Syntax

/// Opens a comparison of more than two designs, in at most two sentences.
extension DesignComparison {
  /// Names the smallest design that meets the requirements, or else the smallest for each tolerance. Then it
  /// gives the faults, or else the failures that every design survives.
  var shortConclusion: String {
    [smallestSufficientDesigns ?? smallestDesigns, faults ?? commonTolerance(of: knownColumns)]
      .compactMap(\.self)
      .joined(separator: " ")
  }

  /// A number of failures that the designs in `columns` survive, and that no smaller design does.
  private struct Lead {
    let columns: [Int]
    let failures: String
  }

  /// Returns the leads in one row, starting with the fewest failures.
  private func leads(in row: Row) -> [Lead] {
    let sizes = figures("machines").map { $0?.count ?? .max }
    func smallest(surviving count: Int) -> [Int] {
      let columns = names.indices.filter { row.figures[$0]?.count ?? 0 >= count }
      let least = columns.map { sizes[$0] }.min()
      return columns.filter { sizes[$0] == least }
    }

    let counts = Set(row.figures.compactMap { $0?.count }).filter { $0 > 0 }.sorted()
    // A design that also leads with more failures is named only for those.
    return counts.filter { smallest(surviving: $0) != smallest(surviving: $0 + 1) }.map {
      Lead(columns: smallest(surviving: $0), failures: "any \(Words.counted($0, row.noun))")
    }
  }

  /// The sentence with the smallest designs that meet every requirement; `nil` unless some do and all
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

    let sizes = figures("machines").map { $0?.count ?? .max }
    let least = others.map { sizes[$0] }.min()
    let smallest = others.filter { sizes[$0] == least }
    let predicate = smallest.count == 1 ? "design that meets" : "designs that meet"
    return "\(subject(smallest, "is", "are")) the smallest \(predicate) the "
      + "\(Words.noun("requirement", for: requirements.count))."
  }

  /// The sentence with the leads; `nil` if no design is ahead of another.
  private var smallestDesigns: String? {
    let groups = mainRows.flatMap(leads).filter { $0.columns.count < names.count }
      .grouped(by: \.columns)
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
    return clauses.isEmpty ? nil : clauses.joined(separator: "; ") + "."
  }

  /// The sentence on the designs that a reviewer would reject, or cannot evaluate.
  private var faults: String? {
    let machines = figures("tolerance/machine")
    func columns(of figures: [DesignFigure?], meaning: DesignFigure.Meaning?) -> [Int] {
      names.indices.filter { figures[$0]?.meaning == meaning }
    }
    var clauses: [String] = []
    func add(_ columns: [Int], _ singular: String, _ plural: String, _ rest: String, ifAll: String)
    {
      if columns.count == names.count {
        clauses.append(clauses.isEmpty ? "\(ifAll.capitalizedFirst) \(rest)" : "\(ifAll) \(rest)")
      } else if !columns.isEmpty {
        clauses.append("\(subject(columns, singular, plural)) \(rest)")
      }
    }

    let down = columns(of: machines, meaning: .down)
    add(down, "is", "are", "down with the current config", ifAll: "all are")
    let unknown = columns(of: machines, meaning: nil)
    add(unknown, "has", "have", "an unknown fault tolerance", ifAll: "all have")
    let fragile = columns(of: machines, meaning: .count(0))
    add(fragile, "has", "have", "a single point of failure", ifAll: "all have")

    for row in mainRows {
      let weak = columns(of: row.figures, meaning: .count(0)).filter { !fragile.contains($0) }
      let outages = "every \(row.noun) outage"
      add(weak, "does not survive", "do not survive", outages, ifAll: "none survives")
    }
    for row in rows {
      let failing = columns(of: row.figures, meaning: .requirement(isMet: false))
      let requirement = "the requirement \"\(row.title)\""
      add(failing, "does not meet", "do not meet", requirement, ifAll: "none meets")
    }

    return clauses.isEmpty ? nil : clauses.joined(separator: "; ") + "."
  }

  /// Returns the names of some designs, with the verb that agrees with them.
  private func subject(_ columns: [Int], _ singular: String, _ plural: String) -> String {
    "\(Words.few(columns.map { names[$0] })) \(columns.count == 1 ? singular : plural)"
  }
}
