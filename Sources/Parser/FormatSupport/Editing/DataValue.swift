package import Syntax

/// One value of a YAML file, a JSON file or an inventory, as a program sees it: with aliases and merge keys expanded.
/// Comparing the values before and after an edit shows everything that it changes.
package struct DataValue {
  /// The enclosing keys, outermost first.
  package let keys: [Located<String>]
  /// The place of the text, which other values may share.
  package let span: Span
  /// The text of a scalar; empty for a collection without entries.
  package let text: String
  /// The aliases that lead to the text, outermost first.
  package private(set) var aliases: [Alias] = []

  /// An alias, and the number of keys that enclose it.
  package struct Alias {
    package let node: DataNode
    package let depth: Int
    /// Whether it follows a merge key (`<<`).
    package let isMerged: Bool
  }

  package init(_ text: String, keys: [Located<String>], at span: Span) {
    self.text = text
    self.keys = keys
    self.span = span
  }

  /// The names of the keys.
  package var path: [String] { keys.map(\.value) }

  /// Returns the values at and below a node.
  package static func all(in node: DataNode) -> [DataValue] {
    var values: [DataValue] = []
    collect(node, keys: [], aliases: [], into: &values)
    return values
  }

  /// `overridden` is set for a merged mapping, and has the keys that take precedence over its own.
  private static func collect(
    _ node: DataNode, keys: [Located<String>], aliases: [Alias], overridden: Set<String>? = nil,
    into values: inout [DataValue]
  ) {
    let aliases =
      aliases
      + (node.isAlias ? [Alias(node: node, depth: keys.count, isMerged: overridden != nil)] : [])
    let target = node.resolved
    guard target.kind != .scalar, target.count > 0 else {
      var value = DataValue(target.kind == .scalar ? target.text : "", keys: keys, at: target.span)
      value.aliases = aliases
      return values.append(value)
    }

    for item in target.children { collect(item, keys: keys, aliases: aliases, into: &values) }

    var takenKeys = overridden ?? []
    let ownEntries = target.writtenEntries.filter {
      !$0.key.textEquals("<<") && !takenKeys.contains($0.key.text)
    }
    for (key, value) in ownEntries {
      collect(value, keys: keys + [Located(key.text, key.span)], aliases: aliases, into: &values)
    }

    for (key, value) in target.writtenEntries where key.textEquals("<<") {
      takenKeys.formUnion(ownEntries.map(\.key.text))
      for source in value.kind == .sequence ? value.children : [value] {
        collect(source, keys: keys, aliases: aliases, overridden: takenKeys, into: &values)
        takenKeys.formUnion(source.entries.map(\.key.text))
      }
    }
  }
}
