package import Reporting
internal import Syntax
internal import SystemCalls

/// The repository that a folder is in.
package enum Repository {
  /// Where the tools that show findings start from.
  package static var root: SourceRoot {
    let folder = System.currentFolder
    return SourceRoot(top: top(of: folder) ?? folder, folder: folder)
  }

  /// The nearest folder at or above an absolute one that has `.git` in it.
  private static func top(of folder: String) -> String? {
    PathName.foldersUp(from: folder).first {
      System.kind(of: $0 == "/" ? "/.git" : "\($0)/.git") != nil
    }
  }
}
