package import Syntax

/// One proposed change to a cluster's machines or settings.
package enum TopologyChange: Sendable, Hashable {
  /// The role of a machine.
  package enum Kind: String, Sendable, CaseIterable {
    /// A control-plane node, with everything that runs on it.
    case controlPlaneNode = "master"
    /// A machine with an etcd member and no control plane.
    case etcdMember = "etcd-member"
    /// A dedicated load balancer machine.
    case balancer = "load-balancer"

    /// The role in a sentence.
    package var noun: String {
      switch self {
      case .controlPlaneNode: "control-plane node"
      case .etcdMember: "etcd member"
      case .balancer: "load balancer"
      }
    }

    /// The machines of this kind, as a mark names them.
    package var machines: MadeUpValue.Machines {
      switch self {
      case .controlPlaneNode: .controlPlane
      case .etcdMember: .etcd
      case .balancer: .loadBalancers
      }
    }
  }

  /// A machine that is placed, moved, added or removed.
  package struct Machine: Sendable, Hashable {
    package let kind: Kind
    package let name: String
    /// The location that declares the machine; `nil` for a new one.
    package let span: Span?
    /// The index into the layout's machines. For a new machine, this is the index of its template.
    let number: Int
  }

  /// A destination failure domain.
  package struct Target: Sendable, Hashable {
    package let name: String
    /// Whether the failure domain does not exist yet, so that its name is made up.
    package let isNew: Bool
  }

  /// Fixes the flags that keep components from starting. The string names the components.
  case start(String)
  /// Assumes a separate machine for each named etcd member whose machine is unknown.
  case assumeDedicatedMachines([String])
  /// Adds an etcd member to each named control-plane node that lacks one.
  case addStackedMembers([String])
  /// Runs the control plane on the named worker, which already has an etcd member.
  case addControlPlane(to: String)
  /// Adds every API server to every load balancer that lists backends.
  case completeBackends
  /// Fixes load balancers that pass no traffic (`isShut`), or none to some of their backends.
  case fixBalancers([String], isShut: Bool)
  /// Lets every control-plane node hold the VIP that only one can hold now.
  case holdVIPOnEveryNode
  /// Lets the VIP move to holders in other networks.
  case announceByBGP
  /// Makes every API server list every etcd member.
  case listMembers
  /// Points controller managers and schedulers at their local API server.
  case useLocalAPIServers
  /// Points the endpoint at a shared address instead of a single machine.
  case shareEndpoint
  /// kube-vip requests its lease from the local API server instead of through the VIP.
  case leaseLocally
  /// Promotes the named etcd learners to voting members.
  case promote([String])
  /// Removes a missing member from etcd's member list.
  case forget(member: String)
  /// Assigns a failure domain to a machine that has none.
  case place(Machine, in: Target)
  case move(Machine, from: String, to: Target)
  /// Adds a machine. The target is `nil` if there is no failure domain level.
  case add(Machine, to: Target?)
  case remove(Machine, from: String?)

  /// The name of the action in reports.
  package var action: String {
    switch self {
    case .start: "start-programs"
    case .assumeDedicatedMachines: "house-members"
    case .addStackedMembers: "add-members"
    case .addControlPlane: "add-control-plane"
    case .completeBackends: "complete-backends"
    case .fixBalancers: "mend-balancers"
    case .announceByBGP: "announce-by-bgp"
    case .holdVIPOnEveryNode: "hold-on-each-master"
    case .listMembers: "list-members"
    case .useLocalAPIServers: "ask-own-servers"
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

  /// The affected machine; `nil` for a change to settings.
  package var machine: Machine? {
    switch self {
    case .place(let machine, _), .move(let machine, _, _), .add(let machine, _),
      .remove(let machine, _):
      machine
    default: nil
    }
  }

  /// The destination failure domain, if there is one.
  package var target: Target? {
    switch self {
    case .place(_, let target), .move(_, _, let target): target
    case .add(_, let target): target
    default: nil
    }
  }

  /// Whether the change requires work. Declaring where a machine runs does not.
  package var requiresWork: Bool {
    switch self {
    case .place, .assumeDedicatedMachines: false
    default: true
    }
  }
}
