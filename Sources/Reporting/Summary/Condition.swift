internal import ClusterModel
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
    [controlPlaneCondition, etcdCondition].compactMap(\.self)
  }

  private var controlPlaneCondition: Condition? {
    let (count, listing) = (nodes.count(where: \.isControlPlane), nodeListing)
    switch controlPlaneBasis {
    case .stated: return nil
    case .seen:
      return Condition(
        kind: .assumed(.nodesFound(count)), listing: listing)
    case .assumed:
      if stated.declaration?.machines?.value.zones.count == count
        || stated.declaration?.confirmsCount == true
      {
        return nil
      }
      return Condition(
        kind: .assumed(.nodeCount(count, isProvisioned: stated.countSource != nil)),
        listing: listing)
    case .unknown:
      guard hasSupposed else { return nil }
      return Condition(
        kind: .unknownNodeCount, listing: listing)
    }
  }

  private var etcdCondition: Condition? {
    let count = etcd.members.count
    if isControlPlaneComplete, hasSupposed {
      // With a complete member list, only the addresses of the nodes are missing.
      let listing =
        etcd.basis == .stated && count > 0 ? .nodesAndPods : memberListing
      return Condition(kind: .unknownEtcd, listing: listing)
    }
    guard etcd.basis == .seen, stated.otherDatastore == nil else { return nil }
    // One member on each node that was found is the same assumption as the node count.
    let isSame =
      controlPlaneBasis == .seen
      && etcd.members.allSatisfy { member in
        member.node.map { nodes[$0].isControlPlane } == true
      }
    guard !isSame else { return nil }
    let listing = memberListing
    return Condition(
      kind: .assumed(.membersFound(count)), listing: listing)
  }

  /// The output that lists all control-plane nodes. The controllers of k0s are not nodes unless they
  /// run workloads.
  var nodeListing: Listing {
    formats.contains(.terraform) ? .terraform : runs(.k0s) ? .k0sMembers : .nodes
  }

  /// The output that lists the etcd members.
  var memberListing: Listing {
    runs(.k0s) ? .k0sMembers : runs(.talos) ? .talosMembers : .members
  }

  private func runs(_ distribution: ManagingTool) -> Bool {
    stated.distribution?.value == distribution
      || formats.contains { $0.traits.distribution == distribution }
  }
}
