internal import ClusterFormats
internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import HaplanKit
internal import Syntax

/// Turns one option of `improve` into edits to the cluster's file.
struct TopologyWriter {
  let cluster: Cluster
  let improvement: Improvement
  let option: Improvement.Option
  let file: SourceFile
  let editor: ClusterEditor

  var change: FixResult.TopologyChange {
    FixResult.TopologyChange(
      cluster: cluster.name, path: file.path, steps: ImprovementWording(improvement, option).clauses
    )
  }

  /// Returns the ways to write the option, the smallest edit first. With `isWhole`, it must meet the goals.
  func candidates(isWhole: Bool) -> [TopologyEdit] {
    let least: TopologyEdit.Test = isWhole ? .goals : .progress
    guard cluster.formats == [.haplan] else {
      return [edit(inventoryEdits, least)].compactMap(\.self)
    }
    let short = listEdits
    let rewritten =
      editor.isDescription(at: cluster.anchor)
      ? nil
      : editor.edits(
        from: SpecBuilder(cluster).spec, to: SpecBuilder(option.cluster).spec,
        adding: addedMachines.flatMap(additions).map(\.edit), at: cluster.anchor)
    let exact = isWhole && rewritten != nil ? edit(short, .outline) : nil
    return [exact, edit(rewritten, least, isRewritten: true), edit(short, least)].compactMap(\.self)
  }

  /// Returns the edits with their made-up values marked.
  private func edit(_ edits: [TextEdit]?, _ test: TopologyEdit.Test, isRewritten: Bool = false)
    -> TopologyEdit?
  {
    guard let own = edits?.uniqued, !own.isEmpty,
      let all = updatingInitialCluster(own).innermostFirst.withoutOverlap
    else { return nil }
    let (edits, change) = marking(all)
    return TopologyEdit(
      change: change, edits: edits, test: test, isRewritten: isRewritten, improvement: improvement,
      option: option)
  }

  var addedMachines: [TopologyChange.Machine] {
    TopologyChange.Kind.allCases.flatMap { kind in
      option.changes.compactMap {
        if case .add(let machine, _) = $0, machine.kind == kind { machine } else { nil }
      }
    }
  }

  /// Returns the failure domains that a change gives a machine, starting with its target.
  func newDomains(of machine: TopologyChange.Machine, target: TopologyChange.Target?)
    -> [MachineEdit.Domain]
  {
    guard let target, let level = improvement.level else { return [] }
    let old = domains(of: machine.name, in: cluster).map { [$0.level] + $0.names }
    let others = domains(of: machine.name, in: option.cluster).filter {
      $0.level != level && $0.names.count == 1 && !old.contains([$0.level] + $0.names)
    }
    return [(level, target.name)] + others.uniqued(by: \.level).map { ($0.level, $0.names[0]) }
  }

  func domains(of machine: String, in cluster: Cluster) -> [FailureDomain] {
    let node = cluster.nodes.firstIndex { $0.name == machine }
    let members = cluster.etcd.members.filter {
      $0.node == nil ? $0.name == machine : $0.node == node
    }
    return cluster.places(members.flatMap(\.domains), on: node)
      + cluster.balancers.filter { $0.node == nil && $0.name == machine }.flatMap(\.domains)
  }

  /// Returns the etcd member on a machine.
  func member(on machine: String, in cluster: Cluster) -> Member? {
    cluster.etcd.members.first { $0.node.map { cluster.nodes[$0].name } == machine }
  }

  // MARK: Specs and descriptions

  /// The edits that keep the form in which the file lists its machines.
  private var listEdits: [TextEdit]? {
    var changes: [MachineEdit.List: [MachineEdit]] = [:]
    var settings: [[TextEdit]?] = [endpointEdits, backendEdits]
    for change in option.changes {
      switch change {
      case .completeBackends, .listMembers, .start: break
      case .fixBalancers, .announceByBGP, .holdVIPOnEveryNode, .useLocalAPIServers, .leaseLocally,
        .promote, .assumeDedicatedMachines, .addStackedMembers:
        return nil
      case .shareEndpoint:
        settings.append(
          option.cluster.sharedEndpoint.flatMap {
            editor.edits(
              sharingEndpoint: $0.address.host, isNewVIP: $0.isPlaceholder,
              needsBalancer: $0.needsBalancer,
              at: cluster.anchor)
          })
      case .forget(let member): changes[.members, default: []].append(MachineEdit(.remove, member))
      case .place(let machine, let to):
        changes[machine.list, default: []].append(
          MachineEdit(.place, machine.name, to: newDomains(of: machine, target: to)))
      case .move(let machine, let from, let to):
        changes[machine.list, default: []].append(
          MachineEdit(.place, machine.name, from: from, to: newDomains(of: machine, target: to)))
      case .add(let machine, _):
        for (list, edit) in additions(of: machine) { changes[list, default: []].append(edit) }
      case .remove(let machine, let from):
        let member = member(on: machine.name, in: cluster)?.name
        if machine.list != .members {
          changes[machine.list, default: []].append(MachineEdit(.remove, machine.name, from: from))
        }
        changes[.balancers, default: []] += listedBalancers(on: machine, in: cluster).map {
          MachineEdit(.remove, $0.name, on: machine.name)
        }
        if machine.list == .members || member != nil {
          changes[.members, default: []].append(
            MachineEdit(.remove, member ?? machine.name, from: from))
        }
      }
    }
    return ([editor.edits(changes, at: cluster.anchor, level: improvement.level)] + settings)
      .allJoined
  }

