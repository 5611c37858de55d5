package import ClusterModel
package import FormatSupport
package import Syntax

/// Machines whose roles `plan` chooses, from a description, a bare list, a spreadsheet or an inventory.
package struct ServerList {
  /// The list as a cluster in which every usable server but the workers is a control-plane node.
  package private(set) var part: ClusterFragment
  /// The stated roles, by server name. A control-plane node comes before its other roles.
  package private(set) var roles: [String: [MachineEdit.List]] = [:]
  /// The numbers of machines that the description counts without naming them.
  package private(set) var counts: [MachineEdit.List: Int] = [:]
  package private(set) var workers: [String] = []
  /// The machines that are ruled out by their status or role.
  package private(set) var excluded: [(name: String, reason: String)] = []
  /// The address of every listed machine, whether or not it can be used.
  package private(set) var addresses: [(name: String, address: Located<String>)] = []
  package private(set) var topology: EtcdCluster.Topology?
  /// The size of each server that is below kubeadm's minimum for a control-plane node, by name.
  package private(set) var undersized: [String: String] = [:]
  /// The CPUs and the megabytes of memory of each server, by name. An unknown one counts as the largest.
  package private(set) var sizes: [String: [Int]] = [:]
  /// The servers that have only hard disks.
  package private(set) var withHardDisks: Set<String> = []
  package private(set) var unreadKeys: [String] = []
  package private(set) var problems: [InputProblem] = []

  /// The CPUs that kubeadm's preflight checks require of a control-plane node.
  package static let minCPUs = 2
  /// The memory that they require.
  package static let minMegabytes = 1700

  /// Returns the role that a name such as `cp1` suggests: an empty list for a worker, and `nil` for none.
  package static func roles(suggestedBy name: String) -> [MachineEdit.List]? {
    let subjects = RoleWords.roles(inName: name)
    return subjects.isEmpty ? nil : subjects.compactMap { MachineEdit.List($0) }
  }

  /// Reads the servers of a file. Returns `nil` if the file is not a server list, for example because
  /// `isOtherConfig` assigns it to another format. An invalid list is returned with its `problems`.
  package init?(_ input: FormatInput, isOtherConfig: (FormatInput) -> Bool) {
    // Read the file like one passed on the command line, without the filters of a directory scan.
    input.isNamed = true
    guard var description = Self.description(in: input, isOtherConfig: isOtherConfig) else {
      return nil
    }

    // `part` holds the servers as a cluster. It stays empty until `readAsCluster` builds it.
    part = ClusterFragment(format: .haplan, anchor: description.anchor, isWhole: true)
    excluded = description.excluded
    let encodingProblem =
      description.isTable ? description.garbledValue(in: input.file) : input.file.encodingProblem
    problems = encodingProblem.map { [$0] } ?? Self.problems(in: description)
    guard problems.isEmpty else { return }

    let serversWithRoles = Servers(withRolesIn: description)
    let usable = serversWithRoles.addingServersWithoutRoles(in: description)
    guard !usable.machines.isEmpty else {
      problems.report(
        "no listed server is active and free to run the control plane",
        description.rows.first?.machine.span ?? description.anchor)
      return
    }

    roles = usable.rolesByName
    workers = description.namedWorkers.compactMap(\.label?.value)
    topology = description.topologies.first?.value
    recordSizes(of: usable.machines)
    recordAddresses(
      of: description.rows.map(\.machine) + description.namedWorkers + serversWithRoles.machines)

    description.readNetworkSettings(
      hasBalancerMachines: description.lists.contains { $0.role == .balancers })
    recordCounts(in: &description)
    readAsCluster(description, nodes: usable.machinesWithHostDomains, in: input)
  }

  private mutating func recordSizes(of servers: [MachineRow]) {
    for server in servers {
      guard let name = server.label?.value else { continue }
      // An unknown size must not rule a server out.
      let cpus = server.cpus ?? .max
      let megabytes = server.megabytes ?? .max
      sizes[name] = [cpus, megabytes]
      if server.hasSSD == false { withHardDisks.insert(name) }

      var belowMinimum: [String] = []
      if cpus < Self.minCPUs { belowMinimum.append(Words.counted(cpus, "CPU")) }
      if megabytes < Self.minMegabytes { belowMinimum.append("\(megabytes) MB") }
      if !belowMinimum.isEmpty { undersized[name] = Words.listed(belowMinimum) }
    }
  }

  private mutating func recordAddresses(of machines: [MachineRow]) {
    for machine in machines {
      guard let address = machine.host else { continue }
      addresses.append((name: machine.label?.value ?? address.value, address: address))
    }
  }

  /// Records counts such as `controlPlane: 3`, and adds their text to `description.inert` so that it is
  /// not reported as unread. Lists whose role is only a guess are skipped.
  private mutating func recordCounts(in description: inout Description) {
    for list in description.lists where !list.isGuess {
      let onlyCounted = list.machines.filter { $0.label == nil && $0.domains.isEmpty }
      if !onlyCounted.isEmpty { counts[list.role] = list.machines.count }
      description.inert += onlyCounted.flatMap(\.evidence)
    }
  }

  /// Builds `part` by replacing the stated roles and topology with a stacked cluster of `nodes`, which
  /// must not be empty. Every server becomes a control-plane node, since `plan` chooses the roles later.
  private mutating func readAsCluster(
    _ description: Description, nodes: [MachineRow], in input: FormatInput
  ) {
    var cluster = description
    // The replaced topology must not be reported as unread.
    cluster.inert += cluster.topologies.map(\.span)
    cluster.topologies = [Located(.stacked, nodes[0].span)]
    cluster.witnesses = []
    cluster.balancer = nodes.reduce(cluster.balancer) { $0.completed(by: $1.balancer) }

    let inFileOrder = nodes.sorted { $0.span < $1.span }
    cluster.lists = [
      .init(role: .nodes, key: "servers", span: inFileOrder[0].span, machines: inFileOrder)
    ]

    let reading = DescriptionReading(cluster, in: input)
    part = reading.part
    unreadKeys = (reading.marks.map(\.text) + cluster.unusedColumns.map(\.key.text)).uniqued
    problems = reading.doubts + reading.otherProblems
  }

  /// Returns the problems that make the list unusable for a plan.
  private static func problems(in description: Description) -> [InputProblem] {
    var problems = description.problems + Self.problems(inRows: description.rows)
    if let lastName = description.clusterNames.last {
      let names = Words.few(description.clusterNames.map(\.value))
      problems.report(
        "this list has several clusters (\(names)); pass the servers of one", lastName.span)
    }
    return problems
  }

  static func problem(ofUnnamedAt span: Span) -> InputProblem {
    InputProblem("this server has neither a name nor an address", span)
  }

  /// Returns the problems of single rows, before rows with the same name or address would be merged.
  private static func problems(inRows rows: [(machine: MachineRow, isUsable: Bool)])
    -> [InputProblem]
  {
    var duplicates = DuplicateFinder()
    return rows.filter(\.isUsable).map(\.machine).compactMap { server in
      guard let name = server.label?.value else { return problem(ofUnnamedAt: server.span) }
      if let address = server.address, isMalformedAddress(address.value) {
        return InputProblem(noAddress: address.value[...], address.span)
          ?? InputProblem("the address of \(name) is not a single IP address", address.span)
      }
      return duplicates.recordName(of: server) ?? duplicates.recordAddress(of: server, named: name)
    }
  }

  /// Returns whether a text is neither an IP address nor a possible host name, as with `10.0.0.256`.
  private static func isMalformedAddress(_ text: String) -> Bool {
    guard IPNetwork(text) == nil, IPAddress.parse(text) == nil else { return false }

    let isNumeric = text.allSatisfy { $0.isNumber || "./".contains($0) }
    let isList = text.contains(where: " ,".contains)
    return isNumeric || isList
  }
}

