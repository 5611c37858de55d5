import Reports
import Testing

/// `diff` compares each cluster with itself, and says what it could not see.
@Suite struct GateCoverageTests {
  private typealias Files = GateRow.Files

  // MARK: Pairs

  /// Returns a spec whose nodes are `node1`, `node2` and so on. An empty `network` leaves out their addresses.
  private static func cluster(
    _ path: String, name: String = "kubernetes", nodes: Int, network: String, stem: String = "node"
  )
    -> Files
  {
    let list = (1...nodes).map {
      "{name: \(stem)\($0)\(network.isEmpty ? "" : ", address: \(network).\($0)")}"
    }
    return [
      path:
        "name: \(name)\ncontrolPlane: {nodes: [\(list.joined(separator: ", "))]}\netcd: stacked\n"
    ]
  }

  private static let original = cluster("cluster.yaml", nodes: 5, network: "10.1.0")
  private static let bystander = cluster("other.yaml", name: "other", nodes: 3, network: "10.7.0")

  @Test(arguments: [
    GateRow(
      "a move beside a smaller namesake", original,
      cluster("prod/cluster.yaml", nodes: 5, network: "10.1.0")
        + cluster("dev/cluster.yaml", nodes: 3, network: "10.2.0"),
      fails: false, says: ["(dev/cluster.yaml) (new)"]),
    GateRow(
      "a move and a cut beside a namesake of the old size", original,
      cluster("prod/cluster.yaml", nodes: 3, network: "10.1.0")
        + cluster("dev/cluster.yaml", nodes: 5, network: "10.2.0"),
      fails: true, says: ["(prod/cluster.yaml) (worse)"]),
    GateRow(
      "a namesake takes over the old path", original,
      cluster("prod/cluster.yaml", nodes: 3, network: "10.1.0")
        + cluster("cluster.yaml", nodes: 5, network: "10.2.0"),
      fails: true),
    GateRow(
      "host names tell namesakes apart", cluster("cluster.yaml", nodes: 5, network: "", stem: "cp"),
      cluster("prod/cluster.yaml", nodes: 3, network: "", stem: "cp")
        + cluster("dev/cluster.yaml", nodes: 5, network: ""),
      fails: true),
    GateRow(
      "a rename and a cut", original + bystander,
      cluster("shop.yaml", name: "shop", nodes: 3, network: "10.1.0") + bystander,
      fails: true),
    GateRow(
      "new addresses and a cut", original + bystander,
      cluster("cluster.yaml", nodes: 3, network: "10.3.0") + bystander,
      fails: true),
    GateRow(
      "another cluster with a node1 replaces it", original + bystander,
      cluster("shop.yaml", name: "shop", nodes: 3, network: "10.3.0") + bystander, fails: false,
      says: ["kubernetes (removed)", "shop (new)"]),
    GateRow(
      "two clusters with the same addresses swap their sizes",
      cluster("a.yaml", name: "a", nodes: 5, network: "10.1.0")
        + cluster("b.yaml", name: "b", nodes: 3, network: "10.1.0"),
      cluster("a.yaml", name: "a", nodes: 3, network: "10.1.0")
        + cluster("b.yaml", name: "b", nodes: 5, network: "10.1.0"),
      fails: true, says: ["a (worse)"]),
  ])
  func `clusters are paired by their machines first`(_ row: GateRow) throws { try row.check() }

  // MARK: Unguarded clusters and uncompared files

  private static func terraform(_ directory: String, count: String) -> Files {
    [
      "\(directory)/main.tf":
        "resource \"aws_instance\" \"control_plane\" {\n  count = \(count)\n}\n"
    ]
  }

  private static let kubeadm: Files = [
    "kubeadm.yaml":
      "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterName: shop\n"
  ]
  private static let declared = Files.policy(
    "clusters: [{name: shop, paths: [.], control-planes: 3}]")
  private static let counted = Files.spec("controlPlane: {count: 3}", "etcd: stacked")

  private static func talos(nodes: Int) -> Files {
    (1...nodes).reduce(Files()) { files, number in
      let machine = "machine: {type: controlplane, network: {hostname: cp\(number)}}"
      return files + [
        "talos/cp\(number).yaml": "version: v1alpha1\n\(machine)\ncluster: {clusterName: shop}\n"
      ]
    }
  }

  private static func patch(_ setting: String) -> Files {
    ["talos/patches/etcd.yaml": "cluster:\n  etcd:\n    extraArgs: {\(setting)}\n"]
  }

  private static func withGroup(_ name: String, _ hosts: String) -> Files {
    Files.inventory(nodes: 3).mapValues {
      $0 + "[\(name)]\n" + hosts.replacing(" ", with: "\n") + "\n"
    }
  }

