import CommandTestSupport
import TestSupport
import Testing

/// A setting that haplan did not read is unknown, and the settings of other programs cast no doubt.
@Suite struct UnreadSettingTests {
  typealias Row = CertaintyTests.Row

  private static let lease = "leader-elect-lease-duration"
  private static let limit = "--failover 60s"
  private static let kubeadm = [
    "kubeadm.yaml":
      "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterName: shop\n"
      + "controlPlaneEndpoint: api.corp.internal:6443\n",
    "hosts.ini": "[control_plane]\nm1\nm2\nm3\n",
  ]
  private static let kubespray = [
    "hosts.ini": "[kube_control_plane]\nm1\nm2\nm3\n[etcd]\nm1\nm2\nm3\n[kube_node]\nw1\n",
    "group_vars/all.yml": "kube_version: v1.33.2\n",
  ]
  private static let k3s = [
    "hosts.ini": "[k3s_servers]\ns1\ns2\n[k3s_agents]\na1\n",
    "site.yml": """
    - hosts: k3s_servers
      tasks:
        - shell: curl -sfL https://get.k3s.io | sh -s - server
          environment: {K3S_DATASTORE_ENDPOINT: "{{ database_url }}"}

    """,
  ]
  private static let script =
    "echo --\(lease)=90s >> /var/snap/microk8s/current/args/kube-scheduler\n"

  private static let program = "const args = ['--kube-scheduler-arg=\(lease)=90s'];\n"

  private static func beside(_ files: [String: String], _ path: String, _ text: String) -> [String:
    String]
  {
    files.merging([path: text]) { $1 }
  }

  private static func unread(_ path: String, _ text: String, says: String) -> Row {
    Row(path, beside(kubeadm, path, text), flags: limit, exits: 1, says: "Not read \(says)")
  }

  private static func harmless(_ path: String, _ text: String) -> Row {
    Row(path, beside(kubeadm, path, text), flags: limit, exits: 0, says: "Failover up to 24 s")
  }

  private static func declaring(_ line: String, paths: String) -> String {
    "clusters: [{name: shop, paths: [\(paths)], \(line)}]\n"
  }

  @Test(arguments: [
    unread(
      "tune.sh", script,
      says: "tune.sh:1 sets the scheduler's lease, so the failover time is unknown"),
    unread(
      "hiera.yaml", "kubernetes::controllermanager_extra_arguments:\n  - '\(lease): 90s'\n",
      says: "hiera.yaml:2 sets the controller manager's lease"),
    unread(
      "pillar.sls",
      "kube_scheduler:\n  leaderElection:\n    renewDeadline: 40s\n    leaseDuration: 90s\n",
      says: "pillar.sls:3 sets the scheduler's renew deadline and lease"),
    unread(
      "both.sh", "for f in /etc/kubernetes/manifests/*; do\n  add \"$f\" --\(lease) 90s\ndone\n",
      says: "both.sh:2 sets the controller manager's and the scheduler's lease"),
    unread(
      "disks.sh", "snap set etcd election-timeout=9000\n",
      says: "disks.sh:1 sets etcd's election timeout"),
    unread(
      "off.sh", "sed -i 's/--leader-elect=true/--leader-elect=false/' kube-scheduler.yaml\n",
      says: "off.sh:1 sets the scheduler's leader election"),
    Row(
      "the etcd endpoints",
      beside(kubeadm, "one.sh", "sed -i \"s|--etcd-servers=.*|--etcd-servers=$ONE|\" \"$FILE\"\n"),
      exits: 0,
      says: "one.sh:1 sets the API server's --etcd-servers, so the fault tolerance is unknown"),
    unread(
      ".github/workflows/deploy.yml",
      "steps:\n  - run: kops edit cluster --set spec.kubeScheduler.leaderElection.leaderElectLeaseDuration=2m\n",
      says: ".github/workflows/deploy.yml:2 sets the scheduler's lease"),
    unread(
      "Makefile", "join:\n\tk3sup join --k3s-extra-args '--kube-scheduler-arg=\(lease)=90s'\n",
      says: "Makefile:2 sets the scheduler's lease"),
    unread(
      "nixos/node.nix", "{\n  services.kubernetes.scheduler.extraOpts = \"--\(lease)=90s\";\n}\n",
      says: "nixos/node.nix:2 sets the scheduler's lease"),
    unread(
      "site/node.pp",
      "class { 'kubernetes':\n  scheduler_extra_arguments => ['\(lease): 90s'],\n}\n",
      says: "site/node.pp:2 sets the scheduler's lease"),
    unread(
      "tuner.yaml",
      "apiVersion: apps/v1\nkind: DaemonSet\nmetadata: {name: tuner}\nspec:\n  command:\n"
        + "    - sed -i s/leader-elect=true/leader-elect=false/ /etc/kubernetes/manifests/kube-scheduler.yaml\n",
      says: "tuner.yaml:6 sets the scheduler's leader election"),
    Row(
      "a Pulumi program",
      beside(beside(kubeadm, "infra/Pulumi.yaml", "name: infra\n"), "infra/src/index.ts", program),
      flags: limit, exits: 1, says: "Not read infra/src/index.ts:1 sets the scheduler's lease"),
    Row(
      "a Terraform variable",
      [
        "variables.tf": "variable \"k3s_version\" {}\nvariable \"datastore_endpoint\" {}\n"
          + "variable \"master_nodes_count\" { default = 2 }\n"
      ], exits: 0, says: "Not read variables.tf:2 sets the servers' datastore"),
    Row("the datastore", k3s, exits: 0, says: "Not read site.yml:4 sets the servers' datastore"),
    Row("no limit", beside(kubeadm, "tune.sh", script), exits: 0, says: "? shop:"),
  ])
  func `a mention without a fact makes its setting unknown`(row: Row) throws { try row.check() }

