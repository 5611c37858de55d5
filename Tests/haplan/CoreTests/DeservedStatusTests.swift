import CommandTestSupport
import TestSupport
import Testing

/// The rules for failure domains, labs and etcd endpoints, and the faults that an unread part rules out.
@Suite struct DeservedStatusTests {
  typealias Row = CertaintyTests.Row

  private static let machine = "requirements: {survive: [1 machine]}"

  private static func placed(in type: String, _ domains: String) -> String {
    let nodes = domains.enumerated().map { "{name: m\($0), domains: {\(type): \($1)}}" }
    return "controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}"
  }

  private static func inventory(_ racks: String) -> String {
    let hosts = racks.enumerated().map { "m\($0) ansible_host=10.0.0.\($0 + 1) rack=\($1)\n" }
    return "[kube_control_plane]\n\(hosts.joined())[etcd:children]\nkube_control_plane\n"
  }

  @Test(arguments: [
    Row(
      "a required site", spec: placed(in: "site", "aaa"), "requirements: {survive: [1 site]}",
      exits: 1, says: "error[requirement-unmet]"),
    Row(
      "one hypervisor on purpose", spec: placed(in: "hypervisor", "aaa"), machine, exits: 0,
      says: "hypervisor a stays up"),
    Row(
      "two hypervisors", spec: placed(in: "hypervisor", "aab"), machine, exits: 1,
      says: "error[two-zone-control-plane]"),
    Row(
      "two racks on purpose", spec: placed(in: "rack", "aab"), machine, exits: 0,
      says: "warning[two-zone-control-plane]"),
    Row(
      "a policy excuses no rack", ["hosts.ini": inventory("aab"), ".haplan.yaml": machine],
      exits: 1,
      says: "error[two-zone-control-plane]"),
    Row(
      "an entry excuses a rack",
      [
        "hosts.ini": inventory("aab"),
        ".haplan.yaml": "clusters: [{name: shop, paths: [hosts.ini], \(machine)}]",
      ],
      exits: 0, says: "warning[two-zone-control-plane]"),
    Row(
      "unused zones", spec: "availability_zones: [a, b, c]", "masters: {count: 3, zone: a}",
      "etcd: stacked",
      exits: 1,
      says: "error[single-point-of-failure]"),
    Row("one zone", spec: placed(in: "zone", "aaa"), exits: 0, says: "but not of zone a"),
    Row(
      "one zone in prod", spec: placed(in: "zone", "aaa"), "profile: prod", exits: 1,
      says: "error[single-point-of-failure]"),
    Row(
      "one datacenter", spec: placed(in: "datacenter", "aaa"), exits: 0, says: "passed: no findings"
    ),
    Row("one building", spec: placed(in: "building", "aaa"), exits: 0, says: "building a stays up"),
  ])
  func `the first matching row decides a failure domain`(row: Row) throws { try row.check() }

