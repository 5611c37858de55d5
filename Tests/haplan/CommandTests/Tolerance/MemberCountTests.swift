import CommandTestSupport
import TestSupport
import Testing

/// `table` prints the figures of etcd, which `CoreTests` checks for every number of members.
@Suite struct MemberCountTests {
  @Test(arguments: [("stacked", 4, 3, 1), ("external", 5, 3, 2)])
  func `the table shows quorum and tolerance`(
    topology: String, count: Int, quorum: Int, tolerance: Int
  ) throws {
    let masters = topology == "stacked" ? count : 3
    let spec = Specs.spec(
      named: "c", "controlPlane: {count: \(masters)}",
      "etcd: {topology: \(topology), count: \(count)}")

    let report = try Haplan.run(["table", "-o", "json", "-"], text: spec).json()
    let cluster = try #require((report["clusters"] as? [[String: Any]])?.first)
    let etcd = try #require(cluster["etcd"] as? [String: Any])
    #expect(etcd["topology"] as? String == topology)
    #expect(etcd["members"] as? Int == count)
    #expect(etcd["voters"] as? Int == count)
    #expect(etcd["quorum"] as? Int == quorum)
    #expect(etcd["tolerates"] as? Int == tolerance)
    let services = try #require(cluster["services"] as? [[String: Any]])
    #expect(services.first?["name"] as? String == "etcd-quorum")
    let rows = try #require(services.first?["tolerance"] as? [[String: Any]])
    let row = try #require(rows.first { $0["class"] as? String == "etcd-member" })
    #expect(row["guaranteed"] as? Int == tolerance)
    #expect(row["bestCase"] as? Int == tolerance)
    #expect((row["weakestCut"] as? [String])?.count == tolerance + 1)
    #expect(row["cuts"] as? Int == Self.choose(count, tolerance + 1))

    let text = try Haplan.run(["table", "-o", "text", "-"], text: spec).stdout
    let words = text.split(separator: " ").joined(separator: " ")
    #expect(
      words.contains(
        "etcd (\(topology)) \(count) \(quorum) \(tolerance)\n"))
  }

  /// Returns the binomial coefficient `n` choose `k`.
  private static func choose(_ n: Int, _ k: Int) -> Int {
    (0..<k).reduce(1) { $0 * (n - $1) / ($1 + 1) }
  }
}
