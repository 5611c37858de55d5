internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// One item of a description's list of machines: a machine or a pool, and the roles that it states.
struct MachineItem {
  typealias Entry = DescriptionReader.Entry

  var machine: MachineRow
  /// The whole item, including a name that is its key.
  let span: Span
  var roles: [Term.Subject] = []
  var isWitness = false
  private(set) var statesRole = false
  /// The number of machines, if the item is a pool.
  private(set) var poolSize: DataNode?
  private(set) var spread: (level: String, names: [Located<String>])?
  /// The fields that are not about the machine itself, such as its flags.
  private(set) var otherFields: [Entry] = []
  private(set) var problems: [InputProblem] = []
  var hasUnknownRole = false
  /// The role as it is written.
  private(set) var roleText: String?
  /// In a server list, the kind of device if it is not a server.
  var equipment: String?
  /// In a server list, the cells that say nothing about the control plane.
  var unused: [Entry] = []

  /// The roles that are part of the control plane: node, etcd member or load balancer.
  var controlPlaneRoles: [MachineEdit.List] { roles.compactMap { MachineEdit.List($0) } }

  /// The ports that the item lists.
  var ports: [Int] {
    otherFields.filter { KeyTerms($0.key.text)?.has(.port) == true }.flatMap(\.value.oneOrMore)
      .compactMap { Int($0.value) }
  }

  /// Whether the item certainly runs no part of the control plane.
  var isWorker: Bool {
    !isWitness && !hasUnknownRole && (statesRole || !roles.isEmpty)
      && roles.allSatisfy { $0 == .worker }
  }

  /// Returns one item for each machine in `[m1, {name: m2}]`, `{m1: 10.0.0.1}` or `m1, m2`. Each
  /// machine records where it is written in `origins`, so that a fix can edit it.
  ///
  /// - Parameters:
  ///   - node: The list, mapping or string.
  ///   - isInServerList: Whether the items are rows of a server inventory, whose keys are read as
  ///     column headings.
  ///   - skipped: The locations of keys, such as `runs`, that `ClusterSpecReader` has already read.
  ///     A spec gives its machines as a list, so the other two forms do not need this.
  static func items(
    of node: DataNode, isInServerList: Bool = false, skipping skipped: Set<Span> = []
  )
    -> [MachineItem]
  {
    switch node.kind {
    case .sequence:
      return node.children.compactMap { child in
        // If the only key is not a known word, it is the machine's name: `- m1: 10.0.0.1`, but not
        // `- ip: 10.0.0.1`.
        let namedEntry =
          child.count == 1 ? child.entries.first { !KeyTerms.isKnown($0.key.text) } : nil
        var item = MachineItem(
          namedEntry?.value ?? child, named: namedEntry?.key.located,
          isInServerList: isInServerList,
          skipping: skipped)
        item?.machine.origins = [.item(of: node, key: nil, child)]
        return item
      }
    case .mapping:
      return node.entries.compactMap { key, value in
        var item = MachineItem(value, named: key.located, isInServerList: isInServerList)
        item?.machine.origins = [.item(of: node, key: key, value)]
        return item
      }
    case .scalar: return node.listedWords.map { MachineItem(word: $0, of: node) }
    }
  }

  private init(word: Located<String>, of node: DataNode) {
    machine = .init(span: word.span, origins: [.text(node)])
    span = word.span
    identify(by: word)
  }

  /// Reads a mapping of fields, a role or a host. `name` is the item's key, as in `m1: master`. Returns
  /// `nil` if there is neither a key nor a usable value.
  init?(
    _ node: DataNode, named name: Located<String>?, isInServerList: Bool = false,
    skipping skipped: Set<Span> = []
  ) {
    machine = .init(span: name?.span ?? node.valueSpan)
    span = name?.span.union(node.span) ?? node.span
    if let name { identify(by: name, isName: true) }
    if node.kind == .mapping {
      let fields = isInServerList ? readColumns(of: node) : Array(node.entries)
      readFields(fields.filter { !skipped.contains($0.key.span) }, isInServerList: isInServerList)
      machine.span = machine.label?.span ?? node.span
    } else if name != nil, Self.namesRole(node) {
      readRoles(node)
    } else if let text = node.located {
      identify(by: text)
    } else if name == nil {
      return nil
    }
  }

