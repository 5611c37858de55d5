internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads failure domains, and the machines in each.
extension DescriptionReader {
  /// Reads failure domains: their names, their numbers of machines, or what each one contains.
  /// `level` is their type, such as `zone`. Returns whether the entry was understood.
  mutating func readDomains(_ entry: Entry, level: String, _ scope: Scope) -> Bool {
    // The domains of the workers, for example, do not affect the control plane.
    let appliesToControlPlane = scope.role != nil || scope.terms.subject == nil
    guard scope.machine == nil, appliesToControlPlane else { return false }

    let value = entry.value
    let isListOfNames = value.kind == .sequence && value.texts.count == value.count
    if value.kind == .scalar || isListOfNames { return readDomainNames(entry, level: level, scope) }

    if value.kind == .sequence {
      for item in value.items { readDomain(item: item, level: level, scope) }
    } else {
      for field in value.entries { readDomain(field: field, of: entry, level: level, scope) }
    }
    return true
  }

  /// Reads `zones: [a, b]`, `zones: a, b` or `zone: a`.
  private mutating func readDomainNames(_ entry: Entry, level: String, _ scope: Scope) -> Bool {
    let value = entry.value
    let names = value.text.hasSubstring(",") ? value.listedWords : value.oneOrMore
    // A string must agree with its key in number: `three` in `zones: three` is not a zone name.
    let isPlural = entry.key.text.inLowercase.hasSuffix("s")
    guard value.kind == .sequence || isPlural == (names.count > 1) else { return false }

    if scope.domains.isEmpty {
      result.spreads.append(.init(role: scope.role, level: level, names: names, node: value))
    } else {
      // The racks of one site do not apply to the others.
      result.places += names.map { (FailureDomain(level, $0), scope.domains) }
    }
    return true
  }

  /// Reads one item of `zones: [{name: a, masters: 2}, {zone: b, masters: 1}]`.
  private mutating func readDomain(item: DataNode, level: String, _ scope: Scope) {
    let name =
      item.located("name")
      ?? item.entries.first { KeyTerms($0.key.text)?.level != nil }?.value.located
    guard let name else { return }

    // The name counts as read even if the domain has no machine of the control plane.
    let hasClusterParts = item.entries.contains { KeyTerms($0.key.text)?.subject != nil }
    if hasClusterParts { result.inert.append(name.span) }

    let domainScope = enterDomain(name, level: level, body: item, from: scope)
    for field in item.entries where field.value.valueSpan != name.span { visit(field, domainScope) }
  }

  /// Reads one field of `zones: {a: {masters: 2}, b: 1, c: [m4, m5]}`.
  private mutating func readDomain(field: Entry, of entry: Entry, level: String, _ scope: Scope) {
    guard let name = field.key.located else { return }
    let value = field.value
    // `count: 3` is not a domain, although a short key such as `n` or `no` may be.
    let isCountKey = KeyTerms(name.value)?.has(.count) == true && name.value.count > 2
    if isCountKey, value.number != nil { return }

    if value.kind == .mapping {
      let domainScope = enterDomain(name, level: level, body: value, from: scope)
      descend(value, domainScope)
    } else if let number = value.number {
      let domains = enterDomain(name, level: level, from: scope).domains
      let machines = counted(number, value, origin: .domainCounts(entry.value), domains)
      add(machines, as: scope.role ?? .nodes, entry, isPart: true, isGuess: scope.role == nil)
    } else if value.kind == .sequence || value.text.contains(where: \.isNumber) {
      let domainScope = enterDomain(name, level: level, from: scope)
      _ = readMachines(field, domainScope)
    }
  }

