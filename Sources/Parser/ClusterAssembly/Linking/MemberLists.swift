internal import ClusterModel
internal import Syntax

/// The hosts that a document lists, which distinguish one cluster from another.
struct MemberLists {
  /// A kind of host list. Two lists of the same kind with no host in common belong to different
  /// clusters.
  struct Kind: Hashable {
    let isOfEtcd: Bool
    let network: Network

    /// All kinds, with the etcd ones first.
    static let all = [true, false].flatMap { isOfEtcd in
      Network.allCases.map { Kind(isOfEtcd: isOfEtcd, network: $0) }
    }
  }

  /// A namespace of hosts: private addresses, public addresses or names. A machine may be in each.
  enum Network: CaseIterable {
    case inner, outer, names
    /// Kubernetes node names.
    case nodes

    init(of host: String) {
      guard let address = IPAddress.parse(host) else {
        self = .names
        return
      }
      let text = address.description
      let second = text.split(separator: ".").dropFirst().first.flatMap { Int($0) } ?? 0
      let isInner =
        ["10.", "192.168.", "fc", "fd"].contains { text.hasPrefix($0) }
        || text.hasPrefix("172.") && (16...31).contains(second)
      self = isInner ? .inner : .outer
    }
  }

  /// The kinds of lists that the document contains.
  private(set) var kinds: Set<Kind> = []
  /// The hosts of etcd members.
  let voters: Set<String>
  /// The hosts that the document's load balancers route to.
  let backends: Set<String>
  /// Every host and machine that the document mentions.
  private(set) var hosts: Set<String> = []
  /// The names of the listed etcd members. `own` has those that the document itself runs.
  let members: Set<String>
  let own: Set<String>
  /// The kubectl context that produced the document.
  let context: String?
  /// Whether the document lists a single node, which may be the output of `kubectl get node m1`.
  /// A server list that names the node's cluster has all of that cluster's nodes.
  let mayBeOneNodeOfSeveral: Bool

  init(_ document: Document) {
    let part = document.part
    let etcd = part.flagSets.filter { $0.component == .etcd }
    var listed = part.endpointList?.value.map(\.value) ?? []
    for set in part.flagSets where set.component == .apiServer {
      listed += (set.flag("etcd-servers")?.text ?? "").fields(at: ",").map(String.init)
    }
    voters = Self.hosts(
      part.members.flatMap { $0.clientURLs + $0.peerURLs }.map(\.value) + listed)
    backends = Self.hosts(
      part.balancers.flatMap { $0.backends?.value ?? [] }.map(\.text.value))
    let servers = Self.hosts(part.nodes.compactMap(\.address?.value))
    members = Set(part.members.compactMap(\.name?.value))
    own = Set(etcd.compactMap { $0.flag("name")?.text })
    context = part.isLive ? part.name?.value : nil
    let isNamedClusterInTable = part.stated.serverTable != nil && part.name != nil
    mayBeOneNodeOfSeveral = part.nodes.count == 1 && !isNamedClusterInTable
    // A documentation page that shows one member means a single-member cluster. A real config may
    // have been written before other members joined.
    let isWhole = document.isPage && etcd.contains(where: Self.hasKnownInitialMembers)
    if part.members.count > 1 || listed.count > 1 || isWhole {
      add(voters, isOfEtcd: true, least: isWhole ? 1 : 2)
    }
    add(servers.union(backends), isOfEtcd: false, least: 2)
    // Cluster API Machines have no kubelet version and differ from nodes in name, and a pod list is
    // not necessarily complete. A hand-maintained list has no health data.
    let hasKubelets = !part.stated.versions.isEmpty || part.stated.outages == nil
    let isList = part.nodesStatedAt == nil ? !hasKubelets && part.nodes.count > 1 : hasKubelets
    if part.isLive, part.format == .nodeDump, !part.nodes.isEmpty, isList {
      kinds.insert(Kind(isOfEtcd: false, network: .nodes))
    }
    let otherAddresses =
      part.balancers.flatMap { [$0.address, $0.vip] + $0.vrrp.map(\.unicastSource) } + [
        part.endpoint, part.machineHint,
      ]
    let held = part.balancers.flatMap(\.vrrp).flatMap(\.addresses)
    hosts = voters.union(backends).union(servers)
      .union(Self.hosts(held.map { String($0.value.prefix { $0 != "/" }) }))
      .union(Self.hosts(otherAddresses.compactMap { $0?.value }))
      .union(Self.hosts(part.nodes.map(\.name) + part.nodes.flatMap(\.otherAddresses).map(\.value)))
    for proxy in part.stated.etcdProxies {
      hosts.formUnion(Self.hosts((proxy.listenAddresses + proxy.backends).map(\.value)))
    }
    // The directory of a documentation page does not name a machine.
    if !document.isPage, let machine = document.machine {
      hosts.formUnion([machine, document.hostOfCopiedTree].compactMap(\.self))
    }
    // Members with the same discovery URL belong to one cluster.
    hosts.formUnion(etcd.compactMap { $0.flag("discovery")?.text })
  }

  /// Returns whether the document bootstraps an etcd cluster with a known member list.
  static func startsNewCluster(_ document: Document) -> Bool {
    let etcd = document.part.flagSets.filter { $0.component == .etcd }
    return !document.isPage && !etcd.isEmpty && etcd.allSatisfy(hasKnownInitialMembers)
      && !etcd.contains { $0.flag("initial-cluster-state")?.text == "existing" }
  }

  /// Returns whether the initial members are known. Without `--initial-cluster`, there is only one.
  private static func hasKnownInitialMembers(_ set: FlagSet) -> Bool {
    set.flag(InitialCluster.flag).map { $0.text != nil } ?? (set.absence == .isDefault)
  }

  /// Returns whether two node lists have no address in common. Node names can repeat across
  /// clusters.
  func hasDisjointAddresses(from other: MemberLists) -> Bool {
    let kind = Kind(isOfEtcd: false, network: .nodes)
    guard kinds.contains(kind), other.kinds.contains(kind) else { return false }
    let (own, others) = (addresses, other.addresses)
    return !own.isEmpty && !others.isEmpty && own.isDisjoint(with: others)
  }

  /// The IPv4 addresses. IPv6 is excluded, because it may be a second address of the same node.
  private var addresses: Set<String> {
    hosts.filter { $0.hasSubstring(".") && IPAddress.parse($0) != nil }
  }

  private mutating func add(_ hosts: Set<String>, isOfEtcd: Bool, least: Int) {
    let counts = Dictionary(hosts.map { (Network(of: $0), 1) }, uniquingKeysWith: +)
    for (network, count) in counts where count >= least {
      kinds.insert(Kind(isOfEtcd: isOfEtcd, network: network))
    }
  }

  /// Returns the hosts of URLs and `host:port` strings, except loopback, wildcards and
  /// placeholders.
  private static func hosts(_ texts: [String]) -> Set<String> {
    Set(
      texts.compactMap { text in
        let host =
          text.hasSubstring("://") ? EndpointURL.parse(text)?.host : HostPort.parse(text)?.host
        guard let host, !host.isEmpty, !HostName.isLoopback(host),
          IPAddress.parse(host)?.isUnspecified != true, !Placeholder.isUnknown(host)
        else { return nil }
        return HostName.addressKey(host)
      })
  }
}

extension Document {
  /// Every host and machine that the document mentions.
  var hosts: Set<String> { MemberLists(self).hosts }
}
