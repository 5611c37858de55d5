internal import Syntax

/// Adds, moves and removes machines in a haplan spec, preserving its list forms and formatting.
struct SpecEditing {
  let spec: DataNode
  let text: EditedText
  let level: String

  /// Returns the edits for one list, or `nil` if its form cannot express the changes.
  func edits(_ list: MachineEdit.List, _ changes: [MachineEdit]) -> [TextEdit]? {
    guard !changes.isEmpty else { return [] }
    let (container, name) =
      switch list {
      case .nodes: (spec["controlPlane"], "nodes")
      case .members: (spec["etcd"], "members")
      case .balancers: (spec["loadBalancers"], "")
      }
    guard let container else { return nil }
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
    return count.int().map { growth == 0 ? [] : [TextEdit(count.bodySpan, String($0 + growth))] }
  }

  /// Updates `count: 3`, converting it to `zones: {a: 1, b: 1, c: 1}` if the changes assign zones.
  private func countEdits(_ key: DataNode, _ value: DataNode, _ changes: [MachineEdit])
    -> [TextEdit]?
  {
    let places = changes.compactMap(\.destination)
    if places.isEmpty { return totalEdits(value, changes) }
    let total = value.int().map { $0 + changes.growth }
    guard level == "zone", places.count == total else { return nil }
    let zones = text.mapping(
      places.uniqued.map { zone in (zone, String(places.count { $0 == zone })) })
    return [TextEdit(key.span.union(value.span), "\(text.scalar("zones")): \(zones)")]
  }

  // MARK: Entries

  private func edit(_ list: DataNode, _ changes: [MachineEdit]) -> [TextEdit]? {
    var edits: [TextEdit] = []
    var (added, removed): ([String], [Range<Int>]) = ([], [])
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
        added.append(entry(for: change, like: list.item(0)))
        continue
      }
      guard let item = item(change.name) else { return nil }
      if change.action == .remove {
        removed.append(item.span.range)
      } else {
        guard let own = place(item, in: change.domains) else { return nil }
        edits += own
      }
    }
    guard let last = list.item(list.count - 1) else { return nil }
    return edits + text.removal(ofItems: removed)
      + text.addition(ofItems: added, after: last.span.range)
  }

  /// Returns a new entry, with `kind` and `vip` copied from an existing one.
  private func entry(for change: MachineEdit, like other: DataNode?) -> String {
    var parts = [(key: "name", value: text.scalar(change.name))]
    if let node = change.node { parts.append(("node", text.scalar(node))) }
    for shared in ["kind", "vip"] {
      if let value = other?[shared], value.isNonEmptyScalar {
        parts.append((shared, text.scalar(value.text)))
      }
    }
    if change.node == nil, !change.domains.isEmpty {
      parts.append(("domains", text.mapping(text.entries(change.domains))))
    }
    return text.mapping(parts)
  }

  private func place(_ item: DataNode, in domains: [MachineEdit.Domain]) -> [TextEdit]? {
    let entry = (key: "domains", value: text.mapping(text.entries(domains)))
    guard item.kind == .mapping else {
      // As a `name`, an address or a URL would lose its meaning.
      guard item.located.flatMap({ HostReference($0).host }) == nil else { return nil }
      return [TextEdit(item.bodySpan, text.mapping([("name", text.scalar(item.text)), entry]))]
    }
    guard let old = item["domains"], item.span.contains(old.span) else {
      return text.addition(of: [entry], to: item)
    }
    guard !old.isAlias else { return nil }
    let replaced = domains.compactMap { domain in
      old[domain.level].map { TextEdit($0.bodySpan, text.scalar(domain.name)) }
    }
    return text.addition(of: text.entries(domains.filter { old[$0.level] == nil }), to: old)
      .map { replaced + $0 }
  }
}
