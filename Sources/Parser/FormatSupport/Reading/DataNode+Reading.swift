package import Syntax

extension DataNode {
  /// Whether the node is a scalar that is neither null nor empty.
  package var isNonEmptyScalar: Bool { hasText && !isNull }

  /// The node's text and span, if it is a non-empty scalar.
  package var located: Located<String>? { isNonEmptyScalar ? Located(text, valueSpan) : nil }

  /// Returns the non-empty scalar under a key.
  package func located(_ key: String) -> Located<String>? { self[key]?.located }

  /// Returns the non-empty scalar under a key, unless it is a placeholder.
  package func known(_ key: String) -> Located<String>? {
    located(key).flatMap { Placeholder.isUnknown($0.value) ? nil : $0 }
  }

  /// The items of a list, or an empty array for any other node.
  package var children: [DataNode] { kind == .sequence ? Array(items) : [] }

  /// The `items` of a Kubernetes list, or else the document itself.
  package var objects: [DataNode] {
    guard let items = self["items"], items.kind == .sequence else { return [self] }
    return items.children
  }

  /// The node's value as a list, whether it is written as one scalar or several.
  package var oneOrMore: [Located<String>] { located.map { [$0] } ?? texts }

  /// The node as a message names it: `a list`, or the start of a scalar's text.
  package var summary: String {
    switch kind {
    case .mapping: "a mapping"
    case .sequence: "a list"
    case .scalar: isNull ? "empty" : "`\(text.prefix(60))`"
    }
  }

  /// The non-empty scalars of a list.
  package var texts: [Located<String>] { children.compactMap(\.located) }
}