  // MARK: Names and addresses

  /// Records a text as the machine's name (`m1`) or address (`10.0.0.1`), and reports a malformed
  /// one (`m1 m2`, `10.0.1`). `isName` skips those checks for a text that is certainly a name.
  private mutating func identify(by written: Located<String>, isName: Bool = false) {
    if !isName, !Placeholder.isUnknown(written.value),
      written.value.contains(where: { $0 == " " || $0 == "," })
    {
      return problems.report(
        "this is not one host name or address; list each host as an item of its own",
        written.span)
    }
    let hasTooFewDots = written.value.hasSubstring(".") && written.value.count { $0 == "." } < 3
    if !isName, hasTooFewDots, written.value.allSatisfy({ $0.isNumber || $0 == "." }) {
      return problems.report("this is not a complete IP address", written.span)
    }

    // `e1=https://10.0.0.1:2380`, as in --initial-cluster, has both a name and an address.
    let parts = written.value.split(separator: "=", maxSplits: 1).map(String.init)
    if parts.count == 2, !parts[0].hasSubstring(":") {
      machine.name = Located(parts[0], written.span)
      machine.address = Located(parts[1].withoutCredentials, written.span)
      return
    }

    let reference = HostReference(written)
    let text = reference.text
    let isPlainName = reference.host == nil
    if isPlainName, machine.name == nil {
      machine.name = text
      return
    }
    guard let earlier = machine.address else {
      machine.address = text
      return
    }

    // The machine has two addresses. If they agree, both count as read.
    let isSameHost = machine.isSame(as: .init(address: text, span: text.span))
    if isSameHost { machine.evidence += [earlier.span, text.span] }
    // A client URL says more than an address or a peer URL.
    if !EndpointURL.isBareHost(text.value), !reference.isPeerURL { machine.address = text }
  }

  // MARK: Fields

  /// Reads a machine's fields, and keeps the rest in `otherFields`. The first name and address
  /// usually win, so the fields are read in a fixed order: `name`, private addresses, other
  /// addresses, keys such as `hostname`, then all others.
  private mutating func readFields(_ entries: [Entry], isInServerList: Bool = false) {
    func rank(_ field: Entry) -> (Int, String) {
      let key = field.key.text.inLowercase
      if key == "name" { return (0, key) }

      let isAddress = field.value.located.flatMap { HostReference($0).host } != nil
      let isPrivate = key.hasPrefix("private") || key.hasPrefix("internal")
      if isAddress { return (isPrivate ? 1 : 2, key) }
      if key.hasSuffix("name") { return (3, key) }
      return (4 + MachineRow.order(ofKey: key), key)
    }

    let fields = entries.map { (field: $0, rank: rank($0)) }.sorted { $0.rank < $1.rank }
    for (field, _) in fields {
      let isRead =
        !isDoubtful(field)
        && (readStatusOrDomain(field, isInServerList: isInServerList) || read(field))
      if isRead { continue }

      // Whether a list of software is used depends on the other machines.
      if let list = ComponentList(field) { machine.componentLists.append(list) }
      otherFields.append(field)
    }
  }

  /// Returns whether a field such as `device: /dev/sda` is neither the machine's name nor its address.
  private func isDoubtful(_ field: Entry) -> Bool {
    guard MachineRow.doubtfulKeys.contains(field.key.text.inLowercase) else { return false }
    // If the machine has no name yet, this field may be its name.
    guard machine.name != nil, field.value.boolean == nil, let text = field.value.located else {
      return false
    }
    return IPAddress.parse(text.value) == nil
  }

  /// Reads a field such as `status: retired` or `rack: r1`, and returns whether it was one.
  private mutating func readStatusOrDomain(_ field: Entry, isInServerList: Bool) -> Bool {
    guard let key = field.key.located else { return false }
    // Outside a server list, `host` is the hypervisor only if it is a plain name beside an address:
    // `{ip: 10.0.0.1, host: esx1}`.
    if !isInServerList, key.value.inLowercase == "host" {
      guard machine.address != nil else { return false }
      let isAddress = field.value.located.flatMap { HostReference($0).host } != nil
      if isAddress { return false }
    }
    return machine.read(field.value.oneOrMore, key: key)
  }

