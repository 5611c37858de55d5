import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Facts on which several files disagree.
@Suite struct ConflictTests {
  /// Returns each conflicting-facts finding as `severity: path:line: message | other path:line`.
  private func conflicts(_ directory: TemporaryDirectory, _ words: [String] = ["."]) throws
    -> [String]
  {
    let report = try Haplan.run(
      ["check", "-o", "json", "--select", "conflicting-facts"] + words, cwd: directory.url)
    return try report.findings().map { finding in
      let related = try #require(finding["related"] as? [[String: Any]])
      return "\(finding["severity"] ?? ""): \(try place(finding)): \(finding["message"] ?? "") | "
        + (try related.map(place).joined(separator: " "))
    }
  }

  private func place(_ object: [String: Any]) throws -> String {
    let location = try #require(object["location"] as? [String: Any])
    let start = try #require(location["start"] as? [String: Any])
    return "\(location["path"] ?? ""):\(start["line"] ?? 0)"
  }

  private func etcd(_ directory: TemporaryDirectory) throws -> [String: Any] {
    let report = try Haplan.run(["check", "-o", "json", "."], cwd: directory.url).json()
    let clusters = try #require(report["clusters"] as? [[String: Any]])
    #expect(clusters.count == 1)
    return try #require(clusters.first?["etcd"] as? [String: Any])
  }

  private func initial(_ numbers: [Int]) -> String {
    numbers.map { "e\($0)=https://10.0.0.\($0):2380" }.joined(separator: ",")
  }

  private func member(_ number: Int, _ numbers: [Int], state: String) -> String {
    MachineFiles.etcd(
      "e\(number)", "10.0.0.\(number)",
      "--initial-cluster=\(initial(numbers)) --initial-cluster-state=\(state)")
  }

  private static let four = (1...4).map {
    "{name: e\($0), clientURL: \"https://10.0.0.\($0):2379\"}"
  }

  @Test(arguments: ["cluster.yaml", "./cluster.yaml", "../prod/cluster.yaml"])
  func `a source above the spec is read, however the spec's path is spelled`(path: String) throws {
    let directory = try TemporaryDirectory()
    try directory.write("hosts.ini", "[kube_control_plane]\nm1\nm2\n[etcd]\nm1\nm2\n")
    try directory.write("prod/cluster.yaml", Specs.spec(named: "prod", "sources: [../hosts.ini]"))

    let result = try Haplan.run(["check", path], cwd: directory.url.appending(path: "prod"))
    #expect(result.stdout.contains("etcd-two-members"), "\(result)")
  }

  @Test func `versions match with or without the v prefix`() throws {
    let directory = try TemporaryDirectory()
    let kubeadm = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
    func spec(_ version: String) -> String {
      Specs.spec(
        named: "prod", "kubernetesVersion: \(version)", "controlPlane: {count: 3}",
        "etcd: stacked", "sources: [{path: kubeadm.yaml}]")
    }
    try directory.write("kubeadm.yaml", kubeadm + "kubernetesVersion: v1.36.5\n")
    try directory.write("cluster.yaml", spec("1.36.5"))
    #expect(try conflicts(directory).isEmpty)
    try directory.write("cluster.yaml", spec("1.36.4"))
    #expect(try conflicts(directory).count == 1)
  }

