internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The edits to the items of a list of machines, or the entries of a mapping of hosts.
extension DescriptionEditing {
  func itemEdits(_ steps: [Step]) -> [TextEdit]? {
    var edits: [[TextEdit]?] = []
    var added: [NewChild] = []
    var removed: [EditedText.RemovedMachine] = []
    var moved: [WrittenChild] = []
    for step in steps {
      guard let child = step.origin.child else { return nil }
      switch step.change.action {
      case .add: added.append(newChild(step))
      case .place: edits.append(placementEdits(of: child, step))
      case .remove:
        if let roles = roleEdits(of: child.value, step) {
          edits.append(roles)
        } else if step.isMove {
          moved.append(child)
        } else {
          removed.append((child.span.range, step.hostName))
        }
      }
    }
    if let step = steps.first(where: { $0.change.action == .add }),
      let last = siblings(of: step).last
    {
      edits.append(text.addition(ofSiblings: added, after: last))
    }
    edits.append(text.removal(ofMachines: removed, from: steps[0].origin.container.resolved))
    return (edits + [text.removal(of: moved)]).allJoined
  }

  /// Returns the items that have a step's role in its list, in the order of the text.
  private func siblings(of step: Step) -> [WrittenChild] {
    let origins = (cluster.lists[step.role]?.machines ?? []).flatMap(\.origins)
    return origins.filter { $0.container.resolved == step.origin.container.resolved }
      .compactMap(\.child).uniqued(by: \.span).sorted { $0.span < $1.span }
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
    let first = (key: scalarKey(of: child, step), value: text.file.text(item.bodySpan))
    return [TextEdit(item.bodySpan, text.mapping([first] + entries, replacing: child))]
  }

  /// Returns the key that an item's scalar gets when the item becomes a mapping.
  private func scalarKey(of child: WrittenChild, _ step: Step) -> String {
    if step.machine.address?.span == child.value.valueSpan { return "address" }
    return child.key == nil ? "name" : "role"
  }

  // MARK: Roles

  /// Returns whether a step adds or removes one of these roles. A step for a control-plane node also
  /// affects the components and the load balancer on that node.
  private func isRoleAffected(_ subjects: [Term.Subject], by step: Step) -> Bool {
    subjects.contains { step.role == .nodes ? $0 != .worker : MachineEdit.List($0) == step.role }
  }

  private func isRoleAffected(_ word: Located<String>, by step: Step) -> Bool {
    isRoleAffected(RoleWords.roles(in: word.value) ?? [], by: step)
  }

  /// Returns the roles that a value lists. A phrase such as `control plane` is one role.
  private func roleWords(in value: DataNode) -> [Located<String>] {
    guard value.kind == .scalar else { return value.oneOrMore }
    let isPhrase = !value.text.hasSubstring(",") && RoleWords.roles(in: value.text)?.count == 1
    return isPhrase ? value.oneOrMore : value.listedWords
  }

