/// A value that a fix had to invent, such as the name of a third zone. A comment on its line marks it:
/// `# replace: c with a real zone`. Where a comment is impossible, the value starts with `prefix`.
public struct MadeUpValue: Hashable, Sendable {
  public let text: String
  /// The value that the user must supply, such as `a real zone`.
  public let wanted: String

  /// A new VIP, from the range that is reserved for documentation.
  public static let vip = MadeUpValue("192.0.2.10", replaceWith: "your VIP")
  /// The start of a name that is its own mark, in a format without comments.
  public static let prefix = "replace-this-"
  private static let separator = " with "
  /// Bounds the work on a very long line.
  private static let maxPerLine = 100

  public init(_ text: String, replaceWith wanted: String) {
    self.text = text
    self.wanted = wanted
  }

  /// The value's part of a `# replace:` comment.
  public var note: String { text + Self.separator + wanted }

  /// Returns the ranges at which the value is a whole word.
  public func ranges(in bytes: ArraySlice<UInt8>) -> [Range<Int>] {
    bytes.rangesOfSubstring(text).filter { range in
      bytes[..<range.lowerBound].last.map(Self.isWordPart) != true
        && bytes[range.upperBound...].first.map(Self.isWordPart) != true
    }
  }

  /// Returns the values that the user has not replaced yet. Changing a value or deleting its comment
  /// clears it.
  public static func all(in bytes: [UInt8]) -> [(value: MadeUpValue, range: Range<Int>)] {
    guard ByteSearch.contains("replace", in: bytes) else { return [] }
    let lines = bytes.split(separator: UInt8(ascii: "\n")).filter { line in
      line.withUnsafeBufferPointer { ByteSearch.contains("replace", in: $0) }
    }
    return lines.flatMap { line in
      let code = line[..<(line.rangeOfSubstring(" #")?.lowerBound ?? line.endIndex)]
      guard code.first != UInt8(ascii: "#") else {
        return [(value: MadeUpValue, range: Range<Int>)]()
      }
      let prefixed = code.split { !isWordPart($0) }.filter { $0.starts(with: prefix.utf8) }.map {
        (
          MadeUpValue(String(decoding: $0, as: UTF8.self), replaceWith: "the real value"),
          $0.indices
        )
      }
      return prefixed
        + named(inComment: line[code.endIndex...]).compactMap { value in
          value.ranges(in: code).last.map { (value, $0) }
        }
    }
  }

  private static func named(inComment comment: ArraySlice<UInt8>) -> [MadeUpValue] {
    let notes = comment.split(separator: UInt8(ascii: "#")).prefix(maxPerLine).flatMap {
      MarkedPlaceholder.descriptions(in: "#" + String(decoding: $0, as: UTF8.self))
    }
    return notes.prefix(maxPerLine).compactMap { note in
      guard let range = note.rangeOfSubstring(separator), range.lowerBound > note.startIndex else {
        return nil
      }
      let wanted = note[range.upperBound...].split(whereSeparator: \.isWhitespace)
      return MadeUpValue(
        String(note[..<range.lowerBound]), replaceWith: wanted.joined(separator: " "))
    }
  }

  private static func isWordPart(_ byte: UInt8) -> Bool {
    byte.isNamePart || byte == UInt8(ascii: "-") || byte == UInt8(ascii: ".")
  }
}
