package import ClusterModel
package import Syntax

/// A description in which some machines have no role, so that `plan` can choose theirs.
package struct ServerList {
  /// The description as a cluster in which every server but the workers is a control-plane node.
  package let part: ClusterFragment
  /// The stated roles, by server name. A control-plane node comes before its other roles.
  package private(set) var roles: [String: [MachineEdit.List]] = [:]
  /// The numbers of machines that the description counts without naming them.
  package private(set) var counts: [MachineEdit.List: Int] = [:]
  package let workers: [String]
  package let topology: EtcdCluster.Topology?
  package let unreadKeys: [String]
  package let problems: [InputProblem]

  /// Returns `nil` if the file is another tool's config, has several clusters, or gives every machine a role.
  package init?(_ file: SourceFile) {
    let input = FormatInput(file)
    input.isNamed = true
    guard !input.isPage,
      !HaplanFormat.hasSpec(input) || input.outline.contains(where: { !$0.has("spec") }),
      input.documents.problems.isEmpty
    else { return nil }
    let found = DescriptionFinder(input, documents: input.documents.documents.map(\.root)).groups
      .flatMap(\.self)
    guard found.count == 1, var description = found.first, !description.unassigned.isEmpty,
      // Next to its agents or its etcd, a k3s server is a control-plane node.
      description.distribution == nil || description.workers == nil && !description.statesEtcd,
      !DescriptionFormat.isOtherConfig(input)
    else { return nil }

    var (servers, statedRoles) = Self.assigned(in: description)
    let assigned = servers
    for machine in description.unassigned {
      if let index = assigned.firstIndex(ofSame: machine) {
        servers[index].absorb(machine)
      } else if description.namedWorkers.firstIndex(ofSame: machine) == nil {
        servers.append(machine)
        statedRoles.append([])
      }
    }
    guard servers.count > assigned.count else { return nil }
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
    unreadKeys = reading.marks.map(\.text)
    problems = reading.doubts + reading.otherProblems + Self.duplicates(in: servers)
  }

  /// Returns the named machines that have a role, each once, and their roles.
  private static func assigned(in description: Description) -> (
    [Description.Machine], [[MachineEdit.List]]
  ) {
    let unassigned = Set(description.unassigned.map(\.span))
    var machines: [Description.Machine] = []
    var roles: [[MachineEdit.List]] = []
    for role in MachineEdit.List.allCases {
      let listed =
        (description.lists + description.endpointLists.map(\.list)).filter { $0.role == role }
        .flatMap(\.machines)
        + (role == .members ? description.witnesses : [])
      for machine in listed.prefix(MachineLimit.most + 1)
      where machine.label != nil && !unassigned.contains(machine.span) {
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

  private static func duplicates(in servers: [Description.Machine]) -> [InputProblem] {
    var seen: [String: Span] = [:]
    return servers.compactMap { server in
      let first = server.hostKeys.uniqued.compactMap { seen.updateValue(server.span, forKey: $0) }
        .first
      return first.map {
        InputProblem(
          "two servers have the same name or address", server.span,
          related: [.init("first listed here", $0)])
      }
    }
  }
}
