package import Syntax

/// Writes a new machine as a copy of one of its siblings, with the same keys, order, layout and quotes.
package struct SiblingCopy {
  /// A caller's decision about one entry.
  package enum Field {
    /// The formatted value.
    case value(String)
    case omitted
  }

  let text: EditedText
  let values: NewMachineValues
  /// Decides the entries that the format gives a meaning, such as roles and failure domains.
  let field: (WrittenChild) -> Field?

  package init(
    text: EditedText, values: NewMachineValues, field: @escaping (WrittenChild) -> Field?
  ) {
    self.text = text
    self.values = values
    self.field = field
  }

  /// Returns the new machine. `extra` has the entries that it needs and that the model lacks.
  package func item(like model: WrittenChild, others: [DataNode], adding extra: [NewChild])
    -> String
  {
    guard model.value.kind == .mapping else {
      return copy(model.value, key: "", others: []) ?? ""
    }
    let children = children(of: model.value.resolved, others: others)
    return text.collection(children + extra, like: model.value)
  }

  /// Returns the value for a failure domain, with the name that a change gives its type.
  package static func domain(
    _ level: String, of change: MachineEdit, like model: DataNode, in text: EditedText
  )
    -> String
  {
    guard let name = change.domains.first(where: { $0.level == level })?.name else {
      return model.style == .block ? text.file.text(model.bodySpan) : model.flowText
    }
    guard let first = model.children.first else { return text.scalar(name, like: model) }
    return text.collection([NewChild(value: text.scalar(name, like: first))], like: model)
  }

  private func children(of mapping: DataNode, others: [DataNode?]) -> [NewChild] {
    func child(_ model: WrittenChild) -> NewChild? {
      let key = model.key?.text ?? ""
      let value: String? =
        switch field(model) {
        case .value(let value): value
        case .omitted: nil
        case nil: copy(model.value, key: key, others: others.map { $0?[key] })
        }
      // In `- m1: 10.0.0.1`, the key is the machine's name.
      let isName = mapping.count == 1 && KeyTerms(key) == nil
      return value.map {
        NewChild(key: isName ? values.renamed(key) : key, value: $0, model: model)
      }
    }
    let written = mapping.writtenChildren
    // A value from a merge key needs an entry only if it changes.
    let overrides = mapping.entries.compactMap { key, value -> NewChild? in
      guard value.kind == .scalar, !written.contains(where: { $0.key?.text == key.text }),
        let new = child(WrittenChild(parent: mapping, key: key, value: value)),
        new.value != text.file.text(value.bodySpan)
      else { return nil }
      return NewChild(key: new.key, value: new.value)
    }
    return written.compactMap(child) + overrides
  }

  private func copy(_ node: DataNode, key: String, others: [DataNode?]) -> String? {
    if node.isAlias { return text.file.text(node.span) }
    switch node.kind {
    case .scalar: return scalar(like: node, key: key, others: others)
    case .mapping:
      let children = children(of: node, others: others)
      return children.isEmpty && node.count > 0 ? nil : text.collection(children, like: node)
    case .sequence:
      // A list that all siblings share, such as the etcd endpoints, may name the old machine too.
      let isShared = !others.isEmpty && others.allSatisfy { $0?.flowText == node.flowText }
      let items = node.writtenChildren.enumerated().compactMap { index, item in
        let peers = others.map { isShared ? item.value : $0?.item(index) }
        return copy(item.value, key: key, others: peers).map { NewChild(value: $0, model: item) }
      }
      return items.isEmpty && node.count > 0 ? nil : text.collection(items, like: node)
    }
  }

  private func scalar(like node: DataNode, key: String, others: [DataNode?]) -> String? {
    var written = text.file.text(node.bodySpan)
    while written.last?.isWhitespace == true { written.removeLast() }
    guard node.isNonEmptyScalar else { return written }
    guard let value = values.value(like: node.text, key: key, others: others.map { $0?.text })
    else { return nil }
    if value == node.text { return written }
    // A command line keeps its own line breaks and quotes.
    let isRenamed = value == values.renamed(node.text) && value.contains(where: \.isWhitespace)
    return isRenamed && node.text.hasSubstring("--")
      ? values.renamed(written) : text.scalar(value, like: node)
  }
}
