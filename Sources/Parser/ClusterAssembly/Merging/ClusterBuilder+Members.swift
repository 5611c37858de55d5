internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Returns the members of the main etcd cluster, and the evidence for that list, and records conflicts
  /// between the sources. The API servers' `endpointLists` are used only if no source lists all members.
  mutating func memberFacts(
    endpointLists: [EndpointList]
  ) -> ([MemberFact], EtcdCluster.Membership) {
    let sources = withoutFormerMembers(memberSources())
    if sources.count == 1, let source = sources.first, source.isComplete {
      return (source.facts, .all(source.basis, source.span, count: source.facts.count))
    }

    let table = MemberTable(sources, machines: machines)
    machines.guesses.append(table.guesses)
    guard var comparison = MemberListComparison(sources, table: table) else {
      // The comparison needs one complete list to check the others against, and there is none.
      return inferMembers(found: table, endpointLists: endpointLists)
    }

    // Members derived from the nodes are only an expectation. They can contradict a real member list
    // only if the config states the node count and puts a member on each node.
    let declaresMemberOnEachNode = documents.contains {
      $0.part.memberList == .onEachNode && !$0.part.isLive
    }
    for (index, source) in sources.enumerated() {
      let isComparable =
        !source.isDerivedFromNodes || (source.basis == .stated && declaresMemberOnEachNode)
      if isComparable { comparison.compare(sourceAt: index) }
    }

    for conflict in comparison.conflicts where !conflicts.contains(conflict) {
      conflicts.append(conflict)
    }
    return (comparison.members, comparison.membership)
  }

  // MARK: Sources

  /// The precedence of a list that is derived from nodes or endpoints. It ranks like a spec, unless all
  /// documents are less trusted, as documentation pages are.
  private var derivedListPrecedence: Precedence {
    Precedence(.declared, limit: documents.map(\.part.provenance.limit).max() ?? .observed)
  }

  /// Returns all sources of members, with the highest precedence first.
  private func memberSources() -> [MemberSource] {
    // An older `--initial-cluster` flag may still name members that were removed since.
    let memberLists = InitialClusterLists(documents)
    var sources = documents.indices.compactMap { index in
      source(of: documents[index], members: memberLists.currentMembers(ofDocumentAt: index))
    }
    Self.markEndpointStatusAsPartial(in: &sources)
    if let source = membersImpliedByNodes() { sources.append(source) }

    // The sort is stable, so sources of equal precedence stay in file order.
    sources.sort { $0.precedence > $1.precedence }
    return sources
  }

  /// `etcdctl endpoint status --cluster` skips unstarted members, which have no client URL. Marking its
  /// list as partial avoids a false conflict with `etcdctl member list`, which includes them.
  private static func markEndpointStatusAsPartial(in sources: inout [MemberSource]) {
    let listWithUnstarted = sources.first {
      $0.isComplete && $0.facts.contains { fact in !fact.isStarted }
    }
    guard let listWithUnstarted else { return }

    let startedCount = listWithUnstarted.facts.count(where: \.isStarted)
    for (index, source) in sources.enumerated()
    where source.precedence == listWithUnstarted.precedence {
      // `endpoint status` prints no peer URLs.
      let isEndpointStatus = source.facts.allSatisfy(\.peerURLs.isEmpty)
      if isEndpointStatus, source.facts.count == startedCount { sources[index].isComplete = false }
    }
  }

  /// Returns the members that stacked etcd implies, one per node; `nil` if the nodes imply none.
  private func membersImpliedByNodes() -> MemberSource? {
    let evidence = evidenceForMemberOnEachNode
    let isOnEachNode = evidence != nil

    // `appearsStacked` is weaker: one stacked node is enough. It implies members only on nodes without files.
    guard isOnEachNode || (hasNodesWithoutFiles && appearsStacked) else { return nil }

    let isImplicitlyStacked = isImplicitlyStacked
    let facts = nodesWithImpliedMember(isOnEachNode: isOnEachNode).map { node in
      var fact = MemberFact(span: node.span)
      fact.node = Located(node.name, node.span)
      // Without an etcd config to name the member, use its node's name, as kubeadm does.
      if isImplicitlyStacked { fact.name = fact.node }
      return fact
    }
    guard let span = nodeCountEvidence.span ?? facts.first?.span else { return nil }

    // "3 nodes" states "3 members" only if a file also states that etcd is on each node. Otherwise
    // the basis is `.seen`, which covers any unstated count that is assumed to be complete.
    let isOnlyNodeCountStated = nodeCountEvidence.basis == .stated && evidence != .stated
    let memberCountBasis = isOnlyNodeCountStated ? Basis.seen : nodeCountEvidence.basis
    let isComplete = isOnEachNode && nodeCountEvidence.basis != .unknown && !facts.isEmpty
    return MemberSource(
      facts: facts, span: span, precedence: derivedListPrecedence, isComplete: isComplete,
      basis: memberCountBasis, isDerivedFromNodes: true)
  }

  /// Returns every node that can run a member if `isOnEachNode`, and otherwise only the control-plane
  /// nodes without files.
  private func nodesWithImpliedMember(isOnEachNode: Bool) -> [Node] {
    nodes.indices.filter { index in
      if machines.records[index].fact?.runsOnlyEtcd == true { return isOnEachNode }
      guard nodes[index].isControlPlane, mayRunEtcd(index) else { return false }
      return isOnEachNode || machines.lacksFiles(index)
    }.map { nodes[$0] }
  }

  /// Returns a document's members as a source; `nil` if the document has no member list.
  private func source(of document: Document, members: [MemberFact]) -> MemberSource? {
    let completeListSpan = document.part.memberList.statedAt
    let isComplete = completeListSpan != nil
    guard isComplete || !members.isEmpty else { return nil }

    let etcdFlags = document.part.flagSets.last { $0.component == .etcd }
    let span = completeListSpan ?? etcdFlags?.flag("initial-cluster")?.valueSpan ?? members[0].span

    // The roles in `kubectl get nodes` show only where members should be, so they rank as config, below
    // etcd's own list.
    let isFromLiveNodeRoles = document.part.isLive && isComplete && !document.part.nodes.isEmpty
    let precedence =
      isFromLiveNodeRoles
      ? Precedence(.configured, limit: document.part.provenance.limit) : document.part.precedence

    return MemberSource(
      facts: placingLocalMember(of: document, among: members), span: span, precedence: precedence,
      isComplete: isComplete, isBootstrapList: document.part.hasBootstrapList)
  }

  /// Places the member that a node's etcd config starts on that node.
  private func placingLocalMember(of document: Document, among members: [MemberFact])
    -> [MemberFact]
  {
    let etcdFlagSets = document.part.flagSets.filter { $0.component == .etcd }
    guard !etcdFlagSets.isEmpty, let machine = node(of: document),
      nodes.contains(where: { $0.name == machine })
    else { return members }

    // A config on m2 with `--name m1` is a copy of m1's, so m2 does not run that member.
    let localName = etcdFlagSets.compactMap { $0.flag("name")?.text }.last
    let isCopiedConfig = localName != machine && nodes.contains { $0.name == localName }
    if isCopiedConfig { return members }

    var members = members
    for index in members.indices
    where members[index].node == nil && document.machine(running: members[index]) != nil {
      members[index].node = Located(machine, members[index].span)
    }
    return members
  }

  /// Whether the machines form separate clusters, because each etcd bootstraps alone or the servers
  /// do not join each other.
  var formsSeparateClusters: Bool {
    if !unjoinedServers.isEmpty { return true }
    guard flagSets.count(where: { $0.component == .etcd }) > 1 else { return false }
    let members = commands(of: .etcd)
    return members.count > 1 && members.allSatisfy(\.invocation.hasNoPeers)
  }

  /// Returns the way in which each server's config makes it enter the cluster.
  func serverStarts() -> [SeparateServer] {
    guard documents.contains(where: { $0.part.stated.start != nil }) else { return [] }
    var machines: Set<String> = []
    let first = documents.map(\.part.stated).first { $0.start?.value == .startsNewCluster }
    return documents.compactMap { document -> SeparateServer? in
      guard let start = document.part.stated.start, let machine = node(of: document),
        machines.insert(machine).inserted
      else { return nil }
      let way = joinThroughProxy(start) ?? start.value
      var mustMatchSettings = document.part.stated.mustMatchSettings
      if case .joins = way {} else { mustMatchSettings = [:] }
      let differing = mustMatchSettings.filter { key, value in
        (first?.mustMatchSettings[key]).map { $0.value != value.value } == true
      }.min { $0.key < $1.key }
      return SeparateServer(
        machine: machine, start: differing.map { .differs(in: $0.key) } ?? way,
        place: differing?.value.span ?? start.span)
    }
  }

  /// Returns the join of a server whose port looks like a typo, if a proxy listens on that port.
  private func joinThroughProxy(_ start: Located<ServerStart>) -> ServerStart? {
    guard case .joinAddressUnreachable(let rightURL?) = start.value,
      let url = file(start.span.file)?.text(start.span),
      url.hasSubstring("https://"), let port = EndpointURL.parse(url)?.port,
      ![StandardPort.apiServer, StandardPort.rke2Supervisor].contains(port),
      documents.flatMap(\.part.balancers).contains(where: { $0.listenPorts?.contains(port) == true }
      )
    else { return nil }
    return .joins(port: EndpointURL.parse(rightURL)?.port)
  }

  /// Returns the servers whose current config does not put them in one cluster with the others.
  func separateServers() -> [SeparateServer] {
    let servers = serverStarts()
    let founders = servers.filter { $0.start == .startsNewCluster }
    let separate = servers.filter { server in
      switch server.start {
      case .startsNewCluster: founders.count > 1
      case .joins: false
      case .lacks, .isSingle:
        servers.contains { other in
          // Port 9345 means RKE2, which needs no such option.
          if case .joins(let port) = other.start {
            port != 9345
          } else {
            other.start == .startsNewCluster
          }
        }
      case .joinAddressUnreachable, .differs: true
      }
    }
    return separate.map { server in
      var server = server
      server.founder = founders.first { $0.machine != server.machine }?.machine
      return server
    }
  }

  /// Returns whether a node may run etcd, which it may unless its declared components omit etcd.
  func mayRunEtcd(_ node: Int) -> Bool {
    machines.records[node].fact?.components.contains(.etcd) ?? true
  }

  // MARK: Lower bounds

  /// Infers the members if no source lists them all: from the API servers' endpoints, or else from
  /// the members that were found.
  private mutating func inferMembers(found: MemberTable, endpointLists: [EndpointList]) -> (
    [MemberFact], EtcdCluster.Membership
  ) {
    if formsSeparateClusters { noteSeparateClusters() }

    guard let listed = sourceFromEndpoints(endpointLists, found: found) else {
      let facts = removingFormerMembers(found.entries.map(\.fact))
      return (facts, membership(of: facts))
    }
    if found.entries.isEmpty {
      return (listed.facts.map(\.namedAfterHost), .namedByEndpoints(listed.span))
    }

    // A single endpoint is not the whole cluster if another member was found.
    let merged = merge(listed, into: found)
    let hasOnlySingleEndpoints = endpointLists.allSatisfy { $0.endpoints.count < 2 }
    if hasOnlySingleEndpoints, !merged.unlisted.isEmpty {
      let facts = found.entries.map(\.fact)
      return (facts, membership(of: facts))
    }
    return ((merged.listed + merged.unlisted).map(\.namedAfterHost), .namedByEndpoints(listed.span))
  }

  private mutating func noteSeparateClusters() {
    guard let span = documents.first?.part.anchor else { return }
    let message =
      unjoinedServers.isEmpty
      ? "each etcd member bootstraps its own cluster; list all members in --initial-cluster"
      : "these servers do not join the same cluster"
    missingFacts.append(MissingFact(about: "etcd", topic: .members, message: message, span: span))
  }

  /// Returns the members that the API servers list; `nil` if the lists do not show the whole cluster.
  private func sourceFromEndpoints(_ lists: [EndpointList], found: MemberTable) -> MemberSource? {
    // A single endpoint is usually just the local member, so such lists are only a fallback.
    var usableLists = lists.filter { $0.endpoints.count >= 2 }
    var minMemberCount = 2
    if usableLists.isEmpty, found.entries.count < 2 {
      usableLists = lists.filter { isSingleSharedAddress($0, among: lists) }
      minMemberCount = 1
    }

    guard let list = fullestList(among: usableLists) else { return nil }
    let facts = membersNamed(by: list)
    guard facts.count >= minMemberCount else { return nil }

    // An etcd unit without a name or URL runs one of the listed members. `MemberTable` pairs the two
    // only if the list is marked as complete.
    let hasAnonymousMember = found.entries.contains(where: \.fact.isAnonymous)
    return MemberSource(
      facts: facts, span: list.span, precedence: derivedListPrecedence,
      isComplete: hasAnonymousMember)
  }

  /// Returns the members of `source` with the facts found about them, and the found members that it omits.
  private mutating func merge(_ source: MemberSource, into found: MemberTable) -> (
    listed: [MemberFact], unlisted: [MemberFact]
  ) {
    var table = found
    table.add(source)
    machines.guesses.append(table.guesses)
    let listed = table.members.last ?? []
    let unmatched = table.entries.indices.filter {
      !table.entries[$0].isDerivedFromNodes && !listed.contains($0)
    }

    // Each listed member can account for one found member that has no name or URL.
    let presumedListed = unmatched.filter { table.entries[$0].fact.isAnonymous }.prefix(
      listed.count)
    let unlisted = unmatched.filter { !presumedListed.contains($0) }
    return (listed.map { table.entries[$0].fact }, unlisted.map { table.entries[$0].fact })
  }

  /// Returns the membership of the members that were found. They are assumed to be all if there are
  /// two or more, or one on every node.
  private func membership(of facts: [MemberFact]) -> EtcdCluster.Membership {
    let etcdNodeCount = nodes.indices.count { nodes[$0].isControlPlane && mayRunEtcd($0) }
    let isOnEveryNode =
      nodeCountEvidence.basis != .unknown && etcdNodeCount == facts.count && appearsStacked
    let appearsComplete = facts.count >= 2 || isOnEveryNode
    guard appearsComplete, !mayHaveUnseenMembers, let span = facts.first?.span else {
      return .atLeast(max(1, facts.count))
    }
    return .all(nodeCountEvidence.basis == .assumed ? .assumed : .seen, span, count: facts.count)
  }

  private var mayHaveUnseenMembers: Bool {
    // An open list indicates more members, unless the user has supplied the count.
    let isCountFromUser = nodeCountEvidence.basis == .assumed
    let hasOpenList = !isCountFromUser && documents.contains { $0.part.memberList == .open }
    let dependsOnUnknownNodeCount =
      nodeCountEvidence.basis == .unknown
      && documents.contains { $0.part.memberList == .onEachNode }
    return hasOpenList || dependsOnUnknownNodeCount || formsSeparateClusters
  }

  /// Returns whether every API server uses the same single IP address, which makes that member a
  /// single point of failure. A host name does not qualify, because it may be a load balancer.
  private func isSingleSharedAddress(_ list: EndpointList, among lists: [EndpointList]) -> Bool {
    guard list.endpoints.count == 1 else { return false }
    if documents.contains(where: { $0.part.memberList == .onEachNode }) { return false }

    let url = list.endpoints[0].value
    guard let host = EndpointURL.parse(url)?.host, let address = IPAddress.parse(host) else {
      return false
    }

    let appliesToAllMachines = list.machine == nil
    if appliesToAllMachines { return true }
    return !address.isLoopback && lists.count >= 2
      && lists.allSatisfy { $0.endpoints.map(\.value) == [url] }
  }

  /// Returns one member for each distinct endpoint that is not a loopback address.
  private func membersNamed(by list: EndpointList) -> [MemberFact] {
    Self.distinctRemoteEndpoints(list.endpoints).map { endpoint, _ in
      var fact = MemberFact(span: endpoint.span)
      fact.clientURLs = [endpoint]
      return fact
    }
  }
}

extension MemberFact {
  /// A copy in which an unnamed member has the name of its host.
  fileprivate var namedAfterHost: MemberFact {
    guard name == nil, let url = clientURLs.first, let host = EndpointURL.parse(url.value)?.host
    else { return self }
    var fact = self
    fact.name = Located(host, url.span)
    return fact
  }
}
