package import ClusterModel
internal import SpecFormats
internal import Syntax

/// The profile and requirements that one block of a `.haplan.yaml` sets for the clusters it covers.
package struct Policy: Sendable {
  /// The keys of a policy, for every block that can set one.
  static let keys: [ObjectShape.Key] = [
    .init(
      "profile", .choice(["auto"] + Profile.allCases.map(\.rawValue)),
      "Strictness profile for clusters that do not set their own.", example: "prod"),
    .init(
      "requirements", RequirementsReader.requirementsShape,
      "Requirements for each cluster, in addition to its own. The keys are those of a spec."),
  ]

  /// A profile name or `auto`; `nil` if the block sets none.
  private(set) var profileName: String?
  /// The requirements, located in the config file.
  package private(set) var requirements: Requirements?
  /// The requirements as one line of YAML.
  private(set) var requirementsText: String?

  init() {}

  /// Reads the keys of a policy from a mapping whose shape has been checked.
  init(_ block: DataNode, problems: inout [InputProblem]) {
    var reader = RequirementsReader()
    profileName = block["profile"]?.text
    requirements = reader.requirements(block["requirements"])
    requirementsText = block["requirements"].map(Self.flowText)
    problems += reader.problems
  }

  /// Returns a value as one line of YAML.
  static func flowText(_ node: DataNode) -> String {
    switch node.kind {
    case .mapping:
      let entries = node.entries.map { "\(flowText($0.key)): \(flowText($0.value))" }
      return "{\(entries.joined(separator: ", "))}"
    case .sequence: return "[\(node.items.map(flowText).joined(separator: ", "))]"
    default: return node.int() == nil ? YAMLText.singleQuoted(node.text) : node.text
    }
  }
}

extension [Policy] {
  /// The profile of the last policy that sets one; `nil` if it is chosen automatically.
  package var profile: Profile? { compactMap(\.profileName).last.flatMap(Profile.init) }
}

/// A policy for the clusters that have a file matching one of its patterns.
package struct PolicyOverride: Sendable {
  /// The .gitignore patterns, as written.
  package let paths: [String]
  let patterns: IgnorePatterns
  let policy: Policy

  /// Reads an entry of `overrides` whose shape has been checked.
  init(_ entry: DataNode, problems: inout [InputProblem]) {
    paths = entry["paths"].map { $0.items.map(\.text) } ?? []
    // git never matches `./prod`, but people write it, and mean the directory next to the file.
    let lines = paths.map { $0.hasPrefix("./") ? String($0.dropFirst()) : $0 }
    patterns = IgnorePatterns(text: Array(lines.joined(separator: "\n").utf8))
    policy = Policy(entry, problems: &problems)
    if paths.isEmpty {
      let span = entry["paths"]?.span ?? entry.span
      problems.append(InputProblem("`paths` must list at least one pattern, such as prod/", span))
    }
  }

  /// Returns whether the patterns select a file, given its path below the config's directory. The
  /// verdict closest to the file wins, so `!prod/lab/` carves an exception out of `prod/`.
  package func matches(_ path: String) -> Bool {
    let directories = (PathName.directory(of: path).map(PathName.ancestorDirectories) ?? []).filter
    {
      $0 != "."
    }
    return patterns.verdict(path: path, isDirectory: false)
      ?? directories.firstResult { patterns.verdict(path: $0, isDirectory: true) }
      ?? false
  }
}
