package import ClusterModel
package import FormatSupport
internal import ProvisioningFormats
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

  /// Returns `nil` if the file describes one or more clusters, or if `isOtherConfig` says that another
  /// format owns it.
  package init?(_ input: FormatInput, isOtherConfig: (FormatInput) -> Bool) {
    input.isNamed = true
    guard var description = Self.description(in: input, isOtherConfig: isOtherConfig) else {
      return nil
    }
    part = ClusterFragment(format: .haplan, anchor: description.anchor, isWhole: true)
    excluded = description.excluded
    problems = description.problems + Self.problems(inRows: description.rows)
    if let other = description.clusterNames.last {
      let names = Words.few(description.clusterNames.map(\.value))
      problems.report(
        "this list has several clusters (\(names)); pass the servers of one", other.span)
    }
    guard problems.isEmpty else { return }
    var (servers, statedRoles) = Self.assigned(in: description)
    let assigned = servers
    let rows = Set(description.rows.map(\.machine.span))
    let otherWorkers = description.namedWorkers.filter { !rows.contains($0.span) }
    for machine in description.unassigned.uniqued(by: \.label?.value) {
      if let index = assigned.firstIndex(ofSame: machine) {
        servers[index].absorb(machine)
      } else if otherWorkers.firstIndex(ofSame: machine) == nil {
        servers.append(machine)
        statedRoles.append([])
      }
    }
    guard !servers.isEmpty else {
      problems.report(
        "no listed server is active and free to run the control plane",
        description.rows.first?.machine.span ?? part.anchor)
      return
    }
    let hasHosts = servers.contains { $0.domains.contains { $0.level == "host" } }
    for (index, server) in servers.enumerated() {
      guard let name = server.label else { continue }
      if hasHosts, server.isOwnHost { servers[index].domains.append(FailureDomain("host", name)) }
      let lacks = [
        server.cpus.flatMap { $0 < Self.minCPUs ? Words.counted($0, "CPU") : nil },
        server.megabytes.flatMap { $0 < Self.minMegabytes ? "\($0) MB" : nil },
      ].compactMap(\.self)
      sizes[name.value] = [server.cpus ?? .max, server.megabytes ?? .max]
      if !lacks.isEmpty { undersized[name.value] = Words.listed(lacks) }
    }
    addresses = (description.rows.map(\.machine) + description.namedWorkers + assigned).compactMap {
      machine in
      machine.host.map { (machine.label?.value ?? $0.value, $0) }
    }
    description.readPlanSettings(
      hasBalancerMachines: description.lists.contains { $0.role == .balancers })
    for (server, own) in zip(servers, statedRoles) { roles[server.label?.value ?? ""] = own }
    for list in description.lists where !list.isGuess {
      let unnamed = list.machines.filter { $0.label == nil && $0.domains.isEmpty }
      if !unnamed.isEmpty { counts[list.role] = list.machines.count }
      description.inert += unnamed.flatMap(\.evidence)
    }
    workers = description.namedWorkers.compactMap(\.label?.value)
    topology = description.topologies.first?.value

    description.inert += description.topologies.map(\.span)
    description.topologies = [Located(.stacked, servers[0].span)]
    description.witnesses = []
    description.balancer = servers.reduce(description.balancer) { $0.completed(by: $1.balancer) }
    servers.sort { $0.span < $1.span }
    description.lists = [
      .init(role: .nodes, key: "servers", span: servers[0].span, machines: servers)
    ]
    let reading = DescriptionReading(description, in: input)
    part = reading.part
    unreadKeys = (reading.marks.map(\.text) + description.unusedColumns.map(\.key.text)).uniqued
    problems = reading.doubts + reading.otherProblems
  }

  /// Reads the file as a description with rows.
  private static func description(in input: FormatInput, isOtherConfig: (FormatInput) -> Bool)
    -> Description?
  {
    func read(_ rows: [DataTree.Row], list: DataNode? = nil, problems: [InputProblem] = [])
      -> Description?
    {
      var description = Description(rows: rows, list: list, in: input, for: .plan)
      description?.problems += problems
      return description
    }
    func readTable() -> Description? {
      ServerTable.tables(in: input, needsRoles: false).firstResult {
        read($0.rows, problems: $0.problems)
      }
    }
    if input.isPage { return input.looksLikeScript ? nil : readTable() }
    if input.isSpreadsheet { return readTable() }
    if input.ending == "tfvars" {
      return input.formats.read(input).parts.isEmpty
        ? read(ServerRows.of(HCLFile(input.file).body)) : nil
    }
    guard
      !HaplanFormat.hasSpec(input) || input.outline.contains(where: { !$0.has("spec") })
    else { return nil }
    let roots = input.documents.problems.isEmpty ? input.documents.documents.map(\.root) : []
    let root = roots.first.flatMap { $0.kind == .scalar ? nil : $0 }
    if root == nil, !input.isData, let table = readTable() { return table }
    if root == nil && !input.isData
      && (AnsibleInventoryFormat.isINI(input.file) || input.contains("ansible_host="))
      || root?["all"]?.kind == .mapping
      || root != nil && input.contains("ansible_host:")
        && root?.entries.allSatisfy({ $0.value["hosts"] != nil }) == true
    {
      guard
        input.formats.read(input).parts.allSatisfy({
          $0.format == .ansibleInventory && $0.nodes.isEmpty
        })
      else { return nil }
      let (inventory, problems) =
        root.map { YAMLInventoryReader.read($0) }.map { ($0.inventory, $0.problems) }
        ?? { ($0.inventory, $0.problems) }(INIInventoryReader.read(input.file))
      return read(ServerRows.of(inventory, in: input), problems: problems)
    }
    guard let root, DocumentOwner(of: root) != .playbook else { return nil }
    if let list = root.bareList {
      let isOther = input.formats.read(input).parts.contains {
        $0.stated.isDescription && $0.anchor != list.span || $0.isLive
      }
      return isOther ? nil : read([], list: list)
    }
    input.serverListUse = .plan
    let found = DescriptionFinder(input, documents: roots).groups.flatMap(\.self)
    guard found.count == 1, let description = found.first else { return nil }
    let isComplete = description.lists.contains {
      $0.role == .nodes && ["servers", "vms"].contains($0.key) && $0.machines.count > 2
    }
    guard
      !description.unassigned.isEmpty || description.excess != nil
        || !description.rows.isEmpty && (isComplete || !description.statesNodes),
      // Next to its agents or its etcd, a k3s server is a control-plane node.
      description.distribution == nil || description.workers == nil && !description.statesEtcd
    else { return nil }
    input.serverListUse = nil
    return isOtherConfig(input) ? nil : description
  }

  /// Returns the named machines that have a role, each once, and their roles.
  private static func assigned(in description: Description) -> (
    [MachineRow], [[MachineEdit.List]]
  ) {
    var machines: [MachineRow] = []
    var roles: [[MachineEdit.List]] = []
    for role in MachineEdit.List.allCases {
      let listed =
        (description.lists + description.endpointLists.map(\.list)).filter { $0.role == role }
        .flatMap(\.machines)
        + (role == .members ? description.witnesses : [])
      for machine in listed.prefix(MachineLimit.most + 1)
      where machine.label != nil {
        if let index = machines.firstIndex(ofSame: machine) {
          machines[index].absorb(machine)
          roles[index].append(role)
        } else {
          machines.append(machine)
          roles.append([role])
        }
      }
    }
    return (machines, roles)
  }

  static func problem(ofUnnamedAt span: Span) -> InputProblem {
    InputProblem("this server has neither a name nor an address", span)
  }

  /// Returns the problems of single rows, before rows with the same name or address would be merged.
  private static func problems(inRows rows: [(machine: MachineRow, isUsable: Bool)])
    -> [InputProblem]
  {
    var seen: [String: MachineRow] = [:]
    return rows.filter(\.isUsable).map(\.machine).compactMap { server in
      guard let name = server.label?.value else { return problem(ofUnnamedAt: server.span) }
      if let address = server.address, IPNetwork(address.value) == nil,
        IPAddress.parse(address.value) == nil,
        address.value.allSatisfy({ $0.isNumber || "./".contains($0) })
          || address.value.contains(where: " ,".contains)
      {
        return InputProblem("the address of \(name) is not a valid IP address", address.span)
      }
      // A machine may have a row for each role or interface, but is in one place.
      for (field, text) in [("name", server.name), ("address", server.host)] {
        guard let text,
          let first = seen.updateValue(server, forKey: field + HostName.key(text.value)),
          first.label?.value != name
            || !first.domains.isEmpty && !server.domains.isEmpty
              && first.domains.map(\.names) != server.domains.map(\.names)
        else { continue }
        let message =
          field == "name"
          ? "two servers have the name \(name)"
          : "\(first.label?.value ?? "") and \(name) have the same address"
        return InputProblem(
          message, text.span,
          related: [
            .init(
              "first listed here", (field == "name" ? first.name : first.host)?.span ?? first.span)
          ])
      }
      return nil
    }
  }
}
