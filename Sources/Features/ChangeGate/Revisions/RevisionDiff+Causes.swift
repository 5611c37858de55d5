internal import CheckPipeline
internal import ClusterAssembly
internal import ClusterModel
internal import FaultTolerance
internal import ProjectConfig
internal import Reports
internal import Rules
internal import Syntax

/// Finds the causes of a failure, so that the report can say where to look.
extension RevisionDiff {
  /// Returns the new findings, each with the head's profile if it fails only under that stricter one.
  func explained(
    _ findings: [DiffReport.LocatedFinding], from before: Cluster?, to after: Assessment?
  )
    -> [DiffReport.LocatedFinding]
  {
    guard let before, let after, !findings.isEmpty else { return findings }
    let oldProfile = base.settings.profile(of: before)
    let newProfile = head.settings.profile(of: after.cluster)
    guard newProfile.isStricter(than: oldProfile) else { return findings }

    let underOldProfile = RuleEngine.findings(in: head.view(of: after, profile: oldProfile)) { _ in
      []
    }
    return findings.map { located in
      var located = located
      let wouldBeReported = underOldProfile.contains {
        $0.rule == located.rule && $0.severity >= located.severity
      }
      let dependsOnProfile = Catalog.rule(named: located.rule)?.about.category.isAboutFiles == false
      if dependsOnProfile, !wouldBeReported {
        located.stricterProfile = (old: oldProfile, new: newProfile)
      }
      return located
    }
  }

  /// Returns the paths of the files behind the regressions. For each, those are the changed files that state its
  /// subject, or else all of the cluster's changed files.
  func files(behind facts: [DiffReport.Fact], from before: Cluster?, to after: Cluster?) -> [String]
  {
    let regressions = facts.filter(\.isRegression)
    if regressions.isEmpty { return [] }

    let sides = [(head, after), (base, before)].compactMap { side, cluster in
      cluster.map { (side, $0) }
    }
    let allChanged = changedPaths(from: before, to: after)
    let mainFile = sides.prefix(1).compactMap { side, cluster in
      side.reading.file(cluster.mainFile).map(side.relativePath(of:))
    }

    let paths = regressions.flatMap { fact in
      let own = sides.flatMap { $0.paths(stating: fact, of: $1) }.uniqued.filter(
        changedFiles.contains)
      return [own, allChanged].first { !$0.isEmpty } ?? mainFile
    }
    return paths.uniqued.map(head.displayPath)
  }

  /// Returns the relative paths of the files of a cluster that the change touches.
  func changedPaths(from before: Cluster?, to after: Cluster?) -> [Substring] {
    ((after.map(head.paths) ?? []) + (before.map(base.paths) ?? [])).uniqued.filter(
      changedFiles.contains)
  }

  /// Returns the changed file that can hold a comment about a cluster, preferably one of the `causes`. JSON has no
  /// comments, and saved output would lose one when it is saved again.
  func fileForComment(from before: Cluster?, to after: Cluster?, causes: [String]) -> String? {
    let candidates = changedPaths(from: before, to: after).filter { path in
      guard let file = head.file(at: path) else { return false }
      return file.isVerbatim && !file.path.hasSuffix(".json")
        && !head.observedFiles.contains(file.id)
    }.map(head.displayPath)
    return causes.isEmpty ? candidates.first : candidates.first(where: causes.contains)
  }
}

extension RevisionDiff.Side {
  /// Returns the relative paths of a cluster's files and configs.
  func paths(of cluster: Cluster) -> [Substring] {
    let provisioners =
      cluster.stated.provisionedNodes == nil
      ? [] : reading.exclusions.filter { $0.disposition.rule == .terraformCount }
    return relativePaths(of: files(cluster) + provisioners.map(\.file)) + configPaths(of: cluster)
  }

  /// Returns the relative paths of the files that state the subject of a fact, if the model records them.
  fileprivate func paths(stating fact: DiffReport.Fact, of cluster: Cluster) -> [Substring] {
    switch fact.metric {
    case .latestSeconds(let timing):
      let flags =
        LeaderElection.Timing.allCases.map(\.flag) + [
          EtcdTiming.electionFlag, EtcdTiming.heartbeatFlag,
        ]
      let stated = cluster.invocations(of: timing.component).flatMap { invocation in
        flags.compactMap { invocation.flag($0)?.flag.valueSpan.file }
      }
      return relativePaths(of: stated)
    case .profile, .requirement, .limit:
      return relativePaths(of: cluster.stated.machineDocuments.map(\.anchor.file))
        + configPaths(of: cluster)
    case .balancersFound:
      return relativePaths(of: cluster.balancers.map(\.span.file))
    default:
      return []
    }
  }

  private func relativePaths(of files: [FileID]) -> [Substring] {
    files.compactMap(reading.file).map(relativePath(of:))
  }

  private func configPaths(of cluster: Cluster) -> [Substring] {
    settings.policies(for: cluster).map { relativePath($0.configuration.path) }
  }
}
