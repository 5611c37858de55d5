internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads failure domains, and the machines in each.
extension DescriptionReader {
  /// Reads failure domains: their names, their numbers of machines, or what each one contains.
  /// `level` is their type, such as `zone`. Returns whether the entry was understood.
  mutating func readDomains(_ entry: Entry, level: String, _ scope: Scope) -> Bool {
    // `MachineItem` reads the domains of a single machine.
    guard !scope.isInsideMachine else { return false }
    // `workers: {zones: …}` and `scheduler: {zones: …}` place no control-plane machine.
    guard !scope.isAboutWorkersOrHostedComponent else { return false }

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
    // A plural key needs several names, and a singular key one: `zones: three` names no zone.
    let isPlural = entry.key.text.inLowercase.hasSuffix("s")
    guard value.kind == .sequence || isPlural == (names.count > 1) else { return false }

    if scope.domains.isEmpty {
      // The machines are spread over these domains later.
      result.spreads.append(.init(role: scope.role, level: level, names: names, node: value))
    } else {
      // Inside a site, `racks: [r1, r2]` only records that the site contains these racks.
      result.places += names.map { (domain: FailureDomain(level, $0), outer: scope.domains) }
    }
    return true
  }

  /// Reads one item of `zones: [{name: a, masters: 2}, {zone: b, masters: 1}]`.
  private mutating func readDomain(item: DataNode, level: String, _ scope: Scope) {
    let name =
      item.located("name")
      ?? item.entries.first { KeyTerms($0.key.text)?.domainType != nil }?.value.located
    guard let name else { return }

    // In `{name: c, workers: 5}`, the name is understood although no control-plane machine uses it.
    let hasClusterParts = item.entries.contains { KeyTerms($0.key.text)?.namesClusterPart == true }
    if hasClusterParts { markAsRead(name.span) }

    let domainScope = enterDomain(name, level: level, body: item, from: scope)
    for field in item.entries where field.value.valueSpan != name.span { visit(field, domainScope) }
  }

  /// Reads one field of `zones: {a: {masters: 2}, b: 1, c: [m4, m5]}`.
  private mutating func readDomain(field: Entry, of entry: Entry, level: String, _ scope: Scope) {
    guard let name = field.key.located else { return }
    let value = field.value
    // `count: 3` is not a domain, but `n` and `no`, which also mean "number", may be names.
    let isCountKey = KeyTerms(name.value)?.has(.count) == true && name.value.count > 2
    if isCountKey, value.number != nil { return }

    if value.kind == .mapping {
      let domainScope = enterDomain(name, level: level, body: value, from: scope)
      descend(value, domainScope)
    } else if let number = value.number {
      let domains = enterDomain(name, level: level, from: scope).domains
      let machines = unnamedMachines(number, value, origin: .domainCounts(entry.value), domains)
      add(
        machines, as: scope.role ?? .nodes, entry, coversOneDomain: true,
        isRoleGuessed: scope.role == nil, scope)
    } else if value.kind == .sequence || value.text.contains(where: \.isNumber) {
      let domainScope = enterDomain(name, level: level, from: scope)
      // A string with a digit, such as `m4, m5`, lists hosts too.
      _ = readMachines(field, domainScope)
    }
  }

  /// Records a domain, and returns the scope inside it. Its `body` can name the domains that enclose it,
  /// as in `esx1: {rack: r1}`. A plural key, such as `racks`, lists those that it contains instead.
  private mutating func enterDomain(
    _ name: Located<String>, level: String, body: DataNode? = nil, from scope: Scope
  ) -> Scope {
    let domain = FailureDomain(level, name)
    // A domain states its location with the same keys as a machine, so a temporary row reads them.
    var row = MachineRow(domains: [domain], span: name.span)
    for field in body.entries where !field.key.text.hasSuffix("s") {
      if let key = field.key.located, ServerColumn(heading: key.value) == .domain {
        _ = row.read(field.value.oneOrMore, key: key)
      }
    }
    let innermostFirst = row.domains
    result.places.append(
      (domain: innermostFirst[0], outer: scope.domains + innermostFirst.dropFirst()))

    var domainScope = scope
    domainScope.domains = (scope.domains + innermostFirst.reversed()).uniqued(by: \.level)
    return domainScope
  }

