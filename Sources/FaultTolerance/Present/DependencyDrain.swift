internal import ClusterModel
internal import Syntax

/// The check that each webhook and other dependency keeps a replica on a node that is seen to be alive.
struct DependencyDrain {
  private(set) var objections: [DrainVerdict?] = []
  private(set) var unchecked: [DrainDecision.Unchecked] = []
  /// The remaining nodes that run a webhook, whose leases must be watched.
  private(set) var hosts: [String] = []

  private let machines: [String]
  private let cluster: Cluster
  private var watch: LiveQuery.Watch? { cluster.stated.presence.query?.watch }

  init(_ machines: [String], in cluster: Cluster) {
    self.machines = machines
    self.cluster = cluster
    for dependency in cluster.dependencies { objections.append(objection(to: dependency)) }
    for webhook in cluster.stated.presence.possibleWebhooks {
      objections.append(objection(to: webhook).map { Self.doubt(about: webhook, $0) })
    }
    hosts = hosts.uniqued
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

  private mutating func objection(to dependency: Dependency) -> DrainVerdict? {
    let isWebhook = dependency.kind == .webhook
    let check: DrainCheck = isWebhook ? .webhooks : .outage
    let title = "\(dependency.kind.noun) \(dependency.name)"
    // A drain replaces the pod of any other webhook, which then blocks only new pods for a moment.
    let isCritical = !isWebhook || !dependency.dependents.isEmpty || dependency.recovery != nil
    let (down, cordoned) = (cluster.downMachines, cluster.cordonedMachines)
    let running = dependency.replicas.map(\.machine).filter { !($0.map(down.contains) ?? false) }
    if dependency.hasFailed || running.isEmpty && !dependency.replicas.isEmpty {
      return isWebhook ? .refused(check, [dependency].outageSentence) : nil
    }
    if dependency.hasUnknownReplicas {
      return .unknown(
        check,
        "no EndpointSlice shows which machines run \(title); add the output of "
          + "`kubectl get endpointslices -A -o yaml`")
    }
    // Other replicas are outside the cluster, where no drain reaches them.
    guard !running.isEmpty, !running.contains(nil) else {
      if isWebhook { unchecked.append((check, "\(title) (its machines are unknown)")) }
      return nil
    }
    let others = running.compactMap(\.self).filter { !machines.contains($0) }
    let isHosted = others.count < running.count
    let remaining = isHosted ? others.filter { !cordoned.contains($0) } : others
    if isWebhook { hosts += remaining }
    guard remaining.isEmpty else {
      return isWebhook
        ? doubt(about: remaining, of: title, needsProof: isHosted && isCritical) : nil
    }
    if isCritical {
      let locked = "; \(Words.listed(others)) \(others.count == 1 ? "is" : "are") cordoned"
      return .refused(
        check,
        "without \(Words.listed(machines)), \([dependency].outageSentence)"
          + (others.isEmpty ? "" : locked))
    }
    guard !dependency.blocksNodeUpdates else {
      return .unknown(
        check,
        "\(title) blocks node updates, so no node can be uncordoned unless its last pod starts "
          + "elsewhere; run a pod on another node, or pass --skip webhooks")
    }
    unchecked.append((check, "whether another node can run the last pod of \(title)"))
    return nil
  }

  /// Returns a doubt unless one of the nodes is alive. Without `needsProof`, a node counts as alive
  /// unless its lease was seen to stop.
  private mutating func doubt(about nodes: [String], of title: String, needsProof: Bool)
    -> DrainVerdict?
  {
    guard let watch, watch.renewedNodes.isDisjoint(with: nodes) else { return nil }
    let subject = "\(title) runs on \(Words.listed(nodes))"
    let isPresumed = nodes.contains {
      needsProof ? watch.nodesWithoutLease.contains($0) : !watch.silentNodes.contains($0)
    }
    if isPresumed {
      unchecked.append((.leases, "a recent failure of \(Words.listed(nodes)), which runs \(title)"))
      return nil
    }
    let remedy =
      cluster.stated.presence.query?.omissions.first { $0.subject == LiveQuery.nodeLeases }?.remedy
    return .unknown(
      .webhooks,
      "\(subject), but no node lease renewal was seen there; "
        + (remedy ?? "check the kubelet and run the check again"))
  }
}
