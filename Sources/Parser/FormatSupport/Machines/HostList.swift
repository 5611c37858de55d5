package import ClusterModel
package import Syntax

/// The hosts in an installer's config, and the nodes and etcd members that they imply.
package struct HostList {
  /// The maximum number of hosts per document.
  package static let maxHosts = 10_000
  /// The maximum number of control-plane and etcd hosts, the same as in other formats.
  package static let maxControlPlaneHosts = 1000

  /// The name of the field that lists the hosts, for messages.
  package let field: String
  package private(set) var entries: [HostEntry] = []
  /// The listed machines with their status, including those that are left out of `entries`.
  package var rows: [MachineRow] = []
  private var controlPlaneCount = 0
  /// The first host beyond the limit.
  private var firstHostOverLimit: Span?

  package init(field: String) { self.field = field }

  /// Adds a host, unless the list has reached a limit.
  package mutating func append(_ entry: HostEntry) {
    if entry.isControlPlane || entry.isEtcd { controlPlaneCount += 1 }
    guard entries.count < Self.maxHosts, controlPlaneCount <= Self.maxControlPlaneHosts else {
      firstHostOverLimit = firstHostOverLimit ?? entry.place
      return
    }
    entries.append(entry)
  }

  /// Adds a number of similar machines. Returns false if the number is unknown or out of range.
  package mutating func add(
    _ quantity: Located<Int>?, named name: String, _ settle: (inout HostEntry) -> Void
  ) -> Bool {
    guard let quantity, (0...Self.maxHosts).contains(quantity.value) else { return false }
    for number in 0..<quantity.value {
      var entry = HostEntry(place: quantity.span)
      entry.label = Located("\(name)-\(number + 1)", quantity.span)
      settle(&entry)
      append(entry)
    }
    return true
  }

  /// Records the control-plane nodes and the number of workers. `statedAt` is the span of the list,
  /// or `nil` if the list may be incomplete.
  package func addNodes(to part: inout ClusterFragment, facts: FactReader, statedAt: Span?) {
    if let firstHostOverLimit {
      facts.report(
        "\(field) has more than \(Self.maxControlPlaneHosts) control-plane hosts, or more than "
          + "\(Self.maxHosts) hosts in total", firstHostOverLimit)
    }
    let statedAt = firstHostOverLimit == nil ? statedAt : nil
    var names: Set<String> = []
    for (index, entry) in entries.enumerated() where entry.isControlPlane {
      let fact = node(entry, index)
      if names.insert(fact.name).inserted { part.nodes.append(fact) }
    }
    part.nodesStatedAt = part.nodes.isEmpty ? nil : statedAt
    let workers = entries.filter { $0.isWorker && !$0.isControlPlane }.count
    if let statedAt { part.stated.workers = Located(workers, statedAt) }
    for (index, entry) in entries.enumerated()
    where entry.isWorker && !entry.isControlPlane && !entry.isEtcd {
      part.stated.workerNames.insert(node(entry, index).name)
    }
    part.stated.levels = ["region", "zone"]
    part.stated.hosts += entries.map { entry in
      var fact = HostFact(list: field, span: entry.place)
      fact.name = entry.name
      fact.addresses = entry.exclusiveAddresses
      return fact
    }
  }

  /// Records an etcd member on each host with that role, and the resulting topology.
  package func addMembers(to part: inout ClusterFragment, statedAt: Span?) {
    var names: Set<String> = []
    var isStacked = true
    for (index, entry) in entries.enumerated() where entry.isEtcd {
      let host = node(entry, index)
      guard names.insert(host.name).inserted else { continue }
      let name = Located(host.name, host.span)
      part.members.append(MemberFact(name: name, node: name, at: host.span))
      if !entry.isControlPlane {
        isStacked = false
        part.etcdHosts.append(host)
      }
    }
    guard let statedAt, !part.members.isEmpty else { return }
    part.memberList = .complete(statedAt)
    if part.nodesStatedAt != nil {
      part.topology = Located(isStacked ? .stacked : .external, statedAt)
    }
  }

  private func node(_ entry: HostEntry, _ index: Int) -> NodeFact {
    let name =
      entry.name ?? entry.label ?? entry.addresses.first
      ?? Located("host-\(index + 1)", entry.place)
    var fact = NodeFact(name: name.value, span: name.span)
    fact.address = entry.addresses.first
    fact.otherAddresses = Array(entry.addresses.dropFirst())
    fact.domains = entry.domains
    fact.hasPlaceholderName = entry.name == nil && entry.addresses.isEmpty
    return fact
  }
}
