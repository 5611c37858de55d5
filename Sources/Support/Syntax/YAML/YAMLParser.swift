/// Parses YAML 1.1 with the system's libyaml into trees whose spans are byte offsets.
public enum YAMLParser {
  /// Parses every document in a file, skipping a byte order mark.
  public static func parse(_ file: SourceFile) -> ParsedDocuments {
    parse(file, range: file.byteOrderMarkLength..<file.bytes.count)
  }

  /// Parses a range of a file, such as a heredoc or fenced block. The range is clamped to the file,
  /// and spans refer to the whole file.
  public static func parse(_ file: SourceFile, range: Range<Int>) -> ParsedDocuments {
    let range = range.clamped(to: file.byteOrderMarkLength..<file.bytes.count)
    return file.bytes.withUnsafeBufferPointer { bytes in
      var builder = TreeBuilder(file: file, notation: .yaml, bytes: bytes)
      if let message = unparsableReason(UnsafeBufferPointer(rebasing: bytes[range])) {
        builder.stop(message, range.lowerBound, range.lowerBound)
      } else if let fault = read(range, into: &builder) {
        // libyaml decodes far ahead, so one invalid byte hides the content before it. Parse again
        // up to that byte's line.
        builder = TreeBuilder(file: file, notation: .yaml, bytes: bytes)
        let lineStart = bytes[range.lowerBound..<fault.offset]
          .lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 }
        builder.isCut = true
        _ = read(range.lowerBound..<(lineStart ?? range.lowerBound), into: &builder)
        builder.stopAtTruncation(fault.message, fault.offset, min(fault.offset + 1, bytes.count))
      }
      return ParsedDocuments(
        documents: builder.documents, problems: builder.problems,
        isCut: builder.stoppedAt != nil)
    }
  }

  /// Parses a range, and returns the encoding error if libyaml cannot decode it.
  private static func read(
    _ range: Range<Int>, into builder: inout TreeBuilder
  ) -> YAMLReader.Fault? {
    guard let reader = YAMLReader(range, of: builder.bytes) else {
      builder.stop("the YAML parser ran out of memory", range.lowerBound, range.lowerBound)
      return nil
    }
    return reader.read(into: &builder)
  }

  /// Returns the reason that the text cannot be parsed at all, if there is one.
  private static func unparsableReason(_ bytes: UnsafeBufferPointer<UInt8>) -> String? {
    if bytes.count > SyntaxLimits.fileBytes {
      return "the file is larger than \(SyntaxLimits.fileBytes >> 20) MiB"
    }
    if bytes.count >= 2,
      (bytes[0], bytes[1]) == (0xFF, 0xFE) || (bytes[0], bytes[1]) == (0xFE, 0xFF)
    {
      return "the file is UTF-16; save it as UTF-8"
    }
    return nil
  }
}
