package import ClusterModel
internal import Syntax

/// What a cluster shall survive, and does not.
package struct ImprovementGoals: Sendable {
  /// What is asked for, and not kept.
  package let unmet: [Requirements.Survive]
  /// What has to hold afterwards too: what else is asked for, and what is survived now.
  let kept: [Requirements.Survive]
  /// The greatest unavailability of `api-write` that is promised, where it is not kept.
  package let unavailability: Double?
  /// Whether the cluster's own description asks for it.
  package let isPromised: Bool

  /// Everything at once.
  var all: [Requirements.Survive] { unmet + kept }

  /// The level of failure domains that is spoken of; `nil` where places do not matter.
  func level(in cluster: Cluster) -> String? {
    func level(of goals: [Requirements.Survive]) -> String? {
      let asked = goals.flatMap(\.failures).map(\.failureClass).compactMap { failureClass in
        if case .domain(let level) = failureClass { level } else { nil }
      }
      return cluster.levels.first(where: asked.contains) ?? asked.first
    }
    return level(of: unmet) ?? level(of: kept) ?? cluster.mainLevel
  }
}

extension Assessment {
  /// What these come to for this cluster; `nil` where all of them hold.
  package func goals(asking asked: [Requirements.Survive]) -> ImprovementGoals? {
    goals(asked, unavailability: nil, isPromised: false)
  }

  /// The requirements that are not met. If all are, the goal is to remove the single points of failure
  /// that the summary reports.
  package var ownGoals: ImprovementGoals? {
    if let requirements = cluster.stated.requirements {
      let limit = requirements.unavailability?.value
      let isDownTooLong = limit.map { (unavailability(of: .apiWrite) ?? 0) > $0 } ?? false
      let own = goals(
        requirements.allSurvived, unavailability: isDownTooLong ? limit : nil, isPromised: true)
      if let own { return own }
    }
    var asked: [Requirements.Survive] = []
    if tolerance(of: .controlPlane, against: .machine)?.figures?.guaranteed == 0 {
      asked.append(Self.one(.machine, 1))
    }
    if let level = fatalLevel { asked.append(Self.one(.domain(level), 1)) }
    return asked.isEmpty ? nil : goals(asked, unavailability: nil, isPromised: false)
  }

  /// The first failure-domain type with a single point of failure, in the order of the summary.
  package var fatalLevel: String? {
    let main = cluster.mainLevel
    return ([main].compactMap(\.self) + cluster.levels.filter { $0 != main }).first { level in
      guard let row = tolerance(of: .controlPlane, against: .domain(level)) else { return false }
      return row.figures?.guaranteed == 0 && (level == main || row.total > 1)
    }
  }

  /// Returns the goals of a cluster without requirements: to survive as many machine and `level`
  /// failures as it does now, and at least one of each.
  package func defaultGoals(at level: String) -> [Requirements.Survive] {
    let classes = [FailureClass.machine] + (cluster.levels.contains(level) ? [.domain(level)] : [])
    return classes.map { failureClass in
      guard let row = tolerance(of: .controlPlane, against: failureClass), !row.isUpperBound,
        let count = row.figures?.guaranteed, count < row.total
      else { return Self.one(failureClass, 1) }
      return Self.one(failureClass, max(1, count))
    }
  }

  /// Whether all of these hold.
  package func keeps(_ goals: ImprovementGoals) -> Bool {
    guard status(of: .controlPlane) == .works,
      goals.all.allSatisfy({ survives($0.failures, service: $0.service) == .survives })
    else { return false }
    guard let limit = goals.unavailability else { return true }
    return unavailability(of: .apiWrite).map { $0 <= limit } ?? false
  }

  /// Machines, and the domains that are spoken of first.
  private var mainClasses: [FailureClass] {
    [.machine] + (cluster.mainLevel.map { [.domain($0)] } ?? [])
  }

  private static func one(_ failureClass: FailureClass, _ count: Int) -> Requirements.Survive {
    .init(
      failures: [.init(className: failureClass.name, count: count)], service: .controlPlane,
      span: Span(FileID(0), 0, 0))
  }

  private func goals(
    _ asked: [Requirements.Survive], unavailability: Double?, isPromised: Bool
  ) -> ImprovementGoals? {
    let unmet = asked.filter { entry in
      switch survives(entry.failures, service: entry.service) {
      case .survives: false
      case .fails: true
      case .unknown: !isPromised || canBePlaced(entry)
      }
    }
    guard !unmet.isEmpty || unavailability != nil else { return nil }
    var kept = asked.filter { entry in !unmet.contains(entry) }
    // Nobody wants to lose a voter to spare for it.
    for failureClass in mainClasses {
      if let row = tolerance(of: .controlPlane, against: failureClass),
        let count = row.figures?.guaranteed, count > 0, count < row.total, !row.isUpperBound
      {
        kept.append(Self.one(failureClass, count))
      }
    }
    return ImprovementGoals(
      unmet: unmet, kept: kept, unavailability: unavailability, isPromised: isPromised)
  }

  /// Whether a goal may be open only because nobody says where machines stand: that can be settled.
  package func canBePlaced(_ goal: Requirements.Survive) -> Bool {
    goal.failures.contains { failures in
      guard case .domain(let level) = failures.failureClass else { return false }
      return cluster.levels.isEmpty || cluster.levels.contains(level)
    }
  }
}

extension Requirements {
  /// What is to be survived, in maintenance too: a drained node is one more that is down.
  package var allSurvived: [Survive] {
    survive
      + [duringMaintenance].compactMap(\.self).map { entry in
        let drained = Failures(className: FailureClass.node.name, count: 1)
        return Survive(
          failures: entry.value.adding(drained), service: .controlPlane, span: entry.span)
      }
  }
}
