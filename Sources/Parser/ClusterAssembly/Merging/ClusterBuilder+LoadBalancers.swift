internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Gives each node without a zone the one that a load balancer reports for it.
  mutating func adoptBackendZones() {
    let seen = documents.flatMap { document in
      document.part.balancers.flatMap { $0.backends?.value.filter { $0.zone != nil } ?? [] }
    }
    for backend in seen {
      guard let zone = backend.zone, let index = machines[backend.host] else { continue }
      machines.addDomains(
        [FailureDomain(level: "zone", names: [zone.value], span: zone.span)], to: index)
    }
  }

  /// Returns the endpoint with the address that an installer gives its DNS name.
  func resolving(_ endpoint: Located<String>?) -> Located<String>? {
    let address = documents.firstResult {
      $0.part.endpoint?.value == endpoint?.value ? $0.part.stated.endpointAddress : nil
    }
    guard let address else { return endpoint }
    return endpoint?.map { HostPort(host: address.value, port: HostPort.parse($0)?.port).text }
  }

  /// Returns the load balancers with their nodes and backends resolved.
  mutating func buildBalancers(
    apiServers: [APIServer], members: [Member], endpoint: Located<String>?
  ) -> [LoadBalancer] {
    let declared = declaration?.balancers?.value
    guard declared != nil || documents.contains(where: { !$0.part.balancers.isEmpty }) else {
      return []
    }
    let drafts = BalancerDrafts(
      documents, userList: declared, endpoint: endpoint, machines: machines)
    var matcher = BackendMatcher(
      machines, drafts: drafts.all, apiServers: apiServers, members: members,
      workerNames: documents.flatMap(\.part.stated.workerNames))
    conflicts += drafts.conflicts
    machines.guesses.append(drafts.guesses)
    for node in declared?.compactMap(\.node) ?? [] where matcher.node(at: node.value) == nil {
      let message =
        "`load-balancers` names \(node.value), which is not a known control-plane node, so it is "
        + "assumed to be another machine"
      missingFacts.append(
        MissingFact(about: "cluster", fact: "node", message: message, span: node.span))
    }
    // If the nodes were inferred, the backends have already been added as nodes.
    if nodeCountEvidence.basis == .stated {
      matcher.pairUnknownBackends(of: drafts.all, guesses: &machines.guesses)
    }
    let provisioned = documents.flatMap(\.provisioners).flatMap(\.document.part.balancers)
    let provisionedHosts = HostTable(provisioned) { [$0.name] }
    let balancers = drafts.all.map { draft in
      var fact = draft.fact
      if let confirmed = declaration?.confirmedBalancers, fact.isOnOwnHost, fact.vip == nil {
        fact.vip = confirmed.value.map { Located($0, confirmed.span) }
      }
      if fact.domains.isEmpty, let machine = provisionedHosts[draft.programName] {
        fact.domains = provisioned[machine].domains
      }
      let node = matcher.node(of: draft)
      drafts.followPath(
        from: endpoint, to: draft, isOnControlPlane: node.map { nodes[$0].isControlPlane } ?? false,
        into: &fact)
      addObservations(of: draft, among: drafts.all, on: node, to: &fact)
      // Backends whose addresses are all unknown are not absent.
      let areUnknown = fact.mayHaveMoreBackends && fact.backends?.value.isEmpty == true
      let backends =
        areUnknown || drafts.routesToOtherBalancers(draft, machines: machines)
        ? nil
        : draft.fact.backends.map { list in
          LoadBalancer.Backends.stated(
            list.value.map { matcher.backend($0, of: draft) }, list: list.span)
        }
      return LoadBalancer(
        fact, name: draft.name, program: draft.program, format: draft.format, node: node,
        backends: backends ?? .all)
    }
    let own = Set(balancers.filter(\.routesToThisCluster).compactMap(\.program))
    var pods: Set<String?> = []
    let kept = balancers.filter { balancer in
      // Every node applies the same Pod, and the first stands for whichever runs it.
      if balancer.kubeVIP?.isSinglePod == true { return pods.insert(balancer.vip?.value).inserted }
      return balancer.program.map(own.contains) != true || !balancer.routesToAnotherCluster
    }
    return sharingHolders(spreadingHolders(kept, over: apiServers))
  }

  /// Adds the state of a load balancer's machine, even if that has no config for it.
  private func addObservations(
    of draft: BalancerDrafts.Draft, among all: [BalancerDrafts.Draft], on node: Int?,
    to fact: inout LoadBalancerFact
  ) {
    guard fact.kind.isSelfHosted,
      documents.contains(where: { $0.hostState != nil || $0.part.isLive || !$0.blankHosts.isEmpty })
    else { return }
    let machine = node.map { nodes[$0].name } ?? draft.programName
    let peers = all.filter { !$0.isDescribed && $0.mayHold(fact.vip) && $0.fact.kind.isSelfHosted }
    if fact.kind == .kubeVIP {
      // A list of pods that shows kube-vip on other nodes would show it on this one too.
      let lists = Set(peers.filter { $0.fact.isRunning[.kubeVIP] != nil }.map(\.fact.span.file))
      guard draft.isDescribed,
        documents.contains(where: { lists.contains($0.file) && self.node(of: $0) == machine })
      else { return }
      fact.programs = [.kubeVIP]
      fact.isRunning = [.kubeVIP: false]
      return
    }
    let hosts = HostTable([machine] + draft.ownAddresses)
    let state = hostStates.first {
      ([$0.name] + $0.state.addresses).contains(where: hosts.contains)
    }?.state
    guard let state,
      let proxy = draft.isDescribed
        ? FormatName(rawValue: fact.kind.rawValue) ?? peers.first?.format : draft.format
    else { return }
    let needsKeepalived =
      !fact.vrrp.isEmpty || fact.vip != nil && peers.contains { !$0.fact.vrrp.isEmpty }
    fact.programs = ([proxy] + (needsKeepalived ? [.keepalived] : [])).uniqued
    fact.isRunning = state.isRunning
  }

  /// Gives the nodes that a count added the VIP holder of the only node that was found.
  private mutating func sharingHolders(_ balancers: [LoadBalancer]) -> [LoadBalancer] {
    guard let (found, added) = assumedCopies else { return balancers }
    let holders = balancers.filter { balancer in
      balancer.node == found && balancer.listedBackends.isEmpty
        && (balancer.kind == .kubeVIP && balancer.placement == nil || balancer.format == .talos)
        && balancer.vip != nil
        && balancer.kubeVIP?.isSinglePod != true
        && !balancers.contains { $0.node != found && $0.vip?.value == balancer.vip?.value }
    }
    guard let first = holders.first else { return balancers }
    guesses.append(
      Located(.everyNodeHoldsVIP(like: nodes[found].name), first.span))
    return balancers
      + holders.flatMap { holder in
        added.map {
          holder.replica(
            named: "\(holder.kind == .kubeVIP ? "kube-vip" : "vip")-\(nodes[$0].name)", on: $0,
            in: [])
        }
      }
  }

  /// Replaces each entry that stands for a VIP holder on several nodes with one instance per node.
  private func spreadingHolders(
    _ balancers: [LoadBalancer], over apiServers: [APIServer]
  ) -> [LoadBalancer] {
    guard balancers.contains(where: { $0.kind == .kubeVIP || $0.placement != nil }) else {
      return balancers
    }
    var spread: Set<[String?]> = []
    // The config of a DaemonSet outranks a spec's entries for its instances.
    let configs = balancers.filter { $0.placement != nil && $0.node == nil && $0.format != .haplan }
    let replaced = balancers.filter { entry in
      entry.format == .haplan && entry.node != nil && entry.stoppedProgram == nil
        && configs.contains {
          $0.vip?.value == entry.vip?.value && [$0.kind, .other].contains(entry.kind)
            && holders(of: $0, among: apiServers.compactMap(\.node))?.isEmpty == false
        }
    }
    let balancers = balancers.filter { own in !replaced.contains { $0.name == own.name } }
    return balancers.flatMap { balancer -> [LoadBalancer] in
      guard balancer.node == nil, balancer.domains.isEmpty,
        let hosts = holders(of: balancer, among: apiServers.compactMap(\.node)), !hosts.isEmpty
      else { return [balancer] }
      let group = balancers.filter {
        $0.kind == balancer.kind && $0.vip?.value == balancer.vip?.value
      }
      let unplaced = group.filter { $0.node == nil }
      guard balancer.placement != nil || unplaced.count == 1 else {
        // A count of instances does not say which nodes run them, unless all do.
        guard balancer.isUnnamed, unplaced.count == hosts.count,
          let index = unplaced.firstIndex(where: { $0.name == balancer.name })
        else { return [balancer] }
        return [balancer.replica(named: balancer.name, on: hosts[index], in: [])]
      }
      // A DaemonSet may be in the input twice, as a manifest and as the command that prints it.
      guard spread.insert([balancer.kind.rawValue, balancer.vip?.value]).inserted else { return [] }
      return hosts.filter { host in !group.contains { $0.node == host } }.map { host in
        let name =
          replaced.first { $0.node == host }?.name ?? "\(balancer.name)-\(nodes[host].name)"
        return balancer.replica(named: name, on: host, in: [])
      }
    }
  }

  /// Returns the control-plane nodes that run an entry without a node, or `nil` if they are unknown
  /// or if workers run it too.
  private func holders(of balancer: LoadBalancer, among servers: [Int]) -> [Int]? {
    if balancer.kubeVIP?.isSinglePod == true { return Array(servers.prefix(1)) }
    let isListed = balancer.kind == .kubeVIP && balancersStatedAt != nil
    guard let placement = balancer.placement else { return isListed ? servers : nil }
    guard nodeCountEvidence.basis != .unknown else { return nil }
    let labels = nodeLabels
    let results = servers.map { placement.selects(labels[nodes[$0].name], isControlPlane: true) }
    let workers = documents.lazy.flatMap(\.part.stated.workerNames)
    let isOnWorkers = workers.contains { name in
      placement.selects(labels[name], isControlPlane: false) != false
        && !nodes.contains { $0.name == name }
    }
    guard isListed || !results.contains(nil) && !isOnWorkers else { return nil }
    return zip(servers, results).filter { $1 != false }.map(\.0)
  }

  /// Returns the location of the first VIP holder if the holders are known to be the complete list
  /// of load balancers. That requires the config of every control-plane node that is not a holder, or of
  /// every unicast peer.
  func completeHolderListSpan(_ balancers: [LoadBalancer], of endpoint: Located<String>?) -> Span? {
    guard nodeCountEvidence.basis != .unknown, !balancers.isEmpty else { return nil }
    let vips = balancers.compactMap(\.vip).map { HostName.addressKey($0.value) }.uniqued
    let stated = endpoint.map { HostName.addressKey($0.value) }
    // A DNS name is assumed to resolve to the only VIP, but only if that adds no outage.
    let isAssumed = !vips.contains { $0 == stated }
    guard !isAssumed || vips.count == 1 && stated.flatMap(IPAddress.parse) == nil else {
      return nil
    }
    let holders = balancers.filter {
      $0.vip.map { HostName.addressKey($0.value) } == (isAssumed ? vips[0] : stated)
    }
    let controlPlane = Set(nodes.indices.filter { nodes[$0].isControlPlane })
    guard controlPlane.count > 1, !holders.isEmpty else { return nil }
    let others = controlPlane.subtracting(holders.compactMap(\.node))
    if others.isEmpty || holders.allSatisfy({ $0.kubeVIP?.isSinglePod == true }) {
      return holders.first?.span
    }
    guard !isAssumed, !holders.contains(where: \.isGuessed) else { return nil }
    if Self.areAllUnicastPeers(holders) { return holders.first?.span }
    let areOnControlPlane = holders.allSatisfy { $0.node.map(controlPlane.contains) ?? false }
    let isKnown =
      holders.allSatisfy { $0.placement != nil }
      || others.allSatisfy { hasKnownComponents(nodes[$0].name) }
    return areOnControlPlane && isKnown ? holders.first?.span : nil
  }

  /// Returns whether each holder sends its VRRP adverts to exactly the other holders.
  private static func areAllUnicastPeers(_ holders: [LoadBalancer]) -> Bool {
    let instances = holders.map { holder in
      holder.vrrp.first { $0.addresses.contains { $0.value == holder.vip?.value } }
    }
    let sources = zip(holders, instances).map { ($1?.unicastSource ?? $0.address)?.value }
    let all = Set(sources)
    return all.count > 1 && !all.contains(nil)
      && zip(sources, instances).allSatisfy { source, instance in
        Set((instance?.unicastPeers?.value ?? []).map(\.value) + [source]) == all
      }
  }

  /// Returns whether a node's own files, or a complete Talos config, show what it runs.
  private func hasKnownComponents(_ node: String) -> Bool {
    documents.contains { document in
      document.part.isWhole
        ? document.part.format == .talos && document.part.nodesStatedAt != nil
        : !document.part.flagSets.isEmpty && self.node(of: document) == node
    }
  }
}

extension LoadBalancer {
  /// Whether a backend is an API server of this cluster.
  fileprivate var routesToThisCluster: Bool { listedBackends.contains { $0.apiServer != nil } }

  /// Whether all backends are known to match no API server. If a sibling section routes to
  /// this cluster, this one serves another cluster.
  fileprivate var routesToAnotherCluster: Bool {
    hasAllBackends && !listedBackends.isEmpty
      && listedBackends.allSatisfy { $0.isStray }
  }
}
