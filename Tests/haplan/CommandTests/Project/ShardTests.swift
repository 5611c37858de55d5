import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The parallel test processes of `bin/test --slice`, `bin/test --all` and `bin/release`.
@Suite struct ShardTests {
  /// Runs the shards `a` and `b` with a stand-in for `swift`. Both passed in an earlier run.
  private func runShards(swift: String, beforeWaiting: String = "") throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    for shard in ["a", "b"] {
      try directory.write("\(shard).log", "◇ Test run started.\n")
      try directory.write("\(shard).passed", "")
    }
    try directory.write("bin/swift", "#!/usr/bin/env bash\n\(swift)\n")
    try directory.write(
      "run",
      """
      set -euo pipefail
      ln -s "$1/Tools" Tools
      chmod +x bin/swift
      PATH="$PWD/bin:$PATH"
      . Tools/progress.sh
      . Tools/shards.sh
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
        mkdir lock || exit 1
        sleep 0.5
        rmdir lock
        echo '◇ Test run started.'
        echo '✔ Test run with 1 test in 1 suite passed after 0.001 seconds.'
        """)

    #expect(result.status == 0, "\(result.stdout)")
  }

  @Test func `a shard that never starts fails the run without blocking the next one`() throws {
    let result = try runShards(swift: "exit 1")

    #expect(result.status == 1)
    #expect(result.stdout.contains("the test run did not finish; see ./a.log"))
    #expect(result.stdout.contains("the test run did not finish; see ./b.log"))
  }

  @Test(.requiresLinux(for: "/proc"))
  func `a shard records the CPU time of each suite, but not of nested ones`() throws {
    let result = try runShards(
      swift: """
        echo 'Test run with 1 test'
        [[ $* == *'--filter a '* ]] || exit 0
        exec >"${@: -3:1}"
        event() { echo "{\\"payload\\": {\\"kind\\": \\"test$1\\", \\"testID\\": \\"$2\\"}}"; }
        event Started M.Busy
        event Started M.Busy/Inner
        # The time is read from the running process, so keep a program busy until it has been written.
        sh -c 'until grep -q Busy a.cpu; do :; done' &
        event Ended M.Busy/Inner
        while kill -0 $! 2>/dev/null; do sleep 0.2; event Ended M.Busy; done
        """,
      beforeWaiting: "wait; cat a.cpu")

    #expect(result.stdout.contains(/\d\.\d s  M\.Busy\n$/), "\(result.stdout)")
    #expect(!result.stdout.contains("Inner"))
  }

  /// A plain `wait` makes bash discard the exit statuses, as the reuse of a process ID does.
  @Test(arguments: ["none", "a", "b"])
  func `a shard's result counts after bash has discarded its exit status`(failing: String) throws {
    let result = try runShards(
      swift: """
        echo 'Test run with 1 test'
        [[ $* != *'--filter \(failing) '* ]]
        """,
      beforeWaiting: "wait")

    #expect(result.status == (failing == "none" ? 0 : 1), "\(result.stderr)")
  }
}
