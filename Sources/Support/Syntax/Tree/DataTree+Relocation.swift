extension YAMLParser {
  /// Parses text derived from a file, such as a scalar's value. The resulting spans refer to the
  /// original file.
  public static func parse(_ text: MappedText, in file: SourceFile) -> ParsedDocuments {
    let parsed = parse(SourceFile(id: file.id, path: file.path, bytes: text.bytes))
    return ParsedDocuments(
      documents: parsed.documents.map { $0.relocated(by: text, to: file) },
      problems: parsed.problems.map { $0.relocated(by: text) }, isCut: parsed.isCut)
  }
}

extension DataTree {
  /// Returns the document with its spans mapped to the original file. The document's part of `text`
  /// is copied into the pool.
  fileprivate func relocated(by text: MappedText, to file: SourceFile) -> DataTree {
    let own = root.span.range
    return DataTree(
      file: file, notation: notation, records: records.map { $0.relocated(by: text, own) },
      pool: text.bytes[own] + pool)
  }
}

extension TreeRecord {
  /// Maps the record to the original file. `own` is the range of `text` that starts the pool.
  fileprivate func relocated(by text: MappedText, _ own: Range<Int>) -> TreeRecord {
    var record = self
    // The offsets of the quotes are derived from those of the value.
    let quote = style == .singleQuoted || style == .doubleQuoted ? 1 : 0
    let value = text.span(of: Int(bodyStart) + quote..<max(Int(bodyStart), Int(end) - quote))
    record.start = min(text.span(of: Int(start)..<Int(end)).start, value.start)
    record.bodyStart = value.start - UInt32(min(quote, Int(value.start)))
    record.end = value.end + UInt32(quote)
    if kind == .scalar, !flags.contains(.alias) {
      let start =
        flags.contains(.pooled) ? Int(textStart) + own.count : Int(textStart) - own.lowerBound
      record.textStart = UInt32(clamping: start)
      record.flags.insert(.pooled)
    }
    return record
  }
}

extension InputProblem {
  fileprivate func relocated(by text: MappedText) -> InputProblem {
    InputProblem(
      message, span.map { text.span(of: $0.range) },
      related: related.map { Note($0.message, text.span(of: $0.span.range)) },
      misread: misread.map { text.span(of: $0.range) })
  }
}
