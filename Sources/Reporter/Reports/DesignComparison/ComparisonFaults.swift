internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Rules
internal import Syntax

/// Names the designs that a reviewer would reject, or cannot evaluate.
extension DesignComparison {
  /// The most designs whose faults are told one by one.
  private static let maxExplainedDesigns = 3

  /// Returns a clause for each fault. A design is named only for its worst one, but a fault of every design is
  /// always stated.
  ///
  /// - Parameter afterVerdict: Whether `requirementVerdict` has already covered the requirements.
  func faults(afterVerdict: Bool) -> String? {
    // The table says why each of many designs misses a requirement.
    if afterVerdict, !hasImpossibleRequirement, failingColumns.count > Self.maxExplainedDesigns {
      return nil
    }

    var faults = Faults(comparison: self)
    let machines = figures("tolerance/machine")
    let stopping = designs.map {
      $0.findings.first(where: \.accountsForOutage).map { [$0.message] } ?? []
    }

    faults.add(
      where: { machines[$0]?.meaning == .down }, verb: ("is", "are", "all are"),
      "down with the current config",
      causes: stopping, withCauses: { "down (\($0[0]))" })
    faults.add(
      where: { machines[$0]?.meaning == nil }, verb: ("has", "have", "all have"),
      "an unknown fault tolerance")
    let domainRows = mainRows.filter {
      $0.id != "tolerance/machine" && !(afterVerdict && isCoveredByVerdict($0))
    }
    // The reason for a missed requirement comes before any other fault.
    for row in domainRows where afterVerdict {
      addOutages(of: row, to: &faults) { missesRequirement(on: row, column: $0) }
    }
    faults.add(
      where: { machines[$0]?.count == 0 }, verb: ("has", "have", "all have"),
      "a single point of failure",
      causes: zip(machines, designs).map { figure, design in
        figure?.causes.isEmpty == false ? figure?.causes ?? [] : design.unnamedSinglePoint
      },
      withCauses: { "a single point of failure (\(Words.few($0)))" })

    for row in requirementRows where !afterVerdict {
      faults.add(
        where: { row.figures[$0]?.meaning == .requirement(isMet: false) },
        verb: ("does not meet", "do not meet", "none meets"), phrase(for: [row]))
    }
    for row in domainRows { addOutages(of: row, to: &faults) { _ in true } }
    addCrashesAndFindings(to: &faults)
    return faults.clauses.isEmpty ? nil : faults.clauses.joined(separator: "; ")
  }

  /// Adds the designs that go down with one failure domain of a tolerance row's type.
  private func addOutages(
    of row: Row, to faults: inout Faults, where isIncluded: (_ column: Int) -> Bool
  ) {
    faults.add(
      where: { row.figures[$0]?.count == 0 && isIncluded($0) }, verb: ("goes", "go", "all go"),
      "down in at least one \(row.noun) outage", causes: row.figures.map { $0?.causes ?? [] },
      withCauses: { "down if \(Words.listed($0, "or")) fails" })
  }

  /// Adds the faults that no tolerance shows, unless every design has them.
  private func addCrashesAndFindings(to faults: inout Faults) {
    let crashes = designs.map { design in
      design.failures.reviewed.filter(design.failures.assessment.isSinglePointOfFailure)
        .compactMap(\.failure.namedElements.first).filter {
          !$0.isDomain && $0.failureClass != .machine
        }
        .map { Words.noun(of: $0.failureClass) }.uniqued
    }
    if Set(crashes).count > 1 {
      faults.add(
        where: { !crashes[$0].isEmpty },
        verb: ("does not survive", "do not survive", "none survives"),
        "the failure of every single component", causes: crashes,
        withCauses: { "the failure of 1 \(Words.listed($0, "or")) alone" })
    }

    func isShared(_ finding: Finding) -> Bool {
      designs.allSatisfy { design in design.findings.contains { $0.rule == finding.rule } }
    }
    // The other clauses and the figures cover the topology.
    for (column, design) in designs.enumerated() {
      guard let finding = design.findings.first(where: { !isShared($0) && !$0.concernsTopology }),
        finding.severity == .error
      else { continue }
      faults.add(
        where: { $0 == column }, verb: ("has", "have", "has"), "an error (\(finding.message))")
    }
  }

  /// The clauses so far, and the designs that they name.
  private struct Faults {
    let comparison: DesignComparison
    private(set) var clauses: [String] = []
    private var named: Set<Int> = []

    init(comparison: DesignComparison) { self.comparison = comparison }

    /// Adds the clause for one fault. It has the `causes` of the designs instead of `object`, if they share those.
    mutating func add(
      where hasFault: (_ column: Int) -> Bool,
      verb: (singular: String, plural: String, forAll: String),
      _ object: String, causes: [[String]] = [], withCauses: ([String]) -> String? = { _ in nil }
    ) {
      let columns = comparison.names.indices.filter(hasFault)
      if columns.count == comparison.names.count, columns.count > 1 {
        return clauses.append(
          "\(clauses.isEmpty ? verb.forAll.capitalizedFirst : verb.forAll) \(object)")
      }

      let unnamed = columns.filter { !named.contains($0) }
      if unnamed.isEmpty { return }
      let byCause = causes.isEmpty ? [unnamed] : unnamed.grouped { causes[$0] }
      let isTooLong = byCause.count > 1 && unnamed.count > DesignComparison.maxExplainedDesigns
      for group in isTooLong ? [unnamed] : byCause {
        let shared = causes.isEmpty || isTooLong ? [] : causes[group[0]]
        let specific = shared.isEmpty ? nil : withCauses(shared)
        clauses.append(
          "\(comparison.subject(group, verb.singular, verb.plural)) \(specific ?? object)")
      }
      named.formUnion(unnamed)
    }
  }
}

extension ComparedDesign {
  /// The role of the only machine that is a single point of failure, such as `the load balancer`.
  fileprivate var unnamedSinglePoint: [String] {
    let fatal = failures.singles(of: .machine).filter { $0.effect.result == .down }.flatMap(
      \.failure.namedElements)
    let isOneOfSeveral = fatal.count == 1 && assessment.elements(of: .machine).count > 1
    return isOneOfSeveral ? [failures.phrase(for: .each(fatal))] : []
  }
}