  @Test(arguments: [
    harmless("comment.sh", "# " + script),
    harmless("README.md", script),
    harmless("app/index.ts", program),
    harmless(
      "agent.yaml",
      "apiVersion: apps/v1\nkind: DaemonSet\nspec:\n  name: controller-manager\n  args: [--\(lease)=90s]\n"
        + "  hostPath: {path: /etc/kubernetes/manifests}\n"),
    Row(
      "a Makefile with --strict", beside(kubeadm, "Makefile", "tune:\n\t" + script),
      flags: "--strict", exits: 0, says: "Not read Makefile:2"),
    harmless("node.jsonnet", "// " + program),
    harmless("Makefile", "run:\n\tgo run ./cmd/operator --\(lease)=90s\n"),
    harmless("examples/tune.sh", script),
    harmless("roles/acme.kubernetes/tasks/tune.sh", script),
    harmless("default.sh", script.replacing("90s", with: "15s")),
    harmless("audit.sh", "grep -- --\(lease)=90s kube-scheduler.yaml\n"),
    harmless("apps/values.yaml", "scheduler:\n  extraArgs: [--\(lease)=90s]\n"),
    harmless("install.sh", "helm install x y --set scheduler.args.\(lease)=90s\n"),
    harmless("ccm.yaml", "cloud-controller-manager:\n  args: [--\(lease)=90s]\n"),
    harmless("kubelet.yaml", "kube-scheduler: on\nnodeLeaseDurationSeconds: 90\n"),
    harmless("roles/patroni/vars/main.yml", "etcd_election_timeout: 9000\n"),
    harmless(
      "report.json", "{\"formatVersion\": \"1\", \"fix\": \"kube-scheduler --\(lease)=90s\"}"),
    harmless("e2e.sh", "k3d cluster create --k3s-arg --kube-scheduler-arg=\(lease)=90s\n"),
    harmless(
      "schema.json",
      "{\"$schema\": \"https://json-schema.org/schema\", \"examples\": [\"--etcd-servers=http://a:2379\"]}"
    ),
    harmless("raft.conf", "election-timeout = 9000\n"),
    harmless("groups.yml", "etcd_servers: [db1, db2]\n"),
    harmless(
      "operator.yaml",
      "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: controller-manager}\nspec:\n  args: [--\(lease)=90s]\n"
    ),
    harmless(
      "second.yaml",
      "config:\n  scheduler: kube-scheduler\n  leaderElection:\n    leaseDuration: 90s\n    resourceName: batch\n"
    ),
    Row(
      "a worker's variable", beside(kubespray, "host_vars/w1.yml", "etcd_election_timeout: 9000\n"),
      flags: limit, exits: 0, says: "Failover up to 48 s"),
  ])
  func `other programs, samples and prose cast no doubt`(row: Row) throws { try row.check() }

