internal import ClusterModel
internal import Syntax

/// The intermediate state while documents are merged into a `Cluster`.
struct ClusterBuilder {
  let documents: [Document]
  var flagSets: [FlagSet] = []
  /// The indices of the flag sets that override those of every machine.
  var overridingLayers = 0..<0
  var machines = MachineTable()
  var nodes: [Node] { machines.nodes }
  /// The members of the main etcd cluster, as the API servers' endpoints can name them.
  var memberTargets = MachineTable.Targets()
  var machineGroups: [MachineGroup] = []
  /// The evidence for the number of control-plane nodes, and its location.
  var nodeCountEvidence: (basis: Basis, span: Span?) = (.unknown, nil)
  /// The number of control-plane nodes that the files show, if none of them states it.
  var seenNodeCount: Int?
  /// The only node whose config was found, and the nodes that a count added and that share its config.
  var assumedCopies: (found: Int, added: [Int])?
  /// The machines that only stand for config that is written for any node.
  let standIns: Set<String>
  private(set) var management: Management?
  var conflicts: [Conflict]
  var missingFacts: [MissingFact]
  /// The guesses that merging adds to those of the documents.
  var guesses: [Located<Assumption>]

  /// The Terraform files that gave the nodes their failure domains.
  var placementFiles: [FileID] = []

  /// The route to the API that the installer gives the controller manager and the scheduler, if it is known.
  var installedPath: ControllerInstance.Path?

  /// The servers that are not in the same cluster as the others.
  var unjoinedServers: [SeparateServer] = []

  /// Whether default assumptions replace the missing facts.
  let assumesDefaults: Bool
  let choices: PairingChoices
  let file: (FileID) -> SourceFile?

  init(
    documents: [Document], assumesDefaults: Bool, choices: PairingChoices,
    file: @escaping @Sendable (FileID) -> SourceFile?
  ) {
    let (documents, guesses) = DomainNames.resolve(
      in: documents.map(\.withoutUnfilledValues).withEtcdAnswersCompared.joinedByNode
        .withListedMembers.withServerTablesSettled
        .withEtcdProxiesSeparated.withoutDisprovedEmbeddedEtcd.withStackedEtcdAssumed)
    self.guesses = guesses
    self.documents = documents
    self.assumesDefaults = assumesDefaults
    self.choices = choices
    self.file = file

    conflicts = documents.flatMap { $0.part.conflicts }
    missingFacts = documents.flatMap { document in
      document.missingFacts.filter { !documents.haveFile(requestedBy: $0, of: document) }
    }
    standIns = documents.standInMachines
    management = findManagement()
  }

  /// Determines the nodes and their flags, which all later steps depend on.
  mutating func resolveMachines(assuming assumed: AssumedMachines?) {
    gatherMachineGroups()
    gatherNodes()
    unjoinedServers = separateServers() + serversWithOtherTokens
    completeNodes(assuming: assumed)
    noteDeclaredCount()

    gatherFlagSets()
    adoptBackendZones()
    adoptProvisionedPlacement()

    noteNodeConflicts()
    noteFlagConflicts()
    addInstallerLeases()
    addOverridingFlags()
  }

