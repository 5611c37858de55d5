package import Syntax

extension SourceFile {
  /// A problem for lines that end in CR alone, or else for the first byte that is not valid UTF-8.
  package var encodingProblem: InputProblem? {
    guard endsLinesInCR, let end = ByteSearch.firstIndex(of: 0x0D, in: bytes) else {
      return ByteSearch.isASCII(bytes) ? nil : encodingProblem(in: span)
    }
    return InputProblem(
      "the lines end in CR alone; save it as UTF-8, with LF or CRLF line endings", Span(id, 0, end))
  }

  /// Returns a problem for the first byte in a span that is not valid UTF-8.
  package func encodingProblem(in span: Span) -> InputProblem? {
    let range = span.range.clamped(to: bytes.indices)
    guard span.file == id, String(validating: bytes[range], as: UTF8.self) == nil else {
      return nil
    }

    // Decoding keeps every byte before the first invalid one.
    let offset = range.lowerBound + zip(bytes[range], text(range).utf8).prefix(while: ==).count
    let place = min(offset, range.upperBound - 1)
    let byte = String(bytes[place], radix: 16, uppercase: true)
    let remedy =
      [".csv", ".tsv"].contains(where: name.inLowercase.hasSuffix)
      ? "save as CSV UTF-8" : "save it as UTF-8"
    return InputProblem(
      "the file is not UTF-8 (invalid byte 0x\(byte)); \(remedy)", Span(id, place, place + 1))
  }
}
