import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// How input files are grouped into clusters.
@Suite struct ClusterGroupingTests {
  static let three = "https://10.0.0.1:2379,https://10.0.0.2:2379,https://10.0.0.3:2379"

  /// Returns each cluster as `name: sources: nodes`, taking node names from the table's cut sets.
  private func clusters(_ words: [String], in directory: TemporaryDirectory) throws -> [String] {
    let report = try Haplan.run(["check", "-o", "json"] + words, cwd: directory.url).json()
    let clusters = try #require(report["clusters"] as? [[String: Any]])
    return try clusters.map { cluster in
      let name = try #require(cluster["name"] as? String)
      let sources = try #require(cluster["sources"] as? [String])
      let verdict = try #require(cluster["verdict"] as? String)
      let conditions = try #require(cluster["conditions"] as? [[String: Any]])
      let assumed = conditions.compactMap { $0["message"] as? String }.joined(separator: "; ")
      return "\(name): \(sources.joined(separator: " ")): \(verdict) (\(assumed))"
    }
  }

  private func machines(_ directory: TemporaryDirectory, below prefix: String = "") throws {
    for number in 1...3 {
      let machine = "\(prefix)m\(number)"
      try directory.write(
        "\(machine)/kube-apiserver.service",
        MachineFiles.apiServer("10.0.0.\(number)", etcd: Self.three))
      try directory.write(
        "\(machine)/systemd/etcd.service", MachineFiles.etcd("e\(number)", "10.0.0.\(number)"))
    }
  }

