import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Baselines, which record existing findings so that only new ones are reported.
@Suite struct BaselineTests {
  @Test func `baselined findings are hidden and new ones are reported`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.twoMembers)
    let written = try Haplan.run(["check", "--write-baseline", "b.json", "."], cwd: directory.url)
    #expect(written.status == 0)
    #expect(written.stderr == "haplan: wrote 1 finding to the baseline b.json\n")
    try directory.write("c.yaml", "# one line more\n" + Specs.twoMembers)
    #expect(try Haplan.run(["check", "--baseline", "b.json", "."], cwd: directory.url).status == 0)
    try directory.write("d.yaml", Specs.twoMembers.replacingOccurrences(of: "pair", with: "other"))
    let report = try Haplan.run(
      ["check", "-o", "json", "--baseline", "b.json", "."], cwd: directory.url)
    #expect(report.status == 1)
    #expect(try report.findings().map { $0["cluster"] as? String } == ["other"])
  }

  /// Each fixture was written by the commit that it is named after, with the wording of that time.
  @Test(arguments: ["78f6d2c", "18fc2673"])
  func `a baseline from an earlier release still matches`(_ commit: String) throws {
    let directory = try TemporaryDirectory()
    let copy = directory.file("baselines")
    try FileManager.default.copyItem(
      at: Haplan.root.appending(path: "Tests/haplan/CommandTests/Fixtures/baselines"), to: copy)
    let inputs = try FileManager.default.contentsOfDirectory(atPath: copy.path + "/input")
    let result = try Haplan.run(
      ["check", "--profile", "prod", "--baseline", "\(commit).json"] + inputs.map { "input/\($0)" },
      cwd: copy)
    let entries = try directory.read("baselines/\(commit).json").ranges(of: "fingerprint").count
    #expect(entries > 15)
    #expect(result.stdout.contains(", \(entries) suppressed"), "\(result.stderr)")
  }

  /// The baseline is from version 0.1.0, and the message has been reworded since.
  @Test func `a baseline entry still matches a reworded finding`() throws {
    let directory = try TemporaryDirectory()
    let text = """
      frontend api
        bind :6443
        default_backend masters
      backend masters
        mode tcp
        option tcp-check
        default-server inter 20s fall 3
        server m1 10.3.0.1:6443 check
        server m2 10.3.0.2:6443 check

      """
    try directory.write("haproxy.cfg", text)
    try directory.write(
      "b.json",
      """
      {"formatVersion": "1", "accepted": [{"rule": "lb-detection-time", "path": "haproxy.cfg",
        "message": "haproxy needs 1m to see that an API server is gone, and the node monitor's grace period is 50s: nodes turn NotReady before it does",
        "fingerprint": "7b507935934188a31c5f8828d768100d", "owner": "team-x"}]}
      """)
    let check = [
      "check", "--select", "lb-detection-time", "--profile", "prod", "--fail-on", "warning",
    ]
    let accepted = try Haplan.run(check + ["--baseline", "b.json", "."], cwd: directory.url)
    #expect(accepted.status == 0 && !accepted.stderr.contains("no longer match"))
    _ = try Haplan.run(check + ["--write-baseline", "b.json", "."], cwd: directory.url)
    #expect(try directory.read("b.json").contains("team-x"))
    // A changed source line is a different finding.
    try directory.write("haproxy.cfg", text.replacing("inter 20s", with: "inter 25s"))
    #expect(try Haplan.run(check + ["--baseline", "b.json", "."], cwd: directory.url).status == 1)
  }

  @Test func `owners and expiry dates are kept, and expired entries stop matching`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.twoMembers)
    _ = try Haplan.run(["check", "--write-baseline", "b.json", "."], cwd: directory.url)
    let text = try directory.read("b.json")
    func with(_ day: String) -> String {
      text.replacingOccurrences(of: "\"owner\": null", with: "\"owner\": \"team-x\"")
        .replacingOccurrences(of: "\"expires\": null", with: "\"expires\": \"\(day)\"")
    }
    try directory.write("b.json", with("2999-01-31"))
    _ = try Haplan.run(["check", "--write-baseline", "b.json", "."], cwd: directory.url)
    #expect(try directory.read("b.json") == with("2999-01-31"))
    #expect(try Haplan.run(["check", "--baseline", "b.json", "."], cwd: directory.url).status == 0)
    try directory.write("b.json", with("2020-01-31"))
    let result = try Haplan.run(["check", "--baseline", "b.json", "."], cwd: directory.url)
    #expect(result.status == 1)
    #expect(result.stderr.contains("expired on 2020-01-31, owner team-x"))
    try directory.write("b.json", with("2020-02-31"))
    #expect(try Haplan.run(["check", "--baseline", "b.json", "."], cwd: directory.url).status == 2)
  }

  @Test func `the entry for a fixed finding is reported as stale`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.twoMembers)
    _ = try Haplan.run(["check", "--write-baseline", "b.json", "."], cwd: directory.url)
    try directory.write("c.yaml", Specs.sound)
    let result = try Haplan.run(["check", "--baseline", "b.json", "c.yaml"], cwd: directory.url)
    #expect(result.status == 0)
    #expect(result.stderr.contains("1 baseline entry no longer matches"))
  }

  @Test func `an unreadable baseline aborts the run`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.sound)
    for text in ["{}", "{\"formatVersion\": \"1\", \"accepted\": [{\"rul\": 1}]}", "", "["] {
      try directory.write("b.json", text)
      let result = try Haplan.run(["check", "--baseline", "b.json", "c.yaml"], cwd: directory.url)
      #expect(result.status == 2, "\(text)")
      #expect(result.stderr.contains("b.json"), "\(text)")
    }
  }

  @Test func `statistics match the findings`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.twoMembers + "---\n" + Specs.twoMembers)
    try directory.write("d.yaml", FixTests.faulty)
    let result = try Haplan.run(["check", "--statistics", "."], cwd: directory.url)
    #expect(result.status == 1)
    #expect(
      result.stdout == """
        2  error[etcd-two-members]
        1  error[leader-elect-lease-not-greater-than-renew], 1 with a safe fix
        3 errors in 2 files

        """)
    #expect(try Haplan.run(["check", "--statistics", "-o", "sarif", "."]).status == 2)
  }
}
