internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

extension ClusterSpecReader {
  /// Reads a component's flags from a mapping or a list of `--flag=value` strings.
  mutating func readFlags(of settings: DataNode, component: Component, machines: FlagSet.Machines) {
    guard let entry = settings.entry("flags") else { return }

    var flags: [Flag] = []
    let style: FlagSet.Style
    if entry.value.kind == .mapping {
      style = .mapping(stringsOnly: false)
      flags = entry.value.entries.map(Self.flag)
    } else if entry.value.kind == .sequence {
      style = .argumentList
      for item in entry.value.items {
        if let flag = argument(item) { flags.append(flag) }
      }
    } else {
      return
    }

    part.add(flags, of: component, style, at: entry.key.span, machines: machines)
    markPlaceholders(in: flags)
  }

  /// Reads an entry of the form `name: value` or `name: [a, b]`.
  private static func flag(_ entry: (key: DataNode, value: DataNode)) -> Flag {
    let name = FlagName.normalize(entry.key.text)
    if let list = Flag(name, listedIn: entry, value: value) { return list }
    return Flag(
      name: name, value: value(entry.value.text),
      nameSpan: entry.key.span,
      valueSpan: entry.value.isNull ? entry.key.span : entry.value.valueSpan,
      entrySpan: entry.key.span.union(entry.value.span))
  }

  /// Returns the value that a flag's text represents. That is the text itself, unless it is a list
  /// with too many items, a withheld secret or an unresolved placeholder.
  private static func value(_ text: String) -> Flag.Value {
    if let limited = FlagListLimit.value(for: text) { return limited }
    if Flag.Value.isWithheld(text) { return .withheld }
    return Placeholder.isUnknown(text)
      ? .unknown("`\(text)` is an unresolved placeholder") : .text(text)
  }

  /// Reads a list item of the form `--name=value` or `--name`.
  private mutating func argument(_ item: DataNode) -> Flag? {
    let text = item.text
    guard text.hasPrefix("--"), text.utf8.count > 2 else {
      facts.report("flags must be written as `--flag=value`, not `\(text.prefix(60))`", item.span)
      return nil
    }

    let start = Int(item.valueSpan.start)
    let name = text.prefix { $0 != "=" }
    let nameSpan = Span(item.span.file, start, start + name.utf8.count)
    let isBare = name.utf8.count == text.utf8.count
    if isBare {
      return Flag(
        name: FlagName.normalize(name), value: .text("true"), nameSpan: nameSpan,
        valueSpan: nameSpan, entrySpan: item.span, isBare: true)
    }

    let valueText = String(text.dropFirst(name.count + 1))
    let valueSpan = Span(item.span.file, Int(nameSpan.end) + 1, Int(item.valueSpan.end))
    return Flag(
      name: FlagName.normalize(name), value: Self.value(valueText), nameSpan: nameSpan,
      valueSpan: valueSpan, entrySpan: item.span, isBare: false)
  }

  /// Marks each unknown flag value as a placeholder, unless it was withheld on purpose.
  private mutating func markPlaceholders(in flags: [Flag]) {
    for flag in flags where flag.value != .withheld {
      guard case .unknown(let text) = flag.value else { continue }
      part.stated.marks.append(
        TextMark(kind: .placeholder, span: flag.valueSpan, text: text, isInUnitOrManifest: false))
    }
  }

  /// Reads `domains: {zone: a, feed: [a1, a2]}`.
  mutating func readDomains(_ node: DataNode?) -> [FailureDomain] {
    guard let node, node.kind == .mapping else { return [] }

    var domains: [FailureDomain] = []
    for (key, value) in node.entries {
      guard checkDomainType(Located(key.text, key.span)) else { continue }
      let names = value.oneOrMore.map(\.value)
      guard !names.isEmpty else { continue }
      domains.append(FailureDomain(level: key.text, names: names, span: value.span, isExact: true))
    }
    return domains
  }

  /// Returns whether the name is a valid failure-domain type, and reports it otherwise. The
  /// built-in failure classes, such as `node` and `machine`, are reserved.
  func checkDomainType(_ level: Located<String>) -> Bool {
    guard FailureClass.names.contains(level.value) else { return true }
    facts.report(
      "`\(level.value)` is a reserved name and cannot be used as a failure-domain type",
      level.span)
    return false
  }

  /// Expands `zones: {a: 2, b: 1}` or `count: 3` into one slot per machine, and returns them with
  /// the span of the setting. `section` is the name of `node` in messages.
  mutating func expandCount(
    in node: DataNode, section: String
  ) -> (slots: [(span: Span, domains: [FailureDomain])], statedAt: Span)? {
    let count = node["count"]
    if let zones = node["zones"], zones.kind == .mapping {
      let slots = expand(zones: zones).map { zone in (span: zone.span, domains: [zone]) }
      if let count { compareCount(count, slots.count, "\(section).zones", zones.span) }
      return (slots, zones.span)
    }

    guard let count, let number = boundedCount(count) else { return nil }
    return (Array(repeating: (span: count.span, domains: []), count: number), count.span)
  }

