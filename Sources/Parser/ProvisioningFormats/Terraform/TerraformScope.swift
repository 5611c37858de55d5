internal import Syntax

/// The variables and locals of one module instance, and the evaluation of expressions with them.
///
/// References, `length`, `toset`, `tolist`, `tomap`, `keys`, conditionals on a Boolean and `for`
/// expressions that turn a list into a map are evaluated. Every other expression is unknown. A value keeps the location where it was written.
struct TerraformScope {
  /// Bounds the work for one root, because locals and module calls can multiply it.
  final class Budget {
    fileprivate(set) var steps = 1_000_000
    var calls = 2000
  }

  private let files: [FileID: SourceFile]
  private let budget: Budget
  private var variables: [String: HCLValue] = [:]
  private var locals: [String: HCLValue] = [:]

  private static let maxDepth = 48

  /// - Parameters:
  ///   - arguments: The assigned values; later ones take precedence.
  ///   - usesDefaults: Whether a variable without an assigned value takes its default.
  init(
    _ module: TerraformModule, arguments: [HCLBody.Attribute], usesDefaults: Bool, budget: Budget
  ) {
    files = Dictionary(module.files.map { ($0.id, $0) }) { first, _ in first }
    self.budget = budget
    for variable in usesDefaults ? module.body.all("variable") : [] {
      if let name = variable.labels.first { variables[name.value] = variable.body["default"] }
    }
    for argument in arguments { variables[argument.name.value] = argument.value }
    for local in module.body.all("locals").flatMap(\.body.attributes) {
      locals[local.name.value] = local.value
    }
  }

  /// Returns the value of an input variable.
  func variable(_ name: String) -> HCLValue? { variables[name] }

  /// Returns a body with its expressions evaluated. With `keepsLocations`, a scalar is located at
  /// the reference to it, so that no finding or fix lands on a variable that other resources share.
  func evaluate(_ body: HCLBody, keepsLocations: Bool = false) -> HCLBody {
    HCLBody(
      attributes: body.attributes.map { attribute in
        let value = evaluate(attribute.value, depth: 0)
        let isMoved = keepsLocations && value.span != attribute.value.span
        return .init(attribute.name, isMoved ? value.located(at: attribute.value.span) : value)
      },
      blocks: body.blocks.map { $0.with(evaluate($0.body, keepsLocations: keepsLocations)) })
  }

  func evaluate(_ value: HCLValue, depth: Int = 0) -> HCLValue {
    budget.steps -= 1
    guard budget.steps > 0, depth < Self.maxDepth else { return .unknown(value.span) }
    switch value {
    case .string, .number, .bool: return value
    case .list(let items, let span):
      return .list(items.map { evaluate($0, depth: depth + 1) }, span)
    case .object(let fields, let span):
      return .object(fields.map { ($0.key, evaluate($0.value, depth: depth + 1)) }, span)
    case .reference(let path):
      guard path.value.hasPrefix("var.") || path.value.hasPrefix("local.") else { return value }
      // A variable without a value is still the same wherever it is used.
      let isUnassigned =
        path.value.hasPrefix("var.")
        && variables[String(path.value.dropFirst(4).prefix { !".[".contains($0) })] == nil
      return resolve(path.value[...], depth: depth) ?? (isUnassigned ? value : .unknown(path.span))
    case .unknown(let span):
      guard span.range.count <= 200, let text = files[span.file]?.text(span) else { return value }
      // Before Terraform 0.12, every expression was written as an interpolation.
      if text.hasPrefix("\"${"), text.hasSuffix("}\""), text.count(where: { $0 == "{" }) == 1 {
        let inner = text.dropFirst(3).dropLast(2).filter { !$0.isWhitespace }
        return expression(inner[...], at: span, depth: depth) ?? value
      }
      if text.hasPrefix("\"") {
        return url(from: text, depth: depth).map { .string(Located($0, span)) } ?? value
      }
      if let map = map(from: text, depth: depth) { return map }
      return expression(text.filter { !$0.isWhitespace }[...], at: span, depth: depth) ?? value
    }
  }

  /// Returns the value of a quoted URL with references, such as `"https://${var.vip}:6443"`.
  private func url(from quoted: String, depth: Int) -> String? {
    guard quoted.hasPrefix("\"https://"), quoted.hasSuffix("\""), !quoted.hasSubstring("%{") else {
      return nil
    }
    let pieces = quoted.dropFirst().dropLast().split(separator: "${")
    var result = String(pieces[0])
    for piece in pieces.dropFirst() {
      let path = piece.prefix { $0 != "}" }
      guard let value = resolve(path, depth: depth),
        let text = value.text?.value ?? value.int.map({ String($0.value) }), text.utf8.count <= 255
      else { return nil }
      result += text + piece.dropFirst(path.count + 1)
    }
    return result
  }

  /// Returns the value of `{ for m in var.nodes : m.name => m }`, which has an entry for each item
  /// unless it filters or groups them.
  private func map(from text: String, depth: Int) -> HCLValue? {
    guard text.hasPrefix("{"), text.hasSuffix("}"), !text.hasSubstring("...") else { return nil }
    let words = text.replacing("=>", with: " => ").dropFirst().dropLast()
      .split { $0.isWhitespace || $0 == "," || $0 == ":" }
    guard words.first == "for", !words.contains("if"), let keyword = words.firstIndex(of: "in"),
      let arrow = words.firstIndex(of: "=>"), arrow > keyword + 2,
      case .list(let items, let span) = resolve(words[keyword + 1], depth: depth)
    else { return nil }
    let item = words[keyword - 1]
    let field = words[arrow - 1].trimmingPrefix("\(item).")
    let entries = items.enumerated().map { index, value -> (Located<String>, HCLValue) in
      let key = words[arrow - 1] == item ? value.text : value.field(field)?.text
      return (
        key ?? Located("node-\(index + 1)", value.span),
        words[(arrow + 1)...] == [item] ? value : .unknown(value.span)
      )
    }
    return .object(entries, span)
  }