  /// Reads one field of a machine, such as `zone: a`, and returns whether it was understood.
  private mutating func read(_ field: Entry) -> Bool {
    guard let keyTerms = Self.terms(ofField: field.key.text) else { return false }
    let value = field.value

    if value.kind == .mapping {
      // A key such as `labels` or `placement` only groups more fields of the machine.
      guard keyTerms.isGenericHeading else { return false }
      readFields(Array(value.entries))
      return true
    }
    if let isOn = value.boolean {
      return readSwitch(Located(isOn, value.span), key: field.key.text, keyTerms)
    }
    if let level = keyTerms.domainType { return readDomains(field, level: level, keyTerms) }
    // `etcd_servers` resembles an address of the machine, but is a flag of its API server.
    if DescriptionReader.isEndpointsFlag(field.key.text) { return false }

    if readBalancerSetting(value, keyTerms) { return true }
    if readRoleOrType(field, keyTerms) { return true }
    if readPoolSize(field, keyTerms) { return true }
    return readNameOrAddress(field, keyTerms)
  }

  /// Returns the terms of a key without the prefix of a node label, as in `topology.kubernetes.io/zone`.
  static func terms(ofField key: String) -> KeyTerms? {
    KeyTerms(String(key.split(separator: "/").last ?? ""))
  }

  /// Reads `zone: a`, or the `zones: [a, b]` that a pool is spread over.
  private mutating func readDomains(_ field: Entry, level: String, _ keyTerms: KeyTerms) -> Bool {
    let names = field.value.oneOrMore
    if names.count > 1 {
      spread = (level, names)
      return true
    }

    // A `dns_zone` is not a failure domain.
    guard !keyTerms.has(.address), let key = field.key.located else { return false }
    return machine.read(names, key: key, as: DomainType(level))
  }

  /// Reads `vip: 10.0.0.10` or `backends: [m1, m2]`.
  private mutating func readBalancerSetting(_ value: DataNode, _ keyTerms: KeyTerms) -> Bool {
    if keyTerms.has(.vip), let text = value.located,
      let url = EndpointURL.parse(text.value.withoutCredentials)
    {
      machine.balancer.add(text, parsed: url, isVIP: true)
      return true
    }

    guard keyTerms.has(.backends) else { return false }
    machine.balancer.backends = DescriptionReader.backends(in: value)
    return true
  }

  /// Reads `role: master` or `type: haproxy`. A type need not be a role: it may be `m5.large`.
  private mutating func readRoleOrType(_ field: Entry, _ keyTerms: KeyTerms) -> Bool {
    let value = field.value
    let isRoleKey = keyTerms.has(.role)
    let isTypeKey = keyTerms.has(.layout)
    // `node_role` qualifies, but `role_name` does not.
    let hasNoOtherMeaning = keyTerms.hasOnly(.role, .layout, .machines)
    guard isRoleKey || isTypeKey, hasNoOtherMeaning else { return false }

    machine.balancer.kinds += value.oneOrMore.flatMap(DescriptionReader.balancerKinds)
    if isRoleKey || Self.namesRole(value) { readRoles(value, key: field.key.text) }
    return true
  }

  /// Reads `count: 3` or `nodes: 3`, which makes the item a pool.
  private mutating func readPoolSize(_ field: Entry, _ keyTerms: KeyTerms) -> Bool {
    if field.value.number != nil, keyTerms.isMachineCount {
      poolSize = field.value
      return true
    }

    guard ["count", "replicas"].contains(field.key.text) else { return false }
    problems.report("`\(field.key.text)` must be an integer", field.value.span)
    return true
  }

  /// Reads `name: m1`, `host: m1.example.com` or `ip: 10.0.0.1`.
  private mutating func readNameOrAddress(_ field: Entry, _ keyTerms: KeyTerms) -> Bool {
    guard let text = field.value.located,
      keyTerms.consists(of: .name, .machines, .address, .endpoint)
    else { return false }

    // A `name` field takes precedence over the key of the item.
    if field.key.text.inLowercase == "name", let earlierName = machine.name {
      machine.name = text.withoutCredentials
      machine.evidence.append(earlierName.span)
    } else {
      identify(by: text, isName: keyTerms.has(.name))
    }
    return true
  }

