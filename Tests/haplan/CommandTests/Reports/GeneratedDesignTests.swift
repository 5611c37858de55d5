import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `table --topology` and `--members` compare designs without a file.
@Suite struct GeneratedDesignTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  private func comparison(_ arguments: String) throws -> [String: Any] {
    let result = try directory.haplan("table -o json \(arguments)")
    try #require(result.status == 0, "\(result)")
    return try result.json()
  }

  private func rows(_ arguments: String) throws -> [String: [String?]] {
    let rows = try #require(try comparison(arguments)["rows"] as? [[String: Any]])
    return Dictionary(
      uniqueKeysWithValues: rows.map { row in
        (row["id"] as? String ?? "", (row["values"] as? [Any] ?? []).map { $0 as? String })
      })
  }

  /// The options, and the same designs as specs.
  private static let equivalents: [(options: String, specs: [String])] = [
    (
      "--members 3,4",
      [
        "{controlPlane: {count: 3}, etcd: stacked}", "{controlPlane: {count: 4}, etcd: stacked}",
        "{controlPlane: {count: 3}, etcd: {topology: external, count: 3}}",
        "{controlPlane: {count: 3}, etcd: {topology: external, count: 4}}",
      ]
    ),
    (
      "--members 5 --zones x,y,z --control-planes 2",
      [
        "{controlPlane: {zones: {x: 2, y: 2, z: 1}}, etcd: stacked}",
        "{controlPlane: {zones: {x: 1, y: 1}}, etcd: {topology: external, zones: {x: 2, y: 2, z: 1}}}",
      ]
    ),
    (
      "--topology stacked --zones 2",
      [
        "{controlPlane: {zones: {a: 2, b: 1}}, etcd: stacked}",
        "{controlPlane: {zones: {a: 3, b: 2}}, etcd: stacked}",
      ]
    ),
  ]

  @Test(arguments: equivalents)
  func `the figures equal those of the same specs`(options: String, specs: [String]) throws {
    for (index, spec) in specs.enumerated() { try directory.write("d\(index).yaml", spec) }

    let shared = "--survive 2 --survive '1 zone' --assume machine=0.01"
    let generated = try rows("\(options) \(shared)")
    #expect(generated == (try rows("--compare d*.yaml \(shared)")))
    #expect(generated["availability"]?.count == specs.count)
  }

  @Test(arguments: [
    ("--topology external", ["external-3", "external-5"]),
    ("--members 7,3,7", ["stacked-7", "stacked-3", "external-7", "external-3"]),
    ("--compare --topology stacked --members 1 --members 2", ["stacked-1", "stacked-2"]),
    ("--topology stacked --members 5", ["stacked-5"]),
  ])
  func `the columns are named after the options`(options: String, names: [String]) throws {
    #expect(try comparison(options)["designs"] as? [String] == names)
  }

  @Test func `an even count tolerates no more than the odd count below it`() throws {
    let rows = try rows("--topology stacked --members 1,2,3,4,5,6")
    #expect(rows["tolerance/machine"] == ["0", "0", "1", "1", "2", "2"])
  }

  @Test(
    arguments: ["text", "markdown", "csv", "json", "html"], ["3", "3,5 --assume machine=0.01"])
  func `the load balancer is mentioned once, and no file is`(format: String, members: String) throws
  {
    let result = try directory.haplan("table -o \(format) --members \(members)")
    #expect(result.status == 0 && result.stderr.isEmpty, "\(result)")
    #expect(result.stdout.ranges(of: "load balancer").count == 1, "\(result)")
    #expect(!result.stdout.contains(/Missing facts|loadBalancers|\bspec\b|\binput\b/), "\(result)")
  }

  @Test(arguments: [
    ("--members 3 c.yaml", "cannot be used with the path `c.yaml`"),
    ("--zones a,b,c -", "cannot be used with the path `-`"),
    ("--members 3 --context prod", "reads no cluster"),
    ("--members 0", "at least 1"), ("--members -1", "at least 1"), ("--zones 0", "at least 1"),
    ("--members 3,", "must be a number"), ("--members 100", "from 1 to 99"),
    ("--members 3 --control-planes a=1,b=2", "must be a number"),
    ("--members 1,2,3,4,5,6,7", "14 designs"), ("--topology mixed", "stacked, external"),
    ("--zones a,b,a", "different names"),
    ("--members 3 --summary", "cannot be used with --summary"),
  ])
  func `a usage error says why`(options: String, reason: String) throws {
    let result = try directory.haplan("table \(options)")
    #expect(
      result.status == 2 && result.stdout.isEmpty && result.stderr.contains(reason), "\(result)")
  }

  @Test(
    arguments: ["3", "3,5", "1,3,5,7,9"],
    ["", "--zones a,b,c --survive '1 zone' --assume machine=0.004"])
  func `there are at most two notes, and they are shorter than the table`(
    members: String, options: String
  ) throws {
    let page = try directory.haplan("table --members \(members) \(options)").stdout
    let paragraphs = page.components(separatedBy: "\n\n")
    let (table, notes) = (paragraphs[1], paragraphs.dropFirst(2))

    #expect(table.hasPrefix("|") && (1...2).contains(notes.count), "\(page)")
    #expect(notes.joined().count < table.count, "\(page)")
  }

  @Test func `many designs get a row each in Markdown too`() throws {
    let page = try directory.haplan("table --members 1,3,4,5,7").stdout
    #expect(page.contains("\n| external-7 | 3 + 7 etcd | 4 of 7 | up |"), "\(page)")
    #expect(
      page.contains("| Any 3 etcd hosts |") && !page.contains("Any 3 control-plane"), "\(page)")
  }

  @Test func `the note on a slower failover names only the designs that have one`() throws {
    let page = try directory.haplan("table --members 3 --zones 3").stdout
    #expect(page.contains("| Controller failover | 24 s | 24 s (zone: 39 s) |"), "\(page)")
    #expect(page.contains("With external-3, controller failover takes longer"), "\(page)")
  }

  @Test func `twelve designs fit 80 columns`() throws {
    let words = ["table", "-o", "text", "--members", "1,2,3,4,5,6"]
    let text = try Haplan.run(words, env: ["COLUMNS": "80"], cwd: directory.url).stdout
    #expect(text.split(separator: "\n").allSatisfy { $0.count <= 80 }, "\(text)")
    // Each design has a row in each section, so that all twelve can be compared.
    #expect(text.ranges(of: "\nexternal-6 ").count == 2, "\(text)")
  }

  @Test(arguments: [
    (
      "--members 2,3,4,5 --topology stacked --zones 3",
      "stacked-3 is the smallest design that survives any 1 machine or zone. "
        + "stacked-2 has a single point of failure; stacked-4 goes down if zone a fails. "
        + "etcd tolerates no more failures with 4 members than with 3."
    ),
    (
      "--members 3,5,7 --topology stacked --survive 2",
      "stacked-5 is the smallest design that meets the requirement \"survive 2 machines\". "
        + "stacked-7 meets it too, with more machines."
    ),
    (
      "--members 3,4 --zones 2 --survive 2",
      "No design meets the requirement \"survive 2 machines\". All go down in at least one zone outage."
    ),
    (
      "--members 3,4 --zones 2 --survive '1 zone'",
      "No design meets the requirement \"survive 1 zone\", because etcd needs members in at least 3 zones. "
        + "All survive any 1 machine."
    ),
    (
      "--members 4 --zones 3 --survive '1 zone'",
      "Neither design meets the requirement \"survive 1 zone\". Both survive any 1 machine."
    ),
    (
      "--members 3,5",
      "stacked-3 is the smallest design that survives any 1 machine. To survive 2 machines, choose stacked-5."
    ),
    (
      "--members 1,3,4 --topology stacked --zones 3 --survive '1 zone'",
      "Only stacked-3 meets the requirement \"survive 1 zone\". stacked-1 and stacked-4 go down if zone a fails."
    ),
  ])
  func `the opening has the smallest designs and the faults`(options: String, opening: String)
    throws
  {
    #expect(try comparison(options)["conclusion"] as? String == opening)
  }

  @Test(arguments: ["--survive '1 zone'", "--assume zone=0.001"])
  func `a question about zones leads to --zones`(option: String) throws {
    #expect(try directory.haplan("table --members 3 \(option)").stderr.contains("pass --zones"))
    #expect(try directory.haplan("table --members 3 --zones 3 \(option)").stderr.isEmpty)
  }

  @Test func `a node count without an external design is reported`() throws {
    let warning = "--control-planes is ignored"
    #expect(
      try directory.haplan("table --topology stacked --control-planes 5").stderr.contains(warning))
    #expect(try directory.haplan("table --members 3 --control-planes 5").stderr.isEmpty)
  }

  @Test func `a zone's name stays text`() throws {
    let rows = try rows("--members 3 --zones 'a: 1},b #c,d\"e'")
    #expect(rows["machines"] == ["3", "6"] && rows["tolerance/zone"] == ["1", "1"])
  }

  @Test func `the policy of the directory applies, as it does to a file`() throws {
    try directory.write(".haplan.yaml", "requirements: {survive: [2 machines]}\n")
    func results(_ options: String) throws -> [[String?]] {
      try rows("--topology stacked \(options)").filter { $0.key.hasPrefix("requirement/") }.map(
        \.value)
    }
    #expect(try results("") == [["not met", "met for etcd and the API servers only"]])
    #expect(try results("--isolated") == [])
  }

  @Test func `table without files shows how to do without them`() throws {
    let command = "haplan table --topology stacked,external --members 3,5"
    let guess = try directory.haplan("table --compare stacked external")
    #expect(guess.status == 2 && guess.stderr.contains(command), "\(guess)")
    #expect(try directory.haplan("table").stderr.contains(command))

    try directory.write("a.yaml", "controlPlane: {count: 3}\n")
    #expect(try !directory.haplan("table --compare a.yaml typo.yaml").stderr.contains(command))
  }
}
