internal import ClusterModel
internal import Syntax

/// Substitutes the Jinja expressions that only look up a value: `name`, `name.key`, `groups['a'][0]`
/// and `hostvars[…].name`. Any other expression is unknown.
struct PlainVariables {
  /// The text that replaces an unknown expression. Every format treats it as a placeholder.
  static let unknown = "__unknown__"
  /// The most lookups for one expression, which ends cycles and exponential growth.
  private static let maxLookups = 64
  private static let maxLength = 512

  let inventory: Inventory
  /// Returns a host's variable, by variable name and host.
  let variable: (String, String) -> InventoryVariable?

  private enum Value {
    case text(String)
    case node(DataNode)
    case hosts([String])
    case groups, allHostVariables
    case variables(of: String)
  }

  /// Returns a value with its expressions replaced, or `nil` if any of them is unknown.
  func substituting(_ text: String, for host: String) -> String? {
    var budget = Self.maxLookups
    return substituting(text[...], host, &budget)
  }

  /// Returns the value of one expression, without its braces.
  func value(of expression: Substring, for host: String) -> String? {
    var budget = Self.maxLookups
    return text(evaluate(expression, host, &budget), host, &budget)
  }

  /// Evaluates a condition of the form `a`, `not a`, `a == b`, `a != b` or `a in groups['b']`, or
  /// several joined by `and`. Returns `nil` for any other.
  func holds(_ condition: Substring, for host: String) -> Bool? {
    guard condition.utf8.count <= Self.maxLength, !condition.hasSubstring(" or ") else {
      return nil
    }
    let results = condition.split(separator: " and ").map { holds(term: $0.trimmed, host) }
    return results.contains(false) ? false : results.contains(nil) ? nil : true
  }

  private func holds(term: Substring, _ host: String) -> Bool? {
    if term.hasPrefix("not ") { return holds(term: term.dropFirst(4).trimmed, host).map(!) }
    for operation in ["==", "!=", " not in ", " in "] {
      guard let range = term.rangeOfSubstring(operation) else { continue }
      guard let left = value(of: term[..<range.lowerBound], for: host) else { return nil }
      let right = term[range.upperBound...]
      guard operation.hasSuffix("in ") else {
        return value(of: right, for: host).map {
          ($0.inLowercase == left.inLowercase) == (operation == "==")
        }
      }
      var budget = Self.maxLookups
      guard case .hosts(let hosts)? = evaluate(right, host, &budget) else { return nil }
      return hosts.contains(left) == (operation == " in ")
    }
    return value(of: term, for: host).flatMap(InventoryVariable.bool)
  }

  private func substituting(_ written: Substring, _ host: String, _ budget: inout Int) -> String? {
    guard written.utf8.count <= Self.maxLength, !written.hasSubstring("{%") else { return nil }
    // In INI files, the spaces in an expression have been replaced to keep it one word.
    let restored = PlaceholderWords.written(String(written)).replacing("_|_", with: "|")
    var (rest, result) = (restored[...], "")
    while let open = rest.rangeOfSubstring("{{") {
      let after = rest[open.upperBound...]
      guard let close = after.rangeOfSubstring("}}"),
        let value = text(evaluate(after[..<close.lowerBound], host, &budget), host, &budget)
      else { return nil }
      result += rest[..<open.lowerBound] + value
      rest = after[close.upperBound...]
    }
    return result + rest
  }

  private func text(_ value: Value?, _ host: String, _ budget: inout Int) -> String? {
    switch value {
    case .text(let text): text
    case .node(let node) where node.isNonEmptyScalar: substituting(node.text[...], host, &budget)
    default: nil
    }
  }

  /// The filters that leave a defined address, name or Boolean as it is.
  private static let neutralFilters: Set<Substring> = [
    "default", "d", "string", "trim", "bool", "int", "mandatory", "ipwrap", "ansible.utils.ipwrap",
  ]

  private func evaluate(_ expression: Substring, _ host: String, _ budget: inout Int) -> Value? {
    guard expression.utf8.count <= Self.maxLength else { return nil }
    var rest = expression.trimmed
    var value = lookUp(&rest, host, &budget)
    let filters = rest.split(separator: "|", omittingEmptySubsequences: false).map(\.trimmed)
    guard filters[0].isEmpty else { return nil }
    for filter in filters.dropFirst() {
      let name = filter.prefix { $0 != "(" }
      guard name == filter || filter.hasSuffix(")") else { return nil }
      if name == "first" {
        value = member("0", of: value, &budget)
      } else if !Self.neutralFilters.contains(name) {
        return nil
      }
    }
    return value
  }

