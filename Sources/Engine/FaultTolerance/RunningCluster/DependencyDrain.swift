internal import ClusterModel
internal import Syntax

/// The check that each webhook and other dependency keeps a replica on a node that is seen to be alive.
struct DependencyDrain {
  private(set) var objections: [DrainVerdict?] = []
  private(set) var unchecked: [DrainDecision.Unchecked] = []
  /// The remaining nodes that run a webhook, whose leases must be watched.
  private(set) var nodesToWatch: [String] = []

  private let drainedMachines: [String]
  private let cluster: Cluster
  private var watch: LiveQuery.Watch? { cluster.stated.presence.query?.watch }

  init(_ machines: [String], in cluster: Cluster) {
    drainedMachines = machines
    self.cluster = cluster
    for dependency in cluster.dependencies { objections.append(objection(to: dependency)) }
    for webhook in cluster.stated.presence.possibleWebhooks {
      objections.append(objection(to: webhook).map { Self.doubt(about: webhook, $0) })
    }
    nodesToWatch = nodesToWatch.uniqued
    unchecked = unchecked.uniqued(by: \.text)
  }

  /// Turns a no into "cannot tell" for a webhook whose match is unknown.
  private static func doubt(about webhook: Dependency, _ verdict: DrainVerdict) -> DrainVerdict {
    guard verdict.answer == .no else { return verdict }
    return .unknown(
      .webhooks,
      "webhook \(webhook.name) would have no ready pod, and its selectors or matchConditions may "
        + "match requests of the control plane; run a pod on another node, or pass --skip webhooks")
  }

  /// Returns the reason not to drain the machines, or `nil` if the dependency, such as an admission
  /// webhook, allows the drain. Also records the nodes to watch and anything that could not be checked.
  private mutating func objection(to dependency: Dependency) -> DrainVerdict? {
    let running = runningReplicas(of: dependency)
    let hasLostAllReplicas = running.isEmpty && !dependency.replicas.isEmpty
    if dependency.hasFailed || hasLostAllReplicas {
      // The drain cannot break a dependency that is already down, but a failed webhook may block the
      // requests that the drain needs.
      guard dependency.isWebhook else { return nil }
      let failedWebhooks = [dependency]
      return .refused(.webhooks, failedWebhooks.outageSentence)
    }

    if dependency.hasUnknownReplicas {
      return .unknown(
        dependency.drainCheck,
        "no EndpointSlice shows which machines run \(dependency.title); add the output of "
          + "`kubectl get endpointslices -A -o yaml`")
    }

    // If no replica is listed, or one has no machine, the dependency is assumed to run outside the
    // cluster, where a drain cannot affect it.
    let runsOutsideCluster = dependency.replicas.isEmpty || running.contains { $0.machine == nil }
    if runsOutsideCluster {
      if dependency.isWebhook {
        unchecked.append((.webhooks, "\(dependency.title) (its machines are unknown)"))
      }
      return nil
    }

    return objection(to: dependency, runningOn: running.compactMap(\.machine))
  }

  /// Returns the replicas that are not on a machine that is down.
  private func runningReplicas(of dependency: Dependency) -> [Dependency.Replica] {
    let downMachines = cluster.downMachines
    return dependency.replicas.filter { replica in
      guard let machine = replica.machine else { return true }
      return !downMachines.contains(machine)
    }
  }

  /// Checks that a replica remains after the drain, and for a webhook, that its node is alive.
  private mutating func objection(to dependency: Dependency, runningOn replicaMachines: [String])
    -> DrainVerdict?
  {
    let undrained = replicaMachines.filter { !drainedMachines.contains($0) }
    let losesReplica = undrained.count < replicaMachines.count

    // A cordoned node may be drained next, so it cannot make up for a lost replica.
    let cordoned = cluster.cordonedMachines
    let remaining = losesReplica ? undrained.filter { !cordoned.contains($0) } : undrained
    if remaining.isEmpty {
      return objection(toLosingLastReplicaOf: dependency, cordonedMachines: undrained)
    }

    guard dependency.isWebhook else { return nil }
    nodesToWatch += remaining
    return livenessDoubt(
      about: remaining, running: dependency.title, needsProof: losesReplica && dependency.isCritical
    )
  }

  /// Decides a drain that leaves no replica, except those on `cordonedMachines`.
  private mutating func objection(
    toLosingLastReplicaOf dependency: Dependency, cordonedMachines: [String]
  ) -> DrainVerdict? {
    if dependency.isCritical {
      var reason = "without \(Words.listed(drainedMachines)), \([dependency].outageSentence)"
      if !cordonedMachines.isEmpty {
        let verb = cordonedMachines.count == 1 ? "is" : "are"
        reason += "; \(Words.listed(cordonedMachines)) \(verb) cordoned"
      }
      return .refused(dependency.drainCheck, reason)
    }

    let title = dependency.title
    if dependency.blocksNodeUpdates {
      return .unknown(
        dependency.drainCheck,
        "\(title) blocks node updates, so no node can be uncordoned unless its last pod starts "
          + "elsewhere; run a pod on another node, or pass --skip webhooks")
    }

    unchecked.append(
      (dependency.drainCheck, "whether another node can run the last pod of \(title)"))
    return nil
  }

  /// Returns "cannot tell" unless one of the nodes that run a webhook is seen or presumed to be alive.
  private mutating func livenessDoubt(
    about nodes: [String], running title: String, needsProof: Bool
  ) -> DrainVerdict? {
    // Only a live query watches node leases.
    guard let watch else { return nil }
    if nodes.contains(where: watch.renewedNodes.contains) { return nil }

    let isAnyPresumedAlive = nodes.contains { node in
      // The proof is a lease renewal, so only a node that has no lease is exempt.
      if needsProof { return watch.nodesWithoutLease.contains(node) }
      return !watch.silentNodes.contains(node)
    }
    if isAnyPresumedAlive {
      unchecked.append((.leases, "a recent failure of \(Words.listed(nodes)), which runs \(title)"))
      return nil
    }

    let subject = "\(title) runs on \(Words.listed(nodes))"
    // If the query skipped the node leases, it has the more specific remedy.
    let remedy =
      cluster.stated.presence.query?.omissions.first { $0.subject == LiveQuery.nodeLeases }?.remedy
    return .unknown(
      .webhooks,
      "\(subject), but no node lease renewal was seen there; "
        + (remedy ?? "check the kubelet and run the check again"))
  }
}

extension Dependency {
  fileprivate var isWebhook: Bool { kind == .webhook }
  fileprivate var drainCheck: DrainCheck { isWebhook ? .webhooks : .outage }
  fileprivate var title: String { "\(kind.noun) \(name)" }

  /// Whether losing the last replica is an outage. It is not for a webhook that nothing depends on and
  /// that recovers by itself: a drain replaces its pod, which blocks only new pods for a moment.
  fileprivate var isCritical: Bool { !isWebhook || !dependents.isEmpty || recovery != nil }
}
