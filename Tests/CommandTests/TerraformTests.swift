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
    let folder = try Folder()
    for (path, text) in files { try folder.write(path, text) }
    return try Haplan.run(["check", "-o", "json"] + paths, cwd: folder.url)
  }

  /// Returns the number of etcd members of each cluster, in ascending order; 0 if it is unknown.
  private func members(_ files: [String: String], _ paths: [String] = ["."]) throws -> [Int] {
    let clusters = try check(files, paths).json()["clusters"] as? [[String: Any]] ?? []
    return clusters.map { ($0["etcd"] as? [String: Any])?["voters"] as? Int ?? 0 }.sorted()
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

  @Test(.slow) func `circular and exponentially growing definitions do not hang`() throws {
    let doubling = (1...60).map { "  l\($0) = [local.l\($0 - 1), local.l\($0 - 1)]\n" }.joined()
    let files = [
      "main.tf": "locals {\n  l0 = local.l60\n\(doubling)}\n"
        + "module \"again\" {\n  source = \"./\"\n}\n" + Self.servers("masters", "count = local.l0")
    ]
    #expect(try members(files) == [0])
  }
}
