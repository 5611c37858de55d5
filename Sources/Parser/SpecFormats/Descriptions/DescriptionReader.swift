internal import ClusterModel
internal import FormatSupport
package import Syntax

/// Collects the statements of a description. Each value is classified by the words of its key path
/// and by its type. The reader skips whatever it does not understand, and `Remainder` finds it.
package struct DescriptionReader {
  /// A key of a mapping, with its value.
  package typealias Entry = (key: DataNode, value: DataNode)

  /// The context that the enclosing keys give a value.
  struct Scope {
    /// The terms of every key in `path`.
    var pathTerms = KeyTerms()
    /// The key of the enclosing mapping.
    var anchor: Span?
    /// The name of the machine whose fields are being read, or `unnamedMachine`.
    var machine: String?
    var domains: [FailureDomain] = []
    /// The enclosing keys, outermost first.
    var path: [DataNode] = []
    /// The mapping that has the value.
    var mapping: DataNode?

    /// Stands for a pool or a machine without a name, whose flags apply to all machines.
    static let unnamedMachine = ""

    var isInsideMachine: Bool { machine != nil }

    func isIn(_ section: Section) -> Bool { path.contains { Section(key: $0.text) == section } }

    var role: MachineEdit.List? { MachineEdit.List(pathTerms.subject) }

    /// Whether the keys name the workers, or a component that has no machines of its own.
    var isAboutWorkersOrHostedComponent: Bool { role == nil && pathTerms.namesClusterPart }

    func entering(_ keyTerms: KeyTerms, at key: DataNode) -> Scope {
      var scope = self
      scope.pathTerms = pathTerms + keyTerms
      scope.anchor = key.span
      scope.path.append(key)
      return scope
    }
  }

  var result: Description
  let facts: FactReader
  /// The number of machines in all lists, which aliases could otherwise multiply.
  var machineCount = 0
  /// The value of a key with an unknown name that holds the cluster, such as `production`.
  private let wrapper: DataNode?

  /// The locations of the keys that only the spec's reader handles.
  let skipped: Set<Span>

  /// The entries whose keys have an unknown word.
  var unknownEntries: [(entry: Entry, scope: Scope)] = []
  /// The mappings that were not understood as a whole.
  private var sections: [(entry: Entry, scope: Scope)] = []

  /// Reads entries of a document, whose `body` is the document itself or its `spec`.
  static func read(
    _ entries: [Entry], body: DataNode, entering wrapper: DataNode?, skipping skipped: Set<Span>,
    _ facts: FactReader
  ) -> Description {
    var reader = DescriptionReader(
      result: Description(root: body), facts: facts, wrapper: wrapper, skipped: skipped)
    reader.result.entries = entries
    for entry in entries { reader.visit(entry, Scope(mapping: body)) }

    reader.readUnknownKeys()
    for (entry, scope) in reader.sections { reader.readUnambiguousKeys(below: entry, scope) }
    reader.result.marks = facts.takeMarks()
    reader.result.dropEmptyTopologies()

    // k3s and RKE2 call a control-plane node a server.
    for (index, list) in reader.result.lists.enumerated()
    where reader.result.distribution != nil && list.key.inLowercase.hasSubstring("server") {
      reader.result.lists[index].isGuess = false
    }
    return reader.result
  }

  /// Reads an entry, if it is understood.
  mutating func visit(_ entry: Entry, _ outer: Scope) {
    // The key that holds the whole cluster, such as `production`, adds no meaning to those below
    // it.
    if entry.value.span == wrapper?.span {
      return descend(entry.value, Scope(anchor: entry.key.span))
    }

    let keyTerms = KeyTerms(entry.key.text)
    let scope = outer.entering(keyTerms ?? KeyTerms(), at: entry.key)
    guard !shouldSkip(entry, keyTerms, in: outer) else { return }
    if readManagingTool(entry, outer) || readDatastore(entry, outer) { return }

    // These three recognize their own keys, even with words that are not in the vocabulary.
    if readBGP(entry, scope) || readSetting(entry, keyTerms, outer) || readGoal(entry, outer) {
      return noteMentionOfKubernetes(by: entry, scope)
    }

    // `sections` and `unknownEntries` are read later, when the machines are known. A word for
    // backends, such as `target`, may be only a heading, so it is searched like an unknown section.
    if entry.value.kind == .mapping, keyTerms == nil || keyTerms?.has(.backends) == true {
      sections.append((entry, outer))
    }
    if readBalancerDomain(entry, keyTerms, outer) { return }
    guard let keyTerms else { return unknownEntries.append((entry, outer)) }

    // The key may start with a distribution, as in `k3s` or `rke2_servers`.
    if keyTerms.has(.kubernetes) {
      readDistribution(Located(String(entry.key.text.prefix(4)), entry.key.span))
    }
    if readCommand(entry, scope) || readValue(entry, keyTerms, scope) {
      noteMentionOfKubernetes(by: entry, scope)
    }
  }

  /// Records that a scalar or a list was read under a key that names Kubernetes or the API server.
  private mutating func noteMentionOfKubernetes(by entry: Entry, _ scope: Scope) {
    guard entry.value.kind != .mapping else { return }
    if scope.pathTerms.has(.kubernetes) || scope.pathTerms.subject == .component(.apiServer) {
      result.namesKubernetes = true
    }
  }

  private func shouldSkip(_ entry: Entry, _ keyTerms: KeyTerms?, in outer: Scope) -> Bool {
    // An empty collection says nothing, unless its key does: `stacked: {}` or `witnesses: []`.
    let isKeyStatement = keyTerms?.topology != nil || keyTerms?.has(.witness) == true
    let isEmpty = entry.value.kind != .scalar && entry.value.count == 0 && !isKeyStatement
    if entry.key.text.hasPrefix("x-") || isEmpty || skipped.contains(entry.key.span) { return true }

    // Below `workers`, only a key such as `count` or `hosts` matters.
    guard outer.pathTerms.has(.subject(.worker)) else { return false }
    let givesWorkers = keyTerms?.hasOnly(.count, .machines) == true && keyTerms?.subject == nil
    return !givesWorkers
  }

  /// Reads `installer: kubeadm` or `distribution: k3s`.
  private mutating func readManagingTool(_ entry: Entry, _ outer: Scope) -> Bool {
    let key = entry.key.text
    guard Self.isToolKey(key), [nil, .controlPlane].contains(outer.pathTerms.subject),
      let name = entry.value.located
    else { return false }
    return readDistribution(name, acceptsNone: !key.inLowercase.hasPrefix("distr"))
  }

  /// Keeps text that adds nothing to the model from being reported as unread.
  mutating func markAsRead(_ span: Span) { result.inert.append(span) }

  mutating func descend(_ mapping: DataNode, _ scope: Scope) {
    var scope = scope
    scope.mapping = mapping
    for entry in mapping.entries { visit(entry, scope) }
  }

  /// Reads the value of a key whose words are all known, and returns whether it was understood.
  private mutating func readValue(_ entry: Entry, _ keyTerms: KeyTerms, _ scope: Scope) -> Bool {
    let firstValue = entry.value.kind == .sequence ? entry.value.item(0) : entry.value
    if keyTerms.has(.flags) || firstValue?.text.hasPrefix("--") == true {
      return readFlags(entry, scope)
    }

    // `status: {masters: 2}` and `learners: {count: 1}` do not give the size of the cluster.
    guard !keyTerms.has(.state), !keyTerms.has(.learner) else { return false }
    // A DNS zone is not a failure domain, and DNS servers are not nodes.
    let namesMachinesWithoutRole = keyTerms.has(.machines) && scope.role == nil
    if keyTerms.domainType != nil || namesMachinesWithoutRole, scope.isIn(.foreign) { return false }

    if keyTerms.has(.witness) {
      return keyTerms.hasOnly(.witness, .machines, .count, .name, .address)
        && readWitnesses(entry, scope)
    }
    if keyTerms.has(.backends) {
      guard scope.role == .balancers, !scope.isInsideMachine, result.balancer.backends == nil else {
        return false
      }
      result.balancer.backends = Self.backends(in: entry.value)
      return true
    }

    return switch entry.value.kind {
    case .mapping: readMapping(entry, keyTerms, scope)
    case .sequence: readList(entry, keyTerms, scope)
    case .scalar: entry.value.isNonEmptyScalar && readScalar(entry, keyTerms, scope)
    }
  }

  private static func isToolKey(_ key: String) -> Bool {
    ["managedby", "installer", "tool", "distribution", "distro"].contains(
      key.inLowercase.filter(\.isLetter))
  }

  /// Reads the name of the managing tool. `distribution: none` does not rule out an installer.
  @discardableResult
  /// Records the tool that manages the cluster, such as `kubeadm`, and returns whether the text
  /// names one. `none` (the case `.etcd`) and `other` count only with `acceptsNone`:
  /// `installer: none` rules out a tool, but `distribution: none` does not.
  mutating func readDistribution(_ text: Located<String>, acceptsNone: Bool = false) -> Bool {
    guard let tool = ManagingTool(option: text.value),
      acceptsNone || (tool != .etcd && tool.installer.hasRecoveryPage)
    else { return false }
    result.tool = Located(tool, text.span)
    if result.distribution != nil { result.namesKubernetes = true }
    return true
  }

  // MARK: Collections

  /// Reads a mapping as a disabled section, failure domains or hosts, or else entry by entry.
  private mutating func readMapping(_ entry: Entry, _ keyTerms: KeyTerms, _ scope: Scope) -> Bool {
    let isDisabled = entry.value.entries.contains {
      KeyTerms($0.key.text)?.terms == [.enabled] && $0.value.boolean == false
    }
    // `leaderElection: {enabled: false}` sets a flag, and so is read like any other section.
    if isDisabled, !keyTerms.has(.election) { return readDisabledSection(entry, keyTerms, scope) }
    if let level = keyTerms.level { return readDomains(entry, level: level, scope) }

    // The key itself may be a statement, as `external_etcd` and `haproxy` are.
    if keyTerms.topology != nil { _ = readTopology(isOn: true, entry, keyTerms, scope) }
    readBalancerKinds(keyTerms, at: entry.key.span, scope)

    if keyTerms.has(.layout), Self.hasPlacesAsKeys(entry.value) {
      return readDomains(entry, level: "zone", scope)
    }
    if readCountsByPlace(entry, keyTerms, scope) { return true }
    if keyTerms.hasOnly(.machines, .address, .name), !namesOtherThings(entry, keyTerms),
      listsHosts(entry.value, keyTerms, scope)
    {
      return readMachines(entry, scope)
    }
    descend(entry.value, scope)
    return true
  }

  /// Returns whether a mapping has the form `{east: {masters: 2}, west: {masters: 1}}`.
  private static func hasPlacesAsKeys(_ mapping: DataNode) -> Bool {
    guard mapping.count > 1 else { return false }
    return mapping.entries.allSatisfy { key, value in
      if let terms = KeyTerms(key.text), terms.namesClusterPart || terms.hasOnly(.machines) {
        return false
      }
      return value.entries.contains { KeyTerms($0.key.text)?.namesClusterPart == true }
    }
  }

  /// Reads a list of failure domains, components or hosts.
  private mutating func readList(_ entry: Entry, _ keyTerms: KeyTerms, _ scope: Scope) -> Bool {
    if let level = keyTerms.level { return readDomains(entry, level: level, scope) }
    if keyTerms.topology != nil { _ = readTopology(isOn: true, entry, keyTerms, scope) }

    let isGenericKey = scope.pathTerms.subject == nil && keyTerms.hasOnlySubjectsAndFillers
    if isGenericKey, readComponentList(entry, scope) { return true }
    return readHostList(entry, keyTerms, scope)
  }

  /// Reads `components: [{name: kube-scheduler, args: [...]}]` as if each name were a key. Returns whether
  /// any item names a part of the cluster.
  private mutating func readComponentList(_ entry: Entry, _ scope: Scope) -> Bool {
    var hasComponent = false
    for item in entry.value.children {
      guard let name = item.located("name"), let nameTerms = KeyTerms(name.value),
        nameTerms.namesClusterPart
      else { continue }
      hasComponent = true

      if let span = item["name"]?.span { markAsRead(span) }
      let inner = scope.entering(nameTerms, at: entry.key)
      for field in item.entries where field.key.text != "name" { visit(field, inner) }
    }
    return hasComponent
  }

  /// Reads a list, or a comma-separated string, of machines or etcd endpoints.
  mutating func readHostList(_ entry: Entry, _ keyTerms: KeyTerms, _ scope: Scope) -> Bool {
    let mayListHosts = keyTerms.hasOnly { term in
      switch term {
      case .machines, .address, .endpoint, .name, .topology, .layout, .balancer: true
      default: false
      }
    }
    let namesMachines = scope.pathTerms.subject != nil || keyTerms.has(.machines)
    guard mayListHosts, namesMachines, !scope.isInsideMachine, !namesOtherThings(entry, keyTerms)
    else { return false }

    readBalancerKinds(keyTerms, at: entry.key.span, scope)
    return readMachines(entry, scope)
  }

  /// Returns whether a key ends in a noun for something other than machines, as `clients` and `etcd_settings`
  /// do. A key such as `master_config` may still have one mapping for each machine.
  private func namesOtherThings(_ entry: Entry, _ keyTerms: KeyTerms) -> Bool {
    // The last word must be a filler, such as `settings`. `etcd_cluster`, `master_list` and
    // `etcd_ha` end in one too, but do list machines.
    guard keyTerms.hasOnlySubjectsAndFillers,
      let noun = KeyTerms.words(of: entry.key.text).last?.inLowercase,
      KeyTerms(noun)?.terms.allSatisfy({ $0 == .filler }) == true,
      !["cluster", "list", "ha"].contains(noun)
    else { return false }

    let describesEach =
      entry.value.children.allSatisfy { $0.kind == .mapping } && entry.value.kind != .scalar
    return noun.hasPrefix("client") || !describesEach
  }
}

