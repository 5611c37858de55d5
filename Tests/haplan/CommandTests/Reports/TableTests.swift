import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The output formats of `table`, and the staleness check for saved tables.
@Suite struct TableTests {
  static let prod = Specs.spec(
    named: "prod", "controlPlane: {zones: {a: 1, b: 1, c: 1}, etcdEndpoints: local}",
    "etcd: stacked", "loadBalancers: {zones: {a: 1, b: 1}}",
    "assumptions: {node: {unavailability: 0.004}}")
  static let other = prod.replacing("{a: 1, b: 1, c: 1}", with: "{a: 2, b: 1}")

  private func table(_ words: String..., of text: String = prod) throws -> Haplan.Result {
    try Haplan.run(["table"] + words + ["-"], text: text)
  }

  @Test(arguments: ["markdown", "html", "json"])
  func `a saved table stays valid until a fact changes`(_ format: String) throws {
    let directory = try TemporaryDirectory()
    let written = try table("-o", format).stdout
    let file = try directory.write("ha", "\n" + written).path
    let fresh = try table("--check", file)
    #expect(fresh.status == 0 && fresh.stdout.isEmpty && fresh.stderr.isEmpty)
    let stale = try table("--check", file, of: Self.other)
    #expect(stale.status == 1 && stale.stdout.isEmpty)
    #expect(stale.stderr.contains("is stale: "))
    #expect(stale.stderr.contains("\nhaplan: to update it, run: haplan table "))
  }

  @Test func `wording may change, figures and names may not`() throws {
    let directory = try TemporaryDirectory()
    let text = try table("-o", "markdown").stdout
    func status(_ old: String, _ new: String) throws -> Int32 {
      #expect(text.contains(old))
      let file = try directory.write(
        "ha.md", "# Design\n\n\(text.replacing(old, with: new))\nBye 7\n")
      return try table("--check", file.path).status
    }
    #expect(try status("Failover", "Takeover") == 0)
    #expect(try status("control-plane nodes", "hosts") == 0)
    #expect(try status("| 1 |", "| 2 |") == 1)
    #expect(try status("| up |", "| down |") == 1)
    #expect(try status("any 1 zone", "any 2 zones") == 1)
    #expect(try status("control-plane works", "control-plane down") == 1)
    #expect(try status("cluster prod\n", "cluster test\n") == 1)
    #expect(try status("<!-- haplan facts v1", "<!-- nothing") == 1)
  }

