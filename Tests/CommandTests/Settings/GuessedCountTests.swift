import Foundation
import Testing

/// Guesses are labeled, and `init` drafts the entries that confirm them.
@Suite struct GuessedCountTests {
  private static let masters = "[k8s_masters]\nm1\nm2\n[etcd]\nm1\nm2\n"
  private static let kubespray = "[kube_control_plane]\nm1\nm2\nm3\n[etcd]\nm1\nm2\nm3\n"
  private static let terraform = "variable \"control_plane_count\" {\n  default = 2\n}\n"
  private static let command = "/usr/bin/kube-apiserver --etcd-servers=http://10.0.0.1:2379\n"

  private func folder(_ files: [String: String]) throws -> Folder {
    let folder = try Folder()
    for (path, text) in files { try folder.write(path, text) }
    return folder
  }

  private func run(_ arguments: String..., in folder: Folder) throws -> Haplan.Result {
    try Haplan.run(arguments, env: ["COLUMNS": "400"], cwd: folder.url)
  }

  private func names(in folder: Folder) throws -> [String] {
    let clusters = try run("check", "-o", "json", in: folder).json()["clusters"]
    return (clusters as? [[String: Any]] ?? []).compactMap { $0["name"] as? String }
  }

  @Test(arguments: [
    ("hosts.ini", masters, "group k8s_masters, hosts.ini:1 (guessed from its name)"),
    ("main.tf", terraform, "main.tf:2 (guessed from its name, a variable's default)"),
    ("examples/hosts.ini", kubespray, "examples/hosts.ini:1 (an example file)"),
    ("k8s.sh", "# kubeadm\nMASTERS=(10.0.0.1 10.0.0.2 10.0.0.3)\n", "a shell variable, k8s.sh:2"),
  ])
  func `a guessed count is labeled and does not fail the run`(
    path: String, text: String, source: String
  )
    throws
  {
    let result = try run("check", "--profile", "prod", in: folder([path: text]))
    #expect(result.stdout.contains(source) && result.status == 0, "\(result.stdout)")
    #expect(result.stdout.contains("to confirm, set `control-plane"))
  }

  @Test func `confirming the guess that init drafts makes it an error`() throws {
    let folder = try folder(["prod/hosts.ini": Self.masters])
    #expect(try run("init", in: folder).status == 0)
    #expect(try run("check", "--profile", "prod", in: folder).status == 0)
    let draft = try folder.read(".haplan.yaml")
    try folder.write(
      ".haplan.yaml", draft.replacing("# control-plane-group", with: "control-plane-group"))
    let result = try run("check", "--profile", "prod", in: folder)
    #expect(result.status == 1 && !result.stdout.contains("Source"), "\(draft)\(result.stdout)")
  }

  @Test func `the draft changes no verdict and lists unknown inventories`() throws {
    let folder = try folder([
      "prod/inventory/hosts.ini": Self.kubespray, "lab/terraform/main.tf": Self.terraform,
      "examples/hosts.ini": Self.masters, "edge/fleet.ini": "[heads]\nh1 ansible_host=10.0.0.1\n",
    ])
    let before = try run("check", in: folder).stdout
    #expect(try names(in: folder) == ["lab", "prod"])
    #expect(try run("init", in: folder).status == 0)
    #expect(try folder.read(".haplan.yaml").contains("The groups are heads (1)"))
    // Only the step that was just taken is gone.
    let step = /run `haplan init --clusters` to list this cluster in .haplan.yaml\n +/
    #expect(try run("check", in: folder).stdout == before.replacing(step, with: ""))
  }

  @Test func `a cluster takes the value of cluster_name`() throws {
    let files = ["hosts.ini": Self.kubespray, "group_vars/all.yml": "cluster_name: shop\n"]
    #expect(try names(in: folder(files)) == ["shop"])
  }

  @Test func `a table and a baseline with the former name still match`() throws {
    let folder = try folder(["prod/hosts.ini": Self.masters])
    try folder.write(".haplan.yaml", "clusters: [{name: hosts, paths: [prod]}]\n")
    try folder.write("out.md", run("table", "-o", "markdown", "prod", in: folder).stdout)
    _ = try run("check", "--write-baseline", "base.json", "prod", in: folder)
    try folder.write(".haplan.yaml", "baseline: base.json\n")
    let table = try run("table", "--check", "out.md", "prod", in: folder)
    #expect(table.status == 0, "\(table.stderr)")
    #expect(try run("check", "--fail-on", "note", "prod", in: folder).status == 0)
  }

  @Test(arguments: [("m1/start.sh", true), ("m2/start.sh", false)])
  func `a script that repeats its machine's unit is the same component`(path: String, isSame: Bool)
    throws
  {
    let folder = try folder([
      path: "#!/bin/sh\n" + Self.command,
      "m1/kube-apiserver.service": "[Service]\nExecStart=" + Self.command,
    ])
    #expect(try run("inputs", in: folder).stdout.contains("[repeated-command]") == isSame)
  }
}
