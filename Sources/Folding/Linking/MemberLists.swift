internal import ClusterModel
internal import Syntax

/// Whom a document names, by what they are reached at: what tells one cluster from another.
struct MemberLists {
  /// Lists that can be compared: two of one kind that have nobody in common are of two clusters.
  struct Kind: Hashable {
    let isOfEtcd: Bool
    let network: Network

    /// Those of etcd first.
    static let all = [true, false].flatMap { isOfEtcd in
      Network.allCases.map { Kind(isOfEtcd: isOfEtcd, network: $0) }
    }
  }

  /// A machine may have an address in each.
  enum Network: CaseIterable {
    case inner, outer, names
    /// No address, but what an API server calls its nodes.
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

  /// The lists that it has.
  private(set) var kinds: Set<Kind> = []
  /// Hosts of etcd's members.
  let voters: Set<String>
  /// Hosts that balancers in it send to.
  let backends: Set<String>
  /// Every host and machine that it speaks of.
  private(set) var hosts: Set<String> = []
  /// What members of etcd are called, and those that it runs itself.
  let members: Set<String>
  let own: Set<String>
  /// The context of kubectl that told it.
  let context: String?
  /// Whether it lists a single node: `kubectl get node m1` does, too.
  let isLone: Bool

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
    isLone = part.nodes.count == 1
    // A page shows a cluster of one as it is; a machine's file may have been written before others
    // joined.
    let isWhole = document.isPage && etcd.contains(where: Self.saysWhoIsIn)
    if part.members.count > 1 || listed.count > 1 || isWhole {
      add(voters, isOfEtcd: true, least: isWhole ? 1 : 2)
    }
    add(servers.union(backends), isOfEtcd: false, least: 2)
    // Machines of Cluster API are called otherwise, and have no kubelet there; pods do not say that they
    // are all. A list that somebody keeps does not tell what is up.
    let hasKubelets = !part.stated.versions.isEmpty || part.stated.outages == nil
    let isList = part.nodesStatedAt == nil ? !hasKubelets && part.nodes.count > 1 : hasKubelets
    if part.isLive, part.format == .nodeDump, !part.nodes.isEmpty, isList {
      kinds.insert(Kind(isOfEtcd: false, network: .nodes))
    }
    let doors =
      part.balancers.flatMap { [$0.address, $0.vip] } + [part.endpoint, part.machineHint]
    let held = part.balancers.flatMap(\.vrrp).flatMap(\.addresses)
    hosts = voters.union(backends).union(servers)
      .union(Self.hosts(held.map { String($0.value.prefix { $0 != "/" }) }))
      .union(Self.hosts(doors.compactMap { $0?.value }))
      .union(Self.hosts(part.nodes.map(\.name) + part.nodes.flatMap(\.otherAddresses).map(\.value)))
    // Pages have no folders of machines.
    if !document.isPage, let machine = document.machine { hosts.insert(machine) }
    // Members that find each other so are one cluster's.
    hosts.formUnion(etcd.compactMap { $0.flag("discovery")?.text })
  }

  /// Whether a member of etcd says whom it starts with, and that they are the first.
  static func founds(_ document: Document) -> Bool {
    let etcd = document.part.flagSets.filter { $0.component == .etcd }
    return !document.isPage && !etcd.isEmpty && etcd.allSatisfy(saysWhoIsIn)
      && !etcd.contains { $0.flag("initial-cluster-state")?.text == "existing" }
  }

  /// Without a list a member of etcd is alone.
  private static func saysWhoIsIn(_ set: FlagSet) -> Bool {
    set.flag(InitialCluster.flag).map { $0.text != nil } ?? (set.absence == .isDefault)
  }

  /// Whether both list nodes that have no address in common: those of two clusters may be called alike.
  func isApart(from other: MemberLists) -> Bool {
    let kind = Kind(isOfEtcd: false, network: .nodes)
    guard kinds.contains(kind), other.kinds.contains(kind) else { return false }
    let (own, others) = (addresses, other.addresses)
    return !own.isEmpty && !others.isEmpty && own.isDisjoint(with: others)
  }

  /// Of IPv4: the same nodes may be told with others in IPv6.
  private var addresses: Set<String> {
    hosts.filter { $0.contains(".") && IPAddress.parse($0) != nil }
  }

  private mutating func add(_ hosts: Set<String>, isOfEtcd: Bool, least: Int) {
    let counts = Dictionary(hosts.map { (Network(of: $0), 1) }, uniquingKeysWith: +)
    for (network, count) in counts where count >= least {
      kinds.insert(Kind(isOfEtcd: isOfEtcd, network: network))
    }
  }

  /// The hosts of URLs and of `host:port`, but for those that every machine has.
  private static func hosts(_ texts: [String]) -> Set<String> {
    Set(
      texts.compactMap { text in
        let host =
          text.contains("://") ? EndpointURL.parse(text)?.host : HostPort.parse(text)?.host
        guard let host, !host.isEmpty, host != "localhost", !IPAddress.isLoopback(host),
          IPAddress.parse(host)?.isUnspecified != true, !Placeholder.isUnknown(host)
        else { return nil }
        return host.lowercased()
      })
  }
}

extension Document {
  /// Every host and machine that it speaks of.
  var hosts: Set<String> { MemberLists(self).hosts }
}
