import OutputSupport
import Reports
import Testing

/// A changed line that may decide the control plane fails `diff` if haplan cannot evaluate it.
@Suite struct DecidingLineTests {
  private typealias Files = GateRow.Files

  private static let cluster = Files.inventory(nodes: 3)
  private static let comment = "# haplan: ignore[regression] same hosts"

  /// Returns a change to one file beside a cluster. `⟦old|new⟧` marks the text that differs.
  private static func edit(
    _ path: String, _ text: String, fails: Bool, says: [String] = [], omits: [String] = [],
    beside: Files = cluster
  ) -> GateRow {
    let before = text.replacing(/⟦([^|]*)\|([^⟧]*)⟧/) { $0.1 }
    let after = text.replacing(/⟦([^|]*)\|([^⟧]*)⟧/) { $0.2 }
    return GateRow(
      "\(path): \(text)", beside + [path: before + "\n"], beside + [path: after + "\n"],
      fails: fails,
      says: says + (fails ? ["cannot compare \(path)"] : []), omits: omits)
  }

  /// Returns a change to the address of a node, which is evaluated instead of being a deciding line.
  private static func talosAddress(changedTo address: String, fails: Bool, says: String) -> GateRow
  {
    func files(_ last: String) -> Files {
      let nodes = ["10.0.0.1", "10.0.0.2", last].enumerated().map {
        "- hostname: cp-\($0 + 1)\n  ipAddress: \($1)\n  controlPlane: true\n"
      }
      let header = "clusterName: oak\nendpoint: https://10.0.0.9:6443\nnodes:\n"
      return ["talconfig.yaml": header + nodes.joined()]
    }
    return GateRow(
      "a Talos node moves to \(address)", files("10.0.0.3"), files(address), fails: fails,
      says: [says], omits: ["cannot compare"])
  }

