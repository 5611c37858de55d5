internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads lists and counts of machines.
extension DescriptionReader {
  /// Returns whether a mapping has host names as its keys, rather than settings.
  func listsHosts(_ mapping: DataNode, _ keyTerms: KeyTerms, _ scope: Scope) -> Bool {
    guard scope.role != nil || keyTerms.has(.machines), !scope.isInsideMachine, mapping.count > 0
    else {
      return false
    }
    return mapping.entries.allSatisfy { Self.isHostEntry($0, under: keyTerms) }
  }

  /// Returns whether an entry is like `m1: 10.0.0.1`, `m1: master`, `m1:` or `alpha: {zone: a}`.
  private static func isHostEntry(_ entry: Entry, under keyTerms: KeyTerms) -> Bool {
    // A known word is a setting, not a host name.
    guard !KeyTerms.isKnown(entry.key.text) else { return false }

    if let text = entry.value.located {
      if HostReference(text).host != nil || RoleWords.roles(in: text.value) != nil { return true }
      // Under a key such as `nodes`, a misspelled role counts too.
      return keyTerms.has(.machines) && RoleWords.nearestRole(to: text.value) != nil
    }

    // A name without a value or with a digit is a host. Any other needs an address, a role,
    // components or a location.
    if entry.value.isNull || entry.key.text.contains(where: \.isNumber) { return true }
    if entry.value.kind == .sequence {
      return ComponentList(roles: entry.value, key: entry.key.text) != nil
    }
    return entry.value.entries.contains { field in
      if ComponentList(field)?.running.isEmpty == false { return true }
      if let terms = KeyTerms(field.key.text), terms.has(.address) || terms.has(.role) {
        return true
      }
      return ServerColumn(heading: field.key.text) == .domain
    }
  }

  /// Reads a list, a mapping of hosts, or a string with commas or spaces between them, and returns
  /// whether it was understood. The role comes from the key (`masters:`), from each item
  /// (`role: master`) or, failing both, from the host names.
  mutating func readMachines(_ entry: Entry, _ scope: Scope) -> Bool {
    guard var items = readItems(of: entry.value, scope) else { return false }
    if scope.pathTerms.isAboutWorkers {
      addWorkers(items, at: entry.key.span)
      return true
    }
    if scope.role == .balancers { items = droppingIngressBalancers(items) }

    var isRoleGuessed = false
    if let roleOfKey = scope.pathTerms.subject {
      // A key such as `scheduler` names a component that runs on the control-plane nodes.
      let hasOwnMachines = scope.role != nil
      guard hasOwnMachines else { return false }
      for index in items.indices { items[index].roles.append(roleOfKey) }
    } else if !isServerList, !items.contains(where: \.statesRole) {
      // A server list is exempt, because its servers may be spares.
      isRoleGuessed = inferRoles(of: &items, listedAt: entry.key.span)
    }

    addByRole(items, listedIn: entry, isRoleGuessed: isRoleGuessed, scope)
    for item in items { readDetails(of: item, scope) }
    return true
  }

  /// Gives each item the roles that its name or its components suggest, and returns whether the
  /// list is only assumed to have the control-plane nodes.
  private mutating func inferRoles(of items: inout [MachineItem], listedAt span: Span) -> Bool {
    let names = items.map { $0.machine.name?.value ?? "" }
    let usesNames = names.contains { !RoleWords.roles(inName: $0).isEmpty }
    if usesNames { result.guesses.append(Located(.rolesFromNames, span)) }

    // Lists that never name the API server are partial, and so do not show which machines are workers.
    let listOfAPIServer = items.flatMap(\.machine.componentLists).first {
      $0.components.contains(.apiServer)
    }
    var isGuess = false
    for (index, name) in names.enumerated() {
      let list = items[index].machine.componentLists.first { $0.key == listOfAPIServer?.key }
      if let list, RoleWords.roles(inName: name).isEmpty {
        items[index].roles = list.impliedRoles
        isGuess = isGuess || listOfAPIServer?.namesKubernetes == false
      } else if usesNames {
        items[index].roles = Self.roles(ofHostNamed: name)
      } else {
        // Nothing suggests a role. This is a control-plane node, unless another list states them.
        items[index].roles = [.controlPlane]
        isGuess = true
      }
    }
    return isGuess && !usesNames
  }

  /// Whether the file is read as an inventory of servers, not all of which are in the cluster.
  private var isServerList: Bool { facts.input.serverListUse != nil }

