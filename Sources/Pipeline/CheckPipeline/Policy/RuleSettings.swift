package import ClusterModel
package import ProjectConfig
package import Rules
package import Syntax

/// Decides which rules run on each file, and at which severity. Flags take precedence over the
/// file's `.haplan.yaml`.
package struct RuleSettings: Sendable {
  private let options: Options
  private let configurations: [FileID: Configuration]
  /// The absolute paths of the files that have a config.
  private let paths: [FileID: String]
  /// Whether a flag or a config turns some findings into errors.
  let raisesToError: Bool
  /// Whether every rule runs, whatever the flags and the configs select or ignore.
  var disregardsSelection = false

  package init(_ options: Options, _ reading: Reading) {
    self.init(options, configurations: reading.configurations, files: reading.files)
  }

  init(_ options: Options, configurations: [FileID: Configuration], files: [SourceFile]) {
    (self.options, self.configurations) = (options, configurations)
    var finder = ConfigurationFinder(.none)
    var paths: [FileID: String] = [:]
    for id in configurations.keys {
      paths[id] = files[id].map { finder.absolute($0.path) }
    }
    self.paths = paths
    raisesToError =
      options.severities.values.contains(.error)
      || configurations.values.contains { $0.severities.values.contains(.error) }
  }

  /// Whether the same settings apply to every file.
  var isUniform: Bool { configurations.isEmpty }

  /// Whether every rule runs on every file.
  var runsAllRules: Bool { isUniform && options.selected.isEmpty && options.ignored.isEmpty }

  /// Whether a flag or a config turns off a rule for any file.
  var turnsOffRules: Bool {
    !options.selected.isEmpty || !options.ignored.isEmpty
      || configurations.contains { file, configuration in
        !configuration.selected.isEmpty || !configuration.ignored(for: paths[file] ?? "").isEmpty
      }
  }

  /// Whether a flag or a config turns off a rule, or sets its severity.
  var changesRules: Bool {
    turnsOffRules || !options.severities.isEmpty
      || configurations.values.contains { !$0.severities.isEmpty }
  }

  /// The rules that must run to find every error.
  var rulesBehindErrors: [any Rule.Type] {
    raisesToError ? Catalog.rules : Catalog.rulesBehindErrors
  }

  /// Returns whether a rule runs on a file. Without a file, only the flags are considered.
  package func isEnabled(_ about: RuleMetadata, in file: FileID? = nil) -> Bool {
    disregardsSelection || !isIgnored(about, in: file) && isSelected(about, in: file)
  }

  private func isSelected(_ about: RuleMetadata, in file: FileID?) -> Bool {
    let configured = file.flatMap { configurations[$0]?.selected } ?? []
    let selected = options.selected.isEmpty ? configured : options.selected
    return selected.isEmpty || !selected.isDisjoint(with: [about.name, about.category.rawValue])
  }

  /// Returns the name of the flag or setting that selects only other rules, or `nil` if there is none.
  func selection(excluding about: RuleMetadata, in file: FileID) -> String? {
    if isSelected(about, in: file) { return nil }
    return options.selected.isEmpty
      ? configurations[file].map { "`select` in \($0.path)" } : "--select"
  }

  /// Returns whether `--ignore` or the config ignores a rule for a file.
  func isIgnored(_ about: RuleMetadata, in file: FileID?) -> Bool {
    let names: Set<String> = [about.name, about.category.rawValue]
    let ignored = file.flatMap { configurations[$0]?.ignored(for: paths[$0] ?? "") } ?? []
    return !options.ignored.isDisjoint(with: names) || !ignored.isDisjoint(with: names)
  }

  /// Returns a rule's severity in a file: an override if there is one, or else `graded`. Returns
  /// `nil` if the rule is off.
  func severity(of about: RuleMetadata, in file: FileID, graded: Severity?) -> Severity? {
    guard isEnabled(about, in: file) else { return nil }
    if let own = override(of: about, in: file) { return own }

    // This rule reports some of the unproven requirements, so it follows their severity.
    guard about.name == Catalog.uncheckableRequirement.name else { return graded }
    return override(of: Catalog.unprovenRequirement, in: file) ?? graded
  }

  private func override(of about: RuleMetadata, in file: FileID)
    -> Severity?
  {
    func severity(in overrides: [String: Severity]?) -> Severity? {
      overrides?[about.name] ?? overrides?[about.category.rawValue]
    }
    return severity(in: options.severities) ?? severity(in: configurations[file]?.severities)
  }

  /// Returns a cluster's profile from `--profile`, its spec, the config or automatic detection, in
  /// that order.
  package func profile(of cluster: Cluster) -> Profile {
    chosenProfile(of: cluster) ?? ProfileChoice.profile(of: cluster)
  }

  /// Returns the profile that a flag, the cluster or a config sets; `nil` if it is automatic.
  package func chosenProfile(of cluster: Cluster) -> Profile? {
    if let profile = options.profile { return profile }
    if let own = cluster.stated.profile { return own.value }
    return policies(for: cluster).firstResult(\.policies.profile)
  }

  /// Returns the configs that cover a cluster's files, each with its policies for that cluster.
  package func policies(for cluster: Cluster) -> [(
    configuration: Configuration, policies: [Policy]
  )] {
    guard !isUniform else { return [] }
    let paths = paths(of: cluster)
    let declared = cluster.stated.declaration?.name
    let declaring = declared.flatMap { configurations[$0.span.file] }
    let all = [declaring].compactMap(\.self) + cluster.files.compactMap { configurations[$0] }
    return all.uniqued(by: \.path).map { configuration in
      let own = configuration.path == declaring?.path ? entryPolicies(of: cluster) : []
      return (configuration, configuration.policies(forFiles: paths) + own)
    }
  }

  /// Returns the policies in the cluster's own entry under `clusters`.
  func entryPolicies(of cluster: Cluster) -> [Policy] {
    guard let name = cluster.stated.declaration?.name else { return [] }
    return (configurations[name.span.file]?.clusters ?? []).filter { $0.name.value == name.value }
      .map(\.policy)
  }

  /// Returns the absolute paths of the cluster's files that have a config.
  func paths(of cluster: Cluster) -> [String] { cluster.files.compactMap { paths[$0] } }
}

extension Cluster {
  /// The file that gives the control-plane nodes, whose config has the settings for the whole cluster.
  package var mainFile: FileID { (controlPlaneStatedAt ?? anchor).file }
}
