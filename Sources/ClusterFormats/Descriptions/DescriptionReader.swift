internal import ClusterModel
internal import Syntax

/// Collects the statements of a description. Each value is classified by the words of its key path
/// and by its type. A key with an unknown word is not read, and neither is anything below it.
struct DescriptionReader {
  typealias Entry = (key: DataNode, value: DataNode)

  /// The context that the enclosing keys give a value.
  struct Scope {
    var terms = KeyTerms()
    /// The key of the enclosing mapping.
    var anchor: Span?
    var machine: String?
    var domains: [FailureDomain] = []

    var role: MachineEdit.List? { MachineEdit.List(terms.subject) }

    func entering(_ own: KeyTerms, at key: DataNode) -> Scope {
      var scope = self
      (scope.terms, scope.anchor) = (terms + own, key.span)
      return scope
    }
  }

  var result: Description
  let facts: FactReader
  /// The number of machines in all lists, which aliases could otherwise multiply.
  var machineCount = 0
  /// The value of a key with an unknown name that holds the cluster, such as `production`.
  private let wrapper: DataNode?

  /// The values that the spec's reader handles.
  private let skipped: [DataNode]

  /// Reads a document, whose `body` is the document itself or its `spec`.
  static func read(
    _ root: DataNode, body: DataNode, entering wrapper: DataNode?, skipping skipped: [DataNode],
    _ facts: FactReader
  ) -> Description {
    var reader = DescriptionReader(body, facts, wrapper: wrapper, skipped: skipped)
    for entry in root.entries {
      let isHeader = root["apiVersion"] != nil && ["apiVersion", "kind"].contains(entry.key.text)
      if !isHeader { reader.visit(entry, Scope()) }
    }
    reader.result.marks = facts.takeMarks()
    // In an object whose kind is a control plane, `replicas` needs no subject.
    if root.located("kind").flatMap({ KeyTerms($0.value) })?.subject == .controlPlane {
      reader.result.namesKubernetes = true
      for index in reader.result.lists.indices { reader.result.lists[index].isGuess = false }
    }
    return reader.result
  }

  private init(
    _ body: DataNode, _ facts: FactReader, wrapper: DataNode? = nil, skipped: [DataNode] = []
  ) {
    (result, self.facts) = (Description(root: body), facts)
    (self.wrapper, self.skipped) = (wrapper, skipped)
  }

  /// Reads an entry, or records that it was not read.
  mutating func visit(_ entry: Entry, _ scope: Scope) {
    let (key, value) = (entry.key.text, entry.value)
    if value == wrapper { return descend(value, scope.entering(KeyTerms(), at: entry.key)) }
    // An empty collection says nothing, unless its key does: `stacked: {}`.
    let isEmpty = value.kind != .scalar && value.count == 0 && KeyTerms(key)?.topology == nil
    guard !key.hasPrefix("x-"), !isEmpty, !skipped.contains(value) else { return }
    if !read(entry, as: key, scope) { recordUnread(entry, scope) }
  }

  mutating func descend(_ mapping: DataNode, _ scope: Scope) {
    for entry in mapping.entries { visit(entry, scope) }
  }

  /// Returns whether the entry was understood when its key is spelled as `key`.
  private mutating func read(_ entry: Entry, as key: String, _ outer: Scope) -> Bool {
    let own = KeyTerms(key)
    let scope = outer.entering(own ?? KeyTerms(), at: entry.key)
    var isRead = readSetting(entry, as: key, own, outer)
    if !isRead, let own {
      isRead =
        switch entry.value.kind {
        case _ where own.has(.flags) || entry.value.text.hasPrefix("--"): readFlags(entry, scope)
        case .mapping: readMapping(entry, own, scope)
        case .sequence: readList(entry, own, scope)
        case .scalar: entry.value.isNonEmptyScalar && readScalar(entry, own, scope)
        }
    }
    guard isRead, entry.value.kind != .mapping else { return isRead }
    result.readCount += 1
    if scope.terms.has(.kubernetes) || scope.terms.subject == .component(.apiServer) {
      result.namesKubernetes = true
    }
    return true
  }

  // MARK: Collections

