package import ClusterModel
internal import Syntax

extension Improvement.Option {
  /// The changes in groups that make sense alone. The additions or removals of one kind stay together,
  /// because half of them would leave an even number of members.
  package var parts: [[TopologyChange]] {
    let addsBalancer = changes.contains { $0.action == "add" && $0.machine?.kind == .balancer }
    func key(_ change: TopologyChange) -> [String?] {
      if case .move(let machine, _, _) = change { return [machine.name] }
      // Another load balancer is of no use without a shared address.
      if change == .shareEndpoint, addsBalancer { return [TopologyChange.Kind.balancer.rawValue] }
      // A machine's first failure domain is written together with those of its peers.
      if case .remove = change { return [change.action, change.machine?.kind.rawValue] }
      return [change.machine?.kind.rawValue ?? change.action]
    }
    let own = changes.filter { if case .start = $0 { false } else { true } }
    return own.map(key).uniqued.map { part in own.filter { key($0) == part } }
  }
}

extension Improvement {
  /// Returns the cluster that each of an option's `parts` leaves if only that part is omitted.
  package func clusters(omittingEachPartOf option: Option) -> [Cluster?] {
    option.parts.map { part in
      self.option(limitedTo: option.changes.filter { !part.contains($0) })?.cluster
    }
  }
}
