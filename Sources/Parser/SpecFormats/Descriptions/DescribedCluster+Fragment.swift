internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

extension DescribedCluster {
  /// Returns this file's contribution to the cluster model: the facts under spec keys (haplan's own
  /// format), completed by those under free-form keys. A plain spec needs only the former for its
  /// machines.
  func fragment(_ facts: FactReader) -> ClusterFragment {
    let spec = description.spec
    var reader = ClusterSpecReader(
      facts: facts,
      part: ClusterFragment(format: .haplan, anchor: description.anchor, isWhole: true))
    if description.isPlainSpec {
      if let sections = spec.sections { reader.readTopology(of: sections) }
    } else {
      addTopology(to: &reader)
    }

    // `addTopology` may have added the load balancers already.
    let areBalancersAdded = !description.isPlainSpec && !spec.listsBalancers
    reader.readOtherSections { key in
      key == "loadBalancers" && areBalancersAdded ? nil : spec[key]
    }
    for index in reader.part.balancers.indices {
      reader.part.balancers[index].complete(with: description.balancer)
    }
    reader.markDocumentationAddresses()

    var part = reader.part
    part.name = description.names.first ?? spec["name"]?.located
    // A plain spec with a name lacks only its `apiVersion` and `kind`. Any other file is a
    // description.
    part.stated.lacksHeader = description.isPlainSpec && spec["name"] != nil
    part.stated.isDescription = !part.stated.lacksHeader
    part.stated.environment = description.environment
    part.stated.otherDatastore = part.stated.otherDatastore ?? description.datastore
    part.stated.workers = part.stated.workers ?? description.workers
    part.stated.marks += spec.marks.uniqued
    if let conflictingComponentMark { part.stated.marks.append(conflictingComponentMark) }
    // Withdraw the guess of stacked etcd for now, because another file may give the topology.
    if let omittedEtcd {
      part.stated.omittedEtcd = omittedEtcd
      part.topology = nil
      part.etcdAnchor = nil
      part.memberList = .partial
    }
    addGuesses(to: &part)
    addPlaceholderMarks(to: &part)
    addToolAndGoals(to: &part)
    return part
  }

  /// The assumption that etcd is stacked, for a file that gives its nodes but not where etcd runs. It is
  /// applied when the files are assembled into a cluster, unless another file gives the topology.
  private var omittedEtcd: Located<Assumption>? {
    guard !description.isPlainSpec, lists[.members] == nil,
      let guess = guesses.first(where: { $0.value == .etcdTopology(.stacked) })
    else { return nil }

    // For a spec, the message also names the key to add.
    let isSpec = description.spec.statesNodes && description.root["etcd"] == nil
    return isSpec ? guess.map { _ in .noEtcdKey } : guess
  }

  /// Adds the machines and their settings, for a file that has more than spec keys about them.
  private func addTopology(to reader: inout ClusterSpecReader) {
    // The spec's keys may be only a part of the picture, so their problems are not final.
    let spec = description.spec
    var specReader = ClusterSpecReader(
      facts: FactReader(reader.facts.input, isRunnable: false), part: reader.part)
    if let sections = spec.sections { specReader.readTopology(of: sections) }
    reader.part = specReader.part

    // Keep the spec's nodes and etcd if the free-form keys add nothing to them. Otherwise, rebuild
    // them from the description, and copy over the details that only the spec's reader has.
    let describedNodeCount = lists[.nodes]?.machines.count ?? 0
    let specHasAllMachines =
      spec.statesNodes && spec.statesEtcd && specReader.facts.problems.isEmpty
      && !description.describes([.nodes, .members], beyond: spec.ranges)
      && specReader.part.nodes.count == describedNodeCount
    if !specHasAllMachines {
      addNodes(to: &reader.part)
      addEtcd(to: &reader.part)
      reader.part.adoptMachineFacts(of: specReader.part)
      reader.part.removeSettingsOfUnlistedMachines()
    }

    // Rebuild the load balancers in the same way, unless the spec lists them in full.
    if !spec.listsBalancers {
      specReader.part.nodes = reader.part.nodes
      if let balancers = spec["loadBalancers"] { specReader.readBalancers(balancers) }
      addBalancers(to: &reader.part)
      reader.part.adoptBalancerFacts(of: specReader.part.balancers)
    }
    reader.part.stated.marks += specReader.facts.problems.compactMap(unreadMark)

    addFlags(to: &reader.part)
    addEndpoint(to: &reader)
    reader.part.endpointPolicy = reader.part.endpointPolicy ?? endpointPolicy
    reader.part.kubernetesVersion = reader.part.kubernetesVersion ?? version
    addInventoryFacts(to: &reader.part)
  }

