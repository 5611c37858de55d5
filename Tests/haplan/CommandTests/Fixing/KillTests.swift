import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Killing haplan during `--fix` leaves each file either unchanged or completely fixed.
@Suite struct KillTests {
  static let files = 40
  static let rounds = ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] == "1" ? 100 : 8

  @Test(.slow) func `a killed run leaves no partial files`() throws {
    let directory = try TemporaryDirectory()
    func writeFaultyFiles() throws {
      for number in 0..<Self.files { try directory.write("c\(number).yaml", FixTests.faulty) }
    }

    try writeFaultyFiles()
    let fullRun = try ContinuousClock().measure {
      _ = try Haplan.run(["check", "-q", "--fix", "."], cwd: directory.url)
    }

    var outcomes: Set<Int> = []
    for round in 0..<Self.rounds {
      try writeFaultyFiles()
      // The delay grows from zero to the duration of a full run.
      let delay = fullRun / .seconds(1) * Double(round) / Double(Self.rounds - 1)
      let pause = round == 0 ? ":" : "sleep \(delay)"
      let script = "\"$0\" check -q --fix . >out 2>&1 & \(pause); kill -9 $! ; wait"
      _ = try Haplan.shell(script, [Haplan.binary.path], cwd: directory.url)
      var onceStarted = 0
      for number in 0..<Self.files {
        let text = try directory.read("c\(number).yaml")
        #expect(text == FixTests.faulty || text == FixTests.onceStarted)
        onceStarted += text == FixTests.onceStarted ? 1 : 0
      }
      outcomes.insert(onceStarted)
    }
    // The last run completes, and removes the temporary files of the killed runs.
    #expect(try Haplan.run(["check", "-q", "--fix", "."], cwd: directory.url).status == 0)
    let names = try FileManager.default.contentsOfDirectory(atPath: directory.url.path)
    #expect(names.filter { $0.hasPrefix(".") } == [])
    #expect(outcomes.contains(0))
  }
}
