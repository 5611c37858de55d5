internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The prose around the review tables.
enum ReviewFacts {
  /// One labeled line below a table.
  typealias Fact = (label: String, text: String)

  /// Returns the facts about the topology. With `hasComponents`, it omits those in the table of components.
  static func facts(_ assessment: Assessment, hasComponents: Bool) -> [Fact] {
    let cluster = assessment.cluster
    // The table of components covers the main etcd, which has no name, if all its members are
    // known.
    let stores = cluster.etcdClusters.filter { !hasComponents || $0.name != nil || !$0.isComplete }
    var facts = stores.map { (label: $0.title, text: etcd(cluster, $0)) }
    if let store = cluster.stated.otherDatastore {
      facts = [("Datastore", "\(store.value) instead of etcd")]
    }

    if !hasComponents || !cluster.isControlPlaneComplete {
      facts.append(("API servers", apiServers(cluster)))
    } else if let endpoints = etcdEndpoints(cluster) {
      facts.append(("API servers", endpoints))
    }

    let unnamed = cluster.nodes.filter(\.isUnnamed).map(\.name)
    if !unnamed.isEmpty {
      let predicate =
        unnamed.count == 1
        ? "is a placeholder for an unnamed node" : "are placeholders for unnamed nodes"
      facts.append(("Names", "\(Words.few(unnamed)) \(predicate)"))
    }

    facts += clientPath(cluster)
    switch cluster.stated.kubeletPath?.value {
    case .machine(let name): facts.append(("Kubelets", "connect only to \(name)"))
    case .everyServer where cluster.endpointNode != nil:
      facts.append(("Kubelets", "can connect to every API server"))
    default: break
    }
    facts += ClientWords.facts(assessment)
    if let version = cluster.kubernetesVersion { facts.append(("Kubernetes", version.value)) }
    facts += assessment.maintenanceFacts
    return facts
  }

  /// Returns a phrase such as `3 members, stacked, quorum 2, can lose 1`.
  private static func etcd(_ cluster: Cluster, _ etcd: EtcdCluster) -> String {
    let kind =
      switch cluster.placement(of: etcd) {
      case .unknown: ""
      case .mixed: ", partly stacked"
      case let placement: ", \(placement.rawValue)"
      }
    if case .atLeast(let count) = etcd.membership {
      return "member count unknown (at least \(count))\(kind)"
    }

    let voters = etcd.voters.count
    let learners = etcd.members.count - voters
    var members = Words.counted(voters, learners > 0 ? "voting member" : "member")
    if learners > 0 { members += " and \(Words.counted(learners, "learner"))" }
    return "\(members)\(kind), quorum \(etcd.quorum), can lose \(etcd.tolerance)"
  }

  private static func apiServers(_ cluster: Cluster) -> String {
    let count = cluster.apiServers.count
    guard cluster.isControlPlaneComplete else {
      return "count unknown (at least \(max(1, count)))"
    }
    guard let endpoints = etcdEndpoints(cluster) else { return "\(count)" }
    return "\(count), \(endpoints)"
  }

  /// Returns a clause on the etcd members that the API servers list, or `nil` if those are unknown.
  private static func etcdEndpoints(_ cluster: Cluster) -> String? {
    let total = cluster.etcd.members.count
    let counts = cluster.apiServers.map { $0.servers.members.count }
    let isKnown = cluster.apiServers.allSatisfy { $0.servers.unknownReason == nil }
    guard cluster.etcd.isComplete, isKnown, let fewest = counts.min(), let most = counts.max()
    else { return nil }
    if fewest != most { return "each lists \(fewest) to \(most) of \(total) etcd members" }

    let isLocal = cluster.apiServers.allSatisfy {
      $0.listsOnlyLocalMember(of: cluster.etcd.members)
    }
    if most == 1, isLocal {
      // If this is only assumed, the page lists it under "Assumed" instead.
      return cluster.isEtcdAssumedLocal ? nil : "each uses its local etcd member"
    }
    if most != total { return "each lists \(most) of \(total) etcd members" }

    let all =
      switch total {
      case 1: "the only"
      case 2: "both"
      default: "all \(total)"
      }
    return "each lists \(all) etcd \(Words.noun("member", for: total))"
  }