  @Test func `a member that only the spec lists is a conflict`() throws {
    let directory = try TemporaryDirectory()
    for number in 1...3 {
      try directory.write("m\(number)/etcd.service", member(number, [1, 2, 3], state: "new"))
    }
    try directory.write(
      "cluster.yaml",
      Specs.spec(
        named: "prod", "controlPlane: {count: 3}", "etcd:", "  topology: external",
        "  members: [\(Self.four.joined(separator: ", "))]"))
    #expect(
      try conflicts(directory) == [
        "error: cluster.yaml:8: etcd members: two sources disagree, with 4 (e1, e2, e3, e4) here and "
          + "3 (e1, e2, e3) in the other; e4 is only here | m1/etcd.service:5"
      ])
    #expect(try etcd(directory)["members"] as? Int == 3)
  }

  @Test func `equally ranked sources that disagree leave the count unknown`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("m1/etcd.service", member(1, [1, 2, 3], state: "new"))
    try directory.write("m2/etcd.service", member(2, [1, 2, 4], state: "new"))
    #expect(
      try conflicts(directory) == [
        "warning: m2/etcd.service:5: etcd members: two sources disagree, with 3 (e1, e2, e4) here and "
          + "3 (e1, e2, e3) in the other; e4 is only here; e3 is only in the other list "
          + "| m1/etcd.service:5"
      ])
    let found = try etcd(directory)
    #expect(found["members"] is NSNull)
    #expect(found["atLeast"] as? Int == 3)
  }

  @Test func `member lists from sequential joins are assumed to be complete`() throws {
    let directory = try TemporaryDirectory()
    for number in 1...3 {
      try directory.write(
        "m\(number)/etcd.service", member(number, Array(1...number), state: "existing"))
    }
    #expect(try conflicts(directory).isEmpty)
    let found = try etcd(directory)
    #expect(found["members"] as? Int == 3)
    #expect(found["basis"] as? String == "seen")
  }

  @Test func `a later superset of the first list is not a conflict and is assumed complete`() throws
  {
    let directory = try TemporaryDirectory()
    try directory.write("m1/etcd.service", member(1, [1, 2, 3], state: "new"))
    try directory.write("m4/etcd.service", member(4, [1, 2, 3, 4], state: "existing"))
    #expect(try conflicts(directory).isEmpty)
    let found = try etcd(directory)
    #expect(found["members"] as? Int == 4)
    #expect(found["basis"] as? String == "seen")
  }

  @Test func `members are matched by address regardless of name`() throws {
    let directory = try TemporaryDirectory()
    for number in 1...3 {
      try directory.write("m\(number)/etcd.service", member(number, [1, 2, 3], state: "new"))
    }
    let members = (1...3).map { "{name: host-\($0), peerURL: \"https://10.0.0.\($0):2380\"}" }
    try directory.write(
      "cluster.yaml",
      Specs.spec(
        named: "prod", "controlPlane: {count: 1}", "etcd:", "  topology: external",
        "  members: [\(members.joined(separator: ", "))]"))
    #expect(try conflicts(directory).isEmpty)
    #expect(try etcd(directory)["members"] as? Int == 3)
  }

  @Test func `a control-plane node that is missing from the spec is a conflict`() throws {
    let directory = try TemporaryDirectory()
    for number in 1...3 {
      try directory.write(
        "m\(number)/kube-apiserver.service",
        MachineFiles.apiServer("10.0.0.\(number)", etcd: "https://127.0.0.1:2379"))
    }
    let nodes = (1...2).map { "{name: m\($0), address: 10.0.0.\($0)}" }
    try directory.write(
      "cluster.yaml",
      Specs.spec(
        named: "prod", "controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}", "etcd: stacked")
    )
    let found = try conflicts(directory)
    #expect(
      found.first
        == "error: cluster.yaml:5: control-plane nodes: two sources disagree, with 2 (m1, m2) here and "
        + "3 (m1, m2, m3) in the other; m3 is only in the other list | m3/kube-apiserver.service:5")
  }

  @Test func `a component's own config takes precedence over a spec`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "a.yaml", Specs.spec(named: "a", "kubernetesVersion: v1.32.0", "controlPlane: {count: 3}"))
    try directory.write(
      "b.yaml", Specs.spec(named: "a", "kubernetesVersion: v1.33.0", "controlPlane: {count: 3}"))
    #expect(
      try conflicts(directory, ["--merge", "."])
        == [
          "error: b.yaml:5: kubernetesVersion: two sources disagree, with v1.33.0 here and v1.32.0 in the other "
            + "| a.yaml:5"
        ].map { $0.replacing("error", with: "warning") })
  }
}