  /// Returns the value of a path such as `var.nodes.control_plane[0]`.
  private func resolve(_ path: Substring, depth: Int) -> HCLValue? {
    guard path.hasSubstring("var") || path.hasSubstring("local"),
      path.allSatisfy({ $0.isLetter || $0.isNumber || "_-.[]".contains($0) })
    else {
      return nil
    }
    let steps = path.split { ".[]".contains($0) }.map(String.init)
    guard steps.count >= 2, ["var", "local"].contains(steps[0]),
      let start = steps[0] == "var" ? variables[steps[1]] : locals[steps[1]]
    else { return nil }
    return steps.dropFirst(2).reduce(evaluate(start, depth: depth + 1)) { value, step in
      switch value {
      case .object(let fields, _): fields.last { $0.key.value == step }?.value
      case .list(let items, _): Int(step).flatMap { items.indices.contains($0) ? items[$0] : nil }
      default: nil
      }
    }
  }

  /// Returns the items of a list such as `["a","b"]`, or `nil` unless all of them are plain strings.
  private static func literalStrings(in text: Substring) -> [String]? {
    guard text.hasPrefix("["), text.hasSuffix("]") else { return nil }

    let items = text.dropFirst().dropLast().split(separator: ",")
    let strings = items.filter { $0.count > 1 && $0.hasPrefix("\"") && $0.hasSuffix("\"") }
      .map { String($0.dropFirst().dropLast()) }.filter { !$0.contains(where: "\"\\{".contains) }
    return strings.count == items.count ? strings : nil
  }

  /// Returns the value of an expression without whitespace, or `nil` if it is not supported.
  private func expression(_ text: Substring, at span: Span, depth: Int) -> HCLValue? {
    func operand(_ text: Substring) -> HCLValue? { expression(text, at: span, depth: depth + 1) }
    guard depth < Self.maxDepth else { return nil }
    if Int(text) != nil { return .number(Located(String(text), span)) }
    if let items = Self.literalStrings(in: text) {
      return .list(items.map { .string(Located($0, span)) }, span)
    }
    if text == "{}" { return .object([], span) }
    if text == "true" || text == "false" { return .bool(Located(text == "true", span)) }
    let branches = text.split(omittingEmptySubsequences: false) { $0 == "?" || $0 == ":" }
    if branches.count == 3 {
      let isNegated = branches[0].hasPrefix("!")
      guard case .bool(let flag) = operand(branches[0].dropFirst(isNegated ? 1 : 0)) else {
        return nil
      }
      return operand(branches[flag.value != isNegated ? 1 : 2])
    }
    guard let open = text.firstIndex(of: "("), text.hasSuffix(")") else {
      return resolve(text, depth: depth)
    }
    guard let argument = operand(text[open...].dropFirst().dropLast()) else { return nil }
    switch (text[..<open], argument) {
    case ("length", _): return argument.size.map { .number(Located(String($0), argument.span)) }
    case ("tolist", .list), ("tomap", .object): return argument
    case ("toset", .list(let items, let span)):
      return .list(items.uniqued { $0.text?.value ?? "\0\($0.span.start)" }, span)
    case ("keys", .object(let fields, let span)): return .list(fields.map { .string($0.key) }, span)
    default: return nil
    }
  }
}

extension HCLValue {
  /// The number of elements of a list or map.
  var size: Int? {
    switch self {
    case .list(let items, _): items.count
    case .object(let fields, _): fields.count
    default: nil
    }
  }

  /// Returns the value with a reference to `each.value` or one of its fields filled in.
  func resolving(each: HCLValue?) -> HCLValue {
    guard let each, let path = reference, path.hasPrefix("each.value") else { return self }
    let steps = path.split(separator: ".").dropFirst(2)
    return steps.reduce(each) { $0?.field($1) } ?? self
  }

  fileprivate func field(_ name: Substring) -> HCLValue? {
    guard case .object(let fields, _) = self else { return nil }
    return fields.last { $0.key.value == name }?.value
  }

  fileprivate func located(at span: Span) -> HCLValue {
    switch self {
    case .string(let text): .string(Located(text.value, span))
    case .number(let text): .number(Located(text.value, span))
    case .bool(let flag): .bool(Located(flag.value, span))
    case .reference(let path): .reference(Located(path.value, span))
    case .list(let items, _): .list(items.map { $0.located(at: span) }, span)
    case .object, .unknown: .unknown(span)
    }
  }
}

extension HCLBody {
  /// The number of instances of an evaluated resource or module call; `nil` if it is computed.
  var instanceCount: Int? {
    if let count = self["count"] { return count.int?.value }
    return self["for_each"].map(\.size) ?? 1
  }
}

extension TerraformMachines {
  /// Returns the keys of the instances that `for_each` creates.
  static func keys(of value: HCLValue?) -> [Located<String>] {
    if case .object(let fields, _) = value { return fields.map(\.key) }
    return value?.items.compactMap(\.text) ?? []
  }

  /// Returns `each.value` for the instances that `for_each` creates.
  static func values(of value: HCLValue?) -> [HCLValue] {
    if case .object(let fields, _) = value { return fields.map(\.value) }
    return value?.items ?? []
  }
}
