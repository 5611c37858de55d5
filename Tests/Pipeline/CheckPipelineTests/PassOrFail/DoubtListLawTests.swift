import CheckPipeline
import ClusterModel
import FaultTolerance
import OutputSupport
import Reports
import Rules
import TestSupport
import Testing

/// A doubt limits every result that it reaches until its step is taken, and nothing else limits one.
@Suite struct DoubtListLawTests {
  typealias Files = [(path: String, text: String)]

  /// A cluster that would meet its requirement but for one doubt.
  struct Doubtful: Sendable, CustomTestStringConvertible {
    let kind: String
    let files: Files
    /// The text to replace, if the step is an edit in the owner's own words.
    var edit: (old: String, new: String)?
    var testDescription: String { "\(kind) in \(files.map(\.path))" }
  }

  private static let survive = "requirements: {survive: [1 machine]}\n"
  private static let cloud = "loadBalancers: [{name: api, kind: cloud}]\n"
  private static let spec = "name: shop\ncontrolPlane: {count: 3}\netcd: stacked\n"

  private static func entry(_ paths: String, _ keys: String = "", goal: String = survive) -> (
    String, String
  ) {
    let entry = "{name: shop, paths: [\(paths)], load-balancers: [{name: api, kind: cloud}]\(keys)}"
    return (".haplan.yaml", goal + "clusters: [\(entry)]\n")
  }

  private static func inventory(_ groups: KeyValuePairs<String, Int>) -> String {
    groups.map { name, count in
      "[\(name)]\n" + (1...count).map { "k\($0) ansible_host=10.7.0.\($0)\n" }.joined()
    }.joined()
  }

  private static func etcdUnit(_ number: Int, listing members: [Int]) -> (String, String) {
    let list = members.map { "e\($0)=https://10.8.0.\($0):2380" }.joined(separator: ",")
    let urls = "--initial-advertise-peer-urls=https://10.8.0.\(number):2380"
    return (
      "e\(number)/etcd.service",
      "[Service]\nExecStart=/usr/bin/etcd --name=e\(number) \(urls) --initial-cluster=\(list)\n"
    )
  }

  private static let kubeadm = (
    "kubeadm.yaml",
    "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: 10.7.0.100:6443\n"
  )
  private static let takeover = "requirements: {controllerTakeover: 200s}\n"
  private static let tuning =
    "#!/bin/sh\nsed -i '/- kube-scheduler/a\\    - --leader-elect-lease-duration=150s' \"$POD\"\n"

