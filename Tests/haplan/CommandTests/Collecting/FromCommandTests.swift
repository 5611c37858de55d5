import CommandTestSupport
import Foundation
import TestSupport
import Testing

@Suite struct FromCommandTests {
  private static let members = (1...3).map {
    "\($0)a, started, m\($0), https://10.0.0.\($0):2380, https://10.0.0.\($0):2379, false\n"
  }.joined()

  private func check(_ arguments: [String], in directory: TemporaryDirectory) throws
    -> Haplan.Result
  {
    try directory.write("members", Self.members)
    return try StandIns().run(["check", "--isolated"] + arguments, in: directory)
  }

  @Test func outputIsTheOnlyInputWithoutAPath() throws {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", "apiVersion: haplan/v1\nkind: Cluster\nspec: [")
    let result = try check(["--from-command", "cat members", "-v"], in: directory)
    #expect(result.status == 0, "\(result.stderr)")
    #expect(result.stderr.contains("from command:cat (etcdctl)\n"))
  }

  @Test(arguments: [
    ("cat members; echo broken >&2; exit 3", "exited with status 3: broken"),
    ("cat members; sleep 600", "timed out after 2 s"),
    ("cat /dev/zero", "printed more than"),
    ("cat /dev/zero >&2", "timed out after 2 s"),
    ("cat /dev/null; echo hello", "not a supported"),
  ])
  func aFailingCommandIsNamed(command: String, message: String) throws {
    let timeout = message.hasPrefix("timed out") ? "1s" : "10m"
    let result = try check(
      ["members", "--from-command", command, "--request-timeout", timeout], in: TemporaryDirectory()
    )
    let text = result.stdout + result.stderr
    #expect(result.status == 2)
    #expect(text.contains("command:cat") && text.contains(message), "\(text)")
  }

  @Test func argumentsAreNotShown() throws {
    let result = try check(
      ["--from-command", "PASSWORD=a/hunter2 false", "--from-command", "(false hunter2)"],
      in: TemporaryDirectory())
    let text = result.stdout + result.stderr
    #expect(text.contains("command:sh#2") && !text.contains("hunter2"), "\(text)")
  }

  /// etcdctl exits with 1 and names the member on standard error (etcdctl/ctlv3/command/ep_command.go).
  @Test func aDeadMemberIsAnAnswer() throws {
    let directory = try TemporaryDirectory()
    try directory.write("members", Self.members)
    let script = """
      echo 'https://10.0.0.1:2379, 1a, 3.5.21, 20 MB, true, false, 4, 900, 900, '
      echo 'https://10.0.0.2:2379, 2a, 3.5.21, 20 MB, false, false, 4, 900, 900, '
      echo 'Failed to get the status of endpoint https://10.0.0.3:2379 (context deadline exceeded)' >&2
      exit 1
      """
    let result = try StandIns().run(
      ["status", "--isolated", "--merge", "members", "--from-command", script], in: directory)
    #expect(result.status == 1, "\(result.stderr)")
    #expect(result.stdout.contains("m3 is not responding"), "\(result.stdout)")
  }

  @Test func fixLeavesOutputAlone() throws {
    let directory = try TemporaryDirectory()
    let config = """
      frontend api
        bind :6443
        mode tcp
        default_backend api
      backend api
        mode tcp
        option httpchk GET /healthz
        server m1 10.0.0.1:6443 check check-ssl verify none
        server m2 10.0.0.2:6443 check check-ssl verify none

      """
    try directory.write("haproxy.cfg", config)
    let result = try check(
      ["--fix", "--unsafe-fixes", "--from-command", "cat haproxy.cfg"], in: directory)
    #expect(result.stderr.contains("never modifies collected input"), "\(result.stderr)")
    #expect(try directory.read("haproxy.cfg") == config)
    #expect(try FileManager.default.contentsOfDirectory(atPath: directory.url.path).count == 2)
  }
}
