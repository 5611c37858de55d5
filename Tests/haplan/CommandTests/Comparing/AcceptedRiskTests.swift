import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A suppression accepts the risk that it was written for, and `diff` stops every other loss.
@Suite struct AcceptedRiskTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  private func run(_ command: String) throws -> Haplan.Result {
    let words = command.split(separator: " ").map(String.init)
    return try Haplan.run(words, env: ["COLUMNS": "400"], cwd: directory.url)
  }

  /// Writes `old/c.yaml` with its findings suppressed, and `new/c.yaml` with one more edit.
  private func accept(_ text: String, thenReplace old: String, with new: String) throws {
    try directory.write("old/c.yaml", text)
    _ = try run("check --add-ignore --reason known old")
    #expect(try run("check --fail-on warning old").status == 0)
    try directory.write("new/c.yaml", try directory.read("old/c.yaml").replacing(old, with: new))
  }

  private static let twoSites = """
    masters:
      - {name: m1, site: lyon, rack: r1}
      - {name: m2, site: lyon, rack: r2}
      - {name: m3, site: metz, rack: r3}
    etcd: stacked

    """

  @Test func `an accepted site does not accept a rack`() throws {
    try accept(Self.twoSites, thenReplace: "r2", with: "r1")
    #expect(try directory.read("old/c.yaml").contains("two-zone-control-plane(site lyon)]"))
    #expect(try run("check --fail-on warning new").status == 1)
    #expect(try run("diff old new").status == 1)
  }

  @Test func `an accepted requirement does not accept another`() throws {
    try accept(
      Self.twoSites + "survive: [1 site]\n", thenReplace: "[1 site]\n",
      with: "[1 site, 2 machines]\n")
    #expect(try run("check new").status == 1)
    #expect(try run("diff old new").status == 1)
  }

  @Test func `a comment without a subject hides a later risk from check but not from diff`() throws
  {
    let old = "# haplan: ignore-file[two-zone-control-plane] two sites\n" + Self.twoSites
    try directory.write("old/c.yaml", old)
    try directory.write("new/c.yaml", old.replacing("r2", with: "r1"))
    #expect(try run("check --fail-on warning new").status == 0)
    let result = try run("diff old new")
    #expect(result.status == 1 && result.stdout.contains("hidden by an earlier suppression"))
    let reworded = try directory.read("new/c.yaml").replacing("two sites", with: "and two racks")
    try directory.write("new/c.yaml", reworded)
    #expect(try run("diff old new").status == 0)
  }

  @Test(arguments: [(2, 1), (3, 0), (4, 0)])
  func `Terraform must not create fewer nodes than the inventory lists`(count: Int, status: Int32)
    throws
  {
    for (side, count) in [("old", 3), ("new", count)] {
      let hosts = (1...3).map { "k\($0) ansible_host=10.8.0.\($0)\n" }.joined()
      try directory.write("\(side)/ansible/hosts.ini", "[kube_control_plane]\n" + hosts)
      let addresses = (1...count).map { "\"10.8.0.\($0)\"" }.joined(separator: ", ")
      try directory.write(
        "\(side)/vms/main.tf", "variable \"master_ips\" { default = [\(addresses)] }\n")
    }
    #expect(try run("diff old new").status == status)
  }

  @Test(arguments: [
    ("loadBalancers: {count: 2, vip: 10.8.0.9}\n", "", 1),
    ("", "loadBalancers: {count: 2, vip: 10.8.0.9}\n", 0),
  ])
  func `removing every load balancer is a regression`(old: String, new: String, status: Int32)
    throws
  {
    try directory.write("old/c.yaml", "masters: 3\netcd: stacked\n" + old)
    try directory.write("new/c.yaml", "masters: 3\netcd: stacked\n" + new)
    #expect(try run("diff old new").status == status)
  }

  @Test func `a misspelled requirement is a warning with the right key`() throws {
    try directory.write("c.yaml", "masters: 3\netcd: stacked\nfailures_to_tolorate: 2\n")
    let result = try run("check --fail-on warning c.yaml")
    #expect(
      result.status == 1 && result.stdout.contains("failures_to_tolerate"), "\(result.stdout)")
  }

  @Test(arguments: [
    "check --output-file c.yaml c.yaml", "check --report json=c.yaml .",
    "table --output-file ./c.yaml .", "convert --output-file link.out c.yaml",
  ])
  func `a result never replaces an input`(command: String) throws {
    let file = try directory.write("c.yaml", Specs.sound)
    try FileManager.default.linkItem(at: file, to: directory.file("link.out"))
    let result = try run(command)
    #expect(result.status == 2 && result.stderr.contains("is an input"), "\(result.stderr)")
    #expect(try directory.read("c.yaml") == Specs.sound)
  }

  @Test func `a read-only file survives --overwrite`() throws {
    let plan = "plan --zones a,b,c --survive zone=1 --emit kubeadm --output-dir out --overwrite"
    #expect(try run(plan).status == 0)
    let file = try directory.write("out/cluster.yaml", "edited\n")
    try FileManager.default.setAttributes([.posixPermissions: 0o444], ofItemAtPath: file.path)
    let result = try run(plan)
    #expect(result.status == 2 && result.stderr.contains("read-only"), "\(result.stderr)")
    #expect(try directory.read("out/cluster.yaml") == "edited\n")
  }
}
