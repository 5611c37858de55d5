import ClusterModel
import FaultTolerance
import Rules
import Testing

/// Each use of an address is checked against its role, and the verdict follows.
@Suite struct AddressRoleTests {
  private static let balancers = """
    loadBalancers:
        - {name: lb-a, kind: haproxy, address: 10.0.0.5, vip: 10.0.0.9}
        - {name: lb-b, kind: haproxy, address: 10.0.0.6, vip: 10.0.0.9}
    """
  private static let kubeVIP = "loadBalancers: [{name: kube-vip, kind: kube-vip, vip: 10.0.0.9}]"

  @Test func `addresses get their roles`() throws {
    let fixture = try AddressFixture(["cluster.yaml": AddressFixture.spec(Self.balancers)])
    let roles = AddressRoles(fixture.assessment.cluster)
    #expect(roles["https://10.0.0.2:2380"] == .node(1) && roles["M3"] == .node(2))
    #expect(roles["10.0.0.6:6443"] == .balancerMachine(1))
    #expect(roles["[::1]:2380"] == .loopback && roles["10.0.0.77"] == .unknown)
    if case .shared = roles["10.0.0.9"] {} else { Issue.record("the VIP is not shared") }
  }

  @Test(arguments: [
    ("10.0.0.5:6443", 0), ("lb-b.example.net:6443", 0), ("10.0.0.9:6443", 1), ("api.lan:6443", 1),
  ])
  func `only the load balancer that the endpoint names counts`(endpoint: String, tolerated: Int)
    throws
  {
    let spec = AddressFixture.spec(endpoint: endpoint, Self.balancers)
    let fixture = try AddressFixture(["cluster.yaml": spec])
    #expect(fixture.machinesTolerated == tolerated)
    #expect(fixture.rules == (tolerated == 0 ? ["control-plane-endpoint-is-one-lb"] : []))
    let advice = fixture.assessment.improvement?.best?.changes.map(\.action)
    #expect(advice == (tolerated == 0 ? ["share-endpoint"] : nil))
  }

  @Test func `one kube-vip entry runs on every control-plane node`() throws {
    let fixture = try AddressFixture(["cluster.yaml": AddressFixture.spec(Self.kubeVIP)])
    #expect(fixture.assessment.cluster.balancers.map(\.node) == [0, 1, 2])
    #expect(fixture.assessment.elements(of: .machine).count == 3)
    #expect(fixture.machinesTolerated == 1 && fixture.rules == [])
  }

  @Test(arguments: [
    ("10.0.0.9:6443", "tls-san: [10.0.0.9]", false),
    ("10.0.0.9:6443", "tls-san: a.lan,10.0.0.9", false),
    ("api.k8s.lan:6443", "tls-san: ['*.k8s.lan']", false),
    ("10.0.0.9:6443", "tls-san: ['${VIP}']", false),
    ("10.0.0.9:6443", "tls-san-security: false", false),
    ("api.k8s.lan:6443", "tls-san: [10.0.0.9]", true), ("10.0.0.9:6443", "token: abc", true),
  ])
  func `tls-san must cover the endpoint`(endpoint: String, line: String, isMissing: Bool) throws {
    let fixture = try AddressFixture([
      "cluster.yaml": AddressFixture.spec(endpoint: endpoint, Self.kubeVIP),
      "m1/config.yaml": "cluster-init: true\nnode-ip: 10.0.0.1\n\(line)\n",
    ])
    #expect(fixture.rules.contains("endpoint-not-in-tls-san") == isMissing)
  }

  @Test func `servers that advertise their load balancer still join`() throws {
    var files: [String: String] = [:]
    for number in 1...3 {
      files["rke2/m\(number)/config.yaml"] =
        (number == 1 ? "" : "server: https://10.0.0.9:9345\n")
        + "token: abc\nnode-name: m\(number)\ntls-san: [10.0.0.9]\nadvertise-address: 10.0.0.9\n"
    }
    let fixture = try AddressFixture(files)
    #expect(fixture.rules == ["apiserver-advertise-address-duplicate"])
    #expect(fixture.assessment.cluster.etcd.voters.count == 3)
  }

  @Test(arguments: [("10.0.0.1", ServiceStatus.down), ("0.0.0.0", .works)])
  func `etcd starts on only one node with a shared listen address`(
    host: String, status: ServiceStatus
  ) throws {
    let spec = AddressFixture.spec().replacing(
      "etcd: stacked",
      with: "etcd: {topology: stacked, flags: {listen-peer-urls: 'http://\(host):2380'}}")
    let fixture = try AddressFixture(["cluster.yaml": spec])
    #expect(fixture.assessment.status(of: .etcdQuorum) == status)
    #expect(fixture.rules == (status == .down ? ["node-address-in-shared-config"] : []))
  }

  @Test(arguments: [(1, ServiceStatus.works), (3, .down)])
  func `etcd is down when every member serves the wrong peer scheme`(
    wrong: Int, status: ServiceStatus
  ) throws {
    let members = (1...3).map { "e\($0)=https://10.0.0.\($0):2380" }.joined(separator: ",")
    var files: [String: String] = [:]
    for number in 1...3 {
      files["e\(number)/etcd.service"] = """
        [Service]
        ExecStart=/usr/bin/etcd --name e\(number) --peer-auto-tls --initial-cluster \(members) \
        --listen-peer-urls \(number <= wrong ? "http" : "https")://10.0.0.\(number):2380 \
        --initial-advertise-peer-urls https://10.0.0.\(number):2380

        """
    }
    let fixture = try AddressFixture(files)
    #expect(fixture.rules == ["etcd-advertise-client-urls-missing"])
    #expect(fixture.assessment.status(of: .etcdQuorum) == status)
  }
}
