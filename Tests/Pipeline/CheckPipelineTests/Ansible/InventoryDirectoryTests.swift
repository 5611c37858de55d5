import CheckPipeline
import ClusterModel
import Reports
import Syntax
import Testing

/// Several files with control-plane hosts are one inventory only if ansible.cfg names their directory.
@Suite struct InventoryDirectoryTests {
  private static func files(inventory: String) -> [(path: String, text: String)] {
    [
      ("ansible.cfg", "[defaults]\ninventory = \(inventory)\n"),
      ("inventory/a.ini", "[kube_control_plane]\na1\n[etcd]\na1\n"),
      ("inventory/b.ini", "[kube_control_plane]\nb1\nb2\n[etcd]\nb1\nb2\n"),
    ]
  }

  @Test(arguments: [("./inventory", 1), ("./inventory/a.ini", 0)])
  func `merged files are named`(_ inventory: String, _ count: Int) throws {
    let clusters = try CheckedDirectory.check(Self.files(inventory: inventory)).reading.clusters
    let assumptions = clusters.flatMap(\.stated.guesses).map(\.value)
    #expect(assumptions.count { $0 == .oneInventory(files: ["a.ini", "b.ini"]) } == count)
  }

  @Test(arguments: [(["b.ini"], 1), (["a.ini"], 0), (["a.ini", "b.ini"], 0)])
  func `the second file by itself leads to its directory`(_ names: [String], _ count: Int) throws {
    let files = Self.files(inventory: "./inventory")
    let report = try CheckedDirectory.check(files, paths: names.map { "inventory/\($0)" }).report
    let messages = report.problems.problems.map(\.problem.message)
    #expect(messages.count == count)
    #expect(messages.allSatisfy { $0.hasSuffix("/inventory`") })
  }
}
