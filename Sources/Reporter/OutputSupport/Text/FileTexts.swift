package import Syntax

/// The source files of a report, with each file's line map and secrets computed on demand.
package final class FileTexts {
  private let files: [SourceFile]
  private var lineMaps: [FileID: LineMap] = [:]
  private var secretsByFile: [FileID: Secrets] = [:]
  private var objectsByFile: [FileID: [DataNode]] = [:]
  /// Hides the values that haplan does not understand. Every report with excerpts sets it.
  package var excerptFilter: ExcerptFilter?

  package init(_ files: [SourceFile]) { self.files = files }

  /// Returns the file with this ID, if there is one.
  package func file(_ id: FileID) -> SourceFile? { files[id] }

  /// The paths of all files.
  package var paths: [String] { files.map(\.path) }

  /// The position of each file when sorted by path.
  package var ranks: [Int] {
    var ranks = [Int](repeating: 0, count: files.count)
    let order = files.indices.sorted { left, right in
      files[left].path == files[right].path
        ? left < right : ByteSearch.isOrdered(files[left].path, files[right].path)
    }
    for (rank, index) in order.enumerated() { ranks[index] = rank }
    return ranks
  }

  /// Returns the file's path, escaped for printing.
  package func path(_ id: FileID) -> String { Visible.text(file(id)?.path ?? "") }

  /// Returns the file's line map, which is cached.
  package func lines(_ id: FileID) -> LineMap {
    if let map = lineMaps[id] { return map }
    let map = LineMap(file(id)?.bytes ?? [])
    lineMaps[id] = map
    return map
  }

  /// Returns the secrets of a file, which is scanned once.
  func secrets(_ id: FileID) -> Secrets {
    if let known = secretsByFile[id] { return known }
    let secrets = Secrets(file(id)?.bytes ?? [])
    secretsByFile[id] = secrets
    return secrets
  }

  /// Returns the position at which a span starts.
  package func start(of span: Span) -> Position { position(of: Int(span.start), in: span.file) }

  /// Returns the position at which a span ends.
  package func end(of span: Span) -> Position {
    position(of: Int(span.end), in: span.file, isEnd: span.end > span.start)
  }

  /// Returns the number to print for a line of `lines(id)`, which differs if the input was filtered.
  package func originalLine(_ line: Int, in id: FileID) -> Int {
    position(of: lines(id).range(ofLine: line).lowerBound, in: id).line
  }

  private func position(of offset: Int, in id: FileID, isEnd: Bool = false) -> Position {
    if let text = file(id)?.origin?.text {
      let source = text.span(of: isEnd ? offset - 1..<offset : offset..<offset + 1)
      return isEnd ? end(of: source) : start(of: source)
    }
    return file(id)?.sourceMap?.position(of: offset, in: lines(id), isEnd: isEnd)
      ?? lines(id).position(of: offset)
  }

  /// Returns the object and field of a span, if it is in the text of a running cluster.
  func objectLocation(_ span: Span) -> ObjectLocation? {
    guard let file = file(span.file), PathName.liveContext(of: file.path) != nil else { return nil }
    let objects =
      objectsByFile[span.file]
      ?? JSONParser.parse(file).documents.flatMap {
        $0.root["items"].map { Array($0.items) } ?? [$0.root]
      }
    objectsByFile[span.file] = objects
    return ObjectLocation(of: span, in: objects)
  }

  /// `path:line:column` of a span's start, or its object and field in a running cluster.
  package func place(_ span: Span) -> String {
    if let location = objectLocation(span) {
      return Visible.text("\(path(span.file)), \(location.object), \(location.field)")
    }
    let position = start(of: span)
    return "\(path(span.file)):\(position.line):\(position.column)"
  }

  /// Like `place`, but without the column.
  package func placeOfLine(_ span: Span) -> String {
    objectLocation(span) == nil ? "\(path(span.file)):\(start(of: span).line)" : place(span)
  }
}
