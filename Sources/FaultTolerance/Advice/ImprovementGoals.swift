package import ClusterModel
internal import Syntax

/// The failures that a cluster should survive but does not.
package struct ImprovementGoals: Sendable {
  /// The goals that are not met.
  package let unmet: [Requirements.Survive]
  /// The conditions that must still hold afterward: the other goals, and the current tolerance.
  var kept: [Requirements.Survive]
  /// The required maximum unavailability of `api-write`, if it is exceeded.
  package let unavailability: Double?
  /// Whether the goals come from the cluster's own requirements.
  package let isRequirement: Bool
  /// The range in which the number of voting members must be odd; `nil` if any number will do.
  package var oddMemberCounts: ClosedRange<Int>?
  /// A failure that the cluster may survive now, depending on machines whose failure domain is
  /// unknown. Changes that place those machines keep it, unless that takes more changes.
  var preferred: Requirements.Survive?

  /// These goals, with the preferred one as a condition.
  var requiringPreferred: ImprovementGoals? {
    guard let preferred, !all.contains(where: { $0.failures == preferred.failures }) else {
      return nil
    }
    var goals = self
    goals.kept.append(preferred)
    return goals
  }

  /// Whether the cluster already survives every failure, and only its member count is at fault.
  package var isOnlyMemberCount: Bool { unmet.isEmpty && unavailability == nil }

  /// Returns whether the goals allow this number of voting members.
  func allows(voters: Int) -> Bool { Self.allows(voters: voters, oddCounts: oddMemberCounts) }

  static func allows(voters: Int, oddCounts: ClosedRange<Int>?) -> Bool {
    oddCounts.map { $0.contains(voters) && !voters.isMultiple(of: 2) } ?? true
  }

  /// All conditions that must hold after the changes.
  var all: [Requirements.Survive] { unmet + kept }

  /// The failure-domain types that the unmet goals name.
  var unmetLevels: Set<String> { Set(unmet.flatMap(\.levels)) }

  /// Returns the failure domain level that the goals concern, or `nil` if there is none.
  func level(in cluster: Cluster) -> String? {
    func level(of goals: [Requirements.Survive]) -> String? {
      let asked = goals.flatMap(\.levels)
      return cluster.levels.first(where: asked.contains) ?? asked.first
    }
    return level(of: unmet) ?? level(of: kept) ?? cluster.mainLevel
  }
}

extension Assessment {
  /// Returns the goals for the requested failures, or `nil` if the cluster survives all of them.
  package func goals(asking asked: [Requirements.Survive]) -> ImprovementGoals? {
    goals(asked, unavailability: nil, isRequirement: false)
  }

  /// The requirements that are not met. If all are, the goal is to remove the single points of failure
  /// that the summary reports. An even number of etcd members must also become odd.
  package var implicitGoals: ImprovementGoals? {
    guard cluster.hasEvenMemberCount else { return toleranceGoals }
    var goals =
      toleranceGoals
      ?? ImprovementGoals(
        unmet: [], kept: currentTolerance, unavailability: nil, isRequirement: false,
        preferred: possibleTolerance)
    goals.oddMemberCounts = 1...Int.max
    return goals
  }

  /// The `implicitGoals` that concern failures.
  package var toleranceGoals: ImprovementGoals? {
    if let requirements = cluster.stated.requirements {
      let limit = requirements.unavailability?.value
      let isDownTooLong = self.requirements.contains {
        if case .availability = $0.kind { $0.status == .notMet } else { false }
      }
      let own = goals(
        requirements.allFailuresToSurvive, unavailability: isDownTooLong ? limit : nil,
        isRequirement: true)
      if let own { return own }
    }
    var asked: [Requirements.Survive] = []
    if tolerance(against: .machine).hasSinglePointOfFailure {
      asked.append(Self.singleFailureGoal(.machine, 1))
    }
    if let level = levelWithSinglePointOfFailure {
      asked.append(Self.singleFailureGoal(.domain(level), 1))
    }
    return asked.isEmpty ? nil : goals(asked, unavailability: nil, isRequirement: false)
  }

  /// The first failure-domain type with a single point of failure, in the order of the summary.
  package var levelWithSinglePointOfFailure: String? {
    let main = cluster.mainLevel
    return ([main].compactMap(\.self) + cluster.levels.filter { $0 != main }).first(
      where: hasFatalDomain)
  }

