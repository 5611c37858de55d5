internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads lists and counts of machines.
extension DescriptionReader {
  private typealias Machine = MachineRow

  /// Returns whether a mapping has host names as its keys, rather than settings.
  func listsHosts(_ mapping: DataNode, _ own: KeyTerms, _ scope: Scope) -> Bool {
    guard scope.role != nil || own.has(.machines), scope.machine == nil, mapping.count > 0 else {
      return false
    }
    return mapping.entries.allSatisfy { key, value in
      guard KeyTerms(key.text) == nil else { return false }
      guard let text = value.located else {
        return value.isNull || key.text.contains(where: \.isNumber)
          || value.entries.contains { field in
            KeyTerms(field.key.text).map { $0.has(.address) || $0.has(.role) } == true
              || ServerColumn(heading: field.key.text) == .domain
          }
      }
      return HostReference(text).host != nil || RoleWords.roles(in: text.value) != nil
        || own.has(.machines) && RoleWords.nearestRole(to: text.value) != nil
    }
  }

  /// Reads a list, a mapping of hosts, or a string with commas or spaces between them, and returns
  /// whether it was understood. The role comes from the key (`masters:`), from each item
  /// (`role: master`) or, failing both, from the host names.
  mutating func readMachines(_ entry: Entry, _ scope: Scope) -> Bool {
    guard var items = readItems(of: entry.value, scope) else { return false }
    if scope.terms.subject == .worker {
      addWorkers(items, at: entry.key.span)
      return true
    }
    if scope.role == .balancers { items = droppingIngress(items) }

    var isGuess = false
    if let roleOfKey = scope.terms.subject {
      // A component such as the scheduler has no machines of its own.
      guard scope.role != nil else { return false }
      for index in items.indices { items[index].roles.append(roleOfKey) }
    } else if !isServerList, !items.contains(where: \.statesRole) {
      // If no name has a role either, all of the machines are assumed to be control-plane nodes.
      let names = items.map { $0.machine.name?.value ?? "" }
      isGuess = names.allSatisfy { RoleWords.roles(inName: $0).isEmpty }
      for (index, name) in names.enumerated() {
        items[index].roles = isGuess ? [.controlPlane] : Self.roles(ofHostNamed: name)
      }
      if !isGuess { result.guesses.append(Located(.rolesFromNames, entry.key.span)) }
    }

    addByRole(items, listedIn: entry, isGuess: isGuess, scope)
    for item in items { readRest(of: item, scope) }
    return true
  }

  /// Whether the file is read as an inventory of servers, not all of which are in the cluster.
  private var isServerList: Bool { facts.input.serverListUse != nil }

  /// Returns the items of a list that may be in the cluster, or `nil` if the list has no items at all.
  private mutating func readItems(of list: DataNode, _ scope: Scope) -> [MachineItem]? {
    let items = MachineItem.items(
      of: list, areServers: isServerList && scope.role != .members, skipping: skipped)
    guard !items.isEmpty else { return nil }

    if scope.terms.subject == nil, RoleWords.listsControlPlane(items.compactMap(\.roleText)) {
      result.hasRoleColumn = true
    }
    return isServerList ? takingServers(from: items, scope) : items
  }

  /// Returns the roles in a name such as `master-1`. Any other host is a worker, except that a
  /// misspelled role yields none, so that it is reported.
  private static func roles(ofHostNamed name: String) -> [Term.Subject] {
    let roles = RoleWords.roles(inName: name)
    guard roles.isEmpty else { return roles }

    let isMisspelled = KeyTerms.words(of: name).contains { RoleWords.nearestRole(to: $0) != nil }
    return isMisspelled ? [] : [.worker]
  }

  /// Records a list of workers. The size of each pool is capped, so that the sum cannot overflow.
  private mutating func addWorkers(_ items: [MachineItem], at span: Span) {
    let count = items.reduce(0) { $0 + min(max(0, $1.count?.number ?? 1), 1_000_000) }
    result.workers = Located(count, span)
    result.namedWorkers += items.map(\.machine)
  }

  /// Adds each item to the list of every role that it has.
  private mutating func addByRole(
    _ items: [MachineItem], listedIn entry: Entry, isGuess: Bool, _ scope: Scope
  ) {
    result.namedWorkers += items.filter(\.isWorker).map(\.machine)

    let includesWitnesses = scope.role == .members
    for role in MachineEdit.List.allCases {
      let itemsWithRole = items.filter {
        $0.lists.contains(role) && (!$0.isWitness || includesWitnesses)
      }
      guard !itemsWithRole.isEmpty else { continue }
      let machines = itemsWithRole.flatMap { self.machines(of: $0, scope) }
      add(machines, as: role, entry, isPart: !scope.domains.isEmpty, isGuess: isGuess)
    }
  }

