internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The edits that give a cluster some of the changes that `improve` recommends.
struct TopologyEdit {
  /// The condition that the edited cluster must meet.
  enum Test: String {
    /// It meets the goals, with exactly the intended roles and failure domains.
    case outline
    /// It meets the goals.
    case goals
    /// It has some of the changes, and still survives everything that it did.
    case progress
  }

  let change: FixResult.TopologyChange
  let edits: [TextEdit]
  let test: Test
  /// Whether the edits write out a spec's lists of machines, instead of keeping their short forms.
  let isRewritten: Bool
  let improvement: Improvement
  let option: Improvement.Option

  /// Returns whether the cluster that is read from the edited file passes the test. Its startup
  /// failures are left to the fixes that follow.
  func isAchieved(in cluster: Cluster) -> Bool {
    let after = Assessment(cluster.withoutStartupFailures)
    let level = improvement.level
    return switch test {
    case .outline:
      after.keeps(improvement.goals) && cluster.machineOutline == option.cluster.machineOutline
    case .goals: after.keeps(improvement.goals)
    case .progress:
      after.losesNothing(of: improvement.goals)
        && cluster.distribution(at: level) == option.cluster.distribution(at: level)
    }
  }
}

extension Cluster {
  /// Whether the cluster comes from a spec, a description or an inventory, which `improve` can edit.
  var hasEditableFormat: Bool { [[.haplan], [.ansibleInventory]].contains(formats) }

  /// The role and failure domains of every machine, without names, which a count does not keep.
  var machineOutline: [String] {
    func line(_ role: String, _ domains: [FailureDomain], on node: Int?) -> String {
      ([role]
        + places(domains, on: node).map { ([$0.level] + $0.names).joined(separator: "\n") }.uniqued
        .sorted())
        .joined(separator: " ")
    }
    let lines =
      apiServers.map { line("server of \($0.servers.members.count)", [], on: $0.node) }
      + etcd.members.map { line($0.isLearner ? "learner" : "member", $0.domains, on: $0.node) }
      + balancers.map { line($0.kind.rawValue, $0.domains, on: $0.node) }
    return lines.sorted()
  }

  /// Returns the number of API servers, etcd members and load balancers in each failure domain of a type.
  fileprivate func distribution(at level: String?) -> [[Int]] {
    [
      apiServers.map { places([], on: $0.node) },
      etcd.members.map { places($0.domains, on: $0.node) },
      balancers.map { places($0.domains, on: $0.node) },
    ].map { machines in
      Dictionary(grouping: machines) { $0.first { $0.level == level }?.names }.values.map(\.count)
        .sorted()
    }
  }
}
