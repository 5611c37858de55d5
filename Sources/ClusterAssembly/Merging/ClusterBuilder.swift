internal import ClusterModel
internal import Syntax

/// The intermediate state while documents are merged into a `Cluster`.
struct ClusterBuilder {
  let documents: [Document]
  var flagSets: [FlagSet] = []
  var nodes: [Node] = [] {
    didSet { knownHosts = nil }
  }
  private var knownHosts: HostTable?
  /// The node name for each machine whose directory has a different name.
  var machineNames: [String: String] = [:]
  /// The facts about each control-plane node, keyed by name.
  var nodeFacts: [String: NodeFact] = [:]
  var machineGroups: [MachineGroup] = []
  /// The evidence for the number of control-plane nodes, and its location.
  var number: (basis: Basis, place: Span?) = (.unknown, nil)
  /// The number of control-plane nodes that the files show, if none of them states it.
  var seenNodeCount: Int?
  /// The names of the nodes that have no files, because they were inferred or assumed.
  var nodesWithoutFiles: Set<String> = []
  /// The only node whose config was found, and the nodes that a count added and that share its config.
  var assumedCopies: (found: Int, added: [Int])?
  /// The machines that only stand for config that is written for any node.
  let standIns: Set<String>
  var conflicts: [Conflict]
  var missingFacts: [MissingFact]
  /// The guesses that merging adds to those of the documents.
  var guesses: [Located<Assumption>]

  /// The servers that are not in the same cluster as the others.
  var separate: [SeparateServer] = []

  /// Whether default assumptions replace the missing facts.
  let isInferred: Bool
  let file: (FileID) -> SourceFile?

  init(documents: [Document], isInferred: Bool, file: @escaping @Sendable (FileID) -> SourceFile?) {
    let (documents, guesses) = DomainNames.resolve(
      in: documents.withEtcdAnswersCompared.joinedByNode.withListedMembers.withServerTablesSettled)
    self.guesses = guesses
    self.documents = documents
    self.isInferred = isInferred
    self.file = file
    conflicts = documents.flatMap { $0.part.conflicts }
    missingFacts = documents.flatMap { document in
      document.missingFacts.filter { !documents.haveFile(requestedBy: $0, of: document) }
    }
    standIns = documents.standInMachines
  }

  /// Determines the nodes and their flags, which all later steps depend on.
  mutating func resolveMachines(assuming machines: AssumedMachines?) {
    gatherMachineGroups()
    gatherNodes()
    separate = separateServers() + serversWithOtherTokens
    completeNodes(assuming: machines)
    noteDeclaredCount()
    gatherFlagSets()
    adoptBackendZones()
    noteNodeConflicts()
    noteFlagConflicts()
  }

  /// Merges the facts that pass from the documents to the cluster directly.
  mutating func statedFacts() -> StatedFacts {
    var facts = StatedFacts()
    facts.profile = resolveValue("profile", { $0.part.stated.profile }) { $0?.rawValue ?? "auto" }
    facts.workers = strongest { $0.part.stated.workers }
    facts.provisionedNodes = documents.compactMap(\.provisionedCount).min()
    facts.managedProvider = strongest { $0.part.stated.managedProvider }
    facts.otherDatastore = resolveValue("datastore", { $0.part.stated.otherDatastore }) { $0 }
    facts.distribution = strongest { $0.part.stated.distribution }
    facts.fencing = strongest { $0.part.stated.fencing }
    facts.balancersStatedAt = balancersStatedAt
    facts.installer = strongest { $0.part.stated.installer }
    facts.management = management
    facts.setups = machineSetups
    facts.nodeLabels = nodeLabels
    facts.levels = declaredLevels
    facts.requirements = resolveRequirements()
    facts.assumptions = strongest { $0.part.stated.assumptions }
    facts.kubeletPath = kubeletPathFromConfigs() ?? strongest { $0.part.stated.kubeletPath }
    for document in documents { facts.append(listsOf: document.part.stated) }
    facts.guesses += guesses
    if !facts.workerNames.isEmpty { facts.workerNames.subtract(nodes.map(\.name)) }
    facts.leader = strongest { $0.part.stated.leader }
    facts.separate = separate
    facts.localAndExternal = strongest { $0.part.stated.localAndExternal }
    facts.declaration = declaration
    if facts.declaration?.nodesInFiles == nil { facts.declaration?.nodesInFiles = seenNodeCount }
    if !facts.hasKubeletsOnOneMachine { facts.clients += kubeletClients }
    return facts
  }