  @Test(arguments: [
    edit(
      "create.sh", "MASTERS=⟦3|1⟧", fails: true,
      says: [
        "1 - MASTERS=3 1 + MASTERS=1", "REASON` above that line",
        "failed: 1 change could not be compared",
      ]),
    edit("create.sh", "export CP_HOSTS=\"oak⟦ elm ash|⟧\"", fails: true, says: ["oak elm ash"]),
    talosAddress(changedTo: "10.0.0.4", fails: false, says: "cp-3 (10.0.0.4)"),
    talosAddress(changedTo: "10.0.0.2", fails: true, says: "duplicate-host-identity"),
    talosAddress(changedTo: "10.0.0.9", fails: true, says: "control-plane-endpoint-is-a-node"),
    edit("create.sh", "NUM_CONTROLLERS=⟦3|1⟧", fails: true),
    edit("create.sh", "SERVERS=⟦3|1⟧", fails: true),
    edit("create.sh", "ETCD_COUNT=⟦3|1⟧", fails: true),
    edit(
      "create.sh", "set -e\n⟦API_VIP=10.0.0.9\n|⟧launch", fails: true,
      says: ["in place of that line"]),
    edit(
      "create.sh", "for i in 1⟦ 2 3|⟧; do\n  launch master-$i\ndone", fails: true,
      says: ["for i in 1 2 3; do"]),
    edit("create.sh", "launch master-1⟦\nlaunch master-2|⟧", fails: true),
    edit(
      "create.sh", "echo 10.0.0.1 master1 >> /etc/hosts⟦\necho 10.0.0.2 master2 >> /etc/hosts|⟧",
      fails: true),
    edit("bin/create", "#!/bin/sh\nMASTERS=⟦3|1⟧", fails: true),
    edit(
      "Vagrantfile", "(1..⟦3|1⟧).each do |i|\n  config.vm.define \"master-#{i}\"\nend", fails: true),
    edit("Vagrantfile", "NODE_COUNT = ⟦3|1⟧", fails: true),
    edit("Vagrantfile", "NUM_CONTROL_NODES = ⟦3|2⟧", fails: true),
    edit("prod.tfvars", "control_plane_size = ⟦3|1⟧ * 1", fails: true),
    edit("vms.tf", "variable \"etcd_nodes\" {\n  default = var.n - ⟦0|2⟧\n}", fails: true),
    edit("patches/size.yaml", "kind: TalosControlPlane\nspec:\n  replicas: ⟦3|1⟧", fails: true),
    edit("patches/size.yaml", "- path: /spec/controlPlane/replicas\n  value: ⟦3|1⟧", fails: true),
    edit("patches/pools.yaml", "pools:\n  - role: master\n    count: ⟦3|1⟧", fails: true),
    edit("patches/net.yaml", "interface: eth0⟦\nvip:\n  ip: 10.0.0.9|⟧", fails: true),
    edit("patches/masters.yaml", "count: ⟦3|1⟧", fails: true),
    edit("create.yml", "- name: start ⟦3|2⟧ master nodes", fails: false),
    edit("patches/hosts.yaml", "masters:\n  - oak⟦\n  - elm|⟧", fails: true),
    edit("patches/hosts.yaml", "⟦masters|workers⟧:\n  - oak\n  - elm", fails: true),
    edit("patches/hosts.yaml", "- name: oak\n  role: ⟦master|worker⟧", fails: true),
    edit(
      "patches/size.yaml", "kind: TalosControlPlane\nspec:\n  version: v1⟦|\n  replicas: 1⟧",
      fails: true),
    edit("create.sh", "MASTERS=⟦3|$1⟧", fails: true),
    edit("patches/hosts.yaml", "masters:\n  hosts: oak⟦,elm,ash|⟧", fails: true),
    edit("patches/hosts.yaml", "masters:\n  hosts: master-1⟦,master-2|⟧", fails: true),
    edit("patches/net.yaml", "dns:\n  domain: a⟦\n  api_vip: 10.0.0.9|⟧", fails: true),
    edit("create.sh", "time (\n  MASTERS=⟦3|1⟧\n)", fails: true),
    edit("etcd.env", "ETCD_NAME=cp1\nETCD_ELECTION_TIMEOUT=1000\nETCD_COUNT=⟦3|1⟧", fails: true),
    edit("create.sh", "MASTERS=${MASTERS:-⟦3|1⟧}", fails: true),
    edit("create.sh", "⟦MASTERS=3|CP_COUNT=1⟧", fails: true),
    edit("create.sh", "for i in $(seq 1 ⟦3|2⟧); do launch master-$i; done", fails: true),
    edit("create.sh", "MASTER2=10.0.0.2⟦\nMASTER3=10.0.0.3|⟧", fails: true),
    edit("create.sh", "LB_COUNT=⟦2|1⟧", fails: true),
    edit("create.sh", "MASTER_ZONES=\"a ⟦b c|a a⟧\"", fails: true),
    edit("create.sh", "KUBE_VIP_ENABLED=⟦true|false⟧", fails: true),
    edit("create.sh", "VIP=10.0.0.⟦9|8⟧\nAPI_ENDPOINT=10.0.0.9:6443", fails: true),
    edit("create.sh", "VIP=10.0.0.9\nAPI_ENDPOINT=10.0.0.⟦9|1⟧:6443", fails: true),
    edit(
      "Vagrantfile",
      "NODES = {\n  \"control-a\" => \"10.0.0.1\",⟦\n  \"control-b\" => \"10.0.0.2\",|⟧\n}",
      fails: true),
    edit(
      "join.sh",
      "MASTERS=\"10.5.0.1 10.5.0.2⟦ 10.5.0.3|⟧\"\nkubeadm join 10.5.0.9:6443 --control-plane",
      fails: true,
      beside: .spec("controlPlane: {count: 3}", "etcd: stacked")),
    GateRow(
      "a machine's file", cluster + ["vms/master-2.env": "IP=10.0.0.2\n"], cluster, fails: true),
    GateRow(
      "a deleted inventory beside a script that is cut",
      cluster + .inventory(["db1", "db2", "db3"], at: "old.ini") + ["up.sh": "MASTERS=3\n"],
      cluster + ["up.sh": "MASTERS=1\n"], fails: true, says: ["cannot compare up.sh"]),
  ])
  func `a line that can lose something fails`(_ row: GateRow) throws { try row.check() }

