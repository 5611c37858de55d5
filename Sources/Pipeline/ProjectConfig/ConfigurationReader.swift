internal import ClusterModel
internal import Rules
internal import SpecFormats
package import Syntax

/// Parses a `.haplan.yaml`, and reports its problems with their locations.
package struct ConfigurationReader {
  private let file: SourceFile
  private let directory: String
  private(set) var problems: [InputProblem] = []

  /// Returns the config, or its problems. Its patterns are relative to `directory`.
  package static func read(
    _ file: SourceFile, directory: String
  ) -> (configuration: Configuration?, problems: [InputProblem]) {
    var reader = ConfigurationReader(file: file, directory: directory)
    let configuration = reader.read()
    return (reader.problems.isEmpty ? configuration : nil, reader.problems)
  }

  private mutating func read() -> Configuration {
    let parsed = YAMLParser.parse(file)
    problems = parsed.problems
    var configuration = Configuration(file, directory: directory)
    guard let root = parsed.documents.first?.root, !root.isNull, problems.isEmpty else {
      return configuration
    }
    if parsed.documents.count > 1 {
      problems.append(InputProblem("expected a single YAML document", parsed.documents[1].span))
    }
    problems += ShapeCheck.problems(of: root, shape: ConfigurationShape.document, name: "")
    guard problems.isEmpty else { return configuration }
    for (key, value) in root["severity"].entries {
      expectKnown(key)
      configuration.severities[key.text] = Severity(rawValue: value.text)
    }
    configuration.fileIgnores = root["per-file-ignores"].entries.map { key, value in
      Configuration.FileIgnores(
        pattern: key.text, patterns: IgnorePatterns(text: Array(key.text.utf8)),
        names: names(value))
    }
    configuration.selected = names(root["select"])
    configuration.ignored = names(root["ignore"])
    configuration.excluded = root["exclude"].map { $0.items.map(\.text) } ?? []
    for (level, key) in root["domains"].entries {
      if FailureClass(level.text) != .domain(level.text) {
        problems.append(
          InputProblem("`\(level.text)` is a component type, not a failure-domain type", level.span)
        )
      }
      configuration.domains[level.text] = key.text
    }
    configuration.policy = Policy(root, problems: &problems)
    for entry in root["overrides"].map({ Array($0.items) }) ?? [] {
      configuration.overrides.append(PolicyOverride(entry, problems: &problems))
    }
    var taken: Set<String> = []
    for node in root["clusters"].map({ Array($0.items) }) ?? [] {
      let entry = ClusterEntry(node, problems: &problems)
      if !taken.insert(entry.name.value).inserted {
        problems.append(
          InputProblem("duplicate cluster name `\(entry.name.value)`", entry.name.span))
      }
      configuration.clusters.append(entry)
    }
    configuration.failOn = root["fail-on"]?.text
    configuration.baseline = root["baseline"].map { resolving(file.path, $0.text) }
    return configuration
  }

  /// Resolves a path that is written in `file` against that file's directory.
  private func resolving(_ file: String, _ path: String) -> String {
    guard !path.hasPrefix("/"), let directory = PathName.directory(of: file) else { return path }
    return "\(directory == "/" ? "" : directory)/\(path)"
  }

  private mutating func names(_ list: DataNode?) -> Set<String> {
    guard let list else { return [] }
    for item in list.items { expectKnown(item) }
    return Set(list.items.map(\.text))
  }

  private mutating func expectKnown(_ name: DataNode) {
    if let validationError = RuleSelector.validationError(to: name.text) {
      problems.append(InputProblem(validationError, name.span))
    }
  }
}
