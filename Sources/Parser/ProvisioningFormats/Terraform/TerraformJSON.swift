internal import Syntax

/// Converts Terraform's JSON documents to the blocks and values of its native syntax, so that one
/// mapping of resources serves both.
enum TerraformJSON {
  /// Returns the blocks of a `.tf.json` file.
  static func configuration(_ root: DataNode) -> HCLBody {
    func blocks(_ node: DataNode, _ type: DataNode, _ labels: [Located<String>], _ missing: Int)
      -> [HCLBody.Block]
    {
      if node.kind == .sequence { return node.items.flatMap { blocks($0, type, labels, missing) } }
      guard missing > 0 else {
        return [.init(type.text, labels, body(of: node), typeSpan: type.valueSpan, at: node.span)]
      }
      return node.entries.flatMap { blocks($0.value, type, labels + [text($0.key)], missing - 1) }
    }
    let labelCounts = ["resource": 2, "data": 2, "variable": 1, "module": 1, "locals": 0]
    return HCLBody(
      blocks: root.entries.flatMap { type, node in
        labelCounts[type.text].map { blocks(node, type, [], $0) } ?? []
      })
  }

  /// Returns the body that a JSON object stands for. JSON does not distinguish nested blocks from
  /// objects, so those appear as both. `references` maps the IDs of resources to their addresses.
  static func body(of node: DataNode, references: [String: String] = [:], depth: Int = 0) -> HCLBody
  {
    var attributes: [HCLBody.Attribute] = []
    var blocks: [HCLBody.Block] = []
    for (key, child) in node.entries where !child.isNull && !child.textEquals("") || child.count > 0
    {
      attributes.append(.init(text(key), value(of: child, references: references)))
      guard depth < 3 else { continue }
      for item in child.kind == .sequence ? Array(child.items) : [child] where item.kind == .mapping
      {
        let inner = body(of: item, references: references, depth: depth + 1)
        blocks.append(.init(key.text, [], inner, typeSpan: key.valueSpan, at: item.span))
      }
    }
    return HCLBody(attributes: attributes, blocks: blocks)
  }

  private static func value(of node: DataNode, references: [String: String]) -> HCLValue {
    switch node.kind {
    case .sequence:
      return .list(node.items.map { value(of: $0, references: references) }, node.span)
    case .mapping:
      let fields = node.entries.map { (text($0.key), value(of: $0.value, references: references)) }
      return .object(fields, node.span)
    case .scalar: break
    }
    let scalar = text(node)
    if node.isNull { return .unknown(scalar.span) }
    guard node.isString else {
      return node.bool().map { .bool(Located($0, scalar.span)) } ?? .number(scalar)
    }
    if let address = references[scalar.value] { return .reference(Located(address, scalar.span)) }
    guard scalar.value.hasSubstring("${") else { return .string(scalar) }
    let inner = scalar.value.dropFirst(2).dropLast()
    let isReference =
      scalar.value.hasPrefix("${") && scalar.value.hasSuffix("}")
      && inner.allSatisfy { $0.isLetter || $0.isNumber || "_-.[]".contains($0) }
    return isReference ? .reference(Located(String(inner), scalar.span)) : .unknown(scalar.span)
  }

  static func text(_ node: DataNode) -> Located<String> { Located(node.text, node.valueSpan) }
}