  /// Returns the items of a list that may be in the cluster, or `nil` if the list has no items at all.
  private mutating func readItems(of list: DataNode, _ scope: Scope) -> [MachineItem]? {
    let items = MachineItem.items(
      of: list, isInServerList: isServerList && scope.role != .members, skipping: skipped)
    guard !items.isEmpty else { return nil }

    // Roles on the items (`nodes: [{role: master}]`) are evidence that the file describes a
    // cluster.
    if scope.pathTerms.subject == nil, RoleWords.listsControlPlane(items.compactMap(\.roleText)) {
      result.hasRoleColumn = true
    }
    return isServerList ? settingAsideServersWithoutRole(from: items, scope) : items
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
    let poolSizes = items.map { min(max(0, $0.poolSize?.number ?? 1), 1_000_000) }
    let count = poolSizes.reduce(0, +)
    result.workers = Located(count, span)
    result.namedWorkers += items.map(\.machine)
  }

  /// Adds each item to the list of every role that it has.
  private mutating func addByRole(
    _ items: [MachineItem], listedIn entry: Entry, isRoleGuessed: Bool, _ scope: Scope
  ) {
    result.namedWorkers += items.filter(\.isWorker).map(\.machine)

    // A witness is recorded separately, and also stays in a list of etcd members.
    let includesWitnesses = scope.role == .members
    for role in MachineEdit.List.allCases {
      let itemsWithRole = items.filter {
        $0.controlPlaneRoles.contains(role) && (!$0.isWitness || includesWitnesses)
      }
      guard !itemsWithRole.isEmpty else { continue }
      let machines = itemsWithRole.flatMap { self.machines(of: $0, scope) }
      add(
        machines, as: role, entry, coversOneDomain: !scope.domains.isEmpty,
        isRoleGuessed: isRoleGuessed, scope)
    }
  }

  /// Returns the load balancers without those that serve applications instead of the API.
  private mutating func droppingIngressBalancers(_ items: [MachineItem]) -> [MachineItem] {
    // If one load balancer has a port such as 6443, those with only 80 and 443 serve applications.
    let hasAPIPort = items.contains { $0.ports.contains { $0 > 1024 } }
    func servesIngress(_ item: MachineItem) -> Bool {
      if hasAPIPort, !item.ports.isEmpty { return item.ports.allSatisfy([80, 443].contains) }
      if item.isWorker { return true }
      let texts =
        [item.machine.name?.value ?? ""] + item.otherFields.flatMap(\.value.oneOrMore).map(\.value)
      return texts.contains { RoleWords.mentions(["ingress"], in: $0) }
        && !texts.contains { RoleWords.mentions(["api"], in: $0) }
    }

    // If there are no others, these load balancers must serve the API too.
    guard !items.allSatisfy(servesIngress) else { return items }
    for item in items where servesIngress(item) {
      markAsRead(item.span)
      let name = item.machine.label.map { "load balancer \($0.value)" } ?? "one load balancer"
      result.guesses.append(Located(.ingressOnly(name), item.machine.span))
    }
    return items.filter { !servesIngress($0) }
  }

  /// Reads what an item says besides its place in a list: its flags, or that it is a witness.
  private mutating func readDetails(of item: MachineItem, _ scope: Scope) {
    if item.isWitness { result.witnesses += machines(of: item, scope) }
    guard !item.isWorker else { return markAsRead(item.span) }
    result.problems += item.problems
    guard item.machine.outOfService == nil, !item.controlPlaneRoles.isEmpty else { return }
    noteComponents(of: item)

    var machineScope = scope
    let name = item.poolSize == nil ? item.machine.label?.value : nil
    machineScope.machine = name ?? Scope.unnamedMachine
    // The flags of a machine are located at their own keys, not at the key of the list.
    machineScope.anchor = nil
    // The flags of an item with `role: etcd` are read as if they were under an `etcd` key.
    if scope.pathTerms.subject == nil, item.roles == [.component(.etcd)],
      let etcd = KeyTerms("etcd")
    {
      machineScope.pathTerms = machineScope.pathTerms + etcd
    }
    // An ambiguous key, such as `device`, stays unread.
    for field in item.otherFields
    where !MachineRow.doubtfulKeys.contains(field.key.text.inLowercase) {
      visit(field, machineScope)
    }
  }

  /// Records what a list of components shows besides their place.
  private mutating func noteComponents(of item: MachineItem) {
    for list in item.machine.componentLists where !list.listsRoles {
      if list.namesKubernetes { result.namesKubernetes = true }
      if list.running == [.etcd], item.controlPlaneRoles == [.members] { markAsRead(list.span) }
    }
  }

  /// Reads a witness, a list of them, their number, or whether there is one.
  mutating func readWitnesses(_ entry: Entry, _ scope: Scope) -> Bool {
    let value = entry.value
    guard !scope.isInsideMachine, scope.role != .balancers else { return false }
    result.hasWitnessKey = true
    if let number = Self.witnessCount(in: value) {
      result.witnesses += unnamedMachines(number, value, origin: .count(value), scope.domains)
      return true
    }

    for var item in Self.witnessItems(in: value) {
      item.isWitness = true
      item.roles = [.component(.etcd)]
      readDetails(of: item, scope)
    }
    return true
  }

