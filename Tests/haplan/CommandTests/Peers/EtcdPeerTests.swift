import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Compares haplan with real etcd. A config is an error or a problem exactly if etcd rejects it at
/// startup.
@Suite struct EtcdPeerTests {
  /// One member's config file and etcd's expected response, which reveals changes in etcd itself.
  struct Case: Sendable, CustomTestStringConvertible {
    let title: String
    let lines: [String]
    let isRefused: Bool

    var testDescription: String { title }
  }

  static let own = "initial-cluster: e1=http://127.0.0.1:2380"

  static let cases = [
    Case(title: "a member", lines: [own], isRefused: false),
    Case(title: "a comma at the end", lines: [own + ","], isRefused: false),
    Case(title: "a key that etcd has not", lines: [own, "no-such-key: 1"], isRefused: false),
    Case(
      title: "five heartbeats", lines: [own, "heartbeat-interval: 200", "election-timeout: 1000"],
      isRefused: false),
    Case(
      title: "less than five", lines: [own, "heartbeat-interval: 200", "election-timeout: 999"],
      isRefused: true),
    Case(
      title: "the longest election", lines: [own, "election-timeout: 50000"], isRefused: false),
    Case(title: "a longer one", lines: [own, "election-timeout: 50001"], isRefused: true),
    Case(title: "no heartbeat", lines: [own, "heartbeat-interval: 0"], isRefused: true),
    Case(title: "a unit", lines: [own, "heartbeat-interval: 100ms"], isRefused: true),
    Case(
      title: "a number in quotes", lines: [own, "heartbeat-interval: \"100\""], isRefused: true),
    Case(title: "a number of base 16", lines: [own, "heartbeat-interval: 0x64"], isRefused: false),
    Case(title: "truth in quotes", lines: [own, "pre-vote: 'true'"], isRefused: true),
    Case(title: "truth as yes", lines: [own, "pre-vote: yes"], isRefused: false),
    Case(
      title: "a list", lines: ["initial-cluster: [e1=http://127.0.0.1:2380]"], isRefused: true),
    Case(title: "a state", lines: [own, "initial-cluster-state: 'new'"], isRefused: false),
    Case(title: "another state", lines: [own, "initial-cluster-state: New"], isRefused: true),
    Case(
      title: "another name", lines: ["initial-cluster: e2=http://127.0.0.1:2380"], isRefused: true),
    Case(
      title: "another peer URL", lines: ["initial-cluster: e1=http://127.0.0.1:2381"],
      isRefused: true),
    Case(
      title: "a peer URL of two members",
      lines: [own + ",e2=http://127.0.0.1:2380"], isRefused: true),
    Case(title: "two ways", lines: [own, "discovery-srv: example.invalid"], isRefused: true),
    Case(
      title: "a section that is none", lines: [own, "peer-transport-security: x"], isRefused: true),
  ]

  static let etcd = ["/usr/bin/etcd", "/usr/local/bin/etcd"].first {
    FileManager.default.isExecutableFile(atPath: $0)
  }

  @Test(.slow, .requires("etcd", etcd != nil), arguments: cases)
  func `etcd rejects the configs that haplan says it rejects`(_ item: Case) throws {
    let directory = try TemporaryDirectory()
    let head = [
      "name: e1", "data-dir: \(directory.file("data").path)",
      // Any free port will do, because nothing connects to this member.
      "listen-client-urls: http://127.0.0.1:0", "listen-peer-urls: http://127.0.0.1:0",
      "advertise-client-urls: http://127.0.0.1:2379",
      "initial-advertise-peer-urls: http://127.0.0.1:2380",
    ]
    try directory.write("etcd.yml", (head + item.lines).joined(separator: "\n") + "\n")
    let path = directory.file("etcd.yml").path
    let etcd = try #require(Self.etcd)
    let answer = try Haplan.shell(
      Self.script, [etcd, path, directory.file("log").path], cwd: directory.url)
    let log = (try? directory.read("log")) ?? ""
    #expect(answer.stdout == (item.isRefused ? "refuses\n" : "runs\n"), "\(log.suffix(600))")
    let check = try Haplan.run(["check", path])
    #expect((check.status != 0) == item.isRefused, "\(check.stdout)")
  }

  /// Since 3.4, etcd rejects this even if both have the same value.
  @Test(.requires("etcd", etcd != nil), arguments: [false, true])
  func `etcd rejects a flag that is also set by its environment variable`(_ hasBoth: Bool) throws {
    let directory = try TemporaryDirectory()
    let data = directory.file("data").path
    let flags = [
      "--data-dir=\(data)", "--listen-client-urls=http://127.0.0.1:0",
      "--listen-peer-urls=http://127.0.0.1:0", "--advertise-client-urls=http://127.0.0.1:2379",
      "--initial-advertise-peer-urls=http://127.0.0.1:2380",
      "--initial-cluster=e1=http://127.0.0.1:2380",
    ]
    let name = hasBoth ? ["--name=e1"] : []
    try directory.write(
      "etcd.service",
      "[Service]\nEnvironment=ETCD_NAME=e1\nExecStart=/usr/bin/etcd "
        + (flags + name).joined(separator: " ") + "\n")
    let script = Self.script.replacing(#"--config-file "$1" >"$2""#, with: #""$@" >log"#)
      .replacing(#""$2""#, with: "log")
    let etcd = try #require(Self.etcd)
    let answer = try Haplan.shell(
      script, [etcd] + flags + name, env: ["ETCD_NAME": "e1"], cwd: directory.url)
    #expect(answer.stdout == (hasBoth ? "refuses\n" : "runs\n"))
    let check = try Haplan.run(["check", directory.file("etcd.service").path])
    #expect((check.status != 0) == hasBoth, "\(check.stdout)")
  }

  /// Runs etcd until it serves peers or exits, and then kills it by PID.
  private static let script = """
    "$0" --config-file "$1" >"$2" 2>&1 &
    pid=$!
    while kill -0 $pid 2>/dev/null; do
      if grep -qE "listening for peers on|serving peer traffic" "$2"; then
        kill $pid; wait $pid 2>/dev/null; echo runs; exit 0
      fi
      sleep 0.1
    done
    echo refuses
    """
}
