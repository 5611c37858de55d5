package import FormatSupport
package import Syntax

/// Adds, moves and removes machines in a haplan spec, preserving its list forms and formatting.
package struct SpecEditing {
  let spec: DataNode
  let text: EditedText
  let level: String

  package init(spec: DataNode, text: EditedText, level: String) {
    self.spec = spec
    self.text = text
    self.level = level
  }

  /// Returns the edits for one list, or `nil` if its form cannot express the changes.
  package func edits(_ list: MachineEdit.List, _ changes: [MachineEdit]) -> [TextEdit]? {
    guard !changes.isEmpty else { return [] }
    let (container, name) =
      switch list {
      case .nodes: (spec["controlPlane"], "nodes")
      case .members: (spec["etcd"], "members")
      case .balancers: (spec["loadBalancers"], "")
      }
    // Without an `etcd` key, the members follow the nodes.
    guard let container else { return list == .members && spec["sources"] == nil ? [] : nil }
    if container.kind == .sequence { return edit(container, changes) }
    let isStacked = list == .members && (container["topology"] ?? container).text == "stacked"
    let count = container.entry("count")
    // A list or the zones may be accompanied by their total.
    let total = count.flatMap { totalEdits($0.value, changes) } ?? []
    if let items = container[name], items.kind == .sequence, items.count > 0 {
      return edit(items, changes).map { $0 + total }
    }
    if let zones = container["zones"], zones.kind == .mapping {
      let counts = changes.compactMap(\.domainCounts)
      guard level == "zone", counts.count == changes.count else { return nil }
      return text.edits(ofCounts: zones, Array(counts.joined())).map { $0 + total }
    }
    // Stacked members take their failure domains, and by default their number, from the nodes.
    return isStacked ? total : count.flatMap { countEdits($0.key, $0.value, changes) }
  }

  // MARK: Counts

  private func totalEdits(_ count: DataNode, _ changes: [MachineEdit]) -> [TextEdit]? {
    let growth = changes.growth
    return count.number.map { growth == 0 ? [] : [TextEdit(count.valueSpan, String($0 + growth))] }
  }

  /// Updates `count: 3`, converting it to `zones: {a: 1, b: 1, c: 1}` if the changes assign zones.
  private func countEdits(_ key: DataNode, _ value: DataNode, _ changes: [MachineEdit])
    -> [TextEdit]?
  {
    let places = changes.compactMap(\.destination)
    if places.isEmpty { return totalEdits(value, changes) }
    let total = value.number.map { $0 + changes.growth }
    guard level == "zone", places.count == total else { return nil }
    let zones = text.mapping(
      places.uniqued.map { zone in (zone, String(places.count { $0 == zone })) })
    return [TextEdit(key.span.union(value.span), "\(text.scalar("zones")): \(zones)")]
  }

  // MARK: Entries

  private func edit(_ list: DataNode, _ changes: [MachineEdit]) -> [TextEdit]? {
    var edits: [TextEdit] = []
    var added: [NewChild] = []
    var removed: [EditedText.RemovedMachine] = []
    func item(_ name: String) -> DataNode? {
      list.children.enumerated().first { index, item in
        guard item.kind == .mapping else {
          return item.text == name || item.located.map(HostReference.init)?.name.value == name
        }
        // Only a member may have no name.
        return (item["name"]?.text ?? "etcd-\(index + 1)") == name
      }?.element
    }
    for change in changes {
      guard change.action != .add else {
        added.append(newItem(for: change, in: list))
        continue
      }
      guard let item = item(change.name) else { return nil }
      if change.action == .remove {
        removed.append((item.span.range, change.name))
      } else {
        guard let own = place(item, of: list, in: change.domains) else { return nil }
        edits += own
      }
    }
    guard let last = list.resolved.writtenChildren.last else { return nil }
    return edits + text.removal(ofMachines: removed, from: list.resolved)
      + text.addition(ofSiblings: added, after: last)
  }

  /// The keys that describe the state of one machine, or the place where it runs.
  private static let ownKeys = ["certificates", "learner", "started", "runs", "node"]

  /// Returns a new machine in the form of the last ordinary one. `settings` has the formatted values that
  /// it needs whatever its siblings have.
  func newItem(
    for change: MachineEdit, in list: DataNode, settings: [(key: String, value: String)] = []
  ) -> NewChild {
    let items = list.resolved.writtenChildren
    let ordinary = items.filter { $0.value["learner"] == nil && $0.value["runs"] == nil }
    guard let model = ordinary.last ?? items.last else {
      return NewChild(value: text.scalar(change.name))
    }
    let old = model.value
    let reference = (old.kind == .mapping ? old["name"] : old)?.located.map(HostReference.init)
    let address = ["address", "clientURL", "peerURL"].firstResult { old[$0]?.oneOrMore.first }
    var values = NewMachineValues(
      name: change.name, address: change.address, oldName: reference?.name.value,
      oldHost: address.map { HostReference($0).name.value } ?? reference?.host?.value)
    var settings = settings
    if let node = change.node {
      // An entry without `node` runs on the node with its name or address.
      if old["node"] != nil || node != change.name && address == nil {
        settings.append(("node", text.scalar(node, like: old["node"])))
      }
      if let oldNode = old["node"]?.text, oldNode != reference?.name.value {
        values.replace(oldNode, by: node)
      }
    }
    let domains = old["domains"]
    if domains == nil, change.node == nil, !change.domains.isEmpty {
      settings.append(("domains", text.mapping(text.entries(change.domains))))
    }
    let copy = SiblingCopy(text: text, values: values) { entry in
      let key = entry.key?.text ?? ""
      guard entry.parent == old.resolved else { return nil }
      if let own = settings.first(where: { $0.key == key }) { return .value(own.value) }
      if key == "domains" { return .value(newDomains(of: change, like: entry.value)) }
      if key == "kind" { return .value(text.file.text(entry.value.bodySpan)) }
      return Self.ownKeys.contains(key) ? .omitted : nil
    }
    let missing = settings.filter { old[$0.key] == nil }
    let item = copy.item(
      like: model, others: items.map(\.value).filter { $0 != old },
      adding: missing.map { NewChild(key: $0, value: $1) })
    guard old.kind != .mapping, !missing.isEmpty else { return NewChild(value: item, model: model) }
    let name = (key: "name", value: text.scalar(change.name, like: old))
    return NewChild(value: text.mapping([name] + missing, replacing: model), model: model)
  }

  private func newDomains(of change: MachineEdit, like model: DataNode) -> String {
    var entries = model.entries.map { key, value in
      NewChild(
        key: key.text, value: SiblingCopy.domain(key.text, of: change, like: value, in: text),
        model: WrittenChild(parent: model, key: key, value: value))
    }
    entries += text.entries(change.domains).filter { model[$0.key] == nil }.map {
      NewChild(key: $0, value: $1)
    }
    return text.collection(entries, like: model)
  }

  private func place(_ item: DataNode, of list: DataNode, in domains: [MachineEdit.Domain])
    -> [TextEdit]?
  {
    let entry = (key: "domains", value: text.mapping(text.entries(domains)))
    guard item.kind == .mapping else {
      // As a `name`, an address or a URL would lose its meaning.
      guard item.located.flatMap({ HostReference($0).host }) == nil else { return nil }
      let name = (key: "name", value: text.file.text(item.bodySpan))
      let child = WrittenChild(parent: list.resolved, key: nil, value: item)
      return [TextEdit(item.bodySpan, text.mapping([name, entry], replacing: child))]
    }
    guard let old = item["domains"], item.span.contains(old.span) else {
      return text.addition(of: [entry], to: item)
    }
    guard !old.isAlias else { return nil }
    let replaced = domains.compactMap { domain in
      old[domain.level].map { TextEdit($0.bodySpan, text.scalar(domain.name, like: $0)) }
    }
    return text.addition(of: text.entries(domains.filter { old[$0.level] == nil }), to: old)
      .map { replaced + $0 }
  }
}
