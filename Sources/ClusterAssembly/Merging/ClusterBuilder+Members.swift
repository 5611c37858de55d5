internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Returns the members of the main etcd cluster, and the evidence for that list.
  mutating func memberFacts(
    _ lists: [EndpointList]
  ) -> ([MemberFact], EtcdCluster.Membership) {
    let sources = withoutFormerMembers(memberSources())
    if sources.count == 1, let source = sources.first, source.isComplete {
      return (source.facts, .all(source.basis, source.span, count: source.facts.count))
    }

    let table = MemberTable(sources, nodes: nodes, hosts: hosts())
    guard var comparison = MemberListComparison(sources, table: table) else {
      return namedOrSeen(table, lists)
    }

    // A node list shows only where members should be, so it can contradict a member list only if the
    // config states the nodes and puts a member on each.
    let declaresMemberOnEachNode = documents.contains {
      $0.part.memberList == .onEachNode && !$0.part.isLive
    }
    for (index, source) in sources.enumerated() {
      let isComparable = !source.isByNodes || (source.basis == .stated && declaresMemberOnEachNode)
      if isComparable { comparison.compare(sourceAt: index) }
    }

    for conflict in comparison.conflicts where !conflicts.contains(conflict) {
      conflicts.append(conflict)
    }
    return (comparison.members, comparison.membership)
  }

  // MARK: Sources

  /// The highest authority that any document can have, and so any fact derived from them.
  private var highestAuthority: Authority {
    documents.map(\.part.provenance.limit).max() ?? .observed
  }

  /// Returns all sources of members, with the highest precedence first.
  private func memberSources() -> [MemberSource] {
    let lists = InitialClusterLists(documents)
    var sources = documents.indices.compactMap { source(of: documents[$0], lists.members(of: $0)) }
    Self.markListsOfStartedMembersPartial(in: &sources)
    if let source = sourceFromNodes() { sources.append(source) }
    if sources.count < 2 { return sources }

    // Sources of equal precedence keep their order.
    return sources.enumerated()
      .sorted { ($1.element.precedence, $0.offset) < ($0.element.precedence, $1.offset) }
      .map(\.element)
  }

  /// `etcdctl endpoint status --cluster` skips unstarted members, which have no client URL. Its list must
  /// not contradict the output of `etcdctl member list`, which includes them.
  private static func markListsOfStartedMembersPartial(in sources: inout [MemberSource]) {
    let fullList = sources.first { $0.isComplete && !$0.facts.allSatisfy(\.isStarted) }
    guard let fullList else { return }

    let startedCount = fullList.facts.count(where: \.isStarted)
    for (index, source) in sources.enumerated() where source.precedence == fullList.precedence {
      let isEndpointList = source.facts.allSatisfy(\.peerURLs.isEmpty)
      if isEndpointList, source.facts.count == startedCount { sources[index].isComplete = false }
    }
  }

  /// Returns the members that stacked etcd implies, one per node; `nil` if the nodes imply none.
  private func sourceFromNodes() -> MemberSource? {
    let isImplicitlyStacked = isImplicitlyStacked
    let isStatedOnEachNode =
      documents.contains { $0.part.memberList == .onEachNode } && !bootstrapSeparately
    let isOnEachNode =
      isStatedOnEachNode || (isInferred && isDatastoreUnknown)
      || (isImplicitlyStacked && !bootstrapSeparately)
    // Machines without files are assumed to be like those with files.
    guard isOnEachNode || (!nodesWithoutFiles.isEmpty && appearsStacked) else { return nil }

    let facts = nodesWithImpliedMember(isOnEachNode: isOnEachNode).map { node in
      var fact = MemberFact(span: node.span)
      fact.node = Located(node.name, node.span)
      if isImplicitlyStacked { fact.name = fact.node }
      return fact
    }
    guard let span = number.place ?? facts.first?.span else { return nil }

    // A stated number of nodes is not a stated number of members if the topology is only inferred.
    let isOnlyNodeCountStated = number.basis == .stated && !isStatedOnEachNode
    return MemberSource(
      facts: facts, span: span, precedence: Precedence(.declared, limit: highestAuthority),
      isComplete: isOnEachNode && number.basis != .unknown && !facts.isEmpty,
      basis: isOnlyNodeCountStated ? .seen : number.basis, isByNodes: true)
  }

  /// Returns every node that can run a member if `isOnEachNode`, and otherwise only those without files.
  private func nodesWithImpliedMember(isOnEachNode: Bool) -> [Node] {
    nodes.filter { node in
      if nodeFacts[node.name]?.runsOnlyEtcd == true { return isOnEachNode }
      guard node.isControlPlane, hostsMember(node) else { return false }
      return isOnEachNode || nodesWithoutFiles.contains(node.name)
    }
  }

  private func source(of document: Document, _ members: [MemberFact]) -> MemberSource? {
    guard !members.isEmpty || document.part.memberList.statedAt != nil else { return nil }
    let etcd = document.part.flagSets.last { $0.component == .etcd }
    let span =
      document.part.memberList.statedAt ?? etcd?.flag("initial-cluster")?.valueSpan
      ?? members[0].span
    let ownName = document.part.flagSets.filter { $0.component == .etcd }
      .compactMap { $0.flag("name")?.text }.last
    var facts = members
    if let machine = node(of: document), etcd != nil, nodes.contains(where: { $0.name == machine })
    {
      // A machine with a copy of another node's etcd config does not run that member.
      let isCopied = nodes.contains { $0.name == ownName && ownName != machine }
      for index in facts.indices where facts[index].node == nil && !isCopied {
        let isOwn = ownName.map { facts[index].name?.value == $0 } ?? (facts.count == 1)
        if isOwn { facts[index].node = Located(machine, facts[index].span) }
      }
    }
    let isComplete = document.part.memberList.statedAt != nil
    // Node roles show where members should be, but only etcd's own list shows which exist.
    let isByRoles = isComplete && !document.part.nodes.isEmpty
    return MemberSource(
      facts: facts, span: span,
      precedence: document.part.isLive && isByRoles
        ? Precedence(.configured, limit: document.part.provenance.limit) : document.part.precedence,
      isComplete: isComplete,
      isBootstrapList: document.part.hasBootstrapList)
  }

  /// Whether the machines form separate clusters, because each etcd bootstraps alone or the servers
  /// do not join each other.
  private var bootstrapSeparately: Bool {
    guard separate.isEmpty else { return true }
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
      var mustMatchSettings = document.part.stated.mustMatchSettings
      if case .joins = start.value {} else { mustMatchSettings = [:] }
      let differing = mustMatchSettings.filter { key, value in
        (first?.mustMatchSettings[key]).map { $0.value != value.value } == true
      }.min { $0.key < $1.key }
      return SeparateServer(
        machine: machine, start: differing.map { .differs(in: $0.key) } ?? start.value,
        place: differing?.value.span ?? start.span)
    }
  }

  /// Returns the servers whose current config does not put them in one cluster with the others.
  func separateServers() -> [SeparateServer] {
    let servers = serverStarts()
    let founders = servers.filter { $0.start == .startsNewCluster }
    return servers.filter { server in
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
  }

  func hostsMember(_ node: Node) -> Bool {
    nodeFacts[node.name]?.components.contains(.etcd) ?? true
  }

  // MARK: Lower bounds

  /// Infers the members if no source lists them all: from the API servers' endpoints, or else from
  /// the members that were found.
  private mutating func namedOrSeen(
    _ seen: MemberTable, _ lists: [EndpointList]
  ) -> ([MemberFact], EtcdCluster.Membership) {
    if bootstrapSeparately, let place = documents.first?.part.anchor {
      missingFacts.append(
        MissingFact(
          about: "etcd", topic: .members,
          message: separate.isEmpty
            ? "each etcd member bootstraps its own cluster; list all members in --initial-cluster"
            : "these servers do not join the same cluster",
          span: place))
    }
    let naming = seen.entries.count < 2 ? lists.filter { isOfAll($0, lists) } : []
    let several = lists.filter { $0.endpoints.count >= 2 }
    let named = membersNamed(by: several.isEmpty ? naming : several)
    guard !named.isEmpty, let span = (several.first ?? naming.first)?.span,
      named.count >= 2 || several.isEmpty
    else {
      let facts = removingFormerMembers(seen.entries.map(\.fact))
      return (facts, membership(of: facts))
    }
    if seen.entries.isEmpty { return (named.map(\.namedAfterHost), .namedByEndpoints(span)) }
    // A unit whose settings are missing runs one of the listed members.
    let hasAnonymousMember = seen.entries.contains(where: \.fact.isAnonymous)
    let list = MemberSource(
      facts: named, span: span, precedence: Precedence(.declared, limit: highestAuthority),
      isComplete: hasAnonymousMember)
    var table = seen
    table.add(list)
    let members = table.members[seen.members.count]
    let others = table.entries.indices.filter {
      !table.entries[$0].isByNodes && !members.contains($0)
    }
    // Members without a name or URL are among the listed ones.
    let open = others.filter { table.entries[$0].fact.isAnonymous }.prefix(members.count)
    let further = others.filter { !open.contains($0) }
    // If a member was found besides the only endpoint, there may be more.
    if several.isEmpty, !further.isEmpty {
      return (seen.entries.map(\.fact), membership(of: seen.entries.map(\.fact)))
    }
    let facts = (members + further).map { table.entries[$0].fact.namedAfterHost }
    return (facts, .namedByEndpoints(span))
  }

  /// Returns the membership of the members that were found. They are assumed to be all if there are
  /// two or more, or one on every node.
  private func membership(of facts: [MemberFact]) -> EtcdCluster.Membership {
    let isDeclaredOpen =
      number.basis != .assumed && documents.contains { $0.part.memberList == .open }
    let followsUnknownNodes =
      number.basis == .unknown && documents.contains { $0.part.memberList == .onEachNode }
    let isOpen = isDeclaredOpen || followsUnknownNodes || bootstrapSeparately
    let hosts = nodes.filter { $0.isControlPlane && hostsMember($0) }
    let isOnAll = number.basis != .unknown && hosts.count == facts.count && appearsStacked
    guard let place = facts.first?.span, !isOpen, facts.count >= 2 || isOnAll else {
      return .atLeast(max(1, facts.count))
    }
    return .all(number.basis == .assumed ? .assumed : .seen, place, count: facts.count)
  }

  /// Returns whether every API server uses the same single IP address, which makes that member a
  /// single point of failure. A host name does not qualify, because it may be a load balancer.
  private func isOfAll(_ list: EndpointList, _ lists: [EndpointList]) -> Bool {
    guard list.endpoints.count == 1, let text = list.endpoints.first,
      !documents.contains(where: { $0.part.memberList == .onEachNode }),
      let address = EndpointURL.parse(text.value).flatMap({ IPAddress.parse($0.host) })
    else { return false }
    if list.machine == nil { return true }
    return !address.isLoopback && lists.count >= 2
      && lists.allSatisfy { $0.endpoints.map(\.value) == [text.value] }
  }

  /// Returns one member for each distinct endpoint that is not a loopback address.
  private func membersNamed(by lists: [EndpointList]) -> [MemberFact] {
    Self.distinctRemoteEndpoints(lists.flatMap(\.endpoints)).map { endpoint, _ in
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

  /// Whether the member has neither a name nor a URL.
  fileprivate var isAnonymous: Bool { name == nil && clientURLs.isEmpty && peerURLs.isEmpty }
}
