import CommandTestSupport
import Foundation
import TestSupport
import Testing

@Suite struct ContinuousIntegrationTests {
  private func text(of path: String) throws -> String {
    try String(contentsOf: Haplan.root.appending(path: path), encoding: .utf8)
  }

  /// Returns the lines of a script, without comments and blank lines.
  private func commands(in script: String) -> [String] {
    script.split(separator: "\n")
      .map { line in line.prefix { $0 != "#" }.trimmingCharacters(in: .whitespaces) }
      .filter { !$0.isEmpty }
  }

  @Test func `CI starts with the commands of the README's quick start`() throws {
    let block = try #require(try text(of: "README.md").firstMatch(of: /```sh\n([^`]*)```/))
    let quickStart = commands(in: String(block.1))
    let preamble = ["set -euo pipefail", #"cd "$(dirname "$0")/..""#]
    #expect(Array(commands(in: try text(of: ".ci/run")).prefix(4)) == preamble + quickStart)
  }

  /// Runs Tools/test-all as CI does, with shell commands as stand-ins for the linters and the build.
  private func runAllTests(lint: String, build: String) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    try directory.write("bin/install-needs", "#!/bin/sh\n")
    try directory.write("bin/lint", "#!/bin/sh\n\(lint)\n")
    try directory.write(
      "bin/swift",
      """
      #!/bin/sh
      case $* in
        *--build-tests*) \(build) ;;
        *--show-bin-path*) pwd ;;
        *) echo '✔ Test run with 1 test in 1 suite passed after 0.001 seconds.' ;;
      esac
      """)

    let script = """
      chmod +x bin/* && mkdir -p .build && ln -s "$0/Tools" Tools &&
        PATH="$PWD/bin:$PATH" HAPLAN_LINT=1 HAPLAN_STRICT=1 HAPLAN_SLICE=1/11 Tools/test-all
      """
    return try Haplan.shell(script, [Haplan.root.path], cwd: directory.url)
  }

  @Test(arguments: [true, false], [true, false])
  func `the tests run only if the linters and the build pass`(lintPasses: Bool, buildPasses: Bool)
    throws
  {
    let result = try runAllTests(lint: "\(lintPasses)", build: "\(buildPasses)")

    let bothPass = lintPasses && buildPasses
    #expect((result.status == 0) == bothPass, "\(result.stderr)")
    #expect(result.stderr.contains("running the tests") == bothPass)
  }

  @Test(arguments: [
    ("$PWD/A.swift:3:5: warning: variable x was never used", true),
    ("macro expansion #require:1:22: warning: the value is never nil", true),
    ("[1/9] Compiling Rules Warning.swift", false),
  ])
  func `a compiler warning stops the run`(line: String, isWarning: Bool) throws {
    let result = try runAllTests(lint: "true", build: "echo \"\(line)\"")

    #expect((result.status != 0) == isWarning, "\(result.stderr)")
    #expect(result.stderr.contains("CI treats these compiler warnings as errors") == isWarning)
  }

  @Test func `a file with a warning is compiled again by the next build`() throws {
    let directory = try TemporaryDirectory(files: ["A.swift": "", "B.swift": ""])
    try directory.write("log", "\(directory.url.path)/A.swift:3:5: warning: unused\n")
    let script = """
      touch -t 200001010000 *.swift && touch -t 200101010000 built && . "$0"
      reject_warnings log missing.log || find . -name '*.swift' -newer built
      """
    let functions = Haplan.root.appending(path: "Tools/progress.sh").path

    #expect(try Haplan.shell(script, [functions], cwd: directory.url).stdout == "./A.swift\n")
  }

  /// Without a status function such as `cancelled()`, GitHub requires every job in `needs` to pass.
  @Test func `a release requires the Linux jobs to pass, but not the macOS job`() throws {
    let job = commands(in: try text(of: ".github/workflows/ci.yml")).drop { $0 != "publish:" }
    let condition = job.first { $0.hasPrefix("if: ") } ?? ""
    #expect(condition.contains("!cancelled()") && !condition.contains("macos"))
    for name in ["test", "complete", "verify"] {
      #expect(condition.contains("&& needs.\(name).result == 'success'"))
    }
  }
}
