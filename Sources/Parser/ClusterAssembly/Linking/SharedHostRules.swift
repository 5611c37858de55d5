internal import ClusterModel
internal import Syntax

/// Unites per-machine files that are split across directories, such as one per zone or per component, if
/// one side runs etcd members that the other lists, or both configure the same machines. It does the same for
/// etcd configs passed by name.
enum EtcdPeersRule: LinkRule {
  static let name = AssemblyRule.etcdPeers
  static let strength = LinkStrength.sharedMembers
  static let effect = LinkEffect.unite

  private struct Side {
    let machines: [String]
    /// The hosts on which this side runs etcd.
    let running: [String]
    /// These, and the other names and addresses by which an API server may list those members.
    let endpoints: [String]
    /// The hosts of all etcd members that this side lists, and the addresses of its API servers.
    let listed: [String]
    let hasAPIServers: Bool

    init(_ documents: [Document]) {
      let etcd = documents.filter { $0.configures(.etcd) }
      let servers = documents.filter { $0.configures(.apiServer) }
      let members = etcd.flatMap(\.ownMembers)
      machines = documents.compactMap(\.machine)
      running = etcd.compactMap(\.part.machineHint?.value)
      endpoints =
        running + etcd.compactMap(\.machine) + etcd.flatMap(\.ownAddresses).map(\.value)
        + members.compactMap(\.name?.value)
        + members.flatMap(\.hosts).filter { !HostName.isLoopback($0) }
      listed =
        documents.flatMap { MemberLists($0).voters } + servers.compactMap(\.part.machineHint?.value)
      hasAPIServers = !servers.isEmpty
    }

    /// Copies of a cluster run the same members, and two sides that both run API servers may be two
    /// clusters of which one lists the other's etcd by mistake.
    func completes(_ other: Side) -> Bool {
      func share(_ one: [String], _ other: [String]) -> Bool {
        one.contains(where: HostTable(other).contains)
      }

      if running.isEmpty {
        return hasAPIServers && !other.hasAPIServers && share(listed, other.endpoints)
      }
      if other.running.isEmpty { return other.completes(self) }
      return (share(listed, other.running) || share(other.listed, running))
        && !share(running, other.running) && !share(machines, other.machines)
    }
  }

  static func links(in index: CandidateIndex) -> [Link] {
    let scanned = index.withKnownMachines.filter {
      index[$0].consistsOf { $0.root != nil && isPartial($0) }
    }
    let explicit = index.candidates.indices.filter {
      index[$0].consistsOf { $0.root == nil && $0.isEtcdOnly && isPartial($0) }
    }
    return [scanned, explicit].filter { $0.count > 1 }.flatMap { links(among: $0, in: index) }
  }

  /// Returns the links with the closest first, so that environments that reuse addresses pair up correctly.
  private static func links(among candidates: [Int], in index: CandidateIndex) -> [Link] {
    let sides = candidates.map { Side(index[$0]) }
    let byMember = HostIndex(Array(sides.indices)) { sides[$0].endpoints }
    let pairs = sides.indices.flatMap { one in
      sides[one].listed.flatMap { byMember.matching([$0]) }.uniqued.sorted()
        .filter { $0 != one && sides[one].completes(sides[$0]) }
        .map { other in (source: candidates[max(one, other)], target: candidates[min(one, other)]) }
    }
    return pairs.map {
      ($0, index.candidates[$0.source].closeness(to: index.candidates[$0.target]))
    }
    .sorted { $0.1 > $1.1 }.map { Link(source: $0.0.source, targets: [$0.0.target]) }
  }

  static func allows(_ source: [Document], joining target: [Document]) -> Bool {
    Side(source).completes(Side(target))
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
      let sections = documents.flatMap(\.part.balancers).map { balancer in
        let hosts = (balancer.backends?.value ?? []).map(\.host).filter { !HostName.isLoopback($0) }
        return Link.Section(balancer: balancer, targets: index.clustersByHost.matching(hosts))
      }
      return Link(source: source, targets: targets, sharing: .sections(sections))
    }
  }

  /// Matches HAProxy's server names against clusters that list their nodes only by name.
  private static func clusters(
    namingServersOf documents: [Document], in index: CandidateIndex
  ) -> [Int] {
    let labels = documents.flatMap(\.part.balancers).flatMap { $0.backends?.value ?? [] }
      .compactMap { $0.label?.value }
    let found = index.clustersByHost.matching(labels) + index.outputsByHost.matching(labels)
    return found.filter { index[$0].flatMap(\.hosts).allSatisfy { IPAddress.parse($0) == nil } }
  }
}
