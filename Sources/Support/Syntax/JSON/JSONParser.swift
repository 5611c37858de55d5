/// Parses JSON (RFC 8259) into the same trees as YAML. libyaml is not used because it rejects
/// surrogate pairs such as `"\ud83d\ude00"`. Consecutive values become separate documents, to
/// support tools that print one object per line.
public enum JSONParser {
  /// Parses every top-level value in a file, skipping a byte order mark.
  public static func parse(_ file: SourceFile) -> ParsedDocuments {
    let range = file.byteOrderMarkLength..<file.bytes.count
    return file.bytes.withUnsafeBufferPointer { bytes in
      var builder = TreeBuilder(file: file, notation: .json, bytes: bytes)
      if range.count > SyntaxLimits.fileBytes {
        builder.stop(
          "the file is larger than \(SyntaxLimits.fileBytes >> 20) MiB", range.lowerBound,
          range.lowerBound)
      } else {
        var reader = JSONReader(bytes: bytes, range: range)
        reader.read(into: &builder)
      }
      return ParsedDocuments(
        documents: builder.documents, problems: builder.problems,
        isCut: builder.stoppedAt != nil)
    }
  }
}
