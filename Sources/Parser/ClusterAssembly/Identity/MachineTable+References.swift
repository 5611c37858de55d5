internal import ClusterModel
internal import Syntax

/// Resolves references: the entries of lists such as --etcd-servers or a load balancer's backends.
extension MachineTable {
  /// The thing that a reference leads to.
  enum Resolution: Equatable {
    case machine(Int)
    case loadBalancer
    /// The machines are known by host name, and the name is none of theirs.
    case nothing
    /// The host may be another name or address of any machine that lacks one of its kind.
    case unknown
  }

  /// The machines or etcd members that the entries of one kind of list should name.
  struct Targets {
    /// Whether a name that matches no target is wrong, rather than another name for one of them.
    var comparesNames = false
    /// The targets' names without their digits, such as `etcd` for `etcd01`.
    fileprivate var stems: Set<String> = []

    init() {}

    /// `names` are the names that the user gave the targets, and `entries` the hosts in all lists. A label
    /// turns out to be a host name if an entry has it, or differs from it only in its number.
    init(names: [String], areHostNames: Bool, entries: [String]) {
      let own = names.filter { IPAddress.parse($0) == nil }
      stems = Set(own.map(Self.stem))
      comparesNames =
        !own.isEmpty
        && (areHostNames || entries.contains { IPAddress.parse($0) == nil && resembles($0) })
    }

    fileprivate func resembles(_ host: String) -> Bool { stems.contains(Self.stem(host)) }

    private static func stem(_ name: String) -> String {
      HostName.shortName(name).filter { !$0.isNumber }
    }
  }

  /// Resolves a host in a list of `count` entries. A reference never adds a machine.
  func resolve(_ host: String, among targets: Targets, inListOf count: Int) -> Resolution {
    if let index = machine(identifiedBy: host) { return .machine(index) }
    if balancerHosts.contains(host) { return .loadBalancer }
    if IPAddress.parse(host) != nil { return .unknown }

    // A single name may be a DNS record or a load balancer for all of the targets.
    let mayLeadToAll = count == 1 && !targets.resembles(host)
    let isPlaceholder = Placeholder.isUnknown(host) || host.hasPrefix(MadeUpValue.prefix)
    let isComparable = targets.comparesNames && !mayLeadToAll && !isPlaceholder
    return isComparable && !HostName.isLoopback(host) ? .nothing : .unknown
  }

  func leadsToBalancer(_ host: String) -> Bool {
    resolve(host, among: Targets(), inListOf: 1) == .loadBalancer
  }

  /// Returns the control-plane nodes as the targets of backends with these hosts.
  func controlPlaneTargets(for entries: [String]) -> Targets {
    guard entries.contains(where: { IPAddress.parse($0) == nil }) else { return Targets() }

    let all = nodes.indices.filter { nodes[$0].isControlPlane }
    let named = all.filter { records[$0].naming != .placeholder && !nodes[$0].isNamedByAddress }
    // Any name could belong to a node that has none.
    guard named.count == all.count else { return Targets() }
    return Targets(
      names: named.map { nodes[$0].name }, areHostNames: named.allSatisfy(hasHostName),
      entries: entries)
  }

  /// Returns the machine that a backend's or a member's label names, unless its host contradicts that.
  func machine(labeled label: String?, at host: String, among targets: Targets) -> Int? {
    guard let index = label.flatMap({ self[$0] }) else { return nil }

    let isAddress = IPAddress.parse(host) != nil
    let contradicts = isAddress ? nodes[index].isInSameSubnet(of: host) : targets.comparesNames
    return contradicts ? nil : index
  }
}
