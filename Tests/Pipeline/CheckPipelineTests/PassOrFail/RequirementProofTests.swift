import CheckPipeline
import ClusterModel
import FaultTolerance
import InputLoading
import PipelineTestSupport
import Reports
import Rules
import Testing

/// A guess neither meets a requirement nor fails one, and no requirement disappears.
@Suite struct RequirementProofTests {
  private static let nodes = "name: shop\ncontrolPlane: {count: 3}\netcd: stacked\n"
  private static let whole = nodes + "loadBalancers: {count: 2, vip: 10.4.0.9}\n"

  private func statuses(_ item: LawCase) throws -> [RequirementOutcome.Status] {
    Assessment(try #require(item.cluster, item.comment)).requirements.map(\.status)
  }

  private func statuses(ofSpec spec: String) throws -> [RequirementOutcome.Status] {
    try statuses(LawCase("spec", spec: spec))
  }

  // MARK: Client access

  @Test func `an endpoint that nothing serves leaves all but the quorum unproven`() throws {
    let spec = """
      name: shop
      controlPlane: {count: 3, endpoint: 10.4.0.9:6443}
      etcd: stacked
      assumptions: {node: {unavailability: 0.001}}
      requirements:
        survive: [1 machine, {machine: 1, of: node-heartbeats}, {machine: 1, of: etcd-quorum}, 2 machines]
        availability: 99%

      """
    #expect(try statuses(ofSpec: spec) == [.notProven, .notProven, .met, .notMet, .notProven])
    #expect(
      try statuses(ofSpec: spec + "loadBalancers: {count: 2, vip: 10.4.0.9}")
        == [.met, .met, .met, .notMet, .met])
  }

  @Test func `the help for config without a load balancer settles the requirement`() throws {
    let inventory = "[kube_control_plane]\nk1\nk2\nk3\n[etcd]\nk1\nk2\nk3\n"
    func read(_ keys: String) throws -> LawCase {
      let config = """
        requirements: {survive: [1 machine]}
        clusters: [{name: shop, paths: [hosts.ini], endpoint: "api.shop.test:6443", \(keys)}]
        """
      return try LawCase(keys, [("hosts.ini", inventory), (".haplan.yaml", config)])
    }

    let finding = try read("load-balancers: []").check.findings.first {
      $0.rule == "requirement-unproven"
    }
    let step = try #require(finding?.help?.firstMatch(of: /control-plane node, use `(.*)`/))
    #expect(finding?.severity == .error)
    #expect(try statuses(read("load-balancers: \(step.1)")) == [.met])
  }

