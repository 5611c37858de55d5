internal import ClusterModel
internal import OutputSupport
internal import Syntax

/// Combines FROM and TO into one `MigrationProblem`, with the names and addresses that commands
/// use.
struct MigrationSides {
  private(set) var members: [MigrationElement] = []
  private(set) var servers: [MigrationElement] = []
  private(set) var notices: [String] = []
  private(set) var unknowns: [String] = []
  /// The machine behind each node of TO, by index, under the name that the runbook uses.
  private(set) var finalMachines: [Int: MigrationElement] = [:]
  /// The names of the machines of FROM that leave the cluster.
  private(set) var retiredMachines: [String] = []
  /// The machines that replace one of the same name, with the names that they get instead.
  private(set) var replacements: [(old: String, new: String)] = []
  private var problemMembers: [MigrationProblem.Member] = []
  private var problemServers: [MigrationProblem.Server] = []
  private var oldMembers: [Int: Int] = [:]
  private var newMembers: [Int: Int] = [:]
  private let from: Cluster
  private let to: Cluster
  private let matching: MigrationMatching
  private let tool: ManagingTool

  var problem: MigrationProblem {
    MigrationProblem(members: problemMembers, servers: problemServers)
  }

  /// Combines the matched clusters. `dead` names the unreachable members of FROM. A management tool
  /// adds and removes a machine's API server and member together, and kubespray also rewrites
  /// `--etcd-servers` on every run.
  init(
    _ matching: MigrationMatching, dead: Set<String>, tool: Installer.Runbook
  ) throws(Refusal) {
    self.matching = matching
    from = matching.from
    to = matching.to
    for (cluster, side) in [(from, "FROM"), (to, "TO")] {
      guard !cluster.etcd.members.isEmpty, cluster.etcd.isComplete else {
        throw Self.incomplete(cluster, side: side)
      }
    }
    self.tool = tool.managingTool
    addMembers(dead)
    try addServers()
    if tool == .kubespray, !from.stated.delegatesEtcdToKubeadm { assumeAllMembersListed() }
    guard members.count <= MigrationProblem.maxElements,
      servers.count <= MigrationProblem.maxElements
    else {
      throw Refusal(
        "FROM and TO together have more than \(MigrationProblem.maxElements) etcd members or API "
          + "servers; split the migration into parts")
    }
    recordMachines()
    recordUnknowns()
  }

  static func incomplete(_ cluster: Cluster, side: String) -> Refusal {
    Refusal(
      "\(side) (\(cluster.name)) does not list every etcd member; add a haplan spec "
        + "with its nodes, an inventory, or the output of `etcdctl member list -w json`")
  }

  /// Completes `finalMachines` with the dedicated etcd machines, and finds the retired machines.
  private mutating func recordMachines() {
    for (index, member) in to.etcd.members.enumerated() {
      guard let node = member.node, finalMachines[node] == nil, let place = newMembers[index]
      else { continue }
      var machine = members[place]
      machine.name = machine.node ?? machine.name
      finalMachines[node] = machine
    }
    let machines =
      zip(servers.map(\.name), problemServers.map { $0.after != nil }).map { ($0, $1) }
      + zip(members, problemMembers).map { ($0.machine, $1.after != nil) }
    retiredMachines = machines.map(\.0).uniqued(by: \.self).filter { name in
      !machines.contains { $0 == (name, true) }
    }
  }

  // MARK: Members

