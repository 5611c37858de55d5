internal import ClusterModel
internal import Syntax

/// Merges the load balancer facts of a cluster's documents.
///
/// keepalived and a proxy on one machine become one load balancer with a VIP. A described load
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
  private(set) var guesses = Guesses()

  /// Starts with the load balancers whose config was found, and merges into them those that specs,
  /// inventories and installers describe.
  ///
  /// - Parameters:
  ///   - documents: The documents of one cluster.
  ///   - userList: The user's own list of load balancers, which replaces the described ones.
  ///   - endpoint: The control-plane endpoint, which selects the API's VIP among several.
  ///   - machines: The machines that the load balancers may run on.
  init(
    _ documents: [Document], userList: [LoadBalancerFact]?, endpoint: Located<String>?,
    machines: MachineTable
  ) {
    let sources = Self.sources(in: documents, machines: machines)
    let apiAddresses =
      (endpoint.map { [$0] } ?? []) + (userList ?? sources.described.map(\.fact)).compactMap(\.vip)
    all = sources.configured.filter { !$0.fact.servesOnlyServices(besides: apiAddresses) }
    guesses.choices = machines.guesses.choices
    all.mergeHoldersIntoProxies(endpoint: endpoint, machines: machines)
    mergeAWSOutputs()
    for index in all.indices { all[index].fact.chooseAddress(endpoint) }
    all.removeOtherServices(endpoint: endpoint, machines: machines)

    // A template counts as a config, unless a real config was found. Those of node-local proxies do
    // not count, because each serves only its own node.
    var described = sources.described
    if all.allSatisfy(\.isNodeLocal) {
      all += sources.templated
    } else {
      described += sources.templated
    }

    let draftsToAdd =
      if let userList {
        matchConfigs(toUserList: userList, replacing: described)
      } else {
        matchConfigs(toDescribed: described)
      }
    for draft in draftsToAdd { add(described: draft) }

    let isSpecComplete = documents.contains {
      $0.part.format == .haplan && $0.part.stated.balancersStatedAt != nil
    }
    dropPrograms(beyond: userList ?? (isSpecComplete ? described.map(\.fact) : []))
  }

  private static func sources(in documents: [Document], machines: MachineTable) -> Sources {
    var sources = Sources()
    for draft in drafts(in: documents, machines: machines) {
      // Every machine's config repeats the same node-local load balancer.
      let isRepeated =
        draft.isNodeLocal && !draft.fact.name.isEmpty
        && sources.configured.contains { $0.name == draft.name }
      if isRepeated { continue }

      if draft.fact.template != nil {
        sources.templated.append(draft)
      } else if draft.isDescribed {
        sources.described.append(draft)
      } else {
        sources.configured.append(draft)
      }
    }
    return sources
  }

  /// Returns one draft for each load balancer in each document.
  private static func drafts(in documents: [Document], machines: MachineTable) -> [Draft] {
    lazy var apiServerFiles = Set(
      documents.filter { $0.part.roles.contains(Component.apiServer.program) }.map(\.file))

    var drafts: [Draft] = []
    for document in documents {
      // The location of these files does not show their machine: a documentation page names it only in
      // prose, and a script that starts no API server sets up some other machine.
      let isMachineUnknown =
        document.part.explicitMachine == nil
        && (document.isPage || (document.isScript && !apiServerFiles.contains(document.file)))
      for fact in document.part.balancers {
        var draft = Draft(fact, of: document, machines: machines)
        // The file may have been assigned to this cluster only by a guess.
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
    toUserList userList: [LoadBalancerFact], replacing described: [Draft]
  ) -> [Draft] {
    // If the user declares that there is none, those that were found serve something else.
    if userList.isEmpty { all.removeAll { !$0.isNodeLocal } }

    let drafts = userList.map {
      Draft(name: $0.name, fact: $0, format: .haplan, host: $0.node?.value, isDescribed: true)
    }
    let nodeLocal = (described + drafts).filter(\.isNodeLocal)
    return nodeLocal + matchConfigs(toEntries: drafts.filter { !$0.isNodeLocal })
  }

  /// Matches the configs with the load balancers that inventories and specs list. Returns the drafts
  /// that are still to be added.
  private mutating func matchConfigs(toDescribed described: [Draft]) -> [Draft] {
    assignUnplacedConfigs(over: described.filter(\.isListedProxyHost))

    // A spec that only counts its load balancers does not say which is which.
    let areOnlyCounted = !described.isEmpty && described.allSatisfy(\.isOnlyCounted)
    return areOnlyCounted ? matchConfigs(toEntries: described) : described
  }

  /// Matches the entries of a list with configs that were found under other names, so that no load
  /// balancer is counted twice. Returns the entries that are still to be added or merged by name.
  private mutating func matchConfigs(toEntries entries: [Draft]) -> [Draft] {
    let remaining = mergeKubeVIP(from: entries)
    let unmatched = remaining.filter { entry in
      entry.fact.kind != .kubeVIP
        && !all.contains { $0.name == entry.name || $0.programName == entry.name }
    }
    let configs = candidateConfigs(for: unmatched, notNamedIn: remaining)
    if configs.isEmpty { return remaining }

    all.removeAll { draft in configs.contains { $0.name == draft.name } }
    let pairs = pair(configs, with: unmatched)
    all += pairs.flatMap { sections, entry, isCopy in
      sections.map { $0.assigned(to: entry, isCopy: isCopy) }
    }
    // A program without an entry keeps its name, and is assumed to share the last entry's VIP.
    for var config in configs
    where !pairs.contains(where: { $0.sections[0].programName == config.programName }) {
      config.fact.vip = config.fact.vip ?? unmatched.last?.fact.vip
      all.append(config)
    }

    // The entry `lb-1` is already covered if it has become the sections `lb-1/api` and `lb-1/api-int`.
    return remaining.filter { entry in
      let isSplitIntoSections =
        all.contains { $0.programName == entry.name } && !all.contains { $0.name == entry.name }
      return !isSplitIntoSections
    }
  }

  /// Drops the programs that exceed a stated count of load balancers, and records that as a conflict.
  private mutating func dropPrograms(beyond stated: [LoadBalancerFact]) {
    guard let first = stated.first,
      stated.allSatisfy({ $0.isUnnamed && $0.kind.isConfiguredPerInstance })
    else { return }

    let statedNames = stated.map(\.name)
    func isExtra(_ draft: Draft) -> Bool {
      draft.fact.kind.isConfiguredPerInstance && draft.mayHold(first.vip)
        && !statedNames.contains(draft.programName)
    }
    let extra = all.filter(isExtra).uniqued(by: \.programName)
    guard let firstExtra = extra.first else { return }

    all.removeAll(where: isExtra)
    conflicts.append(
      Conflict(
        fact: "number of load balancers", first: Located("\(stated.count)", first.span),
        second: Located("\(stated.count + extra.count)", firstExtra.fact.span), changesCount: false)
    )
  }

  /// Merges the kube-vip entries into the kube-vip configs, because it runs once on each node however many
  /// entries list it. Returns the entries that were not merged.
  private mutating func mergeKubeVIP(from entries: [Draft]) -> [Draft] {
    guard let entry = entries.first(where: { $0.fact.kind == .kubeVIP }) else { return entries }
    let configs = all.indices.filter {
      all[$0].fact.kind == .kubeVIP && all[$0].mayHold(entry.fact.vip)
    }

    // If both the entry and the configs are for single nodes, they are merged by machine later.
    let isCovered = configs.contains { all[$0].describesAllInstances || entry.host == nil }
    guard isCovered else { return entries }

    for index in configs { all[index].fact.vip = all[index].fact.vip ?? entry.fact.vip }
    return entries.filter { $0.fact.kind != .kubeVIP }
  }

  /// Returns the configs that may belong to the `unmatched` entries.
  private func candidateConfigs(for unmatched: [Draft], notNamedIn entries: [Draft]) -> [Draft] {
    let candidates = all.filter { config in
      if config.isNodeLocal || config.fact.kind == .kubeVIP { return false }
      if entries.contains(where: { $0.name == config.programName }) { return false }
      return unmatched.contains { $0.fact.kind.isSelfHosted == config.fact.kind.isSelfHosted }
    }

    let matchingByVIP = candidates.filter { config in
      unmatched.contains { config.mayHold($0.fact.vip) }
    }
    if !matchingByVIP.isEmpty { return matchingByVIP }

    // A config of the same kind is assumed to be the listed load balancer, with a conflicting VIP.
    return candidates.filter { config in unmatched.contains { $0.fact.kind == config.fact.kind } }
  }

  /// Assigns unplaced configs to an inventory's load balancer hosts. A single config applies to all
  /// hosts, and an equal number of configs is assigned one each.
  private mutating func assignUnplacedConfigs(over hosts: [Draft]) {
    guard !hosts.isEmpty, all.allSatisfy({ $0.program != nil }) else { return }
    let isAnyPlaced = hosts.contains { host in
      all.contains { $0.isOnSameMachine(as: host) || $0.host == host.name }
    }
    if isAnyPlaced { return }

    // Each program has one config file, and one draft for each section of that file.
    let programCount = all.compactMap(\.program).uniqued.count
    guard programCount == 1 || programCount == hosts.count else { return }

    all = pair(all, with: hosts).flatMap { sections, host, isCopy in
      sections.map { section in
        var section = section
        section.rename(after: host)
        section.adoptPlacement(like: host)
        if isCopy { section.clearMachineState() }
        return section
      }
    }
  }

  /// Returns the sections of one program for each entry of a list. The config of a single program is copied
  /// for every entry, and several programs are paired with the entries by a guess.
  private mutating func pair(_ configs: [Draft], with entries: [Draft])
    -> [(sections: [Draft], entry: Draft, isCopy: Bool)]
  {
    let names = configs.map(\.programName).uniqued.sorted()
    guard names.count > 1 else { return entries.enumerated().map { (configs, $1, $0 > 0) } }

    let programs = names.map { name in configs.filter { $0.programName == name } }
    let items = programs.indices.map { index in
      let backends = programs[index].flatMap { $0.fact.backends?.value ?? [] }.map(\.host).sorted()
      return Guesses.Item(index: index, name: names[index], traits: "\(backends)")
    }
    let candidates = entries.enumerated().map {
      Guesses.Item(
        index: $0, name: $1.name, traits: $1.fact.isUnnamed ? $1.fact.domains.traits : $1.name)
    }
    return guesses.pair(items, with: candidates, at: configs[0].fact.span).map {
      (programs[$0], entries[$1], false)
    }
  }

  /// Merges an AWS load balancer with its targets. They come from two outputs that do not refer to
  /// each other, so this works only if there is one of each.
  private mutating func mergeAWSOutputs() {
    let outputs = all.indices.filter { all[$0].format == .aws }
    guard outputs.count == 2,
      let balancer = outputs.first(where: { all[$0].fact.backends == nil }),
      let targetGroup = outputs.first(where: { all[$0].fact.backends != nil })
    else { return }

    all[balancer].fact.backends = all[targetGroup].fact.backends
    all[balancer].fact.mayHaveMoreBackends = all[targetGroup].fact.mayHaveMoreBackends
    all.remove(at: targetGroup)
  }

  /// Merges a declared load balancer into the one with the same name or machine. If two declarations disagree,
  /// the value becomes unknown.
  private mutating func add(described draft: Draft) {
    guard
      let match = all.firstIndex(where: { $0.name == draft.name })
        ?? all.firstIndex(where: { $0.isSameInstance(as: draft) })
    else {
      all.append(draft)
      return
    }

    // The other sections of the same program run on the same machine.
    let existing = all[match].fact
    let program = all[match].program
    for index in all.indices
    where index == match || (program != nil && all[index].program == program) {
      all[index].adoptPlacement(like: draft)
    }

    // The declared kind wins, because a loopback-only listener may be a mistake.
    if existing.kind == .nodeLocal { all[match].fact.kind = draft.fact.kind }
    if existing.vrrp.isEmpty { all[match].fact.vrrp = draft.fact.vrrp }

    let areBothDescribed = all[match].isDescribed
    all[match].fact.vip = choose(
      "vip of \(draft.name)", existing: existing.vip, declared: draft.fact.vip,
      hasEqualAuthority: areBothDescribed, isMachineList: false, hosts: { [$0] })
    all[match].fact.backends = choose(
      "backends of \(draft.name)", existing: existing.backends, declared: draft.fact.backends,
      hasEqualAuthority: areBothDescribed, isMachineList: true,
      hosts: { backends in backends.filter { !$0.isBackup }.map(\.text.value) })
  }

  /// Returns the value to use for a fact that two sources may state, and records a conflict if they differ.
  ///
  /// - Parameters:
  ///   - hasEqualAuthority: Whether both sources are equally trusted, so that a conflict returns `nil`.
  ///     Otherwise `existing` wins.
  ///   - isMachineList: True for backends and false for a VIP. Conflicting lists put the count in doubt.
  ///   - hosts: Extracts the hosts to compare and to show in the conflict.
  private mutating func choose<Value>(
    _ factName: String, existing: Located<Value>?, declared: Located<Value>?,
    hasEqualAuthority: Bool,
    isMachineList: Bool, hosts: (Value) -> [String]
  ) -> Located<Value>? {
    guard let existing, let declared else { return existing ?? declared }

    let existingKeys = Set(hosts(existing.value).map(HostName.addressKey))
    let declaredKeys = Set(hosts(declared.value).map(HostName.addressKey))
    if existingKeys == declaredKeys { return existing }

    func describe(_ value: Value) -> String {
      let names = hosts(value)
      let isSingleValue = names.count == 1 && !isMachineList
      return isSingleValue ? names[0] : Conflict.list(names)
    }
    conflicts.append(
      Conflict(
        fact: factName, first: existing.map(describe), second: declared.map(describe),
        changesCount: isMachineList))
    return hasEqualAuthority ? nil : existing
  }
}

extension LoadBalancer.Kind {
  /// Whether each instance has a config of its own, so that configs can be counted.
  fileprivate var isConfiguredPerInstance: Bool {
    isSelfHosted && self != .kubeVIP && self != .nodeLocal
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
