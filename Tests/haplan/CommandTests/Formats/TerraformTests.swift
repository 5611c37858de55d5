import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Terraform roots are read as Terraform reads them.
@Suite struct TerraformTests {
  private static let variables = """
    variable "control_plane_count" {
      default = 1
    }

    """

  private static func servers(_ name: String, _ count: String) -> String {
    "resource \"hcloud_server\" \"\(name)\" {\n  \(count)\n  labels = { k8s = true }\n}\n"
  }

  private func check(_ files: [String: String], _ paths: [String] = ["."]) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text) }
    return try Haplan.run(["check", "-o", "json"] + paths, cwd: directory.url)
  }

  /// Returns the number of etcd members of each cluster, in ascending order; 0 if it is unknown.
  private func members(_ files: [String: String], _ paths: [String] = ["."]) throws -> [Int] {
    let clusters = try check(files, paths).json()["clusters"] as? [[String: Any]] ?? []
    return clusters.map { ($0["etcd"] as? [String: Any])?["voters"] as? Int ?? 0 }.sorted()
  }

  @Test func `a database's master is no node, and hides none`() throws {
    let database =
      "# Used by the k8s cluster.\nresource \"aws_db_instance\" \"main\" {\n  master_count = 2\n}\n"
    let nodes = Self.servers("master", "count = 3")
    #expect(try members(["main.tf": database + nodes]) == [3])
    #expect(try members(["main.tf": database + "  " + nodes]) == [3])
    #expect(try check(["main.tf": database]).stderr.contains("no control-plane config found"))
  }

  @Test func `variable files apply in Terraform's order`() throws {
    var files = ["variables.tf": Self.variables]
    let layers = [
      ("terraform.tfvars", "control_plane_count = 2"),
      ("terraform.tfvars.json", #"{"control_plane_count": 3}"#),
      ("a.auto.tfvars.json", #"{"control_plane_count": 4}"#),
      ("b.auto.tfvars", "control_plane_count = 5"),
    ]
    for (index, (name, text)) in layers.enumerated() {
      files[name] = text
      #expect(try members(files) == [index + 2], "\(name)")
    }
    #expect(try members(files, ["variables.tf"]) == [5])
    #expect(try members(files, Array(files.keys)) == [5])
  }

  @Test func `each environment's variable file is a cluster`() throws {
    let files = [
      "variables.tf": Self.variables, "prod.tfvars": "control_plane_count = 5",
      "staging.tfvars": "control_plane_count = 3",
    ]
    #expect(try members(files) == [3, 5])
    #expect(try members(files, ["prod.tfvars"]) == [5])
  }

  @Test func `overrides and OpenTofu files replace blocks`() throws {
    let two = Self.servers("control_plane", "count = 2")
    let three = Self.servers("control_plane", "count = 3")
    #expect(try members(["main.tf": two, "override.tf": three]) == [3])
    #expect(try members(["main.tf": two, "main.tofu": three]) == [3])
  }

  @Test func `resources in several files form one cluster`() throws {
    let files = [
      "first.tf": Self.servers("first_master", ""),
      "rest.tf": Self.servers("masters", "for_each = toset(local.names)"),
      "locals.tf": "locals {\n  names = [\"b\", \"c\", \"c\"]\n}\n",
    ]
    #expect(try members(files) == [3])
  }

  @Test func `a module is evaluated once for each enabled call`() throws {
    func call(_ name: String, _ arguments: String) -> String {
      "module \"\(name)\" {\n  source = \"../../cluster\"\n  \(arguments)\n}\n"
    }
    let files = [
      "cluster/main.tf": Self.servers("masters", "count = var.size"),
      "cluster/variables.tf": "variable \"size\" {\n  default = 2\n}\n",
      "envs/prod/main.tf": call("prod", "size = var.nodes")
        + call("old", "count = var.keep ? 1 : 0"),
      "envs/prod/terraform.tfvars": "nodes = 5\nkeep = false\n",
      "envs/test/main.tf": call("test", "size = 3"),
    ]
    #expect(try members(files) == [3, 5])
  }

  @Test func `a computed count is unknown, with a hint`() throws {
    let files = ["main.tf": Self.servers("masters", "count = data.external.size.result.n")]
    #expect(try members(files) == [0])
    #expect(try check(files).stdout.contains("terraform show -json"))
  }

  @Test func `state and the output of terraform show list the same machines`() throws {
    let values = ["a", "a", "b"].enumerated().map {
      #"{"name": "cp-\#($0)", "location": "\#($1)", "ipv4_address": "10.0.0.\#($0 + 1)"}"#
    }
    let head = #""mode": "managed", "type": "hcloud_server", "name": "control_plane""#
    let instances = values.map { #"{"attributes": \#($0)}"# }.joined(separator: ",")
    let resources = values.map { #"{\#(head), "values": \#($0)}"# }.joined(separator: ",")
    let documents = [
      "terraform.tfstate": #""resources": [{\#(head), "instances": [\#(instances)]}]"#,
      "show.json": #""values": {"root_module": {"resources": [\#(resources)]}}"#,
    ]
    for (name, body) in documents {
      let files = [name: #"{"terraform_version": "1.11.0", \#(body)}"#]
      #expect(try members(files) == [3], "\(name)")
      #expect(try check(files).stdout.contains("but not of zone a"), "\(name)")
    }
  }

  /// Returns the output of `terraform show -json` with one machine for each module address.
  private static func shown(
    _ machines: [(module: String, values: String)], type: String = "hcloud_server"
  ) -> String {
    let modules = machines.map { module, values in
      let resource = #"{"type": "\#(type)", "name": "control_plane", "values": {\#(values)}}"#
      return #"{"address": \#(module.debugDescription), "resources": [\#(resource)]}"#
    }
    return #"{"terraform_version": "1.11.0", "values": {"root_module": {"child_modules": ["#
      + modules.joined(separator: ",") + "]}}}"
  }

  /// The addresses are those of developer.hashicorp.com/terraform/cli/state/resource-addressing.
  @Test(arguments: [
    ([#"module.env["a"]"#, #"module.env["b"]"#, #"module.env["b"]"#], [1, 2]),
    (["", "", "", "module.lab"], [1, 3]),
    (["module.masters[0]", "module.masters[1]", "module.masters[2]"], [3]),
    (["module.a.module.vm[0]", "module.a.module.vm[1]", "module.b.module.vm[0]"], [1, 2]),
    (["module.bootstrap", "", ""], [3]),
  ])
  func `module instances in a state are clusters or nodes`(modules: [String], sizes: [Int]) throws {
    #expect(try members(["show.json": Self.shown(modules.map { ($0, "") })]) == sizes)
  }

  @Test func `what is created outranks the name of a variable`() throws {
    let variables = "variable \"master_count\" {\n  default = 5\n}\n"
    let conditional = Self.servers("masters", "count = false ? var.master_count : 2")
    #expect(try members(["main.tf": variables + conditional]) == [2])
    let call = "module \"k8s\" {\n  source = \"./k8s\"\n  master_count = var.master_count\n}\n"
    #expect(
      try members(["main.tf": variables + call, "k8s/main.tf": variables + conditional]) == [2])
    let files = [
      "main.tf": variables + Self.servers("masters", "count = var.master_count"),
      "show.json": Self.shown([("", ""), ("", "")]),
    ]
    #expect(try members(files) == [2])
    #expect(try members(files, ["main.tf", "show.json"]) == [2])
  }

  @Test(arguments: [
    ("count = 5", 5), ("count = max(1, 2)", 0),
    ("for_each = {for host in local.hosts: host.id => host}", 2),
    ("for_each = {for host in local.hosts: host.id => host if host.on}", 0),
  ])
  func `each instance of a machine module is a node`(repetition: String, size: Int) throws {
    let files = [
      "main.tf": "locals {\n  hosts = [{ id = \"a\" }, { id = \"b\" }]\n}\n"
        + "module \"control_plane\" {\n  source = \"./vm\"\n  \(repetition)\n}\n",
      "vm/main.tf": Self.servers("control_plane", ""),
    ]
    #expect(try members(files) == [size])
  }

  /// The attributes are those in each provider's documentation of the resource.
  @Test(arguments: [
    ("azurerm_linux_virtual_machine", #""location": "uksouth", "zone": "N""#, "any 1 zone"),
    ("proxmox_virtual_environment_vm", #""node_name": "pveN""#, "any 1 hypervisor"),
    ("vsphere_virtual_machine", #""host_system_id": "host-9""#, "not of hypervisor host-9"),
  ])
  func `providers name failure domains differently`(
    type: String, values: String, verdict: String
  ) throws {
    let machines = ["1", "2", "3"].map { ("", values.replacing("N", with: $0)) }
    let output = try check(["show.json": Self.shown(machines, type: type)]).stdout
    #expect(output.contains(verdict) && !output.contains("zone uksouth"), "\(output)")
  }

  @Test(.slow) func `circular and exponentially growing definitions do not hang`() throws {
    let doubling = (1...60).map { "  l\($0) = [local.l\($0 - 1), local.l\($0 - 1)]\n" }.joined()
    let files = [
      "main.tf": "locals {\n  l0 = local.l60\n\(doubling)}\n"
        + "module \"again\" {\n  source = \"./\"\n}\n" + Self.servers("masters", "count = local.l0")
    ]
    #expect(try members(files) == [0])
  }
}
