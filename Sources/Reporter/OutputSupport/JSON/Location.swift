internal import Syntax

extension JSONForm<Span> {
  /// Returns the form of a source range in one of `files`.
  package static func location(in files: FileTexts) -> Self {
    .object("A range in a file.") {
      $0.key("path", .text, "The file path, as given on the command line.") { files.path($0.file) }
      $0.key("start", .position) { files.start(of: $0) }
      $0.key("end", .position) { files.end(of: $0) }
      $0.optional("object", .text, "The kind and name of the object, in a running cluster.") {
        files.objectLocation($0)?.object
      }
      $0.optional("field", .text, "The field of that object.") { files.objectLocation($0)?.field }
    }
  }
}

extension JSONForm<Position> {
  fileprivate static var position: Self {
    .object("A position in a file.") {
      $0.key("line", .integer(from: 1), "The line number, starting at 1.") { $0.line }
      $0.key("column", .integer(from: 1), "The column in Unicode scalars, starting at 1.") {
        $0.column
      }
      $0.key("offset", .count, "The byte offset, starting at 0.") { $0.offset }
    }
  }
}
