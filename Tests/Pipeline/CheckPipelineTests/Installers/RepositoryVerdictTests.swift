import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// Ordinary repositories, each with the one fact that decides its verdict.
@Suite struct RepositoryVerdictTests {
  private typealias Files = [(path: String, text: String)]

  private func rules(_ files: Files) throws -> [String] {
    try CheckedDirectory.check(files).report.findings.filter { $0.severity > .note }.map(\.rule)
  }

  private func cluster(_ files: Files) throws -> Cluster {
    let clusters = try CheckedDirectory.check(files).reading.clusters
    try #require(clusters.count == 1)
    return clusters[0]
  }

  private static func vrrp(_ vip: String, router: Int, priority: String, weight: String = "")
    -> String
  {
    "vrrp_script alive {\n script \"/usr/bin/pgrep haproxy\"\n \(weight)\n}\nvrrp_instance V {\n interface ens3\n"
      + " virtual_router_id \(router)\n priority \(priority)\n virtual_ipaddress {\n \(vip)\n }\n track_script {\n alive\n }\n}\n"
  }

  private static func listener(_ port: Int, to target: Int) -> String {
    "listen p\(port)\n mode tcp\n bind *:\(port)\n"
      + (1...3).map {
        " server n\($0) 172.20.0.\($0):\(target) check on-marked-down shutdown-sessions\n"
      }.joined()
  }

  private static func kubeVIP(_ variables: [String: String]) -> String {
    let all = [
      "address": "172.20.0.100", "cp_enable": "true", "vip_arp": "true",
      "vip_leaderelection": "true",
    ].merging(variables) { $1 }
    return
      "apiVersion: v1\nkind: Pod\nmetadata: {name: kube-vip}\nspec:\n  containers:\n  - name: kube-vip\n"
      + "    image: ghcr.io/kube-vip/kube-vip:v1.0.1\n    env:\n"
      + all.sorted(by: <).map { "    - {name: \($0), value: \"\($1)\"}\n" }.joined()
  }

  private static let kubeadm =
    "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: 172.20.0.100:6443\n"
  private static let nodes = (1...3).map {
    "n\($0) ansible_host=172.20.0.\($0) hypervisor=h\($0)\n"
  }.joined()

  /// An RKE2 repository with the inventory and the roles in separate directories.
  private func ansible(
    proxy: String, weight: String = "", hosts: [Int] = [1, 2], config: String = ""
  ) -> Files {
    let balancers = hosts.enumerated().map {
      "lb\($0) ansible_host=172.20.0.3\($0) rank=\(120 - 10 * $0) hypervisor=h\($1)\n"
    }
    func task(_ name: String, _ path: String) -> String {
      "- template: {src: \(name).j2, dest: \(path)/\(name)}\n"
    }
    return [
      (
        "inventories/live/hosts.ini",
        "[rke2_servers]\n\(Self.nodes)[load_balancers]\n\(balancers.joined())"
      ),
      (
        "ansible/playbooks/all.yml",
        "- hosts: load_balancers\n  roles: [lb]\n- hosts: rke2_servers\n  roles: [rke2]\n"
      ),
      (
        "ansible/roles/lb/tasks/main.yml",
        task("haproxy.cfg", "/etc/haproxy") + task("keepalived.conf", "/etc/keepalived")
      ),
      ("ansible/roles/lb/templates/haproxy.cfg.j2", proxy),
      (
        "ansible/roles/lb/templates/keepalived.conf.j2",
        Self.vrrp("172.20.0.100", router: 9, priority: "{{ rank }}", weight: weight)
      ),
      ("ansible/roles/rke2/tasks/main.yml", task("config.yaml", "/etc/rancher/rke2")),
      ("ansible/roles/rke2/templates/config.yaml.j2", "tls-san: [172.20.0.100]\n" + config),
    ]
  }

