import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A spec that was written by hand, from its first error to a clean result.
@Suite struct FirstSpecTests {
  private func run(_ words: [String], _ lines: String..., config: String? = nil) throws
    -> Haplan.Result
  {
    let directory = try TemporaryDirectory()
    let head = "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nspec:\n"
    try directory.write("cluster.yaml", head + lines.map { "  \($0)\n" }.joined())
    if let config { try directory.write(".haplan.yaml", config + "\n") }
    return try Haplan.run(words + ["cluster.yaml"], env: ["COLUMNS": "400"], cwd: directory.url)
  }

  private let three = "controlPlane: {count: 3}"
  private let stacked = "etcd: stacked"
  private let cloud = "loadBalancers: [{name: api, kind: cloud}]"

  @Test(arguments: [
    (
      "controlPlane: {count: 3}\nloadBalancers:\n  count: 2\n  requirements:\n    survive: [1 machine]\n",
      "+ requirements:\n"
    ),
    ("controlPlane: {count: 3, etcdEndpoints: all|local}\n", "such as `etcdEndpoints: "),
  ])
  func `the warning about a slip shows what to write`(lines: String, expected: String) throws {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", "name: a\netcd: stacked\n" + lines)
    let output = try Haplan.run(["check", "cluster.yaml"], cwd: directory.url).stdout
    #expect(output.contains(expected), "\(output)")
  }

  @Test func `a requirement can use the description's own key dc`() throws {
    let text = "masters: [{name: a, dc: x}, {name: b, dc: x}, {name: c, dc: z}]\netcd: stacked\n"
    let result = try Haplan.run(
      ["check", "-", "-o", "concise"], text: text + "requirements: {survive: [1 dc]}\n")
    #expect(result.stdout.contains("is not met: losing datacenter x"), "\(result)")
  }

  @Test(arguments: [
    ("scheduler: {flags: {v: 2}}", "this belongs under `controlPlane`"),
    ("topology: stacked", "this belongs under `etcd`"),
    ("name: prod", "this belongs under `metadata`"),
    (
      "leaseDuration: 20s",
      "set `leader-elect-lease-duration` under `controlPlane.controllerManager.flags`"
    ),
  ])
  func `a misplaced key leads to its level`(line: String, hint: String) throws {
    let result = try run(["check"], three, stacked, line)
    #expect(result.status == 2 && result.stdout.contains(hint), "\(result.stdout)")
  }

