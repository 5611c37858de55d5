import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The share of each law's cases that CI runs.
@Suite struct SliceTests {
  @Test(arguments: [1, 2, 10, 11, 12, 100])
  func `every case is in a slice, and the slices are even`(caseCount: Int) throws {
    let cases = Array(0..<caseCount)
    let slices = try (1...11).map { try #require(Slice("\($0)/11")).select(from: cases) }

    #expect(Set(slices.joined()) == Set(cases))
    #expect(slices.joined().count == max(caseCount, 11))
    #expect(slices.allSatisfy { (max(1, caseCount / 11)...caseCount / 11 + 1).contains($0.count) })
  }

  @Test(arguments: ["0/11", "12/11", "1/0", "4", "a/11", ""])
  func `a slice must be one of its set`(text: String) { #expect(Slice(text) == nil) }

  /// Runs `bin/test` in a directory with the project's scripts. Its stand-in for `swift` writes the level
  /// and the arguments of each test run to the file `runs`.
  private func runTests(_ arguments: String, in directory: TemporaryDirectory) throws
    -> Haplan.Result
  {
    try directory.write("bin/install-needs", "#!/bin/sh\n")
    try directory.write("Tests/Engine/SomeTests/Some.swift", "")
    try directory.write(
      "bin/swift",
      """
      #!/bin/sh
      case $* in
        *--show-bin-path*) echo "$PWD/.build/products" ;;
        test*)
          echo "slow=$HAPLAN_SLOW_TESTS slice=$HAPLAN_SLICE long=$HAPLAN_LONG_TESTS optimized=$HAPLAN_OPTIMIZED_TESTS $*" >>runs
          echo '✔ Test run with 1 test in 1 suite passed after 0.001 seconds.' ;;
      esac
      """)

    let script = """
      cp -R "$0/Tools" . && cp "$0/bin/test" bin && chmod +x bin/* && : >runs &&
        PATH="$PWD/bin:$PATH" bin/test \(arguments)
      """
    return try Haplan.shell(script, [Haplan.root.path], cwd: directory.url)
  }

  /// Outside a Git repository, the default is the first slice.
  @Test(arguments: [
    ("", "slow= slice= long= optimized= "),
    ("--filter Some", "slow=1 slice=1/17 long= optimized= "),
    ("--slice", "slow=1 slice=1/17 long= optimized= "),
    ("--slice 7", "slow=1 slice=7/17 long= optimized= "),
    ("--slice --filter Some", "slow=1 slice=1/17 long= optimized= "),
    ("--filter Some --slice=17", "slow=1 slice=17/17 long= optimized= "),
    ("--all", "slow=1 slice= long= optimized=1 "),
    ("--all --filter Some", "slow=1 slice= long= optimized= "),
    ("--exhaustive", "slow=1 slice= long=1 optimized=1 "),
  ])
  func `the options select the level`(arguments: String, level: String) throws {
    let directory = try TemporaryDirectory()
    let result = try runTests(arguments, in: directory)
    let runs = try directory.read("runs").split(separator: "\n")

    #expect(result.status == 0, "\(result.stderr)")
    #expect(!runs.isEmpty && runs.allSatisfy { $0.hasPrefix(level) }, "\(runs)")
    #expect(runs.allSatisfy { $0.contains(" --filter Some") == arguments.contains("--filter") })
    #expect(result.stdout.contains("of each law\n") == level.contains("/17"), "\(result.stdout)")
  }

  @Test(arguments: ["0", "18", "four"])
  func `an unknown slice is refused`(number: String) throws {
    let result = try runTests("--slice \(number)", in: TemporaryDirectory())
    #expect(result.status == 2 && result.stderr.contains("from 1 to 17, not \(number)"))
  }

  @Test func `the files of a commit decide its slice, and the log names it`() throws {
    let directory = try TemporaryDirectory()
    func sliceOfNewCommit() throws -> String {
      try directory.commit()
      let script = Haplan.root.appending(path: "Tools/slice.sh").path
      return try Haplan.shell(#". "$0"; choose_slice"#, [script], cwd: directory.url).stderr
    }

    var logs: Set<String> = []
    for revision in 1...8 {
      try directory.write("file", "\(revision)")
      let log = try sliceOfNewCommit()
      #expect(log.contains(/run slice (\d+) of 17; to replay it, pass --slice \1 to bin\/test/))
      #expect(try sliceOfNewCommit() == log)
      logs.insert(log)
    }
    #expect(logs.count > 1)
  }
}
