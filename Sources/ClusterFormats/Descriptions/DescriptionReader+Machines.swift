internal import ClusterModel
internal import Syntax

/// Reads lists of machines, and their failure domains.
extension DescriptionReader {
  private typealias Machine = Description.Machine

  /// The machines that one item stands for, and the roles that it states.
  private struct Item {
    var machine: Machine
    var roles: [Term.Subject] = []
    var statesRole = false
    /// The number of machines, if the item is a pool.
    var count: DataNode?
    var spread: (level: String, names: [Located<String>])?
    var others: [Entry] = []
  }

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
            KeyTerms(field.key.text).map { $0.has(.address) || $0.has(.role) || $0.level != nil }
              == true
          }
      }
      return HostReference(text).host != nil || !Self.roles(in: text.value).isEmpty
    }
  }

  /// Reads a list, a mapping of hosts, or a string with commas or spaces between them.
  mutating func readMachines(_ entry: Entry, _ scope: Scope) -> Bool {
    var items = self.items(of: entry.value)
    guard !items.isEmpty else { return false }
    if scope.terms.subject == .worker {
      let count = items.reduce(0) { $0 + min(max(0, $1.count?.number ?? 1), 1_000_000) }
      result.workers = Located(count, entry.key.span)
      return true
    }
    var isGuess = false
    if let subject = scope.terms.subject {
      guard scope.role != nil else { return false }
      for index in items.indices { items[index].roles.append(subject) }
    } else if !items.contains(where: \.statesRole) {
      let roles = items.map { Self.roles(inName: $0.machine.name?.value ?? "") }
      isGuess = roles.allSatisfy(\.isEmpty)
      for index in items.indices { items[index].roles = isGuess ? [.controlPlane] : roles[index] }
      if !isGuess {
        result.guesses.append(Located("the machines' names show their roles", entry.key.span))
      }
    }
    for role in MachineEdit.List.allCases {
      let own = items.filter { $0.roles.contains { MachineEdit.List($0) == role } }
      guard !own.isEmpty else { continue }
      let machines = own.flatMap { self.machines(of: $0, scope) }
      add(machines, as: role, entry, isPart: !scope.domains.isEmpty, isGuess: isGuess)
    }
    for item in items {
      guard let subject = item.roles.last(where: { MachineEdit.List($0) != nil }) else { continue }
      var inner = scope
      inner.machine = item.machine.label?.value ?? ""
      inner.anchor = nil
      if scope.terms.subject == nil, subject == .component(.etcd), item.roles.count == 1 {
        inner.terms = inner.terms + (KeyTerms("etcd") ?? KeyTerms())
      }
      for field in item.others { visit(field, inner) }
    }
    return true
  }

  private mutating func items(of node: DataNode) -> [Item] {
    switch node.kind {
    case .sequence:
      // An entry such as `- m1: 10.0.0.1` has the name as its key.
      return node.children.compactMap { child in
        let only = child.count == 1 ? child.entries.first { _ in true } : nil
        var item =
          if let only, KeyTerms(only.key.text) == nil {
            self.item(only.value, named: only.key.located)
          } else {
            self.item(child, named: nil)
          }
        item?.machine.origins = [.item(of: node, key: nil, child)]
        return item
      }
    case .mapping:
      return node.entries.compactMap { key, value in
        var item = self.item(value, named: key.located)
        item?.machine.origins = [.item(of: node, key: key, value)]
        return item
      }
    case .scalar:
      let all = node.mappedText
      return all.bytes.split { $0.isWhitespace || $0 == UInt8(ascii: ",") }.map { word in
        let text = Located(all.string(word.indices), all.span(of: word.indices))
        var item = Item(machine: Machine(span: text.span, origins: [.text(node)]))
        Self.identify(&item.machine, by: text)
        return item
      }
    }
  }

  private func item(_ node: DataNode, named name: Located<String>?) -> Item? {
    var item = Item(machine: Machine(span: name?.span ?? node.valueSpan))
    if let name { Self.identify(&item.machine, by: name) }
    if node.kind == .mapping {
      for field in node.entries where !read(field, into: &item) { item.others.append(field) }
      item.machine.span = item.machine.label?.span ?? node.span
    } else if name != nil, case let roles = node.oneOrMore.flatMap({ Self.roles(in: $0.value) }),
      !roles.isEmpty
    {
      (item.roles, item.statesRole) = (roles, true)
    } else if let text = node.located {
      Self.identify(&item.machine, by: text)
    } else if name == nil {
      return nil
    }
    return item
  }

  private static func identify(_ machine: inout Machine, by text: Located<String>) {
    // This is the form of --initial-cluster.
    let parts = text.value.split(separator: "=", maxSplits: 1).map(String.init)
    if parts.count == 2 {
      (machine.name, machine.address) = (Located(parts[0], text.span), Located(parts[1], text.span))
      return
    }
    if HostReference(text).host != nil || machine.name != nil {
      // A client URL says more than an address or a peer URL.
      let isClientURL = !EndpointURL.isBareHost(text.value) && !HostReference(text).isPeerURL
      if machine.address == nil || isClientURL { machine.address = text }
    } else {
      machine.name = text
    }
  }

  /// Reads one field of a machine, and returns whether it was understood.
  private func read(_ field: Entry, into item: inout Item) -> Bool {
    let (key, value) = (field.key.text, field.value)
    // Node labels have a prefix, as in `topology.kubernetes.io/zone`.
    guard let own = KeyTerms(String(key.split(separator: "/").last ?? "")) else { return false }
    if value.kind == .mapping {
      guard own.hasOnly(.layout), own.subject == nil else { return false }
      for inner in value.entries where !read(inner, into: &item) { item.others.append(inner) }
    } else if let isOn = value.boolean {
      if own.has(.learner) {
        item.machine.isLearner = isOn
      } else if own.hasOnly(.machines, .role, .enabled), !own.subjects.isEmpty {
        item.statesRole = true
        if isOn { item.roles += own.subjects }
      } else {
        return false
      }
    } else if let level = own.level {
      let names = value.oneOrMore
      if names.count > 1 {
        item.spread = (level, names)
      } else {
        item.machine.domains += names.map { FailureDomain(level, $0) }
      }
    } else if own.hasOnly(.role, .layout, .machines), own.has(.role) || own.has(.layout) {
      let roles = value.oneOrMore.flatMap { Self.roles(in: $0.value) }
      if value.text.inLowercase == "learner" { item.machine.isLearner = true }
      guard own.has(.role) || !roles.isEmpty else { return false }
      item.roles += roles
      item.statesRole = true
    } else if value.number != nil, own.hasOnly(.count, .machines), !own.hasOnly() {
      item.count = value
    } else if let text = value.located, own.hasOnly(.name, .machines, .address, .endpoint),
      !own.hasOnly()
    {
      if own.has(.name), let earlier = item.machine.name {
        (item.machine.name, item.machine.address) = (text, item.machine.address ?? earlier)
      } else {
        Self.identify(&item.machine, by: text)
      }
    } else {
      return false
    }
    return true
  }

  private mutating func machines(of item: Item, _ scope: Scope) -> [Machine] {
    var machine = item.machine
    machine.domains = scope.domains + machine.domains
    guard let count = item.count, let number = count.number else { return [machine] }
    var machines = counted(number, count, origin: .count(count), machine.domains)
    if let (level, names) = item.spread {
      result.guesses.append(Located(machines.spread(over: names, level: level), names[0].span))
    }
    return machines
  }

  private static func roles(in text: String) -> [Term.Subject] {
    // k3s and RKE2 call a control-plane node a server.
    text.split { $0 == "," || $0 == " " }.flatMap { word in
      word.inLowercase == "server" ? [.controlPlane] : KeyTerms(String(word))?.subjects ?? []
    }
  }

  private static func roles(inName name: String) -> [Term.Subject] {
    KeyTerms.words(of: String(name.prefix { $0 != "." })).flatMap { KeyTerms($0)?.subjects ?? [] }
  }

  // MARK: Counts

  /// Returns unnamed machines, or none if the number is out of range.
  mutating func counted(
    _ number: Int, _ node: DataNode, origin: Description.Origin, _ domains: [FailureDomain]
  ) -> [Description.Machine] {
    guard (0...MachineLimit.most).contains(number) else {
      result.problems.report("a count must be from 0 to \(MachineLimit.most)", node.span)
      return []
    }
    machineCount += number
    guard machineCount <= 10 * MachineLimit.most else {
      result.problems = [MachineLimit.problem(at: node.span)]
      return []
    }
    return Array(
      repeating: Machine(domains: domains, span: node.span, origins: [origin]), count: number)
  }

  mutating func add(
    _ machines: [Description.Machine], as role: MachineEdit.List, _ entry: Entry, isPart: Bool,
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

  // MARK: Failure domains

  /// Reads failure domains: their names, their numbers of machines, or what each one contains.
  mutating func readDomains(_ entry: Entry, level: String, _ scope: Scope) -> Bool {
    let value = entry.value
    guard scope.machine == nil, scope.role != nil || scope.terms.subject == nil else {
      return false
    }
    func inner(_ name: Located<String>) -> Scope {
      var inner = scope
      inner.domains.append(FailureDomain(level, name))
      return inner
    }
    if value.kind == .scalar || value.texts.count == value.count && value.kind == .sequence {
      guard !value.text.hasSubstring(",") else { return false }
      result.spreads.append(.init(role: scope.role, level: level, node: value))
      return true
    }
    if value.kind == .sequence {
      for item in value.items {
        guard
          let name = item.located("name")
            ?? item.entries.first(where: { KeyTerms($0.key.text)?.level != nil })?.value
            .located
        else { return false }
        for field in item.entries where field.value.valueSpan != name.span {
          visit(field, inner(name))
        }
      }
      return true
    }
    for field in value.entries {
      guard let name = field.key.located else { continue }
      if field.value.kind == .mapping {
        descend(field.value, inner(name))
      } else if let number = field.value.number {
        let machines = counted(
          number, field.value, origin: .domainCounts(value), inner(name).domains)
        add(machines, as: scope.role ?? .nodes, entry, isPart: true, isGuess: scope.role == nil)
      } else if !readMachines(field, inner(name)) {
        recordUnread(field, scope)
      }
    }
    return true
  }
}

extension FailureDomain {
  fileprivate init(_ level: String, _ name: Located<String>) {
    self.init(level: level, names: [name.value], span: name.span)
  }
}

extension [Description.Machine] {
  /// Assigns the failure domains in turn, and returns that assumption.
  mutating func spread(over names: [Located<String>], level: String) -> String {
    for index in indices {
      self[index].domains.append(FailureDomain(level, names[index % names.count]))
    }
    return "the machines are spread evenly over the listed \(Words.plural(level))"
  }
}
