import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A comparison opens with the trade-off, and marks only real differences.
@Suite struct ConclusionTests {
  private static let designs = [
    "stacked": "masters: 3\netcd: stacked", "four": "masters: 4\netcd: stacked",
    "two": "masters: 2\netcd: stacked", "external": "masters: 3\netcd: {mode: external, count: 3}",
    "events":
      "controlPlane: {count: 3}\netcd: {topology: stacked, overrides: [{name: events, resources: [/events], topology: stacked}]}",
    "broken": "masters: 3\netcd: stacked\nscheduler: {lease: 5s}",
  ]

  private func compare(_ names: [String], with words: [String]) throws -> String {
    let directory = try TemporaryDirectory()
    for name in names {
      try directory.write(
        "\(name).yaml", "\(Self.designs[name] ?? "")\nloadBalancers: {count: 2, vip: 10.0.0.9}\n")
    }
    return try Haplan.run(words + ["--compare"] + names.map { "\($0).yaml" }, cwd: directory.url)
      .stdout
  }

  @Test(arguments: [
    (
      "external",
      "external needs 3 more machines, and survives the loss of 2 control-plane nodes instead of 1. Both survive the loss of any 1 machine."
    ),
    (
      "four",
      "Both survive the loss of any 1 machine, although four needs 1 more machine."
    ),
    (
      "two",
      "stacked needs 1 more machine, and survives the loss of any 1 machine, which two does not."
    ),
    (
      "broken",
      "broken is down with its current config; run `haplan check` for the cause. stacked survives the loss of any 1 machine."
    ),
  ])
  func `the conclusion comes first, in either order`(other: String, conclusion: String) throws {
    for names in [["stacked", other], [other, "stacked"]] {
      #expect(try compare(names, with: ["table"]).prefix { $0 != "\n" } == conclusion)
    }
  }

  @Test func `a separate etcd for events does not hide the main one's failover time`() throws {
    let table = try compare(["stacked", "events"], with: ["table"])
    #expect(table.contains("| etcd election | up to 2 s | up to 2 s |"), "\(table)")
    #expect(!table.contains("of the etcd members"), "\(table)")
  }

