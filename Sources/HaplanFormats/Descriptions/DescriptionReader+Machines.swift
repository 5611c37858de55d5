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

  /// Reads a list, a mapping of hosts, or a string with commas or spaces between them.
  mutating func readMachines(_ entry: Entry, _ scope: Scope) -> Bool {
    let isServerList = facts.input.serverListUse != nil
    let areServers = isServerList && scope.terms.subject == nil
    var items = MachineItem.items(
      of: entry.value, areServers: isServerList && scope.role != .members, skipping: skipped)
    guard !items.isEmpty else { return false }
    if scope.terms.subject == nil, RoleWords.listsControlPlane(items.compactMap(\.roleText)) {
      result.hasRoleColumn = true
    }
    if isServerList { items = takingServers(from: items, canBeUnassigned: areServers, scope) }
    if scope.terms.subject == .worker {
      let count = items.reduce(0) { $0 + min(max(0, $1.count?.number ?? 1), 1_000_000) }
      result.workers = Located(count, entry.key.span)
      result.namedWorkers += items.map(\.machine)
      return true
    }
    if scope.role == .balancers { items = droppingIngress(items) }
    var isGuess = false
    if let subject = scope.terms.subject {
      guard scope.role != nil else { return false }
      for index in items.indices { items[index].roles.append(subject) }
    } else if !areServers, !items.contains(where: \.statesRole) {
      let names = items.map { $0.machine.name?.value ?? "" }
      isGuess = names.allSatisfy { RoleWords.roles(inName: $0).isEmpty }
      for (index, name) in names.enumerated() {
        let roles = isGuess ? [.controlPlane] : RoleWords.roles(inName: name)
        // A name that is almost a role gets none, so that it is reported.
        items[index].roles =
          roles.isEmpty
            && !KeyTerms.words(of: name).contains { RoleWords.nearestRole(to: $0) != nil }
          ? [.worker] : roles
      }
      if !isGuess {
        result.guesses.append(Located(.rolesFromNames, entry.key.span))
      }
    }
    result.namedWorkers += items.filter(\.isWorker).map(\.machine)
    for role in MachineEdit.List.allCases {
      let own = items.filter {
        $0.lists.contains(role) && (!$0.isWitness || scope.role == .members)
      }
      guard !own.isEmpty else { continue }
      let machines = own.flatMap { self.machines(of: $0, scope) }
      add(machines, as: role, entry, isPart: !scope.domains.isEmpty, isGuess: isGuess)
    }
    for item in items { readRest(of: item, scope) }
    return true
  }

  /// Records the servers that can take any role and those that are ruled out, and returns the others.
  private mutating func takingServers(
    from items: [MachineItem], canBeUnassigned: Bool, _ scope: Scope
  ) -> [MachineItem] {
    func isGeneric(_ item: MachineItem) -> Bool {
      item.roles.count < 2 && item.roleText.map(RoleWords.isGeneric) == true
    }
    // `check` keeps a machine with a status, to say that it is down or left out.
    let isPlan = facts.input.serverListUse == .plan
    func exclusion(_ item: MachineItem) -> String? {
      item.equipment ?? (isPlan ? item.machine.status?.text.value : nil)
    }
    let usable = items.filter { exclusion($0) == nil }
    let specific = usable.filter { !isGeneric($0) && !$0.hasUnknownRole }
    let hasRoles = specific.contains { !$0.lists.isEmpty || $0.roleText?.inLowercase == "agent" }
    // A server is a control-plane node only beside other roles, and if no row has a better word for that.
    let hasNodes = specific.contains { $0.lists.contains(.nodes) }
    let hasFreeServers = usable.contains { !$0.statesRole || isGeneric($0) }
    let counted = usable.filter {
      isPlan ? !$0.isWorker || isGeneric($0) && !hasRoles : !$0.lists.isEmpty
    }
    if scope.terms.subject != .worker, counted.count > MachineLimit.most {
      result.excess = MachineLimit.problem(at: counted[MachineLimit.most].machine.span)
    } else if items.count > HostList.maxHosts {
      result.excess = InputProblem(
        "the number of servers exceeds the limit of \(HostList.maxHosts)",
        items[HostList.maxHosts].machine.span)
    }
    guard result.excess == nil else {
      result.problems += [result.excess].compactMap(\.self)
      return []
    }
    result.unusedColumns = (result.unusedColumns + items.flatMap(\.unused)).uniqued(by: \.key.text)
    if canBeUnassigned {
      result.rows += items.filter { $0.count == nil }.map { ($0.machine, exclusion($0) == nil) }
    }
    var ignored: [Located<String>] = []
    let kept = items.filter { item in
      let hasOtherRole = item.hasUnknownRole && item.problems.isEmpty && item.lists.isEmpty
      let isFree =
        !item.statesRole || isGeneric(item) && (!hasRoles || hasNodes && !item.isWorker)
        || !hasRoles && !hasFreeServers && hasOtherRole
      if let reason = exclusion(item)
        ?? (hasOtherRole && !isFree && canBeUnassigned ? item.roleText : nil)
      {
        result.excluded.append((item.machine.label?.value ?? "an unnamed row", reason))
      } else if canBeUnassigned, isFree, !item.isWitness, item.count == nil {
        result.problems += item.problems
        if item.machine.label != nil { result.unassigned += machines(of: item, scope) }
        if isPlan { return false }
      } else {
        return true
      }
      result.inert += [item.span] + item.machine.domains.map(\.span)
      if item.equipment == nil, let name = item.machine.label { ignored.append(name) }
      return false
    }
    if !isPlan, let first = ignored.first {
      result.guesses.append(Located(.noRole(machines: ignored.map(\.value)), first.span))
    }
    return kept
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

  private mutating func machines(of item: MachineItem, _ scope: Scope) -> [Machine] {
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
