import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The parallel test processes of `bin/test --all` and `bin/release`.
@Suite struct ShardTests {
  /// Runs the shards `a` and `b` with a stand-in for `swift`. Both passed in an earlier run.
  private func runShards(swift: String, beforeWaiting: String = "") throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    for shard in ["a", "b"] {
      try directory.write("\(shard).log", "◇ Test run started.\n")
      try directory.write("\(shard).passed", "")
    }
    try directory.write(
      "run",
      """
      set -euo pipefail
      . "$1/Tools/progress.sh"
      . "$1/Tools/shards.sh"
      swift() {
      \(swift)
      }
      scratch=. options=(-c release)
      start_shard a --filter a
      start_shard b --filter b
      \(beforeWaiting)
      wait_for_shards
      """)

    return try Haplan.shell("bash run \"$0\"", [Haplan.root.path], cwd: directory.url)
  }

  @Test func `only one shard opens the build database at a time`() throws {
    let result = try runShards(
      swift: """
        mkdir lock || return 1
        sleep 0.5
        rmdir lock
        echo '◇ Test run started.'
        echo '✔ Test run with 1 test in 1 suite passed after 0.001 seconds.'
        """)

    #expect(result.status == 0, "\(result.stdout)")
  }

  @Test func `a shard that never starts fails the run without blocking the next one`() throws {
    let result = try runShards(swift: "return 1")

    #expect(result.status == 1)
    #expect(result.stdout.contains("the test run did not finish; see ./a.log"))
    #expect(result.stdout.contains("the test run did not finish; see ./b.log"))
  }

  /// A plain `wait` makes bash discard the exit statuses, as the reuse of a process ID does.
  @Test(arguments: ["none", "a", "b"])
  func `a shard's result counts after bash has discarded its exit status`(failing: String) throws {
    let result = try runShards(
      swift: """
        echo 'Test run with 1 test'
        [[ $* != *'--filter \(failing)' ]]
        """,
      beforeWaiting: "wait")

    #expect(result.status == (failing == "none" ? 0 : 1), "\(result.stderr)")
  }
}