  @Test func `each row compares like with like, and a note gives the risk of a dead member`() throws
  {
    let table = try compare(["stacked", "external"], with: ["table"])
    #expect(table.contains("| etcd election | up to 2 s | up to 2 s |"), "\(table)")
    #expect(
      table.contains("| etcd member (API errors)\\* | depends on LB | up to 40 s |"), "\(table)")
    #expect(!table.contains("outage after losing"))
    #expect(table.contains("Risk (external): losing an etcd member may restart"))
    #expect(try !compare(["stacked", "four"], with: ["table"]).contains("may restart"))
  }

  @Test func `a row that is unknown for every design is only named in a note`() throws {
    for format in ["text", "markdown", "html"] {
      let table = try compare(["stacked", "external"], with: ["table", "-o", format])
      #expect(
        table.ranges(of: "depends on LB").count == 1 && !table.contains("unknown"), "\(table)")
      #expect(table.contains("Not covered: the failover times that depend on the config"))
    }

    let json = try compare(["stacked", "external"], with: ["table", "-o", "json"])
    #expect(json.contains("failover/api-server") && json.contains("smallestOutage"))
    let csv = try compare(["stacked", "external"], with: ["table", "-o", "csv"])
    #expect(csv.contains("Failover,\"API server\",unknown,unknown,false"), "\(csv)")
  }

  @Test func `only the group headings are bold`() throws {
    let table = try compare(["stacked", "external"], with: ["table"])
    #expect(table.matches(of: /\*\*(.*?)\*\*/).map(\.1) == ["Size", "Can lose", "Failover"])
    #expect(table.contains("| machines\\* | 5 | 8 |"), "\(table)")
    #expect(table.contains("| etcd members | 1 | 1 |"), "\(table)")
  }

  @Test func `of two designs of one size, the stronger is the subject`() throws {
    let directory = try TemporaryDirectory(files: [
      "two.yaml": "masters: {zones: {a: 2, b: 1}}\netcd: stacked\n",
      "three.yaml": "masters: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked\n",
    ])
    for paths in ["two.yaml three.yaml", "three.yaml two.yaml"] {
      let table = try directory.haplan("table --compare \(paths)").stdout
      #expect(
        table.hasPrefix(
          "With the same number of machines, three survives the loss of any 1 zone, which two does not."
        ), "\(table)")
    }
  }

  @Test func `the config of the load balancers settles the time for a stacked member`() throws {
    let directory = try TemporaryDirectory()
    for topology in ["stacked", "external"] {
      try directory.haplan(
        "plan --zones a,b,c --topology \(topology) --load-balancers 2 --vip 10.0.0.9 "
          + "--emit kubeadm,haproxy,keepalived --output-dir \(topology)")
    }
    let table = try directory.haplan("table --compare stacked external").stdout
    #expect(table.contains(/etcd member [^|]*\| up to \d+ s \| up to 40 s/), "\(table)")
    #expect(!table.contains(/etcd member [^|]*\| up to 2 s/), "\(table)")
  }

  @Test(arguments: [
    (
      ["four", "stacked", "external"],
      "All survive the loss of any 1 machine, and stacked is the smallest."
    ),
    (
      ["two", "broken", "four", "external"],
      "four is the smallest design that survives the loss of any 1 machine. broken is down with the current config; two has a single point of failure."
    ),
  ])
  func `more than two designs open with at most two sentences`(names: [String], conclusion: String)
    throws
  {
    #expect(try compare(names, with: ["table"]).prefix { $0 != "\n" } == conclusion)
  }

  @Test func `the conclusion leaves its assumptions to the notes`() throws {
    let nodes = "masters: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked\n"
    let directory = try TemporaryDirectory(files: [
      "vip.yaml": nodes + "loadBalancer: {type: kube-vip, vip: 10.0.0.9}\n",
      "nlb.yaml": nodes + "loadBalancer: {type: cloud}\n", "bare.yaml": nodes,
    ])
    let report = try directory.haplan("table --compare -o json vip.yaml nlb.yaml bare.yaml").json()
    let notes = try #require(report["notes"] as? [String]).joined()

    #expect(
      report["conclusion"] as? String == "All survive the loss of any 1 machine or any 1 zone.")
    #expect(notes.contains("(nlb): the managed load balancer stays up"), "\(notes)")
    #expect(notes.contains("layer 2 network") && notes.contains("(bare)"), "\(notes)")
  }

  @Test(arguments: [
    ("--survive 1", "Only stacked meets the requirement \"survive 1 machine\"."),
    ("--survive 1 --survive '1 node'", "Only stacked meets every requirement."),
    ("--survive 2", "Neither design meets the requirement \"survive 2 machines\"."),
  ])
  func `two designs get one sentence on the requirements`(options: String, verdict: String) throws {
    let directory = try TemporaryDirectory(files: [
      "stacked.yaml": "masters: 3\netcd: stacked\n", "two.yaml": "masters: 2\netcd: stacked\n",
    ])
    let table = try directory.haplan("table --compare stacked.yaml two.yaml \(options)").stdout
    #expect(table.hasPrefix(verdict) && table.ranges(of: "meet").count == 1, "\(table)")
  }

  @Test func `the trade-off does not repeat the verdict, and a note limits it`() throws {
    let directory = try TemporaryDirectory(files: [
      "two.yaml": "masters: {zones: {a: 2, b: 1}}\netcd: stacked\n",
      "three.yaml": "masters: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked\n",
    ])
    let table = try directory.haplan("table --compare two.yaml three.yaml --survive '1 zone'")
      .stdout

    #expect(table.prefix { $0 != "\n" }.ranges(of: "1 zone").count == 1, "\(table)")
    #expect(table.contains("| etcd members per zone\\* | 2-1 | 1-1-1 |"), "\(table)")
    #expect(table.contains("| not met | met |"), "\(table)")
    #expect(table.contains("Not covered: the load balancer (LB)"), "\(table)")
  }

  @Test func `an unknown time that no load balancer decides is named`() throws {
    let spec =
      "controlPlane: {count: 3, scheduler: {flags: {leader-elect-lease-duration: $LEASE}}}\n"
    let directory = try TemporaryDirectory(files: ["a.yaml": spec, "b.yaml": spec])
    let table = try directory.haplan("table --compare a.yaml b.yaml").stdout
    #expect(
      table.contains("the time for scheduler failover") && !table.contains("| scheduler"),
      "\(table)")
  }

  @Test func `a design with a database of unknown size is not the smallest`() throws {
    let directory = try TemporaryDirectory(files: [
      "sql.yaml": "controlPlane: {count: 2}\ndatastore: postgres\n",
      "three.yaml": "masters: 3\netcd: stacked\n",
      "one.yaml": "masters: [cp1]\netcd: stacked\n",
    ])
    let table = try directory.haplan("table --compare sql.yaml three.yaml one.yaml").stdout
    #expect(
      table.hasPrefix("three is the smallest design of known size")
        && table.contains("2 plus postgres"), "\(table)")
    #expect(table.contains("one has a single point of failure (cp1)"), "\(table)")
  }

  @Test func `the report folds each design`() throws {
    let page = try compare(["stacked", "external"], with: ["report"])
    let titles = page.matches(of: /<details class="design">\s*<summary>(.*?)<\/summary>/).map(\.1)
    #expect(titles.count { $0.contains(/stacked|external/) } == 2, "\(titles)")
  }
}
