import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// An error in a paste leads to the next command.
@Suite struct KnownErrorTests {
  private static let nodes =
    "$ kubectl get nodes\n" + ManagingToolLawTests.readyNodes("v1.33.1+k3s1")
  private static let unavailable =
    "$ kubectl get pods\nError from server (ServiceUnavailable): try again\n"

  private func words(_ command: String, _ paste: String) throws -> String {
    try ManagingToolLawTests.run([command, "paste.txt"], ["paste.txt": paste]).words
  }

  @Test(arguments: [
    (unavailable, "the API server cannot serve", "--ssh"),
    (
      "$ journalctl -n 1\nk3s[7]: join failed: etcdserver: unhealthy cluster\n",
      "etcd's members cannot change", "member list"
    ),
    (
      "$ journalctl -n 1\nk3s[7]: leaderelection lost\n", "a component has lost its lease",
      "explain timings"
    ),
    (
      "$ kubectl get pods\nUnable to connect to the server: tls: failed to verify certificate: "
        + "x509: certificate is valid for 10.3.0.1, not 10.3.0.9\n",
      "the server's certificate lacks the address", "tls-san"
    ),
    (
      "$ kubectl get pods\nUnable to connect to the server: net/http: TLS handshake timeout\n",
      "the endpoint accepted the connection", "--ssh"
    ),
    (
      "$ kubectl get pods\nUnable to connect to the server: EOF\n",
      "the endpoint accepted the connection", "--ssh"
    ),
  ])
  func `the meaning leads the answer`(error: String, meaning: String, next: String) throws {
    for command in ["check", "status"] {
      let text = try words(command, Self.nodes + error)
      #expect(
        text.contains("paste: \(meaning)") && text.contains(next)
          && !text.contains("everything is up"), "\(text)")
    }
    let drain = try ManagingToolLawTests.run(
      ["can-drain", "n1", "paste.txt"], ["paste.txt": Self.nodes + error])
    #expect(!drain.words.hasPrefix("yes"), "\(drain.words)")
    #expect(try words("improve", Self.nodes + error).contains(/First (run `|check etcd)/))
    let alone = try words("check", error)
    #expect(
      alone.contains("this error means that \(meaning)") && !alone.contains("start from these"))
  }

  @Test(arguments: [
    "error: You must be logged in to the server (Unauthorized)",
    "Error from server (InternalError): failed calling webhook \"a.example\": Post \"https://a.b.svc\": EOF",
    "Error response from daemon: Get \"https://registry.example/v2/\": net/http: TLS handshake timeout",
    "Error from server: Get \"https://10.3.0.7:10250/logs\": x509: certificate is valid for n7, not 10.3.0.7",
    "Get \"https://10.3.0.9:6443/api\": net/http: request canceled",
    "$ kubectl get nodes\nE0102 10:00:00.1 memcache.go:265] couldn't get the list: tls: bad certificate",
    "{\"level\":\"warn\",\"msg\":\"prober detected unhealthy status\",\"error\":\"no route\"}",
  ])
  func `an unknown error says what to collect`(error: String) throws {
    let result = try Haplan.run(["status", "-"], text: error + "\n", env: ["COLUMNS": "400"])
    #expect(
      result.status == 2 && result.stderr.contains("`kubectl get nodes -o wide`"), "\(result)")
    #expect(
      !result.stderr.contains("quote the value") && !result.stderr.contains("start from these"))
  }

  @Test func `YAML that mentions a failure still gets its syntax error`() throws {
    let text = "name: shop\nnotes: the cluster cannot lose a zone\nzones: a: b\n"
    #expect(try Haplan.run(["status", "-"], text: text).stderr.contains("quote the value"))
  }

  @Test(arguments: [[], ["--ssh", "n1"]])
  func `an API that does not answer leads the status, which never recommends itself`(
    options: [String]
  ) throws {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", MigrationCase.stacked([(1, "a"), (2, "b"), (3, "c")]))
    try directory.write(
      "bin/kubectl",
      "#!/bin/sh\necho 'Unable to connect to the server: net/http: TLS handshake timeout' >&2; exit 1\n"
    )
    try directory.write("bin/ssh", "#!/bin/sh\nexit 255\n")
    let result = try Haplan.shell(
      "chmod +x bin/*; PATH=$PWD/bin:$PATH COLUMNS=400 \"$@\"",
      ["sh", Haplan.binary.path, "status", "--merge", "cluster.yaml", "live:"] + options,
      cwd: directory.url)
    #expect(
      result.stdout.split(separator: "\n").first?.contains("no API server answered") == true,
      "\(result)")
    #expect(
      (result.stdout + result.stderr).contains("status --ssh") == options.isEmpty, "\(result)")
  }

  @Test(arguments: [
    "", unavailable, "$ kubectl get pods\nError from server: etcdserver: no leader\n",
  ])
  func `a Talos user is asked only for talosctl`(error: String) throws {
    let nodes =
      "NAME   STATUS   ROLES           AGE   VERSION   INTERNAL-IP   OS-IMAGE\n"
      + ManagingToolLawTests.rows(
        "n§     Ready    control-plane   9d    v1.33.1   10.3.0.§      Talos (v1.9.5)")
    let text = try words("status", nodes + error)
    #expect(!text.contains("etcdctl") && !text.contains("--ssh"), "\(text)")
    #expect(error.contains("no leader") || text.contains(/talosctl -n \S+ etcd status/), "\(text)")
  }

  @Test(arguments: ["README.md", "docs/outage.txt"])
  func `a scan does not take an error from documentation`(path: String) throws {
    let text = try ManagingToolLawTests.run(
      ["check", "."], [path: "```\n\(Self.nodes)\(Self.unavailable)```\n"]
    ).words
    #expect(!text.contains("cannot serve"), "\(text)")
  }

  @Test(arguments: [
    unavailable + nodes, nodes + "$ journalctl | grep 'leaderelection lost'\n",
    nodes
      + "$ kubectl top nodes\nError from server (ServiceUnavailable): get nodes.metrics.k8s.io\n",
  ])
  func `an error that is over, or about something else, is no finding`(paste: String) throws {
    #expect(try words("check", paste).contains("passed: no findings"))
  }
}