  /// The location of the complete list of load balancers. The user's declaration comes first.
  var balancersStatedAt: Span? {
    declaration?.balancers?.span ?? strongest { $0.part.stated.balancersStatedAt }
      ?? declaration?.confirmedBalancers?.span
  }

  /// The labels of the nodes whose labels are shown.
  var nodeLabels: [String: [String: String]] {
    documents.reduce(into: [:]) { $0.merge($1.part.stated.nodeLabels) { first, _ in first } }
  }

  /// The kubelets whose own config has an address.
  private var kubeletClients: [APIClient] {
    documents.compactMap { document in
      guard let server = document.part.stated.kubeletServer, let machine = node(of: document),
        let url = EndpointURL.parse(server.value)
      else { return nil }
      return APIClient(
        .kubelet, name: "the kubelet on \(machine)", setting: "server",
        servers: [server.map { _ in HostPort(host: url.host, port: url.port).text }],
        machine: machine)
    }
  }

  /// Returns the one node whose API server all workers are configured to use, if any. A file on a
  /// known machine speaks only for that machine, so every worker must have one.
  private mutating func kubeletPathFromConfigs() -> Located<KubeletPath>? {
    var asked: Located<Int>?
    let hosts = hosts()
    var unread = Set(documents.flatMap(\.part.stated.workerNames).filter { hosts[$0] == nil })
    var speaksForAll = !unread.isEmpty
    for document in documents {
      let machine = self.node(of: document)
      guard let server = document.part.stated.kubeletServer,
        machine.flatMap({ hosts[$0] }).map({ nodes[$0].isControlPlane }) != true
      else { continue }
      let node = EndpointURL.parse(server.value).flatMap { endpointNode($0.host) }
      guard let node, asked == nil || asked?.value == node else { return nil }
      asked = asked ?? Located(node, server.span)
      if let machine { unread.remove(machine) } else { (unread, speaksForAll) = ([], true) }
    }
    return speaksForAll && unread.isEmpty ? asked.map { $0.map { .machine(nodes[$0].name) } } : nil
  }

  /// Returns the lookup from host names and addresses to nodes.
  mutating func hosts() -> HostTable {
    if let knownHosts { return knownHosts }
    let hosts = HostTable(nodes: nodes)
    knownHosts = hosts
    return hosts
  }

  /// Returns the value from the document of the highest precedence, or the first of equals.
  private func strongest<Value>(_ property: (Document) -> Value?) -> Value? {
    if documents.count == 1 { return property(documents[0]) }
    return documents.filter { property($0) != nil }.max { $0.part.precedence < $1.part.precedence }
      .flatMap(property)
  }

  /// Returns the requirements, and records a conflict if documents require different failures.
  private mutating func resolveRequirements() -> Requirements? {
    func failures(_ document: Document) -> Located<[String]>? {
      guard let survive = document.part.stated.requirements?.survive, let first = survive.first
      else { return nil }
      return Located(survive.map(\.failures.described).sorted(), first.span)
    }
    if documents.count > 1 {
      _ = resolveValue("requirements", failures) { $0.joined(separator: ", ") }
    }
    return strongest { $0.part.stated.requirements }
  }

  /// Returns the value from the first document that has one.
  func first<Value>(_ property: (Document) -> Value?) -> Value? {
    for document in documents {
      if let value = property(document) { return value }
    }
    return nil
  }

  /// Returns the name of the node that a document configures, or `nil` for a whole-cluster
  /// document.
  func node(of document: Document) -> String? {
    document.part.isWhole ? nil : document.machine.map { machineNames[$0] ?? $0 }
  }

