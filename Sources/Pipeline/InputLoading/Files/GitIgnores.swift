internal import ProjectConfig
internal import Syntax
internal import SystemCalls

/// The .gitignore files that apply in one directory of a scan.
struct GitIgnores {
  /// The files below a directory that are in Git's index, and their directories. Git never ignores these.
  private final class Index {
    private let directory: String

    private lazy var paths: Set<String> = {
      let output = (try? System.git(["ls-files", "-z"], in: directory))?.output ?? []
      return Set(
        output.split(separator: 0).flatMap {
          PathName.ancestorDirectories(from: String(decoding: $0, as: UTF8.self))
        })
    }()

    init(below directory: String) { self.directory = directory }

    func contains(_ path: String) -> Bool { paths.contains(relative(path, to: directory)) }
  }

  /// The patterns of one .gitignore file.
  private final class File {
    let directory: String
    let patterns: IgnorePatterns
    let index: Index
    private var ignoredDirectories: [String: Bool] = [:]

    init(directory: String, patterns: IgnorePatterns, index: Index) {
      self.directory = directory
      self.patterns = patterns
      self.index = index
    }

    /// Returns whether a subdirectory, or one above it, is ignored although it has tracked files. Every file
    /// below it needs the result, so it is kept.
    func hasIgnoredAncestor(_ path: String, below prefix: Substring) -> Bool {
      if path == "." || path == "/" { return false }
      if let known = ignoredDirectories[path] { return known }
      let isIgnored =
        patterns.verdict(path: path, isDirectory: true) == true && index.contains(prefix + path)
        || PathName.directory(of: path).map { hasIgnoredAncestor($0, below: prefix) } == true
      ignoredDirectories[path] = isIgnored
      return isIgnored
    }
  }

  private var files: [File] = []
  /// One run of `git` serves all directories of a repository.
  private var index: Index

  /// Starts without the patterns of a directory's parents.
  init(below directory: String) { index = Index(below: directory) }

  /// Reads the .gitignore files of a relative path's parents, up to the current directory.
  init(above directory: String, in tree: any FileTree) {
    self.init(below: directory)
    guard !directory.hasPrefix("/"), directory != ".", !directory.hasPrefix("..") else { return }

    for parent in PathName.ancestorDirectories(from: directory).dropFirst().reversed() {
      read(in: parent, of: tree, index: Index(below: parent))
    }
  }

  /// Adds the .gitignore among a directory's entries. A nested repository has its own index.
  mutating func enter(_ directory: String, entries: [System.Entry], in tree: any FileTree) {
    if entries.contains(where: { $0.name == ".git" }) { index = Index(below: directory) }
    if entries.contains(where: { $0.name == ".gitignore" }) {
      read(in: directory, of: tree, index: index)
    }
  }

  private mutating func read(in directory: String, of tree: any FileTree, index: Index) {
    let path = directory == "." ? ".gitignore" : "\(directory)/.gitignore"
    guard tree.isOnDisk, let text = try? tree.read(path, limit: 1 << 20) else { return }

    let patterns = IgnorePatterns(text: text)
    if !patterns.isEmpty {
      files.append(File(directory: directory, patterns: patterns, index: index))
    }
  }

  func ignores(_ path: String, isDirectory: Bool) -> Bool {
    for file in files.reversed() {
      let below = relative(path, to: file.directory)
      // A scan enters an ignored directory only for its tracked files.
      let isInIgnored =
        PathName.directory(of: below).map {
          file.hasIgnoredAncestor($0, below: path.dropLast(below.count))
        } == true
      if let verdict = isInIgnored
        ? true : file.patterns.verdict(path: below, isDirectory: isDirectory)
      {
        return verdict && !file.index.contains(path)
      }
    }
    return false
  }
}

private func relative(_ path: String, to directory: String) -> String {
  directory == "." ? path : String(path.dropFirst(directory.count + 1))
}