  @Test(arguments: [("172.20.0.100", false), ("172.20.0.10", true)])
  func `node-local proxies do not serve the endpoint`(vip: String, isReported: Bool) throws {
    let variables =
      "loadbalancer_apiserver_localhost: true\nloadbalancer_apiserver: {address: 172.20.0.100, port: 6443}\n"
      + "kube_vip_enabled: true\nkube_vip_controlplane_enabled: true\nkube_vip_arp_enabled: true\nkube_vip_address: \(vip)\n"
    let found = try rules([
      ("hosts.ini", "[kube_control_plane]\n\(Self.nodes)[etcd]\nn1\nn2\nn3\n"),
      ("group_vars/all.yml", variables),
    ])
    #expect(found.contains("lb-out-of-reach") == isReported)
  }

  @Test(arguments: [
    ("", true), ("disable: [traefik]\n", true), ("disable: [traefik, servicelb]\n", false),
  ])
  func `kube-vip's Services conflict with ServiceLB`(config: String, isReported: Bool) throws {
    let found = try rules([
      ("n1/config.yaml", "cluster-init: true\ntls-san: [172.20.0.100]\n" + config),
      ("n1/vip.yaml", Self.kubeVIP(["svc_enable": "true"])),
    ])
    #expect(found.contains("kube-vip-beside-servicelb") == isReported)
  }