  @Test(arguments: ["leaseDuration", "lease_duration", "leaseDurationSeconds"])
  func `a short name leads to the lease flag`(name: String) throws {
    let result = try run(
      ["check"], "controlPlane: {count: 3, scheduler: {flags: {\(name): 20s}}}", stacked)
    #expect(
      result.stdout.contains("fix: rename to --leader-elect-lease-duration"), "\(result.stdout)")
  }

  @Test func `merge keys work in every mapping`() throws {
    let result = try run(
      ["check"], "x-zones: &z {a: 1, b: 1}", "x-flags: &f {leader-elect-lease-duration: 8s}",
      "x-place: &p {zone: a}", "x-goal: &g {zone: 1}",
      "controlPlane: {zones: {<<: *z, c: 1}, scheduler: {flags: {<<: *f, v: 2}}}", stacked,
      "loadBalancers: [{name: lb, kind: cloud, domains: {<<: *p}}]",
      "requirements: {survive: [{<<: *g}]}")
    #expect(
      result.status == 1 && result.stdout.contains("lease 8s")
        && !result.stdout.contains("input-problem"), "\(result.stdout)")
    #expect(result.stdout.contains("requirement \"1 zone\""))
  }

  @Test(arguments: ["unavailability: 99.9", "unavailability: nan", "mtbf: 1h, mttr: -30m"])
  func `a rejected failure rate is not used`(rate: String) throws {
    let result = try run(
      ["check"], "controlPlane: {count: 4}", "etcd: {topology: external, count: 2}",
      "requirements: {availability: 99.9%}", "assumptions: {node: {\(rate)}}")
    #expect(result.status == 2 && !result.stdout.contains("min/year"), "\(result.stdout)")
  }

  @Test func `endpoints that match no member name none, and the fix adds a placeholder`() throws {
    let output = try run(
      ["check"],
      "controlPlane: {count: 3, apiServer: {flags: {etcd-servers: [https://10.0.0.2:2379, https://10.0.0.3:2379]}}}",
      "etcd: {topology: external, members: [one, two, three]}"
    ).stdout
    #expect(
      output.contains("missing 1 member") && output.contains("https://192.0.2.11:2379")
        && !output.contains("three"), "\(output)")
  }

  @Test(arguments: [("https://10.0.0.1:2379", "safe"), ("https://10.0.0.1:4001", "unsafe")])
  func `a fix that copies an unusual port is unsafe`(url: String, safety: String) throws {
    let output = try run(
      ["check", "-o", "json"],
      "controlPlane: {count: 3, apiServer: {flags: {etcd-servers: '\(url)'}}}",
      "etcd: {topology: external, members: [10.0.0.1, 10.0.0.2, 10.0.0.3]}"
    ).stdout
    #expect(
      output.contains(#""safety": "\#(safety)""#)
        && output.contains(url.replacing("0.1:", with: "0.3:")), "\(output)")
  }

  @Test func `a host that resembles a generated name is not matched by it`() throws {
    let urls = (0...2).map { "https://etcd-\($0).example.com:2379" }.joined(separator: ", ")
    let output = try run(
      ["check"], "controlPlane: {count: 3, apiServer: {flags: {etcd-servers: [\(urls)]}}}",
      "etcd: {topology: external, count: 5}"
    ).stdout
    #expect(output.contains("only 3 of 5") && output.contains("missing 2 members"), "\(output)")
  }

  @Test func `improve offers both ways out of an even count`() throws {
    let output = try run(["improve"], "controlPlane: {zones: {a: 2, b: 2}}", stacked, cloud).stdout
      .replacing("\n", with: " ")
    #expect(output.contains("After the fix  survives the loss of any 2 machines"), "\(output)")
    #expect(output.contains("but etcd can then lose only 1 member"), "\(output)")
  }

  @Test func `unknown zones are a question only if something mentions them`() throws {
    #expect(
      try run(["check"], three, stacked, cloud).stdout
        == "  cluster: survives the loss of any 1 machine\n\npassed: no findings in 1 file\n")
    #expect(try run(["check", "-o", "json"], three, stacked, cloud).stdout.contains("\"zones\""))
    #expect(try run(["table"], three, stacked, cloud).stdout.contains("machines share no zone"))
    for line in ["failureDomains: [zone]", "requirements: {survive: [1 zone]}"] {
      let output = try run(["check"], three, stacked, cloud, line).stdout
      #expect(output.contains("? cluster") && output.contains("  zones\n"), "\(output)")
    }
  }

  @Test func `one zone is clean if the owner accepts it`() throws {
    let room = "controlPlane: {zones: {home: 3}}"
    let accepted = [
      try run(["check"], room, stacked, cloud, "profile: lab"),
      try run(["check"], room, stacked, cloud, "requirements: {survive: [1 machine]}"),
      try run(["check", "--profile", "lab"], room, stacked, cloud),
      try run(["check"], room, stacked, cloud, config: "profile: lab"),
    ]
    for output in accepted.map(\.stdout) {
      #expect(
        output.replacing("    Profile  lab\n", with: "").hasPrefix(
          "  cluster: survives the loss of any 1 machine\n    Assumed  zone home stays up"),
        "\(output)")
    }
    #expect(
      try run(["check"], room, stacked, cloud).stdout.contains("warning[single-point-of-failure]"))
    #expect(
      try run(["check", "--survive", "1 zone"], room, stacked, cloud, "profile: lab").status == 1)
  }
}