  /// Returns a value that lists these roles in the notation of `model`.
  private func roleValue(_ words: [Located<String>], like model: DataNode) -> String {
    guard model.kind == .sequence else {
      let keepsAllRoles = words.count == roleWords(in: model).count
      return keepsAllRoles
        ? text.file.text(model.bodySpan)
        : text.scalar(words.map(\.value).joined(separator: ", "), like: model)
    }
    let items = words.map { NewChild(value: text.scalar($0.value, like: model.item(0))) }
    return text.collection(items, like: model)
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
      guard value.boolean == true, terms.namesClusterPart else { continue }
      if isRoleAffected(terms.subjects, by: step) {
        edits.append(TextEdit(value.valueSpan, "false"))
      } else {
        hasOtherRole = true
      }
    }
    for value in values {
      let words = roleWords(in: value)
      let kept = words.filter { !isRoleAffected($0, by: step) }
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

  /// Returns a machine in the form of the one that it imitates.
  func newChild(_ step: Step) -> NewChild {
    let values = values(of: step)
    guard let model = step.origin.child else {
      return NewChild(value: text.scalar(hostText(of: step)))
    }
    if let moved = step.movedItem {
      return NewChild(key: moved.key?.text, value: movedText(of: moved, to: model), model: model)
    }
    let unplaced = text.entries(
      step.change.domains.filter { domain in
        !step.machine.domains.contains { $0.level == domain.level }
      })
    let others = siblings(of: step).filter { $0.span != model.span }.map(\.value)
    let roles =
      model.key == nil ? [] : roleWords(in: model.value).filter { isRoleAffected($0, by: step) }
    var value =
      roles.isEmpty
      ? copy(for: step).item(
        like: model, others: others, adding: unplaced.map { NewChild(key: $0, value: $1) })
      : roleValue(roles, like: model.value)
    if model.value.kind != .mapping, !unplaced.isEmpty {
      let own = model.value.isNull ? [] : [(key: scalarKey(of: model, step), value: value)]
      value = text.mapping(own + unplaced, replacing: model)
    }
    return NewChild(key: model.key.map { values.renamed($0.text) }, value: value, model: model)
  }

  /// Returns an item's own text if it fits the place of another, and otherwise its value on one line.
  private func movedText(of item: WrittenChild, to model: WrittenChild) -> String {
    func column(_ child: WrittenChild) -> Int { text.prefix(of: Int(child.span.start)).count }
    let fits =
      item.parent.style == model.parent.style && item.value.style == model.value.style
      && (item.value.style != .block || column(item) == column(model)) && !text.isFlowOnly
    let rest = text.suffix(of: Int(item.span.end))
    let keepsComment = model.parent.style == .block && text.endsLine(at: Int(item.span.end))
    return (fits ? text.file.text(item.value.bodySpan) : item.value.flowText)
      + (keepsComment && item.parent.style == .block && !text.isFlowOnly ? rest : "")
  }

  func values(of step: Step) -> NewMachineValues {
    let old = step.machine
    let node = old.node.flatMap { cluster.lists[.nodes]?.machines[$0].name?.value }
    // A stacked member may have a name of its own.
    let hasOwnName = node != nil && node != old.name?.value
    var values = NewMachineValues(
      name: hasOwnName ? step.change.name : step.hostName, address: step.change.address,
      oldName: old.name?.value, oldHost: old.host?.value)
    if let node, hasOwnName { values.replace(node, by: step.hostName) }
    return values
  }

  func copy(for step: Step) -> SiblingCopy {
    SiblingCopy(text: text, values: values(of: step)) { adapt($0, for: step) }
  }

  /// Adapts one entry of an existing machine, `step.machine`, for the new machine that is copied from it.
  /// Only a failure domain, a state, a role or a list of components is adapted. Any other entry yields `nil`, for the default handling.
  func adapt(_ entry: WrittenChild, for step: Step) -> SiblingCopy.Field? {
    let value = entry.value
    guard let key = entry.key?.text, value.kind != .mapping else { return nil }
    let keyTerms = MachineItem.terms(ofField: key)

    // `zone: a` gets the zone of the new machine.
    let level = keyTerms?.domainType ?? Self.domainType(ofColumnHeading: key)
    if let domain = domain(of: step.machine, statedBy: value, level: level) {
      let newDomainText = SiblingCopy.domain(domain.level, of: step.change, like: value, in: text)
      return .value(newDomainText)
    }
    // A new machine is up and votes, even if the existing one does not.
    if marksAsLearnerOrDown(value, machine: step.machine) { return .omitted }
    if step.machine.componentLists.contains(where: { $0.span == value.span && !$0.listsRoles }) {
      return componentsField(value, of: step.machine)
    }

    guard let keyTerms else { return nil }
    return roleField(key: key, terms: keyTerms, value: value, of: step)
  }

  /// Returns the list of components for a new machine. A new node runs them all, so it gets no list
  /// rather than an incomplete one.
  private func componentsField(_ list: DataNode, of model: MachineRow) -> SiblingCopy.Field {
    guard model.runsAllComponents else { return .omitted }
    if list.isAlias { return .value(text.file.text(list.span)) }

    let isListOfNames = list.kind == .sequence && list.texts.count == list.count
    return .value(isListOfNames ? roleValue(list.texts, like: list) : list.flowText)
  }

  /// Returns `rack` for a key such as `Rack no.`.
  private static func domainType(ofColumnHeading key: String) -> String? {
    MachineRow.types(of: key).first?.name
  }

  /// Returns the failure domain that was read from a value, or that the value repeats.
  private func domain(of machine: MachineRow, statedBy value: DataNode, level: String?)
    -> FailureDomain?
  {
    machine.domains.first { domain in
      if value.span.contains(domain.span) { return true }
      return domain.level == level && domain.names == value.oneOrMore.map(\.value)
    }
  }

  private func marksAsLearnerOrDown(_ value: DataNode, machine: MachineRow) -> Bool {
    if let isLearner = machine.isLearner, isLearner.value, value.span.contains(isLearner.span) {
      return true
    }
    guard let status = machine.status else { return false }
    return status.state == .down && value.span.contains(status.text.span)
  }

  /// Returns `worker: true` or `roles: [master, worker]` with only the roles that the new machine gets,
  /// or `nil` for an entry that is not about roles.
  private func roleField(key: String, terms: KeyTerms, value: DataNode, of step: Step)
    -> SiblingCopy.Field?
  {
    // A new control-plane node keeps an extra role, such as `worker`, only if all existing nodes have it.
    let siblingValues = siblings(of: step).map { $0.value[key]?.flowText }
    let isSameOnAllNodes =
      step.role == .nodes && siblingValues.count > 1 && Set(siblingValues).count == 1

    if let isOn = value.boolean, terms.namesClusterPart {
      let isKept = isRoleAffected(terms.subjects, by: step) || isSameOnAllNodes
      return .value(isOn && !isKept ? "false" : value.text)
    }

    // Roles are listed under `role`, or under a layout key such as `type`.
    guard terms.has(.role) || terms.has(.layout) else { return nil }
    let keptRoles = roleWords(in: value).filter { isRoleAffected($0, by: step) || isSameOnAllNodes }
    if !keptRoles.isEmpty { return .value(roleValue(keptRoles, like: value)) }
    // A value that names none of these roles, as in `type: m5.large`, is copied as it is.
    return value.kind == .scalar ? .value(text.file.text(value.bodySpan)) : nil
  }
}