  @Test(arguments: [
    GateRow(
      "no file gives the nodes", kubeadm, kubeadm, fails: false,
      says: [
        "? shop: not guarded", "Next write `{sources: [kubeadm.yaml], controlPlane: {count: N}}`",
        "passed: no regressions; 1 cluster not guarded",
      ],
      omits: ["unchanged"]),
    GateRow(
      "only .haplan.yaml gives them", kubeadm + declared, kubeadm + declared, fails: false,
      says: ["not guarded"]),
    GateRow(
      "a spec counts them", counted, counted, fails: false, says: ["passed: no regressions"],
      omits: ["guarded"]),
    GateRow(
      "each has a file", talos(nodes: 3) + declared, talos(nodes: 3) + declared, fails: false,
      omits: ["guarded"]),
    GateRow(
      "a declared count hides no deleted file", talos(nodes: 3) + declared,
      talos(nodes: 1) + declared, fails: true,
      says: ["control-plane nodes in the files: 3 → 1"]),
    GateRow(
      "an unevaluated root beside an evaluated one",
      terraform("envs/apps", count: "3") + terraform("envs/prod", count: "var.size - 1"),
      terraform("envs/apps", count: "3") + terraform("envs/prod", count: "var.size - 3"),
      fails: true,
      says: [
        "Not compared envs/prod/main.tf Next compare the output of `terraform show -json`",
        "failed: 1 change could not be compared",
      ]),
    GateRow(
      "two unevaluated roots",
      terraform("a", count: "var.size - 1") + terraform("b", count: "var.size - 1"),
      terraform("a", count: "var.size - 1") + terraform("b", count: "var.size - 1"), fails: false,
      says: ["2 clusters not guarded"]),
    GateRow(
      "a superseded root", .inventory(nodes: 3) + terraform("terraform", count: "var.size - 1"),
      .inventory(nodes: 3) + terraform("terraform", count: "var.size - 3"), fails: true,
      says: ["cannot compare terraform/main.tf"]),
    GateRow(
      "a superseded root that stays the same",
      .inventory(nodes: 3) + terraform("terraform", count: "var.size - 1"),
      .inventory(nodes: 5) + terraform("terraform", count: "var.size - 1"), fails: false,
      omits: ["not compared"]),
    GateRow(
      "a superseded root whose count grows",
      .inventory(nodes: 3) + terraform("terraform", count: "3"),
      .inventory(nodes: 3) + terraform("terraform", count: "5"), fails: false),
    GateRow(
      "a superseded root whose count is no longer evaluated",
      .inventory(nodes: 3) + terraform("terraform", count: "3"),
      .inventory(nodes: 3) + terraform("terraform", count: "var.size - 3"), fails: true),
    GateRow(
      "a superseded root whose count drops",
      .inventory(nodes: 3) + terraform("terraform", count: "3"),
      .inventory(nodes: 3) + terraform("terraform", count: "1"), fails: true,
      says: ["in terraform/main.tf"], omits: ["not compared"]),
    GateRow(
      "a Vagrantfile", talos(nodes: 3) + ["Vagrantfile": "(0..2).each { |n| define(n) }\n"],
      talos(nodes: 3) + ["Vagrantfile": "(0..0).each { |n| define(n) }\n"], fails: true,
      says: ["cannot compare Vagrantfile"]),
    GateRow(
      "a Talos patch", talos(nodes: 3) + patch("election-timeout: '1000'"),
      talos(nodes: 3) + patch("election-timeout: '5000'"),
      fails: true, says: ["--election-timeout 1000 → 5000"]),
    GateRow(
      "another line of a Talos patch", talos(nodes: 3) + patch("log-level: info"),
      talos(nodes: 3) + patch("log-level: warn"),
      fails: false, says: ["not compared: talos/patches/etcd.yaml"]),
    GateRow(
      "a rival group", withGroup("talos_masters", "k1 k2 k3"), withGroup("talos_masters", "k1"),
      fails: true,
      says: ["cannot compare hosts.ini"]),
    GateRow(
      "a rival group that has the same nodes and more",
      withGroup("kube_control_plane_ha", "cp1 cp2 cp3 cp4 cp5"),
      withGroup("kube_control_plane_ha", "cp1 cp2 cp3"), fails: true,
      says: ["cannot compare hosts.ini"]),
    GateRow(
      "another group", withGroup("web", "k1 k2 k3"), withGroup("web", "k1"), fails: false,
      omits: ["not compared"]),
    GateRow(
      "a backup", .inventory(nodes: 3) + .inventory(nodes: 3, at: "hosts.ini.bak"),
      .inventory(nodes: 3) + .inventory(nodes: 1, at: "hosts.ini.bak"), fails: false,
      omits: ["not compared"]),
    GateRow(
      "a sample", .inventory(nodes: 3) + .inventory(nodes: 3, at: "sample/hosts.ini"),
      .inventory(nodes: 3) + .inventory(nodes: 1, at: "sample/hosts.ini"), fails: false,
      omits: ["not compared"]),
  ])
  func `unchanged is said only of what was compared`(_ row: GateRow) throws { try row.check() }

