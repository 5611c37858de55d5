internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The edits for machines that are grouped under their failure domain, as in
/// `sites: [{name: north, masters: 2}]` or `pools: [{role: master, count: 2, zone: a}]`.
extension DescriptionEditing {
  /// The entry or item that names a failure domain, and that has a list or count of machines in it.
  struct Group {
    let child: WrittenChild
    /// The key whose value is the domain's name; `nil` if the name is the group's own key.
    let domainKey: String?
    /// The entries that lead from the group to its machines.
    let path: [WrittenChild]

    var keys: [String] { path.compactMap(\.key?.text) }
  }

  func group(of step: Step) -> Group? {
    if case .domainCounts = step.origin { return nil }
    let spreads = cluster.description.spreads.flatMap(\.names).map(\.span)
    guard let name = domain(of: step.machine)?.span, !spreads.contains(name) else { return nil }
    let path = root.path(to: step.origin.container.span)
    for (index, child) in path.enumerated() {
      let field = child.value.writtenChildren.first { $0.key != nil && $0.value.valueSpan == name }
      guard field != nil || child.key?.valueSpan == name else { continue }
      let inner = path[(index + 1)...].filter { $0.key != nil }
      return Group(child: child, domainKey: field?.key?.text, path: inner)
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
      let last = peers(of: model).last
    else { return nil }
    let existing = model.child.parent.writtenChildren.first { child in
      (model.domainKey.map { child.value[$0] } ?? child.key)?.text == name
    }
    let lastEntry = isExclusive ? nil : existing?.value.writtenChildren.last
    var editing = self
    editing.text.isFlowOnly =
      existing != nil && !isExclusive && lastEntry?.parent.style != model.child.value.style
    var entries: [NewChild] = []
    for keys in steps.compactMap({ group(of: $0)?.keys }).uniqued {
      let own = steps.filter { group(of: $0)?.keys == keys }
      let machines = editing.machines(own)
      guard let path = group(of: own[0])?.path, let first = path.first else {
        return editing.text.addition(
          ofSiblings: [NewChild(key: name, value: machines, model: model.child)], after: last)
      }
      let value = path.dropFirst().reversed().reduce(machines) { value, entry in
        let child = NewChild(key: entry.key?.text, value: value, model: entry)
        return editing.text.collection([child], like: entry.parent)
      }
      entries.append(NewChild(key: first.key?.text, value: value, model: first))
    }
    if let lastEntry { return editing.text.addition(ofSiblings: entries, after: lastEntry) }
    if let existing, !isExclusive {
      return text.addition(of: entries.map { ($0.key ?? "", $0.value) }, to: existing.value)
    }
    // A pool in a mapping needs a key of its own.
    let key = model.child.key.map {
      model.domainKey == nil
        ? name
        : Self.poolName(
          $0.text, movedFrom: domain(of: steps[0].machine)?.names.first ?? "", to: name)
    }
    let value = editing.newGroup(like: model, with: entries, steps[0], isPool: isExclusive)
    return editing.text.addition(
      ofSiblings: [NewChild(key: key, value: value, model: model.child)], after: last)
  }

  /// Returns the groups beside one, including itself, without the pools that have another role.
  private func peers(of group: Group) -> [WrittenChild] {
    let key = group.child.value.entries.first { KeyTerms($0.key.text)?.has(.role) == true }?.key
      .text
    return group.child.parent.writtenChildren.filter { other in
      key.map { other.value[$0]?.flowText == group.child.value[$0]?.flowText } ?? true
    }
  }

  /// Returns a group with these machines. A pool's other settings apply to its machines, so they are
  /// copied too, whereas a site's may be about its workers.
  private func newGroup(like model: Group, with machines: [NewChild], _ step: Step, isPool: Bool)
    -> String
  {
    var values = values(of: step)
    if let old = domain(of: step.machine)?.names.first, let new = step.change.destination {
      values.replace(old, by: new)
      if let name = model.child.value["name"]?.text, model.domainKey != "name" {
        values.replace(name, by: Self.poolName(name, movedFrom: old, to: new))
      }
    }
    let copy = SiblingCopy(text: text, values: values) { entry in
      let isDirect = entry.parent == model.child.value.resolved
      if isDirect, let own = machines.first(where: { $0.key == entry.key?.text }) {
        return .value(own.value)
      }
      let field = adapt(entry, for: step)
      if isPool { return field }

      let isMachines = entry.key.flatMap { KeyTerms($0.text)?.subject } != nil
      if isMachines { return .omitted }
      return field ?? .omitted
    }
    let missing = machines.filter { model.child.value[$0.key ?? ""] == nil }
    let others = peers(of: model).map(\.value).filter { $0 != model.child.value }
    return copy.item(like: model.child, others: others, adding: missing)
  }

  /// Returns the name of a pool in another failure domain: `masters-c` for `masters-b`, if the pools are
  /// in `eu-1c` and `eu-1b`.
  private static func poolName(_ name: String, movedFrom old: String, to new: String) -> String {
    if name.hasSuffix(old) { return name.dropLast(old.count) + new }
    guard let sign = name.lastIndex(where: "-_".contains),
      case let ending = name[sign...].dropFirst(), old.hasSubstring(String(ending))
    else { return "\(name)-\(new)" }
    return String(name[...sign] + (old.hasSuffix(ending) ? new.suffix(ending.count) : new[...]))
  }

  /// Returns the count or the list of some new machines, in the form of the machine that they imitate.
  private func machines(_ steps: [Step]) -> String {
    switch steps[0].origin {
    case .count, .domainCounts: String(steps.count)
    case .item(let list, _, _): text.collection(steps.map(newChild), like: list)
    case .text: text.list(steps.map(newChild).map(\.value))
    }
  }
}