  @Test(arguments: [
    edit("create.sh", "MASTERS=3\nWORKERS=⟦4|2⟧", fails: false),
    edit("create.sh", "MASTERS=⟦1|3⟧", fails: false),
    edit("create.sh", "⟦MASTERS|CP_COUNT⟧=3", fails: false),
    edit("create.sh", "CP_HOSTS=\"oak ⟦elm|ash fir⟧\"\nMASTER_IP=10.0.0.⟦1|2⟧", fails: false),
    edit(
      "create.sh", "ssh master-1 ufw allow ⟦2379|2379:2380⟧/tcp\n⟦systemctl restart etcd|⟧",
      fails: false),
    edit("create.sh", "launch ⟦master|cp⟧-1\nlaunch ⟦master|cp⟧-2", fails: false),
    edit("create.sh", "VIP=10.0.0.⟦9|8⟧\nAPI_ENDPOINT=10.0.0.⟦9|8⟧:6443", fails: false),
    edit(
      "create.sh", "⟦VIP=10.0.0.9\n|⟧launch", fails: false,
      beside: cluster + ["vars.env": "API_VIP=10.0.0.9\n"]),
    edit("outputs.tf", "output \"master_ips\" {\n  value = ⟦[\"a\", \"b\"]|[]⟧\n}", fails: false),
    edit("vms.tf", "variable \"etcd_count\" {\n  default = var.⟦n|size⟧\n}", fails: false),
    edit(
      "config.yaml.j2", "tls-san: [a]⟦|\n{% if first %}\ncluster-init: true\n{% endif %}⟧",
      fails: false),
    edit(
      "tune.sh", "sed -i ⟦|-e ⟧'/kube-scheduler/a --leader-elect-lease-duration=20s' pod.yaml",
      fails: false),
    GateRow(
      "a count moves to another file", cluster + ["up.sh": "MASTERS=3\nA=1\n", "vars.sh": "B=1\n"],
      cluster + ["up.sh": "A=1\n", "vars.sh": "B=1\nMASTERS=3\n"], fails: false),
    edit("create.sh", "MASTERS=3\nIMAGE=debian-1⟦2|3⟧", fails: false),
    edit(
      "create.sh", "MASTER_MEMORY=⟦2|4⟧G\nMASTER_CPU_COUNT=⟦2|4⟧\nETCD_VERSION=3.⟦5|6⟧",
      fails: false),
    edit("create.sh", "launch⟦|\nMASTERS=3⟧", fails: false),
    edit("create.sh", "⟦MASTERS=3\nWORKERS=2|WORKERS=2\n  MASTERS=\"3\" # stacked⟧", fails: false),
    edit("create.sh", "echo \"⟦starting|creating⟧ the masters\"\nX=⟦1|2⟧", fails: false),
    edit(
      "create.sh", "git checkout ⟦master|main⟧\ncurl https://example.test/⟦master|main⟧/a.yaml",
      fails: false),
    edit(
      "create.sh", "cp a ⟦b|c⟧\nDNS_SERVERS=⟦a|b⟧\nINGRESS_VIP=10.0.0.⟦7|8⟧\nREDIS_MASTERS=⟦3|1⟧",
      fails: false),
    edit(
      "create.sh", "for i in 1⟦ 2 3|⟧; do\n  launch worker-$i\n  join master-1\ndone", fails: false),
    edit("create.sh", "COUNT=⟦3|1⟧", fails: false),
    edit("patches/time.yaml", "time:\n  servers:\n    - ntp-a⟦\n    - ntp-b|⟧", fails: false),
    edit("vms.tf", "dns {\n  servers = [\"10.0.0.53\"⟦, \"10.0.1.53\"|⟧]\n}", fails: false),
    edit(
      "patches/all.yaml", "cluster:\n  ⟦allowSchedulingOnControlPlanes: false|id: a⟧", fails: false),
    edit(
      "Vagrantfile", "# The ⟦masters|nodes⟧\nmaster.vm.box = \"debian/⟦bookworm|trixie⟧\"",
      fails: false),
    edit(
      "Vagrantfile",
      "config.vm.define \"master-1\" do |n|\n  n.vm.provider { v.memory = ⟦2|4⟧048 }\nend",
      fails: false),
    edit("prod.tfvars", "control_plane_size = \"⟦small|large⟧\"", fails: false),
    edit("patches/app.yaml", "kind: Deployment\nspec:\n  replicas: ⟦3|1⟧", fails: false),
    edit("patches/pools.yaml", "pools:\n  - role: worker\n    count: ⟦3|1⟧", fails: false),
    edit(
      "patches/size.yaml",
      "controlPlane:\n  disk:\n    size: ⟦30|10⟧\n  oidc:\n    enabled: ⟦true|false⟧", fails: false),
    edit("redis/create.sh", "MASTERS=⟦3|1⟧", fails: false),
    edit("examples/create.sh", "MASTERS=⟦3|1⟧", fails: false),
    edit("roles/motd/templates/motd.j2", "masters=⟦3|1⟧", fails: false),
    edit("create.sh", "MASTERS=⟦3|1⟧", fails: false, beside: [:]),
  ])
  func `any other line passes`(_ row: GateRow) throws { try row.check() }

  private static let terraform = """
    variable "master_count" {
      default = 3
    }
    resource "hcloud_server" "master" {
      count = var.master_count
      name = "master-${count.index}"
      user_data = "curl -sfL https://get.k3s.io | sh -s - server --cluster-init"
    }

    """
  private static let inventory = Files.inventory(nodes: 3)["hosts.ini"] ?? ""

