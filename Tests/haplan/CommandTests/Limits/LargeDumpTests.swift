import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Dumps over 16 MiB give the same answers as small ones, at their own locations.
@Suite struct LargeDumpTests {
  private static let flag = "--etcd-server=http://127.0.0.1:2379"

  /// Returns a List with a misspelled flag after `secrets` unused objects of 1 MiB each.
  private static func dump(secrets: Int, isJSON: Bool) -> String {
    let blob = String(repeating: "x", count: 1 << 20)
    guard isJSON else {
      let secret = "- kind: Secret\n  metadata:\n    name: s\n  data:\n    a: \(blob)\n"
      return "apiVersion: v1\nitems:\n" + String(repeating: secret, count: secrets) + """
        - apiVersion: v1
          kind: Pod
          metadata:
            name: kube-apiserver-m1
          spec:
            containers:
            - name: kube-apiserver
              image: registry.k8s.io/kube-apiserver:v1.33.1
              command:
              - kube-apiserver
              - \(flag)
        kind: List

        """
    }
    let secret = #"{"kind":"Secret","metadata":{"name":"s"},"data":{"a":"\#(blob)"}},"#
    return #"{"apiVersion":"v1","kind":"List","items":["#
      + String(repeating: secret, count: secrets)
      + #"{"apiVersion":"v1","kind":"Pod","metadata":{"name":"kube-apiserver-m1"},"spec":"#
      + #"{"containers":[{"name":"kube-apiserver","image":"registry.k8s.io/kube-apiserver:v1.33.1","#
      + #""command":["kube-apiserver","\#(flag)"]}]}}]}"#
  }

  @Test(.slow, arguments: [false, true])
  func `findings point into the original file`(isJSON: Bool) throws {
    func findings(_ text: String) throws -> [(rule: String?, start: [String: Int])] {
      try Haplan.run(["check", "-", "-o", "json"], text: text).findings().map {
        let start = ($0["location"] as? [String: Any])?["start"] as? [String: Int]
        return ($0["rule"] as? String, start ?? [:])
      }
    }
    let (small, large) = (
      Self.dump(secrets: 0, isJSON: isJSON), Self.dump(secrets: 17, isJSON: isJSON)
    )
    let added = large.utf8.count - small.utf8.count
    let shift = ["offset": added, "line": isJSON ? 0 : 17 * 5, "column": isJSON ? added : 0]
    let (expected, found) = (try findings(small), try findings(large))
    try #require(!expected.isEmpty)
    #expect(found.map(\.rule) == expected.map(\.rule))
    #expect(found.map(\.start) == expected.map { $0.start.merging(shift, uniquingKeysWith: +) })
  }

  @Test func `a filtered file is shown with its line numbers and never edited`() throws {
    let directory = try TemporaryDirectory()
    let text = Self.dump(secrets: 17, isJSON: false)
    try directory.write("dump.yaml", text)
    let result = try Haplan.run(["check", "."], cwd: directory.url)
    #expect(result.stdout.contains("dump.yaml:98:") && result.stdout.contains("\n98 | "))
    let ignored = try Haplan.run(["check", "dump.yaml", "--add-ignore"], cwd: directory.url)
    #expect(ignored.stderr.contains("too large to edit"))
    #expect(try directory.read("dump.yaml").utf8.count == text.utf8.count)
    let piped = try Haplan.run(["check", "-", "--fix"], text: text)
    #expect(piped.status == 2 && piped.stdout.isEmpty)
  }

  @Test func `a scan reports a script that it skips for its size`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("a.sh", "#!/bin/sh\nk3s server --cluster-init\n")
    try directory.write("b.sh", "#!/bin/sh\nk3s server\n" + String(repeating: "a;", count: 500_001))
    let result = try Haplan.run(["check", "."], cwd: directory.url)
    #expect(result.status != 2)
    #expect(result.stderr.contains("b.sh has more than 500000 words"))
  }
}
