/// A change to one machine in a spec or a description.
package struct MachineEdit {
  /// The lists of machines.
  package enum List: Hashable, CaseIterable, Sendable {
    case nodes, members, balancers
  }

  /// The kinds of change.
  package enum Action {
    /// Moves the machine to a failure domain, or assigns its first one.
    case place
    case add
    case remove
  }

  /// A failure domain, by its type and name.
  package typealias Domain = (level: String, name: String)

  package var action: Action
  package let name: String
  /// For an etcd member or a load balancer, the control-plane node with which it comes or goes.
  package let node: String?
  /// The failure domain that the machine leaves, if it has one.
  let origin: String?
  /// The failure domains that the machine gets, starting with the type that the change is about.
  package let domains: [Domain]
  /// For a new machine, the placeholder to write where its siblings have an IP address.
  package let address: String?

  package init(
    _ action: Action, _ name: String, on node: String? = nil, from origin: String? = nil,
    to domains: [Domain] = [], address: String? = nil
  ) {
    self.action = action
    self.name = name
    self.node = node
    self.origin = origin
    self.domains = domains
    self.address = address
  }

  /// The name of the first failure domain that the machine goes to.
  package var destination: String? { domains.first?.name }

  /// The change in the number of machines in each failure domain; `nil` if one is unspecified.
  package var domainCounts: [(name: String, by: Int)]? {
    switch (action, origin, destination) {
    case (.place, let from?, let to?): [(from, -1), (to, 1)]
    case (.add, _, let to?): [(to, 1)]
    case (.remove, let from?, _): [(from, -1)]
    default: nil
    }
  }
}

extension [MachineEdit] {
  /// The change in the total number of machines.
  package var growth: Int { count { $0.action == .add } - count { $0.action == .remove } }
}
