import Testing

/// The rarer branches that decide whether `diff` fails.
@Suite struct GateBranchTests {
  private typealias Files = GateRow.Files

  private static let cluster = Files.inventory(nodes: 3)
  private static let kubeadm = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
  private static let endpoint =
    cluster + ["kubeadm.yaml": kubeadm + "controlPlaneEndpoint: 10.5.0.9:6443\n"]

  /// Returns a spec with a node in each zone.
  private static func spec(zones: [String?], comment: String = "") -> Files {
    let nodes = zones.enumerated().map { index, zone in
      "{name: m\(index)" + (zone.map { ", domains: {zone: \($0)}" } ?? "") + "}"
    }
    return .spec(
      comment, "controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}", "etcd: stacked")
  }

  private static func withShortLease(nodes: Int) -> Files {
    .spec(
      "controlPlane: {count: \(nodes), scheduler: {flags: {leader-elect-lease-duration: 5s}}}",
      "etcd: stacked")
  }

  /// Returns one file with the cluster `shop`, whose nodes are `cp1` and so on, and with the cluster `mail`.
  private static func fleet(nodes: Int) -> Files {
    let names = (1...nodes).map { "cp\($0)" }.joined(separator: ", ")
    return .spec(
      "controlPlane: {nodes: [\(names)]}", "etcd: stacked", "---", "name: mail",
      "controlPlane: {nodes: [m1, m2, m3]}", "etcd: stacked")
  }

  private static func k3sScript(servers: Int) -> Files {
    let joins = (2...servers).map { "ssh m\($0) k3s server --server https://m1:6443\n" }
    return [
      "up.sh": "#!/bin/sh\nssh m1 k3s server --cluster-init\n\(joins.joined())MASTERS=\(servers)\n"
    ]
  }

  private static func leaseVariable(_ value: String) -> Files {
    cluster + [
      "kubeadm.yaml": kubeadm
        + "scheduler: {extraArgs: [{name: leader-elect-lease-duration, value: '${var.lease}'}]}\n",
      "variables.tf": "variable \"lease\" {\n  default = \"\(value)\"\n}\n",
    ]
  }

  private static let savedNodes: Files = [
    "nodes.txt": "NAME STATUS ROLES AGE VERSION\n"
      + (1...5).map { "cp\($0) Ready control-plane 9d v1.33.1\n" }.joined()
  ]
  private static let staleNodes = savedNodes + .policy("ignore: [conflicting-facts]")

  private static func besideCluster(keepalived: String) -> Files {
    [
      "shop/cluster.yaml": "name: shop\ncontrolPlane: {count: 3}\netcd: stacked\n",
      "edge/keepalived.conf": keepalived,
    ]
  }

  private static let withVIP = Files.spec(
    "controlPlane: {count: 3}", "etcd: stacked", "loadBalancers: [{kind: kube-vip, vip: 10.5.0.9}]")

  @Test(arguments: [
    GateRow(
      "the labels that showed a fatal zone are dropped", spec(zones: ["a", "a", "b"]),
      spec(zones: [nil, nil, nil]),
      fails: true, says: ["zones that can be lost: 0 → unknown"]),
    GateRow(
      "a cluster that does not start is cut", withShortLease(nodes: 5), withShortLease(nodes: 3),
      fails: true,
      says: ["(every service): 2 → 1"]),
    GateRow(
      "a script's cut is compared, and so is reported once", k3sScript(servers: 5),
      k3sScript(servers: 3),
      fails: true, says: ["nodes 5 → 3"], omits: ["cannot compare"]),
    GateRow(
      "saved output does not hide a cut", .inventory(nodes: 5) + savedNodes,
      .inventory(nodes: 3) + savedNodes,
      fails: true, says: ["control plane: 2 → 1"]),
    GateRow(
      "a variable sets the lease", leaseVariable("15s"), leaseVariable("90s"), fails: true,
      says: ["cannot compare variables.tf"]),
    GateRow(
      "a VIP without an address is removed", cluster + ["up.sh": "KUBE_VIP=$1\nlaunch\n"],
      cluster + ["up.sh": "launch\n"], fails: true),
    GateRow(
      "the likely holder of the endpoint is removed",
      endpoint + ["vars.yml": "kube_vip_address: 10.5.0.9\n"],
      endpoint, fails: true, says: ["likely definition of VIP 10.5.0.9"]),
    GateRow(
      "a cluster still has the VIP", withVIP + ["up.sh": "VIP=10.5.0.9\nlaunch\n"],
      withVIP + ["up.sh": "launch\n"],
      fails: false),
    GateRow(
      "an endpoint that was no VIP moves", cluster + ["up.sh": "API_ENDPOINT=10.5.0.9:6443\n"],
      cluster + ["up.sh": "API_ENDPOINT=10.5.0.8:6443\n"], fails: false),
    GateRow(
      "one machine's file replaces another's", cluster + ["vms/master-2.env": "IP=10.0.0.2\n"],
      cluster + ["vms/master-4.env": "ADDRESS=10.0.0.4\nA=1\n"], fails: false),
    GateRow(
      "a suppressed zone explains the loss of zones", spec(zones: ["a", "b", "c"]),
      spec(
        zones: ["a", "a", "a"], comment: "# haplan: ignore-file[single-point-of-failure] one room"),
      fails: false,
      says: ["all regressions accepted"]),
    GateRow(
      "a suppressed zone does not explain the loss of machines",
      spec(zones: ["a", "a", "b", "b", "c"]),
      spec(
        zones: ["a", "a", "a"], comment: "# haplan: ignore-file[single-point-of-failure] one room"),
      fails: true, says: ["control plane: 2 → 1"]),
    GateRow(
      "a node of a fatal zone loses its label", spec(zones: ["a", "b", "b"]),
      spec(zones: ["a", "b", nil]),
      fails: true, says: ["new warning[failure-domain-unset]"], omits: ["zones that can be lost"]),
    GateRow(
      "a fragment is no longer read",
      besideCluster(
        keepalived:
          "vrrp_instance kube_api {\n  interface eth0\n  virtual_router_id 51\n  virtual_ipaddress {\n    10.5.0.9\n  }\n}\n"
      ),
      besideCluster(keepalived: "include /etc/keepalived/conf.d/*.conf\n"), fails: false,
      says: ["(removed)"]),
    GateRow(
      "a comment accepts a cut that saved output hides", .inventory(nodes: 5) + staleNodes,
      Files.inventory(nodes: 3).mapValues { "# haplan: ignore-file[regression] moving out\n" + $0 }
        + staleNodes,
      fails: false, says: ["all regressions accepted"]),
    GateRow(
      "saved output does not hide a cut in a file of two clusters", fleet(nodes: 5) + savedNodes,
      fleet(nodes: 3) + savedNodes, fails: true, says: ["shop (worse)"], omits: ["mail (worse)"]),
    GateRow(
      "a severity is raised", cluster + .policy("severity: {etcd-two-members: warning}"),
      cluster + .policy("severity: {etcd-two-members: error}"), fails: false, omits: ["severity of"]
    ),
  ])
  func `a change fails only for a loss`(_ row: GateRow) throws { try row.check() }
}
