package import ClusterModel
internal import FormatSupport
internal import Rules
package import Syntax

/// Decides where a fix goes if several clusters share the flag that it sets.
///
/// A fault that they all have is fixed where it is written. Any other fix moves into the faulty
/// cluster's own entry, or else becomes help. A cluster's own entry is its part of a file that
/// describes several clusters. It inherits the rest, such as a `defaults` section.
struct SharedFlagFixes {
  private let reading: Reading
  private let clustersByName: [String: Cluster]
  private let clustersByFile: [FileID: [Cluster]]
  /// The names of the clusters that use a flag, by the locations of its name and its value.
  private var clustersByFlagSpan: [Span: Set<String>] = [:]
  /// The names of the clusters that have a fix with these edits.
  private var clustersByEdits: [[TextEdit]: Set<String>] = [:]
  /// The findings that involve their cluster's own entry, by location.
  private var ownFindingsBySpan: [Span: [Finding]] = [:]
  private let editors = ClusterEditors()

  /// Changes the fixes that would edit another cluster's flags.
  static func confine(_ findings: inout [Finding], of reading: Reading) {
    guard reading.describedClusters.count > 1 else { return }

    let clustersByFile = reading.clustersBySharedFile
    func editsSharedFile(_ finding: Finding) -> Bool {
      finding.fixes.flatMap(\.edits).contains { clustersByFile[$0.span.file] != nil }
    }
    let affectedIndices = findings.indices.filter { editsSharedFile(findings[$0]) }
    if affectedIndices.isEmpty { return }

    let sharedFixes = SharedFlagFixes(
      affectedIndices.map { findings[$0] }, of: reading, clustersByFile: clustersByFile)
    for index in affectedIndices { findings[index] = sharedFixes.confined(findings[index]) }
  }

  /// Indexes which clusters use each flag, and which of them need each fix.
  ///
  /// - Parameters:
  ///   - findings: The findings with a fix that edits a shared file.
  ///   - clustersByFile: The clusters that use each shared file.
  private init(_ findings: [Finding], of reading: Reading, clustersByFile: [FileID: [Cluster]]) {
    self.reading = reading
    self.clustersByFile = clustersByFile
    // A cluster appears once for each of its shared files.
    let namedClusters = clustersByFile.values.joined().map { ($0.name, $0) }
    clustersByName = Dictionary(namedClusters, uniquingKeysWith: { first, _ in first })

    for (name, cluster) in clustersByName {
      for flag in cluster.invocations.flatMap(\.flags) {
        clustersByFlagSpan[flag.nameSpan, default: []].insert(name)
        clustersByFlagSpan[flag.valueSpan, default: []].insert(name)
      }
    }

    for finding in findings {
      guard let name = finding.cluster, let cluster = clustersByName[name] else { continue }
      for fix in finding.fixes { clustersByEdits[fix.edits, default: []].insert(cluster.name) }
      if !cluster.inheritsFault(of: finding) {
        ownFindingsBySpan[finding.span, default: []].append(finding)
      }
    }
  }

  /// Returns the finding with fixes that change only the clusters that have its fault.
  private func confined(_ finding: Finding) -> Finding {
    // A finding without a cluster is about the text itself, so every cluster that reads it has the
    // fault. A cluster that shares no file has no flags in common with another.
    guard let name = finding.cluster, let cluster = clustersByName[name] else { return finding }

    var result = finding
    result.fixes = []
    for (position, var fix) in finding.fixes.enumerated() {
      let bystanders = bystanders(of: fix, for: finding, in: cluster)
      if bystanders.isEmpty {
        result.fixes.append(fix)
        continue
      }

      // Editing the shared flag would change other clusters, so override it in this cluster's entry.
      fix.edits = overridingEdits(of: fix, in: cluster)
      let isPreferredFix = position == 0
      if !fix.edits.isEmpty {
        result.fixes.append(fix)
      } else if isPreferredFix {
        // No override is possible, so the user has to make the change. A finding has only one help
        // text, so an alternative fix without an override is dropped.
        result.help = "\(fix.title), but only for \(cluster.name)"
        result.notes.append("these settings are shared with \(Words.few(bystanders.sorted()))")
      }
    }
    return result
  }

