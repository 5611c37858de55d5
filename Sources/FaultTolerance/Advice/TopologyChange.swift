package import Syntax

/// One change of a cluster that a team may decide on, at one level of failure domains.
package enum TopologyChange: Sendable, Hashable {
  /// What a machine is to its cluster.
  package enum Kind: String, Sendable, CaseIterable {
    /// A control-plane node, with all that runs on it.
    case master
    /// A machine with an etcd member and no control plane.
    case etcdMember = "etcd-member"
    /// A balancer on a machine of its own.
    case balancer = "load-balancer"
  }

  /// A machine that changes.
  package struct Machine: Sendable, Hashable {
    package let kind: Kind
    package let name: String
    /// The nearest place that speaks of it; of a new one `nil`.
    package let span: Span?
    /// Its number in the estate; of a new one that of what it is like.
    let number: Int
  }

  /// A failure domain to go to.
  package struct Target: Sendable, Hashable {
    package let name: String
    /// Whether nothing stands there yet.
    package let isNew: Bool
    /// Whether the name of a new one follows from those that there are, and is not made up.
    package let isNamed: Bool
  }

  /// Programs that refuse their flags start, as these words name them.
  case start(String)
  /// Members of etcd, by name, of which nobody knows the machine have one each.
  case house([String])
  /// Masters, by name, that stand beside those with a member of etcd get one each.
  case seat([String])
  /// Every balancer that lists backends lists every API server.
  case completeBackends
  /// Balancers through which nobody gets, or not to every server that they list, let clients through.
  case mendBalancers([String], isShut: Bool)
  /// Every master can hold the address that one alone holds.
  case holdOnEachMaster
  /// Every API server lists every etcd member.
  case listMembers
  /// Controller managers and schedulers use the API server of their own machine.
  case askOwnServers
  /// The endpoint is no longer the address of one machine.
  case shareEndpoint
  /// kube-vip requests its lease from the local API server instead of through the VIP.
  case leaseLocally
  /// Members of etcd, by name, that have no vote yet get it.
  case promote([String])
  /// Takes a member out of etcd's list that is not there.
  case forget(member: String)
  /// Nobody says where it stands, and it has to be here.
  case place(Machine, in: Target)
  case move(Machine, from: String, to: Target)
  /// `nil`: no level is named.
  case add(Machine, to: Target?)
  case remove(Machine, from: String?)

  /// What is done, as reports name it.
  package var action: String {
    switch self {
    case .start: "start-programs"
    case .house: "house-members"
    case .seat: "add-members"
    case .completeBackends: "complete-backends"
    case .mendBalancers: "mend-balancers"
    case .holdOnEachMaster: "hold-on-each-master"
    case .listMembers: "list-members"
    case .askOwnServers: "ask-own-servers"
    case .shareEndpoint: "share-endpoint"
    case .leaseLocally: "lease-locally"
    case .promote: "promote-members"
    case .forget: "forget-member"
    case .place: "place"
    case .move: "move"
    case .add: "add"
    case .remove: "remove"
    }
  }

  /// The machine that changes; `nil` where a setting does.
  package var machine: Machine? {
    switch self {
    case .place(let machine, _), .move(let machine, _, _), .add(let machine, _),
      .remove(let machine, _):
      machine
    default: nil
    }
  }

  /// Where it goes.
  package var target: Target? {
    switch self {
    case .place(_, let target), .move(_, _, let target): target
    case .add(_, let target): target
    default: nil
    }
  }

  /// Whether something has to be done: naming where a machine stands is no work.
  package var isWork: Bool {
    switch self {
    case .place, .house: false
    default: true
    }
  }
}
