internal import FormatRegistry
internal import Synchronization
internal import Syntax

/// The editors of a run's files. The clusters of a file share one, so that it is parsed only once.
final class ClusterEditors: Sendable {
  private let editors = Mutex<[FileID: ClusterEditor]>([:])

  /// Returns the edits that `edit` makes with a file's editor.
  func edits(of file: SourceFile, _ edit: @Sendable (ClusterEditor) -> [TextEdit]?) -> [TextEdit]? {
    editors.withLock { editors in
      let editor = editors[file.id] ?? ClusterEditor(file)
      editors[file.id] = editor
      return edit(editor)
    }
  }
}