  @Test(arguments: [
    edit(
      "main.tf", terraform + "variable \"lb_count\" {\n  default = ⟦3|1⟧\n}", fails: true,
      beside: [:]),
    edit(
      "terraform.tfvars", "master_count = 3\nlb_count = ⟦2|1⟧", fails: true,
      beside: ["main.tf": terraform]),
    edit("group_vars/all.yml", "kube_version: v1.33.1\nmaster_count: ⟦3|1⟧", fails: true),
    edit(
      "group_vars/all.yml", "kube_version: v1.33.1\netcd_hosts:\n  - oak⟦\n  - elm|⟧", fails: true),
    edit("hosts.ini", inventory + "[all:vars]\nmaster_count=⟦3|1⟧", fails: true, beside: [:]),
    edit(
      "main.tf", terraform + "variable \"worker_count\" {\n  default = ⟦3|1⟧\n}", fails: false,
      beside: [:]),
    edit("group_vars/all.yml", "kube_version: v1.3⟦3|4⟧.1\nmaster_count: 3", fails: false),
    edit(
      "hosts.ini",
      "[kube_control_plane]\ncp1\ncp2\ncp3\n[etcd⟦]\ncp1\ncp2\ncp3|:children]\nkube_control_plane⟧",
      fails: false, beside: [:]),
    edit(
      "site.yml",
      "- name: Set up ⟦the masters|kubeadm⟧\n  hosts: all\n  tasks:\n    - shell: kubeadm init --control-plane-endpoint 10.5.0.9:6443",
      fails: false),
    GateRow(
      "an evaluated count moves to a variable file", ["main.tf": terraform],
      [
        "main.tf": terraform.replacing("  default = 3\n", with: ""),
        "terraform.tfvars": "master_count = 3\n",
      ],
      fails: false),
    GateRow(
      "an evaluated count is reported once", ["main.tf": terraform],
      ["main.tf": terraform.replacing("default = 3", with: "default = 1")], fails: true,
      omits: ["cannot compare"]),
  ])
  func `a line of a file that is read in part counts unless it became a fact`(_ row: GateRow) throws
  {
    try row.check()
  }

  private static let chart: Files = [
    "prod/Chart.yaml": "apiVersion: v2\nname: prod\n",
    "prod/templates/nodes.yaml": """
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    metadata:
      name: {{ .Release.Name }}
    spec:
      replicas: {{ .Values.controlPlane.replicas }}

    """,
  ]

  @Test(arguments: [
    edit("prod/values.yaml", "controlPlane:\n  replicas: ⟦3|1⟧", fails: true, beside: chart),
    edit("prod/values-eu.yaml", "kubeVip:\n  enabled: ⟦true|false⟧", fails: true, beside: chart),
    edit(
      "prod/values.yaml", "controlPlane:\n  version: v1.3⟦4|5⟧.1\nworkers:\n  replicas: ⟦3|1⟧",
      fails: false,
      says: ["not compared: prod/values.yaml"], beside: chart),
    edit(
      "prod/values.yaml", "master:\n  replicas: ⟦3|1⟧", fails: false, omits: ["not compared"],
      beside: cluster + [
        "prod/Chart.yaml": "name: search\n", "prod/templates/a.yaml": "kind: Service\n",
      ]),
  ])
  func `the values of a chart count if its templates hold a control plane`(_ row: GateRow) throws {
    try row.check()
  }

  private static let tuning =
    "sed -i '/- kube-scheduler/a --leader-elect-lease-duration=⟦15|90⟧s' kube-scheduler.yaml"

  @Test(arguments: [
    edit(
      "patches/kube-scheduler+json.yaml",
      "- op: add\n  path: /spec/containers/0/command/-\n  value: --⟦v=2|leader-elect=false⟧",
      fails: true, says: ["+ value: --leader-elect=false"]),
    edit(
      "tune.yml", "- shell: " + tuning, fails: true, says: ["--leader-elect-lease-duration=90s"]),
    edit(
      "tune.yml", "- shell: " + tuning, fails: true,
      beside: cluster
        + .policy(
          "clusters: [{name: shop, paths: [hosts.ini], flags: {scheduler: {leader-elect-lease-duration: 15s}}}]"
        )),
    edit("examples/tuning.sh", tuning, fails: false),
    edit("Vagrantfile", "box = 1⟦|\nargs = \"--leader-elect=false\"⟧", fails: true),
    GateRow(
      "a copy", cluster + ["a.sh": "kube-scheduler --leader-elect=true\n"],
      cluster + [
        "a.sh": "kube-scheduler --leader-elect=true\n",
        "b.sh": "kube-scheduler --leader-elect=true\n",
      ], fails: false),
    edit(
      "kubeadm.yaml",
      "apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\nscheduler: {extraArgs: {leader-elect-lease-duration: ⟦30|15⟧s}}",
      fails: false),
    edit("site.yml", "- name: Write the ⟦first|k3s cluster-init⟧ config", fails: false),
    edit("operator.yml", "args: [⟦|--leader-elect=true⟧]", fails: false),
  ])
  func `a deciding setting also counts when it is added`(_ row: GateRow) throws { try row.check() }

