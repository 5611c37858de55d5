import Reports
import Testing

/// No cluster leaves `diff` unnoticed, and a failure starts with what changed.
@Suite struct GateAccountingTests {
  private typealias Files = GateRow.Files

  private static func object(_ name: String, replicas: Int, kind: String = "KubeadmControlPlane")
    -> String
  {
    "---\napiVersion: controlplane.cluster.x-k8s.io/v1beta1\nkind: \(kind)\nmetadata: {name: \(name)}\n"
      + "spec: {replicas: \(replicas)}\n"
  }

  private static let staging: Files = ["staging.yaml": object("staging", replicas: 3)]
  private static let prod: Files = ["prod/nodes.yaml": object("prod", replicas: 5)]
  private static let both: Files = [
    "all.yaml": object("prod", replicas: 5) + object("staging", replicas: 3)
  ]
  private static let lab = Files.inventory(nodes: 1, at: "lab/hosts.ini")

  @Test(arguments: [
    GateRow("its file is deleted", staging + prod, staging, fails: false, says: ["prod (removed)"]),
    GateRow(
      "its file is emptied", staging + prod, staging + ["prod/nodes.yaml": "# retired\n"],
      fails: false),
    GateRow(
      "its directory is excluded", staging + prod, staging + prod + .policy("exclude: [prod/]"),
      fails: true,
      says: ["checked → excluded or skipped", "REASON` to .haplan.yaml"]),
    GateRow(
      "the exclusion is accepted", staging + prod,
      staging + prod + .policy("exclude: [prod/] # haplan: ignore[regression] moved"), fails: false),
    GateRow(
      "its file is no longer recognized", staging + prod,
      staging + ["prod/nodes.yaml": "size: 1\n"], fails: true,
      says: ["checked → not recognized"]),
    GateRow(
      "it is renamed and cut", staging + prod,
      staging + ["prod/nodes.yaml": object("eu", replicas: 3)], fails: true,
      says: ["eu (worse): control-plane nodes 5 → 3"]),
    GateRow(
      "it is renamed", staging + prod, staging + ["prod/nodes.yaml": object("eu", replicas: 5)],
      fails: false),
    GateRow(
      "another file has a smaller one", staging + prod,
      staging + ["eu.yaml": object("eu", replicas: 3)], fails: false),
    GateRow(
      "it is deleted from a shared file", both, ["all.yaml": object("staging", replicas: 3)],
      fails: false),
    GateRow(
      "it is mistyped in a shared file", both,
      ["all.yaml": object("prod", replicas: 1, kind: "Other") + object("staging", replicas: 3)],
      fails: true),
    GateRow(
      "a sibling supersedes its file", lab + .inventory(nodes: 3, at: "prod/hosts.ini"),
      lab + .inventory(nodes: 1, at: "prod/hosts.ini"), fails: true,
      says: ["control-plane nodes 3 → 1"]),
  ])
  func `a cluster is compared or deleted, or the run fails`(_ row: GateRow) throws {
    try row.check()
  }

  @Test(arguments: [
    GateRow(
      "never", staging, staging + .policy("fail-on: never"), fails: true,
      says: ["(worse): fail-on error → never"]),
    GateRow("back to the default", staging + .policy("fail-on: warning"), staging, fails: true),
    GateRow("stricter", staging, staging + .policy("fail-on: warning"), fails: false),
  ])
  func `a laxer fail-on is a regression`(_ row: GateRow) throws { try row.check() }

  private static func change(
    _ layout: GateLayout, says: [String], omits: [String] = [], _ edit: (inout GateCluster) -> Void
  ) -> GateRow {
    var cluster = GateCluster()
    edit(&cluster)
    return GateRow(
      says[0], layout.files(of: GateCluster()), layout.files(of: cluster), fails: true, says: says,
      omits: omits)
  }

  private static let units = GateLayout.units.files(of: GateCluster())

  private static func zoned(_ zones: String...) -> Files {
    let nodes = zip(1..., zones).map { "{name: m\($0), domains: {zone: \($1)}}" }
    return .spec("controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}", "etcd: stacked")
  }

  @Test(arguments: [
    change(
      .spec,
      says: ["(worse): control-plane nodes 5 → 3 removed node4, node5", "REASON` to cluster.yaml"]
    ) { $0.size = 3 },
    change(
      .talhelper, says: ["(worse): control-plane nodes 5 → 3 removed"], omits: ["load balancers 5"]
    ) { $0.size = 3 },
    change(.kubespray, says: ["kube-vip turned off", "REASON` to group_vars/all.yml"]) {
      $0.hasBalancers = false
    },
    change(.spec, says: ["load balancers 2 → 0, VIP 10.4.0.100 removed"]) {
      $0.hasBalancers = false
    },
    change(.kubespray, says: ["(worse): --leader-elect-lease-duration 15s → 90s"]) {
      $0.lease = "90s"
    },
    change(.spec, says: ["zones 3 → unknown"]) { $0.hasZones = false },
    change(.spec, says: ["(worse): profile standard → lab"]) { $0.policy["profile"] = "lab" },
    GateRow(
      "one of two load balancers", units, units.filter { !$0.key.hasPrefix("lb/lb2/") },
      fails: true,
      says: ["(worse): load balancers 2 → 1 removed lb2 (lb/lb2/)"]),
    GateRow(
      "one backend", units, units.mapValues { $0.replacing(/server node[2-5].*\n/, with: "") },
      fails: true,
      says: ["backends of lb1 5 → 1"]),
    GateRow(
      "a move between zones", zoned("a", "a", "b", "b", "c"), zoned("a", "a", "a", "b", "c"),
      fails: true,
      says: ["(worse): m3 moved from zone b to zone a"]),
    GateRow(
      "any other change", units,
      units.mapValues { $0.replacing("timeout client 1h", with: "timeout client 5s") }, fails: true,
      says: ["lb/lb1/haproxy.cfg, lb/lb2/haproxy.cfg changed"]),
  ])
  func `a failure starts with what changed`(_ row: GateRow) throws { try row.check() }

  private static func external(_ members: Int) -> Files {
    let hosts = (1...members).map { "db\($0) ansible_host=10.6.0.\($0)\n" }.joined()
    return ["hosts.ini": "[kube_control_plane]\ncp1\ncp2\ncp3\n[etcd]\n" + hosts]
  }

  @Test(arguments: [
    GateRow(
      "two to one", external(2), external(1), fails: false,
      says: [
        "only 1 of 2 etcd members stays, so applying this change at once loses quorum. Remove one",
        "migrate",
      ]),
    GateRow("four to three", external(4), external(3), fails: false, omits: ["at once"]),
    GateRow("five to three", external(5), external(3), fails: true, omits: ["at once"]),
    GateRow(
      "counted members", ["a.yaml": object("a", replicas: 7)], ["a.yaml": object("a", replicas: 3)],
      fails: true,
      says: ["only 3 of 7 etcd members stay"]),
  ])
  func `a removal that loses quorum says so`(_ row: GateRow) throws { try row.check() }
}