  /// Merges the facts that pass from the documents to the cluster directly.
  mutating func statedFacts() -> StatedFacts {
    var facts = StatedFacts()
    facts.profile = resolveValue("profile", { $0.part.stated.profile }) { $0?.rawValue ?? "auto" }
    facts.environment = strongest { $0.part.stated.environment }
    facts.joined = strongest { $0.part.stated.joined }
    facts.workers = strongest { $0.part.stated.workers }
    facts.provisionedNodes = documents.compactMap(\.provisionedCount).min()
    facts.managedProvider = strongest { $0.part.stated.managedProvider }
    facts.otherDatastore = resolveValue("datastore", { $0.part.stated.otherDatastore }) { $0 }
    facts.distribution = strongest { $0.part.stated.distribution }
    facts.fencing = strongest { $0.part.stated.fencing }
    facts.balancersStatedAt = balancersStatedAt
    facts.specStatesExternalEtcd = specStatesExternalEtcd
    facts.installer = strongest { $0.part.stated.installer }

    facts.management = management
    facts.setups = machineSetups
    facts.nodeLabels = nodeLabels
    facts.levels = declaredLevels
    facts.requirements = resolveRequirements()
    facts.failureRates = strongest { $0.part.stated.failureRates }
    facts.kubeletPath = kubeletPathFromConfigs() ?? strongest { $0.part.stated.kubeletPath }

    for document in documents { facts.append(listsOf: document.part.stated) }
    facts.guesses += guesses + machines.guesses.assumptions.uniqued(by: \.value)
    if declaration?.balancers != nil {
      facts.guesses.removeAll(where: \.value.isAboutFoundBalancers)
    }
    if !facts.workerNames.isEmpty { facts.workerNames.subtract(nodes.map(\.name)) }

    facts.leader = strongest { $0.part.stated.leader }
    facts.separate = unjoinedServers
    facts.localAndExternal = strongest { $0.part.stated.localAndExternal }

    facts.declaration = declaration
    if facts.declaration?.nodesInFiles == nil { facts.declaration?.nodesInFiles = seenNodeCount }
    if facts.hasKubeletsOnOneMachine {
      // `kubeletPath` stands for all kubelets, so that their dependence on one machine is one finding.
      facts.kubeletVerifiedHosts = kubeletClients.compactMap(\.verifiedHost).uniqued
    } else {
      facts.clients += kubeletClients
    }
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

      var client = APIClient(
        .kubelet, name: "the kubelet on \(machine)", setting: "server",
        servers: [server.map { _ in HostPort(host: url.host, port: url.port).text }],
        machine: machine)
      client.verifiesAddress = document.part.stated.kubeletVerifiesServer
      return client
    }
  }

  /// Returns the one node whose API server all workers are configured to use, if any.
  private func kubeletPathFromConfigs() -> Located<KubeletPath>? {
    let workerConfigs = documents.filter { document in
      guard document.part.stated.kubeletServer != nil else { return false }
      guard let machine = node(of: document), let index = machines[machine] else { return true }
      return !nodes[index].isControlPlane
    }
    let servers = workerConfigs.compactMap(\.part.stated.kubeletServer)
    guard let firstServer = servers.first, coverAllWorkers(workerConfigs) else {
      return nil
    }

    let targets = servers.map { server in
      EndpointURL.parse(server.value).flatMap { endpointNode($0.host) }
    }
    guard let target = targets[0], targets.allSatisfy({ $0 == target }) else { return nil }
    return Located(.machine(nodes[target].name), firstServer.span)
  }

  /// Returns whether kubelet configs apply to every worker. A config on a known machine applies only to
  /// that machine, and any other config applies to all.
  private func coverAllWorkers(_ configs: [Document]) -> Bool {
    let configuredMachines = Set(configs.map { node(of: $0) })
    if configuredMachines.contains(nil) { return true }

    let workers = documents.flatMap(\.part.stated.workerNames).filter { machines[$0] == nil }
    return !workers.isEmpty && workers.allSatisfy { configuredMachines.contains($0) }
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

  /// Returns the name of the node that a document configures, or `nil` for a whole-cluster
  /// document.
  func node(of document: Document) -> String? {
    document.part.isWhole ? nil : document.machine.map(machines.name(of:))
  }

  /// The anchor of the first whole-cluster document, or else of the first document.
  var anchor: Span {
    (documents.first(where: { $0.part.isWhole }) ?? documents.first)?.part.anchor
      ?? Span(FileID(0), 0, 0)
  }

  var machineDocuments: [MachineDocument] {
    // The facts of `.haplan.yaml` are merged in the form of a spec, but that file is not one.
    let declared = declaration?.name.span
    return documents.filter { $0.part.anchor != declared }.compactMap {
      MachineDocument(format: $0.part.format, anchor: $0.part.anchor)
    }
  }

  var files: [FileID] {
    (documents.flatMap { [$0.part.anchor.file] + $0.part.includedFiles } + placementFiles).uniqued
      .sorted()
  }

  /// The location that gives the number of control-plane nodes.
  var nodesStatedAt: Span? { documents.firstResult(\.part.nodesStatedAt) }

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

  /// Returns the Kubernetes version.
  mutating func resolveVersion() -> Located<String>? {
    if documents.count == 1 { return documents[0].part.kubernetesVersion }

    // A documentation page shows an upgrade after the version that it upgrades.
    if documents.allSatisfy(\.isPage) {
      return documents.compactMap(\.part.kubernetesVersion).last
    }

    // Per-node files differ during an upgrade. That is version skew, not a conflict.
    let versioned = documents.filter { $0.part.kubernetesVersion != nil }
    if versioned.count > 1, versioned.allSatisfy({ !$0.part.isWhole && $0.part.format == .talos }) {
      let versions = versioned.compactMap(\.part.kubernetesVersion)
      let areAllSame = versions.allSatisfy { Self.isSameVersion($0.value, as: versions[0].value) }
      return areAllSame ? versions[0] : nil
    }

    return resolveValue(
      "kubernetesVersion", { $0.part.kubernetesVersion }, areEquivalent: Self.isSameVersion,
      describe: { $0 })
  }

  /// Returns whether two strings can mean one version, as `v1.33.1`, `1.33.1` and `stable-1.33` do.
  private static func isSameVersion(_ first: String, as second: String) -> Bool {
    func bare(_ text: String) -> Substring { text.hasPrefix("v") ? text.dropFirst() : text[...] }
    if bare(first) == bare(second) { return true }

    guard let first = KubernetesVersion.parse(first), let second = KubernetesVersion.parse(second)
    else { return false }
    let isPatchUnspecified = first.patch == nil || second.patch == nil
    return isPatchUnspecified && first.major == second.major && first.minor == second.minor
  }

  /// Returns the control-plane endpoint. A node may join through any API server, so a join address
  /// is only a fallback.
  mutating func resolveEndpoint() -> Located<String>? {
    let hasClusterEndpoint = documents.contains { $0.part.isWhole && $0.part.endpoint != nil }
    func endpoint(of document: Document) -> Located<String>? {
      let isJoinConfig = !document.part.isWhole && document.part.format == .kubeadm
      if isJoinConfig, hasClusterEndpoint { return nil }
      return document.part.endpoint
    }

    func withDefaultPort(_ text: String) -> String {
      guard let address = HostPort.parse(text) else { return text }
      return HostPort(host: address.host, port: address.port ?? StandardPort.apiServer).text
    }

    return resolveValue(
      "controlPlaneEndpoint", endpoint(of:),
      areEquivalent: { withDefaultPort($0) == withDefaultPort($1) }, describe: { $0 })
  }

  /// Returns the control-plane node whose own address or name is the endpoint, if any.
  func endpointNode(_ endpoint: String) -> Int? {
    let host = HostPort.parse(endpoint)?.host ?? endpoint
    guard let index = machines[host], nodes[index].isControlPlane else { return nil }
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
    hasKubeadmSettings = hasKubeadmSettings || other.hasKubeadmSettings
    kubeadmPatches = kubeadmPatches ?? other.kubeadmPatches
    unreadSettings += other.unreadSettings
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
    flagSections += other.flagSections
    keyRings += other.keyRings
    servingNames += other.servingNames
    hosts += other.hosts
    clients += other.clients
    guesses += other.guesses
    marks += other.marks
    uncheckedTemplates += other.uncheckedTemplates
    uncheckedGroups += other.uncheckedGroups
    rivals += other.rivals
    unnamedNodePort = unnamedNodePort ?? other.unnamedNodePort
    kubeadmTemplateWithoutEndpoint =
      kubeadmTemplateWithoutEndpoint ?? other.kubeadmTemplateWithoutEndpoint
  }
}
