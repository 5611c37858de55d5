import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A fix for one cluster changes no other, however the two share a file.
@Suite struct SharedFileLawTests {
  struct Layout: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let prod: String
    let edge: String
    let variables: String
    var links: [String: String] = [:]
  }

  private static let layouts = [
    Layout(
      testDescription: "two links", prod: "prod/hosts.ini", edge: "edge/hosts.ini",
      variables: "common/all.yml",
      links: [
        "prod/group_vars/all.yml": "../../common/all.yml",
        "edge/group_vars/all.yml": "../../common/all.yml",
      ]),
    Layout(
      testDescription: "a link to the cluster's file", prod: "prod/hosts.ini",
      edge: "edge/hosts.ini",
      variables: "prod/group_vars/all.yml",
      links: ["edge/group_vars/all.yml": "../../prod/group_vars/all.yml"]),
    Layout(
      testDescription: "a linked directory", prod: "prod/hosts.ini", edge: "edge/hosts.ini",
      variables: "prod/group_vars/all.yml", links: ["edge/group_vars": "../prod/group_vars"]),
    Layout(
      testDescription: "sibling inventories", prod: "inventory/prod.ini",
      edge: "inventory/edge.ini",
      variables: "inventory/group_vars/all.yml"),
  ]

  private static func inventory(_ name: String, network: Int) -> String {
    let hosts = (1...3).map { "\(name)-\($0) ansible_host=10.\(network).0.\($0)\n" }
    return "[kube_control_plane]\n\(hosts.joined())[etcd:children]\nkube_control_plane\n"
  }

  private func repository(_ layout: Layout, lease: String) throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory(files: [
      layout.prod: Self.inventory("prod", network: 1),
      layout.edge: Self.inventory("edge", network: 2),
      layout.variables: "kube_scheduler_leader_elect_lease_duration: \(lease)\n",
      ".haplan.yaml":
        "overrides: [{paths: [\(layout.prod)], requirements: {controllerTakeover: 20s}}]\n",
    ])
    for (path, target) in layout.links {
      try FileManager.default.createDirectory(
        at: directory.file(path).deletingLastPathComponent(), withIntermediateDirectories: true)
      try FileManager.default.createSymbolicLink(
        atPath: directory.file(path).path, withDestinationPath: target)
    }
    return directory
  }

  @Test(arguments: layouts, ["improve --write", "check --fix"])
  func `the other cluster stays as it is`(layout: Layout, command: String) throws {
    for input in [".", layout.prod] {
      let directory = try repository(layout, lease: "15s")
      let before = try directory.haplan("convert \(layout.edge)").stdout
      let result = try directory.haplan("\(command) --unsafe-fixes \(input)")

      #expect(
        try directory.haplan("convert \(layout.edge)").stdout == before
          && before.contains("edge-3"), "\(input)")
      #expect(
        (result.stdout + result.stderr).inOneLine.contains("would also change the cluster"),
        "\(result)")
    }
  }

  @Test(arguments: layouts) func `a fault of both clusters is fixed once`(layout: Layout) throws {
    let directory = try repository(layout, lease: "5s")
    let result = try directory.haplan("check --isolated --fix --unsafe-fixes .")

    #expect(result.status == 0, "\(result)")
    #expect(
      try directory.read(layout.variables) == "kube_scheduler_leader_elect_lease_duration: 15s\n")
  }
}
