internal import ClusterModel
internal import Syntax

/// Decides which machine a name, an address or a file means.
///
/// A new table has only what the documents state. `pairUnmatchedMachines` and the other steps in
/// `MachineTable+Guesses.swift` run afterward, and mark each host that they add as guessed.
struct MachineTable {
  /// The origin of a machine's name.
  enum Naming {
    /// haplan made it up, or took it from a group, because the input only counts the machine.
    case placeholder
    /// It is the name of a directory or a file, which may or may not be the machine's.
    case path
    /// It is the user's own name for the machine, which DNS may not know.
    case label
    /// It is a node name, or a name that another program connects to.
    case host
  }

  /// The evidence for one machine.
  struct Record {
    var naming: Naming
    /// The components, the group and the other facts that the documents give it.
    var fact: NodeFact?
    /// The indices of the documents that list or configure it.
    var documents: [Int] = []
    /// The precedence of the first document that lists it.
    var precedence = Precedence(.configured)
    /// Whether a complete list of the control-plane nodes has it.
    var isListed = false
    /// Whether a file configures this machine alone.
    var hasOwnFiles = false
    /// Whether an inventory gives it one address, which may be on a network that only SSH uses.
    var hasOnlySSHAddress = false
    /// The roles of its own files, as in `ClusterFragment.roles`.
    var roles: Set<String> = []
    /// The failure domains that later documents give it, until they are resolved.
    var laterDomains: [RankedValue<FailureDomain>] = []
  }

  private(set) var nodes: [Node] = []
  /// The evidence for each of `nodes`.
  var records: [Record] = []
  var balancerHosts = BalancerHosts([])
  /// The machines that only a load balancer's files show. A backend may reveal that one is a node too.
  var balancerMachines = NamedHosts()
  var guesses = Guesses()
  /// The values that may name a machine; `nil` if they are not all known.
  var references: MachineReferences?
  /// The facts on which the lists of machines disagree.
  var conflicts: [Conflict] = []

  private var hosts = HostTable()
  /// The machines by the directories and the former names under which documents know them.
  private var indexByAlias: [String: Int] = [:]

  // MARK: Lookups

  /// Returns the machine with this name or address.
  subscript(host: String) -> Int? { hosts[host] }

  /// Returns the machine with this name or address, unless the host is one that many machines can have.
  func machine(identifiedBy host: String) -> Int? {
    guard let index = hosts[host] else { return nil }
    return nodes[index].name == host || identifiesMachine(host) ? index : nil
  }

  /// Returns whether only one machine can have a host, which is not so for a VIP or a loopback address.
  func identifiesMachine(_ host: String) -> Bool {
    !HostName.isLoopback(host) && !balancerHosts.isShared(host)
  }

  /// Returns the machines that have the name or an address of any of these nodes.
  func indices(of facts: [NodeFact]) -> Set<Int> {
    Set(facts.compactMap { hosts[$0.name] ?? $0.addresses.firstResult { hosts[$0.value] } })
  }

  /// Returns the node that an etcd member is named after.
  func machine(namedBy member: String) -> Int? {
    Member.nodeNames(of: member).firstResult { hosts[$0] }
  }

  /// Returns the name of the machine that documents know by a directory or by another name.
  func name(of alias: String) -> String { indexByAlias[alias].map { nodes[$0].name } ?? alias }

  /// Returns the directories and former names of a machine.
  func aliases(of index: Int) -> [String] {
    indexByAlias.filter { $0.value == index }.keys.sorted()
  }

  /// Returns whether a control-plane node is known only from a reference or a count.
  func lacksFiles(_ index: Int) -> Bool {
    records[index].documents.isEmpty && nodes[index].isControlPlane
  }

  /// Returns whether the input gives a machine a name that other machines can connect to.
  func hasHostName(_ index: Int) -> Bool {
    records[index].naming == .host && !nodes[index].isNamedByAddress
      || nodes[index].statedHosts.contains(where: HostName.isQualified)
  }

  // MARK: Changes

  @discardableResult
  mutating func add(_ node: Node, _ record: Record) -> Int {
    nodes.append(node)
    records.append(record)
    indexHosts(of: nodes.count - 1)
    return nodes.count - 1
  }

  /// Gives a machine more names or addresses. It never gets the name of another machine. With
  /// `asPrimary`, the first becomes its address if it has none.
  mutating func addHosts(
    _ more: [Located<String>], to index: Int, isGuess: Bool = false, asPrimary: Bool = true
  ) {
    var known = Set(nodes[index].addresses.map(\.value) + [nodes[index].name])
    var new = more.filter { host in
      let isTaken =
        IPAddress.parse(host.value) == nil && machine(named: host.value) ?? index != index
      return !isTaken && known.insert(host.value).inserted
    }
    if isGuess { nodes[index].guessedHosts += new.map(\.value) }
    if asPrimary, nodes[index].address == nil, !new.isEmpty {
      nodes[index].address = new.removeFirst()
    }
    nodes[index].otherAddresses += new
    indexHosts(of: index)
  }

  mutating func addAlias(_ alias: String, of index: Int) {
    if alias != nodes[index].name { indexByAlias[alias] = index }
  }

  mutating func rename(_ index: Int, to name: String, keepsAlias: Bool = true) {
    if keepsAlias { indexByAlias[nodes[index].name] = index }
    indexByAlias[name] = nil
    nodes[index].name = name
    reindex()
  }

  mutating func removeAddresses(of index: Int) {
    (nodes[index].address, nodes[index].otherAddresses) = (nil, [])
  }

  /// Adds failure domains of the types that a machine does not have yet.
  mutating func addDomains(_ domains: [FailureDomain], to index: Int) {
    let levels = nodes[index].domains.map(\.level)
    nodes[index].domains += domains.filter { !levels.contains($0.level) }
  }

  mutating func setDomains(_ domains: [FailureDomain], of index: Int) {
    nodes[index].domains = domains
  }

  mutating func markAsControlPlane(_ index: Int) { nodes[index].isControlPlane = true }

  /// Removes machines. The aliases of each pass to its successor, if it has one.
  mutating func remove(_ gone: Set<Int>, successors: [Int: Int] = [:]) {
    guard !gone.isEmpty else { return }

    let numbers = Renumbering(count: nodes.count, without: gone)
    indexByAlias = indexByAlias.compactMapValues { numbers[successors[$0] ?? $0] }
    let kept = nodes.indices.filter { !gone.contains($0) }
    (nodes, records) = (kept.map { nodes[$0] }, kept.map { records[$0] })
    reindex()
  }

  /// Returns the machine whose own name this is.
  private func machine(named name: String) -> Int? {
    hosts[name].flatMap { HostName.key(nodes[$0].name) == HostName.key(name) ? $0 : nil }
  }

  private mutating func reindex() {
    hosts = HostTable()
    for index in nodes.indices { indexHosts(of: index) }
  }

  /// A machine's name outranks another's alias, and its first address outranks another's second.
  private mutating func indexHosts(of index: Int) {
    let node = nodes[index]
    if let owner = hosts.add(node.name, at: index), owner != index, machine(named: node.name) == nil
    {
      hosts.move(node.name, to: index)
    }
    if let address = node.address?.value, let owner = hosts.add(address, at: index),
      nodes[owner].name != address, nodes[owner].address?.value != address
    {
      hosts.move(address, to: index)
    }
    for address in node.otherAddresses { hosts.add(address.value, at: index) }
  }
}
