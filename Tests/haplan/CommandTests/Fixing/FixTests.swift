import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// End-to-end tests of `check --fix` and `--diff`.
@Suite struct FixTests {
  /// A spec whose lease duration equals its renew deadline, amid text that must not change.
  static let faulty = Specs.spec(
    named: "prod", "controlPlane:", "  count: 3", "  controllerManager:",
    "    flags: {leader-elect-lease-duration: '10s', leader-elect-renew-deadline: 10s} # keep",
    "etcd: stacked")
  static let onceStarted = faulty.replacingOccurrences(of: "'10s'", with: "'15s'")

  @Test func `--fix applies fixes and then checks the result`() throws {
    let directory = try TemporaryDirectory()
    let file = try directory.write("c.yaml", Self.faulty)
    #expect(try Haplan.run(["check", file.path]).status == 1)
    let result = try Haplan.run(["check", "--fix", "c.yaml"], cwd: directory.url)
    #expect(result.status == 0)
    #expect(
      result.stderr == """
        Changed c.yaml:
          8  raised --leader-elect-lease-duration to 15s for kube-controller-manager


        """)
    #expect(result.stdout.hasSuffix("no findings in 1 file\n"))
    #expect(try directory.read("c.yaml") == Self.onceStarted)
    #expect(try names(in: directory) == ["c.yaml"])
  }

  @Test func `the remaining findings determine the exit status`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "c.yaml", Self.faulty.replacingOccurrences(of: "count: 3", with: "count: 2"))
    let result = try Haplan.run(["check", "-o", "json", "--fix", "."], cwd: directory.url)
    #expect(result.status == 1)
    #expect(try result.findings().map { $0["rule"] as? String } == ["etcd-two-members"])
  }

  /// Two of the fixes together give the unchecked server a plain HTTP health check, which another corrects.
  @Test func `one run leaves no error that its fixes cause together`() throws {
    let directory = try TemporaryDirectory()
    func text(_ lines: String) -> String {
      "defaults\n  mode tcp\n  timeout connect 5s\n  timeout client 5m\n  timeout server 15m\n"
        + "listen api\n  bind *:6443\n" + lines
    }
    try directory.write(
      "haproxy.cfg",
      text(
        "  server a 10.0.0.1:6443 check\n  server b 10.0.0.2:6443\n"
          + "  server c 10.0.0.3:6443 check\n"))
    let arguments = ["check", "--profile", "prod", "--fix", "--unsafe-fixes", "haproxy.cfg"]
    let result = try Haplan.run(arguments, cwd: directory.url)
    #expect(
      result.stderr.matches(of: /\n +\d+  (.*)/).map(\.1) == [
        "probed /readyz over HTTPS",
        "added `on-marked-down shutdown-sessions` to every `server` line",
        "added `check` to every `server` line", "probed over HTTPS",
      ])
    let tls = "check check-ssl verify none on-marked-down shutdown-sessions"
    #expect(
      try directory.read("haproxy.cfg")
        == text(
          "  option httpchk GET /readyz\n  http-check expect status 200\n"
            + "  server a 10.0.0.1:6443 \(tls)\n  server b 10.0.0.2:6443 \(tls)\n"
            + "  server c 10.0.0.3:6443 \(tls)\n"))
    let again = try Haplan.run(arguments, cwd: directory.url)
    #expect(again.stderr == "haplan: no file was changed\n")
  }

  @Test func `git applies the diff`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("a b/c.yaml", Self.faulty)
    let script = """
      set -e; git init -q .; git add .
      cd 'a b'; if "$0" check --diff c.yaml >../patch; then exit 9; fi
      git apply ../patch; git apply --check -R ../patch
      """
    let result = try Haplan.shell(script, [Haplan.binary.path], cwd: directory.url)
    #expect(result.status == 0, "\(result.stderr)")
    #expect(try directory.read("a b/c.yaml") == Self.onceStarted)
  }

  @Test func `a diff preserves the file's lines exactly`() throws {
    let directory = try TemporaryDirectory()
    let text = String(Self.faulty.dropLast()).replacingOccurrences(of: "\n", with: "\r\n")
    try directory.write("c.yaml", text)
    let result = try Haplan.run(["check", "--diff", "c.yaml"], cwd: directory.url)
    #expect(result.status == 1)
    #expect(
      result.stdout.unicodeScalars.split(separator: "\n", omittingEmptySubsequences: false)
        .map(String.init) == [
          "diff --git a/c.yaml b/c.yaml", "--- a/c.yaml", "+++ b/c.yaml", "@@ -5,5 +5,5 @@",
          "   controlPlane:\r", "     count: 3\r", "     controllerManager:\r",
          "-      flags: {leader-elect-lease-duration: '10s', leader-elect-renew-deadline: 10s} # keep\r",
          "+      flags: {leader-elect-lease-duration: '15s', leader-elect-renew-deadline: 10s} # keep\r",
          "   etcd: stacked", "\\ No newline at end of file", "",
        ])
    #expect(try directory.read("c.yaml") == text)
    try directory.write("c.yaml", Self.onceStarted)
    let again = try Haplan.run(["check", "--diff", "c.yaml"], cwd: directory.url)
    #expect(again.status == 0)
    #expect(again.stdout.isEmpty)
  }

  @Test func `standard input is fixed to standard output`() throws {
    let result = try Haplan.run(["check", "--fix", "-"], text: Self.faulty)
    #expect(result.status == 0)
    #expect(result.stdout == Self.onceStarted)
    #expect(result.stderr.contains("no findings in 1 file"))
    let broken = try Haplan.run(["check", "--fix", "-"], text: "kind: Cluster\n  x: [\n")
    #expect(broken.status == 2)
    #expect(broken.stdout == "kind: Cluster\n  x: [\n")
  }

  @Test func `fixes that change valid timings require --unsafe-fixes`() throws {
    let directory = try TemporaryDirectory()
    let text = Self.faulty.replacingOccurrences(
      of: "'10s'", with: "14s, leader-elect-retry-period: 9s"
    ).replacingOccurrences(of: "deadline: 10s", with: "deadline: 12s")
    try directory.write("c.yaml", text)
    let safe = try Haplan.run(["check", "--fix", "c.yaml"], cwd: directory.url)
    #expect(safe.stdout.contains("\n  haplan check --fix --unsafe-fixes c.yaml\n"))
    #expect(try directory.read("c.yaml") == text)
    let unsafe = try Haplan.run(["check", "--fix", "--unsafe-fixes", "c.yaml"], cwd: directory.url)
    #expect(unsafe.stderr.contains("Changed c.yaml:\n  8  "))
    #expect(try directory.read("c.yaml") != text)
    #expect(try Haplan.run(["check", "--unsafe-fixes", "c.yaml"], cwd: directory.url).status == 2)
  }

  @Test func `a fix that causes an error is reverted and the others are kept`() throws {
    let directory = try TemporaryDirectory()
    // With its name corrected, the flag would have an invalid value, which has no fix.
    let text = Specs.spec(
      named: "prod", "controlPlane:", "  count: 3", "  controllerManager:",
      "    flags: {bind-adress: nowhere}",
      "  scheduler:", "    flags: {leader-elect: false}", "etcd: stacked")
    try directory.write("c.yaml", text)
    let result = try Haplan.run(["check", "--fix", "c.yaml"], cwd: directory.url)
    #expect(result.status == 1)
    #expect(result.stderr.contains("the fix would cause error[flag-value-invalid]"))
    #expect(
      try directory.read("c.yaml")
        == text.replacingOccurrences(of: "elect: false", with: "elect: true"))
  }

  @Test func `files in a static pod directory are not edited`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("pod-manifests/c.yaml", Self.faulty)
    let result = try Haplan.run(["check", "--fix", "pod-manifests"], cwd: directory.url)
    #expect(result.status == 2)
    #expect(result.stderr.contains("use --diff instead"))
    #expect(try directory.read("pod-manifests/c.yaml") == Self.faulty)
    #expect(
      try Haplan.run(["check", "--diff", "pod-manifests"], cwd: directory.url).stdout.contains(
        "'15s'")
    )
  }

  @Test func `a fix preserves symlinks, mode and owner`() throws {
    let directory = try TemporaryDirectory()
    let file = try directory.write("real.yaml", Self.faulty)
    let isRoot = getuid() == 0
    let owner = isRoot ? "chown 1234:4321 real.yaml; " : ""
    let script =
      "\(owner)chmod 640 real.yaml; ln -s real.yaml link.yaml; \"$0\" check --fix link.yaml"
    #expect(try Haplan.shell(script, [Haplan.binary.path], cwd: directory.url).status == 0)
    #expect(try directory.read("real.yaml") == Self.onceStarted)
    let attributes = try FileManager.default.attributesOfItem(atPath: file.path)
    #expect(attributes[.posixPermissions] as? Int == 0o640)
    if isRoot { #expect(attributes[.ownerAccountID] as? Int == 1234) }
    #expect(
      try FileManager.default.destinationOfSymbolicLink(atPath: directory.file("link.yaml").path)
        == "real.yaml")
  }

  @Test func `a read-only file is reported`() throws {
    let directory = try TemporaryDirectory()
    let file = try directory.write("c.yaml", Self.faulty)
    try FileManager.default.setAttributes([.posixPermissions: 0o444], ofItemAtPath: file.path)
    let result = try Haplan.run(["check", "--fix", "c.yaml"], cwd: directory.url)
    #expect(result.status == 2)
    #expect(result.stderr.contains("the file is read-only"))
    #expect(try directory.read("c.yaml") == Self.faulty)
  }

  @Test func `output can go to a special file`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Self.onceStarted)
    let script = "mkfifo p; cat p >got & \"$0\" check --output-file p c.yaml; wait; test -p p"
    #expect(try Haplan.shell(script, [Haplan.binary.path], cwd: directory.url).status == 0)
    #expect(try directory.read("got").contains("no findings"))
  }

  private func names(in directory: TemporaryDirectory) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: directory.url.path).sorted()
  }
  /// No component starts from a dump, so editing it would fix nothing.
  @Test func `a dump of a running cluster is not edited`() throws {
    let directory = try TemporaryDirectory()
    let text = """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler-m1, namespace: kube-system}
      spec:
        nodeName: m1
        containers:
        - name: kube-scheduler
          image: registry.k8s.io/kube-scheduler:v1.33.4
          command: [kube-scheduler, --leader-elect-lease-duration=10s]

      """
    try directory.write("pod.yaml", text)
    let result = try Haplan.run(["check", "--fix", "pod.yaml"], cwd: directory.url)
    #expect(result.stderr.contains("this file is a dump of a running cluster"), "\(result)")
    #expect(try directory.read("pod.yaml") == text)
  }
}