  /// Adds the networks, the machines' status, the names in use and the available failure domains.
  private func addInventoryFacts(to part: inout ClusterFragment) {
    let machines = MachineEdit.List.allCases.flatMap { lists[$0]?.machines ?? [] }
    let machineNetworks = machines.compactMap(\.address).compactMap { IPNetwork($0.value) }
    part.stated.networks = description.networks + machineNetworks

    part.addStatus(of: [.nodes, .members].flatMap { lists[$0]?.machines ?? [] })
    // A retired machine is listed too, so that a new one does not get its name.
    part.stated.workerNames = Set((description.namedWorkers + uncounted).compactMap(\.name?.value))
    part.stated.additionalDomains = namedDomains
  }

  /// Turns an invalid value of a spec key into a mark, which a rule reports as a key that was not read.
  ///
  /// Only `hiddenKeys` need a mark, because the description reader skips them. It reports other keys itself.
  private func unreadMark(for problem: InputProblem) -> TextMark? {
    guard let span = problem.span else { return nil }
    let enclosingKeys = description.root.path(to: span).compactMap(\.key)
    let specOnlyKey = enclosingKeys.last { description.spec.hiddenKeys.contains($0.span) }
    guard let key = specOnlyKey, !HarmlessKeys.contains(word: key.text) else { return nil }

    let concern = TextMark.Concern(hint: .advice(problem.message), isAboutMachines: false)
    return TextMark(
      kind: .unreadKey(concern), span: span, text: key.text, isInUnitOrManifest: false)
  }

  /// Sets the API endpoint from the spec's key, a free-form key or the load balancers, in that order.
  /// An endpoint without a port gets that of the load balancers.
  private func addEndpoint(to reader: inout ClusterSpecReader) {
    guard
      let host = reader.part.endpoint ?? endpoint.flatMap(reader.endpoint) ?? endpointFromBalancers
    else { return }
    let port = EndpointURL.isBareHost(host.value) ? balancerPort(of: host.value) : nil
    reader.part.endpoint = port.map { host.withPort(String($0)) } ?? host
  }

  /// Adds the assumptions that were made in reading the description, each once, for the summary to show.
  private func addGuesses(to part: inout ClusterFragment) {
    guard !guesses.isEmpty else { return }
    let specRanges = description.spec.ranges
    let applicable = guesses.filter { stillApplies($0, to: part, specRanges: specRanges) }

    // An even spread has the same message for named and for counted machines. If there are both, keep
    // the one for named machines, because only that one limits a requirement.
    let distinct = applicable.uniqued(by: \.value).filter { guess in
      guard case .evenSpread(let level, ofNamedMachines: false) = guess.value else { return true }
      return !applicable.contains { $0.value == .evenSpread(level: level, ofNamedMachines: true) }
    }
    part.stated.guesses = distinct + part.stated.guesses
  }

  /// Returns whether a guess of the free-form reader affects the result, and so must be shown.
  /// `specRanges` are the parts of the file that hold valid spec keys.
  private func stillApplies(
    _ guess: Located<Assumption>, to part: ClusterFragment, specRanges: TextRanges
  ) -> Bool {
    // The guessed topology was dropped.
    if case .etcdTopology = guess.value, part.topology == nil { return false }
    guard specRanges.covers(guess.span) else { return true }

    // The spec's reader has read this text too. Its result is used for a plain spec and for durations.
    return !description.isPlainSpec && guess.value != .secondsWithoutUnit
  }

