import Syntax

@testable import OutputSupport

/// Returns the uncolored snippet for a primary range and any related ones.
func drawing(
  _ primary: Span, _ label: String = "", others: [(Span, String)] = [], in files: SourceFile...
) -> String {
  let marks =
    [Snippet.Mark(span: primary, label: label, isPrimary: true)]
    + others.map { Snippet.Mark(span: $0.0, label: $0.1, isPrimary: false) }
  return Snippet.lines(marks, files: FileTexts(files), theme: .plain, role: .error)
    .joined(separator: "\n")
}
