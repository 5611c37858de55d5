package import ClusterModel
internal import ComponentFormats
internal import FormatSupport
package import Syntax

extension DescribedCluster {
  /// The text of the statements that reached the model, that agree with it, or that are inert.
  func usedText(of part: ClusterFragment) -> [Span] {
    var spans = part.factSpans + description.inert + description.marks.map(\.span)
    spans += uncounted.flatMap(\.evidence)
    if let sections = description.spec.sections {
      spans += sections.valueSpans + sections.aliasSpans
    }
    // Any of these that disagreed would be a problem.
    spans +=
      (description.names + description.versions).map(\.span) + description.topologies.map(\.span)
    spans += [description.tool?.span].compactMap(\.self)
    for (role, list) in lists {
      for machine in list.machines {
        spans += machine.evidence + [machine.name, machine.address].compactMap(\.?.span)
        if role == .members { spans += [machine.isLearner?.span].compactMap(\.self) }
        if role == .balancers { spans += machine.balancer.kinds.map(\.span) }
      }
    }
    // A failure domain may have no machine of the control plane, if others of its type have.
    let levels = Set(lists.values.flatMap(\.machines).flatMap(\.domains).map(\.level))
    let places = description.places.filter { levels.contains($0.domain.level) }
    let domains: [FailureDomain] = places.flatMap { [$0.domain] + $0.outer }
    spans += domains.filter { levels.contains($0.level) }.map(\.span)
    let shared = description.balancer
    if !part.balancers.isEmpty { spans += shared.kinds.map(\.span) }
    if let port = shared.port, part.endpoint?.value.hasSuffix(":\(port.value)") == true {
      spans.append(port.span)
    }
    let hosts = ([part.endpoint] + part.balancers.flatMap { [$0.vip, $0.address] }).compactMap {
      $0.flatMap { EndpointURL.parse($0.value)?.host }
    }
    return spans
      + (description.endpoints + shared.vips + shared.addresses).filter {
        hosts.contains(EndpointURL.parse($0.value)?.host ?? "")
      }.map(\.span)
  }

  /// Returns the facts of the spec's keys, completed by the description's statements.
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

    let hasBalancers = !description.isPlainSpec && !spec.listsBalancers
    reader.readOtherSections { $0 == "loadBalancers" && hasBalancers ? nil : spec[$0] }
    for index in reader.part.balancers.indices {
      reader.part.balancers[index].complete(with: description.balancer)
    }
    reader.markDocumentationAddresses()

