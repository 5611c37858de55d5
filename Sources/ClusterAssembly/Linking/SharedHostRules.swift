internal import ClusterModel
internal import Syntax

/// Unites per-machine files that are split across directories, such as one directory per zone, if
/// one side runs etcd members that the other lists. It does the same for etcd configs passed by name.
enum EtcdPeersRule: LinkRule {
  static let name = AssemblyRule.etcdPeers
  static let strength = LinkStrength.sharedMembers
  static let effect = LinkEffect.unite

  private struct Side {
    let machines: Set<String>
    /// The hosts on which this side runs etcd.
    let running: Set<String>
    /// The hosts of all etcd members that this side lists.
    let listed: Set<String>
    let hasAPIServers: Bool

    init(_ documents: [Document]) {
      machines = Set(documents.compactMap(\.machine))
      running = Set(documents.filter { $0.configures(.etcd) }.compactMap(\.part.machineHint?.value))
      listed = Set(documents.flatMap { MemberLists($0).voters })
      hasAPIServers = documents.contains { $0.configures(.apiServer) }
    }
  }

  static func links(in index: CandidateIndex) -> [Link] {
    let scanned = index.withKnownMachines.filter {
      index[$0].consistsOf { $0.root != nil && isPartial($0) }
    }
    let explicit = index.candidates.indices.filter {
      index[$0].consistsOf { $0.root == nil && $0.isEtcdOnly && isPartial($0) }
    }
    return [scanned, explicit].filter { $0.count > 1 }.flatMap { candidates -> [Link] in
      var firsts: [String: Int] = [:]
      return candidates.flatMap { candidate in
        let side = Side(index[candidate])
        let hosts = side.running.union(side.listed)
        let earlier = Set(hosts.compactMap { firsts[$0] }).sorted()
        for host in hosts where firsts[host] == nil { firsts[host] = candidate }
        return earlier.map { Link(source: candidate, targets: [$0]) }
      }
    }
  }

  /// Copies of a cluster run the same members, and two sides that both run API servers may be two
  /// clusters of which one lists the other's etcd by mistake.
  static func allows(_ source: [Document], joining target: [Document]) -> Bool {
    let (one, other) = (Side(source), Side(target))
    guard one.running.isDisjoint(with: other.running),
      !one.running.isDisjoint(with: other.listed) || !one.listed.isDisjoint(with: other.running)
    else { return false }
    if one.running.isEmpty { return one.hasAPIServers && !other.hasAPIServers }
    if other.running.isEmpty { return other.hasAPIServers && !one.hasAPIServers }
    return one.machines.isDisjoint(with: other.machines)
  }

  private static func isPartial(_ document: Document) -> Bool {
    !document.part.isWhole && document.part.nodesStatedAt == nil && !document.isPage
  }
}

/// Links etcd members, and component configs that name no machine, to the cluster that lists the
/// same etcd hosts.
enum EtcdMembersRule: LinkRule {
  static let name = AssemblyRule.etcdMembers
  static let strength = LinkStrength.sharedHost

  static func links(in index: CandidateIndex) -> [Link] {
    index.withKnownMachines.compactMap { source in
      // A load balancer in the members' directory does not make them a cluster of their own.
      let areMembers = index[source].filter { !$0.isLoadBalancerOnly }.areEtcdMembers
      guard areMembers || index[source].areGenericConfigs else { return nil }
      if areMembers, let lists = index.listsWithSameMachines[source] {
        return Link(source: source, targets: lists)
      }

      var targets = index.clustersByHost.matching(index[source].flatMap { MemberLists($0).voters })
      if areMembers {
        targets = targets.filter { index[$0].contains(where: \.part.isWhole) }
      }
      return Link(source: source, targets: targets)
    }
  }
}

/// Links command output to a description of the same machines in or below its directory. A
/// description elsewhere may be an earlier or a planned state. The output of `--from-command` has no
/// directory.
enum ClusterDumpRule: LinkRule {
  static let name = AssemblyRule.clusterDump
  static let strength = LinkStrength.sharedHost

  static func links(in index: CandidateIndex) -> [Link] {
    let collected = index.candidates.indices.filter { isCollected(index[$0]) }
    return (index.withKnownMachines + collected).uniqued.filter { index[$0].areCommandOutput }.map {
      Link(source: $0, targets: index.clustersByHost.matching(index[$0].flatMap(\.hosts)))
    }
  }

  static func allows(_ source: [Document], joining target: [Document]) -> Bool {
    source.areAbove(target) || isCollected(source)
  }

  private static func isCollected(_ documents: [Document]) -> Bool {
    documents.consistsOf { $0.isFresh && $0.context == nil && $0.host == nil }
  }
}

/// Links a load balancer to the cluster whose nodes are its backends. A config with a section for
/// each of several clusters is shared among them.
enum BackendsRule: LinkRule {
  static let name = AssemblyRule.backends
  static let strength = LinkStrength.sharedHost

  static func links(in index: CandidateIndex) -> [Link] {
    index.withKnownMachines.filter { index[$0].areLoadBalancers }.map { source in
      let documents = index[source]
      let backends = documents.flatMap { MemberLists($0).backends }
      let hosts = backends.isEmpty ? documents.flatMap(\.hosts) : backends
      var targets = index.clustersByHost.matching(hosts)
      if targets.isEmpty { targets = index.outputsByHost.matching(hosts) }
      if targets.isEmpty { targets = clusters(namingServersOf: documents, in: index) }
      if targets.isEmpty { targets = index.inventories(sharingMachinesWith: source) }
      let sharing = targets.count > 1 ? sharing(of: documents, index.clustersByHost) : .none
      return Link(source: source, targets: targets, sharing: sharing)
    }
  }

  /// Matches HAProxy's server names against clusters that list their nodes only by name.
  private static func clusters(
    namingServersOf documents: [Document], in index: CandidateIndex
  ) -> [Int] {
    let labels = documents.flatMap(\.part.balancers).flatMap { $0.backends?.value ?? [] }
      .compactMap { $0.label?.value.inLowercase }
    let found = index.clustersByHost.matching(labels) + index.outputsByHost.matching(labels)
    return found.filter { index[$0].flatMap(\.hosts).allSatisfy { IPAddress.parse($0) == nil } }
  }

  /// Sections without known backends, such as a VIP, go to the first cluster.
  private static func sharing(of documents: [Document], _ byHost: [String: [Int]]) -> Link.Sharing {
    func clusters(of balancer: LoadBalancerFact) -> [Int] {
      let backends = balancer.backends?.value ?? []
      return byHost.matching(
        backends.compactMap { HostPort.parse($0.text.value)?.host.inLowercase })
    }
    let found = documents.flatMap(\.part.balancers).map(clusters)
    let targets = Set(found.joined()).sorted()
    guard let first = targets.first, found.allSatisfy({ $0.count < 2 }) else { return .none }
    var sections: [Int: [Document]] = [:]
    for target in targets {
      sections[target] = documents.map { document in
        document.changed { $0.balancers.removeAll { (clusters(of: $0).first ?? first) != target } }
      }.filter { !$0.part.balancers.isEmpty }
    }
    return .sections(sections)
  }
}
