internal import ClusterModel
package import FormatSupport
package import Syntax

/// Adds, moves and removes machines in a description, in every list and count that includes them.
package struct DescriptionEditing {
  let cluster: DescribedCluster
  var text: EditedText
  let level: String

  /// A change to one of the places that list or count a machine.
  struct Step {
    var change: MachineEdit
    let role: MachineEdit.List
    /// The machine that changes. For a new one, this is the machine to imitate.
    let machine: MachineRow
    let origin: MachineRow.Origin
    /// The item of a machine that moves here from another list.
    var movedItem: WrittenChild?
    /// Whether the machine is removed from one list only to be added to another.
    var isMove = false
  }

  package init(_ description: Description, text: EditedText, level: String) {
    cluster = DescribedCluster(description)
    self.text = text
    self.level = level
  }

  var root: DataNode { cluster.description.root }

  /// Returns the edits, or `nil` if the description cannot express a change.
  package func edits(_ changes: [MachineEdit.List: [MachineEdit]]) -> [TextEdit]? {
    var parts: [[TextEdit]?] = []
    var steps: [Step] = []
    // Without a list of their own, stacked members follow the nodes.
    for role in MachineEdit.List.allCases where role != .members || !cluster.areMembersOnNodes {
      let own = changes[role] ?? []
      if role == .balancers, cluster.description.spec.listsBalancers {
        parts.append(SpecEditing(spec: root, text: text, level: level).edits(role, own))
        continue
      }
      // In any other form, a node's load balancer is a role of that node.
      if role == .balancers, own.allSatisfy({ $0.node != nil }) { continue }
      if role == .balancers, let host = singleBalancerHost {
        parts.append(listEdits(replacing: host, own))
        continue
      }
      for change in own {
        guard let new = self.steps(for: change, role) else { return nil }
        // A node with the etcd role is one item, which changes once.
        steps += new.filter { step in !steps.contains { $0.isSame(as: step) } }
      }
    }
    let opening = steps.filter(needsNewGroup)
    let others = steps.filter { !needsNewGroup($0) }
    for container in others.map(\.origin.container.resolved.index).uniqued {
      parts.append(edits(others.filter { $0.origin.container.resolved.index == container }))
    }
    let replicas = replicaEdits(growth: (changes[.nodes] ?? []).growth)
    return (parts + [newGroupEdits(opening), spreadEdits(changes), replicas]).allJoined
  }

  /// Returns the edits that keep a count such as `scheduler: {replicas: 3}` equal to the number of nodes.
  private func replicaEdits(growth: Int) -> [TextEdit] {
    guard growth != 0, let nodes = cluster.lists[.nodes]?.machines else { return [] }

    // A count of API servers that was read is one of the nodes' origins, and has its own step.
    let remainder = Remainder(of: Array(root.entries), used: nodes.flatMap(\.evidence))
    return remainder.parts.flatMap(\.leaves)
      .filter { $0.replicaCount == nodes.count && !$0.value.isAlias && root.span.contains($0.span) }
      .map { TextEdit($0.value.valueSpan, String(nodes.count + growth)) }
  }

  /// Returns the edits that point the endpoint at `host`, and that add it as a VIP if it is new.
  package func endpointEdits(host: String, isNewVIP: Bool, needsBalancer: Bool) -> [TextEdit]? {
    let description = cluster.description
    let endpoints = description.endpoints.map { endpoint -> [TextEdit]? in
      let written = text.file.text(endpoint.span)
      guard let old = EndpointURL.parse(endpoint.value)?.host, written.hasSubstring(old) else {
        return nil
      }
      return [TextEdit(endpoint.span, written.replacing(old, with: host, maxReplacements: 1))]
    }
    guard isNewVIP else { return endpoints.allJoined }
    let vip = (key: "vip", value: text.scalar(host))
    let kind = (key: "type", value: text.scalar(LoadBalancer.Kind.kubeVIP.rawValue))
    let entry = needsBalancer ? (key: "loadBalancer", value: text.mapping([kind, vip])) : vip
    // The new load balancer takes the place of `loadBalancer: false`.
    if needsBalancer, let hasBalancer = description.hasBalancer,
      let old = root.path(to: hasBalancer.span).last, old.value.kind == .scalar
    {
      let replacement = TextEdit(
        old.span, "\(text.scalar(entry.key, like: old.key)): \(entry.value)")
      return (endpoints + [[replacement]]).allJoined
    }
    // A VIP takes the place of the load balancer's IP address, which would not be read beside it.
    if let address = description.balancer.address, let old = root.path(to: address.span).last,
      singleBalancerHost == nil, description.balancer.sharedDNSName == nil,
      old.parent == balancerSettings?.resolved
    {
      let value = text.scalar(HostPort(host: host, port: HostPort.parse(old.value.text)?.port).text)
      let replacement = TextEdit(old.span, "\(text.scalar(vip.key, like: old.key)): \(value)")
      return (endpoints + [[replacement]]).allJoined
    }

    let neighbor = (cluster.endpoint ?? description.balancer.address).flatMap {
      root.path(to: $0.span).last
    }
    let beside = neighbor?.key == nil ? nil : neighbor?.parent
    let holder = balancerSettings ?? beside ?? wrapper ?? root
    return (endpoints + [text.addition(of: [entry], to: holder)]).allJoined
  }

  /// The mapping under the only top-level key, such as `cluster`, if it lists the load balancers.
  private var wrapper: DataNode? {
    guard root.writtenChildren.count == 1, let list = cluster.lists[.balancers] else { return nil }
    let path = root.path(to: list.span)
    return path.count == 2 && path[1].key != nil ? path[0].value : nil
  }

  /// The mapping that has the load balancers' settings, as in `loadBalancer: {type: haproxy, count: 1}`.
  private var balancerSettings: DataNode? {
    if cluster.description.spec.listsBalancers,
      let section = cluster.description.spec["loadBalancers"]
    {
      return section.kind == .mapping ? section : nil
    }
    guard let list = cluster.lists[.balancers],
      let parent = root.path(to: list.span).dropLast().last,
      parent.key.flatMap({ KeyTerms($0.text) })?.subject == .loadBalancer
    else { return nil }
    return parent.value.kind == .mapping ? parent.value : nil
  }

  private func steps(for change: MachineEdit, _ role: MachineEdit.List) -> [Step]? {
    let machines = cluster.lists[role]?.machines ?? []
    func steps(_ change: MachineEdit, of machine: MachineRow) -> [Step] {
      machine.origins.map { Step(change: change, role: role, machine: machine, origin: $0) }
    }
    let models = machines.filter { $0.isLearner?.value != true && $0.runsAllComponents }
    let peer =
      models.last { domain(of: $0)?.names.first == change.destination } ?? models.last
      ?? machines.last
    guard change.action != .add else { return peer.map { steps(change, of: $0) } }
    guard
      let index = machines.indices.first(where: {
        (machines[$0].label?.value ?? role.placeholder(at: $0)) == change.name
      })
    else { return nil }
    let own = steps(change, of: machines[index])
    guard change.action == .place, let peer, let first = own.first, group(of: first) != nil else {
      return own
    }
    // A machine that is listed under its failure domain moves to another list.
    var removal = first
    removal.change.action = .remove
    removal.isMove = true
    return [removal]
      + steps(change, of: peer).prefix(1).map { step in
        var addition = step
        addition.change.action = .add
        addition.isMove = true
        addition.movedItem = first.origin.child
        return addition
      }
  }

  func domain(of machine: MachineRow) -> FailureDomain? {
    machine.domains.first { $0.level == level }
  }

  /// Returns the edits to one list, count or string.
  private func edits(_ steps: [Step]) -> [TextEdit]? {
    let changes = steps.map(\.change)
    switch steps[0].origin {
    case .count(let node): return countEdits(node, steps)
    case .domainCounts(let node):
      let counts = changes.compactMap(\.domainCounts)
      return counts.count == changes.count
        ? text.edits(ofCounts: node, Array(counts.joined())) : nil
    case .text(let node):
      var hosts = node.listedWords.map(\.value)
      for step in steps {
        if step.change.action == .add { hosts.append(hostText(of: step)) }
        guard step.change.action == .remove else { continue }
        let own = word(of: step)
        hosts.removeAll { $0 == own }
      }
      guard node.style != .literal, node.style != .folded else { return nil }
      // One host shows no separator to copy, so it becomes a list.
      if node.listedWords.count == 1, hosts.count > 1 {
        return [TextEdit(node.bodySpan, text.list(hosts.map { text.scalar($0, like: node) }))]
      }
      let separator = [", ", ","].first(where: node.text.hasSubstring) ?? " "
      return [TextEdit(node.valueSpan, hosts.joined(separator: separator))]
    case .item: return itemEdits(steps)
    }
  }

  /// Returns the word for a step's machine in a string of hosts.
  private func word(of step: Step) -> String? {
    let node = step.origin.container
    return zip(node.listedWords, MachineItem.items(of: node)).first {
      $1.machine.isSame(as: step.machine)
    }?.0.value
  }

  /// Returns the word for a machine that joins a string of hosts.
  func hostText(of step: Step) -> String {
    guard !step.isMove, let model = word(of: step) else { return step.hostName }
    let renamed = values(of: step).renamed(model)
    return renamed == model ? step.hostName : renamed
  }

  /// Updates a count. If its machines get their first failure domains, a list of those goes beside it.
  private func countEdits(_ node: DataNode, _ steps: [Step]) -> [TextEdit]? {
    guard let old = node.number else { return nil }
    let total = old + steps.map(\.change).growth
    let edits = total == old ? [] : [TextEdit(node.valueSpan, String(total))]
    let places = steps.compactMap(\.change.destination)
    guard places.count == total, domain(of: steps[0].machine) == nil,
      let entry = root.path(to: node.span).last
    else { return edits }
    let spread = (key: Words.plural(level), value: text.list(places.map(text.scalar)))
    guard entry.key.flatMap({ KeyTerms($0.text)?.subject }) == nil else {
      return [TextEdit(node.bodySpan, text.mapping([("count", String(total)), spread]))]
    }
    // A key such as `location` may name the only failure domain so far.
    let single = entry.parent.writtenChildren.first {
      $0.key.flatMap { KeyTerms($0.text)?.level } == level && places.contains($0.value.text)
    }
    guard let single, let key = single.key?.text else {
      return edits + text.addition(of: [spread], after: entry)
    }
    return edits + [
      TextEdit(single.span, "\(text.scalar(key + "s", like: single.key)): \(spread.value)")
    ]
  }

  /// The entry that names the only load balancer, as in `{type: haproxy, host: 10.0.0.5}`.
  private var singleBalancerHost: WrittenChild? {
    guard let machine = cluster.lists[.balancers]?.machines.first, machine.origins.isEmpty,
      machine.span == cluster.description.balancer.host?.span
    else { return nil }
    return root.path(to: machine.span).last
  }

  private func listEdits(replacing host: WrittenChild, _ changes: [MachineEdit]) -> [TextEdit] {
    let machine = cluster.lists[.balancers]?.machines.first
    let name = machine?.name.flatMap { root.path(to: $0.span).last }
    let fields = [name, host].compactMap(\.self).sorted { $0.span < $1.span }
    let ownDomains =
      changes.first { $0.action == .place }?.domains
      ?? (machine?.domains ?? []).map { ($0.level, $0.names[0]) }
    let items = ([nil] + changes.filter { $0.action == .add }).map { (new: MachineEdit?) in
      let values = new.map {
        NewMachineValues(
          name: $0.name, address: $0.address, oldName: name?.value.text, oldHost: host.value.text)
      }
      return fields.map { field in
        let value = values?.renamed(field.value.text) ?? field.value.text
        return (key: field.key?.text ?? "", value: text.scalar(value, like: field.value))
      } + text.entries(new?.domains ?? ownDomains)
    }
    let list =
      items.allSatisfy { $0.count == 1 }
      ? " " + text.list(items.map { $0[0].value }) : text.list(ofMappings: items, under: host)
    let last = fields[fields.count - 1]
    return text.removal(of: fields.dropLast())
      + [TextEdit(last.span, "\(text.scalar("hosts")):\(list)")]
  }

  /// Returns the edits that add failure domains to the lists and numbers that cover the changed machines.
  private func spreadEdits(_ changes: [MachineEdit.List: [MachineEdit]]) -> [TextEdit]? {
    cluster.description.spreads.map { spread -> [TextEdit]? in
      let roles = MachineEdit.List.allCases.filter { spread.role == nil || spread.role == $0 }
      let machines: [MachineEdit] = roles.flatMap { changes[$0] ?? [] }
      let new = machines.flatMap(\.domains).filter { domain in
        domain.level == spread.level && !spread.names.contains { $0.value == domain.name }
      }.map(\.name).uniqued
      if new.isEmpty { return [] }
      if let own = memberSpreadEdits(insteadOf: spread, changes) { return own }
      if spread.isCounted {
        let count = MadeUpValue(
          String(spread.names.count + new.count),
          replaceWith: "the real number of \(Words.plural(spread.level))")
        let edits = [TextEdit(spread.node.valueSpan, count.text)]
        return text.isJSON ? nil : MadeUpMarking(text.file).commenting(edits, on: [count])
      }
      if let last = spread.node.children.last {
        let items = new.map { text.scalar($0, like: last) }
        return text.addition(ofItems: items, after: last.span.range)
      }
      guard let entry = root.path(to: spread.node.span).last, let key = entry.key?.text else {
        return nil
      }
      let names = text.list((spread.names.map(\.value) + new).map(text.scalar))
      return [
        TextEdit(entry.span, "\(text.scalar(key.hasSuffix("s") ? key : key + "s")): \(names)")
      ]
    }.allJoined
  }

  /// Returns the edits that give external etcd a list of failure domains of its own, if another name in
  /// the shared list would also move a control-plane node.
  private func memberSpreadEdits(
    insteadOf shared: Description.Spread, _ changes: [MachineEdit.List: [MachineEdit]]
  ) -> [TextEdit]? {
    guard shared.role == nil, !cluster.areMembersOnNodes, changes[.nodes] == nil,
      cluster.lists[.nodes]?.machines.count ?? 0 > shared.names.count,
      let list = cluster.lists[.members], let own = changes[.members],
      let entry = root.path(to: list.span).last, entry.key != nil, entry.parent != root.resolved
    else { return nil }

    let kept = list.machines.enumerated().compactMap { index, machine -> String? in
      let name = machine.label?.value ?? MachineEdit.List.members.placeholder(at: index)
      guard let change = own.first(where: { $0.name == name }) else {
        return domain(of: machine)?.names.first
      }
      return change.destination
    }
    let names = kept + own.filter { $0.action == .add }.compactMap(\.destination)
    return text.addition(
      of: [(key: Words.plural(level), value: text.list(names.map(text.scalar)))], after: entry)
  }
}

extension DescriptionEditing.Step {
  /// The name under which the machine is listed. A stacked member has that of its node.
  var hostName: String { change.node ?? change.name }

  /// Returns whether two steps make the same change to the same machine in the same place.
  fileprivate func isSame(as other: Self) -> Bool {
    origin.container.resolved == other.origin.container.resolved
      && change.action == other.change.action
      && (hostName == other.hostName
        || role != other.role && change.action != .add && machine.span == other.machine.span)
  }
}

extension MachineRow.Origin {
  /// The item or the entry, if the machine has its own.
  var child: WrittenChild? {
    guard case .item(let list, let key, let item) = self else { return nil }
    return WrittenChild(parent: list.resolved, key: key, value: item)
  }

  var container: DataNode {
    switch self {
    case .item(let node, _, _), .count(let node), .domainCounts(let node), .text(let node): node
    }
  }
}
