internal import ClusterModel
internal import Syntax

/// Finds the files that a change touches, and whose effect `diff` cannot see.
enum UncomparedFiles {
  /// The extensions of files that may create machines in ways that haplan does not evaluate.
  private static let programEndings = [
    ".tf", ".tfvars", ".tpl", ".tftpl", ".j2", ".sh", "Vagrantfile",
  ]

  /// Returns their paths, relative to the sides.
  static func changed(from base: RevisionDiff.Side, to head: RevisionDiff.Side) -> [String] {
    func files(of side: RevisionDiff.Side) -> [Substring: SourceFile] {
      Dictionary(side.reading.files.filter(\.isVerbatim).map { (side.relativePath(of: $0), $0) }) {
        first, _ in first
      }
    }
    let old = files(of: base)
    let new = files(of: head)
    return unevaluated(in: base).union(unevaluated(in: head)).filter { path in
      old[path].map(code) != new[path].map(code)
    }.map { $0.isEmpty ? head.root : String($0) }.sorted(by: ByteSearch.isOrdered)
  }

  /// Returns the lines of a file without comments and trailing blanks.
  private static func code(of file: SourceFile) -> [Substring] {
    let text = file.withoutComments
    return text.lines.map { text.text($0)[...] }.map { line in
      line[
        ..<(line.lastIndex { !" \t\r#".contains($0) }.map(line.index(after:)) ?? line.startIndex)]
    }.filter { !$0.isEmpty }
  }

  private static func unevaluated(in side: RevisionDiff.Side) -> Set<Substring> {
    let reading = side.reading
    var paths = reading.unchecked.map(\.path)
    for cluster in reading.models {
      let places = cluster.unevaluated.compactMap { reading.file($0.span.file)?.path }
      paths += places
      // Whatever lies beside an overlay may be one of its patches.
      if cluster.hasMissingFact(on: .overlay) { paths += files(beside: places, in: reading) }
      let declaration = cluster.stated.declaration
      guard
        !cluster.isControlPlaneComplete || declaration?.machines != nil
          || declaration?.balancers != nil
      else { continue }
      let own = cluster.files.compactMap { reading.file($0)?.path }
      let unread = Set(reading.inputs.filter { $0.documents.isEmpty }.map(\.file.path))
      paths += files(beside: own, in: reading).filter { path in
        unread.contains(path) && programEndings.contains(where: path.hasSuffix)
      }
    }
    return Set(paths.map(side.relativePath))
  }

  /// Returns the inputs in the directories of these paths, or below them.
  private static func files(beside paths: [String], in reading: Reading) -> [String] {
    let directories = Set(paths.map { PathName.directory(of: $0).map { $0 + "/" } ?? "" })
    return reading.files.map(\.path).filter { directories.contains(where: $0.hasPrefix) }
  }
}
