package import ClusterModel
package import FaultTolerance
internal import ProvisioningFormats
internal import Reports
package import Rules
internal import Syntax

extension Reading {
  /// Returns the assessments that commands decide from. Each has the errors that `check` reports for
  /// its cluster, and verifies its advice with the same rules. Pass the `findings` of `check` if they
  /// are known.
  package func evaluate(_ clusters: [Cluster], findings: [Finding]? = nil) -> [Assessment] {
    let checks = ruleChecks(for: clusters, findings: findings)
    return zip(clusters, checks).map { cluster, check in Assessment(cluster, rules: check) }
  }

  /// Returns a `RuleCheck` for each cluster, with the errors that `check` reports for that cluster.
  ///
  /// - Parameter findings: The findings of `check`, if they are known. Otherwise the rules run here.
  func ruleChecks(for clusters: [Cluster], findings: [Finding]? = nil) -> [RuleCheck] {
    let options = options.withConfiguredBaseline
    let findings = findings ?? Checking.report(of: self, options: options, detail: .errors).findings
    let errors = findings.filter { $0.severity == .error }
    let errorsByCluster = Dictionary(grouping: errors, by: \.cluster)
    // An error that names no cluster is about a file, and counts for every cluster that uses the file.
    let errorsByFile = Dictionary(grouping: errorsByCluster[nil] ?? [], by: \.span.file)

    let sharedCheck = ruleCheck(RuleSettings(options, self))
    return clusters.map { cluster in
      let clusterErrors = errorsByCluster[cluster.name] ?? []
      let fileErrors = cluster.files.flatMap { errorsByFile[$0] ?? [] }
      var check = sharedCheck
      check.errors = (clusterErrors + fileErrors).map(\.rule)
      return check
    }
  }

  /// Returns the callbacks through which an `Assessment` runs the rules, which its module cannot import.
  ///
  /// `run` and `toleratesCrash` predict what `check` reports, for example after a proposed change, so
  /// they use this run's rule selection and severities. `provesOutage` rates the evidence that a cluster
  /// is down. Ignoring a rule does not weaken that evidence, so it runs all rules at default severity.
  package func ruleCheck(_ settings: RuleSettings) -> RuleCheck {
    // Advice must not give a new machine a name that the files already use.
    let usedNames = UsedNames { [files] id in
      guard let file = files[id] else { return [] }
      return Self.possibleHostNames(in: file)
    }
    let hasProblems = !problems.isEmpty

    var check = RuleCheck(
      usedNames: usedNames,
      provesOutage: { assessment in
        // An input problem fails the run by itself.
        hasProblems || Self.hasErrorForOutage(makeView(of: assessment, settings: settings))
      },
      run: { rulesOfErrors(in: $0, since: $1, settings: settings) })
    check.toleratesCrash = { assessment in toleratesCrash(in: assessment, settings: settings) }
    return check
  }

  private static func hasErrorForOutage(_ view: ClusterView) -> Bool {
    RuleEngine.findings(in: view, edits: { _ in [] }).contains(where: \.accountsForOutage)
  }

  /// Returns the rule of each error that `check` would report after a change, and that rules it out.
  private func rulesOfErrors(
    in assessment: Assessment, since original: Assessment, settings: RuleSettings
  ) -> [String] {
    let view = makeView(of: assessment, settings: settings)
    let findings = RuleEngine.findings(
      in: view, rules: settings.rulesBehindErrors, loudness: settings.severity, edits: { _ in [] })
    return findings.filter { $0.rulesOutChange(to: original) }.map(\.rule)
  }

  /// Returns whether `check` reports a VIP that stays after a process crash, but not as a fault.
  private func toleratesCrash(in assessment: Assessment, settings: RuleSettings) -> Bool {
    let findings = RuleEngine.findings(
      in: makeView(of: assessment, settings: settings), rules: Catalog.crashRules,
      loudness: settings.severity, edits: { _ in [] })
    return !findings.isEmpty && findings.allSatisfy { $0.severity < .error && !$0.isGuess }
  }

  /// Returns the view of a cluster that the rules check, without any advice.
  private func makeView(of assessment: Assessment, settings: RuleSettings) -> ClusterView {
    ClusterView(
      cluster: assessment.cluster, assessment: assessment,
      profile: settings.profile(of: assessment.cluster), files: files, namedFiles: namedFiles,
      offersAdvice: false)
  }

  /// Returns every word of a file that could be a host name, including those in an inventory's ranges.
  private static func possibleHostNames(in file: SourceFile) -> [String] {
    func isHostNameByte(_ byte: UInt8) -> Bool { byte.isNamePart || "-.".utf8.contains(byte) }

    let words = file.bytes.split { !isHostNameByte($0) }.map { String(decoding: $0, as: UTF8.self) }
    // A range such as `node[1:3]` defines names that appear nowhere in the text.
    let inventoryHosts = InventoryEditing(file)?.hostNames ?? []
    return words + inventoryHosts
  }
}

extension Options {
  /// The options with the baseline that `check` would use. An invalid one is for `check` to report.
  package var withConfiguredBaseline: Options {
    // A baseline from the command line replaces those in the configs.
    guard baseline == nil else { return self }

    var options = self
    for path in configuredBaselines {
      guard let configured = try? Baseline.read(path) else { continue }
      options.baseline = configured.adding(options.baseline ?? Baseline())
    }
    return options
  }
}
