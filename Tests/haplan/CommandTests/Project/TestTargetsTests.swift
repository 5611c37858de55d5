import CommandTestSupport
import Foundation
import Testing

/// `bin/test --filter` compiles only the test targets that the filter may match.
@Suite struct TestTargetsTests {
  private func targets(_ options: String...) throws -> [Substring] {
    let script = Haplan.root.appending(path: "Tools/test-targets").path
    let result = try Haplan.shell(#"exec "$0" "$@""#, [script] + options)
    #expect(result.status == 0, "\(result.stderr)")
    return result.stdout.split(separator: "\n")
  }

  /// The names are split, so that this file does not contain them.
  @Test func `a filter selects the targets that have its words`() throws {
    let rules = "Rules" + "Tests"
    let syntax = "Syntax" + "Tests"
    #expect(try targets("--filter", rules).contains(rules[...]))
    #expect(try !targets("--filter", rules).contains("CommandTests"))
    #expect(try targets("--filter=^\(syntax)\\.X|\(rules)").contains(syntax[...]))
    #expect(try targets("--filter", "TestTargets").contains("CommandTests"))
  }

  @Test(arguments: ["(a|b)Tests", "x?Secret", "[A-D]", "Secret|"])
  func `a filter that could match anything selects no target in particular`(filter: String) throws {
    #expect(try targets("--filter", filter) == [])
  }
}
