internal import ClusterModel
internal import Syntax

/// The load balancer machines that a migration adds and removes. One that moves is in both lists.
struct BalancerChanges {
  private(set) var added: [LoadBalancer] = []
  private(set) var removed: [LoadBalancer] = []

  var isEmpty: Bool { added.isEmpty && removed.isEmpty }

  /// Finds no changes unless both sides list their load balancers.
  init(from: Cluster, to: Cluster) {
    guard [from, to].allSatisfy({ $0.stated.balancersStatedAt != nil && !$0.balancers.isEmpty })
    else { return }
    removed = Self.machines(of: from)
    added = Self.machines(of: to)
    // Names come first, but two files may also name one machine differently.
    for needsSameName in [true, false] {
      added = added.filter { new in
        let same = removed.firstIndex { old in
          (!needsSameName || old.name == new.name) && Self.mayBeSame(old, new)
        }
        if let same { removed.remove(at: same) }
        return same == nil
      }
    }
  }

  private static func machines(of cluster: Cluster) -> [LoadBalancer] {
    cluster.balancers.filter { $0.kind.isSelfHosted && $0.kind != .kubeVIP && $0.node == nil }
      .firstOfEach(by: { $0.program?.name ?? $0.name })
  }

  private static func mayBeSame(_ old: LoadBalancer, _ new: LoadBalancer) -> Bool {
    if let first = old.address, let second = new.address, first.value != second.value {
      return false
    }
    return !old.domains.differ(from: new.domains)
  }
}

extension [FailureDomain] {
  /// Returns whether both lists have a failure-domain type with different domains.
  func differ(from other: [FailureDomain]) -> Bool {
    contains { own in other.contains { $0.level == own.level && Set($0.names) != Set(own.names) } }
  }
}