  /// Returns the names of the other clusters that a fix would change, although they do not need it.
  private func bystanders(of fix: Finding.FixEdits, for finding: Finding, in cluster: Cluster)
    -> Set<String>
  {
    guard !fix.edits.isEmpty else { return [] }
    // The edits are only text. The rule's own changes say which flags they set.
    guard let changes = fix.origin?.changes else { return [] }

    let changedClusters = Set(changes.flatMap { clusters(affectedBy: $0, in: cluster) })
    let clustersWithSameFix = clustersByEdits[fix.edits] ?? []
    let bystanders = changedClusters.subtracting(clustersWithSameFix)
    guard cluster.inheritsFault(of: finding) else { return bystanders }

    // Another cluster may have the same finding partly because of a flag in its own entry. Its own fix
    // overrides the shared flag there, so this fix does not reach it.
    let ownFindings = ownFindingsBySpan[finding.span, default: []]
    let overridingClusters = ownFindings.filter { $0.rule == finding.rule }.compactMap(\.cluster)
    return bystanders.subtracting(overridingClusters)
  }

  /// Returns the names of the clusters that a change to one of `cluster`'s flags would reach, if the
  /// flag is edited where it is written.
  private func clusters(affectedBy change: Change, in cluster: Cluster) -> Set<String> {
    switch change {
    case .addLeaseTimings:
      // The timings go into the cluster's own entry, never into the defaults. If another cluster
      // merges that entry through a YAML anchor, `BystanderGuard` rejects the edit during `--fix`.
      return []
    case .addFlags, .changeBalancer, .replaceText:
      // These changes name no flag to look up, so only `BystanderGuard` checks their reach.
      return []
    case .removeFlag(let flagSetIndex, let name), .setFlag(let flagSetIndex, let name, _):
      let flagSet = cluster.flagSets[flagSetIndex]
      if let existingFlag = flagSet.flag(name) { return clusters(using: existingFlag) }
      return clusters(reachedByNewFlag: name, in: flagSet, of: cluster)
    }
  }

  /// Returns the names of the clusters that take a flag's name or value from the same location.
  private func clusters(using flag: Flag) -> Set<String> {
    let usersOfName = clustersByFlagSpan[flag.nameSpan] ?? []
    let usersOfValue = clustersByFlagSpan[flag.valueSpan] ?? []
    return usersOfName.union(usersOfValue)
  }

  /// Returns the names of the clusters that would get a flag if it were added to one of `cluster`'s
  /// flag sets.
  private func clusters(reachedByNewFlag flagName: String, in flagSet: FlagSet, of cluster: Cluster)
    -> Set<String>
  {
    // A new flag reaches the clusters that use its neighbors or inherit its section.
    var reached = flagSet.flags.flatMap(clusters(using:))
    if cluster.inherits(flagSet.anchor) {
      let inheritingClusters = clustersByFile[flagSet.anchor.file] ?? []
      reached += inheritingClusters.map(\.name)
    }

    // A cluster that sets the flag on every instance of the component keeps its own value.
    return Set(reached).filter { clusterName in
      let invocations = clustersByName[clusterName]?.invocations(of: flagSet.component) ?? []
      return invocations.isEmpty || invocations.contains { $0.flag(flagName) == nil }
    }
  }

  /// Returns the edits that make a fix in the cluster's own entry of a shared spec, or none if that
  /// is not possible.
  private func overridingEdits(of fix: Finding.FixEdits, in cluster: Cluster) -> [TextEdit] {
    // An override can give a flag another value, but cannot remove it. Only a spec or a description
    // has an entry to put it in.
    guard let origin = fix.origin, origin.changes.allSatisfy(\.setsFlag),
      let anchor = cluster.spec(stating: fix.edits.first?.span)?.anchor
    else { return [] }

    return EditBuilder(cluster: cluster, files: reading.files, editors: editors)
      .overridingEdits(of: origin, at: anchor)
  }
}

extension Change {
  fileprivate var setsFlag: Bool {
    switch self {
    case .setFlag, .addLeaseTimings: true
    case .addFlags, .removeFlag, .changeBalancer, .replaceText: false
    }
  }
}

extension Cluster {
  /// Returns whether a fact is in the file that describes the cluster, but outside the cluster's own entry.
  fileprivate func inherits(_ fact: Span) -> Bool {
    guard let ownEntry = spec(stating: fact)?.anchor else { return false }
    return !ownEntry.contains(fact)
  }

  /// Returns whether all locations of a finding are inherited, so that the cluster's own entry has no
  /// part in the fault.
  fileprivate func inheritsFault(of finding: Finding) -> Bool {
    let locations = [finding.span] + finding.related.map(\.span)
    return locations.allSatisfy(inherits)
  }
}

extension Reading {
  /// The clusters that use each file, for the files that several of them use.
  package var clustersBySharedFile: [FileID: [Cluster]] {
    let filesOfCluster = filesWithCompanions()
    var clusters: [FileID: [Cluster]] = [:]
    for cluster in describedClusters {
      for file in filesOfCluster(cluster) { clusters[file, default: []].append(cluster) }
    }
    return clusters.filter { $0.value.count > 1 }
  }
}
