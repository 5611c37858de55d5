internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Rules
internal import Syntax

/// Opens a comparison with the design to choose, and the differences that decide against the others.
extension DesignComparison {
  /// Numbers of failures of different types, each of which is survived on its own.
  private typealias Failures = [(row: Row, count: Int)]

  var conclusion: String {
    let verdict = requirementVerdict
    let faults = faults(afterVerdict: verdict != nil)
    var clauses: [String?] =
      if let verdict {
        [verdict]
          + (hasImpossibleRequirement
            ? [faults ?? sharedTolerance] : [largerCompliantDesigns, faults])
      } else if faults != nil {
        [smallestSoundDesign, faults]
      } else {
        choiceAndNextStep
      }
    clauses += [
      verdict == nil ? evenMemberCount : nil,
      slowFailover(isOnlyDifference: verdict == nil && faults == nil && survivesAlike),
      missingFacts,
    ]
    return clauses.compactMap { $0.map { $0 + "." } }.joined(separator: " ")
  }

  // MARK: Sizes

  /// The noun for a column. A spec may be a proposal, but an installer's config or a dump is a cluster.
  var columnNoun: String {
    designs.allSatisfy { $0.described.cluster.formats == [.haplan] } ? "design" : "cluster"
  }

  /// The number of machines in each design. A design of unknown size counts as the largest.
  private var sizes: [Int] { figures("machines").map { $0?.count ?? .max } }

  /// Returns those of the designs that have the fewest machines.
  func smallest(of columns: [Int]) -> [Int] {
    let sizes = sizes
    let least = columns.map { sizes[$0] }.min()
    return columns.filter { sizes[$0] == least }
  }

  /// Returns the noun for `smallest(of:)`, which cannot rank a design of unknown size.
  func noun(forSmallestOf columns: [Int]) -> String {
    let isEachSizeKnown = columns.allSatisfy { sizes[$0] != .max }
    let noun = Words.noun(columnNoun, for: smallest(of: columns).count)
    return "smallest \(noun)\(isEachSizeKnown ? "" : " of known size")"
  }

  /// Returns the names of some designs, with the verb that agrees with them.
  func subject(_ columns: [Int], _ singular: String, _ plural: String) -> String {
    "\(Words.few(columns.map { names[$0] })) \(columns.count == 1 ? singular : plural)"
  }

  // MARK: The choice

  private var toleranceRows: [Row] { rows.filter { $0.group == .tolerance } }

  /// The tolerances for whole machines of any kind, and for failure domains.
  var mainRows: [Row] {
    let components = ["control-plane-node", "etcd-member", "load-balancer"].map {
      "tolerance/\($0)"
    }
    return toleranceRows.filter { !components.contains($0.id) }
  }

  private var survivesAlike: Bool { nextStep == nil }
  private var allColumns: [Int] { Array(names.indices) }

  /// The most failures of each type that every design is known to survive.
  private var sharedFailures: Failures {
    mainRows.map { (row: $0, count: $0.leastCount(among: allColumns)) }.filter { $0.count > 0 }
  }

  private var sharedTolerance: String? {
    if sharedFailures.isEmpty { return nil }
    if names.count == 1 { return "\(names[0]) survives \(phrase(for: sharedFailures))" }
    return "\(names.count == 2 ? "Both" : "All") survive \(phrase(for: sharedFailures))"
  }

  /// The clause on the smallest design that survives one failure of each type, or else one machine's.
  private var smallestSoundDesign: String? {
    let survivableRows = mainRows.filter { row in row.figures.contains { $0?.count ?? 0 > 0 } }
    let failures = survivableRows.map { (row: $0, count: 1) }
    return smallestDesign(surviving: failures)
      ?? smallestDesign(surviving: Array(failures.prefix(1)))
  }

  /// The first failure that only some designs are known to survive, with the smallest of those.
  private var nextStep: (failure: (row: Row, count: Int), columns: [Int])? {
    let ofComponents = toleranceRows.filter {
      ["tolerance/control-plane-node", "tolerance/etcd-member"].contains($0.id)
    }
    return (mainRows + ofComponents).firstResult { row in
      let failure = (row: row, count: row.leastCount(among: allColumns) + 1)
      let survivors = survivors(of: [failure])
      return survivors.isEmpty ? nil : (failure, smallest(of: survivors))
    }
  }