    var part = reader.part
    part.name = description.names.first ?? spec["name"]?.located
    part.stated.lacksHeader = description.isPlainSpec && spec["name"] != nil
    part.stated.isDescription = !part.stated.lacksHeader
    part.stated.workers = part.stated.workers ?? description.workers
    part.stated.marks += spec.marks.uniqued
    if let omittedEtcd {
      part.stated.omittedEtcd = omittedEtcd
      part.topology = nil
      part.etcdAnchor = nil
      part.memberList = .partial
    }
    addGuessesAndMarks(to: &part)
    addToolAndGoals(to: &part)
    return part
  }

  /// The assumption for a file that gives its nodes but not where etcd runs. Assembly makes it, unless
  /// another file knows better.
  private var omittedEtcd: Located<Assumption>? {
    guard !description.isPlainSpec, lists[.members] == nil,
      let guess = guesses.first(where: { $0.value == .etcdTopology(.stacked) })
    else { return nil }

    let isSpec = description.spec.statesNodes && description.root["etcd"] == nil
    return isSpec ? guess.map { _ in .noEtcdKey } : guess
  }

  /// Adds the machines and their settings, for a file that has more than spec keys about them.
  private func addTopology(to reader: inout ClusterSpecReader) {
    // The spec's keys may be only a part of the picture, so their problems are not final.
    let spec = description.spec
    var stated = ClusterSpecReader(
      facts: FactReader(reader.facts.input, isRunnable: false), part: reader.part)
    if let sections = spec.sections { stated.readTopology(of: sections) }
    reader.part = stated.part

    let hasAllMachines =
      spec.statesNodes && spec.statesEtcd && stated.facts.problems.isEmpty
      && !description.describes([.nodes, .members], beyond: spec.text)
    if !hasAllMachines || stated.part.nodes.count != lists[.nodes]?.machines.count ?? 0 {
      addMachines(to: &reader.part)
      reader.part.adoptMachineFacts(of: stated.part)
      reader.part.removeSettingsOfUnlistedMachines()
    }

    if !spec.listsBalancers {
      stated.part.nodes = reader.part.nodes
      if let balancers = spec["loadBalancers"] { stated.readBalancers(balancers) }
      addBalancers(to: &reader.part)
      reader.part.adoptBalancerFacts(of: stated.part.balancers)
    }
    reader.part.stated.marks += stated.facts.problems.compactMap(unreadMark)

    addFlags(to: &reader.part)
    addEndpoint(to: &reader)
    reader.part.endpointPolicy = reader.part.endpointPolicy ?? endpointPolicy
    reader.part.kubernetesVersion = reader.part.kubernetesVersion ?? version
    reader.part.stated.networks =
      description.networks
      + MachineEdit.List.allCases.flatMap { lists[$0]?.machines ?? [] }.compactMap {
        $0.address.flatMap { IPNetwork($0.value) }
      }
    reader.part.addStatus(of: [.nodes, .members].flatMap { lists[$0]?.machines ?? [] })
    // A retired machine is listed too, so that a new one does not get its name.
    reader.part.stated.workerNames = Set(
      (description.namedWorkers + uncounted).compactMap(\.name?.value))
    reader.part.stated.additionalDomains = namedDomains
  }

  /// Returns the mark for a value that the spec's reader rejects, and that no other reader has seen.
  private func unreadMark(for problem: InputProblem) -> TextMark? {
    guard let span = problem.span,
      let key = description.root.path(to: span).compactMap(\.key).last(where: {
        description.spec.hiddenKeys.contains($0.span)
      }), !HarmlessKeys.contains(word: key.text)
    else { return nil }
    let concern = TextMark.Concern(hint: .advice(problem.message), isAboutMachines: false)
    return TextMark(
      kind: .unreadKey(concern), span: span, text: key.text, isInUnitOrManifest: false)
  }

  private func addEndpoint(to reader: inout ClusterSpecReader) {
    guard
      let host = reader.part.endpoint ?? endpoint.flatMap(reader.endpoint) ?? endpointFromBalancers
    else { return }
    let port = EndpointURL.isBareHost(host.value) ? balancerPort(of: host.value) : nil
    reader.part.endpoint = port.map { host.withPort(String($0)) } ?? host
  }

  /// Adds the description's guesses and placeholders, unless the spec's keys have settled them.
  private func addGuessesAndMarks(to part: inout ClusterFragment) {
    guard !guesses.isEmpty || !description.marks.isEmpty else { return }
    let specText = description.spec.text
    let open = guesses.filter { guess in
      let isSettled = description.isPlainSpec || guess.value == .secondsWithoutUnit
      if case .etcdTopology = guess.value, part.topology == nil { return false }
      return !isSettled || !specText.covers(guess.span)
    }
    // Both spreads read the same, and only the one of named machines limits a requirement.
    let distinct = open.uniqued(by: \.value).filter { guess in
      guard case .evenSpread(let level, ofNamedMachines: false) = guess.value else { return true }
      return !open.contains { $0.value == .evenSpread(level: level, ofNamedMachines: true) }
    }
    part.stated.guesses = distinct + part.stated.guesses

    let marked = description.isPlainSpec ? specText : TextRanges(part.stated.marks.map(\.span))
    part.stated.marks += description.marks.filter { !marked.covers($0.span) }
  }

  private func addToolAndGoals(to part: inout ClusterFragment) {
    part.stated.distribution = description.distribution
    if let tool = description.tool {
      part.stated.management = Management(tool.value, evidence: .declaration)
    }
    if !description.goals.isEmpty || description.unavailability != nil {
      part.stated.requirements =
        part.stated.requirements
        ?? Requirements(
          survive: [], duringMaintenance: nil, unavailability: nil, controllerTakeover: nil)
      part.stated.requirements?.survive += description.goals
      if part.stated.requirements?.unavailability == nil {
        part.stated.requirements?.unavailability = description.unavailability
      }
    }
  }

  /// The address that clients use if the description has no endpoint. A VIP on a single load balancer's
  /// entry is used only if it has a port, because the model keeps that port nowhere else.
  private var endpointFromBalancers: Located<String>? {
    let items = (lists[.balancers]?.machines ?? []).map(\.balancer).filter { !$0.ports.isEmpty }
    let vips = items.compactMap(\.vip).uniqued(by: \.value)
    return description.balancer.vip ?? description.balancer.address
      ?? (vips.count == 1 ? vips[0] : nil)
  }

  /// Returns the port that is written with this host, or else the one on which all load balancers listen.
  private func balancerPort(of host: String) -> Int? {
    let shared = description.balancer
    let machines = lists[.balancers]?.machines ?? []
    let own = ([shared] + machines.map(\.balancer)).firstResult { $0.ports[host] }
    let others = Set(shared.ports.values).union(machines.compactMap(\.address?.value.writtenPort))
    return own ?? shared.port?.value ?? (others.count == 1 ? others.first : nil)
  }

  private func addMachines(to part: inout ClusterFragment) {
    let nodes = lists[.nodes]?.machines ?? []
    part.nodes = nodes.enumerated().map { index, machine in
      let name = machine.label?.value ?? MachineEdit.List.nodes.placeholder(at: index)
      var fact = NodeFact(name: name, span: machine.span)
      (fact.address, fact.domains) = (machine.host, machine.domains)
      (fact.hasGeneratedName, fact.hasPlaceholderName) = (
        machine.label == nil, machine.label == nil
      )
      return fact
    }
    part.nodesStatedAt = lists[.nodes]?.span
    part.topology = topology
    part.etcdAnchor = lists[.members]?.span ?? topology?.span
    guard let list = lists[.members] else {
      part.memberList = topology?.value == .stacked ? .onEachNode : .partial
      return
    }
    part.memberList = .complete(list.span)
    part.members =
      list.machines.map { machine in
        var fact =
          machine.address.map { HostReference($0).member } ?? MemberFact(span: machine.span)
        if let address = machine.address, fact.clientURLs.isEmpty, fact.peerURLs.isEmpty {
          fact.clientURLs = [address]
        }
        fact.name = machine.label
        fact.isNamedAfterHost = machine.address == nil && list.key.inLowercase.hasSubstring("host")
        fact.span = machine.span
        fact.isLearner = machine.isLearner?.value ?? false
        if let index = machine.node {
          fact.node = Located(part.nodes[index].name, machine.span)
        } else {
          fact.domains = machine.domains
          // With no single topology, each member that is on no node has its own machine.
          if topology == nil { fact.node = machine.label }
        }
        return fact
      }.distinguishedByPort
  }

  private func addBalancers(to part: inout ClusterFragment) {
    let shared = description.balancer
    if let list = lists[.balancers] {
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
    } else if let span = shared.kind?.span ?? shared.vip?.span ?? shared.address?.span
      ?? shared.backends?.span
    {
      part.balancers = [LoadBalancerFact(name: "lb-1", span: span)]
      part.balancers[0].isUnnamed = true
      if shared.kind?.value == .cloud { part.balancers[0].domains = managedBalancerDomains }
      // For these kinds, one entry stands for every instance. For others, the number is unknown.
      if let kind = shared.kind?.value, !kind.isSelfHosted || kind == .kubeVIP {
        part.stated.balancersStatedAt = span
      }
    }
  }

  /// Adds one flag set for each component and collection, the most general first.
  private func addFlags(to part: inout ClusterFragment) {
    struct Key: Hashable {
      let component: Component?
      let machine: String?
      let style: FlagSet.Style
      let anchor: Span
    }
    func key(_ setting: Description.Setting) -> Key {
      Key(
        component: setting.component, machine: setting.machine, style: setting.style,
        anchor: setting.anchor)
    }
    // The spec's own flags go last, because they name their component.
    let specSets = part.flagSets
    part.flagSets = []
    defer { part.flagSets += specSets }
    let specFlags = TextRanges(specSets.flatMap(\.flags).map(\.nameSpan))
    let settings = settings.filter { !specFlags.overlaps($0.flag.nameSpan) }

    let groups = Dictionary(grouping: settings, by: key)
    let keys = settings.map(key).uniqued
    for key in keys.filter({ $0.component == nil }) + keys.filter({ $0.component != nil }) {
      for component in key.component.map({ [$0] }) ?? [.controllerManager, .scheduler] {
        part.add(
          groups[key]?.map(\.flag) ?? [], of: component, key.style, at: key.anchor,
          machines: key.machine.flatMap { $0.isEmpty ? nil : .named($0) } ?? .all)
      }
    }
  }
}

