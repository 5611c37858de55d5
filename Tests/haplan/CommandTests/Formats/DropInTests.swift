import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// RKE2 and k3s config drop-ins are merged as those distributions merge them.
@Suite struct DropInTests {
  private func directory(_ dropIns: [(String, String)]) throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory()
    try directory.write(
      "rke2/config.yaml",
      """
      cni: canal
      kube-scheduler-arg:
      - leader-elect-renew-deadline=12s

      """)
    for (name, text) in dropIns { try directory.write("rke2/config.yaml.d/\(name)", text) }
    return directory
  }

  private func errors(_ directory: TemporaryDirectory) throws -> [String] {
    let result = try Haplan.run(["check", "-o", "json", "rke2"], cwd: directory.url)
    #expect(try result.problems().isEmpty)
    return try result.findings().filter { $0["severity"] as? String == "error" }
      .compactMap { $0["rule"] as? String }
  }

  @Test func `a drop-in adds to the main config`() throws {
    let directory = try directory([
      ("50-lease.yaml", "kube-scheduler-arg+:\n- leader-elect-lease-duration=12s\n")
    ])
    #expect(try errors(directory) == ["leader-elect-lease-not-greater-than-renew"])
  }

  @Test func `a later drop-in overrides earlier values`() throws {
    let directory = try directory([
      ("50-lease.yaml", "kube-scheduler-arg+:\n- leader-elect-lease-duration=12s\n"),
      ("60-other.yaml", "kube-scheduler-arg:\n- v=2\n"),
    ])
    #expect(try errors(directory).isEmpty)
  }

  @Test func `a machine with drop-ins is one machine`() throws {
    let directory = try directory([("50-names.yaml", "tls-san+:\n- k8s.test\n")])
    let result = try Haplan.run(["check", "rke2"], cwd: directory.url)
    #expect(result.stdout.contains("found only 1 control-plane node"), "\(result.stdout)")
  }

  @Test func `a fix edits the file that sets the value`() throws {
    let directory = try directory([
      ("50-lease.yaml", "kube-scheduler-arg+:\n- leader-elect-lease-duration=12s\n")
    ])
    _ = try Haplan.run(["check", "--fix", "rke2"], cwd: directory.url)
    let text = try directory.read("rke2/config.yaml.d/50-lease.yaml")
    #expect(text == "kube-scheduler-arg+:\n- leader-elect-lease-duration=20s\n")
  }
}
