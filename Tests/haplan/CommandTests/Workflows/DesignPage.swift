import Foundation

/// A Markdown page, split into haplan's tables and the team's prose without any of haplan's code.
struct DesignPage {
  struct Table {
    let cluster: String
    let text: String
    let lines: ClosedRange<Int>
  }

  private(set) var tables: [Table] = []
  /// The lines outside the tables, with `<NAME>` in the place of each table.
  private(set) var outline: [String] = []
  private(set) var overviewRows: [String] = []

  init(_ text: String) {
    let lines = text.components(separatedBy: "\n")
    var start: Int?
    for (index, line) in lines.enumerated() {
      if line.hasPrefix("<!-- haplan table") { start = index }
      guard let first = start else {
        if line.hasPrefix("|") { overviewRows.append(line) } else { outline.append(line) }
        continue
      }
      guard line == "-->" else { continue }

      let block = lines[first...index]
      let name = block.first { $0.hasPrefix("cluster ") }?.trimmingPrefix("cluster ") ?? ""
      tables.append(
        Table(
          cluster: String(name), text: block.joined(separator: "\n"), lines: first + 1...index + 1))
      outline.append("<\(name)>")
      start = nil
    }
  }

  subscript(cluster: String) -> Table? { tables.first { $0.cluster == cluster } }

  func overviewRow(of cluster: String) -> String? {
    overviewRows.first { $0.hasPrefix("| \(cluster) |") }
  }
}