  @Test func `a spec without client access is met within its scope`() throws {
    let goal = "requirements: {survive: [1 machine]}"
    let report = try LawCase("scoped", spec: Self.nodes + goal).check
    #expect(
      report.text.hasSuffix(
        "passed: no findings in 1 file, 1 requirement met for etcd and the API servers only\n"))
    #expect(try LawCase("whole", spec: Self.whole + goal).check.text.hasSuffix("in 1 file\n"))
  }

  @Test(arguments: [(1, "1 machine"), (1, "1 zone"), (2, "2 nodes"), (2, "1 node")])
  func `too few nodes fail although their etcd endpoints are unknown`(count: Int, goal: String)
    throws
  {
    let spec = """
      name: shop
      controlPlane: {count: \(count), apiServer: {flags: {etcd-servers: "${STORES}"}}}
      etcd: stacked
      requirements: {survive: [\(goal)]}
      """
    #expect(try statuses(ofSpec: spec) == [.notMet])
  }

  // MARK: Made-up values

  @Test(arguments: [
    ("{name: c, domains: {rack: r3}}  # replace: r3 with a real rack", [true, false, true]),
    ("{name: c, domains: {rack: r3}}  # replace: c with a real host", [false, false, true]),
    (
      "{name: c, domains: {rack: r3}}  # confirm: where the control-plane nodes are",
      [true, false, true]
    ),
    ("{name: c, domains: {rack: r3}}", [true, true, true]),
  ])
  func `a made-up value leaves only the requirements that depend on it unproven`(
    node: String, areMet: [Bool]
  ) throws {
    let spec = """
      name: shop
      controlPlane:
        nodes:
          - {name: a, domains: {rack: r1}}
          - {name: b, domains: {rack: r2}}
          - \(node)
      etcd: stacked
      requirements: {survive: [1 machine, 1 rack], controllerTakeover: 60s}
      """
    #expect(try statuses(ofSpec: spec) == areMet.map { $0 ? .met : .notProven })
  }

  // MARK: Reading

  @Test(arguments: [
    "maintenance: {node: 1}", "upgrade: 1 node", "upgrade: {node: 1}", "rpo: 30m", "sla: 99.99%",
    "backupEvery: 2h", "backup: {every: 2h}", "certificateExpiry: 30d", "failover: automatic",
  ])
  func `an unread requirement is unproven with or without a neighbor`(entry: String) throws {
    #expect(try statuses(ofSpec: Self.whole + "requirements: {\(entry)}") == [.notProven])
    for cluster in [Self.whole, "masters: 3\netcd: stacked\n"] {
      let spec = cluster + "requirements: {survive: [1 node], \(entry)}"
      #expect(try statuses(ofSpec: spec) == [.met, .notProven])
    }
  }

  @Test(arguments: [
    ("1 etcd member", true), ("2 etcd members", false), ("any 2 API servers", true),
    ("two load balancers", false), ("2 control-plane nodes", true),
    ("3 control plane nodes", false),
    ("2 nodes", false),
  ])
  func `a requirement can use the words of the reports`(goal: String, isMet: Bool) throws {
    let spec = """
      name: shop
      controlPlane: {count: 3}
      etcd: {topology: external, count: 3}
      loadBalancers: {count: 2, vip: 10.4.0.9}
      requirements: {survive: [\(goal)]}
      """
    #expect(try statuses(ofSpec: spec) == [isMet ? .met : .notMet])
  }

  @Test func `the datastore of a VM does not replace etcd`() throws {
    let spec = "name: shop\ncontrolPlane:\n  count: 2\n  datastore: ssd-pool-1\n"
    #expect(try statuses(ofSpec: spec + "requirements: {survive: [1 node]}") == [.notMet])
  }

  @Test func `a database under controlPlane is the datastore`() throws {
    let item = try LawCase(
      "sql", spec: "name: shop\ncontrolPlane:\n  count: 2\n  datastore: postgres\n")
    #expect(item.cluster?.datastoreName == "postgres" && item.check.findings.isEmpty)
  }

  // MARK: Guesses and placeholders

  @Test(arguments: ["TBD", "TODO", "changeme", "\"?\"", "\"${VALUE}\""])
  func `a placeholder is no zone, host or VIP`(placeholder: String) throws {
    let spec = """
      name: shop
      controlPlane:
        nodes: [{name: m1, domains: {zone: a}}, {name: m2, domains: {zone: b}}, {name: HOST, domains: {zone: ZONE}}]
      etcd: stacked
      loadBalancers: {zones: {a: 1, b: 1}, vip: ADDRESS}
      requirements: {survive: [1 machine, 1 zone]}
      """
    let real = ["HOST": "m3", "ZONE": "c", "ADDRESS": "10.4.0.9"]
    func statuses(unfilled key: String?) throws -> [RequirementOutcome.Status] {
      try self.statuses(
        ofSpec: real.reduce(spec) {
          $0.replacing($1.key, with: $1.key == key ? placeholder : $1.value)
        })
    }

    #expect(try statuses(unfilled: nil) == [.met, .met])
    #expect(try statuses(unfilled: "ZONE") == [.met, .notProven])
    #expect(try statuses(unfilled: "HOST") == [.notProven, .notProven])
    #expect(try statuses(unfilled: "ADDRESS") == [.notProven, .notProven])
  }

  @Test func `a guessed count proves nothing until the step in the help is taken`() throws {
    let variable = ("main.tf", "variable \"control_plane_count\" {\n  default = 3\n}\n")
    let entry =
      "requirements: {survive: [1 machine]}\nclusters:\n  - name: shop\n    paths: [main.tf]\n"
      + "    load-balancers: [{name: nlb, kind: cloud}]\n"
    let guessed = try LawCase("guessed", [variable, (".haplan.yaml", entry)])
    #expect(try statuses(guessed) == [.notProven])

    let help = try #require(
      guessed.check.findings.first { $0.rule == "requirement-unproven" }?.help)
    let confirmed = [
      variable, (".haplan.yaml", entry + "    \(help.split(separator: "`")[1])\n"),
    ]
    #expect(try statuses(LawCase("confirmed", confirmed)) == [.met])
  }

  @Test func `machines without roles prove nothing, and a database is left out of the result`()
    throws
  {
    let rest = "loadBalancers: {count: 2, vip: 10.4.0.9}\nrequirements: {survive: [1 machine]}\n"
    #expect(
      try statuses(ofSpec: "name: shop\nnodes: [ash, elm, oak]\netcd: stacked\n" + rest) == [
        .notProven
      ])

    let database = try LawCase(
      "database", spec: "name: shop\ncontrolPlane: {count: 2}\ndatastore: postgres\n" + rest)
    #expect(
      Assessment(try #require(database.cluster)).requirements.map(\.scope) == [.withoutDatastore])
  }

  @Test(arguments: [
    ("{controllerTakeover: 60s}", [RequirementOutcome.Status.notMet, .met]),
    ("{survive: [1 machine]}", [.met, .met]),
  ])
  func `a cluster replaces only the shared requirements that it states`(
    own: String, expected: [RequirementOutcome.Status]
  ) throws {
    let spec = """
      requirements: {survive: [2 machines], controllerTakeover: 90s}
      clusters:
        - {name: shop, controlPlane: {count: 3}, etcd: stacked, requirements: \(own)}
      """
    #expect(try statuses(ofSpec: spec) == expected)
  }

  // MARK: Skipped inputs and rules

  @Test func `a run says that select has turned requirements off`() throws {
    let spec = Self.whole + "requirements: {survive: [2 machines]}"
    func check(selecting name: String) throws -> CheckReport {
      try LawCase(name, [("cluster.yaml", spec), (".haplan.yaml", "select: [\(name)]")]).check
    }
    let report = try check(selecting: "quorum")
    #expect(report.text.hasSuffix(", 1 requirement not checked\n"))
    #expect(report.notices.count { $0.contains("`select` in ") } == 1)
    #expect(try check(selecting: "requirements").notices.isEmpty)
  }

  @Test func `a scan names a skipped spec and a second config`() throws {
    let files = [
      ("cluster.yaml", Self.whole), ("fixtures/edge.yaml", Self.nodes),
      ("tests/a.yaml", "master: x"),
      (".haplan.yaml", "profile: prod"), (".haplan.yml", "profile: lab"),
    ]
    let repository = try TestRepository(files)
    var options = Options()
    options.paths = [repository.path]
    let list = Reading.gather(options)

    #expect(list.testData == ["\(repository.path)/fixtures"])
    #expect(list.notices.count { $0.hasPrefix("ignored \(repository.path)/.haplan.yml:") } == 1)
  }

  @Test func `templates that give a verdict are not called unchecked`() throws {
    let config = "clusters: [{name: shop, paths: [roles], control-planes: 3}]"
    let template = """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      controlPlaneEndpoint: {{ api_address }}
      """
    let text = try LawCase(
      "templates", [("roles/init.yaml.j2", template), (".haplan.yaml", config)]
    ).check.text
    #expect(
      text.contains("the loss of any 1 machine") && !text.contains("nothing checked"), "\(text)")
  }

  @Test(arguments: [
    "requirements: {survive: [1 rack]}", "requirements: {availability: 99.9%}",
    "assumptions: {}\nrequirements: {availability: 99.9%}", "requirements: {dataLoss: 1h}",
  ])
  func `the severity of requirement-unproven covers every requirement that was understood`(
    lines: String
  )
    throws
  {
    let files = [
      ("cluster.yaml", Self.whole + lines),
      (".haplan.yaml", "severity: {requirement-unproven: warning}"),
    ]
    let item = try LawCase(lines, files)
    #expect(try statuses(item) == [.notProven])
    #expect(item.check.count(.error) == 0 && item.check.count(.warning) > 0, item.comment)
  }
}
