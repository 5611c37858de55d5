internal import ClusterModel
internal import Syntax

/// Substitutes the Jinja expressions that only look up a value: `name`, `name.key`, `groups['a'][0]`,
/// `hostvars[…].name`, and a choice between two of them. Any other expression is unknown.
struct PlainVariables {
  /// The text that replaces an unknown expression. Every format treats it as a placeholder.
  static let unknown = "__unknown__"
  /// The most lookups for one expression, which ends cycles and exponential growth.
  private static let maxLookups = 64
  private static let maxLength = 512
  /// The most items of a loop whose body is repeated.
  private static let maxItems = 1_000

  /// Returns the hosts of a group, or `nil` if there is no such group.
  let hosts: (String) -> GroupHosts?
  /// Returns a host's variable, by variable name and host.
  let variable: (String, String) -> InventoryVariable?
  /// The names that a template binds with `for` or `set`. A value of `nil` is unknown.
  var locals: [String: Value?] = [:]

  enum Value {
    case text(String)
    case node(DataNode)
    case hosts(GroupHosts)
    case groups, allHostVariables
    case variables(of: String)
    /// The `loop` variable of Jinja.
    case loop(index: Int, count: Int)
  }

  /// The state of one evaluation.
  private struct Search {
    var budget = maxLookups
    /// The last definition that supplied text.
    var definition: Span?
  }

  /// Returns a value with its expressions replaced, or `nil` if any of them is unknown.
  func substituting(_ text: String, for host: String) -> String? {
    var search = Search()
    return substituting(text[...], host, &search)
  }

  /// Returns the text of one expression without its braces, and the place that defines it.
  func text(of expression: Substring, for host: String) -> (text: String, definition: Span?)? {
    var search = Search()
    return text(of: expression, host, &search).map { ($0, search.definition) }
  }

  /// Returns the value of one expression without its braces.
  func value(of expression: Substring, for host: String) -> Value? {
    var search = Search()
    return evaluate(expression, host, &search)
  }

  /// Returns the items of a group or list.
  func items(of expression: Substring, for host: String) -> [Value]? {
    switch value(of: expression, for: host) {
    case .hosts(let hosts) where hosts.names.count <= Self.maxItems: hosts.names.map(Value.text)
    case .node(let node) where node.kind == .sequence && node.count <= Self.maxItems:
      node.items.map(Value.node)
    default: nil
    }
  }

  /// Evaluates a condition of the form `a`, `not a`, `a == b`, `a != b`, `a is defined` or
  /// `a in groups['b']`, or several joined by `and`. Returns `nil` for any other.
  func holds(_ condition: Substring, for host: String) -> Bool? {
    var search = Search()
    return holds(condition, host, &search)
  }

  private func holds(_ condition: Substring, _ host: String, _ search: inout Search) -> Bool? {
    guard condition.utf8.count <= Self.maxLength, !condition.hasSubstring(" or ") else {
      return nil
    }
    let results = condition.split(separator: " and ").map { holds(term: $0.trimmed, host, &search) }
    return results.contains(false) ? false : results.contains(nil) ? nil : true
  }

  private func holds(term: Substring, _ host: String, _ search: inout Search) -> Bool? {
    if term.hasPrefix("not ") {
      return holds(term: term.dropFirst(4).trimmed, host, &search).map(!)
    }
    // The command line may define a variable that no file does.
    for (test, result) in [(" is defined", true), (" is not defined", false)]
    where term.hasSuffix(test) {
      return evaluate(term.dropLast(test.count), host, &search).map { _ in result }
    }
    for operation in ["==", "!=", " not in ", " in "] {
      guard let range = term.rangeOfSubstring(operation) else { continue }
      guard let left = text(of: term[..<range.lowerBound], host, &search) else { return nil }
      let right = term[range.upperBound...]
      guard operation.hasSuffix("in ") else {
        return text(of: right, host, &search).map {
          ($0.inLowercase == left.inLowercase) == (operation == "==")
        }
      }
      guard case .hosts(let hosts)? = evaluate(right, host, &search) else { return nil }
      return hosts.contains(left) == (operation == " in ")
    }
    return text(of: term, host, &search).flatMap(InventoryVariable.bool)
  }

  private func substituting(_ written: Substring, _ host: String, _ search: inout Search) -> String?
  {
    guard written.utf8.count <= Self.maxLength, !written.hasSubstring("{%") else { return nil }
    // In INI files, the spaces in an expression have been replaced to keep it one word.
    let restored = PlaceholderWords.written(String(written)).replacing("_|_", with: "|")
    var (rest, result) = (restored[...], "")
    while let open = rest.rangeOfSubstring("{{") {
      let after = rest[open.upperBound...]
      guard let close = after.rangeOfSubstring("}}"),
        let value = text(of: after[..<close.lowerBound], host, &search)
      else { return nil }
      result += rest[..<open.lowerBound] + value
      rest = after[close.upperBound...]
    }
    return result + rest
  }