  /// Consumes a literal or a name, and the keys and indices that follow it.
  private func lookUp(_ rest: inout Substring, _ host: String, _ budget: inout Int) -> Value? {
    func takeName() -> String {
      let name = rest.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
      rest = rest.dropFirst(name.count)
      return String(name)
    }
    budget -= 1
    guard budget > 0, let first = rest.first else { return nil }
    if first == "'" || first == "\"" {
      let literal = rest.dropFirst().prefix { $0 != first }
      rest = rest.dropFirst(literal.count + 2)
      return .text(String(literal))
    }
    let name = takeName()
    var value: Value? =
      switch name {
      case "groups": .groups
      case "hostvars": .allHostVariables
      case _ where first.isNumber || ["true", "false"].contains(name.inLowercase): .text(name)
      default: member(name, of: .variables(of: host), &budget)
      }
    while value != nil, rest.first == "." || rest.first == "[" {
      guard rest.removeFirst() == "[" else {
        value = member(takeName(), of: value, &budget)
        continue
      }
      guard let key = text(lookUp(&rest, host, &budget), host, &budget), rest.popFirst() == "]"
      else { return nil }
      value = member(key, of: value, &budget)
    }
    return value
  }

  private func member(_ key: String, of value: Value?, _ budget: inout Int) -> Value? {
    switch value {
    case .groups: return inventory.has(key) ? .hosts(inventory.hosts(of: key).map(\.value)) : nil
    case .allHostVariables: return .variables(of: key)
    case .hosts(let hosts):
      return Int(key).flatMap { hosts.indices.contains($0) ? .text(hosts[$0]) : nil }
    case .node(let node):
      let isList = node.kind == .sequence
      return (isList ? Int(key).flatMap { $0 < 0 ? nil : node.item($0) } : node[key]).map(
        Value.node)
    case .variables(let host):
      guard let found = variable(key, host) else {
        return key == "inventory_hostname" || key == "ansible_host" ? .text(host) : nil
      }
      if let collection = found.collection { return .node(collection) }
      return found.text.flatMap { substituting($0.value[...], host, &budget) }.map(Value.text)
    case .text, nil: return nil
    }
  }
}

extension PlainVariables {
  /// Returns a template with its expressions replaced, and whether anything in it stayed unknown. An
  /// `if` with an unknown condition is left out with all its branches, and a loop's body appears once.
  func rendering(_ template: MappedText, for host: String) -> (text: MappedText, isComplete: Bool) {
    var (result, isComplete) = (MappedText(anchor: template.anchor), true)
    // For each open block: whether its text is used, and whether a later branch may be.
    var blocks: [(isUsed: Bool, isOpen: Bool)] = []
    var locals: Set<Substring> = []
    var position = 0
    while position < template.count {
      guard let (mark, inner, end) = Self.tag(in: template.bytes, at: position) else {
        if blocks.last?.isUsed ?? true {
          result.append(template.bytes[position], template.places[position])
        }
        position += 1
        continue
      }
      defer { position = end }
      let code = template.string(inner).replacing("\n", with: " ")[...].trimmed
      let words = code.split { !$0.isLetter && !$0.isNumber && $0 != "_" }
      let isPlain = locals.isDisjoint(with: words)
      let isUsed = blocks.last?.isUsed ?? true
      if mark == "{", isUsed {
        let value = isPlain ? value(of: code, for: host) : nil
        isComplete = isComplete && value != nil
        result.append((value ?? Self.unknown).utf8, from: template.span(of: position..<end))
      }
      guard mark == "%", let keyword = words.first else { continue }
      switch keyword {
      case "if", "elif", "else":
        guard keyword == "if" ? isUsed : blocks.popLast()?.isOpen == true else {
          blocks.append((false, false))
          continue
        }
        let result =
          keyword == "else" ? true : isPlain ? holds(code.dropFirst(keyword.count), for: host) : nil
        isComplete = isComplete && result != nil
        blocks.append((result == true, result == false))
      case "for", "macro":
        locals.formUnion(words.dropFirst().prefix { $0 != "in" })
        blocks.append((isUsed && keyword == "for", false))
        isComplete = false
      case "endif", "endfor", "endmacro": _ = blocks.popLast()
      case "set": locals.formUnion(words.dropFirst().prefix(1))
      default: isComplete = false
      }
    }
    return (result, isComplete)
  }

  /// Returns the `{{ … }}`, `{% … %}` or `{# … #}` that starts at an offset: its second character,
  /// its content without trim markers, and its end.
  private static func tag(in bytes: [UInt8], at start: Int) -> (Unicode.Scalar, Range<Int>, Int)? {
    guard bytes[start] == UInt8(ascii: "{"), start + 3 < bytes.count,
      "{%#".utf8.contains(bytes[start + 1])
    else { return nil }
    let mark = bytes[start + 1]
    let close = mark == UInt8(ascii: "{") ? UInt8(ascii: "}") : mark
    // Stopping at the next tag of the same kind keeps the search linear.
    let next = (start + 2..<bytes.count - 1).first { bytes[$0] == 0x7B && bytes[$0 + 1] == mark }
    let limit = next ?? bytes.count - 1
    guard
      let end = (start + 2..<limit).first(where: { bytes[$0] == close && bytes[$0 + 1] == 0x7D })
    else { return nil }
    var inner = bytes[start + 2..<end]
    if inner.first == UInt8(ascii: "-") { inner = inner.dropFirst() }
    if inner.last == UInt8(ascii: "-") { inner = inner.dropLast() }
    return (Unicode.Scalar(mark), inner.indices, end + 2)
  }
}

extension Substring {
  fileprivate var trimmed: Substring {
    var text = drop(while: \.isWhitespace)
    while text.last?.isWhitespace == true { text = text.dropLast() }
    return text
  }
}
