internal import Syntax

/// States the trade-off between the designs, using only the rows of the table.
extension DesignComparison {
  /// The sentences that open a comparison.
  var conclusion: String { names.count > 2 ? shortConclusion : fullConclusion }

  /// The designs whose tolerance for machine failures is known.
  var knownColumns: [Int] {
    names.indices.filter { figures("tolerance/machine")[$0]?.count != nil }
  }

  /// Compares one design with the other, if that is smaller and works.
  private var fullConclusion: String {
    let tolerance = figures("tolerance/machine")
    let known = knownColumns
    var sentences = names.indices.filter { !known.contains($0) }.map { column in
      tolerance[column]?.meaning == .down
        ? "\(names[column]) is down with its current config; run `haplan check` for the cause."
        : "The fault tolerance of \(names[column]) is unknown."
    }
    sentences += requirementVerdict.map { ["\($0)."] } ?? unmetRequirements

    // If the sizes are equal, the weaker design is the base, so that the sentence describes a gain.
    func rank(_ column: Int) -> (size: Int, tolerance: Int) {
      (sizes[column], toleranceRows.compactMap { $0.figures[column]?.count }.reduce(0, +))
    }
    guard let base = known.min(by: { rank($0) < rank($1) }) else {
      return sentences.joined(separator: " ")
    }
    if let larger = known.first(where: { $0 != base }) {
      sentences += tradeOff(of: larger, against: base)
    } else if let common = commonTolerance(of: known, in: mainRows) {
      sentences.append("\(common).")
    }
    sentences += uncomparedStrengths(of: known) + uncomparedWeaknesses
    if !incompleteDesigns.isEmpty {
      sentences.append(
        "Missing facts could change the result for \(Words.listed(incompleteDesigns)); see the notes."
      )
    }
    return sentences.joined(separator: " ")
  }

  func figures(_ id: String) -> [DesignFigure?] {
    rows.first { $0.id == id }?.figures ?? names.map { _ in nil }
  }

  /// The number of machines in each design. A design of unknown size counts as the largest.
  var sizes: [Int] { figures("machines").map { $0?.count ?? .max } }

  /// Returns those of the designs that have the fewest machines.
  func smallest(of columns: [Int]) -> [Int] {
    let least = columns.map { sizes[$0] }.min()
    return columns.filter { sizes[$0] == least }
  }

  /// Returns the noun for `smallest(of:)`, which cannot rank a design of unknown size.
  func noun(forSmallestOf columns: [Int]) -> String {
    let isEachSizeKnown = columns.allSatisfy { sizes[$0] != .max }
    let noun = Words.noun("design", for: smallest(of: columns).count)
    return "smallest \(noun)\(isEachSizeKnown ? "" : " of known size")"
  }

  private var toleranceRows: [Row] { rows.filter { $0.group == .tolerance } }

  /// The tolerances for whole machines of any kind, and for failure domains.
  var mainRows: [Row] {
    let components = ["control-plane-node", "etcd-member", "load-balancer"].map {
      "tolerance/\($0)"
    }
    return toleranceRows.filter { !components.contains($0.id) }
  }

  /// Returns the sentences on the cost and the gains or losses of one design, and on what both survive.
  private func tradeOff(of column: Int, against base: Int) -> [String] {
    let extraMachines = counts(figures("machines"), of: column, and: base).map { $0 - $1 }
    let cost = extraMachines.flatMap { $0 > 0 ? "needs \(Words.counted($0, "more machine"))" : nil }
    let effects = effects(of: column, against: base)

    // The effects have the rows that differ, so the shared tolerance is only about the others.
    let equalRows = mainRows.filter { counts($0.figures, of: column, and: base).map(==) == true }
    let common = commonTolerance(of: [base, column], in: equalRows)
    if effects.isEmpty, let common {
      let size = extraMachines == 0 ? ", with the same number of machines" : ""
      return [common + (cost.map { ", although \(names[column]) \($0)" } ?? size) + "."]
    }

    let opening = extraMachines == 0 ? "With the same number of machines, " : ""
    let predicates = [cost].compactMap(\.self) + effects
    if predicates.isEmpty { return [] }

    let difference = "\(opening)\(names[column]) \(predicates.joined(separator: ", and "))"
    return [difference, common].compactMap { $0.map { $0 + "." } }
  }

  /// Returns the counts of two designs in one row, or `nil` unless both are known.
  private func counts(_ figures: [DesignFigure?], of column: Int, and base: Int) -> (
    own: Int, base: Int
  )? {
    figures[column]?.count.flatMap { own in figures[base]?.count.map { (own, $0) } }
  }

