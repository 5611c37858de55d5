internal import ClusterModel
package import FaultTolerance
internal import Rendering
internal import Syntax

/// A table with one column for each design, independent of the output format.
package struct DesignComparison {
  /// One figure of every design.
  struct Row {
    static let notApplicable = "–"

    /// Identifies the figure regardless of wording, such as `tolerance/zone`.
    let id: String
    let group: Group
    /// The name in JSON and CSV.
    let title: String
    /// The name in a table for people; `nil` if only JSON and CSV have the row.
    let label: String?
    /// The thing that a tolerance counts, in the singular.
    var noun = ""
    /// The value of each design; `nil` if the figure does not apply to it.
    var figures: [DesignFigure?]

    var values: [String?] { figures.map { $0?.text } }
    var differs: Bool { Set(values).count > 1 }
    /// Whether the designs that it applies to differ, which is what a reader looks for.
    var isMarked: Bool { Set(figures.compactMap { $0?.cell }).count > 1 }
    var cells: [String] { figures.map { $0?.cell ?? Self.notApplicable } }
    /// Whether the figure is unknown for every design that it applies to.
    var isUnknown: Bool { figures.allSatisfy { $0?.isUnknown ?? true } }

    /// Returns the number of failures that all of these designs are known to survive.
    func leastCount(among columns: [Int]) -> Int {
      columns.map { figures[$0]?.count ?? 0 }.min() ?? 0
    }
  }

  /// The sections of the table. The raw value is the name in JSON and CSV.
  enum Group: String, CaseIterable {
    case size = "Size"
    case tolerance = "Can lose"
    case failover = "Failover"
    case result = "Result"
    case requirements = "Requirements"
  }

  let names: [String]
  private(set) var rows: [Row] = []
  /// The assumptions and unknowns behind the figures, each with the designs that it applies to.
  private(set) var notes: [String] = []

  /// The designs that lack facts which could change their tolerance.
  private(set) var incompleteDesigns: [String] = []

  /// The rows for people by section, without empty sections. The requirements decide a review, so they
  /// come first.
  var groups: [(title: String, rows: [Row])] {
    let shown = allRows.filter { $0.label != nil && !$0.isUnknown }
    let order: [Group] = [.requirements, .size, .tolerance, .failover, .result]
    return order.compactMap { group in
      let rows = shown.filter { $0.group == group }
      let isAvailability = group == .result && !rows.contains { $0.id == "cost" }
      return rows.isEmpty ? nil : (isAvailability ? "Availability" : group.rawValue, rows)
    }
  }

  /// Every row in the order of the sections, for JSON and CSV.
  var allRows: [Row] { Group.allCases.flatMap { group in rows.filter { $0.group == group } } }

  /// `costs` has the cost of each design, if they were planned. `premises` has the assumptions that
  /// they were generated from, and is `nil` unless they come from options. `variants` returns a design
  /// under the requirements of each of the others.
  package init(
    _ designs: [(name: String, assessment: Assessment)], costs: [String] = [],
    premises: [String]? = nil, variants: (Assessment) -> [Assessment] = { _ in [] }
  ) {
    names = designs.map(\.name)
    var caveats: [Caveat] = []
    for (column, design) in designs.enumerated() {
      let figures = DesignFigures(
        design.assessment, variants: variants(design.assessment), isGenerated: premises != nil)
      add(figures, inColumn: column)
      caveats += (premises ?? []).map { (.init(label: "Assumed", text: $0), design.name) }
      if figures.isIncomplete { incompleteDesigns.append(design.name) }
      caveats += figures.caveats.map { ($0, design.name) }
    }
    if !costs.isEmpty {
      rows.append(
        Row(
          id: "cost", group: .result, title: "cost", label: "cost",
          figures: costs.map { DesignFigure($0) }))
      // A plan states its own assumptions and risks.
      caveats = []
      incompleteDesigns = []
    }

    for phrase in unknownRowPhrases {
      caveats += names.map { (.init(label: "Unknown", text: phrase), $0) }
    }

    func isLast(_ caveat: Caveat) -> Bool { caveat.line.label == DesignFigures.notCovered }
    let ordered = caveats.filter { !isLast($0) } + caveats.filter(isLast)
    notes = ordered.grouped(by: \.line.label).flatMap(notes(for:))
  }

  /// The phrases that stand in for the rows that are unknown for every design. Another note covers those
  /// that depend on the load balancer.
  private var unknownRowPhrases: [String] {
    allRows.filter { $0.label != nil && $0.isUnknown && $0.figures.contains(.unknown) }.grouped(
      by: \.group
    ).map { rows in
      switch rows[0].group {
      case .failover: "the time for \(Words.listed(rows.map(\.title))) failover"
      case .tolerance: "the tolerance for \(Words.listed(rows.map(\.noun))) failures"
      case .size, .result, .requirements: "the \(Words.listed(rows.map(\.title)))"
      }
    }
  }

  /// Fills one column. A figure that the earlier designs lack gets a row after the previous figure.
  private mutating func add(_ figures: DesignFigures, inColumn column: Int) {
    var next = 0
    for own in figures.rows {
      let existing = rows.firstIndex { $0.id == own.id }
      if existing == nil {
        var row = own
        row.figures = names.map { _ in nil }
        rows.insert(row, at: next)
      }

      let index = existing ?? next
      rows[index].figures[column] = own.figures[0]
      next = index + 1
    }
  }

  private typealias Caveat = (line: LabeledLine, design: String)

  /// Returns the notes for the caveats with one label: one for each set of designs that they apply to,
  /// starting with the largest.
  private func notes(for caveats: [Caveat]) -> [String] {
    let clauses = caveats.grouped(by: \.line.text).map { group in
      (text: group[0].line.text, owners: group.map(\.design).uniqued)
    }
    let groups = clauses.grouped(by: \.owners).sorted { $0[0].owners.count > $1[0].owners.count }
    return groups.map { group in
      let owners = group[0].owners
      let scope = owners.count == names.count ? "" : " (\(designs(named: owners)))"
      return "\(caveats[0].line.label)\(scope): \(group.map(\.text).joined(separator: "; "))."
    }
  }

  /// Returns a phrase for some of the designs, which is their etcd topology if no other design has it.
  private func designs(named owners: [String]) -> String {
    let topologies = figures("topology")
    for topology in ["stacked", "external"] {
      let designs = names.indices.filter { topologies[$0]?.text == topology }.map { names[$0] }
      if owners.count > 1, designs == owners { return "\(topology) etcd" }
    }
    return Words.listed(owners)
  }

  /// Compares the clusters of several paths. Those with the same name go by their paths.
  package init(
    _ reports: [(path: String, table: TableReport)], premises: [String]?,
    variants: (Assessment) -> [Assessment]
  ) {
    let names = reports.flatMap(\.table.clusters).map(\.cluster.name)
    self.init(
      reports.flatMap { path, table in
        table.clusters.map { assessment in
          let name = assessment.cluster.name
          let place = table.clusters.count == 1 ? path : "\(path): \(name)"
          return (name: names.count { $0 == name } == 1 ? name : place, assessment: assessment)
        }
      }, premises: premises, variants: variants)
  }
}