/// Finds different servers that share a name or an address.
private struct DuplicateFinder {
  private var rowsByName: [String: MachineRow] = [:]
  private var rowsByAddress: [String: MachineRow] = [:]

  /// Records the name, and returns a problem if another server has it.
  mutating func recordName(of server: MachineRow) -> InputProblem? {
    guard let name = server.name else { return nil }
    let earlier = rowsByName.updateValue(server, forKey: HostName.key(name.value))
    guard let earlier, Self.areDifferentMachines(earlier, server) else { return nil }

    return InputProblem(
      "two servers have the name \(name.value)", name.span,
      related: [.init("first listed here", earlier.name?.span ?? earlier.span)])
  }

  /// Records the address, and returns a problem if another server has it.
  mutating func recordAddress(of server: MachineRow, named name: String) -> InputProblem? {
    guard let address = server.host else { return nil }
    let earlier = rowsByAddress.updateValue(server, forKey: HostName.key(address.value))
    guard let earlier, Self.areDifferentMachines(earlier, server) else { return nil }

    return InputProblem(
      "\(earlier.label?.value ?? "") and \(name) have the same address", address.span,
      related: [.init("first listed here", earlier.host?.span ?? earlier.span)])
  }

  /// One machine may have a row for each role or interface, but its name and failure domains must agree.
  private static func areDifferentMachines(_ first: MachineRow, _ second: MachineRow) -> Bool {
    if first.label?.value != second.label?.value { return true }

    let bothHaveDomains = !first.domains.isEmpty && !second.domains.isEmpty
    return bothHaveDomains && first.domains.map(\.names) != second.domains.map(\.names)
  }
}

