package import Rules
internal import Syntax

/// The settings in a `.haplan.yaml`. They apply to the inputs in and below its directory.
package struct Configuration: Sendable {
  /// An entry of `per-file-ignores`.
  package struct FileIgnores: Sendable {
    /// The .gitignore pattern, as written.
    package let pattern: String
    let patterns: IgnorePatterns
    package let names: Set<String>
  }

  /// The path of the file, as shown in messages.
  package let path: String
  /// The absolute directory that patterns are relative to, without a trailing slash.
  package let directory: String
  /// The rules or categories to run; empty means all.
  package var selected: Set<String> = []
  package var ignored: Set<String> = []
  /// The severity overrides, by rule or category.
  package var severities: [String: Severity] = [:]
  package var fileIgnores: [FileIgnores] = []
  /// The `exclude` patterns, as written.
  package var excluded: [String] = [] {
    didSet { exclusions = IgnorePatterns(text: Array(excluded.joined(separator: "\n").utf8)) }
  }
  private var exclusions = IgnorePatterns(text: [])
  /// The policy for all clusters.
  var policy = Policy()
  package var overrides: [PolicyOverride] = []
  package var clusters: [ClusterEntry] = []
  /// The node label or inventory variable that gives each failure-domain type.
  package var domains: [String: String] = [:]
  /// The text of the file, which the locations of requirements refer to.
  package let bytes: [UInt8]
  /// The lowest severity that fails a run, or `never`.
  package var failOn: String?
  /// The path of the baseline file, as reached from the current directory.
  package var baseline: String?

  init(_ file: SourceFile, directory: String) {
    path = file.path
    bytes = file.bytes
    self.directory = directory
  }

  /// Whether the config sets requirements or a profile, or treats some clusters differently from others.
  package var hasClusterPolicy: Bool {
    policy.requirements != nil || policy.profileName != nil || !overrides.isEmpty
      || !clusters.isEmpty
  }

  /// Whether the file has the key `clusters`, even without an entry.
  package var hasClustersKey: Bool {
    !clusters.isEmpty || ByteSearch.contains("\nclusters:", in: [UInt8(ascii: "\n")] + bytes)
  }

  /// Whether any block of the config states a requirement.
  package var hasRequirements: Bool {
    ([policy] + overrides.map(\.policy) + clusters.map(\.policy)).contains {
      $0.requirements != nil
    }
  }

  /// Returns the policies for a cluster with these files (absolute paths), the most general first.
  /// Their requirements add up, and the last profile wins.
  package func policies(forFiles paths: [String]) -> [Policy] {
    let paths = overrides.isEmpty ? [] : paths.compactMap(below)
    return [policy] + overrides.filter { paths.contains(where: $0.matches) }.map(\.policy)
  }

  /// Returns whether `exclude` matches an absolute path.
  package func excludes(_ path: String, isDirectory: Bool) -> Bool {
    guard !excluded.isEmpty, let below = below(path) else { return false }
    return exclusions.verdict(path: below, isDirectory: isDirectory) ?? false
  }

  /// Returns whether `exclude` matches an absolute directory path or any of its parents.
  package func excludes(allOf directory: String) -> Bool {
    guard !excluded.isEmpty, let below = below(directory) else { return false }
    return exclusions.verdict(path: below, isDirectory: true) == true
      || Self.matches(exclusions, below)
  }

  /// Returns the rules and categories that are ignored for a file, given its absolute path.
  package func ignored(for path: String) -> Set<String> {
    guard !fileIgnores.isEmpty, let below = below(path) else { return ignored }
    return fileIgnores.reduce(ignored) { names, entry in
      // A pattern that matches a directory applies to all of its contents.
      Self.matches(entry.patterns, below) ? names.union(entry.names) : names
    }
  }

  private static func matches(_ patterns: IgnorePatterns, _ path: String) -> Bool {
    let directories = PathName.directory(of: path).map(PathName.ancestorDirectories) ?? []
    return patterns.verdict(path: path, isDirectory: false) == true
      || directories.contains { $0 != "." && patterns.verdict(path: $0, isDirectory: true) == true }
  }

  /// Returns an absolute path relative to the config's directory; `nil` if it is outside.
  package func below(_ path: String) -> String? {
    path.hasPrefix("\(directory)/") ? String(path.dropFirst(directory.count + 1)) : nil
  }
}
