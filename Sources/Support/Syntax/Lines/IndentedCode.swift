/// Finds the indented code blocks in Markdown or reStructuredText: lines indented by four columns
/// or a tab after a blank line (CommonMark 4.4).
public enum IndentedCode {
  /// Returns the blocks in order, skipping the ranges in `others`. List content that is indented as
  /// far is also treated as code.
  public static func find(_ text: MappedText, besides others: [Range<Int>]) -> [MappedText] {
    var blocks: [MappedText] = []
    var start: Int?
    var end = 0
    var isAfterEmpty = true
    var offset = 0
    var others = others[...]
    while offset < text.count {
      let line = text.physicalLine(at: offset)
      defer { offset = line.next }
      while let first = others.first, first.upperBound <= line.content.lowerBound {
        others.removeFirst()
      }
      let isEmpty = text.trimmed(line.content).isEmpty
      let isElse = others.first?.contains(line.content.lowerBound) ?? false
      if !isElse, !isEmpty, isIndented(text, line.content), start != nil || isAfterEmpty {
        if start == nil { start = line.content.lowerBound }
        end = line.next
      } else if !isEmpty || isElse, let begin = start {
        blocks.append(text.slice(begin..<end))
        start = nil
      }
      isAfterEmpty = isEmpty
    }
    if let begin = start { blocks.append(text.slice(begin..<end)) }
    return blocks
  }

  private static func isIndented(_ text: MappedText, _ line: Range<Int>) -> Bool {
    text.byte(line.lowerBound) == 0x09
      || (line.count >= 4
        && text.bytes[line.lowerBound..<line.lowerBound + 4].allSatisfy { $0 == 0x20 })
  }
}
