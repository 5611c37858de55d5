import Foundation
import PipelineTestSupport
import Reports
import Testing

/// `--add-ignore` adds a comment, and changes no data.
@Suite struct IgnoreCommentTests {
  private static let flag = "--leader-elect-renew-deadline=30s"
  private static let comment = "# haplan: ignore[leader-elect-lease-not-greater-than-renew] known"

  /// Returns the file after `--add-ignore`, which must have suppressed every finding.
  private func accepted(_ path: String, _ text: String) throws -> String {
    let runner = CommandRunner(repository: try TestRepository([(path, text)]))
    runner.accept(reason: "known")
    #expect(runner.check.findings.isEmpty)
    return try String(contentsOfFile: "\(runner.repository.path)/\(path)", encoding: .utf8)
  }

  @Test(arguments: [
    ">-\n      kube-scheduler\n      \(flag)\n      --v=2",
    "|\n      set -e\n      kube-scheduler \(flag)",
    "\"kube-scheduler\n      \(flag)\"", "kube-scheduler\n      \(flag)",
  ])
  func `the comment goes above a YAML string of several lines`(scalar: String) throws {
    let start = """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler}
      spec:
        containers:
        - name: kube-scheduler
          command: [sh, -c]
          args:

      """
    let item = "    - \(scalar)\n"
    #expect(try accepted("pod.yaml", start + item) == start + "    \(Self.comment)\n" + item)
  }

  @Test func `the comment goes above a shell string of several lines`() throws {
    let rest = "OPTIONS=\"--v=2\n  \(Self.flag)\"\nkube-scheduler $OPTIONS\n"
    #expect(try accepted("run.sh", "#!/bin/sh\n" + rest) == "#!/bin/sh\n\(Self.comment)\n" + rest)
  }

  @Test func `the comment above an unterminated last line ends in CRLF`() throws {
    let start = "etcd: stacked\r\ncontrolPlane:\r\n  count: 3\r\n"
    let last = "  scheduler: {flags: {leader-elect-renew-deadline: 30s}}"
    #expect(try accepted("cluster.yaml", start + last) == start + "  \(Self.comment)\r\n" + last)
  }
}
