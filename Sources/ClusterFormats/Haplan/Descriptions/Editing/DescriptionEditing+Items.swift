internal import ClusterModel
internal import Syntax

/// The edits to the items of a list of machines, or the entries of a mapping of hosts.
extension DescriptionEditing {
  func itemEdits(_ steps: [Step]) -> [TextEdit]? {
    var edits: [[TextEdit]?] = []
    var removed: [WrittenChild] = []
    for step in steps {
      guard case .item(let list, let key, let item) = step.origin else { return nil }
      let child = WrittenChild(parent: list, key: key, value: item)
      switch step.change.action {
      case .add:
        let entry = (key: key.map { _ in step.hostName }, value: newItem(step))
        edits.append(text.addition(of: [entry], after: child))
      case .place: edits.append(placementEdits(of: child, step))
      case .remove:
        let roles = roleEdits(of: item, step)
        if roles == nil { removed.append(child) } else { edits.append(roles) }
      }
    }
    return (edits + [text.removal(of: removed)]).allJoined
  }

  // MARK: Failure domains

  private func placementEdits(of child: WrittenChild, _ step: Step) -> [TextEdit]? {
    let item = child.value
    let own = MachineItem(item, named: nil)?.machine.domains ?? []
    var edits: [TextEdit] = []
    var missing: [MachineEdit.Domain] = []
    for domain in step.change.domains {
      let old = own.first { $0.level == domain.level }
      if let old, item.span.contains(old.span) {
        edits.append(text.replacement(ofScalar: old.span, by: domain.name))
      } else if old != nil || !step.machine.domains.contains(where: { $0.level == domain.level }) {
        // Any other domain that the item lacks comes from a list of domains, which `spreadEdits` extends.
        missing.append(domain)
      }
    }
    let entries = text.entries(missing)
    guard item.isNonEmptyScalar, !entries.isEmpty else {
      return text.addition(of: entries, to: item).map { edits + $0 }
    }
    let key =
      step.machine.address?.span == item.valueSpan ? "address" : child.key == nil ? "name" : "role"
    return [TextEdit(item.bodySpan, text.mapping([(key, text.scalar(item.text))] + entries))]
  }

  // MARK: Roles

  /// Returns whether a word is a role that comes and goes with the machines of a step. A
  /// control-plane node includes its etcd member and its load balancer.
  private func isRole(_ subjects: [Term.Subject], of step: Step) -> Bool {
    subjects.compactMap { MachineEdit.List($0) }.contains { step.role == .nodes || $0 == step.role }
  }

  private func isRole(_ word: Located<String>, of step: Step) -> Bool {
    isRole(MachineItem.roles(in: word.value) ?? [], of: step)
  }

  /// Returns the roles that a value lists. A phrase such as `control plane` is one role.
  private func roleWords(in value: DataNode) -> [Located<String>] {
    guard value.kind == .scalar else { return value.oneOrMore }
    let isPhrase = !value.text.hasSubstring(",") && MachineItem.roles(in: value.text)?.count == 1
    return isPhrase ? value.oneOrMore : value.listedWords
  }

  /// Returns a value that lists these roles in the notation of `model`.
  private func roleValue(_ words: [Located<String>], like model: DataNode) -> String {
    model.kind == .sequence
      ? text.list(words.map { text.scalar($0.value) })
      : text.scalar(words.map(\.value).joined(separator: ", "))
  }

  /// Returns the edits that take one role from a machine, or `nil` if it has no other and so goes entirely.
  private func roleEdits(of item: DataNode, _ step: Step) -> [TextEdit]? {
    var edits: [TextEdit] = []
    var hasOtherRole = false
    let isNamedByKey = step.machine.label.map { !item.span.contains($0.span) } == true
    var values = item.kind != .mapping && isNamedByKey ? [item] : []
    for (key, value) in item.entries {
      guard let terms = KeyTerms(key.text) else { continue }
      if terms.has(.role), value.kind != .mapping { values.append(value) }
      guard value.boolean == true, terms.subject != nil else { continue }
      if isRole(terms.subjects, of: step) {
        edits.append(TextEdit(value.valueSpan, "false"))
      } else {
        hasOtherRole = true
      }
    }
    for value in values {
      let words = roleWords(in: value)
      let kept = words.filter { !isRole($0, of: step) }
      hasOtherRole = hasOtherRole || !kept.isEmpty
      guard kept.count < words.count else { continue }
      let dropped = value.writtenChildren.filter { !kept.map(\.value).contains($0.value.text) }
      edits +=
        dropped.isEmpty
        ? [TextEdit(value.bodySpan, roleValue(kept, like: value))] : text.removal(of: dropped)
    }
    return hasOtherRole && !edits.isEmpty ? edits : nil
  }

  // MARK: New items

  /// Returns an item with the keys that another one uses for its name, roles and failure domains.
  func newItem(_ step: Step) -> String {
    if let item = step.movedItem { return item.flowText }
    guard case .item(_, let key, let model) = step.origin else { return text.scalar(step.hostName) }
    let unplaced = step.change.domains.filter { domain in
      !step.machine.domains.contains { $0.level == domain.level }
    }
    var entries = copiedFields(of: model, for: step) + text.entries(unplaced)
    if key != nil, model.kind != .mapping {
      let roles = roleWords(in: model).filter { isRole($0, of: step) }
      if !roles.isEmpty, entries.isEmpty { return roleValue(roles, like: model) }
      if !roles.isEmpty { entries.insert(("role", roleValue(roles, like: model)), at: 0) }
    }
    guard key == nil else { return text.mapping(entries) }
    guard model.kind == .mapping || !entries.isEmpty else { return text.scalar(step.hostName) }
    let keys = model.entries.compactMap { field in
      KeyTerms(field.key.text).map { (field.key.text, $0) }
    }
    let nameKey =
      keys.first { $1.has(.name) } ?? keys.first { $1.has(.machines) || $1.has(.address) }
    let name = (key: nameKey?.0 ?? "name", value: text.scalar(step.hostName))
    return text.mapping([name] + entries.filter { $0.key != name.key })
  }

  /// Returns the fields of a machine that apply to a new one, with the new one's failure domains.
  func copiedFields(of model: DataNode, for step: Step) -> [(key: String, value: String)] {
    model.entries.compactMap { key, value -> (key: String, value: String)? in
      // Node labels have a prefix, as in `topology.kubernetes.io/zone`.
      let known = KeyTerms(String(key.text.split(separator: "/").last ?? ""))
      if value.kind != .mapping,
        let level = known?.level ?? Description.Machine.types(of: key.text).first?.name
      {
        return step.change.domains.first { $0.level == level }.map {
          (key.text, text.scalar($0.name))
        }
      }
      guard let terms = known else { return nil }
      if value.kind == .mapping {
        let inner = copiedFields(of: value, for: step)
        return inner.isEmpty ? nil : (key.text, text.mapping(inner))
      }
      if value.boolean == true, terms.subject != nil {
        return isRole(terms.subjects, of: step) ? (key.text, value.text) : nil
      }
      guard terms.has(.role) || terms.has(.layout) || terms.has(.vip) else { return nil }
      let roles = roleWords(in: value).filter { isRole($0, of: step) }
      return (key.text, roles.isEmpty ? value.flowText : roleValue(roles, like: value))
    }
  }
}