  @Test(arguments: ["zone", "datacenter"])
  func `no fix invents a second failure domain`(type: String) throws {
    let directory = try TemporaryDirectory(files: [
      "shop.yaml": "name: shop\n\(Self.placed(in: type, "aa"))\n"
    ])
    try directory.haplan("improve --write --unsafe-fixes shop.yaml")

    let summary = try directory.haplan("check shop.yaml").stdout
    #expect(
      summary.contains("survive the loss of any 1 machine") && !summary.contains("any 1 \(type)"),
      "\(summary)")
  }

  private static let k3s =
    "write-kubeconfig-mode: \"0644\"\ntls-san: [api.example]\nnode-name: n1\n"

  @Test(arguments: [
    Row(
      "a spec named dev", ["a.yaml": "name: dev\nmasters: 1\netcd: stacked\n"], exits: 0,
      says: "dev is a lab"),
    Row(
      "a spec named pre-prod", ["a.yaml": "name: pre-prod\nmasters: 1\netcd: stacked\n"], exits: 0,
      says: "is a lab"),
    Row(
      "a spec named shop", spec: "masters: 1", "etcd: stacked", exits: 1, says: "add `profile: lab`"
    ),
    Row(
      "the environment comes first",
      ["a.yaml": "name: dev\nenvironment: prod\nmasters: 1\netcd: stacked\n"], exits: 1,
      says: "error[etcd-single-member]"),
    Row(
      "an inventory named prod", ["inventory/prod/hosts.ini": inventory("a")], exits: 1,
      says: "error[etcd-single-member]"),
    Row(
      "an inventory named shop", ["inventory/shop/hosts.ini": inventory("a")], exits: 0,
      says: "shop is a lab"),
    Row(
      "kind named prod",
      ["kind.yaml": "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nname: prod\n"], exits: 0,
      says: "prod is a lab"),
    Row(
      "a k3s cluster has its directory's name",
      [
        "clusters/dev/config.yaml": k3s,
        "clusters/prod/cluster.yaml": "name: prod\nmasters: 3\netcd: stacked\n",
      ],
      exits: 0, says: "? dev: "),
  ])
  func `one node is a lab unless its name says production`(row: Row) throws { try row.check() }

  @Test(arguments: [("prod-infra", Int32(0)), ("inventory/prod", 1)])
  func `the directory of the checkout never counts`(directory: String, status: Int32) throws {
    let result = try TemporaryDirectory(files: ["\(directory)/hosts.ini": Self.inventory("a")])
      .haplan("check \(directory)")
    #expect(result.status == status, "\(result.stdout)")
  }

  private static func external(_ endpoint: String, beside unit: String? = nil) -> [String: String] {
    let peers = (1...3).map { "e\($0)=http://10.0.0.2\($0):2380" }.joined(separator: ",")
    var files = [
      "api/kube-apiserver.service":
        "[Service]\nExecStart=/usr/bin/kube-apiserver --etcd-servers=\(endpoint)\n"
    ]
    for number in 1...3 {
      let (client, peer) = ("http://10.0.0.2\(number):2379", "http://10.0.0.2\(number):2380")
      files["e\(number)/etcd.service"] =
        "[Service]\nExecStart=/usr/bin/etcd --name=e\(number) --data-dir=/var/lib/etcd --initial-cluster=\(peers) "
        + "--listen-client-urls=\(client) --advertise-client-urls=\(client) "
        + "--listen-peer-urls=\(peer) --initial-advertise-peer-urls=\(peer)\n"
    }
    files["api/proxy.service"] = unit.map {
      "[Service]\nExecStart=/usr/bin/etcd \($0) --endpoints=10.0.0.21:2379,10.0.0.22:2379,10.0.0.23:2379\n"
    }
    return files
  }

  private static func counted(_ host: String) -> String {
    "masters: 3\netcd: {type: external, size: 3}\napiserver: {flags: [\"--etcd-servers=https://\(host):2379\"]}"
  }

  @Test(arguments: [
    Row(
      "a numbered name", spec: counted("etcd1"), exits: 1, says: "error[etcd-servers-incomplete]"),
    Row(
      "a numbered load balancer", spec: counted("etcd-lb1"), exits: 0,
      says: "fault tolerance unknown"),
    Row(
      "another address", external("http://10.0.0.50:2379"), exits: 0,
      says: "warning[etcd-servers-unknown-endpoint]"),
    Row(
      "the gateway's port", external("http://127.0.0.1:23790"), exits: 0,
      says: "warning[etcd-servers-unknown-endpoint]"),
    Row(
      "a gateway", external("http://127.0.0.1:23790", beside: "gateway start"), exits: 0,
      says: "passed: no findings in 5 files"),
    Row(
      "a gRPC proxy",
      external("http://127.0.0.1:2379", beside: "grpc-proxy start --listen-addr 127.0.0.1:2379"),
      exits: 0,
      says: "passed: no findings in 5 files"),
    Row(
      "no listener", external("http://127.0.0.1:2379"), exits: 1,
      says: "error[etcd-servers-localhost-no-member]"),
  ])
  func `the only etcd endpoint may be a proxy`(row: Row) throws { try row.check() }

  private static func k0sctl(_ rest: String) -> [String: String] {
    let hosts = ["controller", "controller", "controller", "worker"].enumerated().map {
      "{role: \($1), ssh: {address: 10.0.0.\($0 + 1)}}"
    }
    return [
      "k0sctl.yaml": """
      apiVersion: k0sctl.k0sproject.io/v1beta1
      kind: Cluster
      spec:
        hosts: [\(hosts.joined(separator: ", "))]
        k0s: {version: v1.34.1+k0s.0, config: {spec: {api: {sans: [api.corp.internal]}}}}
      ---
      apiVersion: k0s.k0sproject.io/v1beta1
      kind: ClusterConfig
      spec: {\(rest)}

      """
    ]
  }

  private static let coordinated =
    "api: {externalAddress: api.corp.internal, extraArgs: {feature-gates: CoordinatedLeaderElection=true}"

  private static func kubeKey(workers: String) -> [String: String] {
    [
      "inventory.yaml": """
      apiVersion: kubekey.kubesphere.io/v1
      kind: Inventory
      spec:
        groups:
          kube_control_plane: {hosts: [a, b, c]}
          etcd: {hosts: [a, b, c]}
          kube_worker: {hosts: [\(workers)]}
      ---
      apiVersion: kubekey.kubesphere.io/v1
      kind: Config
      spec: {kubernetes: {control_plane_endpoint: {type: local}}}

      """
    ]
  }

  private static func k3sServers(_ token: String) -> [String: String] {
    let joining = "server: https://10.0.0.1:6443\ndisable: [traefik]\n\(token)"
    return [
      "s1/config.yaml": "cluster-init: true\nnode-ip: 10.0.0.1\n",
      "s2/config.yaml": joining + "node-ip: 10.0.0.2\n",
      "s3/config.yaml": joining + "node-ip: 10.0.0.3\n",
    ]
  }

  private static func kubeadm(_ rest: String) -> [String: String] {
    ["kubeadm.yaml": "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n\(rest)\n"]
  }

  @Test(arguments: [
    Row(
      "k0sctl's second document", k0sctl("api: {externalAddress: api.corp.internal}"), exits: 0,
      says: "endpoint api.corp.internal"),
    Row(
      "k0s without load balancing", k0sctl("network: {provider: calico}"), exits: 1,
      says: "error[control-plane-endpoint-is-a-node]"),
    Row(
      "k0s without the API", k0sctl(coordinated + "}"), exits: 1,
      says: "error[flag-partner-refused]"),
    Row(
      "k0s's rawArgs",
      k0sctl(coordinated + ", rawArgs: [--runtime-config, coordination.k8s.io/v1beta1=true]}"),
      exits: 0,
      says: "passed"),
    Row(
      "kind's runtimeConfig",
      [
        "kind.yaml":
          "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nfeatureGates: {CoordinatedLeaderElection: true}\n"
          + "runtimeConfig: {coordination.k8s.io/v1beta1: \"true\"}\n"
      ], exits: 0, says: "passed"),
    Row("KubeKey without separate workers", kubeKey(workers: "a, b, c"), exits: 0, says: "passed"),
    Row(
      "KubeKey with a separate worker", kubeKey(workers: "a, w"), exits: 1,
      says: "error[workers-on-one-api-server]"),
    Row(
      "sh -c without exec",
      [
        "pod.yaml": "apiVersion: v1\nkind: Pod\nspec:\n  containers:\n    - name: kube-scheduler\n"
          + "      command: [sh, -c, kube-scheduler --leader-elect=true --kubeconfig=/etc/s.conf]\n"
      ], exits: 0, says: "passed"),
    Row(
      "k3s joins with a token file", k3sServers("token-file: /etc/token\n"), exits: 0,
      says: "3 control-plane nodes"),
    Row(
      "k3s joins with a token in the environment", k3sServers(""), exits: 0,
      says: "3 control-plane nodes"),
    Row(
      "https without TLS files",
      kubeadm(
        "etcd: {external: {endpoints: [\"https://10.0.0.1:2379\", \"https://10.0.0.2:2379\", \"https://10.0.0.3:2379\"]}}"
      ),
      exits: 0, says: "warning[etcd-client-cert-incomplete]"),
    Row(
      "a gate that 1.37 removed",
      kubeadm(
        "kubernetesVersion: v1.37.0\napiServer: {extraArgs: [{name: feature-gates, value: JobSuccessPolicy=true}]}"
      ),
      exits: 1, says: "error[feature-gate-refused]"),
    Row(
      "Talos 1.15's etcd document",
      [
        "cp.yaml":
          "version: v1alpha1\nmachine: {type: controlplane}\ncluster: {clusterName: shop}\n---\napiVersion: v1alpha1\n"
          + "kind: EtcdMemberConfig\nextraArgs: {heartbeat-interval: \"400\", election-timeout: \"1000\"}\n"
      ], exits: 1, says: "error[etcd-election-heartbeat-ratio]"),
  ])
  func `a setting counts wherever its tool takes it from`(row: Row) throws { try row.check() }

  @Test(arguments: [
    "k3s: {servers: 2, datastore: postgres}",
    "k3s: {servers: 2, database: {type: postgres, host: db1}}",
    "distribution: k3s\nservers: 2\ndb: postgres",
    "k3s_servers: 2\nk3s_datastore_endpoint: postgres://k3s:hunter2@db1/k3s",
    "distribution: k3s\ncontrol_plane: {count: 2, external_datastore: postgres}",
  ])
  func `two servers on an SQL datastore have no quorum to lose`(description: String) throws {
    let result = try TemporaryDirectory(files: ["shop.yaml": description + "\n"]).haplan(
      "check shop.yaml")
    #expect(result.status == 0 && result.stdout.contains("with postgres"), "\(result.stdout)")
    #expect(!result.stdout.contains("hunter2"))
  }
}
