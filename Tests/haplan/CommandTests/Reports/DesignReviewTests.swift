import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Review documents compare designs, and state only times that hold.
@Suite struct DesignReviewTests {
  static let stacked = "name: x\nmasters: [m1, m2, m3]\netcd: stacked\nkubernetes_version: 1.33.1\n"
  static let files = [
    "a.yaml": stacked, "b.yaml": "name: x\nmasters: [m1, m2]\netcd: [e1, e2, e3]\n",
    "k3s.yaml": stacked + "installer: k3s\n",
    "witness.yaml":
      "masters: [{name: a, site: east}, {name: b, site: west}]\netcd: {members: [a, b, {name: w, site: cloud}]}\n",
  ]

  /// The command, a text in its output, and one that must be absent.
  static let cases: [(String, String, String)] = [
    ("table --compare a.yaml b.yaml -o csv", "group,figure,a.yaml,b.yaml,differs", "Next"),
    ("table --compare a.yaml b.yaml", "| Machines | 3 | 2 + 3 etcd |", ".yaml"),
    (
      "table --compare a.yaml b.yaml --survive '2 machines' -o text",
      "survive 2 machines not met: losing",
      "Missing facts"
    ),
    ("report --compare a.yaml b.yaml", "<main> <h1>Comparison of 2", "<dt>Next"),
    ("table --compare a.yaml 2>&1", "needs at least two designs", "machines"),
    ("table -v a.yaml", "Notes for the author", "Next"),
    ("table a.yaml 2>&1 >/dev/null", "x: to check the load balancer's redundancy too", "|"),
    ("table witness.yaml", "link between east and west", "lists all etcd members"),
    ("table witness.yaml", "; latency between sites.", "link between cloud"),
    ("what-if b.yaml --fail e1", "errors for up to 40 s", "NotReady"),
    ("what-if a.yaml --fail m1", "40–79 s the node turns NotReady", "give up on the etcd member"),
    ("what-if k3s.yaml --fail m1", "--election-timeout=5000 (default)", "1000"),
    (emit("kubeadm,nginx") + "m3", "until the failure is repaired", "errors for up to"),
    (
      emit("k3s,haproxy") + "etcd-member=m3", "only checks that the port is open; for a limit",
      "drops the backend"
    ),
    (emit("k3s,haproxy") + "m3", "errors for up to 10 s", "no limit"),
  ]

  static func emit(_ tools: String) -> String {
    "plan a.yaml --vip 10.0.0.9 --emit \(tools),keepalived --output-dir o >/dev/null && \"$1\" what-if o --fail "
  }

  @Test(.slow, arguments: cases)
  func `the output suits a review`(command: String, present: String, absent: String) throws {
    let directory = try TemporaryDirectory()
    for (path, text) in Self.files { try directory.write(path, text) }
    let result = try Haplan.shell(
      "\"$1\" \(command)", ["sh", Haplan.binary.path], cwd: directory.url)
    let words = result.stdout.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(
      words.contains(present) && !words.contains(absent), "\(words.suffix(900))\(result.stderr)")
  }
}
