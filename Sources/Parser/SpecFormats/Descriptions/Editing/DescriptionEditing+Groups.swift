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

  /// The group that a new machine goes into. Machines with the same destination share one edit.
  private struct Destination: Hashable {
    let domain: String?
    /// The index of the list or mapping that holds the groups.
    let container: Int?
    /// The role of the machines if the group holds only one, as a pool does. A site has a key for each role.
    let onlyRole: String?
  }

  /// Returns the edits that add machines to the group of their failure domain, creating it if necessary.
  func newGroupEdits(_ steps: [Step]) -> [TextEdit]? {
    steps.map(destination).uniqued.map { target in
      edits(
        adding: steps.filter { destination(of: $0) == target }, toPool: target.onlyRole != nil)
    }.allJoined
  }

  private func destination(of step: Step) -> Destination {
    let model = group(of: step)
    let statesRole = model?.child.value.entries.contains {
      KeyTerms($0.key.text)?.has(.role) == true
    }
    let holdsOneRole = statesRole == true || model?.keys.isEmpty == true
    return Destination(
      domain: step.change.destination, container: model.map { Int($0.child.parent.index) },
      onlyRole: holdsOneRole ? step.role.noun : nil)
  }

  /// Returns the edits for machines with one destination. They join the site of their failure domain if there
  /// is one, and otherwise get a new group that imitates the group of the first machine.
  private func edits(adding steps: [Step], toPool isPool: Bool) -> [TextEdit]? {
    guard let firstStep = steps.first, let model = group(of: firstStep),
      let domainName = firstStep.change.destination, let lastPeer = peers(of: model).last
    else { return nil }

    // An existing pool in that failure domain has another role, so it cannot take the machines.
    let site = isPool ? nil : groupBeside(model, inDomain: domainName)
    let lastSiteEntry = site?.value.writtenChildren.last
    var editing = self
    editing.text.isFlowOnly = site != nil && lastSiteEntry?.parent.style != model.child.value.style

    var entries: [NewChild] = []
    for keys in steps.compactMap({ group(of: $0)?.keys }).uniqued {
      let stepsOfRole = steps.filter { group(of: $0)?.keys == keys }
      let machines = editing.machines(stepsOfRole)
      guard let path = stepsOfRole.first.flatMap(group)?.path, let outermost = path.first else {
        // The machines are the group's own value, as in `zone-a: [m1, m2]`.
        let added = NewChild(key: domainName, value: machines, model: model.child)
        return editing.text.addition(ofSiblings: [added], after: lastPeer)
      }

      let nestedMachines = path.dropFirst().reversed().reduce(machines) { value, entry in
        let child = NewChild(key: entry.key?.text, value: value, model: entry)
        return editing.text.collection([child], like: entry.parent)
      }
      entries.append(NewChild(key: outermost.key?.text, value: nestedMachines, model: outermost))
    }

    if let lastSiteEntry { return editing.text.addition(ofSiblings: entries, after: lastSiteEntry) }
    if let emptySite = site {
      return text.addition(of: entries.map { ($0.key ?? "", $0.value) }, to: emptySite.value)
    }

    let added = NewChild(
      key: keyOfNewGroup(like: model, for: firstStep, inDomain: domainName),
      value: editing.newGroup(like: model, with: entries, firstStep, isPool: isPool),
      model: model.child)
    return editing.text.addition(ofSiblings: [added], after: lastPeer)
  }

  private func groupBeside(_ model: Group, inDomain name: String) -> WrittenChild? {
    model.child.parent.writtenChildren.first { child in
      (model.domainKey.map { child.value[$0] } ?? child.key)?.text == name
    }
  }

  /// Returns the key of a new group, or `nil` if the groups are the items of a list.
  private func keyOfNewGroup(like model: Group, for step: Step, inDomain name: String) -> String? {
    guard let modelKey = model.child.key?.text else { return nil }

    let isKeyedByDomain = model.domainKey == nil
    if isKeyedByDomain { return name }
    return Self.poolName(modelKey, movedFrom: domain(of: step.machine)?.names.first ?? "", to: name)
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