  /// Adds the marks for placeholders such as `TODO`, except in text that the spec's reader has handled.
  private func addPlaceholderMarks(to part: inout ClusterFragment) {
    guard !description.marks.isEmpty else { return }
    let handledText =
      description.isPlainSpec ? description.spec.ranges : TextRanges(part.stated.marks.map(\.span))
    part.stated.marks += description.marks.filter { !handledText.covers($0.span) }
  }

  private func addToolAndGoals(to part: inout ClusterFragment) {
    part.stated.distribution = description.distribution
    if let tool = description.tool {
      part.stated.management = Management(tool.value, evidence: .declaration)
    }

    let hasLimit = description.unavailability != nil || description.takeoverLimit != nil
    guard !description.goals.isEmpty || hasLimit else { return }
    var requirements =
      part.stated.requirements
      ?? Requirements(
        survive: [], duringMaintenance: nil, unavailability: nil, controllerTakeover: nil)
    requirements.survive += description.goals
    requirements.unavailability = requirements.unavailability ?? description.unavailability
    requirements.controllerTakeover = requirements.controllerTakeover ?? description.takeoverLimit
    part.stated.requirements = requirements
  }

  /// The address that clients use if the description has no endpoint. A VIP on a single load balancer's
  /// entry is used only if it has a port, because the model keeps that port nowhere else.
  private var endpointFromBalancers: Located<String>? {
    let stated = description.balancer
    if let shared = stated.sharedDNSName ?? stated.vip ?? stated.address { return shared }

    let balancers = (lists[.balancers]?.machines ?? []).map(\.balancer)
    let vips = balancers.filter { !$0.ports.isEmpty }.compactMap(\.vip).uniqued(by: \.value)
    return vips.count == 1 ? vips[0] : nil
  }

  /// Returns the port that is written with this host, or else the one on which all load balancers listen.
  private func balancerPort(of host: String) -> Int? {
    let shared = description.balancer
    let machines = lists[.balancers]?.machines ?? []
    let portOfHost = ([shared] + machines.map(\.balancer)).firstResult { $0.ports[host] }
    if let port = portOfHost ?? shared.port?.value { return port }

    let allPorts = Set(shared.ports.values).union(machines.compactMap(\.address?.value.writtenPort))
    return allPorts.count == 1 ? allPorts.first : nil
  }

  private func addNodes(to part: inout ClusterFragment) {
    let nodes = lists[.nodes]?.machines ?? []
    part.nodes = nodes.enumerated().map { index, machine in
      let name = machine.label?.value ?? MachineEdit.List.nodes.placeholder(at: index)
      var fact = NodeFact(name: name, span: machine.span)
      fact.address = machine.host
      fact.domains = machine.domains
      fact.components.subtract(machine.missingComponents)
      fact.hasGeneratedName = machine.label == nil
      fact.hasPlaceholderName = machine.label == nil
      return fact
    }
    part.nodesStatedAt = lists[.nodes]?.span
  }

  /// Adds the etcd topology and members to a fragment that has its nodes.
  private func addEtcd(to part: inout ClusterFragment) {
    part.topology = topology
    part.etcdAnchor = lists[.members]?.span ?? topology?.span
    guard let list = lists[.members] else {
      part.memberList = topology?.value == .stacked ? .onEachNode : .partial
      return
    }

    part.memberList = .complete(list.span)
    let members = list.machines.map { memberFact(for: $0, listKey: list.key, nodes: part.nodes) }
    part.members = members.distinguishedByPort
  }

  /// Converts a machine that is listed under a key such as `etcd_hosts` into an etcd member.
  private func memberFact(for machine: MachineRow, listKey: String, nodes: [NodeFact]) -> MemberFact
  {
    var fact = MemberFact(span: machine.span)
    if let address = machine.address {
      fact = HostReference(address).member
      if fact.clientURLs.isEmpty, fact.peerURLs.isEmpty { fact.clientURLs = [address] }
    }
    fact.name = machine.label
    fact.isNamedAfterHost = machine.address == nil && listKey.inLowercase.hasSubstring("host")
    fact.span = machine.span
    fact.isLearner = machine.isLearner?.value ?? false

    if let nodeIndex = machine.node {
      fact.node = Located(nodes[nodeIndex].name, machine.span)
    } else {
      fact.domains = machine.domains
      // With no single topology, each member that is on no node has its own machine.
      if topology == nil { fact.node = machine.label }
    }
    return fact
  }