  /// The clauses for designs without a fault: the smallest one, and the one that survives more.
  private var choiceAndNextStep: [String?] {
    let smallest = smallest(of: allColumns)
    guard let (failure, columns) = nextStep else {
      if smallest == allColumns { return [sharedTolerance] }
      let larger = allColumns.filter { !smallest.contains($0) }
      let isProven =
        mainRows.allSatisfy { $0.figures.allSatisfy { $0?.count != nil } } && !sizes.contains(.max)
      return [
        smallestDesign(surviving: sharedFailures),
        isProven
          ? "\(subject(larger, "needs", "need")) more machines for the same fault tolerance"
          : nil,
      ]
    }

    // The smallest design is named only once, even if it also takes the next step.
    let isNamedLater = columns.contains(where: smallest.contains)
    let choice = isNamedLater ? sharedTolerance : smallestDesign(surviving: sharedFailures)
    let loss = Words.counted(failure.count, failure.row.noun)
    let unknown = allColumns.filter { failure.row.figures[$0]?.count == nil }
    guard unknown.isEmpty else {
      let others = Words.few(unknown.map { names[$0] })
      return [
        choice,
        "\(subject(columns, "survives", "survive")) any \(loss), which is unknown for \(others)",
      ]
    }
    guard mainRows.contains(where: { $0.id == failure.row.id }) else {
      // The step holds for one kind of machine, and must not read as if it held for all.
      let areMachinesKnown = figures("tolerance/machine").allSatisfy { $0?.count != nil }
      let limit =
        areMachinesKnown
        ? ", but none of these \(Words.plural(columnNoun)) survives every loss of \(Words.counted(failure.count, "machine"))"
        : ""
      return [
        choice, "\(subject(columns, "also survives", "also survive")) the loss of \(loss)\(limit)",
      ]
    }
    return [choice, "To survive \(loss), choose \(Words.listed(columns.map { names[$0] }, "or"))"]
  }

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
    if chosen.count == names.count { return sharedTolerance }

    // A design with an unknown figure may survive them too.
    let isCertain = failures.flatMap(\.row.figures).allSatisfy { $0?.meaning != nil }
    let verb =
      isCertain ? (chosen.count == 1 ? "that survives" : "that survive") : "known to survive"
    let designs =
      chosen == survivors
      ? "only \(Words.noun(columnNoun, for: chosen.count))" : noun(forSmallestOf: survivors)
    return "\(subject(chosen, "is", "are")) the \(designs) \(verb) \(phrase(for: failures))"
  }

  /// Returns `any 1 machine or zone`, or `any 2 machines or any 1 zone`.
  private func phrase(for failures: Failures) -> String {
    if failures.allSatisfy({ $0.count == 1 }) {
      return "any 1 \(Words.listed(failures.map(\.row.noun), "or"))"
    }
    return Words.listed(failures.map { "any \(Words.counted($0.count, $0.row.noun))" }, "or")
  }

  // MARK: Other differences

  /// The clause on the first even number of etcd members, if another design has one fewer.
  private var evenMemberCount: String? {
    let counts = designs.compactMap { EtcdFacts($0.assessment.cluster).voters }
    guard
      let even = counts.first(where: { $0 > 2 && $0.isMultiple(of: 2) && counts.contains($0 - 1) })
    else {
      return nil
    }
    return "etcd tolerates no more failures with \(even) members than with \(even - 1)"
  }

  /// Returns the clause on the slowest failover, if it takes half as long again as the fastest. The time after
  /// the loss of a failure domain counts only if nothing else tells the designs apart.
  private func slowFailover(isOnlyDifference: Bool) -> String? {
    let failovers = designs.map { $0.isDown ? nil : $0.failover }
    func clause(comparing seconds: (ComparedDesign.Failover) -> Double, ratio: Double) -> String? {
      let times = failovers.map { $0.map(seconds) }
      guard let slowest = times.compactMap(\.self).max(),
        let fastest = times.compactMap(\.self).min(),
        slowest > fastest, slowest >= ratio * fastest
      else { return nil }

      let slow = allColumns.filter { times[$0] == slowest }
      let fast = allColumns.filter { times[$0] == fastest }
      return "Controller failover takes up to \(designs[slow[0]].text(ofSeconds: slowest)) in "
        + "\(Words.few(slow.map { names[$0] })), and \(designs[fast[0]].text(ofSeconds: fastest)) in "
        + Words.few(fast.map { names[$0] })
    }
    return clause(comparing: \.seconds, ratio: 1.5)
      ?? (isOnlyDifference ? clause(comparing: \.worstSeconds, ratio: 1) : nil)
  }

  /// The clause on the designs whose good results rest on less evidence than the others'. No fact could rescue a
  /// design that is down or has a single point of failure.
  private var missingFacts: String? {
    guard premises == nil, designs.allSatisfy({ $0.cost == nil }) else { return nil }

    let tolerances = figures("tolerance/machine")
    let survivors = allColumns.filter { tolerances[$0]?.count ?? 0 > 0 }
    let anyCoversClients = survivors.contains { designs[$0].assessment.coversClientAccess }
    let incomplete = survivors.filter { column in
      designs[column].described.typicalTopology != nil
        || anyCoversClients && !designs[column].assessment.coversClientAccess
    }
    if incomplete.isEmpty { return nil }
    return
      "Missing facts could change the result for \(Words.few(incomplete.map { names[$0] })); see the notes"
  }
}
