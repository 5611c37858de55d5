import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A comparison opens with the deciding difference, and has only the rows that a reader needs.
@Suite struct ConclusionTests {
  private static let designs = [
    "stacked": "masters: 3\netcd: stacked", "four": "masters: 4\netcd: stacked",
    "two": "masters: 2\netcd: stacked", "external": "masters: 3\netcd: {mode: external, count: 3}",
    "events":
      "controlPlane: {count: 3}\netcd: {topology: stacked, overrides: [{name: events, resources: [/events], topology: stacked}]}",
    "broken": "masters: 3\netcd: stacked\nscheduler: {lease: 5s}",
    "slow": "masters: 3\netcd: stacked\nleaderElection: {lease: 137s, renew: 107s, retry: 26s}",
    "five": "masters: 5\netcd: stacked",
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
      "stacked is the smallest design that survives any 1 machine. external also survives the loss of 2 "
        + "control-plane nodes, but none of these designs survives every loss of 2 machines."
    ),
    (
      "four",
      "stacked is the smallest design that survives any 1 machine. four needs more machines for the same fault "
        + "tolerance. etcd tolerates no more failures with 4 members than with 3."
    ),
    (
      "two",
      "stacked is the only design that survives any 1 machine. two has a single point of failure."
    ),
    (
      "slow",
      "Both survive any 1 machine. Controller failover takes up to 252 s in slow, and 24 s in stacked."
    ),
  ])
  func `the conclusion comes first, in either order`(other: String, conclusion: String) throws {
    for names in [["stacked", other], [other, "stacked"]] {
      #expect(try compare(names, with: ["table"]).prefix { $0 != "\n" } == conclusion)
    }
  }

  @Test func `a design that is down is named with its fault, and lacks no facts`() throws {
    let table = try compare(["broken", "stacked"], with: ["table"])
    #expect(table.prefix { $0 != "\n" }.contains(/broken is down \(.*lease/), "\(table)")
    #expect(table.contains("| No failure | **down**: will not start | up |"), "\(table)")
    #expect(table.contains("| Config findings | 1 error (leader-elect-"), "\(table)")
    #expect(!table.contains("Missing facts"), "\(table)")
  }

  @Test func `optional rows appear only if they differ, or on request`() throws {
    let optional = ["Lease / renew / retry", "Load balancers", "etcd election"]
    let plain = try compare(["stacked", "external"], with: ["table"])
    #expect(!(optional + ["findings", "availability"]).contains(where: plain.contains), "\(plain)")
    #expect(
      optional.allSatisfy(try compare(["stacked", "external"], with: ["table", "-v"]).contains))

    let timings = try compare(["stacked", "slow"], with: ["table"])
    #expect(
      timings.contains("| Lease / renew / retry | 15s / 10s / 2s | 2m17s / 1m47s / 26s |"),
      "\(timings)")
    #expect(timings.contains("| API outage that restarts a leader | 10 s | 107 s |"), "\(timings)")
  }

  @Test func `load balancers get a row if the other rows would promise too much`() throws {
    let row = "| Any 2 load balancers | **API unreachable** | **API unreachable** |"
    #expect(try compare(["stacked", "five"], with: ["table"]).contains(row))
    #expect(try !compare(["stacked", "four"], with: ["table"]).contains(row))
  }

  @Test func `a separate etcd for events does not hide the main one's failover time`() throws {
    let table = try compare(["stacked", "events"], with: ["table", "-v"])
    #expect(table.contains("| etcd election | up to 2 s | up to 2 s |"), "\(table)")
    #expect(!table.contains("of the etcd members"), "\(table)")
  }

  @Test func `the other times compare like with like, and a note gives the risk of a dead member`()
    throws
  {
    let table = try compare(["stacked", "external"], with: ["table", "-v"])
    let risk =
      "a restart of the controller manager and the scheduler after the loss of an etcd member"
    #expect(
      table.contains("| API errors after losing an etcd member | unknown | up to 40 s |"),
      "\(table)")
    #expect(table.contains("\(risk) (external)"), "\(table)")
    #expect(try !compare(["stacked", "four"], with: ["table", "-v"]).contains(risk))
  }

  @Test func `JSON and CSV keep the figures that the table leaves out`() throws {
    let json = try compare(["stacked", "external"], with: ["table", "-o", "json"])
    #expect(json.contains("failover/api-server") && json.contains("smallestOutage"))
    let csv = try compare(["stacked", "external"], with: ["table", "-o", "csv"])
    #expect(csv.contains("Failover,\"API server\",unknown,unknown,false"), "\(csv)")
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
          "three is the only design that survives any 1 machine or zone. two goes down if zone a fails."
        ),
        "\(table)")
    }
  }

  @Test func `the config of the load balancers settles the time for a stacked member`() throws {
    let directory = try TemporaryDirectory()
    for topology in ["stacked", "external"] {
      try directory.haplan(
        "plan --zones a,b,c --topology \(topology) --load-balancers 2 --vip 10.0.0.9 "
          + "--emit kubeadm,haproxy,keepalived --output-dir \(topology)")
    }
    let table = try directory.haplan("table -v --compare stacked external").stdout
    #expect(table.contains(/etcd member \| up to \d+ s \| up to 40 s/), "\(table)")
    #expect(!table.contains("etcd member | up to 2 s"), "\(table)")
  }

  @Test func `each faulty design is named once, for its worst fault`() throws {
    let opening = try compare(["two", "broken", "four", "external"], with: ["table"]).prefix {
      $0 != "\n"
    }
    #expect(
      opening.hasPrefix("four is the smallest design that survives any 1 machine. broken is down"),
      "\(opening)")
    #expect(opening.contains("; two has a single point of failure."), "\(opening)")
    #expect(opening.ranges(of: "broken").count == 1, "\(opening)")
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
      report["conclusion"] as? String
        == "All survive any 1 machine or zone. Missing facts could change the result for bare; see the notes."
    )
    #expect(notes.contains("the managed load balancer stays up (nlb)"), "\(notes)")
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
    #expect(table.contains("| etcd members per zone | 2-1 | 1-1-1 |"), "\(table)")
    #expect(table.contains("| **not met**: zone a has 2 of 3 etcd members | met |"), "\(table)")
    #expect(table.contains("Not covered: the load balancer"), "\(table)")
  }

  @Test func `a failover time that the input does not give is unknown`() throws {
    let spec =
      "controlPlane: {count: 3, scheduler: {flags: {leader-elect-lease-duration: $LEASE}}}\n"
    let directory = try TemporaryDirectory(files: ["a.yaml": spec, "b.yaml": spec])
    let table = try directory.haplan("table --compare a.yaml b.yaml").stdout
    #expect(
      table.contains("| Controller failover | unknown | unknown |"),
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
        && table.contains("| no etcd (postgres) |"), "\(table)")
    #expect(table.contains("one has a single point of failure (cp1)"), "\(table)")
  }

  @Test func `the report folds each design`() throws {
    let page = try compare(["stacked", "external"], with: ["report"])
    let titles = page.matches(of: /<details class="design">\s*<summary>(.*?)<\/summary>/).map(\.1)
    #expect(titles.count { $0.contains(/stacked|external/) } == 2, "\(titles)")
  }
}
