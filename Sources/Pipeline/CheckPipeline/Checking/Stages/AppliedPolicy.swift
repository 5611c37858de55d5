internal import ClusterAssembly
package import ClusterModel
internal import FaultTolerance
internal import ProjectConfig
internal import Syntax

/// The fourth stage: the models with the requirements and the profile from the flags and
/// `.haplan.yaml`, so that every command sees them.
struct AppliedPolicy {
  private(set) var models: ClusterModels
  /// The files of the run, and the config files that findings can point into.
  private(set) var files: [SourceFile]
  private(set) var notices: [Notice] = []
  /// The `.haplan.yaml` that applies to each file, if any.
  private let configurations: [FileID: Configuration]
  let settings: RuleSettings
  /// The IDs of the config files that are among `files`, by path.
  private var configurationIDs: [String: FileID] = [:]

  /// Applies the failure rates, the requirements and the profile of the run to the `given` models.
  ///
  /// - Parameter scope: Decides which models are exempt from the requirements.
  init(
    _ given: ClusterModels, files: [SourceFile], configurations: [FileID: Configuration],
    scope: PolicyScope, options: Options
  ) {
    self.models = given
    self.files = files
    self.configurations = configurations
    settings = RuleSettings(options, configurations: configurations, files: files)

    if !options.failureRates.isEmpty {
      self.models = given.replacing(with: given.all.map { $0.assuming(options.failureRates) })
    }

    let hasConfiguredPolicy = configurations.values.contains { $0.hasClusterPolicy }
    guard hasConfiguredPolicy || options.hasRequirements || options.profile != nil else { return }

    // A config that declares clusters is among the files already, and must not be added again.
    for id in models.all.compactMap(\.stated.declaration?.name.span.file) {
      if let path = files[id]?.path { configurationIDs[path] = id }
    }
    addRequirementsAndProfiles(flagRequirements: Self.requirements(ofFlags: options), scope: scope)
    noteIdleOverrides(options)
  }

  /// Gives each model its chosen profile, and the requirements of its configs and of the command line.
  /// A cluster that `scope` exempts gets only the profile and a notice.
  private mutating func addRequirementsAndProfiles(
    flagRequirements: [Requirements], scope: PolicyScope
  ) {
    var updatedModels = models.all
    for (index, model) in models.all.enumerated() {
      // The incomplete models follow the clusters in `all`.
      let isIncomplete = index >= models.clusters.count
      // Beside a real cluster, an incomplete example or kind cluster gets no policy and no notice.
      if isIncomplete, !scope.covers(incomplete: model) { continue }

      var requirements = configuredRequirements(of: model) + flagRequirements
      // An exempt cluster still gets a verdict, so say why it is not held to the requirements.
      if !isIncomplete, !requirements.isEmpty, !scope.covers(cluster: model) {
        requirements = []
        notices.append(
          Notice(
            "the requirements do not apply to \(model.name), which only notes or examples describe")
        )
      }

      let profile = settings.chosenProfile(of: model)
      guard !requirements.isEmpty || profile != nil else { continue }
      updatedModels[index] = model.requiring(
        requirements, profile: profile, isIllustrative: scope.isIllustrative(model),
        areOwn: settings.entryPolicies(of: model).contains {
          $0.requirements?.allFailuresToSurvive.isEmpty == false
        })
    }
    models = models.replacing(with: updatedModels)
  }

  /// Returns the requirements that the configs set for a cluster, and adds those configs to `files`.
  private mutating func configuredRequirements(of cluster: Cluster) -> [Requirements] {
    var result: [Requirements] = []
    for (configuration, policies) in settings.policies(for: cluster) {
      for requirements in policies.compactMap(\.requirements) {
        result.append(requirements.located(in: register(configuration)))
      }
    }
    return result
  }

  /// Returns the ID of a config file. On first use, adds it to `files` so that findings can point into it.
  private mutating func register(_ configuration: Configuration) -> FileID {
    if let id = configurationIDs[configuration.path] { return id }

    let id = FileID(UInt32(files.count))
    configurationIDs[configuration.path] = id
    files.append(SourceFile(id: id, path: configuration.path, bytes: configuration.bytes))
    return id
  }

