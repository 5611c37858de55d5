import Foundation
import Testing

/// Facts on which several files disagree.
@Suite struct ConflictTests {
  /// Returns each conflicting-facts finding as `severity: path:line: message | other path:line`.
  private func conflicts(_ folder: Folder, _ words: [String] = ["."]) throws -> [String] {
    let report = try Haplan.run(
      ["check", "-o", "json", "--select", "conflicting-facts"] + words, cwd: folder.url)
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

  private func etcd(_ folder: Folder) throws -> [String: Any] {
    let report = try Haplan.run(["check", "-o", "json", "."], cwd: folder.url).json()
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

  @Test func `versions match with or without the v prefix`() throws {
    let folder = try Folder()
    let kubeadm = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
    func spec(_ version: String) -> String {
      Specs.spec(
        named: "prod", "kubernetesVersion: \(version)", "controlPlane: {count: 3}",
        "etcd: stacked", "sources: [{path: kubeadm.yaml}]")
    }
    try folder.write("kubeadm.yaml", kubeadm + "kubernetesVersion: v1.36.5\n")
    try folder.write("cluster.yaml", spec("1.36.5"))
    #expect(try conflicts(folder).isEmpty)
    try folder.write("cluster.yaml", spec("1.36.4"))
    #expect(try conflicts(folder).count == 1)
  }

  @Test func `a member that only the spec lists is a conflict`() throws {
    let folder = try Folder()
    for number in 1...3 {
      try folder.write("m\(number)/etcd.service", member(number, [1, 2, 3], state: "new"))
    }
    try folder.write(
      "cluster.yaml",
      Specs.spec(
        named: "prod", "controlPlane: {count: 3}", "etcd:", "  topology: external",
        "  members: [\(Self.four.joined(separator: ", "))]"))
    #expect(
      try conflicts(folder) == [
        "error: cluster.yaml:8: etcd members: 4 (e1, e2, e3, e4) here conflicts with "
          + "3 (e1, e2, e3) elsewhere; e4 is only here | m1/etcd.service:5"
      ])
    #expect(try etcd(folder)["members"] as? Int == 3)
  }

  @Test func `equally ranked sources that disagree leave the count unknown`() throws {
    let folder = try Folder()
    try folder.write("m1/etcd.service", member(1, [1, 2, 3], state: "new"))
    try folder.write("m2/etcd.service", member(2, [1, 2, 4], state: "new"))
    #expect(
      try conflicts(folder) == [
        "warning: m2/etcd.service:5: etcd members: 3 (e1, e2, e4) here conflicts with "
          + "3 (e1, e2, e3) elsewhere; e4 is only here; e3 is only in the other list "
          + "| m1/etcd.service:5"
      ])
    let found = try etcd(folder)
    #expect(found["members"] is NSNull)
    #expect(found["atLeast"] as? Int == 3)
  }

  @Test func `member lists from sequential joins are assumed to be complete`() throws {
    let folder = try Folder()
    for number in 1...3 {
      try folder.write(
        "m\(number)/etcd.service", member(number, Array(1...number), state: "existing"))
    }
    #expect(try conflicts(folder).isEmpty)
    let found = try etcd(folder)
    #expect(found["members"] as? Int == 3)
    #expect(found["basis"] as? String == "seen")
  }

  @Test func `a later superset of the first list is not a conflict and is assumed complete`() throws
  {
    let folder = try Folder()
    try folder.write("m1/etcd.service", member(1, [1, 2, 3], state: "new"))
    try folder.write("m4/etcd.service", member(4, [1, 2, 3, 4], state: "existing"))
    #expect(try conflicts(folder).isEmpty)
    let found = try etcd(folder)
    #expect(found["members"] as? Int == 4)
    #expect(found["basis"] as? String == "seen")
  }

  @Test func `members are matched by address regardless of name`() throws {
    let folder = try Folder()
    for number in 1...3 {
      try folder.write("m\(number)/etcd.service", member(number, [1, 2, 3], state: "new"))
    }
    let members = (1...3).map { "{name: host-\($0), peerURL: \"https://10.0.0.\($0):2380\"}" }
    try folder.write(
      "cluster.yaml",
      Specs.spec(
        named: "prod", "controlPlane: {count: 1}", "etcd:", "  topology: external",
        "  members: [\(members.joined(separator: ", "))]"))
    #expect(try conflicts(folder).isEmpty)
    #expect(try etcd(folder)["members"] as? Int == 3)
  }

  @Test func `a control-plane node that is missing from the spec is a conflict`() throws {
    let folder = try Folder()
    for number in 1...3 {
      try folder.write(
        "m\(number)/kube-apiserver.service",
        MachineFiles.apiServer("10.0.0.\(number)", etcd: "https://127.0.0.1:2379"))
    }
    let nodes = (1...2).map { "{name: m\($0), address: 10.0.0.\($0)}" }
    try folder.write(
      "cluster.yaml",
      Specs.spec(
        named: "prod", "controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}", "etcd: stacked")
    )
    let found = try conflicts(folder)
    #expect(
      found.first == "error: cluster.yaml:5: control-plane nodes: 2 (m1, m2) here conflicts with "
        + "3 (m1, m2, m3) elsewhere; m3 is only in the other list | m3/kube-apiserver.service:5")
  }

  @Test func `a component's own config takes precedence over a spec`() throws {
    let folder = try Folder()
    try folder.write(
      "a.yaml", Specs.spec(named: "a", "kubernetesVersion: v1.32.0", "controlPlane: {count: 3}"))
    try folder.write(
      "b.yaml", Specs.spec(named: "a", "kubernetesVersion: v1.33.0", "controlPlane: {count: 3}"))
    #expect(
      try conflicts(folder, ["--merge", "."])
        == [
          "error: b.yaml:5: kubernetesVersion: v1.33.0 here conflicts with v1.32.0 elsewhere "
            + "| a.yaml:5"
        ].map { $0.replacing("error", with: "warning") })
  }
}
