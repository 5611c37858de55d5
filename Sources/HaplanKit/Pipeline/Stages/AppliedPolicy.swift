internal import ClusterAssembly
internal import ClusterModel
internal import Settings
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

  init(
    _ given: ClusterModels, files: [SourceFile], configurations: [FileID: Configuration],
    scope: PolicyScope, _ options: Options
  ) {
    (self.models, self.files, self.configurations) = (given, files, configurations)
    settings = RuleSettings(options, configurations: configurations, files: files)
    if !options.failureRates.isEmpty {
      self.models = given.replacing(with: given.all.map { $0.assuming(options.failureRates) })
    }
    let hasPolicy = configurations.values.contains { $0.hasClusterPolicy }
    guard hasPolicy || options.hasRequirements || options.profile != nil else { return }

    // A config that declares clusters is among the files already.
    for id in models.all.compactMap(\.stated.declaration?.name.span.file) {
      if let path = files[id]?.path { configurationIDs[path] = id }
    }

    let flags = Self.requirements(ofFlags: options)
    var result = models.all
    for (index, model) in models.all.enumerated() {
      let isIncomplete = index >= models.clusters.count
      if isIncomplete, !scope.covers(incomplete: model) { continue }

      var added = configuredRequirements(of: model) + flags
      if !isIncomplete, !added.isEmpty, !scope.covers(cluster: model) {
        added = []
        notices.append(
          Notice(
            "the requirements do not apply to \(model.name), which only notes or examples describe")
        )
      }

      let profile = settings.chosenProfile(of: model)
      guard !added.isEmpty || profile != nil else { continue }
      result[index] = model.requiring(
        added, profile: profile, isIllustrative: scope.isIllustrative(model))
    }
    self.models = models.replacing(with: result)
    noteIdleOverrides(options)
  }

  /// Returns the requirements that the configs set for a cluster, and adds those configs to `files`.
  private mutating func configuredRequirements(of cluster: Cluster) -> [Requirements] {
    var result: [Requirements] = []
    for (configuration, policies) in settings.policies(for: cluster) {
      for requirements in policies.compactMap(\.requirements) {
        let id = configurationIDs[configuration.path] ?? FileID(UInt32(files.count))
        if configurationIDs.updateValue(id, forKey: configuration.path) == nil {
          files.append(SourceFile(id: id, path: configuration.path, bytes: configuration.bytes))
        }
        result.append(requirements.located(in: id))
      }
    }
    return result
  }

  /// Locates each flag in a file that does not exist, which is how rules recognize it as a flag.
  private static func requirements(ofFlags options: Options) -> [Requirements] {
    func span(ofFlagAt index: Int) -> Span { Span(FileID(.max), index, index) }

    let failures = options.survive.enumerated().map { index, flag in
      Requirements(
        survive: [
          .init(failures: flag.failures, service: flag.service, span: span(ofFlagAt: index))
        ],
        duringMaintenance: nil, unavailability: nil, controllerTakeover: nil)
    }
    guard let limit = options.takeoverLimit else { return failures }

    let takeover = Requirements(
      survive: [], duringMaintenance: nil, unavailability: nil,
      controllerTakeover: Located(limit, span(ofFlagAt: failures.count)))
    return failures + [takeover]
  }

  /// Reports overrides that match no cluster, because a mistyped path would disable a policy
  /// silently. This is only known when the config's whole directory was scanned.
  private mutating func noteIdleOverrides(_ options: Options) {
    var finder = ConfigurationFinder(.none)
    let roots = (options.paths.isEmpty ? ["."] : options.paths).map { finder.absolute($0) }
    let paths = models.all.flatMap(settings.paths)
    let distinct = Dictionary(configurations.values.map { ($0.path, $0) }) { first, _ in first }
    for (name, configuration) in distinct.sorted(by: { $0.key < $1.key })
    where roots.contains(where: { "\(configuration.directory)/".hasPrefix("\($0)/") }) {
      let below = paths.compactMap(configuration.below)
      for entry in configuration.overrides where !below.contains(where: entry.matches) {
        notices.append(
          Notice(
            "\(name): the override for \(entry.paths.joined(separator: ", ")) matches no cluster"))
      }
    }
  }
}

extension Cluster {
  /// Returns the cluster with these failure rates in place of its own for the same types.
  fileprivate func assuming(_ rates: [String: FailureRate]) -> Cluster {
    var stated = stated
    stated.failureRates = FailureRates(
      classes: rates.merging(stated.failureRates?.classes ?? [:]) { given, _ in given },
      elements: (stated.failureRates?.elements ?? [:]).filter { rates[$0.key] == nil })
    return with(supposed: { $0.assuming(rates) }, stated: stated)
  }

  /// Returns the cluster with these requirements in place of its own.
  func requiringOnly(_ requirements: Requirements) -> Cluster {
    var stated = stated
    stated.requirements = requirements.normalizingClassNames(levels)
    return with(supposed: { $0.requiringOnly(requirements) }, stated: stated)
  }

  /// Returns the cluster with these requirements added to its own.
  func requiring(_ added: [Requirements], profile: Profile?, isIllustrative: Bool = false)
    -> Cluster
  {
    var stated = stated
    stated.selectedProfile = profile
    stated.isIllustrative = isIllustrative
    for requirements in added {
      let named = requirements.normalizingClassNames(levels)
      stated.requirements = stated.requirements?.adding(named) ?? named
    }
    return with(
      supposed: { $0.requiring(added, profile: profile, isIllustrative: isIllustrative) },
      stated: stated)
  }
}