  @Test func `a fix leaves the component with the unread setting alone`() throws {
    let directory = try TemporaryDirectory(files: Self.beside(Self.kubeadm, "tune.sh", Self.script))
    _ = try directory.haplan("check --fix --unsafe-fixes --failover 20s .")
    let config = try directory.read("kubeadm.yaml")
    #expect(config.contains("controllerManager:") && !config.contains("scheduler:"), "\(config)")
  }

  @Test func `the table lists the files that the summary only counts`() throws {
    var files = Self.kubeadm
    let flags = ["scheduler", "controller-manager"].flatMap { component in
      ["lease-duration", "renew-deadline", "retry-period"].map {
        "kube-\(component) --leader-elect-\($0)=9s"
      }
    }
    for (index, flag) in flags.enumerated() { files["tune\(index).sh"] = "add-flag \(flag)\n" }

    let page = try TemporaryDirectory(files: files).haplan("table -o markdown .").stdout
    for index in flags.indices {
      #expect(page.ranges(of: "tune\(index).sh:1").count == 1, "\(page)")
    }
  }

  @Test func `a mention belongs to the nearest cluster`() throws {
    var files = ["east/tune.sh": Self.script]
    for name in ["east", "west"] {
      for (path, text) in Self.kubeadm {
        files["\(name)/\(path)"] = text.replacing("shop", with: name).replacing(
          "\nm", with: "\n\(name)")
      }
    }
    let result = try TemporaryDirectory(files: files).haplan("check -o concise \(Self.limit) .")
    #expect(
      result.stdout.ranges(of: "requirement-unproven").count == 1
        && result.stdout.hasPrefix("east/"), "\(result)")
  }

  @Test(arguments: [
    Row(
      "a long lease",
      beside(
        beside(kubeadm, "tune.sh", script), ".haplan.yaml",
        declaring("flags: {scheduler: {\(lease): 90s}}", paths: "hosts.ini, kubeadm.yaml")),
      flags: limit, exits: 1, says: "error[requirement-unmet]"),
    Row(
      "the default",
      beside(
        beside(kubeadm, "tune.sh", script.replacing("90s", with: "$LEASE")), ".haplan.yaml",
        declaring("flags: {scheduler: {\(lease): 15s}}", paths: "hosts.ini, kubeadm.yaml")),
      flags: limit, exits: 0, says: "Failover up to 24 s"),
    Row(
      "a value that the script contradicts",
      beside(
        beside(kubeadm, "tune.sh", script), ".haplan.yaml",
        declaring("flags: {scheduler: {\(lease): 15s}}", paths: "hosts.ini, kubeadm.yaml")),
      flags: limit, exits: 1, says: "a file contradicts the lease in .haplan.yaml"),
    Row(
      "a database",
      beside(k3s, ".haplan.yaml", declaring("datastore: postgres", paths: "hosts.ini")),
      exits: 0, says: "postgres"),
    Row(
      "embedded etcd",
      beside(k3s, ".haplan.yaml", declaring("datastore: etcd", paths: "hosts.ini")),
      exits: 1, says: "error[etcd-two-members]"),
  ])
  func `one line settles it`(row: Row) throws { try row.check() }

  @Test func `the step asks for every timing that the failover time lacks`() throws {
    let config = "scheduler: {extraArgs: [{name: config, value: /etc/scheduler.yaml}]}\n"
    var files = Self.beside(Self.kubeadm, "tune.sh", Self.script)
    files["kubeadm.yaml"]? += config
    let result = try TemporaryDirectory(files: files).haplan("check -o json \(Self.limit) .")
    let line =
      "{leader-elect: BOOL, \(Self.lease): DURATION, leader-elect-renew-deadline: DURATION, "
      + "leader-elect-retry-period: DURATION}"
    #expect(result.stdout.contains(line), "\(result)")
  }

  @Test func `the help for a stated lease points to the file that sets it`() throws {
    let entry = Self.declaring(
      "flags: {scheduler: {\(Self.lease): 90s}}", paths: "hosts.ini, kubeadm.yaml")
    let files = Self.beside(
      Self.beside(Self.kubeadm, "tune.sh", Self.script), ".haplan.yaml", entry)
    try Row(
      "a long lease", files, flags: Self.limit, exits: 1,
      says: "in the file that sets the lease now, and then update `flags` in .haplan.yaml"
    ).check()
  }

  private static func controlPlane(_ kind: String, _ lines: String) -> [String: String] {
    [
      "cp.yaml":
        "apiVersion: controlplane.cluster.x-k8s.io/v1beta1\nkind: \(kind)\nmetadata: {name: shop}\nspec:\n  replicas: 3\n\(lines)"
    ]
  }

  private static func k0s(_ config: String) -> [String: String] {
    let hosts = (1...3).map { "    - {role: controller, ssh: {address: 10.0.0.\($0)}}\n" }.joined()
    let worker = "    - {role: worker, ssh: {address: 10.0.0.9}}\n"
    return [
      "k0sctl.yaml":
        "apiVersion: k0sctl.k0sproject.io/v1beta1\nkind: Cluster\nspec:\n  hosts:\n\(hosts)\(worker)"
        + "  k0s:\n    config:\n      spec:\n        \(config)\n"
    ]
  }

  private static let kubeKey = """
    apiVersion: kubekey.kubesphere.io/v1
    kind: Inventory
    spec:
      groups:
        kube_control_plane: {hosts: [a, b, c]}
        etcd: {hosts: [a, b, c]}

    """

  private static func terraform(_ role: String) -> [String: String] {
    let nodes = ["controlplane", "controlplane", role].enumerated().map {
      "{ name = \"n\($0)\", role = \"\($1)\" }"
    }
    return ["main.tf": "locals {\n  nodes = [\(nodes.joined(separator: ", "))]\n}\n"]
  }

  @Test(arguments: [
    Row(
      "the version of RKE2", controlPlane("RKE2ControlPlane", "  version: ${VERSION}\n"),
      flags: "--failover 25s", exits: 1, says: "34 s"),
    Row(
      "a file of a k3s control plane",
      controlPlane(
        "KThreesControlPlane",
        "  kthreesConfigSpec:\n    files: [{path: /etc/kubernetes/manifests/vip.yaml, content: 'kube-vip: ['}]\n"
      ),
      exits: 0, says: "vip.yaml"),
    Row(
      "an unresolved argument",
      controlPlane(
        "RKE2ControlPlane", "  serverConfig: {kubeScheduler: {extraArgs: ['${ARGUMENT}']}}\n"),
      flags: limit, exits: 1, says: "error[requirement-unproven]"),
    Row(
      "an unresolved section", k0s("scheduler: ${SCHEDULER}"), flags: limit, exits: 1,
      says: "error[requirement-unproven]"),
    Row(
      "an unresolved endpoint", k0s("api: {externalAddress: '${ADDRESS}'}"), exits: 0,
      says: "etcd and the API servers survive"),
    Row("KubeKey 4", ["inventory.yaml": kubeKey], flags: "--failover 40s", exits: 1, says: "48 s"),
    Row("an unknown role", terraform("hybrid"), exits: 0, says: "whose role is `hybrid`"),
    Row("a known role", terraform("worker"), exits: 1, says: "each of the 2 control-plane nodes"),
    Row(
      "etcd on a later host",
      beside(kubespray, "host_vars/m3.yml", "etcd_election_timeout: 1000\n"),
      exits: 1, says: "etcd on m3: election timeout 1000 ms"),
    Row(
      "the scheduler on a later host",
      beside(kubespray, "host_vars/m3.yml", "kube_scheduler_leader_elect_lease_duration: 90s\n"),
      flags: limit, exits: 1, says: "lease duration is 1m30s on m3"),
    Row(
      "extra arguments from an expression",
      beside(
        kubespray, "group_vars/k8s_cluster.yml",
        "kube_kubeadm_scheduler_extra_args: '{{ tuned }}'\n"),
      flags: limit, exits: 1, says: "error[requirement-unproven]"),
  ])
  func `an unknown value is not taken for a known one`(row: Row) throws { try row.check() }
}
