/// The syntax tree of a Jinja expression.
package indirect enum JinjaExpression: Equatable, Sendable {
  case string(String)
  case integer(Int)
  case boolean(Bool)
  case list([JinjaExpression])
  case name(String)
  /// `a.key` or `a[key]`.
  case member(of: JinjaExpression, key: JinjaExpression)
  case not(JinjaExpression)
  case binary(JinjaExpression, Operator, JinjaExpression)
  /// `a if condition else b`.
  case choice(condition: JinjaExpression, JinjaExpression, otherwise: JinjaExpression)
  case filter(JinjaExpression, name: String, arguments: [JinjaExpression])
  case isDefined(JinjaExpression)
  /// Anything else, such as a call, a mapping or a syntax error.
  case unsupported

  /// A binary operator.
  package enum Operator: String, Sendable {
    case or, and, `in`
    case equal = "=="
    case notEqual = "!="
    case less = "<"
    case lessOrEqual = "<="
    case greater = ">"
    case greaterOrEqual = ">="
    case plus = "+"
    case minus = "-"
    case times = "*"
    case floorDivision = "//"
    case modulo = "%"
  }

  /// The most bytes of an expression that is parsed.
  package static let maxLength = 512

  /// Parses an expression without its braces.
  package init(_ code: Substring) {
    var parser = JinjaParser(rest: Array(code.utf8.prefix(Self.maxLength + 1))[...])
    let parsed = parser.rest.count <= Self.maxLength ? try? parser.expression() : nil
    self = parser.rest.allSatisfy(\.isWhitespace) ? parsed ?? .unsupported : .unsupported
  }
}

/// A recursive-descent parser with the precedence of Jinja's own (jinja2/parser.py).
private struct JinjaParser {
  struct Failure: Error {}

  static let maxDepth = 16
  var rest: ArraySlice<UInt8>
  var depth = 0

  mutating func expression() throws -> JinjaExpression {
    depth += 1
    defer { depth -= 1 }
    guard depth <= Self.maxDepth else { throw Failure() }
    let value = try disjunction()
    guard take("if") else { return value }
    let condition = try disjunction()
    return .choice(
      condition: condition, value, otherwise: take("else") ? try expression() : .unsupported)
  }

  private mutating func disjunction() throws -> JinjaExpression {
    try chain(of: [.or]) { try $0.chain(of: [.and]) { try $0.negation() } }
  }

  private mutating func negation() throws -> JinjaExpression {
    take("not") ? .not(try negation()) : try comparison()
  }

  /// Parses at most one comparison, so a chain such as `a < b < c` is unsupported.
  private mutating func comparison() throws -> JinjaExpression {
    let left = try sum()
    if take("not") {
      try expect("in")
      return .not(.binary(left, .in, try sum()))
    }
    guard
      let found = take(oneOf: [
        .equal, .notEqual, .lessOrEqual, .greaterOrEqual, .less, .greater, .in,
      ])
    else { return left }
    return .binary(left, found, try sum())
  }

  private mutating func sum() throws -> JinjaExpression {
    try chain(of: [.plus, .minus]) {
      try $0.chain(of: [.times, .floorDivision, .modulo]) { try $0.filtered() }
    }
  }

  /// Parses operands that are joined by left-associative operators.
  private mutating func chain(
    of operators: [JinjaExpression.Operator], operand: (inout Self) throws -> JinjaExpression
  ) throws -> JinjaExpression {
    var result = try operand(&self)
    while let found = take(oneOf: operators) { result = .binary(result, found, try operand(&self)) }
    return result
  }

  /// Parses a value with its filters and tests, which bind more tightly than any binary operator.
  private mutating func filtered() throws -> JinjaExpression {
    var result = take("-") ? .binary(.integer(0), .minus, try lookup()) : try lookup()
    while true {
      if take("|") {
        var name = try word()
        // A collection's prefix, as in `ansible.utils.ipwrap`, makes no difference.
        while take(".") { name = try word() }
        result = .filter(result, name: name, arguments: take("(") ? try items(until: ")") : [])
      } else if take("is") {
        let isNegated = take("not")
        result = try word() == "defined" ? .isDefined(result) : .unsupported
        if take("(") { _ = try items(until: ")") }
        if isNegated { result = .not(result) }
      } else {
        return result
      }
    }
  }

  private mutating func lookup() throws -> JinjaExpression {
    var result = try primary()
    while true {
      if take(".") {
        let key = try word()
        result = .member(of: result, key: Int(key).map { .integer($0) } ?? .string(key))
      } else if take("[") {
        result = .member(of: result, key: try expression())
        try expect("]")
      } else if take("(") {
        _ = try items(until: ")")
        result = .unsupported
      } else {
        return result
      }
    }
  }

  private mutating func primary() throws -> JinjaExpression {
    if take("[") { return .list(try items(until: "]")) }
    if take("{}") { return .unsupported }
    if take("(") {
      let inner = try expression()
      try expect(")")
      return inner
    }
    for quote in ["'", "\""] where take(quote) {
      let text = rest.prefix { $0 != quote.utf8.first }
      guard !text.contains(UInt8(ascii: "\\")) else { throw Failure() }
      rest = rest[text.endIndex...]
      try expect(quote)
      return .string(String(decoding: text, as: UTF8.self))
    }
    switch try word() {
    case "true", "True": return .boolean(true)
    case "false", "False": return .boolean(false)
    case "none", "None": return .unsupported
    case let name where name.utf8.first?.isDigit == false: return .name(name)
    case let digits: return Int(digits).map { .integer($0) } ?? .unsupported
    }
  }

  private mutating func items(until end: String) throws -> [JinjaExpression] {
    var items: [JinjaExpression] = []
    while !take(end) {
      if !items.isEmpty { try expect(",") }
      items.append(try expression())
    }
    return items
  }

  private mutating func word() throws -> String {
    let word = rest.drop(while: \.isWhitespace).prefix(while: \.isNamePart)
    guard !word.isEmpty else { throw Failure() }
    rest = rest[word.endIndex...]
    return String(decoding: word, as: UTF8.self)
  }

  /// Consumes a symbol or a whole keyword, if it comes next.
  private mutating func take(_ token: String) -> Bool {
    let start = rest.first?.isWhitespace == true ? rest.drop { $0.isWhitespace } : rest
    guard start.first == token.utf8.first else { return false }

    let after = start.dropFirst(token.utf8.count)
    let splitsWord = token.utf8.last?.isNamePart == true && after.first?.isNamePart == true
    guard start.starts(with: token.utf8), !splitsWord else { return false }
    rest = after
    return true
  }

  private mutating func take(oneOf operators: [JinjaExpression.Operator]) -> JinjaExpression
    .Operator?
  {
    operators.first { take($0.rawValue) }
  }

  private mutating func expect(_ token: String) throws {
    guard take(token) else { throw Failure() }
  }
}
