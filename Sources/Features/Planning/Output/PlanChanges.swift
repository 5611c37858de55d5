internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The differences between an existing cluster and its plan.
struct PlanChanges {
  private let request: PlanRequest
  private let planned: PlannedCluster
  private let before: Cluster
  private let after: Cluster

  /// Returns `nil` if the plan is for a new cluster.
  init?(_ plan: Plan, _ planned: PlannedCluster) {
    guard let before = plan.request.changedCluster, let after = plan.cluster else { return nil }
    request = plan.request
    self.planned = planned
    self.before = before
    self.after = after
  }

  /// The machines that the existing cluster does not have.
  var added: [PlannedCluster.Machine] {
    let existing = Set(before.machineDomains.map(\.name))
    return planned.machines.filter { !existing.contains($0.name) }
  }

  /// The differences, as imperatives.
  var steps: [String] {
    machineSteps + placementSteps + memberSteps
      + [endpointsStep, backendsStep, addressStep, request.retiming.step].compactMap(\.self)
  }

  private var machineSteps: [String] {
    let kept = Set(after.machineDomains.map(\.name) + planned.machines.map(\.name))
    let existing =
      before.controlPlaneNodes.map(\.name) + before.memberHosts
      + before.balancers.filter { $0.node == nil }.map(\.name)
    return Self.step("add", added.map(\.name))
      + Self.step("remove", existing.uniqued.filter { !kept.contains($0) })
  }

  private var placementSteps: [String] {
    let existing = Dictionary(
      before.machineDomains.map { ($0.name, $0.domains) }, uniquingKeysWith: +)
    let noun = DomainType(request.level).noun
    return planned.machines.compactMap { machine in
      guard let domains = existing[machine.name],
        let new = request.domains(of: machine).first(where: { $0.level == request.level })
      else { return nil }

      let target = Words.named(noun, new.names)
      guard let old = domains.first(where: { $0.level == request.level }) else {
        return "place \(machine.name) in \(target)"
      }
      return new.names.allSatisfy(old.names.contains) ? nil : "move \(machine.name) to \(target)"
    }
  }

  /// The steps for the remaining control-plane nodes that gain or lose an etcd member.
  private var memberSteps: [String] {
    let (old, new) = (Set(before.memberHosts), Set(after.memberHosts))
    let nodes = before.controlPlaneNodes.map(\.name).filter(planned.nodes.map(\.name).contains)
    return Self.step("run etcd on", nodes.filter(new.subtracting(old).contains))
      + Self.step("remove etcd from", nodes.filter(old.subtracting(new).contains))
  }

  private var endpointsStep: String? {
    let (oldHosts, newHosts) = (before.memberHosts, after.memberHosts)
    let changed = after.apiServers.first { server in
      guard let old = before.apiServers.first(where: { $0.name == server.name }) else {
        return false
      }
      return Set(old.servers.members.map { oldHosts[$0] })
        != Set(server.servers.members.map { newHosts[$0] })
    }
    guard let changed else { return nil }

    let listsAll = changed.servers.members.count == newHosts.count
    return "list \(listsAll ? "every" : "only the local") etcd member in --etcd-servers"
  }

  private var backendsStep: String? {
    let servers = Set(after.apiServers.map(\.name))
    let isOutdated = before.balancers.contains { balancer in
      let listed = balancer.listedBackends.map {
        $0.apiServer.map { before.apiServers[$0].name } ?? ""
      }
      return !listed.isEmpty && Set(listed) != servers
    }
    return isOutdated ? "make the load balancer backends match the API servers" : nil
  }

  private var addressStep: String? {
    if let vip = request.virtualAddress, !before.balancers.contains(where: { $0.vip?.value == vip })
    {
      return "set up the VIP \(vip), and point clients at it"
    }
    if let old = request.replacedEndpoint, request.endpoint == nil {
      return "point clients at a VIP or DNS name instead of \(old)"
    }
    guard let old = before.endpoint?.value, let new = request.endpoint, new != old else {
      return nil
    }
    return "point clients at \(new)"
  }

  private static func step(_ verb: String, _ names: [String]) -> [String] {
    names.isEmpty ? [] : ["\(verb) \(Words.listed(names))"]
  }
}

extension PlanRequest {
  /// The cluster that the plan changes. The `existing` one of a server list may only stand for its servers.
  var changedCluster: Cluster? { servers?.running.isEmpty == true ? nil : existing }
}

extension Cluster {
  /// The machine of each etcd member.
  fileprivate var memberHosts: [String] {
    etcd.members.map { member in member.node.map { nodes[$0].name } ?? member.name }
  }
}
