package import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Predicts the timings that haplan's fixes lead to, without editing a file.
package enum TimingFixes {
  /// A fix can reveal another fault, as a longer renew deadline does a short lease. No chain is longer than this.
  private static let maxPasses = 4
  /// A finding has at most this many alternative fixes for timings.
  private static let maxAlternatives = 2

  private static let rules = Catalog.rules.filter {
    [.leaderElection, .etcdTiming].contains($0.about.category)
  }

  /// Returns the cluster after each pass of fixes, for each of their alternatives.
  ///
  /// - Parameter makeView: Returns the view in which the rules check a version of the cluster.
  package static func results(for cluster: Cluster, makeView: (Cluster) -> ClusterView) -> [Cluster]
  {
    (0..<maxAlternatives).flatMap { alternative in
      var versions = [cluster]
      while versions.count <= maxPasses, let current = versions.last {
        let fixes = fixes(in: makeView(current), preferring: alternative)
        let fixed = fixes.reduce(current) { $0.withTimings(setBy: $1) }
        if fixed === current { break }
        versions.append(fixed)
      }
      return versions.dropFirst()
    }
  }

  /// Returns one fix for each finding about timings: the one at this position, or else its last.
  private static func fixes(in view: ClusterView, preferring alternative: Int) -> [Fix] {
    RuleEngine.violations(in: view, rules: rules).compactMap {
      $0.fixes.prefix(alternative + 1).last
    }
  }
}

extension Cluster {
  private static let timingFlags =
    LeaderElection.Timing.allCases.map(\.flag) + [
      EtcdTiming.heartbeatFlag, EtcdTiming.electionFlag,
    ]

  /// Returns the cluster with the timings that a fix sets, or the same object if it sets none.
  func withTimings(setBy fix: Fix) -> Cluster {
    var fixed = self
    for case .setFlag(let flagSet, let name, let value) in fix.changes
    where Self.timingFlags.contains(name) {
      fixed = fixed.setting([(name, value)], of: flagSets[flagSet].component) {
        $0.layers.contains(flagSet)
      }
    }
    for added in fix.changes.flatMap(\.addedFlags) {
      let timings = added.flags.filter { Self.timingFlags.contains($0.name) }
      if !timings.isEmpty {
        fixed = fixed.setting(
          timings.map { ($0.name, $0.value) }, of: added.section.value.component)
      }
    }
    return fixed
  }
}
