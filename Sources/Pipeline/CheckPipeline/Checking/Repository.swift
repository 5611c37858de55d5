internal import ClusterAssembly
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

  /// Returns the names of the checkouts that hold these paths. Outside git, a directory counts as a checkout of
  /// its own, unless it is one of several clusters, as `inventory/prod` is.
  static func checkoutNames(of paths: [String]) -> Set<String> {
    let current = System.currentDirectory
    let directories = paths.filter { System.kind(of: $0) == .directory }.map {
      PathName.absolute($0, in: current)
    }
    let checkouts = Set(directories).compactMap { directory -> String? in
      let parent = PathName.base(PathName.directory(of: directory) ?? "")
      return top(of: directory) ?? (PathClassifier.isClusterCollection(parent) ? nil : directory)
    }
    return Set(checkouts.map(PathName.base))
  }

  /// Returns the nearest directory at or above an absolute path that contains `.git`.
  package static func top(of directory: String) -> String? {
    PathName.ancestorDirectories(from: directory).first { ancestor in
      let gitPath = ancestor == "/" ? "/.git" : "\(ancestor)/.git"
      // Any kind of entry counts, because `.git` is a file in a worktree or a submodule.
      return System.kind(of: gitPath) != nil
    }
  }
}