  private mutating func readMapping(_ entry: Entry, _ own: KeyTerms, _ scope: Scope) -> Bool {
    let isDisabled = entry.value.entries.contains {
      KeyTerms($0.key.text)?.terms == [.enabled] && $0.value.boolean == false
    }
    if isDisabled, !own.has(.election) {
      return own.topology != nil && readTopology(false, entry, own, scope)
    }
    if let level = own.level { return readDomains(entry, level: level, scope) }
    if own.topology != nil { _ = readTopology(true, entry, own, scope) }
    if let kind = own.balancerKind, scope.role == .balancers { setBalancerKind(kind, entry.key) }
    // In `placement: {east: {masters: 2}, west: {masters: 1}}`, the keys are places.
    let arePlaces = entry.value.entries.allSatisfy { key, value in
      KeyTerms(key.text)?.subject == nil && KeyTerms(key.text)?.hasOnly(.machines) != true
        && value.entries.contains { KeyTerms($0.key.text)?.subject != nil }
    }
    if own.has(.layout), arePlaces, entry.value.count > 1 {
      return readDomains(entry, level: "zone", scope)
    }
    if own.hasOnly(.machines, .address, .name), listsHosts(entry.value, own, scope) {
      return readMachines(entry, scope)
    }
    descend(entry.value, scope)
    return true
  }

  private mutating func readList(_ entry: Entry, _ own: KeyTerms, _ scope: Scope) -> Bool {
    if let level = own.level { return readDomains(entry, level: level, scope) }
    if own.topology != nil { _ = readTopology(true, entry, own, scope) }
    // A list such as `components: [{name: kube-scheduler, args: [...]}]`.
    let components = entry.value.children.compactMap { item in
      item.located("name").flatMap { KeyTerms($0.value) }.flatMap {
        $0.subject == nil ? nil : (item, $0)
      }
    }
    if scope.terms.subject == nil, own.hasOnly(), !components.isEmpty {
      for (item, name) in components {
        let inner = scope.entering(name, at: entry.key)
        for field in item.entries where field.key.text != "name" { visit(field, inner) }
      }
      return true
    }
    return readHostList(entry, own, scope)
  }

  /// Reads a list, or a comma-separated string, of machines or etcd endpoints.
  private mutating func readHostList(_ entry: Entry, _ own: KeyTerms, _ scope: Scope) -> Bool {
    let isList = own.hasOnly { term in
      switch term {
      case .machines, .address, .endpoint, .name, .topology, .layout, .balancer: true
      default: false
      }
    }
    guard isList, scope.terms.subject != nil || own.has(.machines), scope.machine == nil else {
      return false
    }
    if let kind = own.balancerKind, scope.role == .balancers { setBalancerKind(kind, entry.key) }
    return readMachines(entry, scope)
  }

  // MARK: Scalars

  private mutating func readScalar(_ entry: Entry, _ own: KeyTerms, _ scope: Scope) -> Bool {
    guard scope.machine == nil else { return false }
    if let isOn = entry.value.boolean {
      // The mapping that holds `enabled` has been read with its value.
      return own.terms == [.enabled] || readTopology(isOn, entry, own, scope)
    }
    if let number = entry.value.number, !own.has(.version) {
      return readNumber(number, entry, own, scope)
    }
    guard let text = facts.known(entry.value, entry.key.text) else { return false }
    if own.level != nil, own.hasOnly(.domain("zone")) {
      return readDomains(entry, level: "zone", scope)
    }
    if readWord(text, own, scope) { return true }
    if own.has(.version) || own.terms == [.kubernetes], own.hasOnly(.version),
      [nil, .controlPlane].contains(scope.terms.subject)
    {
      guard KubernetesVersion.parse(text.value)?.major == 1 else { return false }
      result.versions.append(text)
      return true
    }
    if scope.terms.subject == nil, own.hasOnly(.name), !scope.terms.has(.machines),
      own.has(.name) || entry.key.text.inLowercase == "cluster"
    {
      result.names.append(text)
      return true
    }
    // Several words are a list only if they look like hosts.
    let words = text.value.split(whereSeparator: \.isWhitespace)
    if text.value.hasSubstring(",")
      || words.count > 1 && words.allSatisfy({ $0.contains { $0.isNumber || $0 == "." } })
    {
      return readHostList(entry, own, scope)
    }
    return readAddress(text, own, scope)
      || scope.role == .members && HostReference(text).host != nil
        && readHostList(entry, own, scope)
  }

