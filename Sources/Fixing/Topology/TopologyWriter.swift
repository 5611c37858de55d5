internal import ClusterFormats
internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import Syntax

/// Turns one option of `improve` into edits to one of the documents that state the machines.
struct TopologyWriter {
  let cluster: Cluster
  let improvement: Improvement
  let option: Improvement.Option
  let document: MachineDocument
  let file: SourceFile
  let files: [SourceFile]
  let editor: ClusterEditor

  var change: FixResult.TopologyChange {
    FixResult.TopologyChange(
      cluster: cluster.name, path: file.path, steps: ImprovementWording(improvement, option).clauses
    )
  }

  /// Returns the ways to write the option, the smallest edit first. With `isWhole`, it must meet the goals.
  func candidates(isWhole: Bool) -> [TopologyEdit] {
    guard option.changes.allSatisfy(isAboutDocument) else { return [] }

    let least: TopologyEdit.Test = isWhole ? .goals : .progress
    guard document.isSpec else {
      return [edit(inventoryEdits, least)].compactMap(\.self)
    }
    let short = listEdits
    let rewritten = rewritingEdits
    let exact = isWhole && rewritten != nil ? edit(short, .outline) : nil
    return [exact, edit(rewritten, least, isRewritten: true), edit(short, least)].compactMap(\.self)
  }

  /// Returns whether the document states the facts that a change is about.
  func isAboutDocument(_ change: TopologyChange) -> Bool {
    // An inventory's variables and templates are in other files, and only its own entries are edited.
    guard document.isSpec else { return true }

    if change == .shareEndpoint {
      let statesEndpoint = cluster.endpoint == nil || document.states(cluster.endpoint?.span)
      let needsNewVIP = option.cluster.sharedEndpoint?.isPlaceholder == true
      return statesEndpoint && (statesBalancers || !needsNewVIP)
    }
    return switch change.machine?.kind {
    case .controlPlaneNode: document.states(cluster.controlPlaneStatedAt ?? cluster.anchor)
    case .etcdMember: document.states(cluster.etcd.statedAt)
    case .balancer: statesBalancers
    case nil: true
    }
  }

  var statesBalancers: Bool {
    document.states(cluster.stated.balancersStatedAt)
      || cluster.balancers.allSatisfy { document.states($0.span) }
  }

  /// Returns the edits with their made-up values marked.
  private func edit(_ edits: [TextEdit]?, _ test: TopologyEdit.Test, isRewritten: Bool = false)
    -> TopologyEdit?
  {
    guard let own = edits?.uniqued, !own.isEmpty, own.allSatisfy({ document.states($0.span) }),
      let all = updatingInitialCluster(own).innermostFirst.withoutOverlap
    else { return nil }
    let (edits, change) = marking(all)
    return TopologyEdit(
      change: change, edits: edits, initialClusterEdits: initialClusterEdits(besides: own),
      test: test, isRewritten: isRewritten, improvement: improvement,
      option: option, files: files)
  }

  var addedMachines: [TopologyChange.Machine] {
    TopologyChange.Kind.allCases.flatMap { kind in
      option.changes.compactMap {
        if case .add(let machine, _) = $0, machine.kind == kind { machine } else { nil }
      }
    }
  }

  /// The changes, with only the first for each machine. That one gives it all of its final failure domains.
  var netChanges: [TopologyChange] {
    var changed: Set<String> = []
    return option.changes.filter { change in
      change.machine.map { changed.insert($0.name).inserted } ?? true
    }
  }

  /// Returns the failure-domain type that a machine's first change is about.
  private func level(of machine: TopologyChange.Machine) -> String? {
    improvement.stages(of: option).first { $0.option.changes.contains { $0.machine == machine } }?
      .improvement.level
  }

  /// Returns the failure domains that a machine has in the end and did not have, starting with its target.
  func newDomains(of machine: TopologyChange.Machine, target: TopologyChange.Target?)
    -> [MachineEdit.Domain]
  {
    guard let target, let level = level(of: machine) else { return [] }
    let old = domains(of: machine.name, in: cluster).map { [$0.level] + $0.names }
    let new = domains(of: machine.name, in: option.cluster).filter { $0.names.count == 1 }
    let others = new.filter { $0.level != level && !old.contains([$0.level] + $0.names) }
    return [(level, new.first { $0.level == level }?.names[0] ?? target.name)]
      + others.uniqued(by: \.level).map { ($0.level, $0.names[0]) }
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
    for change in netChanges {
      switch change {
      case .completeBackends, .listMembers, .start: break
      case .fixBalancers, .announceByBGP, .holdVIPOnEveryNode, .useLocalAPIServers, .leaseLocally,
        .promote, .assumeDedicatedMachines, .addStackedMembers, .addControlPlane:
        return nil
      case .shareEndpoint:
        settings.append(
          option.cluster.sharedEndpoint.flatMap {
            editor.edits(
              sharingEndpoint: $0.address.host, isNewVIP: $0.isPlaceholder,
              needsBalancer: $0.needsBalancer,
              at: document.anchor)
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
    let level = netChanges.firstResult(\.machine).flatMap(level(of:))
    return ([editor.edits(changes, at: document.anchor, level: level)] + settings).allJoined
  }

  /// Returns the load balancers on a control-plane node, if the file has an entry for each node's.
  private func listedBalancers(on machine: TopologyChange.Machine, in version: Cluster)
    -> [LoadBalancer]
  {
    guard machine.list == .nodes, cluster.listsBalancerOfEachNode else { return [] }
    return version.balancers(hostedOn: machine.name)
  }

  /// Returns the additions for a new machine: itself, and whatever else runs on a control-plane node.
  func additions(of machine: TopologyChange.Machine)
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
