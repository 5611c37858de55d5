internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Several designs side by side, independent of the output format. People get `tableRows`, and programs get `allRows`.
package struct DesignComparison {
  /// One figure of every design.
  struct Row {
    /// Identifies the figure regardless of wording, such as `tolerance/zone`.
    let id: String
    let group: Group
    /// The name in JSON and CSV.
    let title: String
    /// The thing that a tolerance counts, in the singular.
    var noun = ""
    /// The value of each design; `nil` if the figure does not apply to it.
    var figures: [DesignFigure?]

    var values: [String?] { figures.map { $0?.text } }
    var differs: Bool { Set(values).count > 1 }

    /// Returns the number of failures that all of these designs are known to survive.
    func leastCount(among columns: [Int]) -> Int {
      columns.map { figures[$0]?.count ?? 0 }.min() ?? 0
    }
  }

  /// The sections of the figures. The raw value is the name in JSON and CSV.
  enum Group: String, CaseIterable {
    case size = "Size"
    case tolerance = "Can lose"
    case failover = "Failover"
    case result = "Result"
    case requirements = "Requirements"
  }

  let designs: [ComparedDesign]
  /// The assumptions that the designs were generated from; `nil` unless they come from options.
  let premises: [String]?
  private(set) var rows: [Row] = []
  /// Whether the table for people has every row, and the failover times of all components.
  package var isDetailed = false

  /// The names for people, in which a path has no extension unless that tells it apart.
  let names: [String]

  /// Every figure in the order of the sections, for JSON and CSV.
  var allRows: [Row] { Group.allCases.flatMap { group in rows.filter { $0.group == group } } }

  package init(_ designs: [ComparedDesign], premises: [String]? = nil) {
    self.designs = designs
    self.premises = premises
    let stems = designs.map { $0.name.replacing(/\.(ya?ml|json)$/, with: "") }
    names = Set(stems).count == stems.count ? stems : designs.map(\.name)
    for (column, design) in designs.enumerated() { add(DesignFigures(design), inColumn: column) }
  }

  /// Returns each design's figure with this ID.
  func figures(_ id: String) -> [DesignFigure?] {
    rows.first { $0.id == id }?.figures ?? designs.map { _ in nil }
  }

  /// Fills one column. A figure that the earlier designs lack gets a row after the previous figure.
  private mutating func add(_ figures: DesignFigures, inColumn column: Int) {
    var next = 0
    for own in figures.rows {
      let existing = rows.firstIndex { $0.id == own.id }
      if existing == nil {
        var row = own
        row.figures = designs.map { _ in nil }
        rows.insert(row, at: next)
      }

      let index = existing ?? next
      rows[index].figures[column] = own.figures[0]
      next = index + 1
    }
  }
}