  /// Returns the load balancers without those that serve applications instead of the API.
  private mutating func droppingIngress(_ items: [MachineItem]) -> [MachineItem] {
    let hasAPIPort = items.contains { $0.ports.contains { $0 > 1024 } }
    func servesIngress(_ item: MachineItem) -> Bool {
      if hasAPIPort, !item.ports.isEmpty { return item.ports.allSatisfy([80, 443].contains) }
      let texts =
        [item.machine.name?.value ?? ""] + item.others.flatMap(\.value.oneOrMore).map(\.value)
      return item.isWorker
        || texts.contains { RoleWords.mentions(["ingress"], in: $0) }
          && !texts.contains { RoleWords.mentions(["api"], in: $0) }
    }
    guard !items.allSatisfy(servesIngress) else { return items }
    for item in items where servesIngress(item) {
      result.inert.append(item.span)
      let name = item.machine.label.map { "load balancer \($0.value)" } ?? "one load balancer"
      result.guesses.append(Located(.ingressOnly(name), item.machine.span))
    }
    return items.filter { !servesIngress($0) }
  }

  /// Reads what an item says besides its place in a list: its flags, or that it is a witness.
  private mutating func readRest(of item: MachineItem, _ scope: Scope) {
    if item.isWitness { result.witnesses += machines(of: item, scope) }
    guard !item.isWorker else { return result.inert.append(item.span) }
    result.problems += item.problems
    guard item.machine.outOfService == nil, !item.lists.isEmpty else { return }
    var inner = scope
    inner.machine = item.count == nil ? item.machine.label?.value ?? "" : ""
    inner.anchor = nil
    if scope.terms.subject == nil, item.roles == [.component(.etcd)] {
      inner.terms = inner.terms + (KeyTerms("etcd") ?? KeyTerms())
    }
    for field in item.others where !MachineRow.doubtfulKeys.contains(field.key.text.inLowercase) {
      visit(field, inner)
    }
  }

  /// Reads a witness, a list of them, their number, or whether there is one.
  mutating func readWitnesses(_ entry: Entry, _ scope: Scope) -> Bool {
    let value = entry.value
    guard scope.machine == nil, scope.role != .balancers else { return false }
    if let number = value.number ?? value.boolean.map({ $0 ? 1 : 0 })
      ?? (value.text == "none" ? 0 : nil)
    {
      result.witnesses += counted(number, value, origin: .count(value), scope.domains)
      return true
    }
    let isOne = value.kind == .scalar || value.entries.contains { KeyTerms($0.key.text) != nil }
    for var item in isOne
      ? [MachineItem(value, named: nil)].compactMap(\.self) : MachineItem.items(of: value)
    {
      item.isWitness = true
      item.roles = [.component(.etcd)]
      readRest(of: item, scope)
    }
    return true
  }

  /// Returns the machine of an item, or all machines of a pool.
  mutating func machines(of item: MachineItem, _ scope: Scope) -> [MachineRow] {
    var machine = item.machine
    machine.domains = scope.domains + machine.domains
    // Unlike a member, a load balancer that is down is as good as gone.
    if item.lists == [.balancers], let (state, text) = machine.status, state == .down {
      machine.outOfService = text.map { _ in "status" }
    }
    if machine.outOfService != nil { machine.evidence.append(item.span) }
    // One managed load balancer is in all of its zones.
    if machine.balancer.kind?.value == .cloud, (item.count?.number ?? 1) == 1,
      let (level, names) = item.spread
    {
      machine.domains.append(
        FailureDomain(level: level, names: names.map(\.value), span: names[0].span))
      machine.evidence += names.map(\.span) + [item.count?.span].compactMap(\.self)
      return [machine]
    }
    guard let count = item.count, let number = count.number else { return [machine] }
    if number == 0 { result.inert.append(item.span) }
    // The name is the pool's.
    machine.evidence += [machine.name?.span, count.span].compactMap(\.self)
    machine.name = nil
    machine.address = nil
    machine.span = count.span
    machine.origins = [.count(count)]
    var machines = counted(number, count, origin: .count(count), []).map { _ in machine }
    if let (level, names) = item.spread {
      result.guesses.append(Located(machines.spread(over: names, level: level), names[0].span))
    }
    return machines
  }

  // MARK: Counts

  /// Returns unnamed machines, or none if the number is out of range.
  mutating func counted(
    _ number: Int, _ node: DataNode, origin: MachineRow.Origin, _ domains: [FailureDomain]
  ) -> [MachineRow] {
    guard (0...MachineLimit.most).contains(number) else {
      result.problems.report("a count must be from 0 to \(MachineLimit.most)", node.span)
      return []
    }
    if number == 0 { result.inert.append(node.span) }
    machineCount += number
    guard machineCount <= 10 * MachineLimit.most else {
      result.problems = [MachineLimit.problem(at: node.span)]
      return []
    }
    return Array(
      repeating: Machine(
        domains: domains, span: node.span, evidence: [node.span], origins: [origin]), count: number)
  }

  mutating func add(
    _ machines: [MachineRow], as role: MachineEdit.List, _ entry: Entry, isPart: Bool,
    isGuess: Bool
  ) {
    let span = entry.value.number == nil ? entry.key.span : entry.value.span
    let list = Description.MachineList(
      role: role, key: entry.key.text, span: span, machines: machines, isPart: isPart,
      isGuess: isGuess)
    if let setting = endpointsSetting(list, entry) {
      result.endpointLists.append((list, setting))
    } else {
      result.lists.append(list)
    }
  }
}
