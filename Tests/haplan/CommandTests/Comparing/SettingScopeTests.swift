import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A setting or a generated suppression covers only what it was written for.
@Suite struct SettingScopeTests {
  private func spec(_ name: String) -> String {
    "name: \(name)\ncontrolPlane: {count: 2}\netcd: stacked\n"
  }

  private func status(_ arguments: String..., in directory: TemporaryDirectory) throws -> Int {
    Int(try Haplan.run(arguments, cwd: directory.url).status)
  }

  @Test func `each cluster follows its own fail-on in any order`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("dev/cluster.yaml", spec("dev"))
    try directory.write("dev/.haplan.yaml", "fail-on: never\n")
    try directory.write("live/cluster.yaml", spec("live"))
    #expect(try status("check", "dev", "live", in: directory) == 1)
    #expect(try status("check", "live", "dev", in: directory) == 1)

    try directory.write("live/cluster.yaml", spec("live").replacing("2", with: "3"))
    #expect(try status("check", "live", "dev", in: directory) == 0)
    #expect(try status("check", ".", in: directory) == 0)
    #expect(try status("check", "--fail-on", "error", ".", in: directory) == 1)
  }

  @Test func `a nested config without fail-on keeps that of the scan`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(".haplan.yaml", "fail-on: warning\n")
    try directory.write("dev/.haplan.yaml", "exclude: [old/]\n")
    try directory.write("dev/cluster.yaml", spec("dev").replacing("2", with: "9"))
    #expect(try status("check", ".", in: directory) == 1)
    #expect(try status("check", "dev", in: directory) == 0)
  }

  @Test func `accepting one cluster's finding on a shared line accepts no other`() throws {
    let directory = try TemporaryDirectory()
    let fleet = """
      etcd: stacked
      requirements:
        survive: [2 nodes]
      clusters:
        edge: {controlPlane: {count: 3}}
        core: {controlPlane: {count: 5}}

      """
    try directory.write("fleet.yaml", fleet)
    #expect(try status("check", "--add-ignore", "--reason", "small", ".", in: directory) == 0)

    let accepted = try String(
      contentsOf: directory.url.appending(path: "fleet.yaml"), encoding: .utf8)
    #expect(accepted.contains("ignore[requirement-unmet(2 nodes, cluster=edge)] small"))
    let shrunk = accepted.replacing("count: 5", with: "count: 3")
    try directory.write("fleet.yaml", shrunk)
    #expect(try status("check", ".", in: directory) == 1)

    // A comment without a cluster still covers all of them.
    try directory.write("fleet.yaml", shrunk.replacing(", cluster=edge", with: ""))
    #expect(try status("check", ".", in: directory) == 0)
  }

  @Test func `a plan suppresses only its own failure domain in its own cluster`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "hosts.csv",
      "name,ip,rack,chassis\nn1,10.5.0.1,r1,c1\nn2,10.5.0.2,r1,c2\nn3,10.5.0.3,r1,c3\n")
    let planned = try Haplan.run(
      ["plan", "hosts.csv", "--vip", "10.5.0.9", "-o", "yaml"], cwd: directory.url
    ).stdout
    func status(of spec: String) throws -> Int {
      Int(
        try Haplan.run(["check", "--profile", "prod", "--fail-on", "warning", "-"], text: spec)
          .status)
    }

    #expect(planned.contains("single-point-of-failure(rack r1, cluster="), "\(planned)")
    #expect(try status(of: planned) == 0)
    #expect(try status(of: planned.replacing(/chassis: c\d/, with: "chassis: c1")) == 1)
  }

  @Test func `init requires only what is proven`() throws {
    let directory = try TemporaryDirectory()
    let hosts = "k1 zone=east\nk2 zone=west\nk3\n"
    try directory.write(
      "hosts.ini", "[kube_control_plane]\n\(hosts)[etcd:children]\nkube_control_plane\n")
    #expect(try status("init", in: directory) == 0)
    #expect(try status("check", "--severity", "requirements=error", ".", in: directory) == 0)
  }

  @Test func `improve reports no trade-off against an upper bound`() throws {
    let spec = """
      name: shop
      controlPlane: {zones: {a: 1, b: 1, c: 1}}
      etcd: {topology: external, members: [{name: e1}, {name: e2}, {name: e3}, {name: e4}]}
      """
    let output = try Haplan.run(["improve", "-"], text: spec).stdout
    #expect(output.contains("After the fix") && !output.contains("instead of ≤"), "\(output)")
  }
}
