internal import CheckPipeline
internal import InputLoading
internal import Syntax
internal import SystemCalls

/// The files of a reading that symlinks make one file on disk. An edit to one of them changes them all.
struct LinkedFiles {
  private var groups: [FileID: [FileID]] = [:]

  init(in reading: Reading) {
    let used = Set(reading.models.flatMap(reading.filesWithCompanions()))
    guard reading.list.tree.isOnDisk, used.count > 1 else { return }

    // Only files of one size can be the same, which saves most lookups.
    let sameSize = reading.files.filter { $0.origin == nil }.grouped(by: \.bytes.count)
    for files in sameSize where files.count > 1 && files.contains(where: { used.contains($0.id) }) {
      for group in files.grouped(by: { System.realPath($0.path) ?? $0.path }) where group.count > 1
      {
        // A file that was read twice under one path must not get an edit twice.
        for file in group { groups[file.id] = ([file] + group).uniqued(by: \.path).map(\.id) }
      }
    }
  }

  /// Returns a file, along with the other paths that lead to it.
  func all(leadingTo file: FileID) -> [FileID] { groups[file] ?? [file] }

  /// Returns the edits as they appear through every path.
  func mirroring(_ edits: [TextEdit]) -> [TextEdit] {
    if groups.isEmpty { return edits }

    return edits.flatMap { edit in
      all(leadingTo: edit.span.file).map { file in
        TextEdit(Span(file, Int(edit.span.start), Int(edit.span.end)), edit.replacement)
      }
    }.uniqued
  }
}
