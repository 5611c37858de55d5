internal import InputLoading
internal import Syntax
internal import SystemCalls

/// Keeps the fixes of a directory scan inside the scanned directories, whose symlinks may come from
/// an untrusted pull request. It also keeps them out of the files that Git ignores.
struct WriteScope {
  /// The scanned directories with symlinks resolved, each with a trailing slash.
  private let directories: [String]
  /// The files that the user passed by name, which may be anywhere.
  private let namedPaths: Set<String>

  /// The files that a scan found or the user named. A scan skips those that Git ignores.
  private let inputPaths: Set<String>

  init(_ list: InputList) {
    inputPaths = Set(list.inputs.map(\.file.path))
    let roots = list.inputs.compactMap(\.origin.root).uniqued
    directories = roots.compactMap { System.realPath($0.isEmpty ? "." : $0) }.map {
      $0 == "/" ? $0 : $0 + "/"
    }
    namedPaths = Set(list.inputs.filter { $0.origin == .named }.map(\.file.path))
  }

  /// Returns the reason why a file must not be changed, or `nil` if it may be.
  func refusal(of path: String) -> String? {
    if !inputPaths.contains(path), Self.isIgnoredByGit(path) {
      return "Git ignores the file; to fix it, pass it by name"
    }
    guard !directories.isEmpty, !namedPaths.contains(path), let real = System.realPath(path),
      !directories.contains(where: real.hasPrefix)
    else { return nil }
    return "the file is outside the scanned directory; to fix it, pass it by name"
  }

  /// Outside a repository, or without git, nothing is ignored.
  private static func isIgnoredByGit(_ path: String) -> Bool {
    let words = ["check-ignore", "--quiet", "--", PathName.base(path)]
    return (try? System.git(words, in: PathName.directory(of: path) ?? "."))?.status == 0
  }
}