  /// Returns the load balancers on a control-plane node, if the file has an entry for each node's.
  private func listedBalancers(on machine: TopologyChange.Machine, in version: Cluster)
    -> [LoadBalancer]
  {
    guard machine.list == .nodes, cluster.listsBalancerOfEachNode else { return [] }
    return version.balancers(hostedOn: machine.name)
  }

  /// Returns the additions for a new machine: itself, and whatever else runs on a control-plane node.
  private func additions(of machine: TopologyChange.Machine)
    -> [(list: MachineEdit.List, edit: MachineEdit)]
  {
    let target = option.changes.first { $0.machine == machine }?.target
    let domains = newDomains(of: machine, target: target)
    let address = address(of: machine.name)
    var edits = [(machine.list, MachineEdit(.add, machine.name, to: domains, address: address))]
    if machine.list == .nodes, let member = member(on: machine.name, in: option.cluster) {
      edits.append(
        (.members, MachineEdit(.add, member.name, on: machine.name, to: domains, address: address)))
    }
    return edits
      + listedBalancers(on: machine, in: option.cluster).map {
        (.balancers, MachineEdit(.add, $0.name, on: machine.name, address: address))
      }
  }

  /// Returns the URLs that an API server lists after the changes; `nil` for one that is unknown.
  func urls(of server: APIServer) -> [String?] {
    let after = option.cluster
    let listed = server.servers.with(server.servers.endpoints.filter { !$0.text.value.isEmpty })
    let usesAddresses = listed.endpoints.contains {
      EndpointURL.parse($0.text.value)?.isNamed == false
    }
    return server.servers.endpoints.map { endpoint in
      guard endpoint.text.value.isEmpty else { return endpoint.text.value }
      return endpoint.member.map { after.etcd.members[$0] }.flatMap { member in
        let isNew = !cluster.etcd.members.contains { $0.name == member.name }
        let url = MemberEndpoint(of: member, in: after, like: listed, allowsPlaceholder: isNew)?.url
        // Among IP addresses, a new member gets a placeholder address instead of its name.
        guard usesAddresses, let url, let host = EndpointURL.parse(url)?.host,
          let address = address(of: host)
        else { return url }
        return url.replacing("//" + host, with: "//" + address)
      }
    }
  }

  /// The edits that make each --etcd-servers flag follow the changed members, or `nil` if the
  /// input does not show which endpoint to add or remove.
  private var endpointEdits: [TextEdit]? {
    let after = option.cluster
    let isRemovalGuessed = cluster.etcd.members.contains { member in
      member.hasGuessedURL && !after.etcd.members.contains { $0.name == member.name }
        && (member.isNameStated
          || member.node.map { cluster.nodes[$0].isControlPlane && !cluster.nodes[$0].isUnnamed }
            == true)
    }
    if isRemovalGuessed { return nil }
    var done: Set<Int> = []
    return after.apiServers.map { server -> [TextEdit]? in
      guard let old = cluster.apiServers.first(where: { $0.name == server.name }),
        case .flag(let set) = server.servers.source, done.insert(set).inserted,
        case let urls = urls(of: server), urls != old.servers.endpoints.map(\.text.value)
      else { return [] }
      guard !urls.contains(nil) else { return nil }
      return FlagEditing.set(
        "etcd-servers", to: urls.compactMap(\.self).joined(separator: ","),
        in: cluster.flagSets[set],
        file: file)
    }.allJoined
  }

  /// The edits that make explicit backend lists follow the API servers.
  private var backendEdits: [TextEdit] {
    let isCompleted = option.changes.contains(.completeBackends)
    let new = addedMachines.filter { $0.kind == .controlPlaneNode }.map(\.name)
    return cluster.balancers.flatMap { balancer -> [TextEdit] in
      guard case .stated(let backends, _) = balancer.backends else { return [] }
      let listed = Set(backends.compactMap(\.apiServer))
      let missing = cluster.apiServers.indices.filter { isCompleted && !listed.contains($0) }
        .map { index in
          let node = cluster.apiServers[index].node.map { cluster.nodes[$0] }
          return node?.address?.value ?? cluster.apiServers[index].name
        }.filter { !cluster.isLoop($0, behind: balancer) }
      let usesAddresses = backends.contains { EndpointURL.parse($0.text.value)?.isNamed == false }
      let hosts = (missing + new).map {
        BalancerChange.NewBackend(name: $0, host: usesAddresses ? address(of: $0) ?? $0 : $0)
      }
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

extension TopologyChange.Machine {
  fileprivate var list: MachineEdit.List {
    switch kind {
    case .controlPlaneNode: .nodes
    case .etcdMember: .members
    case .balancer: .balancers
    }
  }
}

extension [TextEdit] {
  /// The edits, with the most indented new lines first. At one offset, a line that extends an item must
  /// come before the line that starts the next item.
  fileprivate var innermostFirst: [TextEdit] {
    func depth(_ edit: TextEdit) -> Int {
      let lines = edit.replacement.drop(while: \.isNewline)
      return lines.count == edit.replacement.count ? .max : lines.prefix { $0 == " " }.count
    }
    return sorted { depth($0) > depth($1) }
  }
}
