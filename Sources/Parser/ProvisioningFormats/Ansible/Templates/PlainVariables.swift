internal import FormatSupport
internal import Syntax

/// Evaluates Jinja expressions with a host's variables. A result is what Ansible computes, or `nil`.
struct PlainVariables {
  /// The host name that stands for any host, whose own name is unknown.
  static let anyHost = ""
  /// The most operations for one expression, which ends cycles and exponential growth.
  private static let maxSteps = 128
  /// The most items of a loop whose body is repeated.
  private static let maxItems = 1_000

  /// Returns the hosts of a group, or `nil` if there is no such group.
  let hosts: (String) -> GroupHosts?
  /// Returns a host's variable, by variable name and host.
  let variable: (String, String) -> InventoryVariable?
  /// Returns whether a name that `variable` lacks can come from nowhere else, so that `default` applies.
  var isUndefined: (String) -> Bool = { _ in false }
  /// The names that a template binds with `for` or `set`. A value of `nil` is unknown.
  var locals: [String: TemplateValue?] = [:]

  /// The state of one evaluation.
  private struct Search {
    var host: String
    var locals: [String: TemplateValue?]
    var budget = maxSteps
    /// The last definition that supplied text.
    var definition: Span?
  }

  /// Returns a value with its expressions replaced, or `nil` if any of them is unknown.
  func substituting(_ text: String, for host: String) -> String? {
    var search = Search(host: host, locals: locals)
    return expand(text, in: &search)?.text
  }

  /// Returns the text of one expression without its braces, and the place that defines it.
  func text(of expression: Substring, for host: String) -> (text: String, definition: Span?)? {
    var search = Search(host: host, locals: locals)
    return evaluate(JinjaExpression(expression), in: &search)?.text.map { ($0, search.definition) }
  }

  /// Returns the value of one expression without its braces.
  func value(of expression: Substring, for host: String) -> TemplateValue? {
    var search = Search(host: host, locals: locals)
    return evaluate(JinjaExpression(expression), in: &search)
  }

  /// Returns the items of a group or list.
  func items(of expression: Substring, for host: String) -> [TemplateValue]? {
    guard let list = value(of: expression, for: host), let count = list.count,
      count <= Self.maxItems
    else { return nil }
    if case .node(let node) = list { return node.items.map(TemplateValue.node) }
    return (0..<count).compactMap(list.item)
  }

  /// Evaluates a condition.
  func holds(_ condition: Substring, for host: String) -> Bool? {
    var search = Search(host: host, locals: locals)
    return holds(JinjaExpression(condition), in: &search)
  }

  /// One operand can decide `and` or `or`, even if the other one is unknown.
  private func holds(_ condition: JinjaExpression, in search: inout Search) -> Bool? {
    guard case .binary(let left, let operation, let right) = condition,
      operation == .and || operation == .or
    else { return evaluate(condition, in: &search)?.isTrue }
    search.budget -= 1
    guard search.budget > 0 else { return nil }
    let results = [holds(left, in: &search), holds(right, in: &search)]
    return operation == .or ? results.anyTrue : results.allTrue
  }

  private func evaluate(_ expression: JinjaExpression, in search: inout Search) -> TemplateValue? {
    search.budget -= 1
    guard search.budget > 0 else { return nil }
    let value = compute(expression, in: &search)
    guard case .node(let node) = value else { return value }
    return resolve(node, in: &search)
  }

  private func compute(_ expression: JinjaExpression, in search: inout Search) -> TemplateValue? {
    search.definition = nil
    switch expression {
    case .unsupported: return nil
    case .string(let text): return .string(text)
    case .integer(let number): return .integer(number)
    case .boolean(let value): return .boolean(value)
    case .list(let items):
      let values = items.compactMap { evaluate($0, in: &search) }
      return values.count == items.count ? .list(values) : nil
    case .name(let name) where search.locals.keys.contains(name): return search.locals[name] ?? nil
    case .name("groups"): return .groups
    case .name("hostvars"): return .allHostVariables
    case .name(let name): return lookUp(name, of: search.host, in: &search)
    case .member(let owner, let key):
      guard let owner = evaluate(owner, in: &search), let key = evaluate(key, in: &search)
      else { return nil }
      search.definition = nil
      return member(key, of: owner, in: &search)
    case .not(let operand): return holds(operand, in: &search).map { .boolean(!$0) }
    case .binary(let left, let operation, let right):
      guard let left = evaluate(left, in: &search) else { return nil }
      if operation == .and || operation == .or {
        return left.isTrue.flatMap {
          $0 == (operation == .or) ? left : evaluate(right, in: &search)
        }
      }
      defer { search.definition = nil }
      return evaluate(right, in: &search).flatMap { left.applying(operation, to: $0) }
    case .choice(let condition, let first, let second):
      return holds(condition, in: &search).flatMap { evaluate($0 ? first : second, in: &search) }
    case .filter(let subject, let name, let arguments):
      return filter(subject, by: name, arguments: arguments, in: &search)
    case .isDefined(let operand):
      // A template that tests for a variable may expect it from the command line.
      let value = evaluate(operand, in: &search)
      if case .undefined = value { return nil }
      return value.map { _ in .boolean(true) }
    }
  }

