import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A group or a file that would give another number of nodes is shown beside the verdict.
@Suite struct RivalTests {
  private static let inventory = """
    [k3s_server]
    n1 ansible_host=10.0.0.1

    [k3s_agent]
    w1 ansible_host=10.0.0.11

    """

  private func check(_ files: [String: String]) throws -> String {
    try TemporaryDirectory(files: files).haplan("check .").stdout.inOneLine
  }

  /// haplan uses the first group alone in one case, and joins both in the other.
  @Test(arguments: [
    ("k3s_control_plane", "k3s_control_plane_ha (3 nodes)", "3 control-plane nodes"),
    ("k3s_server", "k3s_server (1 node)", "1 control-plane node"),
  ])
  func `a rival group qualifies the verdict, and the printed line selects it`(
    group: String, rival: String, selected: String
  ) throws {
    let directory = try TemporaryDirectory(files: [
      "hosts.ini": "[\(group)]\nn1\n[\(group)_ha]\nn1\nn2\nn3\n[k3s_agent]\nw1\n"
    ])
    let first = try directory.haplan("check .").stdout.inOneLine
    #expect(first.contains("? hosts: "), "\(first)")
    #expect(first.contains("unless the control plane is group \(rival)"), "\(first)")

    let screen = try directory.haplan("check .").stdout
    try directory.write(".haplan.yaml", try #require(screen.yamlBlock(startingWith: "clusters:")))
    let second = try directory.haplan("check -v .").stdout.inOneLine
    #expect(second.contains("Read as \(selected)") && !second.contains("unless"), "\(second)")
  }

  @Test(arguments: [
    "[k3s_cluster]\nn1\nw1\n", "[mysql_masters]\nn1\ndb1\ndb2\n", "[k3s_control_plane_old]\nn1\n",
    "[masters_etcd]\nn1\ne1\ne2\n",
  ])
  func `other groups are no rivals`(group: String) throws {
    let output = try check(["hosts.ini": Self.inventory + group])
    #expect(output.contains("x hosts (lab): ") && !output.contains("unless"), "\(output)")
  }

  private static func terraform(count: Int, network: String?) -> String {
    let addresses = (1...count).map { "\"\(network ?? "").\($0)\"" }.joined(separator: ", ")
    return network == nil
      ? "variable \"control_plane_count\" { default = \(count) }\n"
      : "variable \"control_plane_ips\" { default = [\(addresses)] }\n"
  }

  @Test func `Terraform that creates the inventory's machines is named, but is no rival`() throws {
    let output = try check([
      "hosts.ini": Self.inventory, "variables.tf": Self.terraform(count: 3, network: nil),
    ])
    #expect(output.contains("Terraform would create 3 control-plane nodes"), "\(output)")
    #expect(!output.contains("unless"), "\(output)")
  }

  @Test func `a rival file qualifies the verdict, and the printed line selects it`() throws {
    let directory = try TemporaryDirectory(files: [
      "hosts.ini": Self.inventory, "variables.tf": Self.terraform(count: 3, network: "10.9.0"),
    ])
    let first = try directory.haplan("check .").stdout.inOneLine
    #expect(
      first.contains("unless the control plane is the one in variables.tf (3 nodes)"), "\(first)")

    let line = try #require(first.firstMatch(of: /add `(exclude: .*?)` to \.haplan\.yaml/)?.1)
    try directory.write(".haplan.yaml", line + "\n")
    let second = try directory.haplan("check .").stdout.inOneLine
    #expect(second.contains("3 control-plane nodes") && !second.contains("unless"), "\(second)")
  }

  @Test func `a sample with another number of nodes is no rival`() throws {
    let output = try check([
      "hosts.ini": Self.inventory, "examples/ha/hosts.ini": "[k3s_server]\na\nb\nc\n",
    ])
    #expect(!output.contains("unless") && !output.contains("examples/ha"), "\(output)")
  }

  @Test func `a declared group does not merge another inventory that has it`() throws {
    let output = try check([
      "inventory/hosts.ini": "[quorum]\na\nb\nc\n", "inventory/lab.ini": "[quorum]\nd\n",
      ".haplan.yaml":
        "clusters: [{name: prod, paths: [inventory/hosts.ini], control-plane-group: quorum}]\n",
    ])
    #expect(output.contains("3 control-plane nodes"), "\(output)")
  }
}
