internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The machines and flags of a description, after its statements have been checked against each
/// other. Each ambiguity that this settles becomes a guess, and each contradiction a problem.
package struct DescribedCluster {
  var lists: [MachineEdit.List: Description.MachineList] = [:]
  /// The topology; `nil` if it is unknown, or if only some members are on control-plane nodes.
  var topology: Located<EtcdCluster.Topology>?
  /// Whether the members have no list of their own, apart from any witness.
  var areMembersOnNodes = false
  private(set) var settings: [Description.Setting]
  var guesses: [Located<Assumption>]
  var problems: [InputProblem]
  /// The machines that are disabled, retired or planned.
  package private(set) var uncounted: [MachineRow] = []
  private(set) var version: Located<String>?
  private(set) var endpoint: Located<String>?
  private(set) var endpointPolicy: Located<EndpointPolicy>?
  package let description: Description

  init(_ description: Description) {
    self.description = description
    endpointPolicy = description.endpointPolicy
    settings = description.settings
    guesses = description.guesses
    problems = description.problems

    // Choose one value for each fact that the file may state several times.
    topology =
      agreed(description.topologies, "the etcd topology") { $0.rawValue } ?? topologyFromComponents
    version = agreed(description.versions, "the Kubernetes version") { version in
      KubernetesVersion.parse(version).map { "\($0.major).\($0.minor)" } ?? version
    }
    endpoint = Self.preferredEndpoint(among: description.endpoints)

    // Build one list of machines for each role.
    let allLists = description.lists + listsFromCountsPerDomain() + memberListsFromEndpoints()
    for role in MachineEdit.List.allCases {
      lists[role] = merged(allLists.filter { $0.role == role })
    }
    addSingleBalancer()
    addAbsenceOfBalancers()
    placeComponents()
    let witnesses = inService(description.witnesses) + takeEtcdOnlyMachines()

    // Decide where etcd runs, and which failure domains each machine is in.
    settleTopology(witnesses: witnesses)
    moveDomainsToNodes()
    for role in MachineEdit.List.allCases {
      addEnclosingDomains(to: role)
      applySpreads(to: role)
    }
    settleMembers(witnesses: witnesses)

    checkSettings()
    noteSharedLeaseFlags()
    noteRepeatedNodes()
  }

  /// Prefers an endpoint with a port to a bare host. Ties are broken alphabetically, so that the order in
  /// the file makes no difference.
  private static func preferredEndpoint(among endpoints: [Located<String>]) -> Located<String>? {
    let detailed = endpoints.filter { !EndpointURL.isBareHost($0.value) }
    let candidates = detailed.isEmpty ? endpoints : detailed
    return candidates.min { $0.value < $1.value }
  }

  /// Records a guess for each repeated node name. Such nodes are merged later, which may hide a
  /// copy-and-paste mistake.
  private mutating func noteRepeatedNodes() {
    var seen: Set<String> = []
    for label in (lists[.nodes]?.machines ?? []).compactMap(\.label) {
      let isFirstMention = seen.insert(label.value).inserted
      if isFirstMention { continue }
      guesses.append(label.map { .repeatedEntries(node: $0.withoutCredentials) })
    }
  }

  /// Returns the first value, and reports any that differs from it.
  private mutating func agreed<Value>(
    _ values: [Located<Value>], _ fact: String, _ describe: (Value) -> String
  ) -> Located<Value>? {
    guard let first = values.first else { return nil }
    if let other = values.first(where: { describe($0.value) != describe(first.value) }) {
      let one = describe(first.value).prefix(60)
      let another = describe(other.value).prefix(60)
      problems.append(
        InputProblem(
          "\(fact) is both \(one) and \(another); keep one of them", other.span,
          related: [.init("also set here", first.span)]))
    }
    return first
  }

  // MARK: Machines

  /// Resolves lists such as `etcd.endpoints: [https://e1:2379]`, which can mean the etcd members or
  /// the API server's `--etcd-servers`. Returns those that mean the members, and adds one that
  /// means the flag to `settings`.
  private mutating func memberListsFromEndpoints() -> [Description.MachineList] {
    guard let (list, setting) = description.endpointLists.first else { return [] }
    let allLists = description.endpointLists.map(\.list)

    // The first list can be the flag only if it has URLs, and nothing else sets that flag.
    let hasOnlyURLs = list.machines.allSatisfy { machine in
      guard let address = machine.address else { return false }
      return !EndpointURL.isBareHost(address.value)
    }
    guard hasOnlyURLs, !settings.contains(where: { $0.flag.name == setting.flag.name }) else {
      return allLists
    }
    if isNeededForMembers(list) { return memberListsBesidesEtcdServers() }

    // Something else gives the members, so the first list is the flag's value.
    settings.append(setting)
    let isNamedLikeFlag = KeyTerms.words(of: list.key).joined().inLowercase.hasSuffix("etcdservers")
    if !isNamedLikeFlag { guesses.append(Located(.keyIsEtcdServers(list.key), list.span)) }
    return Array(allLists.dropFirst())
  }

  /// Returns whether only a list of endpoints can identify the etcd members.
  private func isNeededForMembers(_ endpoints: Description.MachineList) -> Bool {
    let memberLists = description.lists.filter { $0.role == .members }
    // With stacked etcd, the control-plane nodes already identify the members.
    guard let members = memberLists.first else { return topology?.value != .stacked }

    // Beside `etcd_count: 3`, three endpoints identify those members.
    return members.machines.count == endpoints.machines.count
      && !memberLists.contains(where: \.namesMachines)
  }

  /// Returns the lists of endpoints that give the members, and applies one with a key such as
  /// `etcd_servers` to the API servers.
  private mutating func memberListsBesidesEtcdServers() -> [Description.MachineList] {
    let allLists = description.endpointLists.map(\.list)
    let namedLikeFlag = description.endpointLists.first { list, _ in
      KeyTerms.words(of: list.key).count == 2 && list.key.inLowercase.hasSuffix("servers")
    }
    guard let namedLikeFlag else { return allLists }

    if allLists.count == 1 {
      // The only list is both the members and the flag's value.
      endpointPolicy = endpointPolicy ?? Located(.all, namedLikeFlag.list.span)
      return allLists
    }
    settings.append(namedLikeFlag.setting)
    return allLists.filter { $0.span != namedLikeFlag.list.span }
  }

  /// Returns the lists that `masters_per_zone: 2` stands for.
  private func listsFromCountsPerDomain() -> [Description.MachineList] {
    description.countsPerDomain.compactMap { perDomain in
      let spread = spreads(for: perDomain.role).first { $0.level == perDomain.level }
      guard let domainNames = spread?.names else { return nil }

      // One machine over the limit is enough for `merged` to report it.
      let total = min(perDomain.count.value * domainNames.count, MachineLimit.most + 1)
      let span = perDomain.count.span
      var machines = Array(repeating: MachineRow(span: span, evidence: [span]), count: total)
      _ = machines.spread(over: domainNames, level: perDomain.level)
      return .init(role: perDomain.role, key: perDomain.key, span: span, machines: machines)
    }
  }

  /// Returns the machines that count, and records the others.
  private mutating func inService(_ machines: [MachineRow]) -> [MachineRow] {
    uncounted += machines.filter { $0.outOfService != nil }
    guesses += machines.compactMap(\.absence)
    return machines.filter { $0.outOfService == nil }
  }

  /// Turns `loadBalancer: {host: 10.0.0.5}` into a list of one machine, if there is no other list.
  private mutating func addSingleBalancer() {
    let shared = description.balancer
    guard lists[.balancers] == nil, let host = shared.host else { return }
    lists[.balancers] = .init(
      role: .balancers, key: "host", span: host.span,
      machines: [.init(name: shared.name, address: host, span: host.span)])
  }

  /// Turns `loadBalancer: false` into an empty list. If another key describes one, the switch stays unread.
  private mutating func addAbsenceOfBalancers() {
    guard let hasBalancer = description.hasBalancer, !hasBalancer.value, lists[.balancers] == nil,
      description.balancer.isEmpty, description.spec["loadBalancers"] == nil
    else { return }
    lists[.balancers] = .init(
      role: .balancers, key: "loadBalancer", span: hasBalancer.span, machines: [])
  }

  /// Returns the lists of one role that count. If the file states the role of a list, one whose role is a
  /// guess counts only if it is about the same machines. Fewer API servers than nodes stay unread.
  private static func relevantLists(among all: [Description.MachineList])
    -> [Description.MachineList]
  {
    let stated = joiningPerDomainLists(
      all.filter { !$0.isGuess && !$0.coversOnlySomeNodes(of: all) })
    let guessed = joiningPerDomainLists(all.filter(\.isGuess))
    if stated.isEmpty { return guessed }
    return stated + guessed.filter { list in stated.contains(where: list.hasSameMachines) }
  }

  /// Joins the lists that each cover one failure domain into one, and keeps the others.
  private static func joiningPerDomainLists(_ lists: [Description.MachineList])
    -> [Description.MachineList]
  {
    guard var joined = lists.first(where: \.coversOneDomain) else { return lists }
    joined.machines = lists.filter(\.coversOneDomain).flatMap(\.machines)
    return [joined] + lists.filter { !$0.coversOneDomain }
  }

  /// Merges the lists of one role, such as `master_count` and `master_ips`, which must have the same length.
  private mutating func merged(_ all: [Description.MachineList]) -> Description.MachineList? {
    let lists = Self.relevantLists(among: all)
    // Start from the most informative list, and add the facts of the others to it.
    let longestNamed = lists.filter(\.namesMachines).max { $0.machines.count < $1.machines.count }
    guard var base = longestNamed ?? lists.first else { return nil }
    guard base.machines.count <= MachineLimit.most else {
      problems.append(MachineLimit.problem(at: base.span))
      return nil
    }

    for list in lists {
      if list.isGuess { guesses.append(Located(.keyIsControlPlane(list.key), list.span)) }
      if let assumption = list.assumption { guesses.append(Located(assumption, list.span)) }
    }

    // The longer lists go first, because they may include the machines that are out of service.
    for other in lists.sorted(by: { $0.machines.count > $1.machines.count })
    where other.span != base.span {
      // A shorter list may omit the retired machines, so drop those before comparing.
      if other.machines.count < base.machines.count { base.machines = inService(base.machines) }
      guard other.machines.count == base.machines.count else {
        problems.append(
          InputProblem(
            "`\(other.key)` gives \(Words.counted(other.machines.count, other.role.noun)), but "
              + "`\(base.key)` gives \(base.machines.count)", other.span,
            related: [.init("\(base.machines.count) here", base.span)]))
        continue
      }
      pair(&base, with: other)
    }
    base.machines = inService(base.machines)
    return base
  }

  /// Adds the facts of a second list to the same machines: by name or address, or else in order.
  private mutating func pair(
    _ base: inout Description.MachineList, with other: Description.MachineList
  ) {
    let matchingIndices = other.machines.compactMap { base.machines.firstIndex(ofSame: $0) }
    let isOneToOne = Set(matchingIndices).count == other.machines.count
    let orderMatters = base.distinguishesMachines && other.distinguishesMachines
    if !isOneToOne, orderMatters {
      guesses.append(Located(.sameOrder(base.key, other.key), other.span))
    }

    for (index, machine) in Self.alignedByDomain(other.machines, with: base.machines).enumerated() {
      let baseIndex = isOneToOne ? matchingIndices[index] : index
      base.machines[baseIndex].absorb(machine)
    }
  }

  /// Reorders unnamed machines to match the failure domains of `base`, because counts per zone
  /// imply no order. `{a: 2, b: 1}` yields a, a, b, which becomes a, b, a if `base` has that order.
  private static func alignedByDomain(_ machines: [MachineRow], with base: [MachineRow])
    -> [MachineRow]
  {
    var machines = machines
    for index in machines.indices
    where machines[index].label == nil && !machines[index].domains.isEmpty {
      let baseDomains = base[index].domains.map(\.names)
      let match = machines[index...].firstIndex { machine in
        machine.domains.allSatisfy { baseDomains.contains($0.names) }
      }
      if let match { machines.swapAt(index, match) }
    }
    return machines
  }

  // MARK: Flags

  /// Reports a flag that has two values for the same component and machine.
  private mutating func checkSettings() {
    let groups = Dictionary(grouping: settings) {
      [$0.component?.program, $0.machine, $0.flag.name]
    }
    let groupsInFileOrder = groups.values.sorted { $0[0].flag.nameSpan < $1[0].flag.nameSpan }
    for group in groupsInFileOrder {
      let isSetInSeveralSections = Set(group.map(\.anchor)).count > 1
      // In one component's list, the last value wins. In a shared list, each may be for another component.
      let isShared = group[0].component == nil
      guard isSetInSeveralSections || isShared else { continue }

      let values = group.compactMap { setting in
        setting.flag.text.map { Located($0, setting.flag.valueSpan) }
      }
      if let other = values.first(where: { $0.value != values[0].value }) {
        let remedy =
          isSetInSeveralSections
          ? "keep one of them" : "move each under its component, `controllerManager` or `scheduler`"
        problems.append(
          InputProblem(
            "--\(group[0].flag.name) has two different values; \(remedy)", other.span,
            related: [.init("also set here", values[0].span)]))
      }
    }
  }

  /// Records the guess that a leader-election setting without a component applies to both the controller
  /// manager and the scheduler. `leader-elect: true` is their default anyway.
  private mutating func noteSharedLeaseFlags() {
    if let shared = settings.first(where: { $0.component == nil && $0.flag.text != "true" }) {
      guesses.append(Located(.sharedLeaseFlags, shared.flag.nameSpan))
    }
  }
}

extension Description.MachineList {
  /// Whether the machines have names or failure domains, and so are not interchangeable.
  fileprivate var distinguishesMachines: Bool {
    namesMachines || machines.first?.domains.isEmpty == false
  }

  /// Returns whether this list is about the machines of another, with or without those out of service.
  fileprivate func hasSameMachines(as other: Self) -> Bool {
    guard machines.count == other.machines.count || machines.count == other.countInService else {
      return false
    }

    return machines.allSatisfy { machine in
      // For a list by failure domain, the number is enough if there are no names to compare.
      if coversOneDomain, machine.label == nil || !other.namesMachines { return true }
      return other.machines.firstIndex(ofSame: machine) != nil
    }
  }
}
