package import Syntax

/// One value of a YAML file, a JSON file or an inventory. Comparing the values before and after an edit
/// shows whether it has changed anything else.
package struct DataValue {
  /// The enclosing keys, outermost first.
  package let keys: [Located<String>]
  package let span: Span
  private let text: String
  /// The node, if the value is an alias, whose content is written elsewhere.
  package private(set) var alias: DataNode?
  /// For the alias of a merge key, the keys that its mapping sets itself.
  private var overriddenKeys: Set<String> = []

  package init(_ text: String, keys: [Located<String>], at span: Span) {
    self.text = text
    self.keys = keys
    self.span = span
  }

  /// The keys as `workers.zone`.
  package var keyPath: String { keys.map(\.value).filter { $0 != "<<" }.joined(separator: ".") }

  /// Returns whether a value of the edited file has the same content.
  package func hasSameContent(as new: DataValue) -> Bool {
    func content(_ value: DataValue) -> [String] {
      guard let alias = value.alias else { return [value.text] }
      guard alias.kind == .mapping else { return [alias.flowText] }
      return alias.entries.filter { !new.overriddenKeys.contains($0.key.text) }
        .flatMap { [$0.text, $1.flowText] }
    }
    return content(self) == content(new)
  }

  /// Appends the values at and below a node. `overridden` has the keys that take precedence over a merge key.
  package static func collect(
    _ node: DataNode, keys: [Located<String>], overridden: Set<String> = [],
    into values: inout [DataValue]
  ) {
    guard !node.isAlias, node.kind != .scalar else {
      var value = DataValue(node.text, keys: keys, at: node.span)
      value.alias = node.isAlias ? node : nil
      value.overriddenKeys = overridden
      return values.append(value)
    }
    for item in node.children { collect(item, keys: keys, overridden: overridden, into: &values) }
    for (key, value) in node.writtenEntries {
      let own = key.textEquals("<<") ? Set(node.writtenEntries.map(\.key.text)) : []
      collect(value, keys: keys + [Located(key.text, key.span)], overridden: own, into: &values)
    }
  }
}
