internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads failure domains, and the machines in each.
extension DescriptionReader {
  /// Reads failure domains: their names, their numbers of machines, or what each one contains.
  mutating func readDomains(_ entry: Entry, level: String, _ scope: Scope) -> Bool {
    let value = entry.value
    guard scope.machine == nil, scope.role != nil || scope.terms.subject == nil else {
      return false
    }
    /// Returns the scope in a domain. Its `body` can name others, as a hypervisor names its rack.
    func inner(_ name: Located<String>, body: DataNode? = nil) -> Scope {
      var place = MachineRow(domains: [FailureDomain(level, name)], span: name.span)
      for field in body.map({ Array($0.entries) }) ?? [] where !field.key.text.hasSuffix("s") {
        guard let key = field.key.located, ServerColumn(heading: key.value) == .domain else {
          continue
        }
        _ = place.read(field.value.oneOrMore, key: key)
      }
      result.places.append((place.domains[0], scope.domains + place.domains.dropFirst()))
      var inner = scope
      inner.domains = (scope.domains + place.domains.reversed()).uniqued(by: \.level)
      return inner
    }
    if value.kind == .scalar || value.texts.count == value.count && value.kind == .sequence {
      let names = value.text.hasSubstring(",") ? value.listedWords : value.oneOrMore
      // `three` in `zones: three` is not a zone name.
      let isPlural = entry.key.text.inLowercase.hasSuffix("s")
      guard value.kind == .sequence || isPlural == (names.count > 1) else { return false }
      // The racks of one site do not apply to the others.
      guard scope.domains.isEmpty else {
        result.places += names.map { (FailureDomain(level, $0), scope.domains) }
        return true
      }
      result.spreads.append(.init(role: scope.role, level: level, names: names, node: value))
      return true
    }
    if value.kind == .sequence {
      for item in value.items {
        guard
          let name = item.located("name")
            ?? item.entries.first(where: { KeyTerms($0.key.text)?.level != nil })?.value
            .located
        else { continue }
        // A failure domain may have no machine of the control plane.
        if item.entries.contains(where: { KeyTerms($0.key.text)?.subject != nil }) {
          result.inert.append(name.span)
        }
        let inner = inner(name, body: item)
        for field in item.entries where field.value.valueSpan != name.span { visit(field, inner) }
      }
      return true
    }
    for field in value.entries {
      guard let name = field.key.located else { continue }
      if let own = KeyTerms(name.value), own.has(.count), name.value.count > 2,
        field.value.number != nil
      {
        continue
      }
      if field.value.kind == .mapping {
        let inner = inner(name, body: field.value)
        descend(field.value, inner)
      } else if let number = field.value.number {
        let domains = inner(name).domains
        let machines = counted(number, field.value, origin: .domainCounts(value), domains)
        add(machines, as: scope.role ?? .nodes, entry, isPart: true, isGuess: scope.role == nil)
      } else if field.value.kind == .sequence || field.value.text.contains(where: \.isNumber) {
        let inner = inner(name)
        _ = readMachines(field, inner)
      }
    }
    return true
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