  /// Returns the number of witnesses in `2`, `true` or `none`.
  private static func witnessCount(in value: DataNode) -> Int? {
    if let number = value.number { return number }
    if let isOn = value.boolean { return isOn ? 1 : 0 }
    return value.saysNone ? 0 : nil
  }

  /// Returns the single witness in `w1` or `{name: w1, zone: c}`, or else the items of a list.
  private static func witnessItems(in value: DataNode) -> [MachineItem] {
    let isSingle = value.kind == .scalar || value.entries.contains { KeyTerms.isKnown($0.key.text) }
    guard isSingle else { return MachineItem.items(of: value) }
    guard let item = MachineItem(value, named: nil) else { return [] }
    return [item]
  }

  /// Returns the machine of an item, or all machines of a pool.
  mutating func machines(of item: MachineItem, _ scope: Scope) -> [MachineRow] {
    var machine = item.machine
    machine.domains = scope.domains + machine.domains
    // An etcd member that is down still counts toward quorum, but a load balancer is left out.
    // `outOfService` holds the key that gives the reason.
    if item.controlPlaneRoles == [.balancers], let (state, text) = machine.status, state == .down {
      machine.outOfService = Located("status", text.span)
    }
    if machine.outOfService != nil { machine.evidence.append(item.span) }

    // One managed load balancer is in all of its zones.
    if machine.balancer.kind?.value == .cloud, (item.poolSize?.number ?? 1) == 1,
      let (level, names) = item.spread
    {
      machine.domains.append(
        FailureDomain(level: level, names: names.map(\.value), span: names[0].span))
      machine.evidence += names.map(\.span)
      if let poolSize = item.poolSize { machine.evidence.append(poolSize.span) }
      return [machine]
    }
    return expandingPool(item, template: machine)
  }

  /// Returns a copy of `template` for each machine of a pool, or only `template` if the item is not a pool.
  private mutating func expandingPool(_ item: MachineItem, template: MachineRow) -> [MachineRow] {
    var machine = template
    guard let count = item.poolSize, let number = count.number else { return [machine] }
    if number == 0 { markAsRead(item.span) }

    // The machines of a pool are unnamed copies. The name belongs to the pool, and only counts as read.
    if let name = machine.name { machine.evidence.append(name.span) }
    machine.evidence.append(count.span)
    machine.name = nil
    machine.address = nil
    machine.span = count.span
    machine.origins = [.count(count)]

    // `unnamedMachines` applies the limits, and reports a number that exceeds them.
    let allowedCount = unnamedMachines(number, count, origin: .count(count), []).count
    var machines = Array(repeating: machine, count: allowedCount)
    if let (level, names) = item.spread {
      let assumption = machines.spread(over: names, level: level)
      result.guesses.append(Located(assumption, names[0].span))
    }
    return machines
  }

  // MARK: Counts

  /// Returns unnamed machines, or none if the number is out of range.
  mutating func unnamedMachines(
    _ number: Int, _ node: DataNode, origin: MachineRow.Origin, _ domains: [FailureDomain]
  ) -> [MachineRow] {
    guard (0...MachineLimit.most).contains(number) else {
      result.problems.report("a count must be from 0 to \(MachineLimit.most)", node.span)
      return []
    }
    if number == 0 { markAsRead(node.span) }
    // YAML aliases can repeat a valid count many times, so the total has a limit too.
    machineCount += number
    guard machineCount <= 10 * MachineLimit.most else {
      result.problems = [MachineLimit.problem(at: node.span)]
      return []
    }
    return Array(
      repeating: MachineRow(
        domains: domains, span: node.span, evidence: [node.span], origins: [origin]), count: number)
  }

  /// Records a list. One such as `etcd_servers` is kept apart, because it may be `--etcd-servers` instead.
  mutating func add(
    _ machines: [MachineRow], as role: MachineEdit.List, _ entry: Entry, coversOneDomain: Bool,
    isRoleGuessed: Bool,
    _ scope: Scope
  ) {
    // A finding points at the number in `masters: 3`, but at the key of a list.
    let span = entry.value.number == nil ? entry.key.span : entry.value.span
    let list = Description.MachineList(
      role: role, key: entry.key.text, span: span, machines: machines,
      coversOneDomain: coversOneDomain, isGuess: isRoleGuessed,
      isOfAPIServers: role == .nodes && scope.pathTerms.subject == .component(.apiServer))
    if let setting = endpointsSetting(list, entry) {
      result.endpointLists.append((list, setting))
    } else {
      result.lists.append(list)
    }
  }
}
