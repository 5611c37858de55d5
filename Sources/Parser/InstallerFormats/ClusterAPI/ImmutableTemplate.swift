internal import FormatSupport
package import Syntax

/// A Cluster API control-plane template. Its webhook rejects any update, so an edit needs a copy with a new name.
package struct ImmutableTemplate {
  private let kind: String
  package let span: Span

  /// Returns the templates in a file.
  package static func all(in file: SourceFile) -> [ImmutableTemplate] {
    guard ByteSearch.contains("ControlPlaneTemplate", in: file.bytes) else { return [] }

    return YAMLParser.parse(file).documents.map(\.root).compactMap { root in
      guard let kind = root["kind"]?.text, kind.hasSuffix("ControlPlaneTemplate") else {
        return nil
      }
      return ImmutableTemplate(kind: kind, span: root.span)
    }
  }

  /// Returns whether an edit changes the template. New lines go after the end of its last one.
  package func isChanged(by edit: TextEdit, in file: SourceFile) -> Bool {
    let lastLine = file.line(at: max(Int(span.start), Int(span.end) - 1))
    return span.start <= edit.span.start && edit.span.start <= lastLine.upperBound + 1
  }

  /// The step that lets the cluster take an edited template.
  package var instruction: String {
    "a \(kind) is immutable, so give it a new name, and use that in its ClusterClass"
  }
}
