internal import Rules
package import Syntax

/// Renders source excerpts with underlined ranges, in rustc's style.
package struct Snippet {
  /// A range to underline, and its label.
  package struct Mark {
    package let span: Span
    let label: String
    let isPrimary: Bool

    package init(span: Span, label: String, isPrimary: Bool) {
      self.span = span
      self.label = label
      self.isPrimary = isPrimary
    }
  }

  /// The most marks to show. The rest are only counted.
  private static let maxMarks = 6
  /// Marks in one file share a block if they are at most this many lines apart.
  private static let maxLineDistance = 12
  /// The most bytes of a long line that are examined on each side of a mark.
  private static let maxContextBytes = 2000

  private let files: FileTexts
  private let theme: Theme
  private let role: Theme.Role
  /// The width of the line numbers.
  private let gutterWidth: Int
  /// The columns to the right of the gutter.
  private let availableWidth: Int

  /// Returns the excerpts for `marks`, the first of which is the primary. Its block comes first,
  /// and each block has a location header.
  package static func lines(
    _ marks: [Mark], files: FileTexts, theme: Theme, role: Theme.Role, width: Int = .max
  ) -> [String] {
    let shown = marks.prefix(maxMarks).map { PlacedMark($0, files) }
    guard let primary = shown.first else { return [] }

    // A mark in a running cluster is shown by its object and field, without a line number.
    let marksWithLineNumbers = shown.filter { $0.location == nil }
    let lastLineNumbers = marksWithLineNumbers.map { files.originalLine($0.lastLine, in: $0.file) }
    let gutterWidth = String(lastLineNumbers.max() ?? 1).count
    let snippet = Snippet(
      files: files, theme: theme, role: role, gutterWidth: gutterWidth,
      availableWidth: width - gutterWidth - " | ".count)

    var lines = blocks(shown).flatMap { snippet.excerpt(of: $0, primary: primary) }
    let omittedCount = marks.count - shown.count
    if omittedCount > 0 {
      lines.append("\(snippet.gutterPadding)\(theme.paint("=", .place)) and \(omittedCount) more")
    }
    return lines
  }

  /// Returns the header and the lines of a block. The header has `-->` and the primary mark's location if
  /// the block contains that mark, and otherwise `:::` and the location of its first mark.
  private func excerpt(of marks: [PlacedMark], primary: PlacedMark) -> [String] {
    let hasPrimary = marks.contains { $0.mark.isPrimary && $0.mark.span == primary.mark.span }
    let place = hasPrimary ? primary : marks[0]
    let arrow = "\(gutterPadding)\(theme.paint(hasPrimary ? "-->" : ":::", .place)) "

    guard let location = place.location else {
      return [arrow + files.place(place.mark.span)] + block(marks)
    }
    let header = arrow + "\(files.path(place.file)), \(Visible.text(location.object))"
    return [header] + field(location.field, place.mark)
  }

  /// Groups marks into blocks: the primary's first, then by file in order of mention, then by line.
  private static func blocks(_ marks: [PlacedMark]) -> [[PlacedMark]] {
    var blocks: [[PlacedMark]] = []
    for file in marks.map(\.file).uniqued {
      let here = marks.filter { $0.file == file }.sorted {
        ($0.firstLine, $0.mark.span) < ($1.firstLine, $1.mark.span)
      }
      var block: [PlacedMark] = []
      var end = 0
      for mark in here {
        if !block.isEmpty, mark.firstLine > end + maxLineDistance || mark.location != nil {
          blocks.append(block)
          block = []
          end = 0
        }
        block.append(mark)
        end = max(end, mark.lastLine)
      }
      blocks.append(block)
    }
    guard let first = blocks.firstIndex(where: { $0.contains { $0.mark.isPrimary } }) else {
      return blocks
    }
    blocks.insert(blocks.remove(at: first), at: 0)
    return blocks
  }

  private var gutterPadding: String { String(repeating: " ", count: gutterWidth + 1) }

  private var bar: String { theme.paint("|", .place) }

  /// Returns the marked lines. A gap of one line is shown, and a longer one is elided.
  private func block(_ marks: [PlacedMark]) -> [String] {
    guard let file = marks.first?.file else { return [] }
    var byLine: [Int: [(part: Underline.Mark, span: Span)]] = [:]
    for mark in marks {
      for (line, part) in mark.parts(files) {
        byLine[line, default: []].append((part, mark.mark.span))
      }
    }
    var lines = ["\(gutterPadding)\(bar)"]
    var previous: Int?
    for (number, parts) in byLine.sorted(by: { $0.key < $1.key }) {
      if let previous, number == previous + 2 {
        // A line that has only a comment is empty once that is dropped.
        let gap = source(previous + 1, in: file, marks: [])
        lines += gap[0].hasSuffix(bar) ? [theme.paint("...", .place)] : gap
      } else if let previous, number > previous + 2 {
        lines.append(theme.paint("...", .place))
      }
      lines += source(number, in: file, marks: parts)
      previous = number
    }
    return lines
  }

  /// Returns the name of an object's field, and the line of its value that has the mark.
  private func field(_ name: String, _ mark: Mark) -> [String] {
    let (file, start) = (mark.span.file, Int(mark.span.start))
    let bytes = files.secrets(file).masked
    let line = files.lines(file).range(ofLine: files.lines(file).position(of: start).line)
    let title = "\(gutterPadding)\(bar) \(Visible.text(name)):"
    guard line.contains(start), mark.span.end <= line.upperBound else {
      return [title + (mark.label.isEmpty ? "" : " \(Visible.text(mark.label))")]
    }
    let (quote, escape) = (UInt8(ascii: "\""), UInt8(ascii: "\\"))
    let before = bytes[line.lowerBound..<start].lastIndex { $0 == quote || $0 == escape }
    let from = before.map { $0 + (bytes[$0] == escape ? 2 : 1) }
    let end = bytes[Int(mark.span.end)..<line.upperBound].firstIndex { $0 == quote || $0 == escape }
    let isInString = !bytes[line.lowerBound..<start].count { $0 == quote }.isMultiple(of: 2)
    let range = isInString ? min(start, from ?? start)..<(end ?? line.upperBound) : mark.span.range
    let part = Underline.Mark(range: mark.span.range, label: mark.label, isPrimary: mark.isPrimary)
    return [title] + source(range, number: nil, in: file, marks: [(part, mark.span)])
  }

  private func source(_ number: Int, in file: FileID, marks: [(part: Underline.Mark, span: Span)])
    -> [String]
  {
    source(files.lines(file).range(ofLine: number), number: number, in: file, marks: marks)
  }

  /// Returns a source line and its underlines. A line too long to show all of its marks is repeated
  /// for the remaining ones.
  private func source(
    _ range: Range<Int>, number: Int?, in file: FileID, marks: [(part: Underline.Mark, span: Span)]
  ) -> [String] {
    let bytes = files.secrets(file).masked
    var rest = marks.map(\.part)
    var lines: [String] = []
    repeat {
      let focus = rest.first { $0.isPrimary } ?? rest.first
      let center = focus?.range.lowerBound ?? range.lowerBound
      let window = (center - Self.maxContextBytes..<center + Self.maxContextBytes).clamped(
        to: range)
      func shifted(_ range: Range<Int>) -> Range<Int> {
        range.lowerBound - window.lowerBound..<range.upperBound - window.lowerBound
      }
      let text = files.printable(
        Array(bytes[window]), of: file, marks: marks.map { (shifted($0.part.range), $0.span) })
      let display = DisplayLine(
        text, line: text.indices, focus: center - window.lowerBound, width: availableWidth)
      let here = rest.filter { display.shows(shifted($0.range).lowerBound) || $0 == focus }
      let underlined = here.map {
        Underline.Mark(range: shifted($0.range), label: $0.label, isPrimary: $0.isPrimary)
      }
      rest.removeAll { here.contains($0) }
      let gutter = number.map { numbered(files.originalLine($0, in: file)) } ?? gutterPadding + bar
      lines.append("\(gutter) \(display.text)".trimmedEnd)
      lines += Underline(underlined, on: display, width: availableWidth).lines(theme, role).map {
        "\(gutterPadding)\(bar) \($0)"
      }
    } while !rest.isEmpty
    return lines
  }

  private func numbered(_ number: Int) -> String {
    let label = String(number)
    let blanks = String(repeating: " ", count: max(0, gutterWidth - label.count))
    return "\(theme.paint(blanks + label, .place)) \(bar)"
  }
}