  private mutating func readNumber(_ number: Int, _ entry: Entry, _ own: KeyTerms, _ scope: Scope)
    -> Bool
  {
    let isCount = own.hasOnly { term in
      switch term {
      case .count, .machines, .topology, .balancer: true
      default: false
      }
    }
    guard isCount, own.subject != nil || own.has(.count) || own.has(.machines) else { return false }
    if scope.terms.subject == .worker {
      result.workers = Located(max(0, number), entry.value.span)
      return true
    }
    let isGuess =
      scope.terms.subject == nil && (scope.terms.has(.machines) || scope.domains.isEmpty)
    guard let role = scope.role ?? (isGuess ? .nodes : nil) else { return false }
    if own.topology != nil { _ = readTopology(true, entry, own, scope) }
    if let kind = own.balancerKind, role == .balancers { setBalancerKind(kind, entry.key) }
    let machines = counted(number, entry.value, origin: .count(entry.value), scope.domains)
    add(machines, as: role, entry, isPart: !scope.domains.isEmpty, isGuess: isGuess)
    return true
  }

  /// Reads `external_etcd: true`, `stacked: false` or `etcd_on_masters: true`.
  private mutating func readTopology(_ isOn: Bool, _ entry: Entry, _ own: KeyTerms, _ scope: Scope)
    -> Bool
  {
    let subjects = scope.terms.subjects
    let isAboutEtcd = subjects.last == .component(.etcd)
    let isOnNodes = own.subjects.contains(.controlPlane) && subjects.contains(.component(.etcd))
    let isPlain = entry.key.text.inLowercase.hasSubstring("stacked")
    guard let topology = own.topology ?? (isOnNodes ? .stacked : nil),
      isAboutEtcd || isOnNodes || isPlain
    else { return false }
    let other: EtcdCluster.Topology = topology == .stacked ? .external : .stacked
    result.topologies.append(Located(isOn ? topology : other, entry.key.span))
    return true
  }

  /// Reads a value that is itself a word: a topology, an endpoint policy or a kind of load balancer.
  private mutating func readWord(_ text: Located<String>, _ own: KeyTerms, _ scope: Scope) -> Bool {
    let subject = scope.terms.subject
    if subject == .component(.etcd), own.hasOnly(.endpoint, .machines), own.subject != nil,
      own.terms.count > 1, let policy = EndpointPolicy(rawValue: text.value)
    {
      result.endpointPolicy = Located(policy, text.span)
      return true
    }
    guard own.hasOnly(.layout, .vip, .role, .domain("site")) else { return false }
    let value = KeyTerms.words(of: text.value).compactMap(KeyTerms.init).reduce(KeyTerms(), +)
    let whole = KeyTerms(text.value) ?? value
    if subject == .loadBalancer || own.has(.vip), let kind = whole.balancerKind,
      !text.value.hasSubstring(".")
    {
      result.balancer.kind = Located(kind, text.span)
      return true
    }
    let isAboutEtcd = (scope.terms + whole).subjects.contains(.component(.etcd))
    let word = text.value.inLowercase
    // `internal` and `local` describe many things besides etcd.
    let isOnNodes = word == "internal" || whole.topology == nil && whole.subject == .controlPlane
    let topology = isAboutEtcd && isOnNodes ? .stacked : whole.topology
    guard let topology, !text.value.hasSubstring("."),
      isAboutEtcd
        || [nil, .controlPlane].contains(subject) && EtcdCluster.Topology(rawValue: word) != nil
    else { return false }
    result.topologies.append(Located(topology, text.span))
    return true
  }

