internal import ClusterModel
package import FaultTolerance
package import Reports
internal import Syntax

/// The figures that differ between two revisions of a cluster.
///
/// Each is shown with its real values. It is better or worse only if it also is on the facts that both
/// revisions have, so stating a fact for the first time makes nothing worse, and dropping one nothing better.
package struct FigureChanges {
  package let facts: [DiffReport.Fact]
  /// The facts that only the head states, if they account for a figure that would otherwise be worse.
  package let newlyStated: [OptionalFact]
  /// The head without the facts that the base lacks.
  package let sharedHead: Assessment

  package init(from base: Assessment, to head: Assessment, repairs: TimingRepairs = TimingRepairs())
  {
    let old = ClusterFigures.evaluated(base, besides: head.cluster)
    let new = ClusterFigures.evaluated(head, besides: base.cluster)
    let sharedBase = old.onFacts(sharedWith: new).shared
    let (sharedHead, omitted) = new.onFacts(sharedWith: old)

    let real = Self.changes(from: old, to: new)
    let shared = Self.changes(from: sharedBase, to: sharedHead)
    let times = TimeChanges(real: (old, new), shared: (sharedBase, sharedHead), repairs: repairs)

    var facts = real.map { Self.withSharedDirection($0, from: shared) }
    let isAnyExplained = zip(real, facts).contains {
      $0.direction == .worse && $1.direction != .worse
    }

    facts += times.facts
    facts += Self.changes(
      from: ClusterFigures.neutralTimes(of: old), to: ClusterFigures.neutralTimes(of: new))

    // A new fact can also hide a loss, if it lowers the figure of the base just as far.
    facts += shared.filter { loss in
      loss.direction == .worse && !real.contains { $0.isSameFigure(as: loss) }
    }
    facts = Self.addingCertainLosses(to: facts, from: base, to: head)
    facts += Self.foundMachineChanges(from: base.cluster, to: head.cluster)
    facts += Self.domainChanges(from: sharedBase.cluster, to: sharedHead.cluster)

    self.facts = facts
    self.sharedHead = sharedHead
    newlyStated = isAnyExplained || times.isAnyExplainedByNewFacts ? omitted : []
  }

  /// The figures that get worse.
  package var regressions: [DiffReport.Fact] { facts.filter { $0.direction == .worse } }

  /// Returns a change with the direction that the same figure has on the shared facts.
  private static func withSharedDirection(_ change: DiffReport.Fact, from shared: [DiffReport.Fact])
    -> DiffReport.Fact
  {
    let sharedDirection = shared.first { $0.isSameFigure(as: change) }?.direction
    guard sharedDirection != change.direction else { return change }

    var result = change
    result.direction = sharedDirection == .worse ? .worse : .changed
    // This gain only comes from knowing less. Dropping its number keeps it out of the text report.
    if change.direction == .better, change.service != nil {
      result.after = DiffReport.Value(change.after.text, spoken: change.after.spoken)
    }
    return result
  }

  // MARK: Changes

  private static func changes(from old: Assessment, to new: Assessment) -> [DiffReport.Fact] {
    changes(from: ClusterFigures.tolerances(of: old), to: ClusterFigures.tolerances(of: new))
  }

  private static func foundMachineChanges(from old: Cluster, to new: Cluster) -> [DiffReport.Fact] {
    changes(
      from: ClusterFigures.foundMachineNames(in: old, besides: new),
      to: ClusterFigures.foundMachineNames(in: new, besides: old))
  }

  private static func changes(from old: [ClusterFigures.Figure], to new: [ClusterFigures.Figure])
    -> [DiffReport.Fact]
  {
    func fact(
      _ figure: ClusterFigures.Figure, from before: DiffReport.Value?, to after: DiffReport.Value?,
      _ direction: DiffReport.Direction
    ) -> DiffReport.Fact {
      .init(
        figure.metric, subject: figure.subject, service: figure.service,
        failureClass: figure.failureClass,
        before: before?.distinguished(from: after) ?? .init("not there"),
        after: after?.distinguished(from: before) ?? .init("not there"), direction: direction)
    }

    let oldByKey = Dictionary(old.map { (FigureKey($0), $0) }, uniquingKeysWith: { $1 })
    let changed = new.compactMap { figure -> DiffReport.Fact? in
      let earlier = oldByKey[FigureKey(figure)]
      guard earlier?.value.text != figure.value.text else { return nil }
      return fact(
        figure, from: earlier?.value, to: figure.value, direction(from: earlier, to: figure))
    }

    let newKeys = Set(new.map(FigureKey.init))
    let lost = old.filter { !newKeys.contains(FigureKey($0)) }
    return changed + lost.map { fact($0, from: $0.value, to: nil, .changed) }
  }

  private static func direction(from old: ClusterFigures.Figure?, to new: ClusterFigures.Figure)
    -> DiffReport.Direction
  {
    guard let old, let before = old.value.number, let after = new.value.number, before != after
    else { return .changed }

    // Any number of load balancers can be lost only if clients bypass them.
    if new.failureClass == .loadBalancer, after == .infinity { return .changed }

    switch new.meaning {
    case .neither: return .changed
    case .upperBound: return after > before ? .changed : .worse
    case .moreIsBetter: return after > before ? .better : .worse
    case .lessIsBetter: return after < before ? .better : .worse
    }
  }

  /// Returns a fact for each failure-domain type in which the cluster moves into, or out of, a single
  /// domain. Two zones and one zone both tolerate no failure, but two survive the loss of one of them.
  private static func domainChanges(from before: Cluster, to after: Cluster) -> [DiffReport.Fact] {
    before.levels.filter(after.levels.contains).compactMap { level in
      let counts = [before, after].map { cluster in
        Set(cluster.places.filter { $0.level == level }.flatMap(\.names)).count
      }
      guard counts.contains(1), counts[0] != counts[1] else { return nil }
      return .init(
        .domains, subject: "\(Words.plural(DomainType(level).noun)) in use",
        failureClass: .domain(level),
        before: .init("\(counts[0])"), after: .init("\(counts[1])"),
        direction: counts[1] == 1 ? .worse : .better)
    }
  }
}

/// Identifies one figure in both revisions.
private struct FigureKey: Hashable {
  let metric: DiffReport.Metric
  let service: Service?
  let failureClass: FailureClass?

  init(_ figure: ClusterFigures.Figure) {
    (metric, service, failureClass) = (figure.metric, figure.service, figure.failureClass)
  }
}

extension DiffReport.Fact {
  /// Returns whether two facts are about the same figure, whatever their values.
  package func isSameFigure(as other: DiffReport.Fact) -> Bool {
    metric == other.metric && service == other.service && failureClass == other.failureClass
  }
}

extension [DiffReport.Fact] {
  /// The facts without regressions if each of those only loses a spare component, and so leaves redundancy.
  package var excusingSpares: [DiffReport.Fact] {
    func losesSpare(_ fact: DiffReport.Fact) -> Bool {
      let isOfComponent = (FailureClass.replicated + [.etcdMember]).contains {
        $0 == fact.failureClass
      }
      return fact.metric == .tolerance && isOfComponent && fact.after.number ?? 0 >= 1
    }
    guard filter({ $0.direction == .worse }).allSatisfy(losesSpare) else { return self }

    return map { fact in
      var fact = fact
      if fact.direction == .worse { fact.direction = .changed }
      return fact
    }
  }
}