  private func filter(
    _ subject: JinjaExpression, by name: String, arguments: [JinjaExpression],
    in search: inout Search
  ) -> TemplateValue? {
    guard let value = evaluate(subject, in: &search) else { return nil }
    switch (name, arguments.count) {
    case ("default", 0...2), ("d", 0...2):
      let fallback = arguments.first ?? .string("")
      if case .undefined = value { return evaluate(fallback, in: &search) }
      // With a second argument that is true, a false value is replaced too.
      guard arguments.count == 2, value.isTrue != true else { return value }
      guard value.isTrue == false, let replaces = holds(arguments[1], in: &search) else {
        return nil
      }
      return replaces ? evaluate(fallback, in: &search) : value
    case ("ternary", 2):
      return value.isTrue.flatMap { evaluate(arguments[$0 ? 0 : 1], in: &search) }
    case ("join", 1):
      return evaluate(arguments[0], in: &search)?.text.flatMap {
        join(value, with: $0, in: &search)
      }
    case (_, 0): return value.applying(filter: name)
    default: return nil
    }
  }

  /// Joins the items of a list. The result is defined at the first item that has a definition.
  private func join(_ list: TemplateValue, with separator: String, in search: inout Search)
    -> TemplateValue?
  {
    guard let count = list.count, count <= Self.maxItems else { return nil }

    var texts: [String] = []
    var definition: Span?
    for index in 0..<count {
      var item = list.item(at: index)
      if case .node(let node) = item { item = resolve(node, in: &search) }
      guard let text = item?.text else { return nil }
      texts.append(text)
      definition = definition ?? search.definition
    }
    search.definition = definition
    return .string(texts.joined(separator: separator))
  }

  private func member(_ key: TemplateValue, of owner: TemplateValue, in search: inout Search)
    -> TemplateValue?
  {
    switch (owner, key) {
    case (_, .integer(let position)): owner.item(at: position)
    case (.groups, .string(let name)): hosts(name).map(TemplateValue.hosts)
    case (.allHostVariables, .string(let host)): .variables(of: host)
    case (.variables(let host), .string(let name)): lookUp(name, of: host, in: &search)
    case (.node(let node), .string(let name)): node[name].map(TemplateValue.node)
    case (.loop(let index, _), .string("index")): .integer(index + 1)
    case (.loop(let index, _), .string("index0")): .integer(index)
    case (.loop(let index, _), .string("first")): .boolean(index == 0)
    case (.loop(let index, let count), .string("last")): .boolean(index == count - 1)
    default: nil
    }
  }

  private func lookUp(_ name: String, of host: String, in search: inout Search) -> TemplateValue? {
    guard let found = variable(name, host) else {
      guard host != Self.anyHost else { return nil }
      if name == "inventory_hostname" || name == "ansible_host" { return .string(host) }
      return isUndefined(name) ? .undefined : nil
    }
    // A variable's own expressions see its host, and none of the template's names.
    var inner = Search(host: host, locals: [:], budget: search.budget)
    defer {
      search.budget = inner.budget
      search.definition = inner.definition
    }
    if case .node(let node) = found.value { return resolve(node, in: &inner) }
    guard let text = found.text else { return nil }
    inner.definition = text.span
    // An INI value is a Python literal. Quotes make it a string in `[group:vars]`, but not on a host's line.
    let literal: TemplateValue? =
      Int(text.value).flatMap { String($0) == text.value ? .integer($0) : nil }
      ?? ["True": .boolean(true), "False": .boolean(false)][text.value]
    guard let literal else { return expand(text.value, in: &inner) }
    return text.span.start == found.nameSpan.end + 1 ? literal : .untyped(text.value)
  }

  /// Returns a YAML value as Ansible loads it. An empty one is usually left for the user to fill in.
  private func resolve(_ node: DataNode, in search: inout Search) -> TemplateValue? {
    guard node.kind == .scalar else { return .node(node) }
    let text = node.text
    guard node.isNonEmptyScalar, !text.hasPrefix("$ANSIBLE_VAULT") else { return nil }
    search.definition = node.valueSpan
    if let number = node.int() { return .integer(number) }
    // PyYAML does not take `y` and `n` for Booleans.
    if let value = node.bool() { return text.count == 1 ? .string(text) : .boolean(value) }
    if node.isString { return expand(text, in: &search) }
    return Double(text)?.description == text ? .untyped(text) : nil
  }

  /// Evaluates the expressions in a string.
  private func expand(_ written: String, in search: inout Search) -> TemplateValue? {
    guard written.utf8.count <= JinjaExpression.maxLength, !written.hasSubstring("{%") else {
      return nil
    }
    guard written.hasSubstring("{{") else { return .string(written) }
    // In INI files, the spaces in an expression have been replaced to keep it one word.
    var rest = PlaceholderWords.written(written).replacing("_|_", with: "|")[...]
    var result = ""
    let outer = search.definition
    defer { search.definition = search.definition ?? outer }
    while let open = rest.rangeOfSubstring("{{") {
      let after = rest[open.upperBound...]
      guard let close = after.rangeOfSubstring("}}"), !after.hasPrefix("-"),
        let value = evaluate(JinjaExpression(after[..<close.lowerBound]), in: &search)
      else { return nil }
      result += rest[..<open.lowerBound]
      rest = after[close.upperBound...]
      if result.isEmpty, rest.isEmpty {
        // Before ansible-core 2.19, a computed number becomes a string.
        if case .integer(let number) = value { return .untyped(String(number)) }
        return value
      }
      guard let text = value.text else { return nil }
      result += text
    }
    return .string(result + rest)
  }
}
