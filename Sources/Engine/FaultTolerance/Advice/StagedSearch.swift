internal import ClusterModel
internal import Syntax

/// Meets several goals one at a time. Each stage is an ordinary search, which must keep the goals that
/// are already met. The result need not be the smallest.
struct StagedSearch {
  /// The changes of all stages; `nil` if a goal is left.
  private(set) var option: Improvement.Option?
  /// The goals that no stage could meet.
  private(set) var blockedGoals: [Requirements.Survive] = []
  /// The rules whose errors ruled out changes that meet one of those goals.
  private(set) var blockingRules: [String] = []

  init(_ original: Cluster, _ goals: ImprovementGoals, verifier: ChangeVerifier) {
    var cluster = original
    var stages: [Improvement] = []
    // Each stage meets at least one more goal, so the loop ends.
    while case let assessment = Assessment(cluster), !assessment.keeps(goals) {
      let open = goals.unmet.filter {
        assessment.survives($0.failures, service: $0.service) != .survives
      }
      // The caller runs the search for all of the goals at once.
      let parts = Self.parts(of: open, in: cluster).filter {
        !stages.isEmpty || $0.count < open.count
      }
      let stage = parts.firstResult { part -> Improvement? in
        let own = goals.limited(to: part, among: open)
        let stage = Improvement(searching: cluster, own, verifier: verifier)
        if stage.best == nil, blockingRules.isEmpty { blockingRules = stage.blockingRules }
        return stage.best == nil ? nil : stage
      }
      guard let stage, let changed = stage.best?.cluster else {
        blockedGoals = open
        return
      }
      stages.append(stage)
      cluster = changed
      blockingRules = []
    }
    option = Improvement.Option(
      changes: stages.flatMap { $0.best?.changes ?? [] }, cluster: cluster, stages: stages)
  }

  /// Returns the sets of goals to try for the next stage. The widest failure-domain type comes first,
  /// because a machine that changes its site also changes its rack. Goals for single machines join each
  /// type, so that new machines are placed well from the start.
  private static func parts(of goals: [Requirements.Survive], in cluster: Cluster)
    -> [[Requirements.Survive]]
  {
    let byLevel = cluster.levelsWidestFirst.filter(goals.flatMap(\.levels).contains).map { level in
      goals.filter { $0.levels.allSatisfy { $0 == level } }
    }
    let parts = (byLevel + goals.map { [$0] }).filter { !$0.isEmpty } + [goals]
    return parts.uniqued { part in part.compactMap(goals.firstIndex) }
  }
}

extension ImprovementGoals {
  /// Returns the goals of a stage that meets `part` of the goals that are still `open`. The required
  /// availability is left to the last stage.
  fileprivate func limited(to part: [Requirements.Survive], among open: [Requirements.Survive])
    -> ImprovementGoals
  {
    ImprovementGoals(
      unmet: part, kept: kept + unmet.filter { !open.contains($0) },
      unavailability: part.count == open.count ? unavailability : nil, isRequirement: isRequirement,
      oddMemberCounts: oddMemberCounts, preferred: preferred)
  }
}