  /// Reads a switch such as `learner: true`, `witness: true` or `etcd: false`.
  private mutating func readSwitch(_ isOn: Located<Bool>, key: String, _ keyTerms: KeyTerms) -> Bool
  {
    if keyTerms.has(.learner) {
      machine.isLearner = isOn
    } else if keyTerms.has(.voting) || key.inLowercase.hasSuffix("voter") {
      machine.isLearner = isOn.map { votes in !votes }
    } else if keyTerms.has(.witness) {
      isWitness = isOn.value
      machine.evidence.append(isOn.span)
    } else if keyTerms.hasOnly(.machines, .role, .enabled), !keyTerms.subjects.isEmpty {
      // The key is a role, as in `master: true` or `runs_etcd: false`.
      statesRole = true
      if isOn.value {
        roles += keyTerms.subjects
        machine.evidence.append(isOn.span)
      } else if keyTerms.subject == .component(.etcd) {
        machine.lacksEtcd = isOn.span
      } else if keyTerms.subject == .worker {
        // `worker: false` changes nothing, but counts as read.
        machine.evidence.append(isOn.span)
      }
    } else {
      return false
    }
    return true
  }

  // MARK: Roles

  /// Returns whether a value or one of its items is a role, even a misspelled one.
  private static func namesRole(_ node: DataNode) -> Bool {
    node.oneOrMore.contains {
      RoleWords.roles(in: $0.value) != nil || RoleWords.nearestRole(to: $0.value) != nil
    }
  }

  /// Reads `master`, `master, etcd` or `[master, etcd]`, and reports a misspelled role.
  mutating func readRoles(_ node: DataNode, key: String = "role") {
    statesRole = true
    if let list = ComponentList(roles: node, key: key) { machine.componentLists.append(list) }
    roleText = roleText ?? node.oneOrMore.map(\.value).joined(separator: ", ")
    for text in node.oneOrMore {
      let words = text.value.split { $0 == "," || $0 == " " }.map(String.init)
      let terms = words.compactMap { KeyTerms($0) }.reduce(KeyTerms(), +)
      if terms.has(.witness) { isWitness = true }
      if terms.has(.learner) { machine.isLearner = Located(true, text.span) }

      if let knownRoles = RoleWords.roles(in: text.value) {
        roles += knownRoles
        machine.evidence.append(text.span)
        continue
      }

      // The text as a whole is not a role, but some of its words may be.
      roles += words.flatMap { RoleWords.roles(in: $0) ?? [] }
      if Self.otherServices.contains(text.value.inLowercase) {
        machine.evidence.append(text.span)
        // Beside a cluster role, as in `[master, nfs]`, a service is not an unknown role.
        if node.oneOrMore.contains(where: { RoleWords.roles(in: $0.value) != nil }) { continue }
      }
      hasUnknownRole = true
      // The rest of the cell may be a note, so only the misspelled word is printed.
      if let word = words.first(where: { RoleWords.nearestRole(to: $0) != nil }),
        let meant = RoleWords.nearestRole(to: word)
      {
        problems.report("unknown role `\(word)`; did you mean `\(meant)`?", text.span)
      }
    }
  }

  /// Services that a machine may run besides its role in the cluster, or instead of one.
  private static let otherServices: Set = [
    "nfs", "nas", "ceph", "minio", "backup", "db", "database", "postgres", "postgresql", "mysql",
    "mongodb", "redis", "dns", "ntp", "logging", "harbor", "jenkins",
  ]
}

extension KeyTerms {
  /// Returns whether there is at least one of these terms, and no other apart from subjects and fillers.
  fileprivate func consists(of allowed: Term...) -> Bool {
    hasOnly(allowed.contains) && allowed.contains(where: has)
  }

  /// Whether the key is one such as `count`, `nodes` or `node_count`.
  fileprivate var isMachineCount: Bool { consists(of: .count, .machines) }
}