  // MARK: Replaced members

  private static func members(_ hosts: String) -> Files {
    .inventory(
      hosts.split(separator: " ").map { $0.replacing("=", with: " ansible_host=10.5.0.") }.map(
        String.init))
  }

  @Test(arguments: [
    GateRow(
      "one of three", members("a=1 b=2 c=3"), members("a=1 b=2 d=4"), fails: false,
      says: ["etcd members replaced: c → d"], omits: ["migrate"]),
    GateRow(
      "two of three", members("a=1 b=2 c=3"), members("a=1 d=4 e=5"), fails: false,
      says: ["replaced: b, c → d, e", "only 1 of 3 etcd members stays", "`haplan migrate`"]),
    GateRow(
      "new names", members("a=1 b=2 c=3"), members("x=1 y=2 z=3"), fails: false,
      omits: ["replaced", "migrate"]),
    GateRow(
      "new addresses", members("a=1 b=2 c=3"), members("a=4 b=5 c=6"), fails: false,
      says: ["a (10.5.0.1)", "no etcd member stays"]),
    GateRow(
      "new names without addresses", members("a b c"), members("x y z"), fails: false,
      says: ["renamed or replaced", "if these are new machines"]),
    GateRow(
      "growth", members("a=1 b=2 c=3"), members("a=1 b=2 c=3 d=4 e=5"), fails: false,
      omits: ["replaced"]),
  ])
  func `replaced etcd members are listed`(_ row: GateRow) throws { try row.check() }

  // MARK: Saved output

  private static func nodeList(_ count: Int) -> Files {
    let rows = (1...count).map {
      "cp\($0)    Ready    control-plane   90d   v1.34.1   10.5.0.\($0)\n"
    }
    return [
      "nodes.txt": "NAME   STATUS   ROLES           AGE   VERSION   INTERNAL-IP\n" + rows.joined()
    ]
  }

  private static let prod = Files.policy("profile: prod")

  @Test(arguments: [
    GateRow(
      "a node list is added", .inventory(nodes: 3), .inventory(nodes: 3) + nodeList(3), fails: false
    ),
    GateRow(
      "a node list and a laxer profile", .inventory(nodes: 3) + prod,
      .inventory(nodes: 3) + nodeList(3), fails: true),
    GateRow(
      "a cut that only the node list shows", kubeadm + nodeList(5), kubeadm + nodeList(3),
      fails: true),
    GateRow(
      "a cut that only the config shows", talos(nodes: 3) + nodeList(3),
      talos(nodes: 1) + nodeList(3), fails: true),
    GateRow(
      "the node list replaces the config and its profile", .inventory(nodes: 3) + prod, nodeList(3),
      fails: true),
  ])
  func `saved output never replaces config`(_ row: GateRow) throws { try row.check() }

  @Test(arguments: [(3, false), (1, true)])
  func `a design that is compared with saved output keeps its requirements`(nodes: Int, fails: Bool)
    throws
  {
    let design = Files.spec(
      "controlPlane: {count: 3}", "etcd: stacked", "requirements: {survive: [1 node]}")
    let report = try GateRow.report(from: design, to: Self.nodeList(nodes), isHistory: false)
    let text = GateRow.text(of: report)
    #expect(
      report.isWorse == fails && text.contains("worse requirement \"survive 1 node\"") == fails,
      "\(text)")
  }

  private static func balancers(_ count: Int, comment: String = "") -> Files {
    let servers = (1...3).map { "  server cp\($0) 10.5.0.\($0):6443 check\n" }.joined()
    let keepalived =
      "vrrp_instance api {\n  interface eth0\n  virtual_router_id 51\n  virtual_ipaddress {\n    10.5.0.9\n  }\n}\n"
    return (1...count).reduce(
      .spec("controlPlane: {nodes: [10.9.0.1, 10.9.0.2, 10.9.0.3]}", "etcd: stacked")
    ) { files, number in
      files + [
        "lb/lb\(number)/haproxy.cfg": "listen kube-apiserver\n  bind :6443\n  mode tcp\n" + servers
          + comment,
        "lb/lb\(number)/keepalived.conf": keepalived,
      ]
    }
  }

  @Test(arguments: [
    GateRow(
      "a loss", balancers(2), balancers(1), fails: true,
      says: ["REASON` to .haplan.yaml", "failed: 1 cluster got worse"]),
    GateRow(
      "an accepted loss", balancers(2),
      balancers(1, comment: "# haplan: ignore[regression] planned\n"), fails: false,
      says: ["all regressions accepted"]),
  ])
  func `the last line counts a loss in load balancers of no known cluster`(_ row: GateRow) throws {
    try row.check()
  }
}
