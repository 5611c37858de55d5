internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Recovers command output by blanking out email quoting, host or timestamp prefixes and terminal
/// escape sequences. Byte offsets are preserved.
package enum OutputCleaner {
  /// Escape sequences can hide the words of other signatures.
  static let signature = Signature.mark("\u{1B}[")

  /// The maximum number of lines before the prefixed output starts.
  private static let maxLeadingLines = 8

  /// Returns a cleaned text to read instead of the one that gave `result`, or `nil` if it is clean.
  static func of(_ file: SourceFile, insteadOf result: ReadResult) -> SourceFile? {
    if let text = withoutLinePrefixes(file) { return text }
    let isQuoted = result.parts.contains { part in part.nodes.contains { $0.name.hasPrefix(">") } }
    if isQuoted { return PastedText.quotedEmailText(in: file) }
    // In a recorded session, the shell's bracketed-paste sequence directly precedes the output.
    let isSession = ByteSearch.contains("\u{1B}[?2004", in: file.bytes)
    return result.isValid && !isSession ? nil : removingANSIEscapes(file)
  }

  /// Blanks out the `sops:` metadata of an encrypted file, or returns `nil` if there is none.
  static func withoutSopsMetadata(_ file: SourceFile) -> SourceFile? {
    guard ByteSearch.contains("ENC[AES256_GCM", in: file.bytes) else { return nil }
    // In a flow mapping, the metadata is indented and ends with a brace.
    var depth: Int?
    let metadata = Array(file.lines).filter { line in
      let text = file.bytes[line]
      if let open = depth,
        text.dropFirst(open).first.map({ " -}".utf8.contains($0) }) ?? (open == 0)
      {
        return true
      }
      let key = text.drop { $0 == 0x20 }
      depth = key.starts(with: "sops:".utf8) ? key.startIndex - line.lowerBound : nil
      return depth != nil
    }
    return metadata.isEmpty ? nil : file.blanked(metadata)
  }

  // MARK: Line prefixes

  /// Blanks out a prefix that all or most lines share.
  private static func withoutLinePrefixes(_ file: SourceFile) -> SourceFile? {
    var last: ArraySlice<UInt8>?
    var leads: [Range<Int>] = []
    var most = leads
    var lines = 0
    for line in file.lines where file.bytes[line].contains(where: { $0 > 0x20 }) {
      lines += 1
      let linePrefix = linePrefix(of: file.bytes[line])
      if linePrefix == nil || last.map({ !prefixesMatch($0, linePrefix ?? []) }) ?? false {
        most = leads.count > most.count ? leads : most
        leads = []
      }
      if let linePrefix { leads.append(linePrefix.startIndex..<linePrefix.endIndex) }
      if max(leads.count, most.count) < 2, lines > maxLeadingLines { return nil }
      last = linePrefix
    }
    if leads.count < 2, most.count * 2 > lines { leads = most }
    guard leads.count > 1, let first = leads.first else { return nil }
    return file.blanked([0..<first.lowerBound] + leads)
  }

  /// Returns a prefix like `m1: `, `m1 | `, `2026-02-03T10:11:12Z `, `[10:11] ` or that of `cat -n`.
  private static func linePrefix(of line: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    let word = line.drop { $0 == 0x20 }.prefix { $0 > 0x20 }
    let rest = line[word.endIndex...]
    guard let first = word.first, let end = word.last, let blank = rest.first else { return nil }
    if blank == 0x09 { return word.allSatisfy(\.isDigit) ? line[...word.endIndex] : nil }
    let isTime =
      (first.isDigit || first == UInt8(ascii: "[")) && word.contains(UInt8(ascii: ":"))
      && word.allSatisfy { $0.isDigit || "[]:.-TZ".utf8.contains($0) }
    if isTime || end == UInt8(ascii: ":") { return line[...word.endIndex] }
    // `7 | ExecStart=…` is a source excerpt in a diagnostic, not a host prefix.
    let isName = first != UInt8(ascii: "|") && !word.allSatisfy(\.isDigit)
    return isName && rest.starts(with: " | ".utf8)
      ? line[..<(word.endIndex + 3)] : nil
  }

  /// Whether two prefixes match. Those of equal length that contain digits count as equal.
  private static func prefixesMatch(_ one: ArraySlice<UInt8>, _ other: ArraySlice<UInt8>) -> Bool {
    one.elementsEqual(other)
      || one.count == other.count && [one, other].allSatisfy { $0.contains(where: \.isDigit) }
  }

  // MARK: Terminals

  /// Blanks out ANSI escape sequences. A carriage return before any text becomes a line break.
  private static func removingANSIEscapes(_ file: SourceFile) -> SourceFile? {
    let escape: UInt8 = 0x1B
    guard ByteSearch.firstIndex(of: escape, in: file.bytes) != nil else { return nil }
    var bytes = file.bytes
    for line in file.lines {
      var place = line.lowerBound
      var isStart = true
      while place < line.upperBound {
        if bytes[place] == escape {
          let isSequence = place + 1 < line.upperBound && bytes[place + 1] == UInt8(ascii: "[")
          let rest = (place + 2)..<max(place + 2, line.upperBound)
          let end = isSequence ? rest.first { (0x40...0x7E).contains(bytes[$0]) } : nil
          for index in place...min(end ?? place, line.upperBound - 1) { bytes[index] = 0x20 }
        } else if bytes[place] == 0x0D, place + 1 < line.upperBound {
          bytes[place] = isStart ? 0x0A : 0x20
        } else if bytes[place] > 0x20 {
          isStart = false
        }
        place += 1
      }
    }
    return SourceFile(id: file.id, path: file.path, bytes: bytes)
  }
}