  private func addBalancers(to part: inout ClusterFragment) {
    guard let list = lists[.balancers] else { return addImpliedBalancer(to: &part) }

    let shared = description.balancer
    part.stated.balancersStatedAt = list.span
    part.balancers = list.machines.enumerated().map { index, machine in
      var fact = LoadBalancerFact(
        name: machine.label?.value ?? list.role.placeholder(at: index), span: machine.span)
      fact.isUnnamed = machine.label == nil
      fact.complete(with: machine.balancer.completed(by: shared))
      // One address in front of several load balancers is their VIP.
      if list.machines.count > 1 { fact.vip = fact.vip ?? shared.address }

      if let node = machine.node {
        fact.node = Located(part.nodes[node].name, machine.span)
      } else {
        let port = machine.address?.value.writtenPort
        fact.address = port.map { machine.host?.withPort(String($0)) } ?? machine.host
        fact.domains = machine.domains
      }
      return fact
    }
  }

  /// Adds one load balancer for a description that lists none, but has a key such as `vip`.
  private func addImpliedBalancer(to part: inout ClusterFragment) {
    let shared = description.balancer
    guard
      let span = shared.kind?.span ?? shared.vip?.span ?? shared.address?.span
        ?? shared.backends?.span ?? description.hasBalancer?.span
    else { return }

    var balancer = LoadBalancerFact(name: "lb-1", span: span)
    balancer.isUnnamed = true
    if shared.kind?.value == .cloud { balancer.domains = managedBalancerDomains }
    part.balancers = [balancer]

    // For these kinds, one entry stands for every instance. For others, the number is unknown.
    if let kind = shared.kind?.value, !kind.isSelfHosted || kind == .kubeVIP {
      part.stated.balancersStatedAt = span
    }
  }

  /// Adds the flags under free-form keys, as one set for each component, machine and section of the
  /// file. Later sets override earlier ones, so flags that name no component go first.
  private func addFlags(to part: inout ClusterFragment) {
    let specSets = part.flagSets
    let specFlags = TextRanges(specSets.flatMap(\.flags).map(\.nameSpan))
    let freeFormSettings = settings.filter { !specFlags.overlaps($0.flag.nameSpan) }

    let groups = Dictionary(grouping: freeFormSettings, by: FlagSetKey.init)
    let keys = freeFormSettings.map(FlagSetKey.init).uniqued
    let generalFirst = keys.filter { $0.component == nil } + keys.filter { $0.component != nil }

    part.flagSets = []
    for key in generalFirst {
      let flags = groups[key]?.map(\.flag) ?? []
      for component in key.affectedComponents {
        part.add(
          flags, of: component, key.style, at: key.anchor,
          machines: key.machineName.map { .named($0) } ?? .all)
      }
    }
    // The spec's own flags go last, because they name their component.
    part.flagSets += specSets
  }
}

/// The properties that all settings of one flag set share.
private struct FlagSetKey: Hashable {
  let component: Component?
  let machine: String?
  let style: FlagSet.Style
  let anchor: Span

  init(_ setting: Description.Setting) {
    component = setting.component
    machine = setting.machine
    style = setting.style
    anchor = setting.anchor
  }

  /// A leader-election flag that names no component applies to both that elect a leader.
  var affectedComponents: [Component] {
    if let component { [component] } else { [.controllerManager, .scheduler] }
  }

  /// The machine that the flags apply to; `nil` for all.
  var machineName: String? { machine == DescriptionReader.Scope.unnamedMachine ? nil : machine }
}

extension LoadBalancerFact {
  /// Sets the kind, the VIP and the backends, unless the load balancer has its own.
  fileprivate mutating func complete(with stated: StatedBalancer) {
    if kind == .other { kind = stated.kind?.value ?? .other }
    vip = vip ?? stated.vip
    usesKeepalived = usesKeepalived || stated.usesKeepalived
    usesBGP = usesBGP || stated.bgp != nil
    if backends == nil {
      backends = stated.backends?.map { hosts in
        hosts.map { BackendFact(text: $0, entry: $0.span) }
      }
    }
  }
}