  static let doubtful: [Doubtful] = [
    Doubtful(
      kind: "assumption",
      files: [
        ("cluster.yaml", "name: shop\nnodes: [ash, elm, oak]\netcd: stacked\n" + cloud + survive)
      ],
      edit: (
        "[ash, elm, oak]",
        "[{name: ash, role: master}, {name: elm, role: master}, {name: oak, role: master}]"
      )),
    Doubtful(
      kind: "missingFact",
      files: [
        ("hosts.ini", inventory(["k3s_servers": 3])), entry("hosts.ini"),
        ("group_vars/all.yml", "$ANSIBLE_VAULT;1.1;AES256\n3132\n"),
      ], edit: ("$ANSIBLE_VAULT;1.1;AES256\n3132\n", "token: none\n")),
    Doubtful(
      kind: "count",
      files: [
        ("main.tf", "variable \"control_plane_count\" {\n  default = 3\n}\n"), entry("main.tf"),
      ]),
    Doubtful(
      kind: "rival",
      files: [
        ("hosts.ini", inventory(["rke2_servers": 3, "rke2_servers_single": 1])), entry("hosts.ini"),
      ],
      edit: ("paths: [hosts.ini]", "paths: [hosts.ini], control-plane-group: rke2_servers")),
    Doubtful(
      kind: "placeholder",
      files: [
        (
          "cluster.yaml",
          spec
            + "loadBalancers: {count: 2, vip: 10.7.0.100}\n".replacing(
              "10.7.0.100", with: "CHANGEME") + survive
        )
      ],
      edit: ("CHANGEME", "10.7.0.100")),
    Doubtful(
      kind: "madeUp",
      files: [
        (
          "cluster.yaml",
          "controlPlane:\n  nodes:\n    - a\n    - b\n    - c  # replace: c with a real host\n"
            + cloud + survive
        )
      ],
      edit: ("  # replace: c with a real host", "")),
    Doubtful(
      kind: "unknownSetting",
      files: [kubeadm, ("tune.sh", tuning), entry(".", ", control-planes: 3", goal: takeover)]),
    Doubtful(
      kind: "unknownSetting",
      files: [
        (
          kubeadm.0,
          kubeadm.1
            + "scheduler:\n  extraArgs:\n    - {name: leader-elect-lease-duration, value: \"${LEASE}\"}\n"
        ),
        entry(".", ", control-planes: 3", goal: takeover),
      ]),
    Doubtful(
      kind: "unreadKey",
      files: [
        (
          "cluster.yaml",
          "masters: 3\netcd: stacked\napiserver: {etcd_servrs: \"https://10.7.0.1:2379\"}\nload_balancer: {type: nlb}\n"
            + survive
        )
      ],
      edit: ("etcd_servrs", "x-etcd_servrs")),
    Doubtful(
      kind: "clientPath",
      files: [
        (
          "cluster.yaml",
          "name: shop\ncontrolPlane: {count: 3, endpoint: \"10.7.0.100:6443\"}\n" + survive
        )
      ]),
    Doubtful(
      kind: "finding",
      files: [
        (
          "cluster.yaml",
          "name: shop\ncontrolPlane: {count: 2}\netcd: {topology: external}\n" + cloud + survive
        ),
        etcdUnit(1, listing: [1]), etcdUnit(2, listing: [1, 2, 3]),
        etcdUnit(3, listing: [1, 2, 3]),
      ],
      edit: (
        "=e1=https://10.8.0.1:2380\n",
        "=e1=https://10.8.0.1:2380,e2=https://10.8.0.2:2380,e3=https://10.8.0.3:2380\n"
      )),
    Doubtful(
      kind: "finding",
      files: [
        kubeadm, ("tune.sh", tuning),
        entry(
          ".", ", control-planes: 3, flags: {scheduler: {leader-elect-lease-duration: 20s}}",
          goal: takeover),
      ],
      edit: ("duration: 20s", "duration: 150s")),
    Doubtful(
      kind: "etcdProxy",
      files: [
        (kubeadm.0, kubeadm.1 + "etcd: {external: {endpoints: [\"http://10.8.0.50:2379\"]}}\n"),
        entry(".", ", control-planes: 3"),
      ] + (1...3).map { etcdUnit($0, listing: [1, 2, 3]) },
      edit: ("50:2379", "1:2379\", \"http://10.8.0.2:2379\", \"http://10.8.0.3:2379")),
  ]

  /// Returns `nil` for the kinds that leave no requirement unproven that the model meets.
  private static func name(of kind: Doubt.Kind) -> String? {
    switch kind {
    case .assumption: "assumption"
    case .missingFact: "missingFact"
    case .count: "count"
    case .rival: "rival"
    case .placeholder: "placeholder"
    case .madeUp: "madeUp"
    case .unknownSetting: "unknownSetting"
    case .unreadKey: "unreadKey"
    case .clientPath, .vipHolder: "clientPath"
    case .finding: "finding"
    case .etcdProxy: "etcdProxy"
    case .sample, .starter, .vrrpPriority, .dependencyPlacement: nil
    }
  }

  @Test(arguments: doubtful)
  func `a doubt keeps its requirement unproven and the cluster marked, until its step is taken`(
    row: Doubtful
  ) throws {
    let item = try LawCase(row.kind, row.files)
    let cluster = try #require(item.cluster, item.comment)
    let before = Assessment(cluster)
    let doubt = try #require(
      before.doubts.first { Self.name(of: $0.kind) == row.kind }, item.comment)

    #expect(before.requirements.map(\.status) == [.notProven], item.comment)
    #expect(before.summaryWithoutFix.mark == "? ", item.comment)
    #expect(item.check.fails, item.comment)

