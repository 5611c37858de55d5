internal import ClusterFormats
internal import ClusterModel
internal import FaultTolerance
internal import HaplanKit
internal import Syntax

/// The edits to lists of machines, which keep their counts and other short forms.
extension ImprovedSpec {
  /// Returns the edits that keep the form in which a spec or a description lists its machines.
  /// With `isPartial`, the changes to settings are left to the user.
  func machineEdits(
    _ cluster: Cluster, _ improvement: Improvement, _ option: Improvement.Option,
    isPartial: Bool = false
  ) -> [TextEdit]? {
    guard let file = reading.file(cluster.anchor.file) else { return nil }
    var changes: [MachineEdit.List: [MachineEdit]] = [:]
    for change in option.changes {
      switch change {
      case .completeBackends, .listMembers, .start: break
      case .fixBalancers, .announceByBGP, .holdVIPOnEveryNode, .useLocalAPIServers, .shareEndpoint,
        .leaseLocally,
        .promote:
        guard isPartial else { return nil }
      case .assumeDedicatedMachines, .addStackedMembers: return nil
      case .forget(let member):
        changes[.members, default: []].append(.remove(member, from: nil))
      case .place(let machine, let to):
        changes[list(machine.kind), default: []].append(
          .stand(machine.name, from: nil, in: to.name))
      case .move(let machine, let from, let to):
        changes[list(machine.kind), default: []].append(
          .stand(machine.name, from: from, in: to.name))
      case .add(let machine, let to):
        changes[list(machine.kind), default: []].append(
          .add(machine.name, to: to?.name, node: nil))
        if machine.kind == .controlPlaneNode, let member = member(on: machine, option.cluster) {
          changes[.members, default: []].append(.add(member, to: to?.name, node: machine.name))
        }
      case .remove(let machine, let from):
        let member = member(on: machine, cluster)
        if machine.kind != .etcdMember {
          changes[list(machine.kind), default: []].append(.remove(machine.name, from: from))
        }
        if machine.kind == .etcdMember || member != nil {
          changes[.members, default: []].append(.remove(member ?? machine.name, from: from))
        }
      }
    }
    guard
      let machines = MachineEdit.edits(
        changes, in: file, at: cluster.anchor, level: improvement.level),
      let endpoints = endpointEdits(cluster, option, file)
    else { return nil }
    return (machines + endpoints + backends(cluster, option, file)).withoutOverlap
  }

  /// Returns the edits that make each --etcd-servers flag follow the changed members, or `nil` if the
  /// input does not show which endpoint to add or remove.
  private func endpointEdits(_ cluster: Cluster, _ option: Improvement.Option, _ file: SourceFile)
    -> [TextEdit]?
  {
    let after = option.cluster
    let isRemovalGuessed = cluster.etcd.members.contains { member in
      member.hasGuessedURL && !after.etcd.members.contains { $0.name == member.name }
        && (member.isNameStated
          || member.node.map { cluster.nodes[$0] }?.isNamedControlPlane == true)
    }
    if isRemovalGuessed { return nil }
    var edits: [TextEdit] = []
    var done: Set<Int> = []
    for server in after.apiServers
    where cluster.apiServers.contains(where: { $0.name == server.name }) {
      guard case .flag(let set) = server.servers.source, done.insert(set).inserted else { continue }
      let old = cluster.apiServers.first { $0.name == server.name }?.servers.endpoints ?? []
      let listed = server.servers.with(server.servers.endpoints.filter { !$0.text.value.isEmpty })
      let urls = server.servers.endpoints.compactMap { endpoint -> String? in
        guard endpoint.text.value.isEmpty else { return endpoint.text.value }
        return endpoint.member.map { after.etcd.members[$0] }.flatMap { member in
          let isNew = !cluster.etcd.members.contains { $0.name == member.name }
          return MemberEndpoint(of: member, in: after, like: listed, allowsPlaceholder: isNew)?.url
        }
      }
      if urls == old.map(\.text.value) { continue }
      guard urls.count == server.servers.endpoints.count,
        let own = FlagEditing.set(
          "etcd-servers", to: urls.joined(separator: ","), in: cluster.flagSets[set], file: file)
      else { return nil }
      edits += own
    }
    return edits
  }