  /// Returns one zone per machine, in the order written.
  private mutating func expand(zones: DataNode) -> [FailureDomain] {
    let total = zones.entries.compactMap { boundedCount($0.value) }.reduce(0, +)
    if total > ClusterSchema.maxListCount {
      facts.report(
        "the zone counts add up to \(total), which exceeds the limit of "
          + "\(ClusterSchema.maxListCount)",
        zones.span)
    }

    var machineZones: [FailureDomain] = []
    for entry in zones.entries {
      guard let number = boundedCount(entry.value) else { continue }
      let span = entry.key.span.union(entry.value.span)
      for _ in 0..<number where machineZones.count < ClusterSchema.maxListCount {
        machineZones.append(
          FailureDomain(level: "zone", names: [entry.key.text], span: span, isExact: true))
      }
    }
    return machineZones
  }

  /// Returns a number of machines, or `nil` if it is not an integer in the allowed range.
  func boundedCount(_ node: DataNode) -> Int? {
    guard let count = node.int(), (1...ClusterSchema.maxListCount).contains(count) else {
      return nil
    }
    return count
  }

  /// Reports a `count` that differs from the `actual` number of machines under `key`, which is at `span`.
  mutating func compareCount(_ count: DataNode, _ actual: Int, _ key: String, _ span: Span) {
    guard let number = boundedCount(count), number != actual else { return }
    facts.report(
      "count is \(number), but \(key) has \(actual)", count.span,
      related: [.init("\(actual) listed here", span)])
  }

  /// Reports a `count` or `zones` that conflicts with an explicit list. `count: 3` may accompany a
  /// list of three, but `zones` may never accompany one. `key` is the name of `node` in messages.
  mutating func checkCountsMatchList(
    in node: DataNode, _ key: String, beside list: (name: String, count: Int, span: Span)
  ) {
    let name = "\(key).\(list.name)"
    if let count = node["count"] { compareCount(count, list.count, name, list.span) }
    guard let zones = node["zones"] else { return }
    facts.report(
      "\(name) and \(key).zones cannot be used together; remove one", zones.span,
      related: [.init("\(name) is set here", list.span)])
  }

  /// Reports each repeated name. `noun` is the kind of thing that has the names, such as "node".
  mutating func checkUnique(_ names: [Located<String>], _ noun: String) {
    let hasDuplicates = names.map(\.value).uniqued.count < names.count
    guard hasDuplicates else { return }

    var seen: [String: Span] = [:]
    for name in names {
      if let first = seen[name.value] {
        facts.report(
          "duplicate \(noun) name `\(name.value)`", name.span,
          related: [.init("first defined here", first)])
      } else {
        seen[name.value] = name.span
      }
    }
  }

  /// Marks addresses in the ranges reserved for documentation, and reports member URLs with a wrong
  /// scheme.
  mutating func markDocumentationAddresses() {
    let members = part.members + part.overrides.flatMap(\.members)
    let urls = members.flatMap { $0.clientURLs + $0.peerURLs }
    for url in urls { checkScheme(of: url) }

    // Skip the search unless the file has the prefix of a reserved range.
    guard facts.input.contains(oneOf: "192.0.2.", "198.51.100.", "203.0.113.", "2001:") else {
      return
    }

    let placeholders = (endpointAndMachineAddresses + urls).filter { address in
      Placeholder.find(in: address.value).contains { $0.kind == .documentationAddress }
    }
    if placeholders.isEmpty { return }
    part.stated.marks += placeholders.uniqued(by: \.span).map {
      TextMark(kind: .placeholder, span: $0.span, text: $0.value, isInUnitOrManifest: false)
    }
  }

  /// Reports a URL that has a scheme other than HTTP or HTTPS.
  private func checkScheme(of url: Located<String>) {
    guard let scheme = EndpointURL.parse(url.value)?.scheme, scheme != "http", scheme != "https"
    else { return }
    facts.report("`\(url.value.prefix(60))` must start with https:// or http://", url.span)
  }

  /// The endpoint, and every address of the nodes and load balancers.
  private var endpointAndMachineAddresses: [Located<String>] {
    var addresses: [Located<String>] = []
    if let endpoint = part.endpoint { addresses.append(endpoint) }
    addresses += part.nodes.flatMap(\.addresses)
    for balancer in part.balancers {
      if let address = balancer.address { addresses.append(address) }
      if let vip = balancer.vip { addresses.append(vip) }
      for backend in balancer.backends?.value ?? [] { addresses.append(backend.text) }
    }
    return addresses
  }
}

extension DataNode {
  /// Returns the case that the scalar under a key names, if any.
  func choice<Value: RawRepresentable<String>>(_ key: String) -> Located<Value>? {
    located(key).flatMap { text in Value(rawValue: text.value).map { Located($0, text.span) } }
  }
}

extension Flag {
  /// Reads `etcd-servers: [a, b]` as `--etcd-servers=a,b`, or returns `nil` unless the entry has a
  /// list of scalars. `value` converts the joined text. Each item is also kept in `parts`, with its
  /// own location.
  init?(
    _ name: String, listedIn entry: (key: DataNode, value: DataNode), value: (String) -> Value
  ) {
    let parts = entry.value.children.filter(\.isNonEmptyScalar).map { item in
      Flag(
        name: name, value: .text(item.text), nameSpan: entry.key.span, valueSpan: item.valueSpan,
        entrySpan: item.span)
    }
    guard !parts.isEmpty else { return nil }
    self.init(
      name: name, value: value(parts.compactMap(\.text).joined(separator: ",")),
      nameSpan: entry.key.span, valueSpan: entry.value.span,
      entrySpan: entry.key.span.union(entry.value.span), parts: parts)
  }
}
