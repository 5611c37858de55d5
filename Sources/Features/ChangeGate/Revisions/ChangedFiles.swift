internal import CheckPipeline
internal import Syntax

/// Tells which files differ between two sides in more than comments. Paths are relative to the sides.
struct ChangedFiles {
  private let old: [Substring: SourceFile]
  private let new: [Substring: SourceFile]

  init(from base: RevisionDiff.Side, to head: RevisionDiff.Side) {
    old = Self.files(of: base)
    new = Self.files(of: head)
  }

  /// The paths of the changed files, in order.
  var paths: [Substring] {
    Set(old.keys).union(new.keys).filter(contains).sorted {
      ByteSearch.isOrdered(String($0), String($1))
    }
  }

  func contains(_ path: Substring) -> Bool {
    old[path]?.bytes != new[path]?.bytes && old[path].map(Self.code) != new[path].map(Self.code)
  }

  private static func files(of side: RevisionDiff.Side) -> [Substring: SourceFile] {
    let files = side.reading.files.filter(\.isVerbatim) + side.configurationFiles()
    return Dictionary(files.map { (side.relativePath(of: $0), $0) }) { first, _ in first }
  }

  /// Returns the lines of a file without comments and trailing blanks.
  private static func code(of file: SourceFile) -> [Substring] {
    let text = file.withoutComments
    return text.lines.compactMap { range in
      let line = text.text(range)
      return line.lastIndex { !" \t\r#".contains($0) }.map { line[...$0] }
    }
  }
}
