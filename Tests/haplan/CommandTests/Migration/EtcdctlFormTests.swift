import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The runbook's shell functions, tested on the output of etcdctl 3.4 to 3.7.
@Suite struct EtcdctlFormTests {
  /// The simple output format of `endpoint status`. `%` is a placeholder for the leader column.
  static let forms = [
    "3.4": "https://10.7.0.N:2379, aN, 3.4.23, 20 kB, %, false, 2, 11, 11, ",
    "3.7": "https://10.7.0.N:2379, aN, 3.7.1, 3.6.0, 37 kB, 25 kB, 34%, 2.1 GB, %, false, 2, 11, "
      + "11, , , false",
  ]

  /// Runs `script` with an etcdctl stub that prints `status` for `endpoint status`.
  private func play(_ status: String, _ script: String) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    try directory.write("from.yaml", MigrationCase.members([1, 2, 3]))
    try directory.write("to.yaml", MigrationCase.members([1, 2]))
    let report = try Haplan.run(
      ["migrate", "from.yaml", "to.yaml", "-o", "json"], cwd: directory.url
    ).json()
    let environment = try #require(report["environment"] as? [String])
    #expect(!environment.joined().contains("ETCDCTL_API"))
    try directory.write("status", status)
    try directory.write(
      "members",
      (1...3).map {
        "a\($0), started, e\($0), https://10.7.0.\($0):2380, https://10.7.0.\($0):2379, false\n"
      }.joined())
    let stage = """
      sleep() { :; }
      etcdctl() { case "$1" in member) cat members ;; *) cat status ;; esac; }

      """
    try directory.write(
      "play.sh", environment.joined(separator: "\n") + "\n" + stage + script + "\n")
    return try Haplan.shell("exec bash play.sh", ["sh"], cwd: directory.url)
  }

  private func status(_ form: String, leader: Int?) -> String {
    (1...3).map { number in
      form.replacing("34%", with: "34 percent").replacing("%", with: "\(number == leader)")
        .replacing("N", with: "\(number)") + "\n"
    }.joined()
  }

  @Test(arguments: forms.keys.sorted())
  func `the leader is found in the output of every version`(_ version: String) throws {
    let form = try #require(Self.forms[version])
    let result = try play(
      status(form, leader: 2),
      "leader_id; leads https://10.7.0.2:2380; leads https://10.7.0.3:2380; member_id e3")
    #expect(result.stdout == "a2\nyes\nno\na3\n", "\(result.stderr)")
  }

  /// A step that moves the leader must not pass if the leader is unknown.
  @Test(arguments: ["", "| HTTPS | ID |\n", forms["3.7"] ?? ""])
  func `output without a leader gives no answer`(_ form: String) throws {
    let check = "[ \"$(leads https://10.7.0.3:2380)\" = no ] && echo moved"
    let result = try play(status(form, leader: nil), "leader_id || echo unknown; \(check)")
    #expect(result.stdout == "unknown\n" && result.status != 0, "\(result.stdout)")
    #expect(result.stderr.contains("no leader found"))
  }

  @Test func `the runbook uses the commands that are tested here`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("from.yaml", MigrationCase.members([1, 2, 3]))
    try directory.write("to.yaml", MigrationCase.members([1, 2]))
    let page = try Haplan.run(["migrate", "from.yaml", "to.yaml"], cwd: directory.url).stdout
    #expect(page.contains("[ \"$(leads https://10.7.0.3:2380)\" = no ] && echo moved"))
    #expect(page.contains("etcdctl snapshot status \"$SNAPSHOT\" -w json | grep totalKey"))
  }
}
