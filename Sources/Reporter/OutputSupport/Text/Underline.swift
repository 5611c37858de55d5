internal import Syntax

/// The underlines and labels below one source line. The rightmost mark has its label inline, and
/// the other labels hang below their marks:
///
///     ----  ^^^^ the renew deadline
///     |
///     the lease
struct Underline {
  /// A range to underline, and its label.
  struct Mark: Hashable {
    /// Byte offsets in the file, which `Underline.init` converts to columns.
    let range: Range<Int>
    let label: String
    let isPrimary: Bool
  }

  private let marks: [Mark]
  private let width: Int

  init(_ marks: [Mark], on line: DisplayLine, width: Int = .max) {
    self.width = width
    self.marks = marks.map { mark in
      let columns = line.columns(of: mark.range)
      return Mark(
        range: columns.lowerBound..<max(columns.upperBound, columns.lowerBound + 1),
        label: Visible.text(mark.label), isPrimary: mark.isPrimary)
    }
  }

  func lines(_ theme: Theme, _ role: Theme.Role) -> [String] {
    guard !marks.isEmpty else { return [] }
    let inline = inlineIndex.flatMap { index in
      marks[index].range.upperBound + DisplayWidth.of(marks[index].label) < width ? index : nil
    }
    let hanging = marks.indices.filter { $0 != inline && !marks[$0].label.isEmpty }
      .map { marks[$0] }.sorted { $0.range.lowerBound < $1.range.lowerBound }
    var lines = [underlineRow(theme, role)]
    if let inline, !marks[inline].label.isEmpty {
      let mark = marks[inline]
      lines[0] += theme.paint(" " + mark.label, mark.isPrimary ? role : .place)
    }
    guard !hanging.isEmpty else { return lines }
    if marks.count > 1 { lines.append(bars(hanging, theme, role).text) }
    for index in hanging.indices.reversed() {
      let mark = hanging[index]
      let before = hanging[..<index].filter { $0.range.lowerBound < mark.range.lowerBound }
      let (text, column) = bars(Array(before), theme, role)
      // A label that does not fit moves left as far as the bars allow, and then wraps.
      let fitting = min(mark.range.lowerBound, width - DisplayWidth.of(mark.label))
      let start = max(fitting, min(column == 0 ? 0 : column + 1, mark.range.lowerBound))
      let blanks = String(repeating: " ", count: start - column)
      let label = start == fitting ? [mark.label] : Terminal.wrapped(mark.label, width - start)
      lines += label.map { text + blanks + theme.paint($0, mark.isPrimary ? role : .place) }
    }
    return lines
  }

  /// The mark that ends last; among those that end together the primary, then the shortest.
  private var inlineIndex: Int? {
    marks.indices.max { left, right in
      let (left, right) = (marks[left], marks[right])
      return (left.range.upperBound, left.isPrimary ? 1 : 0, left.range.lowerBound)
        < (right.range.upperBound, right.isPrimary ? 1 : 0, right.range.lowerBound)
    }
  }

  /// Returns the row of `^` and `-`. The primary mark wins where they overlap.
  private func underlineRow(_ theme: Theme, _ role: Theme.Role) -> String {
    var row = [UInt8](repeating: UInt8(ascii: " "), count: marks.map(\.range.upperBound).max() ?? 0)
    for mark in marks.sorted(by: { !$0.isPrimary && $1.isPrimary }) {
      let sign = UInt8(ascii: mark.isPrimary ? "^" : "-")
      for column in mark.range { row[column] = sign }
    }
    var text = ""
    var rest = row[...]
    while let first = rest.first {
      let run = rest.prefix { $0 == first }
      let underlineRow = String(decoding: run, as: UTF8.self)
      switch first {
      case UInt8(ascii: "^"): text += theme.paint(underlineRow, role)
      case UInt8(ascii: "-"): text += theme.paint(underlineRow, .place)
      default: text += underlineRow
      }
      rest = rest.dropFirst(run.count)
    }
    return text
  }

  /// Returns a bar below the start of each mark, and the column after the last bar.
  private func bars(
    _ marks: [Mark], _ theme: Theme, _ role: Theme.Role
  ) -> (text: String, column: Int) {
    var text = ""
    var column = 0
    for mark in marks where mark.range.lowerBound >= column {
      text += String(repeating: " ", count: mark.range.lowerBound - column)
      text += theme.paint("|", mark.isPrimary ? role : .place)
      column = mark.range.lowerBound + 1
    }
    return (text, column)
  }
}