  private mutating func addMembers(_ dead: Set<String>) {
    let pairs = matching.members()
    let back = Dictionary(pairs.map { ($1, $0) }, uniquingKeysWith: { first, _ in first })
    let externalNames = to.etcd.members.indices.filter { pairs[$0] == nil }
      .map { MigrationElement(to.etcd.members[$0], in: to) }.filter { !$0.isStacked }.map(\.label)
    for (index, member) in from.etcd.members.enumerated() {
      var element = MigrationElement(member, in: from, tool: tool)
      // A name that haplan generated, and that no command uses, goes to the new external member that has it.
      let yieldsName = externalNames.contains(element.name) && element.label != element.name
      if yieldsName { element.name = element.label }

      let other = back[index].map { to.etcd.members[$0] }
      oldMembers[index] = members.count
      if let new = back[index] { newMembers[new] = members.count }
      if let other, other.name != member.name, !matching.isPlanned, !other.isNameStated,
        !element.isStacked
      {
        notices.append(
          "\(other.name) in TO is assumed to be \(member.name) in FROM.")
      }
      problemMembers.append(
        .init(
          name: yieldsName ? element.name : member.name, before: Self.role(member),
          after: other.map(Self.role),
          isAlive: member.canVote && !dead.contains(member.name),
          places: from.places(of: member).merging(other.map(to.places) ?? [:]) { first, _ in first }
        ))
      members.append(other.map { merged(element, MigrationElement($0, in: to)) } ?? element)
    }
    for (index, member) in to.etcd.members.enumerated() where pairs[index] == nil {
      var element = MigrationElement(member, in: to)
      element.dropAddress(ofMovedMachineIn: from)
      let name = unusedName(element.name, besides: members.map(\.name), isMember: true)
      // A stacked member is known by its node, unless the input names it.
      if name != element.name, !element.isStacked || member.isNameStated {
        replacements.append((element.name, name))
      }
      if name != element.name { element.rename(to: name) }
      element.markAsNew()
      // An API server cannot mix http and https endpoints.
      if (member.clientURLs + member.peerURLs).isEmpty, let old = members.first {
        element.adoptSchemes(of: old)
      }
      newMembers[index] = members.count
      problemMembers.append(
        .init(
          name: element.name, before: nil, after: Self.role(member),
          places: to.places(of: member)))
      members.append(element)
    }
  }

  private static func role(_ member: Member) -> MigrationProblem.Role {
    member.isLearner ? .learner : .voter
  }

  /// Merges two descriptions of a member. FROM takes precedence, and TO supplies a missing address.
  private func merged(_ old: MigrationElement, _ new: MigrationElement) -> MigrationElement {
    guard !old.hasAddress, new.hasAddress else { return old }
    var element = new
    element.name = old.name
    element.isNameStated = old.isNameStated
    element.usesNodeName = old.usesNodeName
    element.id = old.id
    element.kubernetesName = old.kubernetesName ?? new.kubernetesName
    return element
  }

  /// Returns `name`, or the next free numbered name if it is taken, since both exist for a while.
  private func unusedName(
    _ name: String, besides taken: [String], isMember: Bool
  ) -> String {
    guard taken.contains(name) else { return name }
    let digits = name.reversed().prefix { $0.isASCII && $0.isNumber }.count
    let stem = String(name.dropLast(digits))
    let base = digits > 0 ? stem : "\(name)-"
    let others = taken + (isMember ? to.etcd.members.map(\.name) : to.nodes.map(\.name))
    var number = (Int(name.suffix(digits)) ?? 1) + 1
    while others.contains("\(base)\(number)") { number += 1 }
    return "\(base)\(number)"
  }

  // MARK: API servers

  private mutating func addServers() throws(Refusal) {
    guard from.isControlPlaneComplete, !from.apiServers.isEmpty else {
      if to.isControlPlaneComplete, !to.apiServers.isEmpty {
        unknowns.append(
          "FROM does not describe the API servers, so their steps are skipped. Change their "
            + "--etcd-servers after the last promotion and before the first removal")
      }
      return
    }
    let isKept = !to.isControlPlaneComplete || to.apiServers.isEmpty
    if isKept {
      unknowns.append(
        "TO does not describe the API servers, so they are assumed to stay unchanged")
    }
    let (old, new) = (from.controlPlaneNodes, isKept ? [] : to.controlPlaneNodes)
    let pairs = isKept ? [:] : matching.nodes()
    let back = Dictionary(pairs.map { ($1, $0) }, uniquingKeysWith: { first, _ in first })
    for (index, node) in old.enumerated() {
      guard let server = server(on: node, of: from) else { continue }
      let other = back[index].flatMap { self.server(on: new[$0], of: to) }
      let before = list(of: server, in: from, oldMembers)
      let after = isKept ? before : other.map { list(of: $0, in: to, newMembers) }
      if let kept = back[index] { record(new[kept], as: MigrationElement(machine: node, in: from)) }
      add(MigrationElement(node, in: from, tool: tool), before: before, after: after)
    }
    for (index, node) in new.enumerated() where pairs[index] == nil {
      guard let server = server(on: node, of: to) else { continue }
      var element = MigrationElement(machine: node, in: to)
      element.dropAddress(ofMovedMachineIn: from)
      element.name = unusedName(node.name, besides: servers.map(\.name), isMember: false)
      if !element.hasAddress { element.host = element.name }
      element.node = element.name
      element.markAsNew()
      if element.name != node.name, !replacements.contains(where: { $0.old == node.name }) {
        replacements.append((node.name, element.name))
      }
      rename(node, to: element.name)
      record(node, as: element)
      add(element, before: nil, after: list(of: server, in: to, newMembers))
    }
  }

