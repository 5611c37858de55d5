internal import ClusterStateFormats
internal import FormatSupport
internal import Syntax

/// A row of a `ServerTable`. It describes one machine, or counts or lists several with the same role.
struct ServerTableRow {
  private struct Cell {
    let column: ServerColumn?
    let heading: Located<String>
    let text: Located<String>
  }

  /// The cells that have a heading and a value. A filler such as `-` or `:---:` is not a value.
  private let cells: [Cell]
  /// The text of a column such as `Count`, which applies only in a table with roles.
  private let countCell: Located<String>?

  init(_ texts: [Located<String>], headings: [Located<String>], columns: [ServerColumn?]) {
    cells = zip(headings.indices, texts)
      .map { index, text in Cell(column: columns[index], heading: headings[index], text: text) }
      .filter { !$0.heading.value.isEmpty && !$0.text.value.allSatisfy("-—:=".contains) }
    countCell = columns.contains(.role) ? cells.first { $0.column == .count }?.text : nil
  }

  /// Whether any cell has a value other than a repetition of its heading.
  var hasData: Bool { cells.contains { $0.text.value.inLowercase != $0.heading.value.inLowercase } }

  /// Returns one row for each machine.
  func machines(at span: Span) -> [DataTree.Row] {
    guard let names = namesInGroup else {
      return [(span, entries(omitting: countCell == nil ? [] : [.count]))]
    }

    let sharedEntries = entries(omitting: [.name, .count, .address])
    return names.map { name in
      (span, [(key: Located("name", name.span), value: name)] + sharedEntries)
    }
  }

  /// The names of the machines that the row counts or lists, or `nil` if it describes a single machine.
  private var namesInGroup: [Located<String>]? {
    let nameCell = text(in: .name)
    guard let source = nameCell ?? countCell, let role = text(in: .role) else { return nil }

    // A count of 2 for `etcd` yields `etcd-1` and `etcd-2`.
    let count = countCell.flatMap { Int($0.value) }
    let keepsName = count == 1 && nameCell != nil
    if let count, !keepsName {
      let stem =
        nameCell?.value ?? KeyTerms.words(of: role.value).joined(separator: "-").inLowercase
      let clampedCount = min(max(0, count), NodeTableFormat.maxReplicas)
      return (0..<clampedCount).map { Located("\(stem)-\($0 + 1)", source.span) }
    }

    // Either column may list names instead: `cp1, cp2`.
    let names = source.pieces.map { Located(String($0.value[...].trimmed), $0.span) }
    let isSingleMachine = nameCell != nil && names.count <= 1
    return isSingleMachine ? nil : names
  }

  private func text(in column: ServerColumn) -> Located<String>? {
    cells.first { $0.column == column }?.text
  }

  private func entries(omitting omitted: [ServerColumn?]) -> [(
    key: Located<String>, value: Located<String>
  )] {
    cells.filter { !omitted.contains($0.column) }
      .map { (key: $0.heading, value: $0.text) }
      .uniqued(by: \.key.value)
  }
}
