import Foundation
import TestSupport
import Testing

/// A test never gets the output of a program that was killed.
@Suite struct ChildProcessTests {
  private func shell(_ script: String) -> ChildProcess { ChildProcess(["/bin/sh", "-c", script]) }

  private func causeOfDeath(_ process: ChildProcess) -> ChildProcess.Killed.Cause? {
    #expect(throws: ChildProcess.Killed.self) { try process.run() }?.cause
  }

  /// ssh exits with 255, and a shell with 127 if a program is missing.
  @Test(arguments: [0, 2, 127, 255] as [Int32])
  func `a program that exits by itself gives its status and output`(status: Int32) throws {
    var process = shell("cat; echo error >&2; exit \(status)")
    process.stdin = Data("input\n".utf8)
    let result = try process.run()

    #expect(result.status == status && result.output == "input\nerror\n")
  }

  @Test func `a signal is an error that names the command`() throws {
    let error = #expect(throws: ChildProcess.Killed.self) { try shell("kill -9 $$").run() }

    #expect(error?.description.hasPrefix("`/bin/sh -c kill -9 $$` was killed by signal 9") == true)
  }

  @Test(arguments: ["while :; do :; done", "sh -c 'while :; do :; done' | cat; exit 0"])
  func `a busy program is stopped, even if a script ignores its status`(script: String) {
    var process = shell(script)
    process.cpuLimitSeconds = 2

    #expect(causeOfDeath(process) == .cpuLimit(seconds: 2))
  }

  @Test func `a program that waits forever is stopped`() {
    var process = shell("sleep 3600")
    process.waitLimitSeconds = 1

    #expect(causeOfDeath(process) == .waitLimit(seconds: 1))
  }
}