  /// Returns the facts on how clients reach the API, then on the workers' node-local proxies.
  private static func clientPath(_ cluster: Cluster) -> [Fact] {
    let address = cluster.endpoint.map { "endpoint \($0.value)" }
    if let node = cluster.endpointNode {
      let bypass = cluster.balancers.isEmpty ? "" : ", bypassing the load balancers"
      let endpoint = address.map { " (\($0))" } ?? ""
      return [("Clients", "connect only to \(cluster.nodes[node].name)\(endpoint)\(bypass)")]
    }

    let shared = cluster.balancers.filter { $0.kind != .nodeLocal }
    var parts: [String] = []
    if let list = balancerList(shared, of: cluster) { parts.append(list) }
    if let address { parts.append(address) }
    let path = parts.joined(separator: ", ")

    var facts: [Fact] = []
    if !path.isEmpty { facts.append((shared.isEmpty ? "Clients" : "Load balancers", path)) }

    let nodeLocal = cluster.balancers.filter { $0.kind == .nodeLocal }
    if let list = balancerList(nodeLocal, of: cluster) { facts.append(("Worker proxies", list)) }
    return facts
  }

  /// Returns a list such as `lb-1, lb-2 (haproxy)`, or `nil` if there are no load balancers.
  private static func balancerList(_ balancers: [LoadBalancer], of cluster: Cluster) -> String? {
    if balancers.isEmpty { return nil }

    // Consecutive load balancers of one kind share the suffix that names it.
    var groups: [(kind: String, names: [String])] = []
    for balancer in balancers {
      let kind = balancer.kind == .kubeVIP && balancer.node != nil ? "" : kindSuffix(of: balancer)
      if groups.last?.kind != kind { groups.append((kind, [])) }
      groups[groups.count - 1].names.append(cluster.title(of: balancer))
    }
    return groups.map { $0.names.joined(separator: ", ") + $0.kind }.joined(separator: ", ")
  }

  /// Returns a suffix such as ` (haproxy)`, or an empty string if the kind adds nothing to the
  /// name.
  private static func kindSuffix(of balancer: LoadBalancer) -> String {
    switch balancer.kind {
    case .other: return ""
    case .nodeLocal where balancer.name == balancer.kind.rawValue: return ""
    case .cloud where balancer.spansItsDomains, .dns where balancer.spansItsDomains:
      return " (\(balancer.kind.rawValue), assumed to be up)"
    default: return " (\(balancer.kind.rawValue))"
    }
  }

  // MARK: Footnotes

  /// Returns the caveats on failover times that have no bound.
  static func timeCaveats(_ assessment: Assessment) -> [String] {
    // There is no failover unless the control plane survives the loss of some node.
    let nodeTolerance = assessment.ofWorkingServices.tolerance(of: .controlPlane, against: .node)
    guard let bestCase = nodeTolerance?.figures?.bestCase, bestCase > 0 else { return [] }

    return assessment.timelineEvents.filter { $0.time.isUnbounded && !$0.needsBalancerConfig }
      .map { "the load balancer can keep trying a failed API server: \($0.setting)" }.uniqued
  }

  /// Returns the events that end a failover, each with its time and the setting behind it.
  static func timeGrid(_ assessment: Assessment) -> ReviewGrid {
    let hasBalancers = !assessment.cluster.balancers.isEmpty
    let events = assessment.timelineEvents.filter { hasBalancers || !$0.needsBalancerConfig }
    let rows = events.map(\.cells).uniqued.map { cells in
      let (duration, event, setting) = (cells[0], cells[1], cells[2])
      return ReviewGrid.Row(cells: [.init(event), .init(duration), .init(setting)])
    }
    return ReviewGrid(kind: .times, headings: ["Event", "Time", "Depends on"], rows: rows)
  }

  /// Returns the footnote on leader failover times for the controllers and etcd.
  static func takeover(_ assessment: Assessment) -> String {
    let leases = leaseTakeover(assessment)
    guard let election = assessment.timing(.etcdElection).spoken else { return leases }
    return leases + " If the etcd leader is lost, the election takes \(election)."
  }

  private static func leaseTakeover(_ assessment: Assessment) -> String {
    let managers = assessment.takeover(of: .controllerManager)
    let schedulers = assessment.takeover(of: .scheduler)
    switch (managers.spoken, schedulers.spoken) {
    case (let manager?, let scheduler?) where manager == scheduler:
      return
        "A standby controller manager or scheduler takes over after \(manager), plus the time to "
        + "sync its caches."
    case (let manager?, let scheduler?):
      return "A standby controller manager takes over after \(manager), and a standby scheduler "
        + "after \(scheduler)."
    case (let manager?, nil): return "A standby controller manager takes over after \(manager)."
    case (nil, let scheduler?): return "A standby scheduler takes over after \(scheduler)."
    case (nil, nil): return ""
    }
  }
}