  /// The anchor of the first whole-cluster document, or else of the first document.
  var anchor: Span {
    (documents.first(where: { $0.part.isWhole }) ?? documents.first)?.part.anchor
      ?? Span(FileID(0), 0, 0)
  }

  var files: [FileID] {
    documents.flatMap { [$0.part.anchor.file] + $0.part.includedFiles }.uniqued.sorted()
  }

  /// The location that gives the number of control-plane nodes.
  var nodesStatedAt: Span? { first { $0.part.nodesStatedAt } }

  private var declaredLevels: [String] { documents.flatMap(\.part.stated.levels).uniqued }

  /// The failure domain levels in use: the declared ones in order, then the others by name.
  var levels: [String] {
    var used: [String] = []
    func add(_ domains: [FailureDomain]) {
      for domain in domains where used.last != domain.level { used.append(domain.level) }
    }
    for node in nodes { add(node.domains) }
    for balancer in declaration?.balancers?.value ?? [] { add(balancer.domains) }
    for document in documents {
      for member in document.part.members { add(member.domains) }
      for member in document.part.overrides.flatMap(\.members) { add(member.domains) }
      for balancer in document.part.balancers { add(balancer.domains) }
    }
    if used.count < 2 { return used }
    used = used.uniqued
    let declared = declaredLevels
    return declared.filter(used.contains)
      + used.filter { !declared.contains($0) }.sorted(by: ByteSearch.isOrdered)
  }

  mutating func gatherFlagSets() {
    // Per-node kubeadm configs each apply only to their own node.
    let owners = documents.map { document -> String? in
      let part = document.part
      return part.isWhole && part.nodesStatedAt == nil && part.nodes.count == 1
        ? part.nodes[0].name : nil
    }
    let areApart = owners.compactMap(\.self).uniqued.count > 1
    defer { reconcileRunningFlags() }
    for (document, owner) in zip(documents, owners) {
      let own = document.part.flagSets.map { set in
        set.machines.name.flatMap { machineNames[$0] }.map(set.on) ?? set
      }
      let name = node(of: document) ?? (areApart ? owner.map { machineNames[$0] ?? $0 } : nil)
      flagSets += name.map { name in own.map { $0.on(machine: name) } } ?? own
    }
    shareStandInFlags()
    // Nodes that a running cluster lists are assumed to be configured alike.
    let areTold = documents.contains { $0.part.isLive && $0.part.nodes.count > 1 }
    guard number.basis == .seen && !areTold || number.basis == .assumed,
      flagSets.contains(where: { $0.machines != .all })
    else { return }
    for node in nodes where node.isControlPlane { addUnknownFlags(of: node) }
  }

  /// Marks a component's flags as unknown on a node that has no file for it, if other nodes have
  /// per-machine files.
  private mutating func addUnknownFlags(of node: Node) {
    for component in Component.allCases where component != .etcd {
      let sets = flagSets.filter { $0.component == component }
      guard let other = sets.first,
        !sets.contains(where: { $0.machines == .all || $0.machines == .named(node.name) })
      else { continue }
      flagSets.append(
        FlagSet(
          component: component, machines: .named(node.name), flags: [],
          absence: .isUnknown("no config file was found for \(node.name)"), style: .derived,
          anchor: node.span, format: other.format))
    }
  }

  /// Returns the value of a fact that several documents may state. The document with the highest
  /// precedence decides. If documents of equal precedence disagree, the fact is unknown.
  mutating func resolveValue<Value: Equatable>(
    _ fact: String, _ property: (Document) -> Located<Value>?,
    areEquivalent: (Value, Value) -> Bool = { $0 == $1 }, describe: (Value) -> String
  ) -> Located<Value>? {
    if documents.count == 1 { return property(documents[0]) }
    let stated = documents.compactMap { document in
      property(document).map { RankedValue(value: $0, precedence: document.part.precedence) }
    }
    let (value, differing) = stated.resolvedValue { areEquivalent($0.value, $1.value) }
    if let differing {
      conflicts.append(
        Conflict(
          fact: fact, first: differing.0.map(describe), second: differing.1.map(describe),
          changesCount: false))
    }
    return value
  }

