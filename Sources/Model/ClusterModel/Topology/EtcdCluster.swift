public import Syntax

/// The main etcd cluster, or one from `--etcd-servers-overrides`. This is a class so that sharing
/// it is cheap.
public final class EtcdCluster: Sendable {
  /// Whether members run on control-plane nodes, as `spec.etcd.topology` names it.
  public enum Topology: String, Sendable, CaseIterable {
    case stacked, external
  }

  /// The actual location of the members. The raw values appear in the output.
  public enum Placement: String, Sendable, CaseIterable {
    case stacked, external, mixed, unknown
  }

  /// The evidence for the member list.
  public enum Membership: Sendable, Hashable {
    /// A file lists all members at this location.
    case stated(Span)
    /// `--etcd-servers` or kubeadm's external endpoints list the members at this location.
    case namedByEndpoints(Span)
    /// The members that were found are assumed to be all. The location is that of the first.
    case seen(Span)
    /// The user supplied the number of machines, and each runs one member.
    case assumed(Span)
    /// Only a lower bound is known.
    case atLeast(Int)

    /// Returns the membership for a basis. `count` is the number of members that were found.
    public static func all(_ basis: Basis, _ place: Span, count: Int) -> Membership {
      switch basis {
      case .stated: .stated(place)
      case .seen: .seen(place)
      case .assumed: .assumed(place)
      case .unknown: .atLeast(max(1, count))
      }
    }
  }

  /// The name of the override; `nil` for the main cluster.
  public let name: String?
  public let topology: Located<Topology>?
  public let members: [Member]
  /// The voting members, which exclude learners.
  public let voters: [Member]
  public let membership: Membership
  /// The location for findings about this etcd cluster.
  public let anchor: Span
  /// The resources that an override stores, such as `/events`; empty for the main cluster.
  public let resources: [Located<String>]

  public init(
    name: String?, topology: Located<Topology>?, members: [Member], membership: Membership,
    anchor: Span, resources: [Located<String>] = []
  ) {
    self.name = name
    self.topology = topology
    self.members = members
    voters = members.contains(where: \.isLearner) ? members.filter { !$0.isLearner } : members
    self.membership = membership
    self.anchor = anchor
    self.resources = resources
  }

  /// The evidence for the number of members.
  public var basis: Basis {
    switch membership {
    case .stated: .stated
    case .namedByEndpoints, .seen: .seen
    case .assumed: .assumed
    case .atLeast: .unknown
    }
  }

  /// Whether only a list of endpoints gives the members.
  public var isListedByEndpoints: Bool {
    if case .namedByEndpoints = membership { true } else { false }
  }

  /// Whether the number of members is known.
  public var isComplete: Bool { basis != .unknown }

  /// Returns the majority of `voters`, which includes failed members. An empty cluster never has
  /// quorum.
  public static func quorum(of voters: Int) -> Int { voters / 2 + 1 }

  /// The number of voting members that must be up.
  public var quorum: Int { Self.quorum(of: voters.count) }

  /// The number of voting members that can fail, besides those that are already missing.
  public var tolerance: Int { max(0, voters.count(where: \.canVote) - quorum) }

  /// Whether there are 4, 6 or more voting members, one of which adds no tolerance. Two members are a
  /// fault of their own, because they tolerate no failure at all.
  public var hasEvenMemberCount: Bool {
    isComplete && voters.count >= 4 && voters.count.isMultiple(of: 2)
  }

  /// The location that gives the number of members.
  public var statedAt: Span {
    switch membership {
    case .stated(let span), .namedByEndpoints(let span), .seen(let span), .assumed(let span): span
    case .atLeast: anchor
    }
  }

  /// The resources that an override stores, as in `events, leases`.
  public var resourceNames: String {
    resources.map { String($0.value.drop { $0 == "/" }) }.joined(separator: ", ")
  }

  /// "etcd", or "etcd cluster events" for an override.
  public var title: String { name.map { "etcd cluster \($0)" } ?? "etcd" }
}

extension Cluster {
  /// Returns where the members of an etcd cluster run: by their machines if those are known, and otherwise
  /// as stated.
  ///
  /// The machines win because a config may call etcd external although it runs on control-plane nodes.
  /// Members on other machines are external only if the control plane was found elsewhere, since its unit
  /// files may just be missing from the input.
  public func placement(of etcd: EtcdCluster) -> EtcdCluster.Placement {
    let hosts = etcd.members.map {
      $0.node.flatMap { nodes.indices.contains($0) ? nodes[$0] : nil }
    }
    let isStacked = hosts.contains { $0?.isControlPlane == true }
    let isExternal = hosts.contains { $0?.isControlPlane == false }
    if isStacked, isExternal { return .mixed }

    let isPlaced = etcd.isComplete && hosts.allSatisfy { $0 != nil }
    if isStacked, isPlaced { return .stacked }
    if let stated = etcd.topology?.value { return stated == .stacked ? .stacked : .external }

    let isControlPlaneSeen = isControlPlaneComplete || !apiServers.isEmpty
    return isExternal && isPlaced && isControlPlaneSeen ? .external : .unknown
  }

  /// Returns whether an etcd cluster should gain or lose a member. OpenShift supports 4 by design.
  public func needsOddMemberCount(_ etcd: EtcdCluster) -> Bool {
    let isSupported =
      etcd.voters.count == 4 && (formats.contains(.openShift) || managingTool == .openShift)
    return etcd.hasEvenMemberCount && !isSupported
  }
}
