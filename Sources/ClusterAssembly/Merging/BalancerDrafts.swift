internal import ClusterModel
internal import Syntax

/// Merges the load balancer facts of a cluster's documents.
///
/// keepalived and a proxy on one machine become one load balancer with a VIP. A declared load
/// balancer is merged with its actual config, which takes precedence.
struct BalancerDrafts {
  /// The load balancers of the documents, by the kind of file that shows them.
  private struct Sources {
    /// From the load balancers' own configs or live output.
    var configured: [Draft] = []
    /// From specs, inventories and installers.
    var described: [Draft] = []
    /// From config templates.
    var templated: [Draft] = []
  }

  private(set) var all: [Draft] = []
  private(set) var conflicts: [Conflict] = []

  /// Starts with the load balancers whose config was found, and merges the described ones into them.
  ///
  /// `endpoint` selects the API's VIP among several. `nodeNames` maps machine names to node names
  /// if they differ. `declared` replaces the load balancers that inventories and installers list.
  init(
    _ documents: [Document], declared: [LoadBalancerFact]?, endpoint: Located<String>?,
    nodeNames: [String: String]
  ) {
    let sources = Self.sources(in: documents, nodeNames: nodeNames)
    all = sources.configured
    mergeKeepalived(endpoint)
    mergeAWSOutputs()
    for index in all.indices { all[index].fact.chooseAddress(endpoint) }

    // A template stands for the config on the machines, unless that config is in the input.
    var described = sources.described
    if all.allSatisfy(\.isNodeLocal) {
      all += sources.templated
    } else {
      described += sources.templated
    }

    let remaining =
      if let declared {
        matchConfigs(toDeclared: declared, replacing: described)
      } else {
        matchConfigs(toDescribed: described)
      }
    for draft in remaining { add(described: draft) }
  }

  private static func sources(in documents: [Document], nodeNames: [String: String]) -> Sources {
    var sources = Sources()
    for draft in drafts(in: documents, nodeNames: nodeNames) {
      // Every machine's config repeats the same node-local load balancer.
      let isRepeated =
        draft.isNodeLocal && !draft.fact.name.isEmpty
        && sources.configured.contains { $0.name == draft.name }
      if isRepeated { continue }

      if draft.fact.template != nil {
        sources.templated.append(draft)
      } else if draft.isDeclared {
        sources.described.append(draft)
      } else {
        sources.configured.append(draft)
      }
    }
    return sources
  }

  /// Returns one draft for each load balancer in each document.
  private static func drafts(in documents: [Document], nodeNames: [String: String]) -> [Draft] {
    lazy var apiServerFiles = Set(
      documents.filter { $0.part.roles.contains(Component.apiServer.program) }.map(\.file))

    var drafts: [Draft] = []
    for document in documents {
      // A standalone script sets up a separate machine, and a page names its machine only in prose.
      let isMachineUnknown =
        document.part.explicitMachine == nil
        && (document.isPage || (document.isScript && !apiServerFiles.contains(document.file)))
      for fact in document.part.balancers {
        var draft = Self.draft(fact, of: document, nodeNames)
        draft.fact.isGuessed = document.link.isGuess
        if let state = document.hostState { draft.fact.isRunning = state.isRunning }
        if isMachineUnknown { draft.host = fact.node?.value }
        drafts.append(draft)
      }
    }
    return drafts
  }

  /// Matches the configs with the user's own list, which replaces all of `described` except the
  /// node-local ones. Returns the drafts that are still to be added.
  private mutating func matchConfigs(
    toDeclared declared: [LoadBalancerFact], replacing described: [Draft]
  ) -> [Draft] {
    // If the user declares that there is none, those that were found serve something else.
    if declared.isEmpty { all.removeAll { !$0.isNodeLocal } }

    let drafts = declared.map {
      Draft(name: $0.name, fact: $0, format: .haplan, host: $0.node?.value, isDeclared: true)
    }
    let nodeLocal = (described + drafts).filter(\.isNodeLocal)
    return nodeLocal + matching(drafts.filter { !$0.isNodeLocal })
  }

  /// Matches the configs with the load balancers that inventories and specs list. Returns the drafts
  /// that are still to be added.
  private mutating func matchConfigs(toDescribed described: [Draft]) -> [Draft] {
    assignUnplacedConfigs(over: described.filter(\.isListedProxyHost))

    // A spec that only counts its load balancers does not say which is which.
    let areOnlyCounted = !described.isEmpty && described.allSatisfy(\.isOnlyCounted)
    return areOnlyCounted ? matching(described) : described
  }

