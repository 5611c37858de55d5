package import Syntax

/// The lines of an item in a block collection or an inventory, and the comments around them.
struct CommentedLines {
  /// The start of the item's first line.
  let start: Int
  /// The end of its last line, including the comment lines that are indented inside it.
  private(set) var end: Int
  /// The start of the comment lines directly above it, or else `start`.
  private(set) var commentStart: Int
  private let text: EditedText

  init(of range: Range<Int>, in text: EditedText) {
    self.text = text
    let first = text.line(at: range.lowerBound)
    start = first.lowerBound
    commentStart = start
    // The span of a block scalar includes its last line break.
    end = text.line(at: max(range.lowerBound, range.upperBound - 1)).upperBound
    let indent = text.bytes[first].prefix(while: \.isBlank).count
    while let above = line(before: commentStart), commentIndent(of: above) ?? .max <= indent {
      commentStart = above.lowerBound
    }
    while let below = line(after: end), commentIndent(of: below) ?? 0 > indent {
      end = below.upperBound
    }
  }

  var comment: String { text.file.text(commentStart..<start) }
  var followsBlankLine: Bool { blankLineAbove != nil }
  /// Whether a comment or a blank line sets the item off from the previous one.
  var startsSection: Bool { commentStart < start || followsBlankLine }

  fileprivate var blankLineAbove: Range<Int>? { line(before: commentStart).flatMap(ifBlank) }
  fileprivate var blankLineBelow: Range<Int>? { line(after: end).flatMap(ifBlank) }

  private func ifBlank(_ line: Range<Int>) -> Range<Int>? {
    text.bytes[line].allSatisfy(\.isBlank) ? line : nil
  }

  private func line(before start: Int) -> Range<Int>? {
    start > text.file.byteOrderMarkLength ? text.line(at: start - 1) : nil
  }

  private func line(after end: Int) -> Range<Int>? {
    let next = text.endOfLine(at: end)
    return next < text.bytes.count ? text.line(at: next) : nil
  }

  /// Returns the indentation of a line that has only a comment. An inventory also has `;` comments.
  private func commentIndent(of line: Range<Int>) -> Int? {
    let code = text.bytes[line].drop(while: \.isBlank)
    return code.first.flatMap { "#;".utf8.contains($0) ? code.startIndex - line.lowerBound : nil }
  }
}

extension EditedText {
  /// A machine to remove, and the name by which a comment may mention it.
  package typealias RemovedMachine = (range: Range<Int>, name: String)

  /// Returns edits that remove machines from one list or mapping, with their comments.
  package func removal(ofMachines removed: [RemovedMachine], from parent: DataNode) -> [TextEdit] {
    guard parent.style == .block else { return removal(ofItems: removed.map(\.range)) }
    return removal(ofMachines: removed, among: parent.writtenChildren.map(\.span.range))
  }

  /// Returns edits that remove the lines of machines, and each comment that is only about them.
  /// `siblings` has every item of their list, in order.
  package func removal(ofMachines removed: [RemovedMachine], among siblings: [Range<Int>])
    -> [TextEdit]
  {
    if removed.isEmpty { return [] }
    let all = siblings.map { CommentedLines(of: $0, in: self) }
    func isRemoved(_ index: Int) -> Bool { removed.contains { $0.range == siblings[index] } }
    return removed.flatMap { machine -> [TextEdit] in
      guard let index = siblings.firstIndex(of: machine.range) else { return [] }
      let lines = all[index]
      // A comment heads every item up to the next comment or blank line.
      let sectionEnd = all.indices[(index + 1)...].first { all[$0].startsSection } ?? all.count
      let isWholeSection = (index..<sectionEnd).allSatisfy(isRemoved)
      // Above the first item, it heads the whole list, unless the others have their own.
      let headsList = index == 0 && all[sectionEnd...].first?.comment.isEmpty != false
      let words = lines.comment.utf8.split { !$0.isNamePart && $0 != UInt8(ascii: "-") }
      let namesMachine = words.contains { $0.elementsEqual(machine.name.utf8) }
      let isDisabledItem = ["# - ", "#- "].contains(where: lines.comment.hasSubstring)
      let takesComment = !isDisabledItem && (isWholeSection && !headsList || namesMachine)
      let start = takesComment ? lines.commentStart : lines.start
      var removed = [start..<lines.end]
      let removesSection = isWholeSection && start == lines.commentStart
      if removesSection, let blank = index == 0 ? lines.blankLineBelow : lines.blankLineAbove {
        removed.append(blank)
      }
      return removed.map(removalOfLines)
    }
  }
}
