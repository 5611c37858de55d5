import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Tables from earlier releases keep passing `table --check`, and edited figures never do.
@Suite struct TableLayoutTests {
  /// The fixtures are the unmodified output of these commits, and `current` is written by the test.
  static let releases = [
    "78f6d2c", "18fc2673", "4e77c547", "2234541a", "9e45c4d3", "b30975ce", "7601ceea", "427ae782",
    "98123dfc", "72b4533f", "541643d6", "8a310961",
  ]
  static let formats = ["md", "html", "json"]

  /// A directory with one table file and the specs that it was written from.
  struct Sample {
    let directory: TemporaryDirectory
    let file: String
    let inputs: [String]
    let text: String

    init(_ release: String, _ format: String) throws {
      let fixtures = Haplan.root.appendingPathComponent("Tests/haplan/CommandTests/Fixtures/tables")
      directory = try TemporaryDirectory()
      file = "ha.\(format)"
      inputs = format == "md" ? ["two-zones.yaml", "edge.yaml"] : ["two-zones.yaml"]
      for name in inputs {
        try directory.write(name, Data(contentsOf: fixtures.appendingPathComponent(name)))
      }
      if release == "current" {
        let words = ["table", "-o", format == "md" ? "markdown" : format] + inputs
        text = try Haplan.run(words, cwd: directory.url).stdout
      } else {
        let fixture = fixtures.appendingPathComponent("\(release).\(format)")
        text = try String(contentsOf: fixture, encoding: .utf8)
      }
      try directory.write(file, text)
    }

    func run(_ option: String, _ flags: String...) throws -> Haplan.Result {
      try Haplan.run(["table", option, file] + flags + inputs, cwd: directory.url)
    }

    func edit(_ old: String, _ new: String) throws {
      #expect(text.contains(old), "\(old)")
      try directory.write(file, text.replacing(old, with: new, maxReplacements: 1))
    }

    func editSpec(_ old: String, _ new: String) throws {
      let spec = try directory.read("two-zones.yaml")
      #expect(spec.contains(old))
      try directory.write("two-zones.yaml", spec.replacing(old, with: new))
    }
  }

  @Test(.slow, arguments: releases, formats)
  func `an older layout passes and can be updated`(_ release: String, _ format: String) throws {
    let sample = try Sample(release, format)
    #expect(try sample.run("--check").status == 0)
    let exact = try sample.run("--check", "--exact")
    #expect(exact.status == 0, "\(exact.stderr)")
    let inputs = sample.inputs.sorted().joined(separator: " ")
    #expect(exact.stderr.contains("haplan table --update \(sample.file) \(inputs)"), "\(exact)")
    #expect(try sample.run("--update").status == 0)
    let updated = try sample.run("--check", "--exact")
    #expect(updated.status == 0 && updated.stderr.isEmpty, "\(updated.stderr)")
  }

  @Test func `an older table of a faulty cluster passes`() throws {
    let result = try Haplan.run(
      ["table", "--check", "faulty-2234541a.md", "--exact", "faulty.yaml"],
      cwd: Haplan.root.appendingPathComponent("Tests/haplan/CommandTests/Fixtures/tables"))
    #expect(result.status == 0, "\(result.stderr)")
  }

  @Test func `a table of layout 20 passes until its cluster changes`() throws {
    let sample = try Sample("two-zones-2386d7e0", "md")
    let check = "table --check \(sample.file) --exact two-zones.yaml"
    #expect(sample.text.contains("haplan table v20"))
    #expect(try sample.directory.haplan(check).status == 0)

    try sample.editSpec("zone: b}}", "zone: a}}")
    #expect(try sample.directory.haplan(check).status == 1)
  }

  /// These tables do not record the load balancer as a single point of failure.
  @Test(arguments: ["md", "json"])
  func `an older table of a cluster with an unknown fact passes`(format: String) throws {
    let result = try Haplan.run(
      ["table", "--check", "uncounted-8a310961.\(format)", "--exact", "uncounted.yaml"],
      cwd: Haplan.root.appendingPathComponent("Tests/haplan/CommandTests/Fixtures/tables"))
    #expect(result.status == 0, "\(result.stderr)")
  }

  @Test(.slow, arguments: releases + ["current"], formats)
  func `an edited figure or a changed cluster fails`(_ release: String, _ format: String) throws {
    let sample = try Sample(release, format)
    switch format {
    case "md": try sample.edit("| 1 |", "| 2 |")
    case "html": try sample.edit(">1</td>", ">2</td>")
    default: try sample.edit("\"guaranteed\": 1", "\"guaranteed\": 2")
    }
    #expect(try sample.run("--check").status == 1)
    #expect(try sample.run("--check", "--exact").status == 1)
    try sample.directory.write(sample.file, sample.text)
    try sample.editSpec("zone: b}}", "zone: a}}")
    #expect(try sample.run("--check", "--exact").status == 1)
  }

  @Test(
    .slow,
    arguments: [
      ("78f6d2c", "**down**", "works"), ("18fc2673", "**stops**", "works"),
      ("4e77c547", "**down**", "up"),
      ("current", "**down**", "up"), ("current", "**not met**", "met"),
      ("9e45c4d3", "Zones: none", "Zones: any"), ("current", "API unreachable", "API slow"),
    ])
  func `an edited outcome fails`(_ release: String, _ old: String, _ new: String) throws {
    let sample = try Sample(release, "md")
    try sample.edit(old, new)
    #expect(try sample.run("--check").stderr.contains("edited by hand"))
  }

  @Test(arguments: releases)
  func `exact compares every figure of an older JSON report`(_ release: String) throws {
    let sample = try Sample(release, "json")
    try sample.edit("\"bestCase\": 1", "\"bestCase\": 2")
    let result = try sample.run("--check", "--exact")
    #expect(result.status == 1 && result.stderr.contains("bestCase: 2 → 1"), "\(result.stderr)")
  }

  @Test(arguments: [
    ("schedulerTakeover 13.0 to 23.8", "schedulerTakeover 10.0 to 30.0", 0),
    ("schedulerTakeover 13.0 to 23.8", "schedulerTakeover 13.0 to 20.0", 1),
    ("nodeToEviction 340.0 to 355.0", "nodeToEviction 1.0 to 2.0", 0),
    ("etcdElection 0.8 to 1.9\n", "", 0),
  ])
  func `a timing is stale only if the displayed range no longer holds`(
    _ old: String, _ new: String, _ status: Int
  ) throws {
    let sample = try Sample("18fc2673", "html")
    try sample.edit(old, new)
    #expect(try Int(sample.run("--check").status) == status)
  }

  @Test(arguments: formats)
  func `a changed requirement makes a table that lists it stale`(_ format: String) throws {
    for (release, status) in [("current", 1), ("18fc2673", 0)] {
      let sample = try Sample(release, format)
      try sample.editSpec("[1 zone]", "[1 node]")
      #expect(try Int(sample.run("--check").status) == status)
    }
  }

  @Test func `a table embedded in a user's page is updated as HTML`() throws {
    let sample = try Sample("18fc2673", "html")
    try sample.edit("control plane fault tolerance</title>", "our design</title>")
    #expect(try sample.run("--update").status == 0)
    let page = try sample.directory.read(sample.file)
    #expect(
      page.contains("our design</title>")
        && page.contains(
          "<!-- haplan table v23 --><!-- Generated down to the facts comment. Do not edit. -->\n<header"
        ))
  }
}