  /// Returns the gains and losses of one design, as predicates.
  private func effects(of column: Int, against base: Int) -> [String] {
    // A difference for any machine implies those for the components.
    let differsInMachines =
      counts(figures("tolerance/machine"), of: column, and: base).map(!=) == true
    var survived: [String] = []
    var gained: [String] = []
    var lost: [String] = []
    var spares: [String] = []
    for row in differsInMachines ? mainRows : toleranceRows {
      guard let (own, other) = counts(row.figures, of: column, and: base), own != other else {
        continue
      }
      // The verdict has already said that only one of them survives a required failure.
      if own + other == 1, requirementVerdict != nil, requirement(on: row) != nil,
        !hasImpossibleRequirement
      {
        continue
      }

      if own == 0 {
        lost.append("every \(row.noun) failure")
      } else if other == 0 {
        gained.append("any \(Words.counted(own, row.noun))")
      } else if row.id == "tolerance/load-balancer", own < other {
        spares.append("has \(Words.counted(own, "spare load balancer")) instead of \(other)")
      } else {
        survived.append("\(Words.counted(own, row.noun)) instead of \(other)")
      }
    }

    // All survived failures share one verb.
    if !gained.isEmpty {
      survived.append("\(Words.listed(gained, "or")), which \(names[base]) does not")
    }
    var effects =
      survived.isEmpty ? [] : ["survives the loss of \(survived.joined(separator: ", and of "))"]
    effects += spares
    if !lost.isEmpty {
      effects.append("unlike \(names[base]), does not survive \(Words.listed(lost, "or"))")
    }
    return effects
  }

  /// Returns the clause on the failures in `rows` that all of these designs survive, or on their single
  /// points of failure.
  func commonTolerance(of columns: [Int], in rows: [Row]) -> String? {
    let everyone = columns.count == 2 ? "Both" : "All"
    let subject =
      columns.count == names.count && columns.count > 1
      ? everyone : Words.listed(columns.map { names[$0] })
    if columns.allSatisfy({ figures("tolerance/machine")[$0]?.count == 0 }) {
      return "\(subject) \(columns.count == 1 ? "has" : "have") a single point of failure"
    }

    let failures = rows.compactMap { row -> String? in
      let least = row.leastCount(among: columns)
      return least > 0 ? "any \(Words.counted(least, row.noun))" : nil
    }
    guard !failures.isEmpty else { return nil }

    let verb = columns.count == 1 ? "survives" : "survive"
    return "\(subject) \(verb) the loss of \(Words.listed(failures, "or"))"
  }

  /// Returns a sentence for each type of failure domain that some designs survive, and that is unknown for
  /// others. That is not a proven advantage.
  private func uncomparedStrengths(of columns: [Int]) -> [String] {
    mainRows.compactMap { row in
      let strong = columns.filter { row.figures[$0]?.count ?? 0 > 0 }.map { names[$0] }
      let unknown = columns.filter { row.figures[$0]?.count == nil }.map { names[$0] }
      if strong.isEmpty || unknown.isEmpty { return nil }

      let verb = strong.count == 1 ? "survives" : "survive"
      return
        "\(Words.listed(strong)) \(verb) any 1 \(row.noun), which is unknown for \(Words.listed(unknown))."
    }
  }

  /// The fatal failure domains of a type that no other design is known to survive.
  private var uncomparedWeaknesses: [String] {
    mainRows.filter { $0.id != "tolerance/machine" && !isCoveredByVerdict($0) }.compactMap { row in
      let weak = zip(names, row.figures).filter { $1?.count == 0 }.map(\.0)
      guard !weak.isEmpty, row.figures.allSatisfy({ $0?.count ?? 0 == 0 }) else { return nil }
      if weak.count < names.count {
        let verb = weak.count == 1 ? "does" : "do"
        return "\(Words.listed(weak)) \(verb) not survive a \(row.noun) outage."
      }
      let subject = weak.count == 2 ? "Neither" : "None"
      return "\(subject) survives a \(row.noun) outage."
    }
  }

  /// A sentence for each design that is known to miss a requirement.
  private var unmetRequirements: [String] {
    names.indices.compactMap { column in
      let unmet = requirementRows.filter { columns(meeting: false, $0).contains(column) }
      return unmet.isEmpty ? nil : "\(names[column]) does not meet \(phrase(for: unmet))."
    }
  }
}