  /// Matches declared load balancers with those that were found under other names, so that none is
  /// counted twice. Returns the declared ones that are still to be added or merged by name.
  private mutating func matching(_ declared: [Draft]) -> [Draft] {
    // kube-vip runs once on each node, however many entries declare it.
    let holder = declared.first { $0.fact.kind == .kubeVIP }
    let holders = all.indices.filter {
      all[$0].fact.kind == .kubeVIP && all[$0].mayHold(holder?.fact.vip)
    }
    var rest = declared
    if let holder, holders.contains(where: { all[$0].fact.placement != nil || holder.host == nil })
    {
      for index in holders { all[index].fact.vip = all[index].fact.vip ?? holder.fact.vip }
      rest.removeAll { $0.fact.kind == .kubeVIP }
    }
    let open = rest.filter { draft in
      draft.fact.kind != .kubeVIP
        && !all.contains { $0.name == draft.name || $0.program?.name == draft.name }
    }
    let similar = all.filter { draft in
      ![.nodeLocal, .kubeVIP].contains(draft.fact.kind)
        && !rest.contains { $0.name == draft.process }
        && open.contains { $0.fact.kind.isSelfHosted == draft.fact.kind.isSelfHosted }
    }
    // If none has the declared VIP, those of the same kind disagree with the declaration.
    let holding = similar.filter { draft in open.contains { draft.mayHold($0.fact.vip) } }
    let found =
      holding.isEmpty
      ? similar.filter { draft in open.contains { $0.fact.kind == draft.fact.kind } } : holding
    let processes = found.map(\.process).uniqued.sorted()
    guard !processes.isEmpty else { return rest }
    all.removeAll { draft in found.contains { $0.name == draft.name } }
    // One config stands for all of the declared instances, and several are matched in order.
    for index in 0..<max(processes.count, processes.count == 1 ? open.count : 0) {
      let (entry, isCopy) = (open[min(index, open.count - 1)], index >= processes.count)
      for var own in found where own.process == processes[index % processes.count] {
        own.fact.vip = own.fact.vip ?? entry.fact.vip
        if index < open.count {
          own.name = own.fact.section.map { "\(entry.name)/\($0)" } ?? entry.name
          own.program = own.program.map { .init(name: entry.name, place: $0.place) }
          // A copy runs on another machine, which has its own VRRP priority.
          if isCopy {
            (own.host, own.fact.node, own.fact.address, own.fact.vrrp) = (nil, nil, nil, [])
            own.fact.isRunning = [:]
          }
          own.adoptPlacement(like: entry)
        }
        all.append(own)
      }
    }
    return rest.filter { entry in
      all.contains { $0.name == entry.name } || !all.contains { $0.process == entry.name }
    }
  }

  /// Assigns unplaced configs to an inventory's load balancer hosts. A single config applies to all
  /// hosts, and an equal number of configs is assigned one each.
  private mutating func assignUnplacedConfigs(over hosts: [Draft]) {
    if hosts.isEmpty { return }
    let programs = Set(all.map(\.program)).sorted { ($0?.name ?? "") < ($1?.name ?? "") }
    guard !programs.contains(nil), [1, hosts.count].contains(programs.count),
      !hosts.contains(where: { host in all.contains { $0.host == host.name } })
    else { return }
    all = hosts.enumerated().flatMap { place, host in
      all.filter { $0.program == programs[place % programs.count] }.map { draft in
        var own = draft
        own.name = draft.fact.section.map { "\(host.name)/\($0)" } ?? host.name
        own.program = draft.program.map { .init(name: host.name, place: $0.place) }
        own.adoptPlacement(like: host)
        // Each host has its own VRRP priority, whatever the shared config says.
        if programs.count == 1, place > 0 { (own.fact.vrrp, own.fact.isRunning) = ([], [:]) }
        return own
      }
    }
  }

  private static func draft(
    _ fact: LoadBalancerFact, of document: Document, _ nodeNames: [String: String]
  ) -> Draft {
    let machine = document.part.isWhole ? nil : document.machine
    let own = fact.name.isEmpty ? machine ?? fact.kind.rawValue : fact.name
    var fact = fact
    if fact.name.isEmpty { fact.address = fact.address ?? document.part.machineHint }
    let config = fact.template?.span ?? (fact.name.isEmpty ? document.part.anchor : nil)
    return Draft(
      name: fact.section.map { "\(own)/\($0)" } ?? own,
      program: fact.placement != nil && fact.template != nil
        ? nil : config.map { .init(name: own, place: $0) }, fact: fact,
      format: fact.template?.value ?? document.part.format,
      host: fact.node?.value ?? machine.map { nodeNames[$0] ?? $0 },
      isDeclared: document.part.declaresIntendedState)
  }