  /// Returns the edits that add, remove or move machines in an Ansible inventory.
  func inventoryEdits(_ cluster: Cluster, _ option: Improvement.Option, isPartial: Bool = false)
    -> [TextEdit]?
  {
    guard let file = reading.file(cluster.anchor.file), let text = InventoryEditing(file) else {
      return nil
    }
    var edits: [TextEdit] = []
    var added: [TopologyChange.Kind: [String]] = [:]
    for change in option.changes {
      switch change {
      case .add(let machine, _): added[machine.kind, default: []].append(machine.name)
      case .addStackedMembers(let names):
        let memberNodes = cluster.etcd.members.compactMap { $0.node.map { cluster.nodes[$0].name } }
        guard let own = text.add(names, like: memberNodes) else { return nil }
        edits += own
      case .remove(let machine, _):
        guard let own = text.remove(machine.name) else { return nil }
        edits += own
      case .move(let machine, let from, let to):
        // A move can be applied only if the machine's location in the file holds its zone.
        guard let place = machine.span, place.file == file.id, file.text(place) == from else {
          return nil
        }
        edits.append(TextEdit(place, to.name))
      default: guard isPartial, change.isOfSettings else { return nil }
      }
    }
    for (kind, names) in added.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
      guard let own = text.add(names, like: machines(of: kind, cluster)) else { return nil }
      edits += own
    }
    return edits.withoutOverlap
  }

  /// Returns the names of the existing machines of one kind.
  private func machines(of kind: TopologyChange.Kind, _ cluster: Cluster) -> [String] {
    switch kind {
    case .controlPlaneNode: cluster.controlPlaneNodes.map(\.name)
    case .etcdMember:
      cluster.etcd.members.compactMap { member in member.node.map { cluster.nodes[$0] } }
        .filter { !$0.isControlPlane }.map(\.name)
    case .balancer: cluster.balancers.map(\.name)
    }
  }

  private func list(_ kind: TopologyChange.Kind) -> MachineEdit.List {
    switch kind {
    case .controlPlaneNode: .nodes
    case .etcdMember: .members
    case .balancer: .balancers
    }
  }

  /// Returns the name of the etcd member on a machine.
  private func member(on machine: TopologyChange.Machine, _ cluster: Cluster) -> String? {
    cluster.etcd.members.first { member in
      member.node.map { cluster.nodes[$0].name } == machine.name
    }?.name
  }

  /// Returns the edits that make explicit backend lists follow the API servers.
  private func backends(
    _ cluster: Cluster, _ option: Improvement.Option, _ file: SourceFile
  ) -> [TextEdit] {
    let isCompleted = option.changes.contains(.completeBackends)
    let new = option.changes.compactMap { change -> String? in
      guard case .add(let machine, _) = change, machine.kind == .controlPlaneNode else {
        return nil
      }
      return machine.name
    }
    return cluster.balancers.flatMap { balancer -> [TextEdit] in
      guard case .stated(let backends, _) = balancer.backends else { return [] }
      let listed = Set(backends.compactMap(\.apiServer))
      let missing = cluster.apiServers.indices.filter { isCompleted && !listed.contains($0) }
        .map { index in
          let node = cluster.apiServers[index].node.map { cluster.nodes[$0] }
          return node?.address?.value ?? cluster.apiServers[index].name
        }
      let hosts = (missing + new).map { BalancerChange.NewBackend(name: $0, host: $0) }
      let removed = backends.indices.filter { index in
        backends[index].apiServer.map { server in
          !option.cluster.apiServers.contains { $0.name == cluster.apiServers[server].name }
        } == true
      }
      return
        ((hosts.isEmpty ? [] : [.addBackends(hosts)]) + removed.map(BalancerChange.removeBackend))
        .flatMap { BalancerEditing.edits($0, of: balancer, file: file) ?? [] }
    }
  }
}

extension TopologyChange {
  /// Whether the change is independent of the lists of machines, so that a patch can do without it.
  var isOfSettings: Bool {
    switch self {
    case .fixBalancers, .announceByBGP, .holdVIPOnEveryNode, .useLocalAPIServers, .shareEndpoint,
      .leaseLocally,
      .promote:
      true
    default: false
    }
  }
}

extension Node {
  fileprivate var isNamedControlPlane: Bool { isControlPlane && !isUnnamed }
}
