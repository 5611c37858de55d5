import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The output of `bin/test`. The logs have the form in which Swift 6.3 prints them.
@Suite struct TestOutputTests {
  private static let routine = """
    ◇ Test run started.
    ↳ Testing Library Version: 6.3.1
    ◇ Suite ParserTests started.
    ➜ Test "large files" skipped: "runs in CI, or with --filter"
    ◇ Test case passing 1 argument text → "masters: 3

    etcd: stacked" to "descriptions" started.
    ✔ Test "descriptions" with 1 test case passed after 0.001 seconds.
    ✔ Suite ParserTests passed after 0.002 seconds.

    """

  private static let pointer = "the tests failed; the full log is in log\n"

  /// Calls a function of progress.sh with a `swift` that prints `output`, and checks the log.
  private func run(_ function: String, output: String, status: Int) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    try directory.write("output", output)
    let result = try Haplan.shell(
      "set -eu; . \"$0\"; swift() { cat output; return \(status); }; \(function) log",
      [Haplan.root.appending(path: "Tools/progress.sh").path], cwd: directory.url)
    #expect(try directory.read("log") == output)
    return result
  }

  @Test func `a passing run shows only progress`() throws {
    let closing = "✔ Test run with 400 tests in 400 suites passed after 1.000 seconds.\n"
    let output = String(repeating: Self.routine, count: 400) + closing
    let result = try run("swift_test", output: output, status: 0)
    #expect(result.status == 0)
    #expect(result.stdout.isEmpty)
    #expect(result.stderr == "  500 tests and cases started\n  1000 tests and cases started\n")
  }

  @Test func `the summary adds up the targets, and names a missing program once`() throws {
    let target =
      Self.routine + "➜ Test \"the interface\" skipped: \"requires python3\"\n"
      + "✔ Test run with 3 tests in 1 suite passed after 1.000 seconds.\n"
    let result = try run("swift_test log; summarize_tests", output: target + target, status: 0)
    let lines = result.stdout.split(separator: "\n")

    #expect(lines.count == 2 && lines.last == "passed: 2 tests")
    #expect(result.stdout.hasPrefix("skipped 4 tests (missing: python3), "))
  }

  @Test func `the progress of Swift Build names each module once`() throws {
    let steps = "[6/100] Rules 2 / 33\n[9/100] Rules 3 / 33\n[88/100] haplan-product 31 / 35\n"
    #expect(try run("swift_build", output: steps, status: 0).stderr == "  [6/100] Rules\n")
  }

  /// These are not test arguments, because the runner would print them into the real log.
  private static let failures = [
    """
    ✘ Test "a law" recorded an issue at LawTests.swift:9:5: Expectation failed: (count → 0) > 40
    ↳ random spec 23
      path: C:\\new 100%s

    etcd was not started.

    """,
    "Rules/Rule.swift:12: Fatal error: Index out of range\n",
    "◇ Test case passing 1 argument text → \"cut off\nerror: Exited with unexpected signal code 4\n",
  ]

  @Test(arguments: failures.indices)
  func `a failure or a crash is shown in full`(index: Int) throws {
    let failure = Self.failures[index]
    for rest in [Self.routine, ""] {
      let result = try run("swift_test", output: Self.routine + failure + rest, status: 1)
      #expect(result.status == 1)
      #expect(result.stdout == failure + Self.pointer)
    }
  }

  @Test func `a failed build shows the compiler's messages`() throws {
    let error = "B.swift:1:1: error: cannot find 'x' in scope\n1 | x\n"
    let steps = "[1/9] Compiling Rules A.swift\n[2/9] Compiling Rules B.swift\n"
    let result = try run("swift_build", output: steps + error, status: 1)
    #expect(result.status == 2)
    #expect(result.stderr == "  [1/9] Rules\n" + error)
  }
}
