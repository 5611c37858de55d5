import Reports
import Testing

/// `diff` words each change, and offers only the ways to accept or guard it that work.
@Suite struct GateAdviceTests {
  private typealias Files = GateRow.Files

  private static func spec(_ controlPlane: String, _ more: String = "") -> Files {
    .spec("controlPlane: {\(controlPlane)}", "etcd: stacked", more)
  }

  private static func lease(_ duration: String, on component: String = "scheduler") -> String {
    "\(component): {flags: {leader-elect-lease-duration: \(duration)}}"
  }

  private static func nodes(_ flags: String...) -> String {
    "nodes: [" + zip(1..., flags).map { "{name: m\($0), \($1)}" }.joined(separator: ", ") + "]"
  }

  @Test(arguments: [
    GateRow(
      "a risk", spec("count: 3"), spec("count: 4"), fails: true,
      says: ["--add-ignore --select etcd-even-member-count"]),
    GateRow(
      "a replica that does not start", spec(nodes(lease("15s"), lease("15s"), lease("15s"))),
      spec(nodes(lease("5s"), lease("15s"), lease("15s"))), fails: true,
      omits: ["If this is deliberate"]),
    GateRow(
      "an expired suppression", spec("count: 3"),
      spec("count: 3", "# haplan: ignore-file[etcd-even-member-count] until=2020-01-01 later"),
      fails: true,
      omits: ["If this is deliberate"]),
    GateRow(
      "a cluster that is down", spec("count: 3"),
      spec(
        "count: 3, apiServer: {flags: {etcd-servers: 'https://10.9.9.9:2379'}}, "
          + nodes("address: 10.0.0.1", "address: 10.0.0.2", "address: 10.0.0.3")),
      fails: true, omits: ["--add-ignore"]),
    GateRow(
      "a second finding of an old rule", spec("count: 3, " + lease("11s")),
      spec("count: 3, \(lease("11s")), \(lease("11s", on: "controllerManager"))"), fails: true,
      says: ["add each comment above its line"], omits: ["--add-ignore"]),
  ])
  func `only a risk can be accepted`(_ row: GateRow) throws { try row.check() }

  private static let overlay: Files = [
    "kustomization.yaml":
      "resources: [nodes.yaml]\npatches: [{path: size.yaml, target: {kind: KubeadmControlPlane}}]\n",
    "size.yaml": "- {op: replace, path: /spec/replicas, value: 5}\n",
    "nodes.yaml":
      "apiVersion: controlplane.cluster.x-k8s.io/v1beta1\nkind: KubeadmControlPlane\nmetadata: {name: a}\nspec: {replicas: 3}\n",
  ]
  private static let uncounted = Files.spec(
    "controlPlane: {endpoint: 'api.example.test:6443'}", "etcd: stacked")
  private static let managed: Files = [
    "eks.yaml":
      "apiVersion: eksctl.io/v1alpha5\nkind: ClusterConfig\nmetadata: {name: shop, region: eu-west-1}\n"
  ]

  @Test(arguments: [
    GateRow(
      "an overlay", overlay, overlay, fails: false,
      says: ["compare the output of `kustomize build`"]),
    GateRow(
      "a spec", uncounted, uncounted, fails: false, says: ["not guarded", "to shop.yaml"],
      omits: ["sources"]),
    GateRow("a managed control plane", managed, managed, fails: false, omits: ["not guarded"]),
  ])
  func `the step that guards a cluster suits its files`(_ row: GateRow) throws { try row.check() }

  private static func listing(_ count: Int) -> Files {
    let urls = (1...count).map { "https://10.0.0.\($0):2379" }.joined(separator: ",")
    let list = nodes("address: 10.0.0.1", "address: 10.0.0.2", "address: 10.0.0.3")
    return spec("\(list), apiServer: {flags: {etcd-servers: '\(urls)'}}")
  }

  private static func terraform(count: String) -> Files {
    ["main.tf": "resource \"aws_instance\" \"control_plane\" {\n  count = \(count)\n}\n"]
  }

