package import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import OutputSupport
internal import Rules
package import Syntax
internal import SystemCalls

/// The risks that advice must leave as they are. A risk is accepted by an unexpired comment or baseline
/// entry, even one that no longer matches a finding, or by a rule that `.haplan.yaml` turns off.
package struct AcceptedRisks {
  /// A version of a cluster, and the files that it was read from.
  package typealias Version = (cluster: Cluster, files: [SourceFile])

  private let reading: Reading
  private let baseline: Baseline?
  /// The settings of the files alone. A flag such as `--ignore` only filters the output of one run.
  private let settings: RuleSettings
  private let today = CalendarDay(daysSince1970: System.daysSince1970)

  package init(in reading: Reading, options: Options) {
    self.reading = reading
    baseline = options.baseline
    settings = RuleSettings(options.withoutCheckOptions, reading)
  }

  /// Returns whether a change to a cluster's machines goes against one of its accepted risks.
  package func areOverruled(from before: Version, to after: Version) -> Bool {
    guard let cluster = reading.clusters.first(where: { $0.name == before.cluster.name }) else {
      return false
    }
    let files = reading.filesWithCompanions()(cluster).compactMap(reading.file)
    let risks =
      commented(in: files, for: cluster) + baselined(in: files, for: cluster)
      + turnedOff(for: cluster)
    if risks.isEmpty { return false }

    func view(of version: Version) -> ClusterView {
      // A startup error would hide the risks that remain once it is fixed.
      let started = version.cluster.withoutStartupFailures
      return ClusterView(
        cluster: started, assessment: Assessment(started), profile: settings.profile(of: cluster),
        files: version.files, namedFiles: [], offersAdvice: false)
    }
    let (old, new) = (view(of: before), view(of: after))
    return risks.contains { $0.isOverruled(from: old, to: new) }
  }

  private func commented(in files: [SourceFile], for cluster: Cluster) -> [AcceptedRisk] {
    let comments = files.flatMap { AcceptedRisk.comments(in: $0, today: today) }
    return comments.filter { isAbout(cluster, $0) }.map(\.risk)
  }

  /// A comment is about every cluster in its file, unless it names another one or is in another's entry.
  private func isAbout(_ cluster: Cluster, _ comment: AcceptedRisk.Comment) -> Bool {
    let named = reading.clusters.filter { other in
      comment.cluster.map { SuppressionSubject.isName($0, of: other.identity) } ?? false
    }
    // A name that no cluster has may be this cluster's former one.
    if !named.isEmpty { return named.contains { $0 === cluster } }
    guard let place = comment.place else { return true }

    let entries = reading.clusters.compactMap { $0.spec(stating: place)?.anchor }.filter(
      place.overlaps)
    // Through a YAML alias, a cluster may get its machines from another's entry.
    let facts =
      [cluster.spec(stating: place)?.anchor].compactMap(\.self) + cluster.nodes.map(\.span)
      + cluster.balancers.map(\.span)
    return entries.isEmpty || entries.contains { entry in facts.contains(where: entry.contains) }
  }

  private func baselined(in files: [SourceFile], for cluster: Cluster) -> [AcceptedRisk] {
    guard let baseline else { return [] }
    let root = Repository.root
    let paths = Set(files.map { root.relative($0.path) ?? $0.path })
    let otherNames = Set(reading.clusters.map(\.name)).subtracting([cluster.name])

    return baseline.entries.compactMap { entry in
      let lastDay = entry.expires.flatMap { CalendarDay($0) } ?? today
      // The file or the cluster may have been renamed since, and a cluster may be named after its file.
      let isAboutOther = entry.cluster.map(otherNames.contains) ?? false
      guard today <= lastDay, !isAboutOther, paths.contains(entry.path) || entry.isFileGone else {
        return nil
      }
      return Catalog.rule(named: entry.rule).map { AcceptedRisk($0, subject: entry.subject) }
    }
  }

  private func turnedOff(for cluster: Cluster) -> [AcceptedRisk] {
    if settings.runsAllRules { return [] }
    return Catalog.rules.filter { rule in
      cluster.files.contains { !settings.isEnabled(rule.about, in: $0) }
    }
    .map { AcceptedRisk($0) }
  }
}
