internal import Syntax

/// The value of a Jinja expression. An operation returns `nil` unless its result is certain.
enum TemplateValue {
  case string(String)
  case integer(Int)
  case boolean(Bool)
  /// Text that may be a number or a string, depending on its quoting or on Ansible's version.
  case untyped(String)
  case list([TemplateValue])
  /// A YAML value, whose own expressions are evaluated when it is used.
  case node(DataNode)
  case hosts(GroupHosts)
  case groups, allHostVariables
  case variables(of: String)
  /// The `loop` variable.
  case loop(index: Int, count: Int)
  /// A variable that no file defines.
  case undefined

  /// The text that Jinja prints.
  var text: String? {
    switch self {
    case .string(let text), .untyped(let text): text
    case .integer(let number): String(number)
    case .boolean(let value): value ? "True" : "False"
    default: nil
    }
  }

  /// The result of using the value as a condition.
  var isTrue: Bool? {
    switch self {
    case .string(let text): !text.isEmpty
    case .integer(let number): number != 0
    case .boolean(let value): value
    case .node(let node) where node.kind == .mapping: node.count > 0
    default: count.map { $0 > 0 }
    }
  }

  /// The number of items of a list.
  var count: Int? {
    switch self {
    case .list(let items): items.count
    case .hosts(let hosts): hosts.names.count
    case .node(let node) where node.kind == .sequence: node.count
    default: nil
    }
  }

  /// Returns an item of a list. A negative position counts from the end.
  func item(at position: Int) -> TemplateValue? {
    guard let count, (-count..<count).contains(position) else { return nil }
    let index = position < 0 ? position + count : position
    return switch self {
    case .list(let items): items[index]
    case .hosts(let hosts): .string(hosts.names[index])
    case .node(let node): node.item(index).map(Self.node)
    default: nil
    }
  }

  private func equals(_ other: TemplateValue) -> Bool? {
    switch (self, other) {
    case (.string, .string), (.integer, .integer), (.boolean, .boolean): text == other.text
    case (.string, .integer), (.integer, .string), (.string, .boolean), (.boolean, .string): false
    default: nil
    }
  }

  /// Applies a comparison or an arithmetic operator.
  func applying(_ operation: JinjaExpression.Operator, to other: TemplateValue) -> TemplateValue? {
    switch (self, operation, other) {
    case (_, .equal, _): return equals(other).map(Self.boolean)
    case (_, .notEqual, _): return equals(other).map { .boolean(!$0) }
    case (.string(let host), .in, .hosts(let hosts)): return .boolean(hosts.contains(host))
    case (_, .in, .list(let items)):
      let results = items.map(equals)
      return results.contains(nil) ? nil : .boolean(results.contains(true))
    case (.integer(let left), _, .integer(let right)):
      // Operands of 32 bits cannot overflow.
      guard Int32(exactly: left) != nil, Int32(exactly: right) != nil else { return nil }
      // Python rounds a quotient down, and Swift toward zero.
      let remainder = right == 0 ? nil : (left % right + right) % right
      return switch operation {
      case .less: .boolean(left < right)
      case .lessOrEqual: .boolean(left <= right)
      case .greater: .boolean(left > right)
      case .greaterOrEqual: .boolean(left >= right)
      case .plus: .integer(left + right)
      case .minus: .integer(left - right)
      case .times: .integer(left * right)
      case .floorDivision: remainder.map { .integer((left - $0) / right) }
      case .modulo: remainder.map(Self.integer)
      default: nil
      }
    default: return nil
    }
  }

  /// Applies a filter that has no arguments.
  func applying(filter name: String) -> TemplateValue? {
    if case .undefined = self { return nil }
    return switch name {
    case "mandatory": self
    case "list": count == nil ? nil : self
    case "first": item(at: 0)
    case "string": text.map(Self.string)
    case "trim": text.map { .string(String($0[...].trimmed)) }
    case "int": text.flatMap { Int($0) }.map(Self.integer)
    case "bool" where ["true", "yes", "on", "1"].contains(text?.inLowercase): .boolean(true)
    case "bool" where ["false", "no", "off", "0"].contains(text?.inLowercase): .boolean(false)
    case "ipwrap":
      text.map { $0.contains(":") && IPAddress.parse($0) != nil ? .string("[\($0)]") : self }
    default: nil
    }
  }
}

/// The names of a group's hosts, in order.
final class GroupHosts {
  let names: [String]
  private lazy var members = Set(names)

  init(_ names: [String]) { self.names = names }

  func contains(_ host: String) -> Bool { members.contains(host) }
}
