package import Rules
internal import Syntax

/// What a `.haplan.yaml` says, for the inputs below its folder.
package struct Configuration: Sendable {
  /// Rules or categories that are not judged for some files.
  package struct FileIgnores: Sendable {
    /// As it is written, a pattern of .gitignore.
    package let pattern: String
    let patterns: IgnorePatterns
    package let names: Set<String>
  }

  /// As messages name it.
  package let path: String
  /// What its patterns are below: absolute, without a `/` at the end.
  package let folder: String
  /// Rules or categories; empty means all.
  package var selected: Set<String> = []
  package var ignored: Set<String> = []
  /// By rule or category.
  package var severities: [String: Severity] = [:]
  package var fileIgnores: [FileIgnores] = []
  /// Patterns of what a walk leaves out, as they are written.
  package var excluded: [String] = [] {
    didSet { exclusions = IgnorePatterns(text: Array(excluded.joined(separator: "\n").utf8)) }
  }
  private var exclusions = IgnorePatterns(text: [])
  /// The policy for all clusters.
  var policy = Policy()
  package var overrides: [PolicyOverride] = []
  package var clusters: [ClusterEntry] = []
  /// The text of the file, which the locations of requirements refer to.
  package let bytes: [UInt8]
  /// From which severity on findings fail a run: a name of one, or `never`.
  package var failOn: String?
  /// The file of accepted findings, by a path that the current folder knows.
  package var baseline: String?

  init(_ file: SourceFile, folder: String) {
    path = file.path
    bytes = file.bytes
    self.folder = folder
  }

  /// Whether the config sets requirements, or treats some clusters differently from others.
  package var hasClusterPolicy: Bool {
    policy.requirements != nil || !overrides.isEmpty || !clusters.isEmpty
  }

  /// Returns the policies for a cluster with these files (absolute paths), the most general first.
  /// Their requirements add up, and the last profile wins.
  package func policies(forFiles paths: [String]) -> [Policy] {
    let paths = overrides.isEmpty ? [] : paths.compactMap(below)
    return [policy] + overrides.filter { paths.contains(where: $0.matches) }.map(\.policy)
  }

  /// Whether a walk leaves out a file or a folder, by its absolute path.
  package func excludes(_ path: String, isFolder: Bool) -> Bool {
    guard !excluded.isEmpty, let below = below(path) else { return false }
    return exclusions.verdict(path: below, isFolder: isFolder) ?? false
  }

  /// Whether a folder, by its absolute path, or one that it is in, is left out of walks.
  package func excludes(allOf folder: String) -> Bool {
    guard !excluded.isEmpty, let below = below(folder) else { return false }
    return exclusions.verdict(path: below, isFolder: true) == true
      || Self.matches(exclusions, below)
  }

  /// Rules and categories that are not judged for a file, by its absolute path.
  package func ignored(for path: String) -> Set<String> {
    guard !fileIgnores.isEmpty, let below = below(path) else { return ignored }
    return fileIgnores.reduce(ignored) { names, entry in
      // A pattern that names a folder holds for all that is in it.
      Self.matches(entry.patterns, below) ? names.union(entry.names) : names
    }
  }

  private static func matches(_ patterns: IgnorePatterns, _ path: String) -> Bool {
    let folders = PathName.folder(of: path).map(PathName.foldersUp) ?? []
    return patterns.verdict(path: path, isFolder: false) == true
      || folders.contains { $0 != "." && patterns.verdict(path: $0, isFolder: true) == true }
  }

  /// Returns an absolute path relative to the config's directory; `nil` if it is outside.
  package func below(_ path: String) -> String? {
    path.hasPrefix("\(folder)/") ? String(path.dropFirst(folder.count + 1)) : nil
  }
}
