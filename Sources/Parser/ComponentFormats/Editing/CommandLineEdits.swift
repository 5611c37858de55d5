package import ClusterModel
package import FormatSupport
package import Syntax

/// Edits the flags of a command line in a unit or script, preserving backslash continuations. A file of
/// arguments gets none, because its program would take the backslash for an argument.
package struct CommandLineEdits {
  let set: FlagSet
  let text: EditedText

  package init(set: FlagSet, text: EditedText) {
    self.set = set
    self.text = text
  }

  /// Adds a flag after the last one, on its own line if the last flag has its own line.
  package func add(_ name: String, _ value: String) -> [TextEdit]? {
    guard ShellText.isSafe(value) else { return nil }
    let last = set.lastFlag?.entrySpan ?? set.anchor
    let end = last.range.upperBound
    let prefix = text.prefix(of: last.range.lowerBound)
    let word = "--\(name)=\(value)"
    let rest = text.suffix(of: end).filter { $0 != " " && $0 != "\t" }
    guard prefix.allSatisfy(\.isWhitespace), rest.allSatisfy({ $0 == "\\" }) else {
      return [text.insertion(at: end, " \(word)")]
    }
    let line = text.lineBreak(at: end) + prefix + word
    if set.style == .argumentFile { return [text.insertionOfLines([prefix + word], below: end)] }
    if rest.isEmpty {
      return [text.insertion(at: end, " \(continuation(before: last.range.lowerBound))\(line)")]
    }
    return [text.insertion(at: text.line(at: end).upperBound, "\(line) \(rest)")]
  }

  /// Removes flags from this file, along with lines that become empty. A flag that comes from a
  /// variable is removed from the variable's definition.
  package func remove(_ flags: [Flag]) -> [TextEdit]? {
    let places = flags.compactMap(place)
    let edits = places.compactMap { remove($0, among: places) }
    return edits.count == flags.count ? edits.withoutOverlap : nil
  }

  /// Returns the range of the whole flag, or `nil` if it is not contiguous.
  private func place(of flag: Flag) -> Range<Int>? {
    let entry = flag.entrySpan
    // The value may come from a variable in another file: `--name=${ETCD_NAME}`.
    let isOwn =
      entry.file == flag.nameSpan.file && entry.start <= flag.nameSpan.start
      && flag.nameSpan.end <= entry.end
      && (flag.valueSpan.file != entry.file || flag.valueSpan.end <= entry.end)
    if isOwn { return entry.range }
    guard flag.nameSpan.file == flag.valueSpan.file, flag.nameSpan.start <= flag.valueSpan.end,
      flag.isBare || isOneWord(flag)
    else { return nil }
    return flag.nameSpan.range.lowerBound..<flag.valueSpan.range.upperBound
  }

  private func isOneWord(_ flag: Flag) -> Bool {
    let end = flag.nameSpan.range.upperBound
    let between = text.file.text(end..<max(end, flag.valueSpan.range.lowerBound))
    return between == "=" || !between.isEmpty && between.allSatisfy { $0 == " " || $0 == "\t" }
  }

  /// Returns the previous line's continuation: one backslash, or two in text that a shell
  /// unescapes.
  private func continuation(before offset: Int) -> String {
    let start = text.line(at: offset).lowerBound
    guard start > 0 else { return "\\" }
    let end = text.line(at: start - 1).upperBound
    return String(repeating: "\\", count: max(1, backslashes(before: end)))
  }

  private func backslashes(before offset: Int) -> Int {
    var start = offset
    while text.bytes[safe: start - 1] == UInt8(ascii: "\\") { start -= 1 }
    return offset - start
  }

  private func remove(_ range: Range<Int>, among going: [Range<Int>]) -> TextEdit? {
    let isFirst = text.prefix(of: range.lowerBound).allSatisfy(\.isWhitespace)
    let rest = text.suffix(of: range.upperBound).filter { $0 != " " && $0 != "\t" }
    if isFirst, rest.isEmpty, set.style == .argumentFile { return text.removalOfLine(of: range) }
    if isFirst, rest.isEmpty {
      return removeLast(range, to: text.line(at: range.upperBound).upperBound, among: going)
    }
    // Keep the closing quote of a variable's value.
    if isFirst, rest == "\"" || rest == "'" {
      return removeLast(range, to: range.upperBound, among: going)
    }
    if isFirst, rest.allSatisfy({ $0 == "\\" }) { return text.removalOfLines(of: range) }
    let start = whitespaceStart(range.lowerBound)
    let goesOn = text.bytes[safe: range.upperBound] == 0x20 && !rest.allSatisfy { $0 == "\\" }
    if isFirst || goesOn || start == range.lowerBound {
      var end = range.upperBound
      while let byte = text.bytes[safe: end], byte.isBlank { end += 1 }
      return TextEdit(text.span(range.lowerBound..<end), "")
    }
    return TextEdit(text.span(start..<range.upperBound), "")
  }

  /// Removes a command's last line, and the backslash of the nearest remaining line above it.
  private func removeLast(
    _ range: Range<Int>, to end: Int, among going: [Range<Int>]
  ) -> TextEdit? {
    var start = text.line(at: range.lowerBound).lowerBound
    while start > 0 {
      let line = text.line(at: start - 1)
      start = line.lowerBound
      let count = backslashes(before: line.upperBound)
      guard count > 0 else { return nil }
      let solid = whitespaceStart(line.upperBound - count)
      let isGoing = going.contains { place in
        place.upperBound == solid && text.prefix(of: place.lowerBound).allSatisfy(\.isWhitespace)
      }
      if !isGoing { return TextEdit(text.span(solid..<end), "") }
    }
    return nil
  }

  private func whitespaceStart(_ offset: Int) -> Int {
    var start = offset
    while let byte = text.bytes[safe: start - 1], byte.isBlank { start -= 1 }
    return start
  }
}
