import ClusterModel
import Syntax

struct EtcdEnvironmentShadowed: Rule {
  private static let configFileOverrideGrade = Grade.alwaysWarning.only(
    "if a config file overrides flags and variables")

  static let about = RuleMetadata(
    name: "etcd-environment-shadowed", category: .input,
    grades: [.refused, configFileOverrideGrade],
    summary: "An etcd setting is given both as a flag and as an environment variable.",
    rationale: """
      Every etcd flag has a matching ETCD_* environment variable. etcd 3.4 and later exit at startup \
      if both are set, even if the values are equal or the variable is empty. A unit that worked \
      with 3.3 therefore fails on every member that is upgraded.
      """,
    remedy: """
      Set it only once. Remove the flag, or rename the variable so that it does not match the flag.
      """,
    sources: [
      "etcd pkg/flags/flag.go verifyEnv; pkg/flags: fatal on conflicting environment variable (3.4)"
    ],
    stopsComponent: true,
    examples: [
      .bad(
        unit("--name=⟦e1⟧", "--heartbeat-interval=100"), file: "etcd.service",
        beside: ["etcd.conf": "ETCD_NAME=e1\nETCD_DATA_DIR=/var/lib/etcd\n"],
        fixed: unit("--heartbeat-interval=100")),
      .bad(
        unit("--name=e1", "--election-timeout=⟦2000⟧"), file: "etcd.service",
        beside: ["etcd.conf": "ETCD_ELECTION_TIMEOUT=1000\n"]),
      .bad(
        unit("--name=⟦e1⟧", "--data-dir=/var/lib/etcd"), file: "etcd.service",
        beside: ["etcd.conf": "ETCD_NAME=e1\nETCD_DATA_DIR=/var/lib/etcd\n"]),
      .bad(
        unit("--name=⟦e1⟧"), file: "etcd.service", beside: ["etcd.conf": "ETCD_NAME=\n"]),
      .good(
        unit("--name=e1"), file: "etcd.service",
        beside: ["etcd.conf": "ETCD_DATA_DIR=/var/lib/etcd\nETCD_HEARTBEAT_INTERVAL=\n"]),
    ])

  private static func unit(_ flags: String...) -> String {
    """
    [Service]
    EnvironmentFile=/etc/etcd/etcd.conf
    ExecStart=/usr/bin/etcd \\
      \(flags.joined(separator: " \\\n  "))

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .etcd).flatMap { violations(of: $0, in: view) }
      + ignoredSettingViolations(in: view)
  }

  /// Finds flags and variables that etcd ignores because it is given a config file.
  private func ignoredSettingViolations(in view: ClusterView) -> [Violation] {
    let marks = view.marks.filter { $0.kind == .overruledFlag }
    guard let first = marks.first else { return [] }
    let names = marks.map(\.text).uniqued
    var violation = Violation(
      "etcd ignores \(Words.truncated(names.map { "--\($0)" }, after: 3)) because "
        + "a config file overrides all flags and environment variables",
      at: first.span)
    violation.related = marks.dropFirst().prefix(8).map { .init("also ignored", at: $0.span) }
    violation.help =
      "move \(names.count == 1 ? "the setting" : "these settings") to the config file"
    violation.grade = Self.configFileOverrideGrade
    return [violation]
  }

  /// A setting that is given both as a flag and as an environment variable.
  private struct DuplicateSetting {
    let flag: Flag
    let set: Int
    let variable: Flag
    let environment: Int

    /// The location of the flag's value, or of the whole flag if the value expands the variable.
    var place: Span { flag.valueSpan == variable.valueSpan ? flag.entrySpan : flag.valueSpan }
  }

  /// Returns at most one violation per member, because all duplicates have the same cause: an
  /// environment file that overlaps with the command line.
  private func violations(of invocation: Invocation, in view: ClusterView) -> [Violation] {
    let sets = view.cluster.flagSets
    // CoreOS's etcd-wrapper selects the version by image tag. etcd before 3.4 allows duplicates.
    let version = invocation.flag("image-tag")?.flag.text.flatMap { KubernetesVersion.parse($0) }
    if let version, version < KubernetesVersion(major: 3, minor: 4, patch: nil) { return [] }
    let environments = invocation.layers.filter {
      sets[$0].style == .environment || sets[$0].style == .variableList
    }
    let duplicates = environments.flatMap { environment in
      sets[environment].flags.compactMap { variable -> DuplicateSetting? in
        guard let (flag, set) = invocation.flag(variable.name), set != environment else {
          return nil
        }
        return DuplicateSetting(flag: flag, set: set, variable: variable, environment: environment)
      }
    }.sorted { $0.place < $1.place }
    guard let first = duplicates.first else { return [] }
    let names = Words.truncated(duplicates.map { "--\($0.flag.name)" }, after: 3)
    let isSingle = duplicates.count == 1
    let clash =
      isSingle ? "is also set by an environment variable" : "are also set in the environment"
    var violation = Violation(
      "\(names) \(clash), so etcd 3.4 and later will not start",
      of: view.title(ofFlagSet: first.set), at: first.place)
    violation.related = duplicates.prefix(8).map {
      .init(
        isSingle ? "the environment variable" : "also sets --\($0.flag.name)",
        at: $0.variable.valueSpan)
    }
    violation.help = "remove either the flag or the variable\(isSingle ? "" : " for each setting")"
    violation.failingInvocations = [invocation]
    violation.fix = fix(duplicates)
    return [violation]
  }

  /// Returns a fix that removes empty variables, and flags that have the same value as their
  /// variable.
  private func fix(_ duplicates: [DuplicateSetting]) -> Fix? {
    let changes = duplicates.compactMap { double -> Change? in
      let name = double.flag.name
      if double.variable.text?.isEmpty == true {
        return .removeFlag(flagSet: double.environment, name: name)
      }
      guard let text = double.flag.text, text == double.variable.text else { return nil }
      return .removeFlag(flagSet: double.set, name: name)
    }
    guard changes.count == duplicates.count, let first = duplicates.first else { return nil }
    let title =
      if duplicates.count > 1 {
        "remove the duplicate settings"
      } else if first.variable.text?.isEmpty == true {
        "remove the empty variable"
      } else {
        "remove --\(first.flag.name), which has the same value as the variable"
      }
    return Fix(title, safety: .safe, changes)
  }
}
