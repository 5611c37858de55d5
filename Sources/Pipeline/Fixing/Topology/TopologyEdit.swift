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
  /// Whether the edits override inherited machines in the cluster's own entry.
  let isOverride: Bool
  let improvement: Improvement
  let option: Improvement.Option
  /// The inputs that the edits and the improvement refer to.
  let files: [SourceFile]

  /// Returns whether the cluster that is read from the edited file passes the test. A startup failure
  /// without a fix does not count against it.
  func isAchieved(in cluster: Cluster) -> Bool {
    // Every key that was read before must still be read.
    let unreadCount = improvement.original.stated.unreadKeys.count
    guard cluster.stated.unreadKeys.count <= unreadCount else { return false }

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

  /// One line for each component, with its role and failure domains, for comparing two clusters. It has
  /// no machine names, because a spec that only counts its machines does not keep them.
  var machineOutline: [String] {
    func line(_ role: String, _ domains: [FailureDomain], on node: Int?) -> String {
      let domainKeys = places(domains, on: node).map { domain in
        ([domain.level] + domain.names).joined(separator: "\n")
      }
      return ([role] + domainKeys.uniqued.sorted()).joined(separator: " ")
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

  /// Counts the machines of each description, such as "API server and member in zone a", for
  /// comparing two clusters. A description includes a name only if it is in `names`, because other
  /// names are generated from a position.
  fileprivate func layout(naming names: Set<String>) -> [[String]: Int] {
    var factsByNode: [Int: [String]] = [:]
    var factsWithoutNode: [[String]] = []
    func add(_ role: String, _ name: String, on node: Int?, in domains: [FailureDomain] = []) {
      var facts = [names.contains(name) ? "\(role) \(name)" : role]
      for domain in places(domains, on: node) {
        // In a format without comments, a made-up name has a prefix.
        let plainNames = domain.names.map { $0.trimmingPrefix(MadeUpValue.prefix) }
        facts.append("\(domain.level) \(plainNames)")
      }

      if let node {
        factsByNode[node, default: []] += facts
      } else {
        factsWithoutNode.append(facts)
      }
    }

    for server in apiServers { add("API server", server.name, on: server.node) }
    for member in etcd.members {
      add(member.isLearner ? "learner" : "member", member.name, on: member.node, in: member.domains)
    }
    // A file may have one kube-vip entry for the instances on all control-plane nodes.
    for balancer in balancers where balancer.kind != .kubeVIP {
      add("load balancer", balancer.name, on: balancer.node, in: balancer.domains)
    }

    let machines = (factsWithoutNode + factsByNode.values).map { $0.uniqued.sorted() }
    return Dictionary(machines.map { ($0, 1) }, uniquingKeysWith: +)
  }
}
