internal import ClusterModel
internal import Syntax

/// A placement with named machines, in zone order. Names and addresses come from the request where
/// it provides them.
package struct PlannedCluster: Sendable {
  /// A control-plane node, or a dedicated etcd or load balancer machine.
  package struct Machine: Sendable, Hashable {
    package let name: String
    package let zone: String
    /// The address, if the request provides one.
    package let address: String?
    /// The name of the etcd member on this control-plane node, if any.
    package var member: String?
    /// Whether the request does not list the machine.
    package var isNew = false
  }

  package private(set) var nodes: [Machine] = []
  /// The etcd members on dedicated machines.
  package private(set) var members: [Machine] = []
  package private(set) var balancers: [Machine] = []
  /// The new control-plane node that takes over from each existing one that is not in the plan.
  private(set) var replacements: [String: String] = [:]

  /// The listed machines that the plan does not use.
  private(set) var spares: [Machine] = []

  /// The control-plane nodes, and then the etcd and load balancer machines.
  package var machines: [Machine] { nodes + members + balancers }

  /// Returns the machines that run a load balancer or can hold the VIP.
  func balancerHosts(_ request: PlanRequest) -> [Machine] {
    let hosts = request.kept.all(in: self).compactMap(\.node)
    return balancers.isEmpty ? machines.filter { hosts.contains($0.name) } : balancers
  }

  package init(_ placement: Placement, _ request: PlanRequest) {
    var names = Names(request)
    for (index, (zone, load)) in zip(request.zones, placement.zones).enumerated() {
      var chosen = placement.servers?[index][...]
      func next(_ role: PlanRequest.Machine.Role) -> Machine {
        let machine = names.next(role, in: zone, named: chosen?.popFirst())
        return Machine(
          name: machine.name, zone: zone.name, address: machine.address,
          isNew: !names.used.contains(machine.name))
      }
      for number in 0..<load.controlPlane {
        var node = next(.controlPlane)
        if number < load.stacked { node.member = names.member() }
        nodes.append(node)
      }
      for _ in 0..<load.dedicatedMembers { members.append(next(.etcd)) }
      for _ in 0..<load.balancers { balancers.append(next(.loadBalancer)) }
      spares += zone.machines.filter { !names.used.contains($0.name) }.map {
        Machine(name: $0.name, zone: zone.name, address: $0.address)
      }
    }
    let old = request.existing?.controlPlaneNodes.map(\.name) ?? []
    let planned = (nodes + members).map(\.name)
    let pairs = zip(
      old.filter { !planned.contains($0) }, nodes.map(\.name).filter { !old.contains($0) })
    replacements = Dictionary(pairs) { first, _ in first }
  }

  /// Assigns the names that the request lists for a zone, then generates unused ones.
  private struct Names {
    private let reservedNames: Set<String>
    /// The listed machines that have been assigned.
    private(set) var used: Set<String> = []
    private var counts: [String: Int] = [:]

    init(_ request: PlanRequest) {
      reservedNames = Set(request.zones.flatMap(\.machines).map(\.name))
        .union(request.existing?.stated.workerNames ?? [])
    }

    mutating func next(
      _ role: PlanRequest.Machine.Role, in zone: PlanRequest.Zone, named chosen: String?
    ) -> PlanRequest.Machine {
      let unused = zone.machines.filter { !used.contains($0.name) }
      if let machine = unused.first(where: { $0.name == chosen }) ?? unused.first(where: {
        $0.role == role
      })
        ?? unused.first(where: { $0.role == nil })
      {
        used.insert(machine.name)
        return machine
      }
      let name =
        switch role {
        case .controlPlane: generatedName("master")
        case .etcd: generatedName("etcd")
        case .loadBalancer: generatedName("lb")
        }
      return PlanRequest.Machine(name: name, address: nil, role: role)
    }

    mutating func member() -> String { generatedName("etcd") }

    private mutating func generatedName(_ prefix: String) -> String {
      while true {
        counts[prefix, default: 0] += 1
        let name = "\(prefix)-\(counts[prefix, default: 0])"
        if !reservedNames.contains(name) { return name }
      }
    }
  }
}

extension PlanRequest {
  /// Returns the failure domains of a planned machine.
  func domains(of machine: PlannedCluster.Machine) -> [FailureDomain] {
    if servers != nil,
      let listed = zones.first(where: { $0.name == machine.zone })?.machines.first(where: {
        $0.name == machine.name
      })
    {
      return listed.domains.filter { $0.level == level }
        + listed.domains.filter { $0.level != level }
    }
    guard hasDomains else { return [] }
    let own = FailureDomain(level: level, names: [machine.zone], span: Span(FileID(0), 0, 0))
    return (machine.zone == Self.unknownZone ? [] : [own])
      + (existing?.otherDomains(of: machine, besides: level) ?? [])
  }
}

extension Cluster {
  /// The failure domains of each machine. A machine with several roles is listed first as an etcd member.
  var machineDomains: [(name: String, domains: [FailureDomain])] {
    etcd.members.map { member in
      let node = member.node.map { nodes[$0] }
      return (name: node?.name ?? member.name, domains: (node?.domains ?? []) + member.domains)
    } + nodes.map { ($0.name, $0.domains) } + balancers.map { ($0.name, $0.domains) }
  }

  /// Returns a planned machine's failure domains of the types other than `level`. An existing machine
  /// keeps its own. A new one shares those that span several domains of `level`, such as a region,
  /// with its neighbors, and gets the others, such as a rack, to itself.
  func otherDomains(of machine: PlannedCluster.Machine, besides level: String) -> [FailureDomain] {
    guard levels.count > 1 else { return [] }
    let machines = machineDomains
    func domain(_ level: String, _ domains: [FailureDomain]) -> FailureDomain? {
      domains.first { $0.level == level }
    }
    let neighbors = machines.filter {
      domain(level, $0.domains)?.names.first ?? PlanRequest.unknownZone == machine.zone
    }
    return levels.filter { $0 != level }.compactMap { other in
      if let same = neighbors.first(where: { $0.name == machine.name }) {
        return domain(other, same.domains)
      }
      let shared = neighbors.compactMap { domain(other, $0.domains) }.first { candidate in
        machines.contains {
          domain(other, $0.domains)?.names == candidate.names
            && domain(level, $0.domains)?.names.first != machine.zone
        }
      }
      let isWider = stated.levels.prefix { $0 != level }.contains(other)
      let inherited = (neighbors + machines).firstResult { domain(other, $0.domains) }
      return shared ?? (isWider ? inherited : nil)
        ?? FailureDomain(level: other, names: ["\(other) of \(machine.name)"], span: anchor)
    }
  }
}