/// A mark and the lines it is on.
private struct PlacedMark {
  let mark: Snippet.Mark
  let firstLine: Int
  let lastLine: Int
  /// The object and field, if the mark is in a running cluster.
  let location: ObjectLocation?

  init(_ mark: Snippet.Mark, _ files: FileTexts) {
    self.mark = mark
    location = files.objectLocation(mark.span)
    let map = files.lines(mark.span.file)
    let start = Int(mark.span.start)
    firstLine = map.position(of: start).line
    // A line break at the end belongs to the line that it ends.
    lastLine = max(firstLine, map.position(of: max(start, Int(mark.span.end) - 1)).line)
  }

  var file: FileID { mark.span.file }

  /// Returns the range to underline on each line. A multiline mark underlines only its first and
  /// last lines, with the label on the last.
  func parts(_ files: FileTexts) -> [(line: Int, part: Underline.Mark)] {
    let map = files.lines(file)
    let bytes = files.file(file)?.bytes ?? []
    let start = min(Int(mark.span.start), bytes.count)
    let end = min(Int(mark.span.end), bytes.count)
    func part(_ range: Range<Int>, _ label: String) -> Underline.Mark {
      Underline.Mark(range: range, label: label, isPrimary: mark.isPrimary)
    }
    guard lastLine > firstLine else { return [(firstLine, part(start..<end, mark.label))] }
    let head = map.range(ofLine: firstLine)
    let tail = map.range(ofLine: lastLine)
    let indent = bytes[tail].prefix(while: \.isBlank).count
    let from = min(tail.lowerBound + indent, end)
    let to = min(end, tail.upperBound)
    return [
      (firstLine, part(start..<max(start, head.upperBound), "")),
      (lastLine, part(from..<max(from, to), mark.label)),
    ]
  }
}

extension Finding {
  /// The primary range, followed by the related ones.
  package var marks: [Snippet.Mark] {
    [Snippet.Mark(span: span, label: label ?? "", isPrimary: true)]
      + related.map { Snippet.Mark(span: $0.span, label: $0.message, isPrimary: false) }
  }
}