  /// The fixture is from version 0.1.0, before tables had groups.
  @Test func `embedded tables stay valid, and a stale one reports the change`() throws {
    let document = "Tests/haplan/CommandTests/Fixtures/table-v1.md"
    let fresh = try Haplan.run(["table", "--check", document, "examples/bad/two-zones"])
    #expect(fresh.status == 0 && fresh.stderr.isEmpty, "\(fresh.stderr)")
    let directory = try TemporaryDirectory()
    let spec = try String(
      contentsOf: Haplan.root.appendingPathComponent("examples/bad/two-zones/cluster.yaml"),
      encoding: .utf8)
    try directory.write("two-zones.yaml", spec.replacing("zone: b}}", with: "zone: a}}"))
    let text = try String(
      contentsOf: Haplan.root.appendingPathComponent(document), encoding: .utf8)
    try directory.write("d.md", "Above 1\r\n\r\n\(text)\nBelow 2\n")
    let stale = try Haplan.run(["table", "--check", "d.md", "two-zones.yaml"], cwd: directory.url)
    #expect(stale.status == 1)
    #expect(
      stale.stderr.contains("cluster two-zones: zones that can be lost: 0 of 2 → 0 of 1"),
      "\(stale.stderr)")
    #expect(
      stale.stderr.hasSuffix(
        "haplan: to update it, run: haplan table --update d.md two-zones.yaml\n"))
    let renewed = try Haplan.run(
      ["table", "--update", "d.md", "two-zones.yaml"], cwd: directory.url)
    #expect(renewed.status == 0 && renewed.stdout.isEmpty)
    #expect(
      renewed.stderr
        == "haplan: d.md: updated the table of cluster two-zones\n"
    )
    let new = try directory.read("d.md")
    #expect(new.hasPrefix("Above 1\r\n") && new.hasSuffix("-->\n\nBelow 2\n"))
    #expect(
      try Haplan.run(["table", "--check", "d.md", "two-zones.yaml"], cwd: directory.url).status == 0
    )
  }

  /// Earlier releases recorded neither the scheduler failover time nor the basis of their figures.
  @Test func `newly reported facts do not make a table stale`() throws {
    let directory = try TemporaryDirectory()
    let text = try table("-o", "markdown").stdout
    let line = try #require(text.split(separator: "\n").first { $0.hasPrefix("schedulerTakeover") })
    try directory.write("ha.md", text.replacing("\(line)\n", with: ""))
    let fresh = try table("--check", directory.file("ha.md").path)
    #expect(
      fresh.status == 0 && fresh.stderr.contains("failover of the scheduler: unknown → 13"),
      "\(fresh)")
    let report = try table("-o", "json").stdout
    let key = try #require(report.split(separator: "\n").first { $0.contains("\"conditions\"") })
    try directory.write("ha.json", report.replacing("\(key)\n", with: ""))
    #expect(try table("--check", directory.file("ha.json").path).status == 0)
    #expect(try table("--check", directory.file("ha.json").path, of: Self.other).status == 1)
    // A figure that was unknown may or may not still be valid.
    let open = text.replacing("zone 1 of 3", with: "zone unknown")
    #expect(open != text)
    try directory.write("ha.md", open)
    #expect(try table("--check", directory.file("ha.md").path).status == 0)
    #expect(try table("--check", directory.file("ha.md").path, of: Self.other).status == 1)
  }

  @Test func `a document without a table fails --check, and is not modified`() throws {
    let directory = try TemporaryDirectory()
    let file = try directory.write("ha.md", "# Design\n").path
    let result = try table("--check", file)
    #expect(result.status == 1 && result.stderr.contains("no haplan table"))
    #expect(try directory.read("ha.md") == "# Design\n")
  }

  @Test func `a stale figure is reported with both values`() throws {
    let directory = try TemporaryDirectory()
    let file = try directory.write("ha.md", try table("-o", "markdown").stdout).path
    let stale = try table("--check", file, of: Self.other)
    #expect(
      stale.stderr.contains("cluster prod: zones that can be lost: 1 of 3 → 0 of 2\n"),
      "\(stale.stderr)")
  }

  /// COLUMNS is unset, as in a pipe.
  @Test(.slow, arguments: Example.all.sliced)
  func `the table of every example fits 80 columns`(_ example: Example) throws {
    let text = try Haplan.run(["table", "-o", "text", example.path]).stdout
    for line in text.split(separator: "\n") { #expect(line.count <= 80, "\(line)") }
  }

  @Test func `exact mode compares bytes`() throws {
    let directory = try TemporaryDirectory()
    let text = try table("-o", "markdown").stdout
    let file = try directory.write("ha.md", "Above\n\n\(text)\nBelow\n").path
    #expect(try table("--check", file, "--exact").status == 0)
    try directory.write("ha.md", text.replacing("Failover", with: "Takeover"))
    #expect(try table("--check", file, "--exact").status == 1)
    #expect(try table("--check", file).status == 0)
    #expect(try table("--check", directory.file("gone.md").path).status == 2)
    #expect(try table("--exact").status == 2)
  }

  @Test func `several clusters get a row each, then the details`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("one.yaml", Self.prod)
    try directory.write("two.yaml", Specs.twoMembers)
    let result = try Haplan.run(["table", "one.yaml", "two.yaml"], cwd: directory.url)
    let lines = result.stdout.split(separator: "\n").map(String.init)
    #expect(lines[0] == "| Cluster | etcd members | Fault tolerance |")
    #expect(lines[2] == "| prod | 3 | survives the loss of any 1 machine or any 1 zone |")
    #expect(lines[3].hasPrefix("| pair | 2 | **not highly available"))
    let file = try directory.write("doc.md", result.stdout).path
    let check = ["table", "--check", file]
    #expect(try Haplan.run(check + ["one.yaml", "two.yaml"], cwd: directory.url).status == 0)
    let one = try Haplan.run(check + ["one.yaml"], cwd: directory.url)
    #expect(one.status == 1 && one.stderr.contains("cluster pair is not among the inputs"))

    let update = try Haplan.run(["table", "--update", file, "one.yaml"], cwd: directory.url)
    #expect(update.status == 0 && update.stderr.contains("kept the table of cluster pair"))
    #expect(try directory.read("doc.md") == result.stdout)
  }

  @Test func `the table shows the smallest fix and the unknowns`() throws {
    let text = try table("-o", "text", of: Self.other).stdout
    #expect(text.firstMatch(of: /\sMove .*/) != nil && text.contains("AFTER THE FIX"))
    #expect(text.firstMatch(of: /Failure rates +each node down/) != nil)
    #expect(!text.contains("failover times") && !text.contains("`sources`"))
    #expect(try table("-v", of: Self.other).stdout.contains(/For the failover times of .*, list/))
  }

  @Test func `a requirement on an undefined failure domain is not verified`() throws {
    let text = Specs.spec(
      named: "c", "controlPlane: {zones: {a: 1, b: 1, c: 1}, etcdEndpoints: local}",
      "etcd: stacked", "requirements: {survive: [1 zone, 2 racks]}")
    let report = try table("-o", "json", of: text).json()
    let cluster = try #require((report["clusters"] as? [[String: Any]])?.first)
    let unknown = try #require(cluster["unknown"] as? [[String: Any]])
    let messages = unknown.filter { $0["fact"] as? String == "rack" }.map {
      $0["message"] as? String
    }
    #expect(
      messages == [
        "cannot check the requirement \"2 racks\": no machine has the failure domain `rack` set"
      ])
    #expect(!unknown.contains { $0["fact"] as? String == "zone" })
  }

  @Test func `names cannot break out of the comment, the page or the table`() throws {
    let name = "a --> <script>|*"
    let spec = Self.prod.replacing("name: prod", with: "name: \"\(name)\"")
    let markdown = try table("-o", "markdown", of: spec).stdout
    #expect(markdown.components(separatedBy: "-->").count == 4)
    #expect(!markdown.contains("<script>"))
    let html = try table("-o", "html", of: spec).stdout
    #expect(!html.contains("<script>") && html.contains("&lt;script&gt;"))
    let directory = try TemporaryDirectory()
    let file = try directory.write("ha.md", markdown).path
    #expect(try table("--check", file, of: spec).status == 0)
    #expect(
      try table("-o", "openpsa", of: spec).stdout.contains(
        "<define-fault-tree name=\"a_script_\">"))
  }

  @Test func `a risk model export needs one cluster with availability assumptions`() throws {
    #expect(try table("-o", "openpsa").status == 0)
    let none = try table("-o", "openpsa", of: Specs.sound)
    #expect(none.status == 2 && none.stderr.contains("no assumptions"))
    #expect(try table("-o", "openpsa", "--service", "etcd-quorum").status == 0)
    #expect(try table("-o", "openpsa", "--service", "cheese").status == 2)
  }
}
