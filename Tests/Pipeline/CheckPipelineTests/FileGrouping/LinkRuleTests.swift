import CheckPipeline
import ClusterModel
import PipelineTestSupport
import Reports
import TestSupport
import Testing

@testable import ClusterAssembly

/// Each link rule has one input where it fires, and a similar one where it must not.
@Suite struct LinkRuleTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let rule: AssemblyRule
    /// The files that both inputs share.
    let context: [String: String]
    /// The file that the rule links, and the one that it must not link.
    let linked: (path: String, text: String)
    let unlinked: (path: String, text: String)
    /// Whether the files are passed by name.
    var isExplicit = false

    var testDescription: String { rule.rawValue }
  }

  private static func inventory(_ net: Int, prefix: String = "m") -> String {
    let hosts = (1...3).map { "\(prefix)\($0) ansible_host=10.\(net).0.\($0)\n" }.joined()
    return "[kube_control_plane]\n\(hosts)[etcd:children]\nkube_control_plane\n"
  }

  private static func plainInventory(_ net: Int) -> String {
    "[k8s_masters]\n" + (1...3).map { "m\($0) ansible_host=10.\(net).0.\($0)\n" }.joined()
  }

  private static func haproxy(_ nets: Int...) -> String {
    nets.map { net in
      "listen kube-apiserver-\(net)\n  bind 10.\(net).0.9:6443\n  mode tcp\n"
        + (1...3).map { "  server s\($0) 10.\(net).0.\($0):6443 check\n" }.joined()
    }.joined()
  }

  private static func etcd(_ net: Int, _ number: Int) -> String {
    let peers = (1...3).map { "m\($0)=https://10.\(net).0.\($0):2380" }.joined(separator: ",")
    return "[Service]\nExecStart=/usr/bin/etcd --name=m\(number) --initial-cluster=\(peers) "
      + "--initial-advertise-peer-urls=https://10.\(net).0.\(number):2380 "
      + "--advertise-client-urls=https://10.\(net).0.\(number):2379\n"
  }

  private static func apiServer(_ net: Int) -> String {
    "[Service]\nExecStart=/usr/bin/kube-apiserver --advertise-address=10.\(net).0.1\n"
  }

  private static func kubeadm(_ extra: String = "") -> String {
    "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n\(extra)"
  }

  private static func nodes(_ net: Int, prefix: String = "m") -> String {
    "NAME   STATUS   ROLES           AGE   VERSION   INTERNAL-IP\n"
      + (1...3).map {
        "\(prefix)\($0)     Ready    control-plane   9d    v1.33.1   10.\(net).0.\($0)\n"
      }
      .joined()
  }

  private static func members(_ net: Int) -> String {
    (1...3).map {
      "8e9e05c52164694\($0), started, m\($0), https://10.\(net).0.\($0):2380, "
        + "https://10.\(net).0.\($0):2379, false\n"
    }.joined()
  }

  private static let keepalived = """
    vrrp_instance kube_apiserver {
      state MASTER
      interface eth0
      virtual_router_id 51
      priority 100
      virtual_ipaddress {
        10.1.0.100
      }
    }

    """
  private static let spec = """
    apiVersion: haplan.dev/v1alpha1
    kind: Cluster
    metadata: {name: p}
    spec:
      controlPlane: {count: 3}
      etcd: stacked
      loadBalancers: [{name: gate1, kind: haproxy, vip: 10.9.0.9}]

    """
  private static let endpoint = "controlPlaneEndpoint: api.example.org:6443\n"

  static let cases: [Case] = [
    Case(
      rule: .nodeTree, context: ["a/m1/etc/systemd/system/kube-apiserver.service": apiServer(1)],
      linked: ("a/m1/etc/kubernetes/kubeadm.yaml", kubeadm()),
      unlinked: ("b/n1/etc/kubernetes/kubeadm.yaml", kubeadm())),
    Case(
      rule: .sameMachines, context: ["a/hosts.ini": inventory(1)],
      linked: ("b/hosts.ini", inventory(1)), unlinked: ("b/hosts.ini", inventory(2))),
    Case(
      rule: .olderVersion, context: ["v1.34/kube-apiserver.service": apiServer(1)],
      linked: ("v1.33/kube-apiserver.service", apiServer(1)),
      unlinked: ("v1.33/kube-apiserver.service", apiServer(2))),
    Case(
      rule: .commandOutputs, context: ["nodes.txt": nodes(1)], linked: ("members.txt", members(1)),
      unlinked: ("members.txt", members(2)), isExplicit: true),
    Case(
      rule: .namedFiles, context: ["hosts.ini": inventory(1)], linked: ("haproxy.cfg", haproxy(1)),
      unlinked: ("haproxy.cfg", haproxy(2)), isExplicit: true),
    Case(
      rule: .namedPeers, context: ["a/m1/a.service": etcd(1, 1)],
      linked: ("b/m1/b.service", apiServer(1)),
      unlinked: ("b/m1/b.service", apiServer(2)), isExplicit: true),
    Case(
      rule: .sameFile, context: [:],
      linked: ("setup.md", "```yaml\n\(kubeadm(endpoint))```\n\n```\n\(haproxy(1))```\n"),
      unlinked: ("setup.md", "```yaml\n\(kubeadm(endpoint))```\n\n```\n\(etcd(1, 1))```\n"),
      isExplicit: true),
    Case(
      rule: .etcdPeers, context: ["east/m1/etcd.service": etcd(1, 1)],
      linked: ("west/m2/etcd.service", etcd(1, 2)), unlinked: ("west/m1/etcd.service", etcd(1, 1))),
    Case(
      rule: .nodeFiles, context: ["a/hosts.ini": inventory(1)],
      linked: ("fetched/m1/kube-apiserver.service", apiServer(1)),
      unlinked: ("fetched/m1/kube-apiserver.service", apiServer(2))),
    Case(
      rule: .etcdMembers, context: ["a/hosts.ini": inventory(1)],
      linked: ("store/m1/etcd.service", etcd(1, 1)), unlinked: ("store/m1/etcd.service", etcd(2, 1))
    ),
    Case(
      rule: .clusterDump, context: ["a/b/hosts.ini": inventory(1)],
      linked: ("nodes.txt", nodes(1)), unlinked: ("nodes.txt", nodes(2, prefix: "n"))),
    Case(
      rule: .backends, context: ["a/hosts.ini": inventory(1)],
      linked: ("edge/haproxy.cfg", haproxy(1)), unlinked: ("edge/haproxy.cfg", haproxy(2))),
    Case(
      rule: .specMachines, context: ["spec/cluster.yaml": spec],
      linked: ("lb/gate1/haproxy.cfg", haproxy(1)), unlinked: ("lb/door1/haproxy.cfg", haproxy(1))),
    Case(
      rule: .sameHosts,
      context: [
        "install.sh": "sealos run labring/kubernetes:v1.33.1 --masters 10.1.0.1,10.1.0.2,10.1.0.3\n"
      ],
      linked: ("prepare/hosts.ini", plainInventory(1)),
      unlinked: ("prepare/hosts.ini", plainInventory(2))),
    Case(
      rule: .ansibleRole, context: ["a/inventory/hosts.ini": inventory(1)],
      linked: ("a/roles/init/files/kubeadm.yaml", kubeadm()),
      unlinked: ("b/roles/init/files/kubeadm.yaml", kubeadm())),
    Case(
      rule: .similarPath,
      context: ["k/north/init.yaml": kubeadm(endpoint), "k/south/init.yaml": kubeadm()],
      linked: ("edge/north/haproxy.cfg", haproxy(1)),
      unlinked: ("edge/west/haproxy.cfg", haproxy(1))),
    Case(
      rule: .onlyCluster, context: ["north/hosts.ini": inventory(1)],
      linked: ("lb/keepalived.conf", keepalived), unlinked: ("south/keepalived.conf", keepalived)),
    Case(
      rule: .onlyLoadBalancer, context: ["north/init.yaml": kubeadm(endpoint)],
      linked: ("lb/haproxy.cfg", haproxy(1)), unlinked: ("south/haproxy.cfg", haproxy(1))),
  ]

  @Test func `every link rule has a case`() {
    #expect(Set(Self.cases.map(\.rule)) == Set(LinkRules.all.map { $0.name }))
  }

  @Test(arguments: cases.sampled(every: 5)) func `the rule fires only on its own evidence`(
    _ item: Case
  ) throws {
    func result(with file: (path: String, text: String)) throws -> (outcome: String, models: Int) {
      let files = item.context.map { ($0.key, $0.value) } + [file]
      let repository = try TestRepository(files)
      let reading = repository.read(item.isExplicit ? files.map(\.0) : nil)
      return (try #require(repository.outcomes(of: reading)[file.path]), reading.models.count)
    }
    let (linked, unlinked) = (try result(with: item.linked), try result(with: item.unlinked))
    #expect(linked.models == unlinked.models - 1)
    // A file's outcome is that of its first document, which `same-file` does not link.
    guard item.rule != .sameFile else { return }
    #expect(linked.outcome.hasSuffix("[\(item.rule.rawValue)]"))
    #expect(!unlinked.outcome.hasSuffix("[\(item.rule.rawValue)]"))
  }

  @Test func `a load balancer with a section for each cluster is shared`() throws {
    let repository = try TestRepository([
      ("a/hosts.ini", Self.inventory(1)), ("b/hosts.ini", Self.inventory(2, prefix: "n")),
      ("edge/haproxy.cfg", Self.haproxy(1, 2)),
    ])
    #expect(repository.outcomes(of: repository.read())["edge/haproxy.cfg"] == "shared [backends]")
  }

  @Test(arguments: [("k8s_blue", "k8s_green", 2), ("k8s_zone_a", "k8s_zone_b", 1)])
  func `a group over the control planes of two clusters is not a cluster`(
    first: String, second: String, count: Int
  ) throws {
    let groups = [first, second].map {
      "[\($0)_masters]\n\($0)-1\n[\($0):children]\n\($0)_masters\n"
    }
    let text = groups.joined() + "[k8s_masters:children]\n\(first)_masters\n\(second)_masters\n"
    #expect(try TestRepository([("hosts.ini", text)]).read().clusters.count == count)
  }

  @Test func `an inventory with unknown groups is named`() throws {
    let reading = try TestRepository([("fleet.ini", "[heads]\nh1 ansible_host=10.1.0.1\n")]).read()
    let notice = try #require(reading.notices(isVerbose: true).first)
    #expect(notice.contains("/fleet.ini, which has heads (1)"))
    // The line that the notice gives makes the inventory a cluster.
    let repository = try TestRepository([
      ("fleet.ini", "[heads]\nh1 ansible_host=10.1.0.1\n"),
      (".haplan.yaml", notice.split(separator: "`")[1].replacing("GROUP", with: "heads") + "\n"),
    ])
    #expect(repository.read().describedClusters.map { $0.nodes.map(\.name) } == [["h1"]])
  }

  @Test func `a tie joins nothing and is reported`() throws {
    let repository = try TestRepository([
      ("a/hosts.ini", Self.inventory(1)), ("b/hosts.ini", Self.inventory(1, prefix: "n")),
      ("edge/haproxy.cfg", Self.haproxy(1)),
    ])
    let reading = repository.read()
    #expect(repository.outcomes(of: reading)["edge/haproxy.cfg"] == "fragment [load-balancer-only]")
    #expect(
      reading.notices(isVerbose: true).contains {
        $0.contains("could belong to either of 2 clusters")
      })
  }

  @Test(arguments: [
    ("terraform", "ansible/inventory", "superseded [terraform-count]"),
    ("north", "south", "member [primary]"),
    ("terraform/prod", "ansible/staging", "member [primary]"),
  ])
  func `an inventory supersedes only the Terraform of its own cluster`(
    terraform: String, ansible: String, outcome: String
  ) throws {
    let repository = try TestRepository([
      (
        "\(terraform)/variables.tf",
        "variable \"master_count\" {\n  default = 2\n}\nvariable \"kubernetes_version\" {}\n"
      ),
      ("\(ansible)/hosts.ini", Self.inventory(1)),
    ])
    #expect(repository.outcomes(of: repository.read())["\(terraform)/variables.tf"] == outcome)
  }

  @Test func `check names an ignored file with findings of its own, unless it is a backup`() throws
  {
    let sound = "[Service]\nExecStart=/usr/bin/kube-scheduler --leader-elect-lease-duration=15s\n"
    let faulty = sound.replacing("15s", with: "5s")
    let (used, overridden) = (
      "m1/etc/systemd/system/kube-scheduler.service", "m1/lib/systemd/system/kube-scheduler.service"
    )

    for (path, text, isNamed) in [
      (overridden, faulty, true), (overridden, sound, false), (used + ".bak", faulty, false),
    ] {
      let repository = try TestRepository([
        ("hosts.ini", Self.inventory(1)), (used, sound), (path, text),
      ])
      let report = Checking.report(of: repository.read(), options: Options())
      #expect(
        report.notices.contains { $0.contains("\(path) has warnings") } == isNamed,
        "\(path): \(report.notices)")
    }
  }
}
