package import ClusterModel
internal import Syntax

extension FailureList {
  /// The rows for a design review: the single failures in brief, then the most failures of each kind that are
  /// survived and the fewest that are not. It is empty unless the control plane is known to be up, or some
  /// failure is certain to take it down.
  package var reviewed: [Row] {
    let cluster = assessment.cluster
    let areMachinesKnown = cluster.isControlPlaneComplete && !cluster.etcd.members.isEmpty
    let hasKnownResult =
      assessment.status(of: .controlPlane) == .works
      || singles.contains { $0.effect.result == .down }
      || areMachinesKnown && multiples.contains { $0.effect.result == .down }
    guard !isDown, hasKnownResult else { return [] }

    let types = cluster.levelsWidestFirst.map(FailureClass.domain) + [.machine]
    let links = cluster.spansSites ? assessment.reviewedLinks : []
    let restarts = cluster.dependencies.filter {
      $0.expires == nil && $0.restartFailure != nil && result(of: $0.element) == .down
    }

    // Without the config of a VIP's holder, such a row would say nothing about this design.
    let isStatusKnown = assessment.status(of: .controlPlane) == .works
    let crashes = harmfulComponents.filter {
      isStatusKnown ? $0.effect.causes != [.vipMayStay] : $0.effect.result == .down
    }
    let single = types.flatMap(summary) + crashes + rows(links.map { .link($0, $1) })
    let isUrgent = assessment.isSinglePointOfFailure
    return single.filter(isUrgent) + single.filter { !isUrgent($0) } + multiples
      + rows(restarts.map { .restart($0.element) })
  }

  /// Returns the single failures of one type, worst first.
  package func singles(of type: FailureClass) -> [Row] {
    singles.filter { $0.failure.namedElements[0].failureClass == type }
  }

  /// Returns the single failures of one type, worst first, and joins rows that differ only in what is left.
  package func summary(of type: FailureClass) -> [Row] {
    let rows = singles(of: type).map { row in
      var effect = row.effect
      effect.left = []
      return Row(failure: row.failure, effect: effect)
    }
    let groups = rows.grouped(by: \.effect)

    return groups.indices.map { index in
      let elements = groups[index].flatMap(\.failure.namedElements)
      let effect = groups[index][0].effect
      let isRest = index == groups.count - 1 && (index == 0 || effect.result == .up)
      guard isRest, elements.count > 1 else { return Row(failure: .each(elements), effect: effect) }
      let named = groups[..<index].joined().flatMap(\.failure.namedElements)
      return Row(failure: .other(type, than: named), effect: effect)
    }
  }

  /// The rows of the processes and dependencies whose loss is not simply survived.
  var harmfulComponents: [Row] {
    singles.filter { row in
      let element = row.failure.namedElements[0]
      return row.effect.result != .up && !element.isDomain && element.failureClass != .machine
    }
  }

  /// The rows for several failures at once.
  var multiples: [Row] {
    let wide = assessment.cluster.levelsWidestFirst.map(ReviewGroup.Kind.domain) + [.machine]
    var failures: [ReviewedFailure] = wide.filter { survived($0) > 1 }.map {
      .any(survived($0), $0)
    }

    // Load balancers on the control-plane nodes fail with those.
    let entryPoint = assessment.entryPoint
    let hasDedicated = entryPoint.balancers.contains { $0.node == nil }
    let kinds: [ReviewGroup.Kind] = [.controlPlaneNode, .etcdMachine]
    for kind in kinds + (hasDedicated && entryPoint.isComplete ? [.balancer] : []) {
      guard let fatal = fatalCount(of: kind) else { continue }
      if survived(kind) > max(1, survived(.machine)) { failures.append(.any(survived(kind), kind)) }
      failures.append(.any(fatal, kind))
    }
    let foundCount = assessment.elements(ofKind: .balancer).count
    if hasDedicated, !entryPoint.isComplete, foundCount > 1 {
      failures.append(.any(foundCount, .balancer))
    }
    if isEtcdPartlyStacked, let fatal = fatalCount(of: .machine) {
      failures.append(.any(fatal, .machine))
    }
    return rows(failures + assessment.cluster.combinedFailures.map { .together($0) })
  }

  /// Whether quorum can be lost through machines of different kinds.
  private var isEtcdPartlyStacked: Bool {
    let cluster = assessment.cluster
    return Set(cluster.etcd.voters.compactMap(\.node).map(cluster.isControlPlaneNode)).count > 1
  }

  /// Returns the fewest failures of a kind that can cause an outage. A single point of failure has its own
  /// row, so the result is then the fewest that always do, unless that takes them all.
  private func fatalCount(of kind: ReviewGroup.Kind) -> Int? {
    let elements = assessment.elements(ofKind: kind)
    guard let figures = assessment.bestCaseFigures(of: .controlPlane, among: elements),
      let cut = figures.weakestCut
    else { return nil }
    if cut.count > 1 { return cut.count }
    let certain = figures.bestCase + 1
    return certain > 1 && certain < elements.count ? certain : nil
  }

  /// Returns the most failures of a kind that are proven to be survived.
  private func survived(_ kind: ReviewGroup.Kind) -> Int {
    let tolerance = assessment.tolerance(among: assessment.elements(ofKind: kind))
    guard let count = tolerance.proven else { return 0 }
    return min(count, assessment.provenBalancerTolerance(against: kind))
  }

  func figures(of kind: ReviewGroup.Kind) -> ToleranceRow.Figures? {
    assessment.figures(of: .controlPlane, among: assessment.elements(ofKind: kind))
  }

  /// Returns a row for each failure that names something in the cluster.
  package func rows(_ failures: [ReviewedFailure]) -> [Row] {
    failures.compactMap { failure in
      assessment.effect(of: failure).map { Row(failure: failure, effect: $0) }
    }
  }
}
