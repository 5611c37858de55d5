import CommandTestSupport
import Foundation
import TestSupport

/// A repository with three clusters, a design page with prose, and a baseline, and the edits that a team makes.
struct TeamRepository {
  enum Edit: CaseIterable {
    case breakQuorum, breakLease, fix, rename, add, remove, syntaxError
  }

  struct BaselineEntry: Decodable, Hashable {
    let rule: String
    let path: String
    let fingerprint: String
    let owner: String?
    let expires: String?
  }

  static let page = "design.md"
  static let baseline = "baseline.json"

  let directory: TemporaryDirectory
  var specs = [
    TeamSpec(path: "clusters/a.yaml", name: "edge", nodeCount: 2),
    TeamSpec(path: "clusters/b.yaml", name: "prod", nodeCount: 5),
    TeamSpec(path: "clusters/c.yaml", name: "staging", nodeCount: 4),
  ]
  /// Makes each new name and owner unique.
  private var serial = 0

  init() throws {
    directory = try TemporaryDirectory()
    for spec in specs { try directory.write(spec.path, spec.text) }

    let tables = try run(["table", "-o", "markdown", "clusters"]).stdout
    let annotated = tables.replacing("\n-->\n", with: "\n-->\n\nWe reviewed this in March.\n")
      .replacing(
        "<!-- haplan table", with: "The details follow.\n\n<!-- haplan table", maxReplacements: 1)
    try directory.write(Self.page, "{{< toc >}}\n\n# Design\n\n\(annotated)\nThe end.\n")

    _ = try run(["check", "--write-baseline", Self.baseline, "clusters"])
    try assignOwners()
  }

  func run(_ arguments: [String]) throws -> Haplan.Result {
    try Haplan.run(arguments, cwd: directory.url)
  }

  mutating func apply(_ edit: Edit, using random: inout SeededRandom) throws {
    serial += 1
    let index = random.below(specs.count)

    switch edit {
    case .breakQuorum: specs[index].nodeCount = random.pick([2, 4])
    case .breakLease: specs[index].hasShortLease = true
    case .syntaxError: specs[index].hasSyntaxError = true
    case .rename: specs[index].name = "renamed\(serial)"
    case .add: specs.append(TeamSpec(path: "clusters/new\(serial).yaml", name: "added\(serial)"))
    case .fix:
      specs[index].nodeCount = random.pick([3, 5])
      specs[index].hasShortLease = false
    case .remove:
      if specs.count <= 2 { return }
      try FileManager.default.removeItem(at: directory.file(specs.remove(at: index).path))
    }
    try saveSpecs()
  }

  mutating func fixSyntaxErrors() throws {
    for index in specs.indices { specs[index].hasSyntaxError = false }
    try saveSpecs()
  }

  func saveSpecs() throws {
    for spec in specs { try directory.write(spec.path, spec.text) }
  }

  /// Gives each new baseline entry an owner and an expiry date.
  mutating func assignOwners() throws {
    let text = try directory.read(Self.baseline).replacing(/"owner": null/) { _ in
      serial += 1
      return "\"owner\": \"team\(serial)\""
    }
    try directory.write(
      Self.baseline, text.replacing("\"expires\": null", with: "\"expires\": \"2999-01-31\""))
  }

  static func entries(inBaseline text: String) throws -> [BaselineEntry] {
    struct File: Decodable { let accepted: [BaselineEntry] }
    return try JSONDecoder().decode(File.self, from: Data(text.utf8)).accepted
  }
}
