package import Syntax

/// Detects Unicode lookalikes of ASCII characters, which word processors, chat apps and web pages
/// insert into copied text. No config format accepts them.
package enum LookalikeCharacters {
  /// Returns a lookalike's description and its ASCII equivalent.
  private static func lookalikeInfo(of scalar: Unicode.Scalar) -> (name: String, plain: String)? {
    switch scalar.value {
    case 0xA0, 0x202F: ("a non-breaking space", " ")
    case 0x2000...0x200A, 0x205F, 0x3000: ("a Unicode space", " ")
    case 0x200B...0x200F, 0x2060, 0xFEFF, 0xAD: ("an invisible character", "")
    case 0x85, 0x2028, 0x2029: ("an invisible line break", "\n")
    case 0x201C...0x201F, 0xAB, 0xBB: ("a curly quote", "\"")
    case 0x2018...0x201B: ("a curly apostrophe", "'")
    case 0x2010...0x2015, 0x2212: ("a Unicode dash", "-")
    case 0xFF1A: ("a full-width colon", ": ")
    case 0xFF01...0xFF5E:
      ("a full-width character", String(UnicodeScalar(UInt8(scalar.value - 0xFEE0))))
    default: nil
    }
  }

  /// Replaces the byte order marks that concatenated files leave after `---`, which YAML allows,
  /// with empty comments. Returns `nil` if there are none.
  package static func removingByteOrderMarks(_ file: SourceFile) -> SourceFile? {
    guard ByteSearch.contains("---\n\u{FEFF}", in: file.bytes) else { return nil }
    var bytes = file.bytes
    let mark = Array("---\n\u{FEFF}".utf8)
    for place in bytes.indices.dropLast(mark.count) where bytes[place...].starts(with: mark) {
      bytes.replaceSubrange((place + 4)..<(place + 7), with: "# \n".utf8)
    }
    return SourceFile(id: file.id, path: file.path, bytes: bytes)
  }

  /// Reports a Unicode space before or after a key, which YAML and Ansible treat as part of the key.
  package static func indentation(in file: SourceFile) -> InputProblem? {
    guard !ByteSearch.isASCII(file.bytes) else { return nil }
    return file.lines.firstResult { line -> InputProblem? in
      let text = file.bytes[line]
      let entry = text.drop { $0 <= 0x20 }
      let key = entry.first?.isLowercase == true ? entry.prefix(while: \.isNamePart) : []
      let rest = entry.dropFirst(key.count)
      let start = rest.startIndex + (!key.isEmpty && rest.first == 0x3A ? 1 : 0)
      // After a key without a colon, only `key :` and `host name=value` are settings.
      let next = rest.dropFirst(2).drop(while: \.isNamePart).first
      guard start < text.endIndex, text[start] >= 0x80,
        key.isEmpty ? text.contains(0x3A) : rest.first == 0x3A || next == 0x3A || next == 0x3D,
        let first = file.text(start..<line.upperBound).unicodeScalars.first,
        lookalikeInfo(of: first)?.plain == " "
      else { return nil }
      return problem(in: file, start..<start + UTF8.width(first))
    }
  }

  /// Reports an earlier non-breaking space after a colon. YAML treats both as part of the key and
  /// fails only on a later line.
  package static func spaceAfterColonProblem(in file: SourceFile, _ end: Int) -> InputProblem? {
    let bytes = file.bytes
    guard ByteSearch.contains(":\u{A0}", in: bytes) else { return nil }
    let colon = bytes.indices.prefix(end).last { place in
      bytes[place] == 0x3A && bytes[(place + 1)...].starts(with: [0xC2, 0xA0])
    }
    return colon.flatMap { problem(in: file, $0..<min($0 + 3, bytes.count)) }
  }

  /// Returns the first lookalike in `range`, with its place.
  private static func first(in file: SourceFile, _ range: Range<Int>) -> (
    scalar: Unicode.Scalar, place: Range<Int>, name: String, plain: String
  )? {
    var start = range.lowerBound
    // Every lookalike starts with one of these bytes.
    while let lead = file.bytes.firstOffset(
      in: start..<range.upperBound,
      where: {
        $0 == 0xC2 || $0 == 0xE2 || $0 == 0xE3 || $0 == 0xEF
      })
    {
      let place = lead..<min(lead + (file.bytes[lead] == 0xC2 ? 2 : 3), range.upperBound)
      if let scalar = file.text(place).unicodeScalars.first,
        let (name, plain) = lookalikeInfo(of: scalar)
      {
        return (scalar, place, name, plain)
      }
      start = lead + 1
    }
    return nil
  }

  /// Returns a problem for the first lookalike in `range`.
  package static func problem(in file: SourceFile, _ range: Range<Int>) -> InputProblem? {
    guard let (scalar, place, name, plain) = first(in: file, range.clamped(to: file.bytes.indices))
    else { return nil }
    let remedy =
      plain.isEmpty || plain == "\n" ? "delete it" : "replace it with the ASCII equivalent"
    let codePoint = scalar.value.hex(4).uppercased()
    return InputProblem("found \(name) (U+\(codePoint)); \(remedy)", file.span(place))
  }

  /// Returns the file with lookalikes replaced by ASCII, or `nil` if it has none.
  package static func meant(by file: SourceFile) -> SourceFile? {
    var bytes: [UInt8] = []
    var start = file.byteOrderMarkLength
    while let (_, place, _, plain) = first(in: file, start..<file.bytes.count) {
      bytes += file.bytes[start..<place.lowerBound] + plain.utf8
      start = place.upperBound
    }
    guard start > file.byteOrderMarkLength else { return nil }
    return SourceFile(id: file.id, path: file.path, bytes: bytes + file.bytes[start...])
  }
}
