package import ClusterModel
internal import FormatSupport
internal import Rules
package import Syntax

/// Decides where a fix goes if several clusters share the flag that it sets.
///
/// A fault that they all have is fixed where it is written. Any other fix moves into the faulty
/// cluster's own entry, or else becomes help.
struct SharedFlagFixes {
  private let reading: Reading
  private let clustersByName: [String: Cluster]
  private let clustersByFile: [FileID: [Cluster]]
  /// The names of the clusters that use a flag, by the locations of its name and its value.
  private var users: [Span: Set<String>] = [:]
  /// The names of the clusters that have a fix with these edits.
  private var clustersByEdits: [[TextEdit]: Set<String>] = [:]
  /// The findings that involve their cluster's own entry, by location.
  private var ownFindings: [Span: [Finding]] = [:]
  private let editors = ClusterEditors()

  /// Changes the fixes that would edit another cluster's flags.
  static func confine(_ findings: inout [Finding], of reading: Reading) {
    guard reading.describedClusters.count > 1 else { return }
    let clustersByFile = reading.clustersBySharedFile
    let indices = findings.indices.filter { index in
      findings[index].fixes.flatMap(\.edits).contains { clustersByFile[$0.span.file] != nil }
    }
    if indices.isEmpty { return }

    let fixes = SharedFlagFixes(
      indices.map { findings[$0] }, of: reading, clustersByFile: clustersByFile)
    for index in indices { findings[index] = fixes.confined(findings[index]) }
  }

  private init(_ findings: [Finding], of reading: Reading, clustersByFile: [FileID: [Cluster]]) {
    self.reading = reading
    self.clustersByFile = clustersByFile
    clustersByName = Dictionary(clustersByFile.values.joined().map { ($0.name, $0) }) { first, _ in
      first
    }

    for (name, cluster) in clustersByName {
      for flag in cluster.invocations.flatMap(\.flags) {
        for span in [flag.nameSpan, flag.valueSpan] { users[span, default: []].insert(name) }
      }
    }
    for finding in findings {
      guard let cluster = finding.cluster.flatMap({ clustersByName[$0] }) else { continue }
      for fix in finding.fixes { clustersByEdits[fix.edits, default: []].insert(cluster.name) }
      if !cluster.inheritsFault(of: finding) {
        ownFindings[finding.span, default: []].append(finding)
      }
    }
  }

  private func confined(_ finding: Finding) -> Finding {
    guard let cluster = finding.cluster.flatMap({ clustersByName[$0] }) else { return finding }

    var result = finding
    result.fixes = []
    for var fix in finding.fixes {
      let bystanders = bystanders(of: fix, for: finding, in: cluster)
      if !bystanders.isEmpty { fix.edits = overridingEdits(of: fix, in: cluster) }

      if bystanders.isEmpty || !fix.edits.isEmpty {
        result.fixes.append(fix)
      } else if fix.title == finding.fixes.first?.title {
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
    guard !fix.edits.isEmpty, let changes = fix.origin?.changes else { return [] }
    let affected = Set(changes.flatMap { clusters(affectedBy: $0, in: cluster) })
      .subtracting(clustersByEdits[fix.edits] ?? [])
    guard cluster.inheritsFault(of: finding) else { return affected }

    // A cluster that adds to an inherited fault gets another value in its own entry.
    let overriding = ownFindings[finding.span, default: []].filter { $0.rule == finding.rule }
    return affected.subtracting(overriding.compactMap(\.cluster))
  }

  /// Returns the names of the clusters that get a change to a flag where it is written.
  private func clusters(affectedBy change: Change, in cluster: Cluster) -> Set<String> {
    func users(of flag: Flag) -> Set<String> {
      self.users[flag.nameSpan, default: []].union(self.users[flag.valueSpan] ?? [])
    }

    switch change {
    case .addLeaseTimings, .changeBalancer, .replaceText: return []
    case .removeFlag(let index, let name), .setFlag(let index, let name, _):
      let set = cluster.flagSets[index]
      if let flag = set.flag(name) { return users(of: flag) }

      // A new flag reaches the clusters that use its neighbors or inherit its section, unless they set it.
      let heirs = cluster.inherits(set.anchor) ? clustersByFile[set.anchor.file] ?? [] : []
      return Set(set.flags.flatMap(users) + heirs.map(\.name)).filter { other in
        let invocations = clustersByName[other]?.invocations(of: set.component) ?? []
        return invocations.isEmpty || invocations.contains { $0.flag(name) == nil }
      }
    }
  }

  private func overridingEdits(of fix: Finding.FixEdits, in cluster: Cluster) -> [TextEdit] {
    // An override can give a flag another value, but cannot remove it.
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
    case .removeFlag, .changeBalancer, .replaceText: false
    }
  }
}

extension Cluster {
  /// Returns whether a fact is in the file that describes the cluster, but outside the cluster's own entry.
  fileprivate func inherits(_ fact: Span) -> Bool {
    spec(stating: fact).map { !$0.anchor.contains(fact) } ?? false
  }

  fileprivate func inheritsFault(of finding: Finding) -> Bool {
    ([finding.span] + finding.related.map(\.span)).allSatisfy(inherits)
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
