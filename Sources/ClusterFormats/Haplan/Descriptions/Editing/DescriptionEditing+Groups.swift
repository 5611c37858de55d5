internal import ClusterModel
internal import Syntax

/// The edits for machines that are grouped under their failure domain, as in
/// `sites: [{name: north, masters: 2}]` or `pools: [{role: master, count: 2, zone: a}]`.
extension DescriptionEditing {
  /// The entry or item that names a failure domain, and that has a list or count of machines in it.
  struct Group {
    let child: WrittenChild
    /// The key whose value is the domain's name; `nil` if the name is the group's own key.
    let domainKey: String?
    /// The keys that lead from the group to its machines.
    let keys: [String]
  }

  func group(of step: Step) -> Group? {
    if case .domainCounts = step.origin { return nil }
    let spreads = cluster.description.spreads.flatMap(\.names).map(\.span)
    guard let name = domain(of: step.machine)?.span, !spreads.contains(name) else { return nil }
    let path = root.path(to: step.origin.container.span)
    for (index, child) in path.enumerated() {
      let field = child.value.writtenChildren.first { $0.key != nil && $0.value.valueSpan == name }
      guard field != nil || child.key?.valueSpan == name else { continue }
      let keys = path[(index + 1)...].compactMap(\.key?.text)
      return Group(child: child, domainKey: field?.key?.text, keys: keys)
    }
    return nil
  }

  /// Returns whether a machine goes to a failure domain that has no machines of its kind yet.
  func needsNewGroup(_ step: Step) -> Bool {
    step.change.action == .add && step.change.destination != nil
      && domain(of: step.machine)?.names.first != step.change.destination && group(of: step) != nil
  }

  /// Returns the edits that add machines to the group of their failure domain, creating it if necessary.
  func newGroupEdits(_ steps: [Step]) -> [TextEdit]? {
    // A pool has one role, whereas a site has a key for each.
    func identity(_ step: Step) -> [String?] {
      let model = group(of: step)?.child
      let isPool = model?.value.entries.contains { KeyTerms($0.key.text)?.has(.role) == true }
      let isFlat = group(of: step)?.keys.isEmpty
      return [
        step.change.destination, model.map { String($0.parent.index) },
        isPool == true || isFlat == true ? step.role.noun : nil,
      ]
    }
    return steps.map(identity).uniqued.map { key in
      newGroupEdits(steps.filter { identity($0) == key }, isExclusive: key[2] != nil)
    }.allJoined
  }

  private func newGroupEdits(_ steps: [Step], isExclusive: Bool) -> [TextEdit]? {
    guard let model = group(of: steps[0]), let name = steps[0].change.destination,
      let last = model.child.parent.writtenChildren.last
    else { return nil }
    var entries: [(key: String, value: String)] = []
    for keys in steps.compactMap({ group(of: $0)?.keys }).uniqued {
      let own = machines(steps.filter { group(of: $0)?.keys == keys })
      guard let first = keys.first else { return text.addition(of: [(name, own)], after: last) }
      entries.append((first, keys.dropFirst().reversed().reduce(own) { text.mapping([($1, $0)]) }))
    }
    let existing = model.child.parent.writtenChildren.first { child in
      (model.domainKey.map { child.value[$0] } ?? child.key)?.text == name
    }
    if let existing, !isExclusive { return text.addition(of: entries, to: existing.value) }
    let own = model.domainKey.map { [(key: $0, value: text.scalar(name))] } ?? []
    let copied = copiedFields(of: model.child.value, for: steps[0]).filter { field in
      !(own + entries).contains { $0.key == field.key }
    }
    // A pool in a mapping needs a key of its own.
    let key = model.child.key.map { model.domainKey == nil ? name : "\($0.text)-\(name)" }
    return text.addition(of: [(key, text.mapping(own + copied + entries))], after: last)
  }

  /// Returns the count or the list of some new machines, in the form of the machine that they imitate.
  private func machines(_ steps: [Step]) -> String {
    switch steps[0].origin {
    case .count, .domainCounts: String(steps.count)
    case .item(_, _?, _): text.mapping(steps.map { ($0.hostName, newItem($0)) })
    case .item, .text: text.list(steps.map(newItem))
    }
  }
}