  /// Returns the requirements that `--survive` and `--failover` state.
  private static func requirements(ofFlags options: Options) -> [Requirements] {
    // Each flag is located in a file that does not exist, which is how rules recognize it as a flag.
    func span(ofFlagAt index: Int) -> Span { Span(FileID(.max), index, index) }

    var result: [Requirements] = []
    for (index, flag) in options.survive.enumerated() {
      let survive = Requirements.Survive(
        failures: flag.failures, service: flag.service, span: span(ofFlagAt: index))
      result.append(
        Requirements(
          survive: [survive], duringMaintenance: nil, unavailability: nil, controllerTakeover: nil))
    }

    if let limit = options.takeoverLimit {
      let takeover = Located(limit, span(ofFlagAt: options.survive.count))
      result.append(
        Requirements(
          survive: [], duringMaintenance: nil, unavailability: nil, controllerTakeover: takeover))
    }
    return result
  }

  /// Reports overrides that match no cluster, because a mistyped path would disable a policy silently.
  private mutating func noteIdleOverrides(_ options: Options) {
    // The finder only makes paths absolute here, and looks for no config.
    var finder = ConfigurationFinder(.none)
    let scannedPaths = options.paths.isEmpty ? ["."] : options.paths
    let scannedRoots = scannedPaths.map { finder.absolute($0) }
    let clusterPaths = models.all.flatMap(settings.paths)
    let distinctConfigurations = Array(configurations.values).uniqued(by: \.path)

    for configuration in distinctConfigurations.sorted(by: { $0.path < $1.path }) {
      // After a partial scan, an override may match a cluster that was not read.
      let wasFullyScanned = scannedRoots.contains { root in
        "\(configuration.directory)/".hasPrefix("\(root)/")
      }
      guard wasFullyScanned else { continue }

      // An override's patterns are relative to the directory of its config.
      let relativePaths = clusterPaths.compactMap(configuration.below)
      for entry in configuration.overrides where !relativePaths.contains(where: entry.matches) {
        let patterns = entry.paths.joined(separator: ", ")
        notices.append(
          Notice("\(configuration.path): the override for \(patterns) matches no cluster"))
      }
    }
  }
}

extension Cluster {
  /// Returns the cluster with these failure rates in place of its own for the same types.
  fileprivate func assuming(_ rates: [String: FailureRate]) -> Cluster {
    let ownClassRates = stated.failureRates?.classes ?? [:]
    let ownElementRates = stated.failureRates?.elements ?? [:]

    var stated = stated
    stated.failureRates = FailureRates(
      classes: rates.merging(ownClassRates, uniquingKeysWith: { given, _ in given }),
      // The rate of a single machine or zone would override the given rate for its type.
      elements: ownElementRates.filter { type, _ in rates[type] == nil })
    // The variant that assumes defaults for missing facts needs the same rates.
    return with(supposed: { $0.assuming(rates) }, stated: stated)
  }

  /// Returns the cluster with these requirements in place of its own.
  func requiringOnly(_ requirements: Requirements) -> Cluster {
    var stated = stated
    stated.requirements = requirements.normalizingClassNames(levels)
    // The variant that assumes defaults for missing facts needs the same requirements.
    return with(supposed: { $0.requiringOnly(requirements) }, stated: stated)
  }

  /// Returns the cluster with these requirements added to its own.
  ///
  /// - Parameters:
  ///   - profile: The profile that the user selected, if any.
  ///   - isIllustrative: Whether only notes or examples list the cluster's nodes.
  ///   - areOwn: Whether the cluster's own entry in `.haplan.yaml` says which failures to survive.
  package func requiring(
    _ added: [Requirements], profile: Profile?, isIllustrative: Bool = false, areOwn: Bool = false
  )
    -> Cluster
  {
    var stated = stated
    stated.selectedProfile = profile
    stated.isIllustrative = isIllustrative
    if stated.requirements?.allFailuresToSurvive.isEmpty != false {
      stated.hasOnlyPolicyFailures = !areOwn
    }
    for requirements in added {
      let normalized = requirements.normalizingClassNames(levels)
      stated.requirements = stated.requirements?.adding(normalized) ?? normalized
    }

    // The variant that assumes defaults for missing facts needs the same requirements.
    return with(
      supposed: {
        $0.requiring(added, profile: profile, isIllustrative: isIllustrative, areOwn: areOwn)
      },
      stated: stated)
  }
}
