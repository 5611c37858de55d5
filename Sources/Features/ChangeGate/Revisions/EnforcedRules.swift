internal import CheckPipeline
internal import ClusterModel
internal import ProjectConfig
internal import Reports
internal import Rules
internal import Syntax

/// The rules that `.haplan.yaml` applies to one cluster. Turning some off does not change the cluster,
/// so it is not a regression, but a reviewer should see it. A laxer `fail-on` is one, as a laxer profile is.
struct EnforcedRules {
  private let settings: RuleSettings
  private let files: [FileID]
  private let configuration: Configuration?

  init(for cluster: Cluster, in side: RevisionDiff.Side) {
    settings = side.settings
    files = cluster.files
    configuration = side.reading.configurations[cluster.mainFile]
  }

  /// Returns a fact for the rules that are now off, for each lower severity, and for a laxer `fail-on`.
  func relaxations(since old: EnforcedRules) -> [DiffReport.Fact] {
    if configuration?.bytes == old.configuration?.bytes { return [] }
    var facts: [DiffReport.Fact] = []

    let disabled = Catalog.rules.map { $0.about }.filter { old.isEnabled($0) && !isEnabled($0) }
    if !disabled.isEmpty {
      facts.append(fact("rules (\(Words.few(names(of: disabled))))", from: "on", to: "off"))
    }

    for name in Set(old.severities.keys).union(severities.keys).sorted() {
      // A default depends on the profile and on the finding, so any change to or from it may lower one.
      guard severities[name] ?? .note < old.severities[name] ?? .error else { continue }
      facts.append(
        fact(
          "severity of \(name)", from: old.severities[name]?.rawValue ?? "default",
          to: severities[name]?.rawValue ?? "default"))
    }

    let strictestFirst = ["note", "warning", "error", "never"]
    let isLaxer = strictestFirst.drop { $0 != old.failOn }.dropFirst().contains(failOn)
    if isLaxer { facts.append(fact("fail-on", from: old.failOn, to: failOn, .worse)) }
    return facts
  }

  private var severities: [String: Severity] { configuration?.severities ?? [:] }

  private var failOn: String { configuration?.failOn ?? Severity.error.rawValue }

  private func isEnabled(_ rule: RuleMetadata) -> Bool {
    files.allSatisfy { settings.isEnabled(rule, in: $0) }
  }

  /// Names each rule, or its category if all of that is off.
  private func names(of disabled: [RuleMetadata]) -> [String] {
    let activeCategories = Set(Catalog.rules.map { $0.about }.filter(isEnabled).map(\.category))
    return disabled.map { activeCategories.contains($0.category) ? $0.name : $0.category.rawValue }
      .uniqued
  }

  private func fact(
    _ subject: String, from before: String, to after: String,
    _ direction: DiffReport.Direction = .changed
  ) -> DiffReport.Fact {
    .init(
      .rules, subject: subject, before: .init(before), after: .init(after), direction: direction)
  }
}
