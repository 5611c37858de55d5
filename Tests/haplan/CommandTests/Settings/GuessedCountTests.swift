import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Guesses are labeled, and `init` drafts the entries that confirm them.
@Suite struct GuessedCountTests {
  private static let masters = "[k8s_masters]\nm1\nm2\n[etcd]\nm1\nm2\n"
  private static let kubespray = "[kube_control_plane]\nm1\nm2\nm3\n[etcd]\nm1\nm2\nm3\n"
  private static let terraform = "variable \"control_plane_count\" {\n  default = 2\n}\n"
  private static let command = "/usr/bin/kube-apiserver --etcd-servers=http://10.0.0.1:2379\n"

  private func directory(_ files: [String: String]) throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text) }
    return directory
  }

  private func run(_ arguments: String..., in directory: TemporaryDirectory) throws -> Haplan.Result
  {
    try Haplan.run(arguments, env: ["COLUMNS": "400"], cwd: directory.url)
  }

  private func names(in directory: TemporaryDirectory) throws -> [String] {
    let clusters = try run("check", "-o", "json", in: directory).json()["clusters"]
    return (clusters as? [[String: Any]] ?? []).compactMap { $0["name"] as? String }
  }

  @Test(arguments: [
    ("main.tf", terraform.replacing("2", with: "3"), "main.tf:2 (a variable's default)"),
    ("examples/hosts.ini", masters, "group k8s_masters, examples/hosts.ini:1 (an example file)"),
    ("examples/hosts.ini", kubespray, "examples/hosts.ini:1 (an example file)"),
    (
      "examples/k8s.sh", "apt-get install kubeadm\nMASTERS=(10.0.0.1 10.0.0.2 10.0.0.3)\n",
      "a shell variable, examples/k8s.sh:2"
    ),
  ])
  func `a guessed count is labeled and does not fail the run`(
    path: String, text: String, source: String
  )
    throws
  {
    let result = try run("check", "-v", "--profile", "prod", in: directory([path: text]))
    #expect(result.stdout.contains(source) && result.status == 0, "\(result.stdout)")

    // Only kubespray's inventory gives a complete verdict, which needs no confirmation.
    let screen = try run("check", "--profile", "prod", in: directory([path: text])).stdout
    let asks = screen.contains(/Next .*\.haplan\.yaml/)
    #expect(asks == (text != Self.kubespray))
  }

  @Test func `confirming the guess that init drafts makes it an error`() throws {
    let directory = try directory(["prod/hosts.ini": Self.masters + "[hybrid]\nh1\n"])
    #expect(try run("init", in: directory).status == 0)
    #expect(try run("check", "--profile", "prod", in: directory).status == 0)
    let draft = try directory.read(".haplan.yaml")
    try directory.write(
      ".haplan.yaml", draft.replacing("# control-plane-group", with: "control-plane-group"))
    let result = try run("check", "--profile", "prod", in: directory)
    #expect(result.status == 1 && !result.stdout.contains("Source"), "\(draft)\(result.stdout)")
  }

  @Test func `the draft changes no verdict and lists unknown inventories`() throws {
    let directory = try directory([
      "prod/inventory/hosts.ini": Self.kubespray, "lab/terraform/main.tf": Self.terraform,
      "examples/hosts.ini": Self.masters, "edge/fleet.ini": "[heads]\nh1 ansible_host=10.0.0.1\n",
    ])
    let before = try run("check", in: directory).stdout
    #expect(try names(in: directory) == ["lab", "prod"])
    #expect(try run("init", in: directory).status == 0)
    #expect(try directory.read(".haplan.yaml").contains("The groups are heads (1)"))
    let after = try run("check", in: directory).stdout
    // Only the steps change, because the entries exist now.
    let steps = #/( +|\n)Next .*\n|to confirm it, .*/#
    #expect(after.replacing(steps, with: "") == before.replacing(steps, with: ""))
    #expect(after.contains("complete the entry lab in .haplan.yaml"), "\(after)")
  }

  @Test func `a cluster takes the value of cluster_name`() throws {
    let files = ["hosts.ini": Self.kubespray, "group_vars/all.yml": "cluster_name: shop\n"]
    #expect(try names(in: directory(files)) == ["shop"])
  }

  @Test func `a table and a baseline with the former name still match`() throws {
    let directory = try directory(["prod/hosts.ini": Self.masters])
    try directory.write(".haplan.yaml", "clusters: [{name: hosts, paths: [prod]}]\n")
    try directory.write("out.md", run("table", "-o", "markdown", "prod", in: directory).stdout)
    _ = try run("check", "--write-baseline", "base.json", "prod", in: directory)
    try directory.write(".haplan.yaml", "baseline: base.json\n")
    let table = try run("table", "--check", "out.md", "prod", in: directory)
    #expect(table.status == 0, "\(table.stderr)")
    #expect(try run("check", "--fail-on", "note", "prod", in: directory).status == 0)
  }

  @Test(arguments: [("m1/start.sh", true), ("m2/start.sh", false)])
  func `a script that repeats its machine's unit is the same component`(path: String, isSame: Bool)
    throws
  {
    let directory = try directory([
      path: "#!/bin/sh\n" + Self.command,
      "m1/kube-apiserver.service": "[Service]\nExecStart=" + Self.command,
    ])
    #expect(try run("inputs", "-v", in: directory).stdout.contains("[repeated-command]") == isSame)
    #expect(try !run("inputs", in: directory).stdout.contains("[repeated-command]"))
  }
}
