import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import Syntax
import Testing

/// A fact from `clusters` or `--control-planes` is final, and merges with the facts in the files.
@Suite struct DeclarationTests {
  private static let counted = (
    "main.tf",
    """
    resource "hcloud_server" "control_plane" {
      count = 3
    }

    """
  )

  private static let addressed = (
    "main.tf",
    """
    locals {
      control_plane_nodes = { una = { ip = "10.41.0.1/24" }, vic = { ip = "10.41.0.2/24" }, wim = { ip = "10.41.0.3/24" } }
    }

    """
  )

  private func declare(_ keys: String, _ files: (String, String)...) throws -> (Cluster, Summary) {
    let item = try LawCase(
      keys, files + [(".haplan.yaml", "clusters: [{name: mill, paths: [.], \(keys)}]\n")])
    let cluster = try #require(item.cluster, item.comment)
    return (cluster, Assessment(cluster).summaryWithoutFix)
  }

  @Test func `a declared endpoint is compared with the addresses in Terraform`() throws {
    let (_, summary) = try declare("control-planes: 3, endpoint: '10.41.0.2:6443'", Self.addressed)
    #expect(summary.headline == "not highly available: vic is a single point of failure")
  }

  @Test func `without a load balancer, an address is one node's even if it is not known which`()
    throws
  {
    let (_, summary) = try declare(
      "control-planes: 3, endpoint: '10.41.0.7:6443', load-balancers: []", Self.counted)
    #expect(
      summary.standing == .fatal && summary.next.isEmpty)
  }

  @Test func `without a load balancer, only the endpoint is asked for, and only once`() throws {
    let (_, open) = try declare("control-planes: 3, load-balancers: []", Self.addressed)
    #expect(
      open.unknown == [.endpoint] && open.next.map(\.yaml) == ["endpoint: HOST:PORT"])
    let (_, named) = try declare(
      "control-planes: 3, load-balancers: [], endpoint: api.mill.test", Self.addressed)
    // The name may resolve to every node, which the user can declare.
    #expect(named.standing == .open && named.next.map { $0.text.contains("kind: dns") } == [true])
  }

  @Test(arguments: ["control-planes: 5", "load-balancers: {count: 3}"])
  func `a declared number wins, with a warning if the files list another`(keys: String) throws {
    func item(_ hosts: String) throws -> LawCase {
      try LawCase(
        keys,
        [
          ("hosts.ini", hosts.replacing("[masters]", with: "[k8s_masters]")),
          (".haplan.yaml", "clusters: [{name: mill, paths: [.], \(keys)}]\n"),
        ])
    }
    let before = try item("[masters]\nm1\nm2\nm3\n[lb]\np1\np2\n")
    let conflict = try #require(before.check.findings.first { $0.rule == "conflicting-facts" })
    #expect(
      conflict.severity == .warning && conflict.related.first?.span.file != conflict.span.file)
    let after = try item(
      keys.hasPrefix("load")
        ? "[masters]\nm1\nm2\nm3\n[lb]\np1\n" : "[masters]\nm1\nm2\n[lb]\np1\np2\n")
    #expect(after.isWorse(than: before) && !before.isWorse(than: after))
  }

  @Test func `an endpoint that is not the declared VIP proves nothing`() throws {
    let keys =
      "control-planes: 3, endpoint: '10.41.0.7:6443', load-balancers: {count: 2, vip: 10.41.0.9}"
    #expect(try declare(keys, Self.counted).1.standing == .open)
  }

  @Test(arguments: [(1, 2), (2, 2), (2, 3), (3, 2)])
  func `load balancers that were found are among the declared ones`(found: Int, declared: Int)
    throws
  {
    let config = """
      defaults
        mode tcp
      listen api
        bind *:6443
        server una 10.41.0.1:6443 check
        server vic 10.41.0.2:6443 check
        server wim 10.41.0.3:6443 check

      """
    let keys =
      "control-planes: 3, endpoint: '10.41.0.9:6443', load-balancers: {count: \(declared), kind: haproxy, vip: 10.41.0.9}"
    let files = (1...found).map { ("edge\($0)/haproxy.cfg", config) }
    let item = try LawCase(
      keys,
      files + [Self.addressed, (".haplan.yaml", "clusters: [{name: mill, paths: [.], \(keys)}]\n")])
    let cluster = try #require(item.cluster)
    #expect(cluster.balancers.count == declared)
    #expect(Assessment(cluster).verdict == "survives the loss of any 1 machine")
  }

  @Test func `added nodes share the zone and the VIP of a config that names no machine`() throws {
    let config = """
      version: v1alpha1
      machine:
        type: controlplane
        nodeLabels: {topology.kubernetes.io/zone: attic}
        network: {interfaces: [{interface: eno1, vip: {ip: 10.42.0.9}}]}
      cluster:
        controlPlane: {endpoint: "https://10.42.0.9:6443"}

      """
    let (cluster, summary) = try declare("control-planes: 5", ("controlplane.yaml", config))
    #expect(cluster.balancers.count == 5 && summary.unknown.isEmpty)
    #expect(summary.assumed.contains(.sharedDomain(level: "zone", names: ["attic"])))
    #expect(
      summary.headline
        == "survives the loss of any 2 machines, but not of zone attic, and not a crash of the API server on any control-plane node"
    )
    #expect(summary.found == "5 control-plane nodes in zone attic, stacked etcd, VIP 10.42.0.9")
  }

  @Test func `etcd members on some control-plane nodes are not called external`() throws {
    let hosts = "[kube_control_plane]\nm1\nm2\n\n[etcd]\nm1\nm2\ne3\n"
    let (_, summary) = try declare("control-planes: found", ("hosts.ini", hosts))
    #expect(summary.found?.hasPrefix("2 control-plane nodes, 3 etcd members (2 stacked)") == true)
  }

  @Test func `the option that was just given is not advised again`() throws {
    var options = Options()
    options.controlPlanes = AssumedMachines(count: 3)
    let config =
      "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: api.mill.test\n"
    let cluster = try #require(
      try LawCase("flag", [("kubeadm.yaml", config)], options: options).cluster)
    let summary = Assessment(cluster).summaryWithoutFix
    let steps = (summary.next + summary.furtherSteps).map(\.text)
    #expect(steps.count == 1 && !steps[0].contains("control-planes"), "\(steps)")
  }

  @Test(arguments: [500, 1000, 5000, 7000, 12000])
  func `the kube-vip timings in the help pass the rule`(election: Int) throws {
    func findings(_ timings: [Substring]) throws -> [Finding] {
      let pod = """
        apiVersion: v1
        kind: Pod
        metadata: {name: kube-vip, namespace: kube-system}
        spec:
          containers:
            - name: kube-vip
              image: ghcr.io/kube-vip/kube-vip:v0.9.2
              args: [manager]
              env:
                - {name: cp_enable, value: "true"}
                - {name: address, value: 10.43.0.9}
                - {name: vip_arp, value: "true"}
                - {name: vip_leaderelection, value: "true"}
                - {name: vip_leaseduration, value: "\(timings[0])"}
                - {name: vip_renewdeadline, value: "\(timings[1])"}
                - {name: vip_retryperiod, value: "\(timings[2])"}

        """
      let spec = """
        apiVersion: haplan.dev/v1alpha1
        kind: Cluster
        spec:
          controlPlane: {count: 3}
          etcd: {topology: stacked, flags: {heartbeat-interval: 50, election-timeout: \(election)}}

        """
      return try LawCase("lease", [("cluster.yaml", spec), ("m1/manifests/kube-vip.yaml", pod)])
        .check.findings.filter { $0.rule == "kube-vip-lease-ratio" }
    }
    let help = try #require(try findings(["2", "3", "1"]).first?.help)
    #expect(try findings(help.matches(of: /=(\d+)/).map(\.1)).isEmpty, "\(help)")
  }
}
