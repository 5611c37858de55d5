import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// `check` and `what-if` agree on whether a VIP leaves a node whose API server has stopped.
@Suite struct VIPReleaseTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let files: [(path: String, text: String)]
    /// The status of writes without the API server of cp1.
    let writes: String

    init(_ title: String, _ writes: String, _ files: [(path: String, text: String)]) {
      testDescription = title
      self.writes = writes
      self.files = files
    }
  }

  private static func daemonSet(version: String = "v1.2.3", _ variables: String...)
    -> [(path: String, text: String)]
  {
    let spec = """
      apiVersion: haplan.dev/v1alpha1
      kind: Cluster
      spec:
        controlPlane: {endpoint: "10.0.0.9:6443", nodes: [cp1, cp2, cp3]}
        etcd: stacked
        loadBalancers: [{name: vip, kind: kube-vip, vip: 10.0.0.9}]
        sources: [{path: kube-vip.yaml}]

      """
    let manifest = """
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: kube-vip, namespace: kube-system}
      spec:
        template:
          spec:
            nodeSelector: {node-role.kubernetes.io/control-plane: ""}
            serviceAccountName: kube-vip
            containers:
              - name: kube-vip
                image: ghcr.io/kube-vip/kube-vip:\(version)
                env:
                  - {name: address, value: 10.0.0.9}
                  - {name: cp_enable, value: "true"}

      """
    let lines = variables.map { "            - {name: \($0)}\n" }
    return [("cluster.yaml", spec), ("kube-vip.yaml", manifest + lines.joined())]
  }

  private static func kubespray(_ mode: String) -> [(path: String, text: String)] {
    let variables = """
      kube_vip_enabled: true
      kube_vip_controlplane_enabled: true
      kube_vip_\(mode)_enabled: true
      kube_vip_address: 10.0.0.9
      loadbalancer_apiserver: {address: 10.0.0.9, port: 6443}

      """
    return [
      ("inventory.ini", "[kube_control_plane]\ncp1\ncp2\ncp3\n[etcd]\ncp1\ncp2\ncp3\n"),
      ("group_vars/all.yml", variables),
    ]
  }

  private static func description(_ balancer: String) -> [(path: String, text: String)] {
    [("cluster.yaml", "masters: [cp1, cp2, cp3]\netcd: stacked\nloadBalancer: \(balancer)\n")]
  }

  private static let talos = """
    clusterName: shop
    endpoint: https://10.0.0.9:6443
    talosVersion: v1.9.0
    nodes:
      - {hostname: cp1, ipAddress: 10.0.0.1, controlPlane: true, installDisk: /dev/sda}
      - {hostname: cp2, ipAddress: 10.0.0.2, controlPlane: true, installDisk: /dev/sda}
      - {hostname: cp3, ipAddress: 10.0.0.3, controlPlane: true, installDisk: /dev/sda}
    controlPlane:
      networkInterfaces: [{interface: eth0, vip: {ip: 10.0.0.9}}]

    """

  private static let bgp = "bgp_enable, value: \"true\""
  private static let probe =
    "control_plane_health_check_address, value: \"https://localhost:6443/readyz\""
  private static let projectedCA =
    "control_plane_health_check_ca_path, value: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt"
  private static let hostIP =
    "KUBERNETES_SERVICE_HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}"

  private static let cases: [Case] = [
    Case("a lease through the Service", "down", daemonSet()),
    Case(
      "a lease through loopback", "works", daemonSet("KUBERNETES_SERVICE_HOST, value: 127.0.0.1")),
    Case("a lease through the node's address", "works", daemonSet(hostIP)),
    Case(
      "a lease through another host", "unknown",
      daemonSet("KUBERNETES_SERVICE_HOST, value: 10.1.0.1")),
    Case("BGP without an election", "down", daemonSet(bgp, hostIP)),
    Case(
      "BGP with an election", "works", daemonSet(bgp, hostIP, "vip_leaderelection, value: \"true\"")
    ),
    Case("BGP with a health check", "works", daemonSet(bgp, probe, projectedCA)),
    Case(
      "a CA that is not mounted", "unknown",
      daemonSet(bgp, probe, "control_plane_health_check_ca_path, value: /pki/ca.crt")),
    Case(
      "a health check of another node", "unknown",
      daemonSet(bgp, probe.replacing("localhost", with: "10.0.0.2"), projectedCA)),
    Case("a release without health checks", "down", daemonSet(version: "v1.1.2", bgp, probe)),
    Case("kubespray with ARP", "works", kubespray("arp")),
    Case("kubespray with BGP", "down", kubespray("bgp")),
    Case("Talos", "down", [("talconfig.yaml", talos)]),
    Case("kube-vip without its config", "unknown", description("kube-vip")),
    Case("keepalived alone", "unknown", description("keepalived")),
    Case(
      "keepalived on the nodes", "unknown",
      description("{type: keepalived, hosts: [cp1, cp2, cp3]}")),
    Case("a proxy on the nodes", "works", description("{type: haproxy, hosts: [cp1, cp2, cp3]}")),
  ]

  @Test(arguments: cases.sampled(every: 5))
  func `an outage has a note, and an unknown behavior is not up`(item: Case) throws {
    let input = try LawCase(item.testDescription, item.files)
    let assessment = Assessment(try #require(input.cluster, input.comment))
    let server = Element(.apiServer, "cp1")
    #expect(assessment.afterFailing([server])[.apiWrite]?.name == item.writes)
    let findings = input.check.findings.filter { $0.rule == "vip-ignores-api-server" }
    #expect(findings.map(\.severity) == (item.writes == "down" ? [.note] : []))
    // The VIP always leaves a node that is down.
    #expect(assessment.afterFailing([server, Element(.node, "cp1")])[.apiWrite] == .works)
  }

  @Test(arguments: [
    Case("cannot verify", "down", daemonSet(bgp, probe)),
    Case(
      "cannot verify", "down", daemonSet(bgp, probe, hostIP, "vip_leaderelection, value: \"true\"")),
    Case("uses HTTP", "down", daemonSet(bgp, probe.replacing("https", with: "http"))),
    Case(
      "probes /status", "down",
      daemonSet(bgp, probe.replacing("readyz", with: "status"), projectedCA)),
    Case(
      "anonymous auth is disabled", "down",
      daemonSet(bgp, probe, projectedCA) + [
        ("config.yaml", "cluster-init: true\ntls-san: [10.0.0.9]\n")
      ]),
  ])
  func `a health check that cannot pass leaves the VIP without a route`(item: Case) throws {
    let input = try LawCase(item.testDescription, item.files)
    let assessment = Assessment(try #require(input.cluster, input.comment))
    #expect(assessment.afterFailing([])[.apiWrite]?.name == item.writes)

    let errors = input.check.findings.filter { $0.severity == .error }
    #expect(errors.map(\.rule) == ["lb-health-check-refused"])
    #expect(errors.first?.message.contains(item.testDescription) == true)
  }

  @Test func `Talos releases the VIP when the local etcd member stops`() throws {
    let input = try LawCase("Talos", [("talconfig.yaml", Self.talos)])
    let assessment = Assessment(try #require(input.cluster))
    let member = try #require(assessment.elements(of: .etcdMember).first)
    #expect(assessment.afterFailing([member])[.apiWrite] == .works)
  }
}
