import Syntax
import Testing

@Suite struct JinjaExpressionTests {
  @Test(arguments: [
    ("a or b and c", "a or (b and c)"), ("not a == b", "not (a == b)"),
    ("1 - 2 - 3", "(1 - 2) - 3"),
    ("1 + 2 * 3", "1 + (2 * 3)"), ("a == b | int", "a == (b | int)"), ("-a | int", "(0 - a) | int"),
    ("a if b else c if d else e", "a if b else (c if d else e)"), ("a.b.0", "a['b'][0]"),
    ("a not in b", "not (a in b)"), ("a is not defined", "not (a is defined)"),
  ])
  func `operators bind as in Jinja`(code: String, grouped: String) {
    #expect(JinjaExpression(code[...]) == JinjaExpression(grouped[...]))
    #expect(JinjaExpression(code[...]) != .unsupported)
  }

  @Test func `keywords in strings and names are text`() {
    #expect(JinjaExpression("'a if b else c'") == .string("a if b else c"))
    #expect(JinjaExpression("notes or order") == .binary(.name("notes"), .or, .name("order")))
  }

  @Test(arguments: [
    "", "a b", "(a", "'a", "a ~ b", "1 / 2", "2 ** 3", "a < b < c", "a[1:]", "f(1)",
    String(repeating: "(", count: 200) + "a" + String(repeating: ")", count: 200),
  ])
  func `anything else is unsupported`(code: String) {
    #expect(JinjaExpression(code[...]) == .unsupported)
  }
}
