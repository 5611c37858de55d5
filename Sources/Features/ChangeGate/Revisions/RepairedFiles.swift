internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Syntax

/// The files that have a problem only in an earlier commit. Their repair must be able to pass, but it is
/// unknown what they said before, so only the stated sizes of their clusters are compared.
struct RepairedFiles {
  /// The first problem of each file.
  let problems: [ProblemReport.Problem]

  private let base: RevisionDiff.Side
  private let head: RevisionDiff.Side
  private let paths: Set<String>

  init(from base: RevisionDiff.Side, to head: RevisionDiff.Side) {
    self.base = base
    self.head = head

    let stillBroken = Set(head.reading.problems.map(\.path))
    let earlier = base.isHistory ? base.report.problems.problems : []
    problems = earlier.filter { !stillBroken.contains($0.path) }.uniqued(by: \.path)
    paths = Set(problems.map(\.path))
  }

  /// Returns whether a file of the head was repaired.
  func contains(_ file: FileID) -> Bool {
    head.reading.file(file).map { paths.contains($0.path) } ?? false
  }

  /// Returns whether a repair could account for the differences between two versions of a cluster.
  func preventsComparing(_ before: Cluster?, with after: Cluster?) -> Bool {
    if paths.isEmpty { return false }

    let oldPaths = Self.paths(of: before, in: base)
    if !paths.isDisjoint(with: oldPaths.union(Self.paths(of: after, in: head))) { return true }
    guard after == nil else { return false }

    // While the main file was unreadable, the other files may have formed a cluster of their own.
    return head.reading.clusters.contains { cluster in
      let newPaths = Self.paths(of: cluster, in: head)
      return !newPaths.isDisjoint(with: paths) && newPaths.isSuperset(of: oldPaths)
    }
  }

  /// Returns the entry for a repaired cluster that has also lost redundancy by a cut in its number of nodes or
  /// etcd members. Its other figures are not compared, because a repair can reveal old faults.
  func entryForCut(in name: String, from before: Cluster?, to after: Cluster?) -> DiffReport.Entry?
  {
    guard let before, let after, hasOtherChanges(from: before, to: after) else { return nil }

    let cuts = [
      cut(
        .nodesFound, of: "control-plane nodes", from: before, to: after, count: \.statedNodeCount),
      cut(.voters, of: "etcd voting members", from: before, to: after, count: \.statedVoterCount),
    ]
    guard let cut = cuts.firstResult(\.self) else { return nil }

    // Some cuts lose nothing, such as one from four stacked nodes to three.
    let old = base.assessment(of: before)
    let new = head.assessment(of: after)
    let losses = FigureChanges(from: old.withoutStartupFailures, to: new.withoutStartupFailures)
      .regressions.filter {
        [.tolerance, .etcdTolerates, .singlePointsOfFailure].contains($0.metric)
      }
    guard losses.excusingSpares.contains(where: { $0.direction == .worse }) else {
      return nil
    }

    let acceptance = Acceptance(base: base, before, head: head, after)
    let facts = acceptance.marking([cut], findings: [])
    var entry = DiffReport.Entry(
      name: name, change: .changed, before: old.summary, after: new.summary,
      isSummaryChanged: false, facts: facts, newFindings: [],
      gone: [], reasons: acceptance.generalReasons,
      failure: DiffVerdict.failure(facts: facts, newFindings: [], in: after))
    entry.causes = ClusterParts(after).changes(since: ClusterParts(before))
    entry.files = [head.reading.file(after.mainFile)].compactMap {
      $0.map { head.displayPath(head.relativePath(of: $0)) }
    }
    return entry
  }

  /// Returns the fact that a count has dropped, if both sides state it in a file that could be read.
  private func cut(
    _ metric: DiffReport.Metric, of subject: String, from before: Cluster, to after: Cluster,
    count: (Cluster) -> Located<Int>?
  ) -> DiffReport.Fact? {
    guard let old = count(before), let new = count(after), new.value < old.value else { return nil }

    let sources = [base.reading.file(old.span.file), head.reading.file(new.span.file)]
    guard paths.isDisjoint(with: sources.compactMap { $0?.path }) else { return nil }

    return DiffReport.Fact(
      metric, subject: subject, before: .init("\(old.value)"), after: .init("\(new.value)"),
      direction: .worse)
  }

  /// Returns whether a cluster's files differ in more than the repairs. A repaired variables file alone can
  /// lower a count that another file derives from it.
  private func hasOtherChanges(from before: Cluster, to after: Cluster) -> Bool {
    func texts(of cluster: Cluster, in side: RevisionDiff.Side) -> Set<[UInt8]> {
      let files = side.files(cluster).compactMap(side.reading.file)
      return Set(files.filter { !paths.contains($0.path) }.map(\.bytes))
    }
    return texts(of: before, in: base) != texts(of: after, in: head)
  }

  private static func paths(of cluster: Cluster?, in side: RevisionDiff.Side) -> Set<String> {
    Set((cluster.map(side.files) ?? []).compactMap { side.reading.file($0)?.path })
  }
}

extension Cluster {
  fileprivate var statedNodeCount: Located<Int>? {
    guard controlPlaneBasis == .stated, let controlPlaneStatedAt else { return nil }
    return Located(controlPlaneNodes.count, controlPlaneStatedAt)
  }

  fileprivate var statedVoterCount: Located<Int>? {
    etcd.basis == .stated ? Located(etcd.voters.count, etcd.statedAt) : nil
  }
}
