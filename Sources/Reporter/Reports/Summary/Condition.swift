internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// A count that no file states and that a cluster's figures depend on.
package struct Condition: Hashable, Sendable {
  enum Kind: Hashable {
    case assumed(Assumption)
    case unknownNodeCount
    case unknownEtcd
  }

  let kind: Kind
  /// The output that would confirm the count.
  let listing: Listing

  /// The count that was assumed; `nil` if it is simply unknown.
  var assumption: Assumption? {
    if case .assumed(let assumption) = kind { assumption } else { nil }
  }
}

extension Cluster {
  /// The counts that the cluster's figures depend on and that no file states.
  package var conditions: [Condition] {
    var conditions: [Condition] = []
    if let controlPlaneCondition { conditions.append(controlPlaneCondition) }
    if let etcdCondition { conditions.append(etcdCondition) }
    return conditions
  }

  /// The condition on the number of control-plane nodes: it is assumed, or it is unknown and a
  /// typical topology is evaluated instead (`hasSupposed`).
  private var controlPlaneCondition: Condition? {
    if let assumedNodeCount {
      return Condition(kind: .assumed(assumedNodeCount), listing: nodeListing)
    }
    return controlPlaneBasis == .unknown && hasSupposed
      ? Condition(kind: .unknownNodeCount, listing: nodeListing) : nil
  }

  private var etcdCondition: Condition? {
    let count = etcd.members.count
    // If all nodes are known, a typical topology is supposed only because etcd's location is not.
    if isControlPlaneComplete, hasSupposed {
      // With a complete member list, only the addresses of the nodes are missing.
      let listing =
        etcd.basis == .stated && count > 0 ? .nodesAndPods : memberListing
      return Condition(kind: .unknownEtcd, listing: listing)
    }
    return assumedMemberCount.map { Condition(kind: .assumed($0), listing: memberListing) }
  }

  /// The output that lists all control-plane nodes. The controllers of k0s are not nodes unless they
  /// run workloads.
  var nodeListing: Listing {
    if formats.contains(.terraform) { return .terraform }
    return runs(.k0s) ? .k0sMembers : .nodes
  }

  /// The output that lists the etcd members.
  var memberListing: Listing {
    if runs(.k0s) { return .k0sMembers }
    return runs(.talos) ? .talosMembers : .members
  }

  private func runs(_ distribution: ManagingTool) -> Bool {
    stated.distribution?.value == distribution
      || formats.contains { $0.traits.distribution == distribution }
  }
}