  /// Reads a key such as `room: a` in the section of the load balancers, which it applies to.
  mutating func readBalancerDomain(_ entry: Entry, _ keyTerms: KeyTerms?, _ scope: Scope) -> Bool {
    guard scope.role == .balancers else { return false }
    // A known key must name a failure-domain type: `host` names the load balancer itself.
    if let keyTerms, keyTerms.domainType == nil { return false }

    // A number may be a count.
    let value = entry.value
    let isName = value.isNonEmptyScalar && value.number == nil && value.boolean == nil
    guard isName, let type = DomainType.stated(by: entry.key.text).first, !scope.isIn(.foreign)
    else { return false }

    let isPlaceholder = facts.known(value, entry.key.text) == nil
    guard !isPlaceholder else { return false }
    return readDomains(entry, level: type.name, scope)
  }

  /// Reads `zones: 3`, `masters_per_zone: 2`, or `zone: 1`, which is a name.
  mutating func readDomainCount(
    _ number: Int, _ entry: Entry, _ keyTerms: KeyTerms, level: String, _ scope: Scope
  ) -> Bool {
    guard (1...MachineLimit.most).contains(number), scope.domains.isEmpty,
      !scope.isAboutWorkersOrHostedComponent
    else { return false }

    // `masters_per_zone: 2` counts machines. It is multiplied later, when the zones are known.
    if keyTerms.has(.per), keyTerms.hasOnly(.per, .count, .machines, .domain(level)),
      let role = scope.role
    {
      result.countsPerDomain.append(
        .init(
          role: role, level: level, key: entry.key.text, count: Located(number, entry.value.span)))
      return true
    }

    // `zones: 3` and `zone_count: 3` count failure domains, whereas `zone: 1` names one.
    guard keyTerms.hasOnly(.count, .domain(level)) else { return false }
    let countsDomains = keyTerms.has(.count) || entry.key.text.inLowercase.hasSuffix("s")
    guard countsDomains else { return level == "zone" && readDomains(entry, level: level, scope) }

    // The domains are named a, b, c and so on, or numbered if the letters run out.
    let letters = "abcdefghijklmnopqrstuvwxyz".map(String.init)
    let names = (0..<number).map { index in
      Located(number > letters.count ? "\(level)-\(index + 1)" : letters[index], entry.value.span)
    }
    result.spreads.append(
      .init(role: scope.role, level: level, names: names, node: entry.value, isCounted: true))
    return true
  }

  /// Reads `masters: {dc1: 2, dc2: 1}` or `placement: {a: 2, b: 1}`, whose keys can only be places.
  mutating func readCountsByPlace(_ entry: Entry, _ keyTerms: KeyTerms, _ scope: Scope) -> Bool {
    // A single entry is not a distribution over places.
    guard entry.value.count > 1 else { return false }

    let isPlacement = ["placement", "spread", "distribution", "layout"].contains(
      where: entry.key.text.inLowercase.hasSuffix)
    let isMachinesOfRole = keyTerms.has(.machines) && scope.role != nil
    let namesMachines =
      keyTerms.hasOnly(.machines) && (keyTerms.subject == .controlPlane || isMachinesOfRole)
    guard isPlacement || namesMachines, entry.value.entries.allSatisfy(Self.isCountInPlace) else {
      return false
    }

    // The file does not name the type of these places, so assume zones and report that assumption.
    let firstNewList = result.lists.count
    guard readDomains(entry, level: "zone", scope) else { return false }
    for index in result.lists.indices[firstNewList...] {
      result.lists[index].assumption = .keysAreZones(entry.key.text)
    }
    return true
  }

  /// Returns whether a field is like `dc1: 2`: a small number under a key that has no other meaning, even
  /// as a typo.
  private static func isCountInPlace(_ field: Entry) -> Bool {
    guard let number = field.value.number, (0...9).contains(number) else { return false }
    // A third site is often named after its purpose.
    if KeyTerms(field.key.text)?.hasOnly(.witness) == true { return true }

    return !KeyTerms.isKnown(field.key.text) && !HarmlessKeys.contains(field)
      && KeyTerms.corrected(field.key.text) == nil
  }
}

extension [MachineRow] {
  /// Assigns the failure domains in turn, and returns that assumption.
  mutating func spread(over names: [Located<String>], level: String) -> Assumption {
    for index in indices {
      self[index].domains.append(FailureDomain(level, names[index % names.count]))
    }
    // Keep every name as evidence, so that a zone without a machine is not reported as unread.
    if !isEmpty { self[0].evidence += names.map(\.span) }
    return .evenSpread(level: level, ofNamedMachines: contains { $0.label != nil })
  }
}