  /// Records a domain, and returns the scope inside it. Its `body` can name the domains that enclose it,
  /// as in `esx1: {rack: r1}`. A plural key, such as `racks`, lists those that it contains instead.
  private mutating func enterDomain(
    _ name: Located<String>, level: String, body: DataNode? = nil, from scope: Scope
  ) -> Scope {
    // A domain states its location with the same keys as a machine.
    var location = MachineRow(domains: [FailureDomain(level, name)], span: name.span)
    for field in body.entries where !field.key.text.hasSuffix("s") {
      if let key = field.key.located, ServerColumn(heading: key.value) == .domain {
        _ = location.read(field.value.oneOrMore, key: key)
      }
    }
    let enclosingDomains = scope.domains + location.domains.dropFirst()
    result.places.append((domain: location.domains[0], outer: enclosingDomains))

    var domainScope = scope
    domainScope.domains = (scope.domains + location.domains.reversed()).uniqued(by: \.level)
    return domainScope
  }

  /// Reads a key such as `room: a` in the section of the load balancers, which it applies to.
  mutating func readBalancerDomain(_ entry: Entry, _ own: KeyTerms?, _ scope: Scope) -> Bool {
    // `host` names the load balancer itself, and a number may be a count.
    guard scope.role == .balancers, own == nil || own?.level != nil,
      entry.value.isNonEmptyScalar, entry.value.number == nil, entry.value.boolean == nil,
      let type = DomainType.stated(by: entry.key.text).first, !scope.isIn(.foreign),
      facts.known(entry.value, entry.key.text) != nil
    else { return false }
    return readDomains(entry, level: type.name, scope)
  }

  /// Reads `zones: 3`, `masters_per_zone: 2`, or `zone: 1`, which is a name.
  mutating func readDomainCount(
    _ number: Int, _ entry: Entry, _ own: KeyTerms, level: String, _ scope: Scope
  ) -> Bool {
    guard (1...MachineLimit.most).contains(number), scope.domains.isEmpty,
      scope.role != nil || scope.terms.subject == nil
    else { return false }
    if own.has(.per), own.hasOnly(.per, .count, .machines, .domain(level)), let role = scope.role {
      result.countsPerDomain.append(
        .init(
          role: role, level: level, key: entry.key.text, count: Located(number, entry.value.span)))
      return true
    }
    guard own.hasOnly(.count, .domain(level)) else { return false }
    guard own.has(.count) || entry.key.text.inLowercase.hasSuffix("s") else {
      return level == "zone" && readDomains(entry, level: level, scope)
    }
    let names = (0..<number).map { index in
      Located(
        number > 26
          ? "\(level)-\(index + 1)" : String(UnicodeScalar(UInt8(ascii: "a") + UInt8(index))),
        entry.value.span)
    }
    result.spreads.append(
      .init(role: scope.role, level: level, names: names, node: entry.value, isCounted: true))
    return true
  }

  /// Reads `masters: {dc1: 2, dc2: 1}` or `placement: {a: 2, b: 1}`, whose keys can only be places.
  mutating func readCountsByPlace(_ entry: Entry, _ own: KeyTerms, _ scope: Scope) -> Bool {
    let isPlacement = ["placement", "spread", "distribution", "layout"].contains(
      where: entry.key.text.inLowercase.hasSuffix)
    guard entry.value.count > 1,
      isPlacement
        || own.hasOnly(.machines)
          && (own.subject == .controlPlane || own.has(.machines) && scope.role != nil),
      entry.value.entries.allSatisfy({ field in
        (0...9).contains(field.value.number ?? -1) && KeyTerms(field.key.text) == nil
          && !HarmlessKeys.contains(field) && KeyTerms.corrected(field.key.text) == nil
      })
    else { return false }
    let first = result.lists.count
    guard readDomains(entry, level: "zone", scope) else { return false }
    for index in result.lists.indices[first...] {
      result.lists[index].assumption = .keysAreZones(entry.key.text)
    }
    return true
  }
}

extension [MachineRow] {
  /// Assigns the failure domains in turn, and returns that assumption.
  mutating func spread(over names: [Located<String>], level: String) -> Assumption {
    for index in indices {
      self[index].domains.append(FailureDomain(level, names[index % names.count]))
    }
    // The failure domains that stay empty are accounted for too.
    if !isEmpty { self[0].evidence += names.map(\.span) }
    return .evenSpread(level: level)
  }
}