    var taker = StepTaker(item, cluster, options: Options())
    if row.edit == nil {
      let step = try #require(before.step(providing: doubt.need), item.comment)
      let isTaken = taker.take(step.withTypicalValues(for: cluster))
      try #require(isTaken, item.comment)
    }
    let files = taker.files.map { path, text in
      (path, row.edit.map { text.replacing($0.old, with: $0.new) } ?? text)
    }
    let settled = try LawCase(row.kind, files)
    let after = Assessment(try #require(settled.cluster, settled.comment))
    #expect(after.requirements.map(\.status) == [.met], settled.comment)
    #expect(after.summaryWithoutFix.standing == .sound, settled.comment)
  }

  @Test func `a doubt that reaches a requirement or the headline marks the cluster`() throws {
    var reached = 0
    for original in LawCorpus.all where original.cluster != nil && original.reading.faults.isEmpty {
      if Sample.hasEnough(reached) { break }
      var options = Options()
      let failures = [Requirements.Failures(className: "machine", count: 1)]
      options.survive = [
        .init(
          failures: failures, service: .controlPlane, span: try #require(original.cluster).anchor)
      ]
      guard let cluster = try LawCase(original.name, original.files, options: options).cluster
      else { continue }

      let assessment = Assessment(cluster)
      let reachesRequirement = assessment.doubts.first(reaching: .topology) != nil
      guard reachesRequirement || assessment.doubts.first(reaching: .headline) != nil else {
        continue
      }
      reached += 1

      #expect(assessment.summaryWithoutFix.overallStanding != .sound, original.comment)
      let isMet = assessment.requirements.contains { $0.concernsTopology && $0.status == .met }
      #expect(!reachesRequirement || !isMet, original.comment)
    }
    Sample.expectCases(reached, atLeast: 100)
  }

  @Test func `without a doubt, only findings about defaults are capped`() {
    var certain = 0
    for item in LawCorpus.all {
      if Sample.hasEnough(certain) { break }
      guard let cluster = item.cluster, Assessment(cluster).doubts.isEmpty else { continue }
      certain += 1

      let caps = item.check.findings.filter { $0.cluster == cluster.name }.flatMap(\.caps)
      #expect(caps.allSatisfy { $0 == .defaultValue }, item.comment)
    }
    Sample.expectCases(certain, atLeast: 50)
  }

  // MARK: Facts and causes

  private static let twoByDefault = (
    "main.tf", "variable \"control_plane_count\" {\n  default = 2\n}\n"
  )
  private static let twoServers = inventory(["k3s_servers": 2])

  static let twoMembers: [(files: Files, severity: Severity)] = [
    ([("hosts.ini", twoServers)], .error),
    ([("hosts.ini", inventory(["rke2_servers": 2]))], .error),
    ([("main.tf", "locals {\n  k8s_ctrl_count = 2\n}\n")], .error),
    ([twoByDefault], .error),
    ([twoByDefault, ("terraform.tfvars.example", "control_plane_count = 2\n")], .error),
    ([twoByDefault, ("terraform.tfvars.example", "control_plane_count = 3\n")], .warning),
    (
      [
        (
          "hosts.ini",
          inventory(["rke2_servers": 2, "rke2_servers_ha": 3]).replacing(
            "servers_ha", with: "control_plane_ha")
        )
      ], .warning
    ),
    ([("hosts.ini", twoServers + "[k3s_hybrid]\nk9 ansible_host=10.7.0.9\n")], .warning),
    (
      [("hosts.ini", twoServers), ("group_vars/all.yml", "$ANSIBLE_VAULT;1.1;AES256\n3132\n")],
      .warning
    ),
    ([("examples/hosts.ini", twoServers)], .warning),
  ]

  @Test(arguments: twoMembers.indices)
  func `two members are an error unless the files suggest another reading`(index: Int) throws {
    let item = try LawCase("two members", Self.twoMembers[index].files)
    let severities = item.check.findings.filter { $0.rule == "etcd-two-members" }.map(\.severity)
    #expect(severities == [Self.twoMembers[index].severity], item.comment)
  }

  @Test(arguments: [(3, "1 machine", true), (2, "1 machine", false), (3, "2 nodes", false)])
  func `a rival limits a requirement only if its count could break it`(
    count: Int, goal: String, isMet: Bool
  ) throws {
    let hosts = Self.inventory(["rke2_servers": 5, "rke2_control_plane_single": count])
    let config = Self.entry("hosts.ini", goal: "requirements: {survive: [\(goal)]}\n")
    let item = try LawCase("rival", [("hosts.ini", hosts), config])
    let assessment = Assessment(try #require(item.cluster, item.comment))

    #expect(assessment.doubts.contains { $0.rival?.nodeCount == count }, item.comment)
    #expect(assessment.requirements.map(\.status) == [isMet ? .met : .notProven], item.comment)
  }

  @Test(arguments: [("control_plane", [3, 2]), ("k8s_masters_other", [])])
  func `two groups with different words for the role are rivals, and parts of one are not`(
    name: String, counts: [Int]
  ) throws {
    let hosts = Self.inventory(["k8s_masters": 3]) + "[\(name)]\nn1\nn2\n"
    let cluster = try #require(LawCase("groups", [("hosts.ini", hosts)]).cluster)
    #expect(Assessment(cluster).doubts.compactMap(\.rival?.nodeCount) == counts)
  }

  @Test func `a conventional list in a script is a fact`() throws {
    let script = "apt-get install kubeadm\nMASTERS=(10.7.0.1 10.7.0.2 10.7.0.3)\n"
    let cluster = try #require(LawCase("script", [("up.sh", script)]).cluster)
    let doubtsCount = Assessment(cluster).doubts.contains { Self.name(of: $0.kind) == "count" }
    #expect(cluster.controlPlaneNodes.count == 3 && !doubtsCount)
  }

  // MARK: Variables

  static let leases: [Files] = [
    [
      ("hosts.ini", inventory(["kube_control_plane": 3, "etcd": 3])),
      (
        "group_vars/all.yml",
        "lease: 15s\npool: one\nkube_scheduler_leader_elect_lease_duration: \"{{ lease }}\"\n"
      ),
    ],
    [
      ("hosts.ini", inventory(["kube_control_plane": 3, "etcd": 3])),
      (
        "group_vars/all.yml",
        "lease: 15s\npool: one\nkube_scheduler_leader_elect_lease_duration: \"{{ lease | own_filter }}\"\n"
      ),
    ],
    [
      ("hosts.ini", inventory(["k3s_servers": 3])),
      (
        "group_vars/all.yml",
        "lease: 15s\npool: one\nextra_server_args: --kube-scheduler-arg=leader-elect-lease-duration={{ lease }}\n"
      ),
    ],
    [
      (
        kubeadm.0,
        kubeadm.1
          + "scheduler:\n  extraArgs:\n    - {name: leader-elect-lease-duration, value: \"${LEASE}\"}\n"
      ),
      ("values.env", "LEASE=15s\nPOOL=one\n"), ("hosts.ini", inventory(["k8s_masters": 3])),
    ],
  ]

  @Test(arguments: leases.indices)
  func `diff guards the variable behind a lease, and no other`(index: Int) throws {
    let files = Self.leases[index]
    func edited(_ old: String, _ new: String) throws -> LawCase {
      try LawCase("lease", files.map { ($0.path, $0.text.replacing(old, with: new)) })
    }

    let base = try edited("15s", "15s")
    #expect(try edited("15s", "5s").isWorse(than: base), base.comment)
    #expect(try !edited("one", "two").isWorse(than: base), base.comment)
  }

  @Test(
    arguments: [
      ("prod-eu", Environment.production), ("k8sprod", .production), ("live", .production),
      ("pre-prod", .preproduction), ("preprod2", .preproduction),
      ("non_production", .nonproduction),
      ("live/stage", .staging), ("dev1", .development), ("products", nil), ("homelab", .lab),
    ] as [(String, Environment?)])
  func `every reader gets the same environment from a name`(name: String, environment: Environment?)
  {
    #expect(Environment.all(in: name) == Set([environment].compactMap(\.self)))
  }
}