extension LoadBalancerFact {
  /// Sets the kind, the VIP and the backends, unless the load balancer has its own.
  fileprivate mutating func complete(with stated: StatedBalancer) {
    if kind == .other { kind = stated.kind?.value ?? .other }
    vip = vip ?? stated.vip
    usesKeepalived = usesKeepalived || stated.usesKeepalived
    usesBGP = usesBGP || stated.bgp != nil
    backends = backends ?? stated.backends?.map { $0.map { BackendFact(text: $0, entry: $0.span) } }
  }
}

extension ClusterFragment {
  /// The locations of the values that the fragment holds, apart from the machines' names and counts.
  package var factSpans: [Span] {
    let domains =
      (nodes + etcdHosts).flatMap(\.domains) + members.flatMap(\.domains)
      + balancers.flatMap(\.domains)
    var texts =
      [kubernetesVersion, endpoint].compactMap(\.self) + (nodes + etcdHosts).flatMap(\.addresses)
    texts += members.flatMap { $0.clientURLs + $0.peerURLs } + (endpointList?.value ?? [])
    for balancer in balancers {
      texts +=
        [balancer.address, balancer.vip].compactMap(\.self)
        + (balancer.backends?.value.map(\.text) ?? [])
    }
    let flags = flagSets.flatMap(\.flags).flatMap { [$0.nameSpan, $0.valueSpan] }
    let goals = stated.requirements?.survive.map(\.span) ?? []
    return domains.map(\.span) + texts.map(\.span) + flags + goals
      + [endpointPolicy?.span, stated.requirements?.unavailability?.span].compactMap(\.self)
  }
}