extension KeyTerms {
  /// Whether the key at most names a part of the cluster, as `etcd` and `cluster_config` do.
  var hasOnlySubjectsAndFillers: Bool { hasOnly() }
}

extension DataNode {
  /// The value of an integer, even if it is quoted.
  var number: Int? { kind == .scalar ? int() ?? Int(text) : nil }

  /// Whether the value is null, an empty string or an empty collection.
  var isBlank: Bool { kind == .scalar ? !isNonEmptyScalar : count == 0 }

  /// Whether the value is a word that turns something off, other than a Boolean.
  var saysNone: Bool { ["none", "disabled"].contains(text.inLowercase) }

  /// The parts of a scalar between commas and spaces.
  var listedWords: [Located<String>] {
    let all = mappedText
    return all.bytes.split { $0.isWhitespace || $0 == UInt8(ascii: ",") }.map {
      Located(all.string($0.indices), all.span(of: $0.indices))
    }
  }

  /// The words of a command line.
  var arguments: [MappedText] {
    let text = mappedText
    return text.bytes.split { $0.isWhitespace || $0.isQuote || $0 == .backslash }.map {
      text.slice($0.indices)
    }
  }

  /// The value of a Boolean, even if it is quoted.
  var boolean: Bool? { kind == .scalar ? bool() ?? Bool(text) : nil }
}