  /// Merges each VIP-only keepalived into the proxies on its machine. A loopback-only proxy stays
  /// node-local, unless the VIP is the cluster's endpoint.
  private mutating func mergeKeepalived(_ endpoint: Located<String>?) {
    guard all.contains(where: Self.onlyHoldsAddresses) else { return }
    let endpointHost = endpoint.map { HostName.addressKey($0.value) }
    var proxies: [String: [Int]] = [:]
    for (index, draft) in all.enumerated() where !Self.onlyHoldsAddresses(draft) {
      if let host = draft.host { proxies[host, default: []].append(index) }
    }
    var merged: Set<Int> = []
    for (index, draft) in all.enumerated() where Self.onlyHoldsAddresses(draft) {
      guard let host = draft.host, let targets = proxies[host] else { continue }
      for target in targets where all[target].fact.vrrp.isEmpty {
        all[target].fact.vrrp = draft.fact.vrrp
        let isAlone = targets.allSatisfy { all[$0].fact.kind == .nodeLocal }
        let holdsEndpoint = draft.fact.vrrp.contains { instance in
          instance.addresses.contains { HostName.key($0.value) == endpointHost }
        }
        if isAlone, holdsEndpoint {
          all[target].fact.kind = all[target].format == .nginx ? .nginx : .haproxy
        }
      }
      merged.insert(index)
    }
    all = all.indices.filter { !merged.contains($0) }.map { all[$0] }
  }

  /// Merges an AWS load balancer with its targets. They come from two outputs that do not refer to
  /// each other, so this works only if there is one of each.
  private mutating func mergeAWSOutputs() {
    let dumps = all.indices.filter { all[$0].format == .aws }
    let named = dumps.filter { all[$0].fact.backends == nil }
    let targets = dumps.filter { all[$0].fact.backends != nil }
    guard let balancer = named.first, let group = targets.first, dumps.count == 2,
      named.count == 1
    else { return }
    all[balancer].fact.backends = all[group].fact.backends
    all[balancer].fact.mayHaveMoreBackends = all[group].fact.mayHaveMoreBackends
    all.remove(at: group)
  }

  private static func onlyHoldsAddresses(_ draft: Draft) -> Bool {
    draft.fact.kind == .keepalived && draft.fact.backends == nil && !draft.fact.vrrp.isEmpty
  }

  /// Merges a declared load balancer into the one with the same name or machine. If two declarations disagree,
  /// the value becomes unknown.
  private mutating func add(described draft: Draft) {
    guard
      let twin = all.firstIndex(where: { $0.name == draft.name })
        ?? all.firstIndex(where: { $0.isSameInstance(as: draft) })
    else {
      all.append(draft)
      return
    }

    // The other sections of the same process run on the same machine.
    let existing = all[twin].fact
    let program = all[twin].program
    for index in all.indices
    where index == twin || (program != nil && all[index].program == program) {
      all[index].adoptPlacement(like: draft)
    }

    // The declared kind wins, because a loopback-only listener may be a mistake.
    if existing.kind == .nodeLocal { all[twin].fact.kind = draft.fact.kind }
    if existing.vrrp.isEmpty { all[twin].fact.vrrp = draft.fact.vrrp }

    let areBothDeclared = all[twin].isDeclared
    all[twin].fact.vip = choose(
      "vip of \(draft.name)", existing: existing.vip, declared: draft.fact.vip,
      hasEqualAuthority: areBothDeclared, changesCount: false, hosts: { [$0] })
    all[twin].fact.backends = choose(
      "backends of \(draft.name)", existing: existing.backends, declared: draft.fact.backends,
      hasEqualAuthority: areBothDeclared, changesCount: true,
      hosts: { backends in backends.filter { !$0.isBackup }.map(\.text.value) })
  }

  /// Returns the value to use for a fact that two sources may state, and records a conflict if they differ.
  ///
  /// - Parameters:
  ///   - hasEqualAuthority: Whether a conflict makes the fact unknown. Otherwise `existing` wins.
  ///   - changesCount: Whether the fact is a list of machines, so that a conflict affects their number.
  ///   - hosts: Extracts the hosts to compare and to show in the conflict.
  private mutating func choose<Value>(
    _ factName: String, existing: Located<Value>?, declared: Located<Value>?,
    hasEqualAuthority: Bool,
    changesCount: Bool, hosts: (Value) -> [String]
  ) -> Located<Value>? {
    guard let existing, let declared else { return existing ?? declared }

    let existingKeys = Set(hosts(existing.value).map(HostName.addressKey))
    let declaredKeys = Set(hosts(declared.value).map(HostName.addressKey))
    if existingKeys == declaredKeys { return existing }

    func describe(_ value: Value) -> String {
      let names = hosts(value)
      let isSingleValue = names.count == 1 && !changesCount
      return isSingleValue ? names[0] : Conflict.list(names)
    }
    conflicts.append(
      Conflict(
        fact: factName, first: existing.map(describe), second: declared.map(describe),
        changesCount: changesCount))
    return hasEqualAuthority ? nil : existing
  }
}

extension LoadBalancerFact {
  /// Selects the VIP that matches the endpoint or a listen address, or else the first one.
  mutating func chooseAddress(_ endpoint: Located<String>?) {
    guard vip == nil else { return }
    let addresses = vrrp.flatMap(\.addresses)
    let wanted = ([endpoint].compactMap(\.self) + listenAddresses).compactMap {
      HostPort.parse($0.value)
    }
    let hosts = wanted.map { HostName.key($0.host) }
    vip = addresses.first { hosts.contains(HostName.key($0.value)) } ?? addresses.first
  }
}
