package import OutputSupport
internal import Syntax
internal import SystemCalls

/// Locates the git repository that contains the current directory.
package enum Repository {
  /// The root that code review tools resolve the paths of findings against.
  package static var root: SourceRoot {
    let directory = System.currentDirectory
    return SourceRoot(top: top(of: directory) ?? directory, directory: directory)
  }

  /// Returns the nearest directory at or above an absolute path that contains `.git`.
  private static func top(of directory: String) -> String? {
    PathName.ancestorDirectories(from: directory).first { ancestor in
      let gitPath = ancestor == "/" ? "/.git" : "\(ancestor)/.git"
      // Any kind of entry counts, because `.git` is a file in a worktree or a submodule.
      return System.kind(of: gitPath) != nil
    }
  }
}
