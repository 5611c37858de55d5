import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A broken cluster leads with what is down, and its first step is a command that prints the repair.
@Suite struct RepairLawTests {
  typealias Files = [String: String]

  private static func nodes(_ states: [String], version: String) -> String {
    let rows = states.enumerated().map {
      "n\($0 + 1)     \($1.padding(toLength: 8, withPad: " ", startingAt: 0))   control-plane,etcd   9d    "
        + "\(version.padding(toLength: 16, withPad: " ", startingAt: 0))   10.3.0.\($0 + 1)\n"
    }
    return "NAME   STATUS     ROLES                AGE   VERSION            INTERNAL-IP\n"
      + rows.joined()
  }

  private static func members(_ count: Int) -> String {
    (1...count).map {
      "a\($0)a, started, n\($0), https://10.3.0.\($0):2380, https://10.3.0.\($0):2379, false\n"
    }.joined()
  }

  private static func status(
    _ number: Int, index: Int = 90, term: Int = 4, error: String = "etcdserver: no leader"
  ) -> String {
    "https://10.3.0.\(number):2379, a\(number)a, 3.5.21, 20 MB, false, false, \(term), \(index), \(index), \(error)\n"
  }

  private static func run(_ arguments: [String], _ files: Files) throws -> (
    status: Int32, text: String
  ) {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text) }
    let result = try Haplan.run(arguments, cwd: directory.url)
    return (
      result.status,
      (result.stdout + result.stderr).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    )
  }

  static let versions = [
    "v1.33.1+k3s1": "k3s", "v1.33.1+rke2r1": "RKE2", "v1.33.1+k0s": "k0s", "v1.33.1": "etcd",
  ]

  @Test(.slow, arguments: versions.keys.sorted(), [1, 2])
  func `the first step is the repair, and its command works`(version: String, down: Int) throws {
    let states = ["Ready", "NotReady", down == 1 ? "Ready" : "NotReady"]
    let files = ["nodes.txt": Self.nodes(states, version: version), "members.txt": Self.members(3)]
    var commands: Set<Substring> = []
    for command in ["check", "status", "improve", "table"] {
      let text = try Self.run([command, ".", "-o", "text"], files).text
      #expect(text.contains(/x \S+: n2 is down/) && !text.contains("No changes needed"), "\(text)")
      commands.insert(
        try #require(
          text.firstMatch(of: /(?:Next|:) bring n2 .*?`haplan (migrate [^`]+)`/), "\(text)"
        ).1)
    }
    #expect(commands.count == 1)
    let repair = try Self.run(
      try #require(commands.first).split(separator: " ").map(String.init), files)
    #expect(repair.status == 0 && repair.text.contains("First try to bring"), "\(repair.text)")
    #expect(repair.text.contains(Self.versions[version] ?? "") && !repair.text.contains("rm -"))
    #expect(repair.text.contains("this step cannot be undone"))
    #expect(repair.text.contains("We have not run") == version.contains("+"))
    #expect(try Self.run(["check", "."], files).status == 1)
  }

  @Test(arguments: [
    (status(1, error: ""), "n2,n3", "reports a leader"),
    (status(1, error: "memberID:1 alarm:NOSPACE"), "n2,n3", "raised an alarm"),
    (status(1) + status(2), "n2,n3", "network partition"),
    (status(1), "n2", "enough for quorum"),
    (status(1), "n1,n2,n3", "n1 is up"),
  ])
  func `a recovery is refused on any evidence against it`(
    status: String, dead: String, reason: String
  ) throws {
    let result = try Self.run(
      ["migrate", ".", "--dead", dead, "--recover"],
      ["members.txt": Self.members(3), "status.txt": status])
    #expect(
      result.status == 1 && result.text.contains(reason)
        && !result.text.contains("snapshot restore"), "\(result.text)")
  }

  @Test func `two clusters are not recovered`() throws {
    let answers = [1, 2].map {
      """
      {"Endpoint": "https://10.3.0.\($0):2379", "Status": {"header": {"cluster_id": \($0)}, "raftTerm": 2, "raftIndex": 9}}
      """
    }
    let files = [
      "members.txt": Self.members(5), "status.json": "[\(answers.joined(separator: ","))]",
    ]
    let result = try Self.run(["migrate", ".", "--dead", "n3,n4,n5", "--recover"], files)
    #expect(result.status == 1 && result.text.contains("two clusters"), "\(result.text)")
  }

  @Test func `the survivor has the highest commit index, whatever its term`() throws {
    let files = [
      "members.txt": Self.members(7),
      "status.txt": Self.status(1, index: 70, term: 13) + Self.status(2),
    ]
    let text = try Self.run(["migrate", ".", "--dead", "n4,n5,n6,n7", "--recover"], files).text
    #expect(
      text.contains("n2 has the highest commit index") && text.contains("n3 could not be compared"),
      "\(text)")
    let unranked = try Self.run(
      ["migrate", ".", "--dead", "n4,n5,n6,n7", "--recover"], ["members.txt": Self.members(7)])
    #expect(
      unranked.status == 1 && unranked.text.contains("which of n1, n2 and n3"), "\(unranked.text)")
  }

  @Test func `a lost quorum needs --recover, and a healthy node is not removed by mistake`() throws
  {
    let files = [
      "nodes.txt": Self.nodes(["Ready", "NotReady", "Ready"], version: "v1.33.1+k3s1"),
      "members.txt": Self.members(3),
    ]
    let wrong = try Self.run(["migrate", ".", "--dead", "10.3.0.1"], files)
    #expect(wrong.status == 2 && wrong.text.contains("did you mean n2?"), "\(wrong.text)")
    let lost = try Self.run(["migrate", "members.txt", "--dead", "n2,n3"], files)
    #expect(lost.status == 1 && lost.text.contains("--recover"), "\(lost.text)")
  }

  @Test func `a recovery names the settings that would cause the next outage`() throws {
    let files = [
      "members.txt": Self.members(3),
      "n1/k3s/config.yaml": "cluster-init: true\nnode-name: n1\nnode-ip: 10.3.0.1\n",
      "n2/k3s/config.yaml":
        "server: https://10.3.0.1:6443\ntls-san: [a.example]\nnode-name: n2\nnode-ip: 10.3.0.2\ndata-dir: /srv/k3s\n",
      "n3/k3s/config.yaml":
        "server: https://10.3.0.1:6443\ntls-san: [a.example]\nnode-name: n3\nnode-ip: 10.3.0.3\n",
    ]
    let text = try Self.run(["migrate", ".", "--dead", "n1,n3", "--recover"], files).text
    #expect(
      text.contains("The config of n1 joins no other server")
        && text.contains("The config of n2 sets `server`"), "\(text)")
    #expect(text.contains("k3s server --cluster-reset --data-dir=/srv/k3s"))
  }

  @Test
  func `a stale member is removed before a node is added, and a moved node is not called gone`()
    throws
  {
    let stale = [
      "nodes.txt": Self.nodes(["Ready", "Ready"], version: "v1.33.1+k3s1"),
      "members.txt": Self.members(3),
    ]
    #expect(try Self.run(["improve", "."], stale).text.contains(/1\. remove .* 2\. add/))
    let moved = [
      "nodes.txt": Self.nodes(["Ready", "Ready", "NotReady"], version: "v1.33.1+k3s1").replacing(
        "10.3.0.3", with: "10.3.0.9"),
      "members.txt": Self.members(3),
    ]
    let text = try Self.run(["check", "."], moved).text
    #expect(
      text.contains("from 10.3.0.3 to 10.3.0.9") && !text.contains("has no node")
        && !text.contains("Fix"),
      "\(text)")
  }

  @Test func `every installer has a page without unfilled variables`() throws {
    let pages = try Self.run(["explain", "recovery"], [:]).text.matches(of: /recovery-[a-z0-9-]+/)
    #expect(pages.count == 11)
    for page in pages {
      let result = try Self.run(["explain", String(page.0)], [:])
      #expect(
        result.status == 0 && result.text.contains("https://")
          && !result.text.contains(/\{[a-z-]+\}/), "\(result.text)")
    }
  }
}
