package import ClusterModel

/// The machines in each zone, in the order of the request's zones.
@dynamicMemberLookup
package struct Placement: Sendable, Hashable {
  package var zones: [ZoneLoad]
  /// For a server list, the names of each zone's machines in the order of `ServerChoice.kinds`.
  var servers: [[String]]?

  /// Returns the total across all zones of a `ZoneLoad` count, such as `members` or `nodes`.
  package subscript(dynamicMember count: KeyPath<ZoneLoad, Int>) -> Int {
    zones.reduce(0) { $0 + $1[keyPath: count] }
  }

  /// Whether every control-plane node runs an etcd member, and no member runs elsewhere.
  package var isFullyStacked: Bool { self.dedicatedMembers == 0 && self.nodesWithoutEtcd == 0 }

  /// Returns the etcd endpoint policy. Without stacked members, API servers list all members.
  package func endpoints(in request: PlanRequest) -> EndpointPolicy {
    self.stacked > 0 ? request.endpoints : .all
  }

  /// Returns the total cost at the request's prices.
  package func cost(in request: PlanRequest) -> PlanCost {
    zip(zones, request.zones).reduce(.zero) { sum, pair in
      let (load, zone) = pair
      guard load.nodes + load.balancers > 0 else { return sum }
      return sum + request.cost(of: .node, in: zone) * load.nodes
        + request.cost(of: .loadBalancer, in: zone) * load.balancers
    }
  }

  /// A lexicographic sort key in which lower is better. It prefers evenly spread etcd members, then
  /// more control-plane nodes, then evenly spread control-plane nodes and load balancers.
  var spreadSortKey: [Int] {
    func squares(_ count: KeyPath<ZoneLoad, Int>) -> Int {
      zones.reduce(0) { $0 + $1[keyPath: count] * $1[keyPath: count] }
    }
    return [
      squares(\.members), -self.controlPlane, squares(\.controlPlane), squares(\.balancers),
    ]
  }

  /// Returns whether this placement puts more control-plane nodes, then etcd members, then load
  /// balancers in earlier zones.
  package func precedes(_ other: Placement) -> Bool {
    for count in [\ZoneLoad.controlPlane, \.members, \.balancers] {
      for (mine, theirs) in zip(zones, other.zones)
      where mine[keyPath: count] != theirs[keyPath: count] {
        return mine[keyPath: count] > theirs[keyPath: count]
      }
    }
    return false
  }
}
