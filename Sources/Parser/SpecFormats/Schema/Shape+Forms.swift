internal import Syntax

extension Shape {
  /// Returns the alternative that a node of this kind has to match, if there is one.
  func form(for kind: DataNode.Kind) -> Shape? {
    switch self {
    case .object, .map: kind == .mapping ? self : nil
    case .list: kind == .sequence ? self : nil
    case .either(let shapes): shapes.firstResult { $0.form(for: kind) }
    default: kind == .scalar ? self : nil
    }
  }

  /// The fixed keys of the shape's mapping, if it has one.
  var objectShape: ObjectShape? {
    if case .object(let object) = form(for: .mapping) { object } else { nil }
  }

  /// The shape of the items of the shape's list, if it has one.
  var itemShape: Shape? {
    if case .list(let item, _, _) = form(for: .sequence) { item } else { nil }
  }

  /// Returns the shape of a key's value in the shape's mapping, or `nil` if the key is not valid there.
  func valueShape(of key: String) -> Shape? {
    if case .map(let value, _) = form(for: .mapping) { value } else { objectShape?.key(key)?.shape }
  }
}