/// Machines and their stated roles. The entries for the same machine are merged.
private struct Servers {
  private(set) var machines: [MachineRow] = []
  /// The roles of the machine at the same index.
  private var roles: [[MachineEdit.List]] = []

  /// Collects the named machines that have a role.
  init(withRolesIn description: Description) {
    let lists = description.lists + description.endpointLists.map(\.list)
    for role in MachineEdit.List.allCases {
      var listed = lists.filter { $0.role == role }.flatMap(\.machines)
      // A witness is an etcd member that only votes.
      if role == .members { listed += description.witnesses }

      // One machine over the limit is enough to show that the limit is exceeded.
      for machine in listed.prefix(MachineLimit.most + 1) where machine.label != nil {
        if let index = machines.firstIndex(ofSame: machine) {
          machines[index].absorb(machine)
          roles[index].append(role)
        } else {
          machines.append(machine)
          roles.append([role])
        }
      }
    }
  }

  /// Adds the machines that can take any role, except those that another key lists as workers.
  func addingServersWithoutRoles(in description: Description) -> Servers {
    let rowSpans = Set(description.rows.map(\.machine.span))
    let workersListedElsewhere = description.namedWorkers.filter { !rowSpans.contains($0.span) }

    var result = self
    for machine in description.unassigned.uniqued(by: \.label?.value) {
      if let index = machines.firstIndex(ofSame: machine) {
        result.machines[index].absorb(machine)
      } else if workersListedElsewhere.firstIndex(ofSame: machine) == nil {
        result.machines.append(machine)
        result.roles.append([])
      }
    }
    return result
  }

  var rolesByName: [String: [MachineEdit.List]] {
    let names = machines.map { $0.label?.value ?? "" }
    return Dictionary(zip(names, roles), uniquingKeysWith: { _, last in last })
  }

  /// The machines, with `host` failure domains completed: if any VM names its hypervisor, each physical
  /// server counts as its own hypervisor.
  var machinesWithHostDomains: [MachineRow] {
    let hasHosts = machines.contains { $0.domains.contains { $0.level == "host" } }
    guard hasHosts else { return machines }

    return machines.map { machine in
      guard machine.isOwnHost, let name = machine.label else { return machine }
      var physical = machine
      physical.domains.append(FailureDomain("host", name))
      return physical
    }
  }
}
