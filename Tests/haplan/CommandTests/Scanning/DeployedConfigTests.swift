import CommandTestSupport
import Testing

/// Small variations of deployed config that must not hide a fault.
@Suite struct DeployedConfigTests {
  private typealias Files = DeployedFiles

  private static let noElection =
    "scheduler: {extraArgs: [{name: leader-elect, value: \"false\"}]}\n"
  private static let etcdGroup =
    "[etcd]\n" + (1...3).map { "e\($0) ansible_host=172.16.4.2\($0)\n" }.joined()
  private static let externalEtcd =
    "etcd: {external: {endpoints: [http://172.16.4.21:2379, http://172.16.4.22:2379, http://172.16.4.23:2379]}}\n"
  private static let nodeList =
    "KUBERNETES_VERSION=v1.33.2\nCP_NODES=\"cp1:172.16.4.1 cp2:172.16.4.2 cp3:172.16.4.3\"\n"

  private func output(_ files: [String: String]) throws -> String {
    try Files.run(on: files).stdout
  }

  private func clusterCount(_ files: [String: String]) throws -> Int? {
    try (Files.run(["check", "-o", "json"], on: files).json()["clusters"] as? [Any])?.count
  }

  private func kubespray(_ variables: String) throws -> String {
    try output([
      "hosts.ini": Files.inventory(group: "kube_control_plane"),
      "group_vars/all.yml": "kube_network_plugin: cilium\n\(variables)\n",
    ])
  }

  // MARK: Files that agree

