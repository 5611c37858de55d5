package import Syntax

/// Rewrites placeholders as single words of the same length, for formats that split at spaces and
/// braces. This covers `{{ ip }}`, `<internal ip>`, `{NAME}` and, in .cfg and .conf files, `#NAME#`.
package enum PlaceholderWords {
  /// The text that replaces an unknown expression. Every format treats it as a placeholder.
  package static let unknown = "__unknown__"
  private static let maxPlaceholderLength = 100

  /// Returns the rewritten file, or `nil` if it has no such placeholder or has template control flow.
  package static func joined(_ input: FormatInput) -> SourceFile? {
    let isSettings = ["cfg", "conf"].contains(input.fileExtension)
    guard !input.isPage, !input.looksLikeJSON,
      !["yaml", "yml", "tf"].contains(input.fileExtension),
      input.contains(oneOf: "{{ ", " {", "=<", " <") || isSettings && input.contains(" #"),
      !input.outline.hasObjects,
      !input.looksLikeScript, TemplateScan.firstControlFlow(in: input.file) == nil
    else { return nil }
    let marks: StaticString = isSettings ? "{<#" : "{<"
    var bytes = input.file.bytes
    for line in input.file.lines {
      var start = line.lowerBound
      while let place = bytes.firstOffset(
        in: start..<line.upperBound, where: { $0.isOne(of: marks) })
      {
        let end = min(line.upperBound, place + maxPlaceholderLength)
        start = join(&bytes, place..<end) ?? place + 1
      }
    }
    return bytes == input.file.bytes
      ? nil : SourceFile(id: input.file.id, path: input.file.path, bytes: bytes)
  }

  /// Restores the original spacing of a rewritten `{{ … }}` placeholder.
  package static func written(_ text: String) -> String {
    guard text.utf8.contains(UInt8(ascii: "{")) else { return text }
    return text.replacing("{{_", with: "{{ ").replacing("_}}", with: " }}")
  }

  /// Rewrites the placeholder at the start of `range`, if any, and returns the offset after it.
  private static func join(_ bytes: inout [UInt8], _ range: Range<Int>) -> Int? {
    // Holding a slice here would make every write below copy the whole file.
    let first = bytes[range.lowerBound]
    let isDouble = range.count > 1 && first == 0x7B && bytes[range.lowerBound + 1] == 0x7B
    let isAngle = first == UInt8(ascii: "<")
    let close =
      switch first {
      case UInt8(ascii: "<"): UInt8(ascii: ">")
      case UInt8(ascii: "#"): UInt8(ascii: "#")
      default: UInt8(ascii: "}")
      }
    let start = range.lowerBound + (isDouble ? 2 : 1)
    guard start < range.upperBound, let end = bytes[start..<range.upperBound].firstIndex(of: close)
    else { return nil }
    if !isAngle, !isDouble {
      let isWord = range.lowerBound > 0 && [0x20, 0x3A].contains(bytes[range.lowerBound - 1])
      guard isWord, end > start + 1, bytes[start..<end].allSatisfy(\.isNamePart) else { return nil }
      (bytes[range.lowerBound], bytes[end]) = (UInt8(ascii: "@"), UInt8(ascii: "@"))
      return end + 1
    }
    guard isDouble || bytes[start].isLetter,
      isDouble || bytes[start..<end].allSatisfy({ $0.isNamePart || [0x20, 0x2D].contains($0) })
    else { return nil }
    for place in start..<end where bytes[place] == 0x20 { bytes[place] = UInt8(ascii: "_") }
    return end + 1
  }
}