  /// Returns the goals of a cluster without requirements: to survive as many machine and `level`
  /// failures as it does now, and at least one of each.
  package func defaultGoals(at level: String) -> [Requirements.Survive] {
    let classes = [FailureClass.machine] + (cluster.levels.contains(level) ? [.domain(level)] : [])
    return classes.map { failureClass in
      guard let row = tolerance(of: .controlPlane, against: failureClass),
        let count = row.tolerance.proven, count < row.total
      else { return Self.singleFailureGoal(failureClass, 1) }
      return Self.singleFailureGoal(failureClass, max(1, count))
    }
  }

  /// Returns whether the cluster meets all of the goals.
  package func keeps(_ goals: ImprovementGoals) -> Bool {
    guard goals.allows(voters: cluster.etcd.voters.count), status(of: .controlPlane) == .works,
      goals.all.allSatisfy({ survives($0.failures, service: $0.service) == .survives })
    else { return false }
    guard let limit = goals.unavailability else { return true }
    return unavailability(of: .apiWrite).map { $0 <= limit } ?? false
  }

  /// Returns whether the cluster still meets the goals that it met before a change.
  package func losesNothing(of goals: ImprovementGoals) -> Bool {
    keeps(ImprovementGoals(unmet: [], kept: goals.kept, unavailability: nil, isRequirement: false))
  }

  /// The machine class and the main failure domain level.
  private var mainClasses: [FailureClass] {
    [.machine] + (cluster.mainLevel.map { [.domain($0)] } ?? [])
  }

  private static func singleFailureGoal(_ failureClass: FailureClass, _ count: Int)
    -> Requirements.Survive
  {
    .init(
      failures: [.init(className: failureClass.name, count: count)], service: .controlPlane,
      span: Span(FileID(0), 0, 0))
  }

  private func goals(
    _ asked: [Requirements.Survive], unavailability: Double?, isRequirement: Bool
  ) -> ImprovementGoals? {
    let unmet = asked.filter { entry in
      switch survives(entry.failures, service: entry.service) {
      case .survives: false
      case .fails: true
      case .unknown: !isRequirement || canBePlaced(entry)
      }
    }
    guard !unmet.isEmpty || unavailability != nil else { return nil }
    return ImprovementGoals(
      unmet: unmet, kept: asked.filter { !unmet.contains($0) } + currentTolerance,
      unavailability: unavailability, isRequirement: isRequirement, preferred: possibleTolerance)
  }

  /// The loss of one domain of the main type, if only machines without a domain leave it in doubt.
  private var possibleTolerance: Requirements.Survive? {
    guard let level = cluster.mainLevel, tolerance(against: .domain(level)).isInDoubt
    else { return nil }
    return Self.singleFailureGoal(.domain(level), 1)
  }

  /// The failures that the cluster survives now, which a change must not take away.
  private var currentTolerance: [Requirements.Survive] {
    mainClasses.compactMap { failureClass in
      guard let row = tolerance(of: .controlPlane, against: failureClass),
        let count = row.tolerance.proven, count > 0, count < row.total
      else { return nil }
      return Self.singleFailureGoal(failureClass, count)
    }
  }

  /// Returns whether a goal may be undecided only because failure domains are missing, which
  /// placing the machines can resolve.
  package func canBePlaced(_ goal: Requirements.Survive) -> Bool {
    goal.failures.contains { failures in
      guard case .domain(let level) = failures.failureClass else { return false }
      return cluster.levels.isEmpty || cluster.levels.contains(level)
    }
  }
}

extension Requirements.Survive {
  /// The failure-domain types among the failures.
  var levels: [String] {
    failures.compactMap { if case .domain(let level) = $0.failureClass { level } else { nil } }
  }
}

extension Requirements {
  /// All failures to survive, including during maintenance, when a drained node is one more
  /// failure.
  package var allFailuresToSurvive: [Survive] {
    survive
      + [duringMaintenance].compactMap(\.self).map { entry in
        let drained = Failures(className: FailureClass.node.name, count: 1)
        return Survive(
          failures: entry.value.adding(drained), service: .controlPlane, span: entry.span)
      }
  }
}

extension Cluster {
  /// Whether etcd has 4, 6 or more voting members, one of which adds no tolerance. OpenShift
  /// supports 4 by design.
  package var hasEvenMemberCount: Bool {
    let count = etcd.voters.count
    return etcd.isComplete && count >= 4 && count.isMultiple(of: 2)
      && !(count == 4 && formats.contains(.openShift))
  }
}
