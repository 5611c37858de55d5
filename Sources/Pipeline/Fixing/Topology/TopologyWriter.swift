internal import ClusterModel
internal import FaultTolerance
internal import FormatRegistry
internal import FormatSupport
internal import Syntax

/// Turns one option of `improve` into edits to one of the documents that state the machines.
struct TopologyWriter {
  /// The cluster before the changes.
  let cluster: Cluster
  let improvement: Improvement
  /// The changes to write. `option.cluster` is the cluster after them.
  let option: Improvement.Option
  /// The spec, description or inventory to edit, which is in `file`.
  let document: MachineDocument
  let file: SourceFile
  let files: [SourceFile]
  let editor: ClusterEditor

  var change: FixResult.TopologyChange {
    FixResult.TopologyChange(
      cluster: cluster.name, path: file.path, steps: ImprovementWording(improvement, option).clauses
    )
  }

  /// Returns the ways to write the option, in order of preference. A spec is either edited in
  /// place, or rewritten, which may replace a count by a list of machines.
  ///
  /// `isWhole` is false if the option is only part of a plan. The edited cluster then need not meet
  /// the goals, but must not get worse.
  func candidates(isWhole: Bool) -> [TopologyEdit] {
    guard option.changes.allSatisfy(isAboutDocument) else { return [] }

    let minimumTest: TopologyEdit.Test = isWhole ? .goals : .progress
    guard document.isSpec else { return candidates(from: inventoryEdits, test: minimumTest) }

    let inPlace = inPlaceEdits
    let rewritten = rewritingEdits
    var all: [TopologyEdit] = []
    // An edit in place is preferred to a rewrite only if it gives exactly the planned cluster.
    if isWhole, rewritten != nil { all += candidates(from: inPlace, test: .outline) }
    if isWhole { all += candidates(from: editsKeepingCounts, test: .outline, isRewritten: true) }
    all += candidates(from: rewritten, test: minimumTest, isRewritten: true)
    return all + candidates(from: inPlace, test: minimumTest)
  }