  private func text(of expression: Substring, _ host: String, _ search: inout Search) -> String? {
    text(evaluate(expression, host, &search), host, &search)
  }

  private func text(_ value: Value?, _ host: String, _ search: inout Search) -> String? {
    switch value {
    case .text(let text): return text
    case .node(let node) where node.isNonEmptyScalar:
      search.definition = node.valueSpan
      return substituting(node.text[...], host, &search)
    default: return nil
    }
  }

  /// The filters that leave a defined address, name, list or Boolean as it is.
  private static let neutralFilters: Set<Substring> = [
    "default", "d", "string", "trim", "bool", "int", "list", "mandatory", "ipwrap",
    "ansible.utils.ipwrap",
  ]

  private func evaluate(_ expression: Substring, _ host: String, _ search: inout Search) -> Value? {
    guard expression.utf8.count <= Self.maxLength else { return nil }
    if let start = expression.rangeOfSubstring(" if "),
      let end = expression[start.upperBound...].rangeOfSubstring(" else ")
    {
      let result = holds(expression[start.upperBound..<end.lowerBound], host, &search)
      search.definition = nil
      let (first, second) = (expression[..<start.lowerBound], expression[end.upperBound...])
      return result.flatMap { evaluate($0 ? first : second, host, &search) }
    }
    var rest = expression.trimmed
    var value = lookUp(&rest, host, &search)
    let filters = rest.split(separator: "|", omittingEmptySubsequences: false).map(\.trimmed)
    guard filters[0].isEmpty else { return nil }
    for filter in filters.dropFirst() {
      let name = filter.prefix { $0 != "(" }
      guard name == filter || filter.hasSuffix(")") else { return nil }
      if name == "first" {
        value = member("0", of: value, &search)
      } else if !Self.neutralFilters.contains(name) {
        return nil
      }
    }
    return value
  }

  /// Consumes a literal or a name, and the keys and indices that follow it.
  private func lookUp(_ rest: inout Substring, _ host: String, _ search: inout Search) -> Value? {
    func takeName() -> String {
      let name = rest.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
      rest = rest.dropFirst(name.count)
      return String(name)
    }
    search.budget -= 1
    guard search.budget > 0, let first = rest.first else { return nil }
    if first == "'" || first == "\"" {
      let literal = rest.dropFirst().prefix { $0 != first }
      rest = rest.dropFirst(literal.count + 2)
      return .text(String(literal))
    }
    let name = takeName()
    var value: Value? =
      switch name {
      case _ where locals.keys.contains(name): locals[name] ?? nil
      case "groups": .groups
      case "hostvars": .allHostVariables
      case _ where first.isNumber || ["true", "false"].contains(name.inLowercase): .text(name)
      default: member(name, of: .variables(of: host), &search)
      }
    while value != nil, rest.first == "." || rest.first == "[" {
      guard rest.removeFirst() == "[" else {
        value = member(takeName(), of: value, &search)
        continue
      }
      guard let key = text(lookUp(&rest, host, &search), host, &search), rest.popFirst() == "]"
      else { return nil }
      search.definition = nil
      value = member(key, of: value, &search)
    }
    return value
  }

  private func member(_ key: String, of value: Value?, _ search: inout Search) -> Value? {
    switch value {
    case .groups: return hosts(key).map(Value.hosts)
    case .allHostVariables: return .variables(of: key)
    case .hosts(let hosts):
      return Int(key).flatMap { hosts.names.indices.contains($0) ? .text(hosts.names[$0]) : nil }
    case .node(let node):
      let isList = node.kind == .sequence
      return (isList ? Int(key).flatMap { $0 < 0 ? nil : node.item($0) } : node[key]).map(
        Value.node)
    case .variables(let host):
      guard let found = variable(key, host) else {
        return key == "inventory_hostname" || key == "ansible_host" ? .text(host) : nil
      }
      if let collection = found.collection { return .node(collection) }
      search.definition = found.text?.span
      return found.text.flatMap { substituting($0.value[...], host, &search) }.map(Value.text)
    case .loop(let index, let count):
      let members = [
        "index": "\(index + 1)", "index0": "\(index)", "first": "\(index == 0)",
        "last": "\(index == count - 1)",
      ]
      return members[key].map(Value.text)
    case .text, nil: return nil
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

extension Substring {
  var trimmed: Substring {
    var text = drop(while: \.isWhitespace)
    while text.last?.isWhitespace == true { text = text.dropLast() }
    return text
  }
}
