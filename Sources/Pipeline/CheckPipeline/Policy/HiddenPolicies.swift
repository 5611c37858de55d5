internal import ClusterAssembly
internal import ClusterModel
internal import FaultTolerance
internal import ProjectConfig
internal import Rules
internal import Syntax
internal import SystemCalls

/// Finds the policies that do not apply to a cluster only because a nested `.haplan.yaml` is closer
/// to its files.
struct HiddenPolicies {
  /// One finding for each cluster and hidden config with requirements.
  private(set) var findings: [Finding] = []
  /// One notice for each hidden profile and `severity`.
  private(set) var notices: [String] = []

  init(_ reading: Reading, _ options: Options, _ settings: RuleSettings) {
    guard options.configuration == .nearest, !settings.isUniform else { return }
    var finder = ConfigurationFinder(.nearest)
    for cluster in reading.describedClusters {
      let applied = settings.policies(for: cluster).map(\.configuration)
      guard let nested = applied.first else { continue }
      for outer in Self.configurations(above: nested, &finder)
      where !applied.contains(where: { $0.directory == outer.directory }) {
        let policies = outer.policies(forFiles: settings.paths(of: cluster))
        let reason = "\(nested.path) hides \(outer.path)"
        if let profile = policies.profile, settings.chosenProfile(of: cluster) == nil {
          notices.append("profile \(profile.rawValue) does not apply to \(cluster.name): \(reason)")
        }
        let dropped = outer.severities.keys.filter {
          nested.severities[$0] == nil && options.severities[$0] == nil
        }
        let notice = "the severity of \(Words.listed(dropped.sorted())) does not apply: \(reason)"
        if !dropped.isEmpty, !notices.contains(notice) { notices.append(notice) }

        let names = policies.compactMap(\.requirements).flatMap {
          Self.names(of: $0, besides: cluster)
        }
        add(names.uniqued, of: cluster, reason: reason, outer: outer, settings)
      }
    }
  }

  private mutating func add(
    _ names: [String], of cluster: Cluster, reason: String, outer: Configuration,
    _ settings: RuleSettings
  ) {
    let span = cluster.controlPlaneStatedAt ?? cluster.anchor
    let about = Catalog.unprovenRequirement
    guard !names.isEmpty,
      let severity = settings.severity(of: about, in: span.file, graded: about.grades[0].standard)
    else { return }
    let subject = Words.noun("requirement", for: names.count)
    findings.append(
      Finding(
        rule: about.name, category: about.category, severity: severity,
        message: "\(subject) \(Words.listed(names.map { "\"\($0)\"" })) "
          + "\(names.count == 1 ? "is" : "are") not checked: \(reason)", label: nil, notes: [],
        help: "move the nested settings to `overrides` in \(outer.path), or repeat the \(subject)",
        cluster: cluster.name, span: span, related: [], fixes: []))
  }

  /// Returns the configs of the parent directories, up to the repository root.
  private static func configurations(
    above nested: Configuration, _ finder: inout ConfigurationFinder
  ) -> [Configuration] {
    guard System.kind(of: "\(nested.directory)/.git") == nil,
      let parent = PathName.directory(of: nested.directory), !System.isWorldWritable(parent),
      let outer = finder.configuration(inDirectory: parent)
    else { return [] }
    return [outer] + configurations(above: outer, &finder)
  }

  /// Returns the names of the requirements that the cluster's own do not include.
  private static func names(of hidden: Requirements, besides cluster: Cluster) -> [String] {
    let hidden = hidden.normalizingClassNames(cluster.levels)
    let own = cluster.stated.requirements
    let all = own?.adding(hidden) ?? hidden
    let known = own?.allFailuresToSurvive ?? []
    let failures = hidden.allFailuresToSurvive.filter { entry in
      !known.contains { $0.service == entry.service && Set($0.failures) == Set(entry.failures) }
    }
    let limits = [
      ("availability", all.unavailability?.value != own?.unavailability?.value),
      ("controllerTakeover", all.controllerTakeover?.value != own?.controllerTakeover?.value),
      ("certificatesValidFor", all.certificatesValidFor?.value != own?.certificatesValidFor?.value),
      ("dataLoss", all.dataLoss?.value != own?.dataLoss?.value),
    ]
    return failures.map(\.failures.described) + limits.filter(\.1).map(\.0)
  }
}
