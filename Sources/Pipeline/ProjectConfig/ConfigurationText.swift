internal import Rules
internal import Syntax
internal import SystemCalls

/// Renders the effective settings as a `.haplan.yaml`, for `haplan config`.
package enum ConfigurationText {
  /// Returns the settings that apply to a path, or the faults of its config file.
  package static func text(
    for path: String, _ choice: ConfigurationChoice
  ) -> (text: String, faults: [ConfigurationFinder.Fault]) {
    var finder = ConfigurationFinder(choice)
    let isDirectory = System.kind(of: path) == .directory
    let directory = isDirectory ? path : PathName.directory(of: path) ?? "."
    let configuration = finder.configuration(inDirectory: directory)
    guard finder.faults.isEmpty else { return ("", finder.faults) }
    guard let configuration else {
      return ("# no configuration file found; all rules use their defaults\n", [])
    }
    let ignored =
      isDirectory ? configuration.ignored : configuration.ignored(for: finder.absolute(path))
    var lines = ["# from \(Visible.text(configuration.path))"]
    lines += list("select", configuration.selected.sorted())
    lines += list("ignore", ignored.sorted())
    if !configuration.severities.isEmpty {
      lines.append("severity:")
      lines += configuration.severities.sorted { $0.key < $1.key }
        .map { "  \($0.key): \($0.value.rawValue)" }
    }
    if isDirectory, !configuration.fileIgnores.isEmpty {
      lines.append("per-file-ignores:")
      lines += configuration.fileIgnores.map { entry in
        "  \(YAMLText.singleQuoted(entry.pattern)): [\(entry.names.sorted().joined(separator: ", "))]"
      }
    }
    lines += list("exclude", configuration.excluded.map(YAMLText.singleQuoted))
    lines += self.lines(of: configuration.policy, indent: "")
    if let failOn = configuration.failOn { lines.append("fail-on: \(failOn)") }
    if let baseline = configuration.baseline {
      lines.append("baseline: \(YAMLText.singleQuoted(baseline))")
    }
    let below = configuration.below(finder.absolute(path))
    let overrides = configuration.overrides.filter { isDirectory || below.map($0.matches) == true }
    if !overrides.isEmpty { lines.append("overrides:") }
    for entry in overrides {
      lines += list("  - paths", entry.paths.map(YAMLText.singleQuoted))
      lines += self.lines(of: entry.policy, indent: "    ")
    }
    if !configuration.clusters.isEmpty { lines.append("clusters:") }
    for entry in configuration.clusters {
      lines += entry.lines.enumerated().map { ($0 == 0 ? "  - " : "    ") + $1 }
      lines += self.lines(of: entry.policy, indent: "    ")
    }
    return (lines.joined(separator: "\n") + "\n", [])
  }

  private static func lines(of policy: Policy, indent: String) -> [String] {
    var lines = policy.profileName.map { ["\(indent)profile: \($0)"] } ?? []
    if let text = policy.requirementsText { lines.append("\(indent)requirements: \(text)") }
    return lines
  }

  private static func list(_ key: String, _ items: [String]) -> [String] {
    items.isEmpty ? [] : ["\(key): [\(items.joined(separator: ", "))]"]
  }
}
