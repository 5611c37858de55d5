internal import Syntax

/// Evaluates the arithmetic that a retry loop needs: sums, comparisons and counters.
extension CheckRun {
  /// The comparisons, as `test` and `((…))` write them. A mark precedes those that it starts with.
  static let orders: [(option: String, mark: String, holds: @Sendable (Int, Int) -> Bool)] = [
    ("-eq", "==", (==)), ("-ne", "!=", (!=)), ("-le", "<=", (<=)), ("-ge", ">=", (>=)),
    ("-lt", "<", (<)),
    ("-gt", ">", (>)),
  ]

  mutating func runArithmetic(_ expression: String) throws(Interruption) {
    guard let value = evaluate(expression) else { throw .undecidable }
    finish(value == 0 ? 1 : 0)
  }

  /// Returns `nil` if a variable is unknown, or the expression has another form.
  mutating func evaluate(_ expression: String) -> Int? {
    let text = expression.filter { !" ${}".contains($0) }
    if let order = Self.orders.first(where: { text.hasSubstring($0.mark) }) {
      let sides = text.split(separator: order.mark).map { sum(String($0)) }
      guard sides.count == 2, let left = sides[0], let right = sides[1] else { return nil }
      return order.holds(left, right) ? 1 : 0
    }

    if text.hasSuffix("++") || text.hasSuffix("--") {
      let name = String(text.dropLast(2))
      let old = sum(name)
      return assign(name + text.suffix(1) + "1", to: name) == nil ? nil : old
    }

    let sides = text.words(separatedBy: "=")
    guard sides.count == 2 else { return sum(text) }
    let isUpdate = sides[0].hasSuffix("+") || sides[0].hasSuffix("-")
    return isUpdate
      ? assign(sides[0] + sides[1], to: String(sides[0].dropLast()))
      : assign(sides[1], to: sides[0])
  }

  private mutating func assign(_ expression: String, to name: String) -> Int? {
    let value = sum(expression)
    shell.variables[name] = value.map { Argument(String($0)) }
    return value
  }

  private func sum(_ expression: String) -> Int? {
    var total = 0
    for term in expression.replacing("-", with: "+-").words(separatedBy: "+") {
      let operand = String(term.trimmingPrefix("-"))
      guard let value = Int32(operand) ?? shell.variables[operand].flatMap({ Int32($0.text) })
      else { return nil }
      total += term.hasPrefix("-") ? -Int(value) : Int(value)
    }
    return total
  }
}