  private mutating func record(_ node: Node, as machine: MigrationElement) {
    if let index = to.nodes.firstIndex(where: { $0.name == node.name }) {
      finalMachines[index] = machine
    }
  }

  /// Updates the new members on a renamed node to use its new name.
  private mutating func rename(_ node: Node, to name: String) {
    guard node.name != name else { return }
    for (index, member) in to.etcd.members.enumerated() {
      guard let place = newMembers[index], problemMembers[place].before == nil,
        member.node.map({ to.nodes[$0].name }) == node.name
      else { continue }
      members[place].renameMachine(to: name)
    }
  }

  private func server(on node: Node, of cluster: Cluster) -> APIServer? {
    cluster.apiServers.first { $0.node.map { cluster.nodes[$0].name } == node.name }
  }

  private mutating func add(_ element: MigrationElement, before: Set<Int>?, after: Set<Int>?) {
    var companion: Int?
    if tool != .etcd {
      companion = members.indices.first { index in
        // The member and the API server must be added or removed together.
        members[index].isStacked && members[index].node == element.name
          && (problemMembers[index].before == nil) == (before == nil)
          && (problemMembers[index].after == nil) == (after == nil)
      }
    }
    servers.append(element)
    problemServers.append(
      .init(name: element.name, before: before, after: after, companion: companion))
  }

  /// Returns the problem indices of the members that an API server lists. If they are unknown,
  /// assumes its local member, or all members if it has none.
  private func list(
    of server: APIServer, in cluster: Cluster, _ indices: [Int: Int]
  ) -> Set<Int> {
    let listed = server.servers.members
    if !listed.isEmpty { return Set(listed.compactMap { indices[$0] }) }
    let own = cluster.etcd.members.indices.first { cluster.etcd.members[$0].node == server.node }
    if let own, let index = indices[own] { return [index] }
    return Set(indices.values)
  }

  private mutating func assumeAllMembersListed() {
    let all = Set(problemMembers.indices)
    problemServers = problemServers.map { server in
      .init(
        name: server.name, before: server.before.map { _ in all },
        after: server.after.map { _ in all }, companion: server.companion)
    }
  }

  private mutating func recordUnknowns() {
    let unplaced = members.filter { !$0.hasAddress }.map(\.machine)
    if !unplaced.isEmpty {
      unknowns.append(
        "the addresses of \(unplaced.joined(separator: ", ")); the commands use their names with etcd's "
          + "default ports, 2379 and 2380")
    }
    let levels = Set(problemMembers.flatMap(\.places.keys)).sorted()
    for level in levels {
      let without = problemMembers.filter { $0.places[level] == nil }.map(\.name)
      if !without.isEmpty {
        unknowns.append("the \(DomainType(level).noun) of \(without.joined(separator: ", "))")
      }
    }
    if levels.isEmpty { unknowns.append("the zones of the members") }
    for cluster in [from, to] where cluster.apiServers.contains(where: { $0.servers.isGuessed }) {
      unknowns.append(
        "the --etcd-servers of the API servers in \(cluster.name); each is assumed to list its local member "
          + "if it has one, and all members otherwise")
      break
    }
  }
}

extension EtcdServers {
  /// Whether the input does not specify the list.
  fileprivate var isGuessed: Bool {
    switch source {
    case .assumed, .missing, .unknown: true
    case .flag, .list, .policy: false
    }
  }
}
