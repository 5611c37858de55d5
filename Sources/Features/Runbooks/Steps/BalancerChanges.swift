internal import ClusterModel
internal import Syntax

/// A load balancer with the machine that runs it.
struct BalancerSite {
  let balancer: LoadBalancer
  /// The control-plane or etcd machine that it shares; `nil` if it has its own.
  let node: MigrationElement?
  /// The address of its own machine.
  var address: String?

  var name: String { Visible.text(balancer.machineName) }

  /// The ssh host; `nil` if the input does not name the machine.
  var host: String? {
    // A config file without a machine is named after its kind.
    let isNamed = balancer.program?.name != balancer.kind.rawValue
    return node?.host ?? address ?? (isNamed ? name : nil)
  }

  /// Whether it is an HAProxy or nginx with a VIP, which keepalived is assumed to hold.
  var isBehindKeepalived: Bool {
    balancer.vip != nil && [.haproxy, .nginx].contains(balancer.kind)
  }

  var usesKeepalived: Bool { balancer.kind == .keepalived || isBehindKeepalived }

  /// A phrase such as `lb2 on cp2`.
  var title: String {
    guard let node else { return name }
    return "\(name == node.name ? balancer.kind.rawValue : name) on \(node.name)"
  }

  init(_ balancer: LoadBalancer, on node: MigrationElement?) {
    self.balancer = balancer
    self.node = node
    let own = balancer.address?.value
    address = own == balancer.vip?.value ? nil : own.map(Visible.text)
  }

  fileprivate var key: String { "\(balancer.kind.rawValue) \(node?.name ?? name)" }
}

/// The load balancers that a migration adds and removes. One that moves is in both lists.
struct BalancerChanges {
  private(set) var added: [BalancerSite] = []
  private(set) var removed: [BalancerSite] = []
  /// The load balancers after the migration.
  private(set) var remaining: [BalancerSite] = []
  private(set) var notices: [String] = []

  var isEmpty: Bool { added.isEmpty && removed.isEmpty }

  /// Unless both sides list all their load balancers, or a new endpoint brings the first ones, only those on new and retired nodes change,
  /// and the dedicated machines of a plan.
  init(_ matching: MigrationMatching, _ sides: MigrationSides) {
    let (from, to) = (matching.from, matching.to)
    let old = Self.sites(of: from) { MigrationElement(machine: from.nodes[$0], in: from) }
    let new = Self.sites(of: to) {
      sides.finalMachines[$0] ?? MigrationElement(machine: to.nodes[$0], in: to)
    }
    let areFirst = old.isEmpty && !new.isEmpty && EndpointChange(matching) != nil
    let areListed =
      areFirst
      || [from, to].allSatisfy {
        $0.stated.balancersStatedAt != nil && !$0.balancers.isEmpty
      }
    func hosted(_ sites: [BalancerSite], besides others: [BalancerSite], on names: [String])
      -> [BalancerSite]
    {
      sites.filter { site in
        guard let node = site.node, areListed || names.contains(node.name) else { return false }
        return !others.contains { $0.node != nil && $0.key == site.key }
      }
    }
    if areListed || matching.isPlanned && !new.isEmpty {
      compareMachines(old.filter(Self.isDedicated), new.filter(Self.isDedicated))
    }
    let fresh = sides.finalMachines.values.map(\.name).filter { name in
      !from.nodes.contains { $0.name == name }
    }
    added += hosted(new, besides: old, on: fresh)
    removed += hosted(old, besides: new, on: sides.retiredMachines)
    // keepalived stays, and keeps its VIP, on a node that gains a proxy behind it.
    removed.removeAll { old in
      old.balancer.kind == .keepalived && old.node != nil
        && added.contains { $0.isBehindKeepalived && $0.node?.name == old.node?.name }
    }
    let gone = removed.map(\.key)
    remaining = new.isEmpty ? old.filter { !gone.contains($0.key) } : new
    remaining = remaining.map { site in added.first { $0.key == site.key } ?? site }
    if !areListed, !matching.isPlanned || new.isEmpty { relocate(preferring: fresh, sides) }
  }

  private static func sites(
    of cluster: Cluster, _ machine: (Int) -> MigrationElement
  ) -> [BalancerSite] {
    cluster.balancers.filter { $0.kind != .nodeLocal }
      .map { BalancerSite($0, on: $0.node.map(machine)) }.uniqued(by: \.key)
  }

  private static func isDedicated(_ site: BalancerSite) -> Bool {
    site.balancer.kind.isSelfHosted && site.balancer.kind != .kubeVIP && site.node == nil
  }

  private mutating func compareMachines(_ old: [BalancerSite], _ new: [BalancerSite]) {
    (removed, added) = (old, new)
    // Names come first, but two files may also name one machine differently.
    for needsSameName in [true, false] {
      added = added.filter { new in
        let same = removed.firstIndex { old in
          (!needsSameName || HostTable([old.name]).contains(new.name)) && Self.mayBeSame(old, new)
        }
        if let same { removed.remove(at: same) }
        return same == nil
      }
    }
    // The old machine still has its address while the new one is set up.
    for index in added.indices where removed.contains(where: { $0.address == added[index].address })
    {
      added[index].address = nil
    }
  }

  private static func mayBeSame(_ old: BalancerSite, _ new: BalancerSite) -> Bool {
    if let first = old.address, let second = new.address, !HostTable([first]).contains(second) {
      return false
    }
    return !old.balancer.domains.differ(from: new.balancer.domains)
  }

  /// Finds another node for each load balancer that loses its node and has no replacement.
  private mutating func relocate(preferring fresh: [String], _ sides: MigrationSides) {
    let machines = sides.finalMachines.sorted { $0.key < $1.key }.map(\.value).filter(\.isStacked)
    let ordered = machines.filter { fresh.contains($0.name) } + machines
    for old in removed.dropFirst(added.count) {
      let sites = ordered.map { BalancerSite(old.balancer, on: $0) }
      guard var new = sites.first(where: { site in !remaining.contains { $0.key == site.key } }),
        let node = new.node
      else { continue }
      if old.name == old.node?.name {
        new = BalancerSite(old.balancer.replica(named: node.name, on: nil, in: []), on: node)
      }
      added.append(new)
      remaining.append(new)
      notices.append(
        "Assumed that \(old.title) moves to \(node.name). To choose another machine, list the "
          + "load balancers in the target spec.")
    }
  }
}
