extension DataTree {
  /// One row of a table: its location, and the heading and text of each cell.
  public typealias Row = (span: Span, cells: [(key: Located<String>, value: Located<String>)])

  /// Returns the document `key: [{heading: cell, …}, …]`, whose nodes keep their places in the file.
  public static func document(key: String, rows: [Row], in file: SourceFile) -> ParsedDocuments {
    file.bytes.withUnsafeBufferPointer { bytes in
      var builder = TreeBuilder(file: file, notation: .yaml, bytes: bytes)
      func add(_ text: String, at range: Range<Int>) {
        Array(text.utf8).withUnsafeBufferPointer {
          builder.addScalar(
            start: range.lowerBound, end: range.upperBound, bodyStart: range.lowerBound,
            style: .plain, text: $0)
        }
      }
      builder.beginDocument(at: 0)
      builder.open(.mapping, .block, start: 0, bodyStart: 0)
      add(key, at: 0..<0)
      builder.open(.sequence, .block, start: 0, bodyStart: 0)
      for (span, cells) in rows where builder.stoppedAt == nil {
        builder.open(.mapping, .block, start: Int(span.start), bodyStart: Int(span.start))
        for text in cells.flatMap({ [$0.key, $0.value] }) {
          add(text.value, at: (text.span.file == file.id ? text.span : span).range)
        }
        builder.close(end: Int(span.end))
      }
      if builder.stoppedAt == nil {
        builder.close(end: bytes.count)
        builder.close(end: bytes.count)
        builder.endDocument()
      }
      return ParsedDocuments(documents: builder.documents, problems: builder.problems)
    }
  }
}