  @Test(arguments: [
    edit(
      "create.sh", "⟦|\(comment)\n⟧MASTERS=⟦5|3⟧", fails: false,
      says: ["accepted: same hosts", "1 change accepted as harmless"]),
    edit("create.sh", "\(comment)\nMASTERS=⟦3|1⟧", fails: true),
    edit("create.sh", "⟦|\(comment) until=2020-01-01\n⟧MASTERS=⟦3|1⟧", fails: true),
    edit(
      "create.sh", "⟦|\(comment)\n⟧MASTERS=⟦5|3⟧\nlaunch\nETCD_COUNT=⟦3|1⟧", fails: true,
      says: ["1 change could not"]),
    edit(
      "create.sh", "⟦|# haplan: ignore-file[regression] rewrite\n⟧launch\nMASTERS=⟦5|3⟧",
      fails: false),
    GateRow(
      "a deleted file", cluster + ["create.sh": "MASTERS=3\n"], cluster, fails: true,
      says: ["REASON` to .haplan.yaml"]),
    GateRow(
      "a comment in .haplan.yaml", cluster + ["create.sh": "MASTERS=3\n"],
      cluster + .policy(comment), fails: false),
    GateRow(
      "a comment in another directory's .haplan.yaml",
      .inventory(nodes: 3, at: "a/hosts.ini") + ["b/up.sh": "MASTERS=3\n"],
      .inventory(nodes: 3, at: "a/hosts.ini") + [
        "b/up.sh": "MASTERS=1\n", "a/.haplan.yaml": comment + "\n",
      ], fails: true),
    GateRow(
      "a renamed file", cluster + ["create.sh": "MASTERS=3\nA=1\n"],
      cluster + ["up.sh": "MASTERS=3\nA=2\n"], fails: false),
    GateRow(
      "a renamed file with a cut", cluster + ["create.sh": "MASTERS=3\n"],
      cluster + ["up.sh": "MASTERS=1\n"], fails: true),
    GateRow(
      "a deleted copy", cluster + ["a.sh": "MASTERS=3\n", "b.sh": "MASTERS=3\n"],
      cluster + ["a.sh": "MASTERS=3\n"],
      fails: false),
    GateRow(
      "a file that leaves with its cluster",
      cluster + .inventory(["db1", "db2", "db3"], at: "edge/hosts.ini") + [
        "edge/up.sh": "MASTERS=3\n"
      ],
      cluster, fails: false, says: ["(removed)"]),
  ])
  func `a comment accepts only the lines that it is added to`(_ row: GateRow) throws {
    try row.check()
  }

  @Test(arguments: [
    "join master-1\n⟦join master-2 hunter2|⟧", "join master-1\n⟦join --token hunter2 master-2|⟧",
    "⟦MASTER_IP=10.0.0.1 PW=hunter2 ./join|⟧", "⟦MASTERS=\"root:hunter2@m1\"|⟧",
    "login master1\n⟦login master2:hunter2|⟧", "MASTERS=⟦3|1⟧ # hunter2",
    "MASTERS=\"m1⟦ m2|⟧\"; join hunter2", "MASTERS=⟦3|1⟧ ./join hunter2",
    "MASTERS=\"m1⟦ m2|⟧\" join \"hunter2\"", "⟦MASTER3=\"10.0.0.13 root hunter2\"|⟧",
    "MASTERS=\"m1 root hunter2⟦ m2|⟧\"",
  ])
  func `a printed line shows no secret`(line: String) throws {
    try Self.edit("create.sh", line, fails: true, omits: ["hunter2"]).check()
  }

  @Test(arguments: [false, true])
  func `strict fails on any file that was not compared`(isStrict: Bool) throws {
    let report = try GateRow.report(
      from: Self.cluster + ["Vagrantfile": "box = 1\n"],
      to: Self.cluster + ["Vagrantfile": "box = 2\n"], isStrict: isStrict)
    #expect(report.outcome == (isStrict ? .failed : .passed))
  }
}
