package import ClusterModel
package import Syntax

/// The expected types of configuration fields. Kubernetes components convert YAML to JSON before
/// decoding it, so a string is never accepted as a number, nor a scalar as a list.
package struct FieldTypes {
  private var forms: [String: RefusedValue.Form?] = [:]

  /// Parses lines of the form `type: field field …`. Fields of type `any` are not checked.
  package init(_ text: String) {
    let types: [Substring: RefusedValue.Form] = [
      "list": .list, "map": .mapping, "bool": .truth, "int": .number, "duration": .duration,
      "text": .text,
    ]
    for line in text.fields(at: "\n") {
      let words = line.split { $0 == " " || $0 == ":" }
      for word in words.dropFirst() { forms[String(word)] = .some(types[words[0]]) }
    }
  }

  /// The known fields, in alphabetical order.
  package var names: [String] { forms.keys.sorted() }

  /// Returns the expected type if the value has another one, or `nil` if it is valid or a placeholder.
  package func fault(in node: DataNode, of name: String) -> RefusedValue.Form? {
    type(of: name).flatMap { Self.fault(in: node, ofType: $0) }
  }

  /// Returns the type of a field, if it is checked.
  package func type(of name: String) -> RefusedValue.Form? { forms[name] ?? nil }

  /// Returns `form` if the value has another type, or `nil` if it is valid or a placeholder.
  package static func fault(in node: DataNode, ofType form: RefusedValue.Form) -> RefusedValue.Form?
  {
    guard !node.isNull, !node.isTemplateExpression,
      node.kind != .scalar || !Placeholder.isUnknown(node.text)
    else { return nil }
    let isRight =
      switch form {
      case .list: node.kind == .sequence
      case .mapping: node.kind == .mapping
      case .truth: node.bool() != nil
      case .number: node.int() != nil
      case .text: node.kind != .scalar || node.isString
      case .duration: node.isString && GoDuration.parse(node.text) != nil
      default: true
      }
    return isRight ? nil : form
  }
}
