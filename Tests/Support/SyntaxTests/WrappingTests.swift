import Syntax
import Testing

@Suite struct WrappingTests {
  @Test(arguments: [
    ("up to 9.7 s).", ["up", "to", "9.7 s)."]), ("13–24 s or 2 days", ["13–24 s", "or", "2 days"]),
    ("meet \"1 zone\" now", ["meet", "\"1 zone\"", "now"]), ("4 GiB quota", ["4 GiB", "quota"]),
    ("3 servers", ["3", "servers"]), ("a few seconds", ["a", "few", "seconds"]),
    ("\"m1 m2\"", ["\"m1", "m2\""]),
  ])
  func `only a number and its unit stay together`(text: String, words: [String]) {
    #expect(Words.keepingUnits(text.split(separator: " ")).map(String.init) == words)
  }
}
