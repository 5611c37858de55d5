internal import CheckPipeline
internal import Reports

/// One cluster's table as found in a Markdown or HTML document.
struct WrittenTable {
  let layout: TableLayout
  let facts: TableFacts
  /// Whether the visible figures differ from those that haplan wrote.
  let isEdited: Bool
  let isHTML: Bool
  /// The visible text.
  let text: String
  /// Whether one of the enclosing comments is missing or open, so that `place` may include the user's text.
  let isDamaged: Bool
  /// The text from the opening comment to the end of the facts comment.
  let place: Range<String.Index>
  /// The numbers of the first and the last line.
  let lines: ClosedRange<Int>
  /// The whitespace before the opening comment, as in a list item.
  let indentation: String

  /// The lines as a message names them.
  var location: String { "lines \(lines.lowerBound)-\(lines.upperBound)" }

  /// The lines of the facts that record a name which the table prints. Layouts up to 21 also recorded a machine if its
  /// words were only scattered over the table.
  var shownNames: [String] {
    let words = TableWords(text)
    return facts.printedLines.filter { line in
      guard let name = line.wholeMatch(of: /shows machine ([^ %]+)/)?.1 else { return true }
      return words.has(String(name))
    }
  }

  /// Returns the tables in a document, in order.
  static func all(in text: String) -> [WrittenTable] {
    var tables: [WrittenTable] = []
    var draft = Draft(start: text.startIndex, firstLine: 1)

    for (number, line) in zip(1..., text.documentLines) {
      let content = line.withoutIndentation
      if let layout = TableLayout(marker: content) {
        draft = Draft(start: content.startIndex, firstLine: number, layout: layout)
        draft.indentation = String(line[..<content.startIndex])
      } else if content.hasPrefix(TableFacts.opening) {
        draft.checksum = content.dropFirst(TableFacts.opening.count + 1)
      } else if draft.checksum == nil {
        draft.visibleLines.append(content)
      } else if content.hasPrefix(TableFacts.closing) {
        let end = content.prefix(TableFacts.closing.count).endIndex
        tables.append(draft.table(endingAt: end, onLine: number))
        draft = Draft(start: end, firstLine: number + 1)
      } else {
        draft.facts.append(String(content))
      }
    }
    return tables
  }

  /// The part of a table that has been read so far.
  private struct Draft {
    let start: String.Index
    let firstLine: Int
    /// The layout in the opening comment; `nil` if that comment is missing.
    var layout: TableLayout?
    var indentation = ""
    var visibleLines: [Substring] = []
    /// The checksum that opens the facts comment; `nil` until that comment is reached.
    var checksum: Substring?
    var facts: [String] = []

    func table(endingAt end: String.Index, onLine lastLine: Int) -> WrittenTable {
      let text = visibleLines.joined(separator: "\n")
      let sum = Figures.sum(of: text, layout: layout ?? .first)
      // Facts escape `<`, so this is the start of a later comment, whose end was mistaken for ours.
      let runsIntoAnotherComment = facts.contains { $0.contains("<") }

      return WrittenTable(
        layout: layout ?? .first, facts: TableFacts(lines: facts), isEdited: checksum != sum[...],
        isHTML: visibleLines.first?.hasPrefix("<h") == true, text: text,
        isDamaged: layout == nil || runsIntoAnotherComment, place: start..<end,
        lines: firstLine...lastLine, indentation: indentation)
    }
  }
}

extension StringProtocol where SubSequence == Substring {
  /// The lines of a document, without its byte order mark.
  var documentLines: [Substring] {
    drop { $0 == TableCheck.byteOrderMark }
      .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
  }

  var withoutIndentation: Substring { drop { $0 == " " || $0 == "\t" } }
}
