internal import CheckPipeline
internal import ClusterModel
internal import Reports
internal import Rules
internal import Syntax

/// Finds the proposals that change a bystander: another cluster, which does not have their fault.
///
/// It compares the clusters as they are read before and after the edits, so it does not matter whether
/// they share text through `defaults`, a YAML anchor or a common file.
struct BystanderGuard {
  private let before: FixState
  private let after: FixState
  private let batchSize: Int
  /// Returns the topology changes that the clusters need before the batch.
  private let topologyProposals: () -> [Proposal]
  private lazy var neededTopologyEdits = topologyProposals().compactMap(\.topology)

  /// The clusters that share an edited file, each with its spec before the batch.
  private let specs: [(name: String, spec: [UInt8])]
  /// The proposals that edit such a file and have not been tried alone.
  private var suspects: [Proposal]
  private var found: [FixConflict] = []

  static func conflicts(
    in batch: [Proposal], before: FixState, after: FixState,
    topologyProposals: @escaping () -> [Proposal]
  ) -> [FixConflict] {
    var search = BystanderGuard(
      batch, before: before, after: after, topologyProposals: topologyProposals)
    for owners in subsets(separating: search.suspects.compactMap(\.cluster).uniqued) {
      search.examine(search.suspects.filter { $0.cluster.map(owners.contains) == true })
    }
    return search.found
  }

  private init(
    _ batch: [Proposal], before: FixState, after: FixState,
    topologyProposals: @escaping () -> [Proposal]
  ) {
    self.before = before
    self.after = after
    self.topologyProposals = topologyProposals
    batchSize = batch.count

    // A finding without a cluster is about the text itself, so every cluster that reads it has the fault.
    let clustersByFile = Self.clustersBySharedFile(in: before)
    suspects = batch.filter { proposal in
      proposal.cluster != nil && proposal.edits.contains { clustersByFile[$0.span.file] != nil }
    }

    let files = suspects.flatMap(\.edits).map(\.span.file).uniqued
    specs = files.flatMap { clustersByFile[$0] ?? [] }.uniqued(by: \.name).map {
      ($0.name, $0.specText)
    }
  }

  /// Returns the clusters that use each file through any path, for the files that several of them use.
  private static func clustersBySharedFile(in state: FixState) -> [FileID: [Cluster]] {
    guard state.reading.describedClusters.count > 1 else { return [:] }

    let filesOfCluster = state.reading.filesWithCompanions()
    var clusters: [FileID: [Cluster]] = [:]
    for cluster in state.reading.describedClusters {
      for file in filesOfCluster(cluster).flatMap(state.links.all(leadingTo:)).uniqued {
        clusters[file, default: []].append(cluster)
      }
    }
    return clusters.filter { $0.value.count > 1 }
  }

  /// Returns a few subsets such that each name is without each other name in one of them. A cluster's own
  /// edits would otherwise hide a change that another cluster's edits make to it.
  private static func subsets(separating names: [String]) -> [Set<String>] {
    guard names.count > 1 else { return [Set(names)] }

    // Any two indices differ in some bit.
    let bitCount = Int.bitWidth - (names.count - 1).leadingZeroBitCount
    return (0..<bitCount).flatMap { bit in
      [0, 1].map { value in Set(names.indices.filter { ($0 >> bit) & 1 == value }.map { names[$0] })
      }
    }
  }

  /// Halves some proposals until it has each one that changes a cluster besides its own.
  private mutating func examine(_ proposals: [Proposal]) {
    if proposals.isEmpty { return }
    let others = clusters(changedBy: proposals).subtracting(proposals.compactMap(\.cluster))
    if others.isEmpty { return }

    guard proposals.count == 1 else {
      examine(Array(proposals[..<(proposals.count / 2)]))
      examine(Array(proposals[(proposals.count / 2)...]))
      return
    }

    let proposal = proposals[0]
    suspects.removeAll { $0.identity == proposal.identity && $0.edits == proposal.edits }
    let bystanders = bystanders(of: proposal, among: others).sorted()
    if let conflict = FixConflict(of: proposal, changing: bystanders) { found.append(conflict) }
  }

  private func clusters(changedBy proposals: [Proposal]) -> Set<String> {
    let isWholeBatch = proposals.count == batchSize
    return changedClusters(
      in: isWholeBatch ? after.reading : reading(after: proposals.map(\.edits)))
  }

  private func reading(after groups: [[TextEdit]]) -> Reading {
    before.reading(after: before.editSet(of: groups))
  }

  private func changedClusters(in reading: Reading) -> Set<String> {
    // The clusters of a broken file are missing, which is a conflict of its own.
    guard reading.problems.count <= before.reading.problems.count else { return [] }
    let edited = Dictionary(reading.describedClusters.map { ($0.name, $0) }) { first, _ in first }
    return Set(specs.filter { edited[$0.name]?.specText != $0.spec }.map(\.name))
  }

  /// Returns those of the other clusters that a proposal changes which do not need that change.
  private mutating func bystanders(of proposal: Proposal, among changed: Set<String>) -> Set<String>
  {
    guard let topology = proposal.topology else {
      return changed.subtracting(clusters(withFaultOf: proposal))
    }

    // Even if they all need a VIP, two clusters cannot have the same one.
    if topology.change.madeUp.contains(.vip) { return changed }

    // A plan may fix several faults. The edits that a cluster's own plan lacks must leave it as it is.
    let needed = Dictionary(
      neededTopologyEdits.map { [before] in ($0.change.cluster, before.links.mirroring($0.edits)) }
    ) { first, _ in
      first
    }
    let namesByUnneededEdits = Dictionary(grouping: changed) { name in
      proposal.edits.filter { edit in !needed[name, default: []].contains(where: edit.isEquivalent)
      }
    }
    let names = namesByUnneededEdits.flatMap { edits, names -> [String] in
      if edits.count == proposal.edits.count { return names }
      return edits.isEmpty
        ? [] : names.filter(changedClusters(in: reading(after: [edits])).contains)
    }
    return Set(names)
  }

  /// Returns the names of the clusters that have the finding which a proposal fixes, or the same fix.
  private func clusters(withFaultOf proposal: Proposal) -> [String] {
    let findings = before.report.findings + before.report.suppressed.map(\.finding)
    let edits = Set(before.links.mirroring(proposal.edits))
    return findings.filter { other in
      proposal.findings.contains { $0.rule == other.rule && $0.span == other.span }
        || other.fixes.contains { Set(before.links.mirroring($0.edits)) == edits }
    }.compactMap(\.cluster)
  }
}

extension TextEdit {
  /// Returns whether two clusters' edits do the same. Their new machines get different names, so any two
  /// insertions in one place count.
  fileprivate func isEquivalent(to other: TextEdit) -> Bool {
    span == other.span && (span.range.isEmpty || replacement == other.replacement)
  }
}

extension Cluster {
  /// The machines and flags, as `convert` prints them.
  var specText: [UInt8] { SpecBuilder(self).spec.render() }
}

extension FixConflict {
  /// Returns `nil` if the proposal changes no other cluster.
  init?(of proposal: Proposal, changing clusters: [String]) {
    if clusters.isEmpty { return nil }

    let noun = Words.noun("cluster", for: clusters.count)
    self.init(
      path: proposal.identity.path,
      reason: "the edit would also change the \(noun) \(Words.few(clusters))",
      culprit: proposal.identity)
  }
}