  @Test(arguments: ["control_plane", "kube_control_plane"], [false, true])
  func `an inventory joins the kubeadm config beside it, unless their etcd differs`(
    group: String, isExternal: Bool
  ) throws {
    let inventory = Files.inventory(group: group, etcd: isExternal ? Self.etcdGroup : nil)
    let agreeing = Files.kubeadm(Self.noElection + (isExternal ? Self.externalEtcd : ""))
    let differing = Files.kubeadm(isExternal ? "" : Self.externalEtcd)

    #expect(
      try output(["hosts.ini": inventory, "kubeadm.yaml": agreeing]).contains(
        "error[leader-elect-disabled]"))
    #expect(try clusterCount(["hosts.ini": inventory, "kubeadm.yaml": differing]) == 2)
  }

  @Test func `two lists of the same machines are one cluster, except in different environments`()
    throws
  {
    #expect(
      try clusterCount(["setup/a.env": Self.nodeList, "gitops/apps/probe/b.env": Self.nodeList])
        == 1)
    #expect(try clusterCount(["prod/a.env": Self.nodeList, "staging/a.env": Self.nodeList]) == 2)
  }

  private static let singleNodeClusters: [[String: String]] = [
    ["servers.csv": "host,role,cluster\nash,control-plane,shop\nelm,control-plane,lab\n"],
    [
      "servers.md": "## Shop\n\n| Host | Role |\n|---|---|\n| ash | control-plane |\n\n"
        + "## Lab\n\n| Host | Role |\n|---|---|\n| elm | control-plane |\n"
    ],
  ]

  @Test(arguments: singleNodeClusters)
  func `the single-node clusters of a server list stay separate`(_ files: [String: String]) throws {
    let report = try Files.run(["check", "-o", "json"] + files.keys, on: files).json()
    #expect((report["clusters"] as? [Any])?.count == 2)
  }

  @Test func `a list of nodes keeps the etcd of the install command`() throws {
    let script = "#!/bin/sh\ntalosctl gen config site https://172.16.4.100:6443\n"
    #expect(
      try output(["nodes.env": Self.nodeList, "gen.sh": script]).contains(
        "3 control-plane nodes, stacked etcd"))
  }

  @Test func `backends do not replace Terraform's count`() throws {
    let text = try output([
      "main.tf":
        "resource \"libvirt_domain\" \"control_plane\" {\n  count = 2\n  name = \"k8s\"\n}\n",
      "init.sh": "#!/bin/sh\nkubeadm init --control-plane-endpoint \"$VIP\"\n",
      "haproxy.cfg": Files.haproxy(),
    ])
    #expect(text.contains("2 control-plane nodes") && text.contains("not highly available"))
  }

  @Test(arguments: [
    ("deploy", "control_plane", true), ("deploy", "all", false),
    ("examples", "control_plane", false),
  ])
  func `a play in another directory counts if it names a group`(
    directory: String, hosts: String, counts: Bool
  ) throws {
    let text = try output([
      "hosts.ini": Files.inventory(),
      "\(directory)/site.yml":
        "- hosts: \(hosts)\n  tasks:\n    - template: {src: kubeadm.yaml.j2, dest: /root/kubeadm.yaml}\n",
      "\(directory)/group_vars/all.yml": "address: 172.16.4.100\n",
      "\(directory)/kubeadm.yaml.j2": Files.kubeadm(endpoint: "{{ address }}:6443"),
    ])
    #expect(text.contains("endpoint 172.16.4.100:6443") == counts)
  }

  @Test func `a vendored kubespray's own files are skipped`() throws {
    let result = try Files.run(on: [
      "spray/cluster.yml": "- import_playbook: playbooks/cluster.yml\n",
      "spray/roles/kubespray_defaults/defaults/main.yml": "a: b\n",
      "spray/contrib/kubeadm.yaml": Files.kubeadm(),
      "spray/inventory/prod/hosts.ini": Files.inventory(group: "kube_control_plane"),
    ])
    #expect(result.stderr == "")
    #expect(result.stdout.contains("prod: survives") && result.stdout.contains("in 1 file"))
  }

  @Test func `a k3s config with a database replaces the embedded etcd of an inventory`() throws {
    let text = try output([
      "hosts.ini":
        "[k3s_server]\nk1 ansible_host=172.16.4.1\nk2 ansible_host=172.16.4.2\n[k3s_agent]\nn1\n",
      "files/config.yaml":
        "datastore-endpoint: mysql://tcp(172.16.4.9:3306)/k3s\ntls-san: [172.16.4.100]\n",
    ])
    #expect(text.contains("mysql") && !text.contains("embedded etcd"), "\(text)")
  }

  // MARK: Verdicts below a finding

  private static let oneIncompleteList = [
    "hosts.ini": Files.inventory(etcd: etcdGroup),
    "k1/kube-apiserver.service":
      "[Service]\nExecStart=/usr/bin/kube-apiserver --advertise-address=172.16.4.1 --etcd-servers=http://172.16.4.21:2379\n",
  ]

  @Test func `a lost quorum is an outage even if the etcd endpoints are unknown`() throws {
    let table = try Files.run(["table", "-o", "markdown"], on: Self.oneIncompleteList).stdout
    #expect(table.contains("| Any 2 etcd hosts | down: no quorum |"), "\(table)")
  }

  @Test func `an unseen API server may have the same incomplete list`() throws {
    let text = try output(Self.oneIncompleteList)
    #expect(
      text.contains("fault tolerance unknown")
        && text.contains("--etcd-servers is incomplete on k1"))
    #expect(text.contains("add kube-apiserver's unit or manifest from k2 and k3"), "\(text)")
  }

  @Test func `a spec's default for the other API servers is stated as an assumption`() throws {
    let spec = """
      controlPlane:
        nodes: [{name: k1, apiServer: {flags: {etcd-servers: "http://172.16.4.21:2379"}}}, k2, k3]
      etcd:
        topology: external
        members:
          - {name: e1, address: 172.16.4.21}
          - {name: e2, address: 172.16.4.22}
          - {name: e3, address: 172.16.4.23}
      """
    let text = try output(["cluster.yaml": spec])
    #expect(text.contains("the other API servers do not have the incomplete --etcd-servers of k1"))
  }

  @Test func `a kubeadm endpoint that terminates TLS has an unknown tolerance`() throws {
    let proxy = Files.haproxy(
      bind: "*:6443 ssl crt /etc/api.pem", backend: "6443 check ssl verify none")
    let text = try Files.run(on: ["kubeadm.yaml": Files.kubeadm()], Files.balancers(proxy)).stdout
    #expect(text.contains(/fault tolerance unknown: \S+ terminates TLS/))
  }

  @Test func `a stored ClusterConfiguration does not show the API servers' port`() throws {
    let proxies = Files.balancers(Files.haproxy(backend: "8443 check"))
    let stored = Files.kubeadm("certificatesDir: /etc/kubernetes/pki")
    #expect(
      try Files.run(on: ["kubeadm.yaml": Files.kubeadm()], proxies).stdout.contains(
        "lb-out-of-reach"))
    #expect(
      try !Files.run(on: ["kubeadm.yaml": stored], proxies).stdout.contains("lb-out-of-reach"))
  }

  private static func instances(_ name: String, _ placement: String) -> String {
    "resource \"aws_instance\" \"\(name)\" {\n  count = 3\n  \(placement)\n  tags = { App = \"k8s\" }\n}\n"
  }

  private static let unreadPlacements: [[String: String]] = [
    [
      "main.tf": instances("control_plane", "availability_zone = var.zones[count.index]"),
      "kubeadm.yaml": Files.kubeadm(),
    ],
    [
      "main.tf": instances("control_plane", "subnet_id = aws_subnet.a.id")
        + instances("etcd", "subnet_id = aws_subnet.b.id")
    ],
    [
      "plane.yaml": """
      apiVersion: controlplane.cluster.x-k8s.io/v1beta2
      kind: KubeadmControlPlane
      metadata: {name: site}
      spec:
        replicas: 3
        machineTemplate: {spec: {infrastructureRef: {kind: ProxmoxMachineTemplate, name: site}}}
      """,
      "machines.yaml": """
      apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
      kind: ProxmoxMachineTemplate
      metadata: {name: site}
      spec: {template: {spec: {target: host1}}}
      """,
    ],
  ]

  @Test(arguments: unreadPlacements)
  func `placement that is not evaluated is reported`(_ files: [String: String]) throws {
    let text = try Files.run(["table", "-o", "markdown"], on: files).stdout
    #expect(text.contains("placement of the nodes") && !text.contains("share no zone"))
  }

  // MARK: Upstream

  @Test(arguments: [("v1.34.2", "20s", true), ("v1.34.2", "50s", false), ("v1.36.0", "20s", false)])
  func `a repeated flag is reported if sorting would change its value`(
    version: String, last: String, isReported: Bool
  ) throws {
    let arguments = ["40s", last].map { "{name: leader-elect-lease-duration, value: \($0)}" }
    let config = Files.kubeadm(
      version: version, "scheduler: {extraArgs: [\(arguments.joined(separator: ", "))]}")
    #expect(
      try output(["kubeadm.yaml": config]).contains("warning[conflicting-facts]") == isReported)
  }

  @Test func `an invalid value is an error even if the flag is repeated`() throws {
    let text = try kubespray(
      "kube_kubeadm_controller_extra_args: {leader-elect-lease-duration: \"15\"}")
    #expect(text.contains("error[flag-value-invalid]"))
  }

  @Test func `findings in a kubespray inventory use its variables`() throws {
    let repeated = try kubespray(
      "kube_kubeadm_controller_extra_args: {node-monitor-grace-period: 30s}")
    #expect(repeated.contains("set `kube_controller_node_monitor_grace_period: 30s`"))

    let retry = try kubespray("kube_scheduler_leader_elect_extra_opts: {retryPeriod: 9s}")
    #expect(retry.contains("kube-scheduler will not start"))

    let enabled = ["", "arp_", "controlplane_"].map { "kube_vip_\($0)enabled: true\n" }.joined()
    let vip = try kubespray(enabled + "kube_vip_address: 172.16.4.100\nkube_vip_renewdeadline: 9")
    #expect(vip.contains("set kube_vip_leaseduration="))
  }

  @Test func `a lease fix adds kubespray's variable outside the scheduler's extra options`() throws
  {
    let variables = """
      kube_scheduler_leader_elect_renew_deadline: 20s
      kube_scheduler_leader_elect_extra_opts:
        retryPeriod: 3s

      """
    let files = [
      "hosts.ini": Files.inventory(group: "kube_control_plane"), "group_vars/all.yml": variables,
    ]
    let patch = try Files.run(["check", "--fix", "--diff"], on: files).stdout

    #expect(try output(files).contains("raise kube_scheduler_leader_elect_lease_duration to 30s"))
    #expect(patch.contains("\n+kube_scheduler_leader_elect_lease_duration: 30s\n"))
  }

  @Test(arguments: [("secrets-encryption: true", false), ("flannel-backend: none", true)])
  func `only a key that RKE2 lacks shows a standalone k3s server`(key: String, isK3s: Bool) throws {
    let text = try output([
      "config.yaml": "tls-san: [172.16.4.100]\nwrite-kubeconfig-mode: \"0600\"\n\(key)\n"
    ])
    #expect(text.contains("without cluster-init") == isK3s, "\(text)")
  }

  @Test(arguments: [("address", true), ("externalAddress", false)])
  func `a k0s config without an external address is assumed to have no load balancer`(
    key: String, isAssumed: Bool
  ) throws {
    let config = """
      apiVersion: k0s.k0sproject.io/v1beta1
      kind: ClusterConfig
      spec: {api: {\(key): 172.16.4.1}, storage: {type: etcd}}
      """
    let text = try Files.run(["check", "--control-planes", "3"], on: ["k0s.yaml": config]).stdout
    #expect(text.contains("`spec.api.externalAddress` is not set") == isAssumed, "\(text)")
  }

  @Test(arguments: [
    (
      "{op: add, path: /cluster/etcd/extraArgs, value: {election-timeout: '200'}}",
      "etcd-election-heartbeat-ratio"
    ),
    ("{op: move, from: /cluster/proxy, path: /cluster/apiServer}", "which cannot be evaluated"),
  ])
  func `a Talos JSON patch is applied, or else named`(operation: String, expected: String) throws {
    let config = """
      clusterName: site
      talosVersion: v1.10.3
      endpoint: https://172.16.4.1:6443
      nodes: [{hostname: k1, ipAddress: 172.16.4.1, controlPlane: true, installDisk: /dev/sda}]
      patches:
        - |-
          - \(operation)
      """
    let report = try Files.run(["check", "-o", "json"], on: ["talconfig.yaml": config]).stdout
    #expect(report.contains(expected), "\(report)")
  }

  @Test(arguments: [("v1.33.2", false), ("v1.34.2", true)])
  func `only kubeadm 1.34 and later add a feature gate to etcd`(version: String, addsGate: Bool)
    throws
  {
    let etcd =
      "etcd: {local: {imageTag: 3.6.5-0, extraArgs: [{name: experimental-initial-corrupt-check, value: \"true\"}]}}"
    #expect(
      try output(["kubeadm.yaml": Files.kubeadm(version: version, etcd)]).contains(
        "which kubeadm adds") == addsGate)
  }
}
