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

  /// Returns the search for surviving any one failure domain of a type, or `nil` if the cluster does.
  package func improvement(survivingAnyOne level: String) -> Improvement? {
    goals(asking: [Self.singleFailureGoal(.domain(level), 1)]).map { Improvement(self, $0) }
  }

  /// The goals without `--survive`: to meet the requirements, to remove every single point of failure
  /// that the summary would report, and to have an odd number of etcd members.
  package var implicitGoals: ImprovementGoals? {
    let required = requirementGoals
    let unmet = (required?.unmet ?? []) + singleFailureGoals(at: levelsWithSinglePointOfFailure)
    guard required != nil || !unmet.isEmpty || cluster.needsOddMemberCount(cluster.etcd) else {
      return nil
    }

    let stated = cluster.stated.requirements?.allFailuresToSurvive ?? []
    let met = stated.filter { survives($0.failures, service: $0.service) == .survives }
    var goals = goals(
      unmet: unmet.uniqued { "\($0.failures.described) \($0.service)" },
      kept: required?.kept ?? met,
      unavailability: required?.unavailability, isRequirement: required != nil)
    if cluster.needsOddMemberCount(cluster.etcd) || cluster.etcd.voters.count == 2 {
      goals.oddMemberCounts = 1...Int.max
    }
    return goals
  }

  /// The most urgent of the `implicitGoals`: the requirements, or else the failures in the headline.
  package var toleranceGoals: ImprovementGoals? {
    requirementGoals
      ?? goals(asking: singleFailureGoals(at: Array(levelsWithSinglePointOfFailure.prefix(1))))
  }

  private var requirementGoals: ImprovementGoals? {
    guard let stated = cluster.stated.requirements else { return nil }
    let isDownTooLong = requirements.contains {
      if case .availability = $0.kind { $0.status == .notMet } else { false }
    }
    return goals(
      stated.allFailuresToSurvive,
      unavailability: isDownTooLong ? stated.unavailability?.value : nil,
      isRequirement: true)
  }

  /// Returns the goals to survive any one domain of each type, and any one machine if that is unmet.
  private func singleFailureGoals(at levels: [String]) -> [Requirements.Survive] {
    let isFragile =
      status(of: .controlPlane) == .down || tolerance(against: .machine).hasSinglePointOfFailure
    return ((isFragile ? [.machine] : []) + levels.map(FailureClass.domain)).map {
      Self.singleFailureGoal($0, 1)
    }
  }

  /// The failure-domain types with a single point of failure that no setting causes, the main one first. No fix
  /// invents more zones for a cluster that has only one.
  package var levelsWithSinglePointOfFailure: [String] {
    let main = cluster.mainLevel
    return ([main].compactMap(\.self) + cluster.levels.filter { $0 != main })
      .filter { (corrected ?? self).hasFatalDomain(at: $0) && domainRisk(at: $0) != .singleDomain }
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
    return goals(
      unmet: unmet, kept: asked.filter { !unmet.contains($0) }, unavailability: unavailability,
      isRequirement: isRequirement)
  }

  /// Returns goals that also keep the present tolerance, and an odd number of members.
  private func goals(
    unmet: [Requirements.Survive], kept: [Requirements.Survive], unavailability: Double?,
    isRequirement: Bool
  ) -> ImprovementGoals {
    let working = corrected ?? self
    // The search counts machines, so it cannot keep the number odd if two members share one.
    let hosts = cluster.etcd.voters.compactMap(\.node)
    let staysOdd = !cluster.etcd.voters.count.isMultiple(of: 2) && Set(hosts).count == hosts.count
    return ImprovementGoals(
      unmet: unmet, kept: kept + working.currentTolerance.filter { !kept.contains($0) },
      unavailability: unavailability, isRequirement: isRequirement,
      oddMemberCounts: staysOdd ? 1...Int.max : nil,
      preferred: working.possibleTolerance)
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