  /// Returns the Kubernetes version. `v1.33.1`, `1.33.1` and `stable-1.33` do not conflict.
  mutating func resolveVersion() -> Located<String>? {
    if documents.count == 1 { return documents[0].part.kubernetesVersion }
    // A documentation page shows an upgrade after the version that it upgrades.
    if documents.allSatisfy(\.isPage) {
      return documents.compactMap(\.part.kubernetesVersion).last
    }
    func bare(_ text: String) -> Substring { text.hasPrefix("v") ? text.dropFirst() : text[...] }
    func areEquivalent(_ one: String, _ other: String) -> Bool {
      if bare(one) == bare(other) { return true }
      guard let one = KubernetesVersion.parse(one), let other = KubernetesVersion.parse(other)
      else { return false }
      return (one.major, one.minor) == (other.major, other.minor)
        && (one.patch == nil || other.patch == nil)
    }
    let own = documents.filter { $0.part.kubernetesVersion != nil }
    // Per-node files differ during an upgrade. That is version skew, not a conflict.
    if own.count > 1, own.allSatisfy({ !$0.part.isWhole && $0.part.format == .talos }) {
      let versions = own.compactMap(\.part.kubernetesVersion)
      return versions.allSatisfy { areEquivalent($0.value, versions[0].value) } ? versions[0] : nil
    }
    return resolveValue(
      "kubernetesVersion", { $0.part.kubernetesVersion }, areEquivalent: areEquivalent
    ) { $0 }
  }

  /// Returns the control-plane endpoint. A node may join through any API server, so a join address
  /// is only a fallback.
  mutating func resolveEndpoint() -> Located<String>? {
    let isStated = documents.contains { $0.part.isWhole && $0.part.endpoint != nil }
    func withDefaultPort(_ text: String) -> String {
      HostPort.parse(text).map {
        HostPort(host: $0.host, port: $0.port ?? StandardPort.apiServer).text
      } ?? text
    }
    return resolveValue(
      "controlPlaneEndpoint",
      { isStated && !$0.part.isWhole && $0.part.format == .kubeadm ? nil : $0.part.endpoint },
      areEquivalent: { withDefaultPort($0) == withDefaultPort($1) }
    ) { $0 }
  }

  /// Returns the control-plane node whose own address or name is the endpoint, if any.
  mutating func endpointNode(_ endpoint: String) -> Int? {
    let host = HostPort.parse(endpoint)?.host ?? endpoint
    guard let index = hosts()[host], nodes[index].isControlPlane else { return nil }
    return index
  }
}

extension StatedFacts {
  /// Adds the facts that accumulate over documents.
  fileprivate mutating func append(listsOf other: StatedFacts) {
    isPartialView = isPartialView || other.isPartialView
    hasScriptAsNode = hasScriptAsNode || other.hasScriptAsNode
    isDescription = isDescription || other.isDescription
    lacksHeader = lacksHeader || other.lacksHeader
    serverTable = serverTable ?? other.serverTable
    assumesStackedEtcd = assumesStackedEtcd || other.assumesStackedEtcd
    showsLabels = showsLabels || other.showsLabels
    if let more = other.outages { outages = (outages.take() ?? []) + more }
    if !other.workerNames.isEmpty { workerNames.formUnion(other.workerNames) }
    additionalDomains += other.additionalDomains
    versions += other.versions
    networks += other.networks
    externalBalancer = externalBalancer ?? other.externalBalancer
    endpointAddress = endpointAddress ?? other.endpointAddress
    serving += other.serving
    leaseHolders += other.leaseHolders
    respondingEndpoints += other.respondingEndpoints
    memberStatuses += other.memberStatuses
    delegatesEtcdToKubeadm = delegatesEtcdToKubeadm || other.delegatesEtcdToKubeadm
    keyRings += other.keyRings
    servingNames += other.servingNames
    hosts += other.hosts
    clients += other.clients
    guesses += other.guesses
    marks += other.marks
    uncheckedTemplates += other.uncheckedTemplates
    kubeadmTemplateWithoutEndpoint =
      kubeadmTemplateWithoutEndpoint ?? other.kubeadmTemplateWithoutEndpoint
  }
}
