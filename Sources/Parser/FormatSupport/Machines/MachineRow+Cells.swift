package import ClusterModel
package import Syntax

/// Reads where a machine is and whether it is in use. Every kind of list gets these facts from here.
extension MachineRow {
  /// One column, key or variable of a machine, with its value.
  package typealias Cell = (key: Located<String>, value: Located<String>)

  /// The keys that may name a machine's host, but also its disk, its model or its role. They are never read as a host.
  package static let doubtfulKeys = ["node", "device", "server"]

  /// Reads the variables of an inventory's host or the attributes of a Terraform machine.
  package init(
    name: Located<String>?, address: Located<String>? = nil, cells: [Cell], at span: Span
  ) {
    self.init(name: name, address: address, span: span)
    for (key, value) in cells.sorted(by: {
      Self.order(ofKey: $0.key.value) < Self.order(ofKey: $1.key.value)
    })
    where !read([value], key: key) && Self.mayRead(key.value) {
      // keepalived's states are roles.
      if !["master", "backup"].contains(value.value.inLowercase) { unreadKeys.append(key) }
    }
  }

  /// Returns the position at which to read a key: one with two meanings follows those with one.
  package static func order(ofKey key: String) -> Int {
    DomainType.stated(by: key).count > 1 ? 1 : 0
  }

  /// Returns whether a key may give a failure domain or a status.
  package static func mayRead(_ key: String) -> Bool {
    !types(of: key).isEmpty || MachineState.isKey(key) || doubtfulKeys.contains(key.inLowercase)
      || DomainType.suggested(by: key.inLowercase) != nil
  }

  /// Returns the failure-domain types that a key such as `Rack no.` or `topology.kubernetes.io/zone` can state.
  package static func types(of key: String) -> [DomainType] {
    let name = key.hasSubstring("/") ? String(key.fields(at: "/").last ?? "") : key
    var words = KeyTerms.words(of: name).map(\.inLowercase)[...]
    if ["name", "id", "no", "number"].contains(words.last) { words.removeLast() }
    if ["node", "vm", "server", "machine"].contains(words.first) { words.removeFirst() }
    let stated = DomainType.stated(by: name)
    // `host name` is the name of the machine itself.
    return stated.isEmpty && words != ["host"] ? DomainType.stated(by: words.joined()) : stated
  }

  /// Reads a status, a cluster or a failure domain, and returns whether the key gave one.
  package mutating func read(
    _ values: [Located<String>], key: Located<String>, as type: DomainType? = nil
  )
    -> Bool
  {
    guard let value = values.first else { return false }
    if ServerColumn(heading: key.value) == .cluster {
      if !Placeholder.isUnfilled(value.value) { cluster = cluster ?? value }
      evidence.append(value.span)
      return true
    }
    if let state = MachineState(key: key.value, value: value.value) {
      let isFlag = !MachineState.isKey(key.value)
      if state != .inService, status == nil || state == .removed {
        status = (state, value.map { isFlag ? "\(key.value): \($0)" : $0 })
      }
      if state == .removed { outOfService = key }
      if state != .unknown { evidence.append(value.span) }
      return state != .unknown
    }
    let types = type.map { [$0] } ?? Self.types(of: key.value)
    if key.value.inLowercase == "host" {
      // If a machine has no address, a qualified name is one.
      guard name != nil, address != nil || !value.value.hasSubstring(".") else { return false }
      isOwnHost = isSame(as: .init(address: value, span: value.span))
    }
    guard let type = types.first(where: { type in !domains.contains { $0.level == type.name } }),
      let names = Self.names(in: values.map(\.value), of: type)
    else { return false }
    if !names.isEmpty, !isOwnHost || type.name != "host" {
      domains.append(FailureDomain(level: type.name, names: names, span: value.span))
    }
    evidence += values.map(\.span)
    return true
  }

  /// Returns the names of the domains in a cell: none if they are unknown, and `nil` if it has something else.
  private static func names(in texts: [String], of type: DomainType) -> [String]? {
    // As a site or a region, `NA` is North America.
    let known = texts.filter {
      !Placeholder.isUnfilled($0) && ($0.inLowercase != "na" || type.has(.distant))
    }
    guard !known.contains(where: { ["true", "false"].contains($0.inLowercase) }) else { return nil }
    guard type.has(.crossing) else { return known.count > 1 ? nil : known }
    let isRating = known.map(\.inLowercase).contains {
      $0.first?.isNumber == true && $0.hasSuffix("w")
        || ["single", "dual", "redundant"].contains($0)
    }
    // A server on `A+B` has two feeds, and needs only one of them.
    return isRating
      ? nil
      : known.flatMap { $0.split(whereSeparator: "+&,".contains) }.flatMap(feeds).uniqued(
        by: \.inLowercase)
  }

  /// Returns both feeds of `A/B` or `pdu1/pdu2`, and only the PDU of `pdu1/3`, whose number is an outlet.
  private static func feeds(in text: Substring) -> [String] {
    let parts = text.split(separator: "/").map { String($0.trimmed) }.filter {
      !Placeholder.isUnfilled($0)
    }
    if parts.count > 1, parts.last?.allSatisfy(\.isNumber) == true {
      return [parts.dropLast().joined(separator: "/")]
    }
    let areAlike = Set(parts.map { $0.count(where: \.isLetter) }).count < 2
    return areAlike ? parts : Array(parts.prefix(1))
  }

  /// The guess that leaves a retired or planned machine out.
  package var absence: Located<Assumption>? {
    outOfService?.map { key in
      .outOfService(
        machine: label?.value, key: key,
        value: MachineState.isKey(key) ? status?.text.value ?? "" : nil)
    }
  }
}

extension ClusterFragment {
  /// Records which of these machines are down or left out, and the keys that were not read.
  package mutating func addStatus(of machines: [MachineRow]) {
    stated.guesses += machines.compactMap(\.absence).uniqued(by: \.value)
    stated.marks += machines.flatMap(\.unreadKeys).uniqued(by: \.value).map(TextMark.init(unread:))
    for machine in machines.uniqued(by: \.label?.value) {
      guard let (state, text) = machine.status, state == .down, let name = machine.label else {
        continue
      }
      stated.outages =
        (stated.outages ?? []) + [Outage(.node, name.value, .silent, at: text.span)]
    }
  }
}

extension TextMark {
  /// Creates the mark that lists a key under `Not read`, without a warning.
  package init(unread key: Located<String>) {
    self.init(kind: .unreadKey(nil), span: key.span, text: key.value, isInUnitOrManifest: false)
  }
}
