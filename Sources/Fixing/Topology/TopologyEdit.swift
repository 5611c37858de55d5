internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The edits that give a cluster some of the changes that `improve` recommends.
struct TopologyEdit {
  /// The condition that the edited cluster must meet, besides having the planned machines.
  enum Test: String {
    /// It meets the goals, with exactly the intended etcd endpoints and types of load balancer.
    case outline
    /// It meets the goals.
    case goals
    /// It has some of the changes, and still survives everything that it did.
    case progress
  }

  let change: FixResult.TopologyChange
  let edits: [TextEdit]
  /// Those of the edits that only keep `--initial-cluster` in step with the members.
  let initialClusterEdits: [TextEdit]
  let test: Test
  /// Whether the edits write out a spec's lists of machines, instead of keeping their short forms.
  let isRewritten: Bool
  let improvement: Improvement
  let option: Improvement.Option
  /// The inputs that the edits and the improvement refer to.
  let files: [SourceFile]

  /// Returns whether the cluster that is read from the edited file passes the test. A startup failure
  /// without a fix does not count against it.
  func isAchieved(in cluster: Cluster) -> Bool {
    let names = improvement.original.statedMachineNames
    // A reader may find the load balancers only once there are several nodes behind them.
    let compared = option.cluster.balancers.isEmpty ? cluster.with(balancers: []) : cluster
    guard compared.layout(naming: names) == option.cluster.layout(naming: names) else {
      return false
    }

    let after = Assessment(cluster.withoutStartupFailures)
    return switch test {
    case .outline:
      after.keeps(improvement.goals) && cluster.machineOutline == option.cluster.machineOutline
    case .goals: after.keeps(improvement.goals)
    case .progress: after.losesNothing(of: improvement.goals)
    }
  }
}

extension Cluster {
  /// The documents in which `improve` can change the machines. An edit cannot change a running cluster,
  /// so it would only make the document disagree with one.
  var editableDocuments: [MachineDocument] {
    stated.outages == nil ? documentsStatingMachines : []
  }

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

  /// The names that the user gave to nodes, etcd members and load balancers.
  fileprivate var statedMachineNames: Set<String> {
    Set(
      controlPlaneNodes.filter { !$0.isUnnamed }.map(\.name)
        + etcd.members.filter(\.isNameStated).map(\.name)
        + balancers.filter { !$0.isUnnamed }.map(\.name))
  }

  /// Returns each machine as the components on it and its failure domains. Only `names` are compared, because
  /// the others are generated from a position.
  fileprivate func layout(naming names: Set<String>) -> [[String]: Int] {
    var hosted: [Int: [String]] = [:]
    var apart: [[String]] = []
    func add(_ role: String, _ name: String, on node: Int?, in domains: [FailureDomain] = []) {
      let facts =
        [names.contains(name) ? "\(role) \(name)" : role]
        // In a format without comments, a made-up name has a prefix.
        + places(domains, on: node).map {
          "\($0.level) \($0.names.map { $0.trimmingPrefix(MadeUpValue.prefix) })"
        }
      if let node { hosted[node, default: []] += facts } else { apart.append(facts) }
    }

    for server in apiServers { add("API server", server.name, on: server.node) }
    for member in etcd.members {
      add(member.isLearner ? "learner" : "member", member.name, on: member.node, in: member.domains)
    }
    // A file may have one kube-vip entry for the instances on all control-plane nodes.
    for balancer in balancers where balancer.kind != .kubeVIP {
      add("load balancer", balancer.name, on: balancer.node, in: balancer.domains)
    }
    return Dictionary((apart + hosted.values).map { ($0.uniqued.sorted(), 1) }, uniquingKeysWith: +)
  }
}