  @Test func `machine directories belong to their parent directory`() throws {
    let directory = try TemporaryDirectory()
    try machines(directory, below: "prod/")
    try directory.write(
      "lab/x/kube-apiserver.service", MachineFiles.apiServer(etcd: "https://10.9.0.1:2379"))
    let found = try clusters(["."], in: directory)
    #expect(found.count == 2)
    #expect(
      found.first?.hasPrefix(
        "lab: lab/x/kube-apiserver.service: fault tolerance unknown: found only 1 control-plane node"
      )
        == true)
    #expect(
      found.last?.hasPrefix("prod: prod/m1/kube-apiserver.service prod/m1/systemd/etcd.service ")
        == true)
    #expect(found.last?.contains("the loss of any 1 machine (") == true)
    #expect(found.last?.contains("control-plane nodes besides the 3") == true)
  }

  @Test func `a copy of a machine's file system is its machine directory`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "prod/m1/etc/systemd/system/kube-apiserver.service", MachineFiles.apiServer(etcd: Self.three))
    try directory.write(
      "prod/m1/usr/lib/systemd/system/kube-scheduler.service",
      MachineFiles.unit("kube-scheduler", "--v=2"))
    try directory.write(
      "prod/m2/kube-apiserver.service.d/kube-apiserver.service",
      MachineFiles.apiServer(etcd: Self.three))
    let found = try clusters(["."], in: directory)
    #expect(found.map { $0.prefix(5) } == ["prod:"])
    #expect(found.first?.contains("nodes besides the 2 that were found") == true)
  }

  @Test func `a directory's only spec is merged with its machines by name`() throws {
    let directory = try TemporaryDirectory()
    try machines(directory)
    let nodes = (1...3).map { "{name: m\($0), address: 10.0.0.\($0)}" }.joined(separator: ", ")
    try directory.write(
      "cluster.yaml",
      Specs.spec(named: "prod", "controlPlane: {nodes: [\(nodes)]}", "etcd: stacked"))
    let found = try clusters(["."], in: directory)
    #expect(found.count == 1)
    #expect(found.first?.contains("the loss of any 1 machine") == true)
  }

  @Test func `machines replace nodes that the spec only counts`() throws {
    let directory = try TemporaryDirectory()
    try machines(directory)
    try directory.write(
      "cluster.yaml", Specs.spec(named: "prod", "controlPlane: {count: 3}", "etcd: stacked"))
    let table = try Haplan.run(["table", "-o", "json", "."], cwd: directory.url).stdout
    #expect(table.contains(#""node:m1""#))
    #expect(!table.contains("master-1"))
    #expect(try clusters(["."], in: directory).first?.contains("the loss of any 1 machine") == true)
  }

  @Test func `a spec is also merged with machines in its own directory`() throws {
    let directory = try TemporaryDirectory()
    for name in ["a", "b"] {
      try directory.write(
        "\(name)/cluster.yaml", Specs.spec(named: name, "controlPlane: {count: 1}", "etcd: stacked")
      )
      try directory.write(
        "\(name)/kube-apiserver.service", MachineFiles.apiServer(etcd: "https://127.0.0.1:2379"))
    }
    #expect(
      try clusters(["."], in: directory).map { $0.split(separator: ":").prefix(2).joined() }
        == [
          "a a/cluster.yaml a/kube-apiserver.service", "b b/cluster.yaml b/kube-apiserver.service",
        ])
  }

  @Test func `with several specs, machines stay separate and a hint is shown`() throws {
    let directory = try TemporaryDirectory()
    try machines(directory)
    try directory.write(
      "a.yaml", Specs.spec(named: "a", "controlPlane: {count: 3}", "etcd: stacked"))
    try directory.write(
      "b.yaml", Specs.spec(named: "b", "controlPlane: {count: 3}", "etcd: stacked"))
    #expect(try clusters(["."], in: directory).count == 3)
    let table = try Haplan.run(["table", "-o", "json", "."], cwd: directory.url).stdout
    #expect(
      table.contains(
        "contains 2 clusters: list these files under spec.sources of the one they belong to"))
  }

  @Test func `machine files of different directories are separate unless an address ties them`()
    throws
  {
    let directory = try TemporaryDirectory()
    for prefix in ["a/", "b/"] { try machines(directory, below: prefix) }
    let words = ["a/m1/kube-apiserver.service", "b/m2/kube-apiserver.service"]
    #expect(try clusters(words, in: directory).count == 1)
    for (index, path) in words.enumerated() {
      try directory.write(
        path, MachineFiles.apiServer("10.0.0.\(index + 1)", etcd: "https://127.0.0.1:2379"))
    }
    #expect(try clusters(words, in: directory).count == 2)
    let said = try Haplan.run(["check"] + words, cwd: directory.url).stderr
    #expect(
      said == "haplan: checking 2 per-node files separately; pass "
        + "--merge to check them as one cluster\n")
    let merged = try clusters(["--merge"] + words, in: directory)
    #expect(merged.count == 1)
    #expect(merged.first?.contains("nodes besides the 2 that were found") == true)
  }

  @Test func `the outputs of several commands on one cluster are merged`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "nodes.txt",
      """
      NAME   STATUS   ROLES           AGE   VERSION   INTERNAL-IP
      m1     Ready    control-plane   9d    v1.34.3   10.0.0.1
      m2     Ready    control-plane   9d    v1.34.3   10.0.0.2
      m3     Ready    control-plane   9d    v1.34.3   10.0.0.3

      """)
    try directory.write(
      "etcd.txt",
      """
      https://10.0.0.1:2379, 1a, 3.6.8, 20 kB, false, false, 2, 9, 9,
      https://10.0.0.2:2379, 2b, 3.6.8, 20 kB, true, false, 2, 9, 9,
      https://10.0.0.3:2379, 3c, 3.6.8, 20 kB, false, false, 2, 9, 9,

      """)
    for words in [["nodes.txt", "etcd.txt"], ["etcd.txt", "nodes.txt"]] {
      let result = try Haplan.run(["can-drain", "m2"] + words, cwd: directory.url)
      #expect(
        result.stdout.hasPrefix(
          "yes: draining m2 leaves 2 of 3 etcd members, and quorum is 2; "
            + "m2 is the etcd leader, so expect a leader election\n"))
      #expect(result.stderr.isEmpty)
    }
    // The members of another cluster are not merged.
    try directory.write(
      "etcd.txt", directory.read("etcd.txt").replacing("10.0.0.", with: "10.7.0."))
    #expect(try clusters(["nodes.txt", "etcd.txt"], in: directory).count == 2)
  }
}