  @Test(arguments: [
    ("mpbgp_ipv4", 0, false), ("bgp_graceful_restart", 0, true), ("vip_leaseduratoin", 1, false),
  ])
  func `only a likely typo in kube-vip's variables is an error`(
    name: String, problems: Int, isWarning: Bool
  ) throws {
    let (_, reading, report) = try CheckedDirectory.check([("vip.yaml", Self.kubeVIP([name: "5"]))])
    #expect(reading.problems.count == problems)
    #expect(
      report.findings.contains { $0.rule == "unit-setting-ignored" && $0.severity == .warning }
        == isWarning)
  }

  @Test func `roles beside the playbooks are rendered`() throws {
    #expect(
      try rules(ansible(proxy: Self.listener(6443, to: 6443), weight: "weight 3")).contains(
        "keepalived-weight-ineffective"))
  }

  @Test(arguments: [([1, 2], 1), ([2, 2], 0)])
  func `load balancers keep their hypervisors`(hosts: [Int], tolerated: Int) throws {
    let assessment = Assessment(
      try cluster(ansible(proxy: Self.listener(6443, to: 6443), hosts: hosts)))
    #expect(
      assessment.tolerance(of: .apiWrite, against: .domain("hypervisor"))?.figures?.guaranteed
        == tolerated)
  }

  @Test func `a remapped registration port is not the API's`() throws {
    let proxy = Self.listener(8443, to: 6443) + Self.listener(19345, to: 9345)
    let joining =
      "{% if inventory_hostname != 'n1' %}\nserver: https://172.20.0.100:19345\n{% endif %}\n"
    #expect(
      try cluster(ansible(proxy: proxy, config: joining)).endpoint?.value == "172.20.0.100:8443")
  }

  @Test(arguments: [(19345, false), (9346, true)])
  func `a join port that a proxy listens on is no typo`(port: Int, isReported: Bool) throws {
    var files: Files = [
      ("lb/haproxy.cfg", Self.listener(6443, to: 6443) + Self.listener(19345, to: 9345))
    ]
    files += (1...3).map {
      (
        "n\($0)/etc/rancher/rke2/config.yaml",
        "node-ip: 172.20.0.\($0)\ntls-san: [172.20.0.100]\n"
          + ($0 == 1 ? "" : "server: https://172.20.0.100:\(port)\n")
      )
    }
    #expect(try rules(files).contains("servers-join-nobody") == isReported)
  }

  @Test(arguments: [("var.host", 1), ("var.hosts[count.index]", 0)])
  func `one expression for every host is one hypervisor`(expression: String, count: Int) throws {
    let text = """
      variable "host" {}
      variable "hosts" {}
      resource "proxmox_vm_qemu" "kubernetes_master" {
        count       = 5
        target_node = \(expression)
      }

      """
    #expect(
      Assessment(try cluster([("vms.tf", text)])).elements(of: .domain("hypervisor")).count == count
    )
  }

  @Test func `the VIP of another service is not the cluster's`() throws {
    var files: Files = [("k8s/kubeadm.yaml", Self.kubeadm)]
    for number in 1...2 {
      files += [
        ("lb\(number)/haproxy.cfg", Self.listener(6443, to: 6443)),
        (
          "lb\(number)/keepalived.conf",
          Self.vrrp("172.20.0.100", router: 9, priority: "10\(number)")
        ),
        (
          "web\(number)/keepalived.conf",
          Self.vrrp("172.20.8.80", router: 80, priority: "10\(number)")
        ),
      ]
    }
    #expect(Set(try cluster(files).balancers.compactMap(\.vip?.value)) == ["172.20.0.100"])
  }

  @Test func `Rancher's pools say where etcd runs`() throws {
    func pool(_ name: String, _ quantity: String, isEtcd: Bool) -> String {
      "machine_pools {\n name = \"\(name)\"\n quantity = \(quantity)\n control_plane_role = \(!isEtcd)\n etcd_role = \(isEtcd)\n}\n"
    }
    let text =
      "variable \"control_plane_count\" {\n default = 5\n}\nresource \"rancher2_cluster_v2\" \"quarry\" {\n name = \"quarry\"\n rke_config {\n"
      + pool("cp", "var.control_plane_count", isEtcd: false) + pool("db", "2", isEtcd: true)
      + "}\n}\n"
    #expect(try cluster([("main.tf", text)]).etcd.voters.count == 2)
  }

  @Test func `the Machines of a control plane give its zones`() throws {
    let machines = zip(["aaaaa", "bbbbb", "ccccc"], ["b", "c", "c"]).map {
      "ore-main-\($0)   ore       ore-main-\($0)   gce://p/us-east1-\($1)/ore-main-\($0)   Running\n"
    }
    let text = """
      NAME       CLUSTER   INITIALIZED   API SERVER AVAILABLE   REPLICAS   READY
      ore-main   ore       true          true                   3          3

      NAME             CLUSTER   NODENAME         PROVIDERID                          PHASE

      """
    let zones = Assessment(try cluster([("capi.txt", text + machines.joined())])).elements(
      of: .domain("zone"))
    #expect(zones.map(\.name) == ["us-east1-b", "us-east1-c"])
  }

  @Test(arguments: [("address", RequirementOutcome.Status.notProven), ("vip", .met)])
  func `an endpoint that no load balancer has proves nothing`(
    key: String, status: RequirementOutcome.Status
  ) throws {
    let addresses = key == "vip" ? ["100", "100"] : ["31", "32"]
    let balancers = addresses.enumerated().map {
      "{name: lb\($0), kind: haproxy, \(key): 172.20.0.\($1)}"
    }
    let spec =
      "controlPlane: {count: 3, endpoint: '172.20.0.100:6443'}\netcd: stacked\nloadBalancers: [\(balancers.joined(separator: ", "))]\nrequirements: {survive: [1 node]}\n"
    #expect(
      Assessment(try cluster([("cluster.yaml", spec)])).requirements.map(\.status) == [status])
  }

  @Test func `a directory that is named after two environments keeps them apart`() throws {
    var files: Files = []
    for stage in ["staging", "prod"] {
      let hosts = (1...3).map { "\(stage)-n\($0) ansible_host=172.20.0.\($0)\n" }.joined()
      files.append(
        (
          "staging-and-prod/inventory/\(stage).ini",
          "[kube_control_plane]\n\(hosts)[etcd]\n\(hosts)"
        ))
      files += (1...3).map {
        (
          "staging-and-prod/hosts/\(stage)-n\($0)/kube-apiserver.service",
          "[Service]\nExecStart=/bin/kube-apiserver --advertise-address=172.20.0.\($0) --etcd-servers=http://127.0.0.1:2379\n"
        )
      }
    }
    #expect(
      try CheckedDirectory.check(files).reading.clusters.map(\.controlPlaneNodes.count) == [3, 3])
  }

  @Test(arguments: [(6443, false), (7443, true)])
  func `bindPort counts without an address`(port: Int, isReported: Bool) throws {
    let start =
      "apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nlocalAPIEndpoint: {bindPort: \(port)}\n---\n"
    #expect(
      try rules([("kubeadm.yaml", start + Self.kubeadm), ("vip.yaml", Self.kubeVIP([:]))]).contains(
        "lb-out-of-reach") == isReported)
  }
}