  /// Returns whether the document states the facts that a change is about.
  func isAboutDocument(_ change: TopologyChange) -> Bool {
    // An inventory's variables and templates are in other files, and only its own entries are edited.
    guard document.isSpec else { return true }

    if change == .shareEndpoint {
      // A new VIP also changes the load balancers, so the document must state those too.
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

  /// Whether the load balancers are defined in this document, rather than only in a file such as
  /// haproxy.cfg.
  var statesBalancers: Bool {
    document.states(cluster.stated.balancersStatedAt)
      || cluster.balancers.allSatisfy { document.states($0.span) }
  }

  /// Completes the edits to the machines: updates `--initial-cluster`, and marks the made-up values. Edits
  /// to inherited text have a second form, in the cluster's own entry. The result is empty if there are no
  /// edits, if one is outside the document, or if two overlap.
  private func candidates(
    from edits: [TextEdit]?, test: TopologyEdit.Test, isRewritten: Bool = false
  )
    -> [TopologyEdit]
  {
    guard let machineEdits = edits?.uniqued, !machineEdits.isEmpty,
      machineEdits.allSatisfy({ document.states($0.span) })
    else { return [] }

    func candidate(_ edits: [TextEdit]?, isOverride: Bool) -> TopologyEdit? {
      guard let marked = edits?.innermostFirst.withoutOverlap.flatMap(marking) else { return nil }
      return TopologyEdit(
        change: marked.change, edits: marked.edits,
        initialClusterEdits: initialClusterEdits(besides: machineEdits), test: test,
        isRewritten: isRewritten, isOverride: isOverride, improvement: improvement, option: option,
        files: files)
    }

    let allEdits = updatingInitialCluster(machineEdits).innermostFirst
    let overrides =
      document.isSpec ? editor.edits(overridingMachines: allEdits, at: document.anchor) : nil
    return [candidate(allEdits, isOverride: false), candidate(overrides, isOverride: true)]
      .compactMap(\.self)
  }

  var addedMachines: [TopologyChange.Machine] {
    TopologyChange.Kind.allCases.flatMap { kind in
      option.changes.compactMap {
        if case .add(let machine, _) = $0, machine.kind == kind { machine } else { nil }
      }
    }
  }

  /// The changes, with only the first for each machine. A machine that moves to another zone and
  /// then to another rack needs one edit, because `newDomains` returns its final failure domains.
  var netChanges: [TopologyChange] {
    var seenMachines: Set<String> = []
    var changes: [TopologyChange] = []
    for change in option.changes {
      if let machine = change.machine, !seenMachines.insert(machine.name).inserted { continue }
      changes.append(change)
    }
    return changes
  }

  /// Returns the failure-domain type that a machine's first change is about.
  private func level(of machine: TopologyChange.Machine) -> String? {
    let firstStage = improvement.stages(of: option).first { stage in
      stage.option.changes.contains { $0.machine == machine }
    }
    return firstStage?.improvement.level
  }

  /// Returns the failure domains that a machine has in the end and did not have, starting with its target.
  func newDomains(of machine: TopologyChange.Machine, target: TopologyChange.Target?)
    -> [MachineEdit.Domain]
  {
    guard let target, let level = level(of: machine) else { return [] }
    // `level` is a failure-domain type, such as "zone". An edit can write only one name per type.
    let old = domains(of: machine.name, in: cluster).map { [$0.level] + $0.names }
    let new = domains(of: machine.name, in: option.cluster).filter { $0.names.count == 1 }

    // For example, a move to another zone may also put the machine in another rack.
    let targetName = new.first { $0.level == level }?.names[0] ?? target.name
    let otherLevels = new.filter { $0.level != level && !old.contains([$0.level] + $0.names) }
    return [(level, targetName)] + otherLevels.uniqued(by: \.level).map { ($0.level, $0.names[0]) }
  }

  /// Returns the failure domains of the node, etcd member or load balancer with this machine name.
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

  /// The edits that keep the form in which the file lists its machines, or `nil` if a change cannot be
  /// written that way.
  private var inPlaceEdits: [TextEdit]? {
    let sharesEndpoint = option.changes.contains(.shareEndpoint)
    return [
      machineEdits(in: [.nodes, .members, .balancers]), endpointEdits, backendEdits,
      sharesEndpoint ? sharedEndpointEdits : [],
    ].allJoined
  }

  /// Returns the edits to some lists of machines, in their present form, or `nil` if a change cannot be
  /// written that way.
  func machineEdits(in lists: [MachineEdit.List]) -> [TextEdit]? {
    var changes: [MachineEdit.List: [MachineEdit]] = [:]
    for change in netChanges {
      switch change {
      // These change settings, not machines.
      case .completeBackends, .listMembers, .shareEndpoint, .start: break
      case .fixBalancers, .announceByBGP, .holdVIPOnEveryNode, .useLocalAPIServers, .leaseLocally,
        .promote, .assumeDedicatedMachines, .addStackedMembers, .addControlPlane:
        return nil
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
        for (list, edit) in removals(of: machine, from: from) {
          changes[list, default: []].append(edit)
        }
        changes[.balancers, default: []] += listedBalancers(on: machine, in: cluster).map {
          MachineEdit(.remove, $0.name, on: machine.name)
        }
      }
    }

    let level = netChanges.firstResult(\.machine).flatMap(level(of:))
    return editor.edits(
      changes.filter { lists.contains($0.key) }, at: document.anchor, level: level)
  }

  private var sharedEndpointEdits: [TextEdit]? {
    guard let endpoint = option.cluster.sharedEndpoint else { return nil }
    return editor.edits(
      sharingEndpoint: endpoint.address.host, isNewVIP: endpoint.isPlaceholder,
      needsBalancer: endpoint.needsBalancer, at: document.anchor)
  }

  /// Returns the removals of a machine and of its etcd member, which may have another name.
  private func removals(of machine: TopologyChange.Machine, from domain: String?)
    -> [(list: MachineEdit.List, edit: MachineEdit)]
  {
    let memberName = member(on: machine.name, in: cluster)?.name
    if machine.list == .members {
      return [(.members, MachineEdit(.remove, memberName ?? machine.name, from: domain))]
    }

    var edits = [(machine.list, MachineEdit(.remove, machine.name, from: domain))]
    if let memberName { edits.append((.members, MachineEdit(.remove, memberName, from: domain))) }
    return edits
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
    let address = madeUpAddress(of: machine.name)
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
      let continuesLine = lines.count == edit.replacement.count
      return continuesLine ? .max : lines.prefix { $0 == " " }.count
    }
    return sorted { depth($0) > depth($1) }
  }
}
