import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The place, the name and the encoding of a file do not hide its cluster.
@Suite struct FilePlacementTests {
  private static func inventory(_ count: Int, network: String) -> String {
    let hosts = (1...count).map { "n\($0) ansible_host=\(network).\($0)\n" }.joined()
    return "[kube_control_plane]\n\(hosts)[etcd:children]\nkube_control_plane\n"
  }

  @Test(.requires("git")) func `only the untracked files of an ignored directory are skipped`()
    throws
  {
    let directory = try TemporaryDirectory()
    try directory.write("private/prod/hosts.ini", Self.inventory(2, network: "10.1.0"))
    #expect(try Haplan.shell("git init -q . && git add .", [], cwd: directory.url).status == 0)
    try directory.write("private/lab/hosts.ini", Self.inventory(3, network: "10.2.0"))
    try directory.write(".gitignore", "private/\n")
    let result = try Haplan.run(["check", "."], cwd: directory.url)
    #expect(result.stdout.contains("private/prod/hosts.ini:"))
    #expect(result.stderr.contains("skipped private/lab: listed in .gitignore"))
  }

  @Test func `diff pairs a moved cluster by its machines`() throws {
    let directory = try TemporaryDirectory()
    for side in ["old", "new"] {
      try directory.write("\(side)/lab/hosts.ini", Self.inventory(3, network: "10.2.0"))
    }
    try directory.write("old/east/hosts.ini", Self.inventory(5, network: "10.1.0"))
    try directory.write("new/west/hosts.ini", Self.inventory(3, network: "10.1.0"))
    let result = try Haplan.run(["diff", "old", "new"], cwd: directory.url)
    #expect(result.status == 1)
    #expect(result.stdout.contains("1 cluster got worse, 1 unchanged"))
  }

  @Test func `check and plan read the same sheet from Excel`() throws {
    let directory = try TemporaryDirectory()
    let rows = ["Zürich", "Genève", "Bern"].enumerated().flatMap { index, site in
      ["master", "etcd"].map { "n\(index);DHCP;\($0);\(site);In Production\r\n" }
    }
    let text = "Name;\"IP\nAddress\";Node Type;Site;Status\r\n" + rows.joined()
    try directory.write("a.csv", "\u{FEFF}" + text)
    let checked = try Haplan.run(["check", "a.csv"], cwd: directory.url).stdout
    #expect(
      checked.contains("3 control-plane nodes (sites Zürich, Genève, Bern) with stacked etcd"))
    let planned = try Haplan.run(["plan", "a.csv"], cwd: directory.url)
    #expect(planned.status == 0 && planned.stdout.contains("Genève"))
  }

  @Test func `plan does not choose from the masters of several clusters`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("a.csv", "Name,Role,Cluster\na,master,x\nb,master,x\nc,master,y\n")
    let result = try Haplan.run(["plan", "a.csv"], cwd: directory.url)
    #expect(result.status == 2)
    #expect((result.stdout + result.stderr).contains("this list has several clusters"))
  }
}
