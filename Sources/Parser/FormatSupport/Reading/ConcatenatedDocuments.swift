internal import Syntax

/// Parses objects that are concatenated without `---`, as `cat manifests/*.yaml` prints them.
enum ConcatenatedDocuments {
  /// With more separators missing, only the first document of each kind is checked.
  private static let maxMissingSeparators = 100

  /// Returns the separated documents, or `nil` if no separator is missing.
  /// - Parameter isPrinted: Whether this is command output, in which that is not a mistake.
  static func parse(_ file: SourceFile, isPrinted: Bool) -> ParsedDocuments? {
    var starts = [file.byteOrderMarkLength]
    var missing: [Span] = []
    var hasVersion = false
    var hasKind = false
    for line in file.lines {
      let text = file.bytes[line]
      if text.starts(with: "---".utf8) {
        (hasVersion, hasKind) = (false, false)
      } else if text.starts(with: "kind:".utf8) {
        hasKind = true
      } else if text.starts(with: "apiVersion:".utf8) {
        if hasVersion, hasKind {
          starts.append(line.lowerBound)
          missing.append(Span(file.id, line.lowerBound, line.lowerBound + "apiVersion".utf8.count))
          hasKind = false
        }
        hasVersion = true
      }
    }
    guard let first = missing.first, missing.count < SyntaxLimits.documents else { return nil }
    let ends = starts.dropFirst() + [file.bytes.count]
    let parsed = zip(starts, ends).map { YAMLParser.parse(file, range: $0..<$1) }
    let documents = parsed.flatMap(\.documents)
    let problems = parsed.flatMap(\.problems)
    if isPrinted { return ParsedDocuments(documents: documents, problems: problems) }

    let isOverLimit = missing.count > maxMissingSeparators
    let rest =
      isOverLimit
      ? " and \(missing.count - 1) more; haplan's limit is \(maxMissingSeparators), so it skipped most of them"
      : ""
    let problem = InputProblem(
      "missing `---` separator above this document\(rest)", first,
      related: missing.dropFirst().prefix(8).map { .init("also missing above this document", $0) })
    return ParsedDocuments(
      documents: isOverLimit ? documents.uniqued { $0.root["kind"]?.text } : documents,
      problems: problems + [problem])
  }
}
