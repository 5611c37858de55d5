import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Inputs that once crashed haplan, or made it write in the wrong place.
@Suite struct HostileInputTests {
  @Test(arguments: ["/", "//", "@", "a/@"])
  func `an image without a name is read`(image: String) throws {
    let pod = """
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd}
      spec: {containers: [{name: etcd, image: "\(image)", command: [etcd, --name=a]}]}
      """
    #expect(try Haplan.run(["check", "-"], text: pod).status == 0)
  }

  @Test func `a scan does not fix the target of a symlink outside the directory`() throws {
    let directory = try TemporaryDirectory()
    let unit = MachineFiles.unit("etcd", "--heartbeat_interval=200")
    try directory.write("repo-other/etcd.service", unit)
    try directory.write("repo/README", "")
    try FileManager.default.createSymbolicLink(
      atPath: directory.file("repo/etcd.service").path,
      withDestinationPath: "../repo-other/etcd.service")
    for flags in [["--fix"], ["--add-ignore"]] {
      let result = try Haplan.run(["check", "repo"] + flags, cwd: directory.url)
      #expect(result.stderr.contains("outside the scanned directory"), "\(result.stderr)")
      #expect(try directory.read("repo-other/etcd.service") == unit)
    }
    _ = try Haplan.run(["check", "--fix", "repo/etcd.service"], cwd: directory.url)
    #expect(try directory.read("repo-other/etcd.service").contains("--heartbeat-interval"))
  }

  @Test func `a UTF-16 config file applies`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", Specs.twoMembers)
    let config = try #require("ignore: [etcd-two-members]\r\n".data(using: .utf16))
    try directory.write(".haplan.yaml", config)
    let result = try Haplan.run(["check", "."], cwd: directory.url)
    #expect(result.status < 2 && !result.stdout.contains("[etcd-two-members]"), "\(result)")
  }
}
