import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Every command prints a time with the same digits, and never apart from its unit.
@Suite struct SameDigitsTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  private static func spec(timings: String, limit: String? = nil) -> String {
    let names = ["lease-duration", "renew-deadline", "retry-period"]
    let flags = zip(names, timings.split(separator: " ")).map { "leader-elect-\($0): \($1)" }
    let section = "{flags: {\(flags.joined(separator: ", "))}}"
    return """
      name: prod
      controlPlane:
        nodes: [{name: m1}, {name: m2}, {name: m3}]
        controllerManager: \(section)
        scheduler: \(section)
      etcd: stacked
      \(limit.map { "requirements: {controllerTakeover: \($0)}" } ?? "")

      """
  }

  /// A takeover takes the lease and 4.4 retry periods, unless an etcd election outlasts the first poll.
  @Test(arguments: [
    ("15s 10s 2s", "5s", "24"), ("15s 10s 2s", "5.5s", "23.8"), ("6s 4s 800ms", "5s", "9.7"),
  ])
  func `a takeover has the same digits everywhere`(timings: String, limit: String, digits: String)
    throws
  {
    try directory.write("old.yaml", Self.spec(timings: "60s 40s 2s"))
    try directory.write("new.yaml", Self.spec(timings: timings, limit: limit))

    let expectations = [
      "check new.yaml": "can take \(digits) s", "table new.yaml": "–\(digits) s for the controller",
      "table -v new.yaml": "up to \(digits) s",
      "what-if --fail m1 -o markdown new.yaml": "–\(digits) s",
      "diff old.yaml new.yaml -o markdown": "| 69 s | \(digits) s |",
    ]
    for (command, text) in expectations {
      let output = try directory.haplan(command).stdout.replacing(/\s+/, with: " ")
      #expect(output.contains(text), "\(command): \(output)")
    }
  }

  @Test func `diff adds digits if a change would otherwise be invisible`() throws {
    try directory.write("old.yaml", Self.spec(timings: "15s 10s 1900ms"))
    try directory.write("new.yaml", Self.spec(timings: "15s 10s 2s"))

    let result = try directory.haplan("diff old.yaml new.yaml -o markdown")
    #expect(result.status == 1 && result.stdout.contains("| 23.36 s | 23.8 s |"), "\(result)")
  }

  @Test(arguments: [
    "plan --zones a,b,c --topology external --failover 10s -o text", "table -v -o text c.yaml",
    "what-if --fail m1 c.yaml", "check c.yaml", "table --members 3,5 -o text",
  ])
  func `no line ends between a number and its unit`(command: String) throws {
    try directory.write("c.yaml", Self.spec(timings: "15s 10s 2s", limit: "10s"))
    for width in stride(from: 60, through: 100, by: 4) {
      let words = command.split(separator: " ").map(String.init)
      let result = try Haplan.run(words, env: ["COLUMNS": "\(width)"], cwd: directory.url)
      let output = result.stdout + result.stderr
      #expect(output.contains(/\d s\b/), "\(output)")
      #expect(!output.contains(/\d\n *(s|ms|minutes)\b|"\d+\n/), "\(output)")
    }
  }

  @Test(arguments: ["table c.yaml", "report c.yaml", "table --members 3", "plan --zones 3 -o text"])
  func `an availability in place of a failure rate gets a notice`(command: String) throws {
    try directory.write("c.yaml", Self.spec(timings: "15s 10s 2s"))
    let mistaken = try directory.haplan("\(command) --assume node=0.995")
    #expect(mistaken.stderr.ranges(of: "node=0.005").count == 1, "\(mistaken)")
    #expect(mistaken.stdout.contains("365 days") && !mistaken.stdout.contains("370 days"))

    #expect(try !directory.haplan("\(command) --assume node=0.5").stderr.contains("fraction"))
  }
}