  /// Reads the endpoint, the VIP or the address of a load balancer.
  private mutating func readAddress(_ text: Located<String>, _ own: KeyTerms, _ scope: Scope)
    -> Bool
  {
    let isAddress = own.hasOnly { term in
      switch term {
      case .address, .endpoint, .vip, .machines, .name, .balancer: true
      default: false
      }
    }
    guard isAddress, let url = EndpointURL.parse(text.value),
      !url.isNamed || url.host.hasSubstring(".") || !EndpointURL.isBareHost(text.value),
      !url.host.hasSubstring("@"), scope.role != .members, scope.terms.subject != .worker
    else { return false }
    if let kind = own.balancerKind, scope.role == .balancers {
      result.balancer.kind = result.balancer.kind ?? Located(kind, text.span)
    }
    if scope.terms.has(.vip) || result.balancer.kind?.value == .kubeVIP && scope.role == .balancers
    {
      result.balancer.vip = result.balancer.vip ?? Located(url.host, text.span)
    } else if scope.role == .balancers, !own.has(.endpoint) {
      result.balancer.address = result.balancer.address ?? Located(url.host, text.span)
    } else if scope.terms.has(.endpoint) || scope.terms.subject == .component(.apiServer) {
      result.endpoints.append(text)
    } else {
      return false
    }
    return true
  }

  private mutating func setBalancerKind(_ kind: LoadBalancer.Kind, _ key: DataNode) {
    // keepalived usually moves the VIP of another load balancer.
    guard result.balancer.kind == nil || kind != .keepalived else { return }
    result.balancer.kind = Located(kind, key.span)
  }

  // MARK: Unread keys

  /// Only this many unread keys are compared with the vocabulary, which is slow.
  private static let maxSuggestions = 200

  mutating func recordUnread(_ entry: Entry, _ scope: Scope) {
    let nearest = result.unread.count < Self.maxSuggestions ? nearestKey(to: entry, scope) : nil
    result.unread.append(
      TextMark(
        kind: .unreadKey(nearest: nearest), span: entry.key.span,
        text: String(entry.key.text.prefix(60)), isInUnitOrManifest: false))
  }

  /// Returns what an unread entry probably should have been, or `nil` if it looks unrelated.
  private func nearestKey(to entry: Entry, _ scope: Scope) -> String? {
    let key = entry.key.text
    if let corrected = KeyTerms.corrected(key) {
      var trial = DescriptionReader(result.root, FactReader(facts.input, isRunnable: false))
      let isRead = trial.read(entry, as: corrected, scope)
      let found = trial.result
      if isRead,
        !found.lists.isEmpty || !found.topologies.isEmpty || !found.settings.isEmpty
          || !found.spreads.isEmpty || !found.endpointLists.isEmpty
      {
        return corrected
      }
    }
    if key == "requirements" { return "requirements: {survive: [1 machine]}" }
    let words = KeyTerms.words(of: key).map(KeyTerms.init)
    let own = words.compactMap(\.self).reduce(KeyTerms(), +)
    let (all, isKnown) = (scope.terms + own, !words.contains { $0 == nil })
    if let timing = own.timing, all.has(.election) || all.has(.timing(.lease)), !own.has(.machines),
      all.subject != .component(.etcd)
    {
      return "\(timing.flag): \(GoDuration.format(timing.standard))"
    }
    guard let role = MachineEdit.List(all.subject), role != .balancers, scope.machine == nil else {
      return isKnown && key.inLowercase == "topology" ? "topology: stacked" : nil
    }
    if role == .members, isKnown, own.hasOnly(.layout), own.subject != nil || own.has(.layout) {
      return "etcd: stacked"
    }
    // A number of CPUs or snapshots has a count word too, but names no machines.
    let isCount =
      isKnown
      ? own.has(.count) && entry.value.number != nil || own.has(.per)
        || own.subject == .controlPlane && own.hasOnly(.count, .machines)
      : entry.value.number != nil && own.subject != nil && words.count(where: { $0 == nil }) == 1
        && words.last??.hasOnly(.machines) == true
    return isCount ? role == .nodes ? "controlPlaneNodes: 3" : "etcdMembers: 3" : nil
  }
}

extension DataNode {
  /// The value of an integer, even if it is quoted.
  var number: Int? { kind == .scalar ? int() ?? Int(text) : nil }

  /// The value of a Boolean, even if it is quoted.
  var boolean: Bool? { kind == .scalar ? bool() ?? Bool(text) : nil }
}
