internal import ClusterModel
internal import Syntax

/// The hosts in an installer's config, and the nodes and etcd members that they imply.
struct HostList {
  /// The maximum number of hosts per document.
  static let maxHosts = 10_000
  /// The maximum number of control-plane and etcd hosts, the same as in other formats.
  static let maxControlPlaneHosts = 1000

  /// The name of the field that lists the hosts, for messages.
  let field: String
  private(set) var entries: [HostEntry] = []
  /// The listed machines with their status, including those that are left out of `entries`.
  var rows: [Description.Machine] = []
  private var controlPlaneCount = 0
  /// The first host beyond the limit.
  private var firstHostOverLimit: Span?

  init(field: String) { self.field = field }

  mutating func append(_ entry: HostEntry) {
    if entry.isControlPlane || entry.isEtcd { controlPlaneCount += 1 }
    guard entries.count < Self.maxHosts, controlPlaneCount <= Self.maxControlPlaneHosts else {
      firstHostOverLimit = firstHostOverLimit ?? entry.place
      return
    }
    entries.append(entry)
  }

  /// Adds a number of similar machines. Returns false if the number is unknown or out of range.
  mutating func add(
    _ quantity: Located<Int>?, named name: String, _ settle: (inout HostEntry) -> Void
  ) -> Bool {
    guard let quantity, (0...Self.maxHosts).contains(quantity.value) else { return false }
    for number in 0..<quantity.value {
      var entry = HostEntry(place: quantity.span)
      entry.label = Located("\(name)-\(number + 1)", quantity.span)
      settle(&entry)
      append(entry)
    }
    return true
  }

  /// Records the control-plane nodes and the number of workers. `statedAt` is the span of the list,
  /// or `nil` if the list may be incomplete.
  func addNodes(to part: inout ClusterFragment, facts: FactReader, statedAt: Span?) {
    if let firstHostOverLimit {
      facts.report(
        "\(field) has more than \(Self.maxControlPlaneHosts) control-plane hosts, or more than "
          + "\(Self.maxHosts) hosts in total", firstHostOverLimit)
    }
    let statedAt = firstHostOverLimit == nil ? statedAt : nil
    var names: Set<String> = []
    for (index, entry) in entries.enumerated() where entry.isControlPlane {
      let fact = node(entry, index)
      if names.insert(fact.name).inserted { part.nodes.append(fact) }
    }
    part.nodesStatedAt = part.nodes.isEmpty ? nil : statedAt
    let workers = entries.filter { $0.isWorker && !$0.isControlPlane }.count
    if let statedAt { part.stated.workers = Located(workers, statedAt) }
    for (index, entry) in entries.enumerated()
    where entry.isWorker && !entry.isControlPlane && !entry.isEtcd {
      part.stated.workerNames.insert(node(entry, index).name)
    }
    part.stated.levels = ["region", "zone"]
    part.stated.hosts += entries.map { entry in
      var fact = HostFact(list: field, span: entry.place)
      fact.name = entry.name
      fact.addresses = entry.exclusiveAddresses
      return fact
    }
  }

  /// Records an etcd member on each host with that role, and the resulting topology.
  func addMembers(to part: inout ClusterFragment, statedAt: Span?) {
    var names: Set<String> = []
    var isStacked = true
    for (index, entry) in entries.enumerated() where entry.isEtcd {
      let host = node(entry, index)
      guard names.insert(host.name).inserted else { continue }
      let name = Located(host.name, host.span)
      part.members.append(MemberFact(name: name, node: name, at: host.span))
      if !entry.isControlPlane {
        isStacked = false
        part.etcdHosts.append(host)
      }
    }
    guard let statedAt, !part.members.isEmpty else { return }
    part.memberList = .complete(statedAt)
    if part.nodesStatedAt != nil {
      part.topology = Located(isStacked ? .stacked : .external, statedAt)
    }
  }

  private func node(_ entry: HostEntry, _ index: Int) -> NodeFact {
    let name =
      entry.name ?? entry.label ?? entry.addresses.first
      ?? Located("host-\(index + 1)", entry.place)
    var fact = NodeFact(name: name.value, span: name.span)
    fact.address = entry.addresses.first
    fact.otherAddresses = Array(entry.addresses.dropFirst())
    fact.domains = entry.domains
    fact.hasPlaceholderName = entry.name == nil && entry.addresses.isEmpty
    return fact
  }
}

/// One host in an installer's list.
struct HostEntry {
  /// The name that the document gives it.
  var name: Located<String>?
  /// The host's non-loopback addresses, in order of preference.
  var addresses: [Located<String>] = []
  /// The addresses that must be unique to this host. Excludes any that hosts share by using
  /// different ports.
  var exclusiveAddresses: [Located<String>] = []
  /// The display name for a host that has no name of its own.
  var label: Located<String>?
  var isControlPlane = false
  var isEtcd = false
  var isWorker = false
  var domains: [FailureDomain] = []
  /// The span of the entry.
  var place: Span

  init(place: Span) { self.place = place }

  /// Adds an address, unless it is loopback, unspecified or already listed.
  mutating func add(address: Located<String>?, isOwn: Bool = true) {
    guard let address, Self.isSpecific(address.value) else { return }
    guard !addresses.contains(where: { $0.value == address.value }) else { return }
    addresses.append(address)
    if isOwn { exclusiveAddresses.append(address) }
  }

  /// Returns whether a host identifies one machine, that is, it is neither loopback nor
  /// unspecified.
  static func isSpecific(_ host: String) -> Bool {
    guard let address = IPAddress.parse(host) else { return host.inLowercase != "localhost" }
    return !address.isLoopback && !address.isUnspecified
  }

  /// Returns the zone and region in node labels: a mapping, or `key=value` strings in a list or
  /// separated by commas.
  static func domains(_ labels: DataNode?) -> [FailureDomain] {
    guard let labels else { return [] }
    guard labels.kind == .mapping else {
      return domains(
        labels.kind == .sequence ? labels.texts : [Located(labels.text, labels.valueSpan)])
    }
    let own = labels.entries.filter { $0.key.text.hasPrefix(FailureDomain.labelPrefix) }.compactMap
    { key, value in
      value.located?.map { "\(key.text)=\($0)" }
    }
    return domains(own)
      + NodeRecord.levels.compactMap { level, keys in
        guard let value = keys.compactMap({ labels.located($0) }).first,
          !Placeholder.isUnknown(value.value)
        else { return nil }
        return FailureDomain(level: level, names: [value.value], span: value.span)
      }
  }

  /// Returns the zone and region in labels of the form that `--node-labels` takes.
  static func domains(_ labels: [Located<String>]) -> [FailureDomain] {
    guard let first = labels.first else { return [] }
    var record = NodeRecord(name: first)
    for text in labels {
      for label in text.value.split(separator: ",") where !Placeholder.isUnknown(String(label)) {
        record.read(label: text.map { _ in String(label) })
      }
    }
    return record.domains
  }
}