  private static func requiring(_ requirements: String) -> Files {
    spec("count: 5", "requirements: {\(requirements)}")
  }

  @Test(arguments: [
    GateRow(
      "a shorter list", listing(3), listing(2), fails: true,
      says: ["--etcd-servers 3 members → 2 members"]),
    GateRow(
      "a count that is no longer evaluated", terraform(count: "3"),
      terraform(count: "var.size - 1"), fails: true,
      says: ["control-plane nodes 3 → unknown", "fault tolerance: checked → unknown"]),
    GateRow(
      "new names", .inventory(["a", "b", "c", "d", "e"]), .inventory(["a", "b", "x"]), fails: true,
      omits: ["removed"]),
    GateRow(
      "a host in a file that stays", .inventory(nodes: 5), .inventory(nodes: 3), fails: true,
      says: ["removed cp4, cp5 before"]),
    GateRow(
      "a new wait", spec("count: 3"), spec("count: 3, etcdEndpoints: all, " + lease("60s")),
      fails: true,
      says: ["lease 15s → 1m"]),
    GateRow(
      "an outage", spec("zones: {a: 1, b: 1, c: 1}"),
      spec(
        "zones: {a: 1, b: 1, c: 1}, apiServer: {flags: {etcd-servers: 'https://10.9.9.9:2379'}}"),
      fails: true, omits: ["→ unknown"]),
    GateRow(
      "the same limit", requiring("controllerTakeover: 60s, survive: [2 nodes]"),
      requiring("controllerTakeover: 60s"),
      fails: true, omits: ["failover limit"]),
    GateRow(
      "a requirement of another service",
      requiring("survive: [{node: 2, of: api-write}]"),
      requiring("survive: [{node: 2, of: etcd-quorum}]"), fails: true,
      says: ["required → dropped"]),
  ])
  func `a change is worded by what the input shows`(_ row: GateRow) throws { try row.check() }

  private static func kops(zones: [String]) -> Files {
    let members = zones.indices.map { "{name: m\($0), instanceGroup: g\($0)}" }.joined(
      separator: ", ")
    let groups = zones.enumerated().map { index, zone in
      "---\napiVersion: kops.k8s.io/v1alpha2\nkind: InstanceGroup\n"
        + "metadata: {name: g\(index), labels: {kops.k8s.io/cluster: shop}}\n"
        + "spec: {role: Master, minSize: 1, maxSize: 1, zones: [\(zone)]}\n"
    }
    return [
      "cluster.yaml": "apiVersion: kops.k8s.io/v1alpha2\nkind: Cluster\nmetadata: {name: shop}\n"
        + "spec: {etcdClusters: [{name: main, etcdMembers: [\(members)]}]}\n" + groups.joined()
    ]
  }

  private static func units(_ count: Int, network: String = "10.4.0") -> Files {
    GateLayout.units.files(of: GateCluster(network: network, size: count))
  }

  @Test(arguments: [
    GateRow(
      "two kOps members move", kops(zones: ["a", "b", "c"]), kops(zones: ["a", "d", "e"]),
      fails: true, says: ["kOps cannot move"]),
    GateRow(
      "two nodes of a spec move", spec(nodes("zone: a", "zone: b", "zone: c")),
      spec(nodes("zone: a", "zone: d", "zone: e")),
      fails: false, omits: ["kOps"]),
    GateRow(
      "new members bootstrap", units(3), units(5), fails: false,
      says: ["--initial-cluster-state=new"]),
    GateRow(
      "a new cluster bootstraps", units(3),
      units(3, network: "10.8.0").reduce(into: [:]) {
        $0[$1.key.replacing("node", with: "vm")] = $1.value.replacing("node", with: "vm")
      },
      fails: false, omits: ["--initial-cluster-state=new"]),
  ])
  func `a change to etcd's members names its hazard`(_ row: GateRow) throws { try row.check() }
}
