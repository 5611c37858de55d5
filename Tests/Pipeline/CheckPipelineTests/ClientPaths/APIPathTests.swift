import ClusterModel
import FaultTolerance
import Rules
import Testing

/// The path from clients to the API servers. The routing conditions were confirmed with HAProxy 2.6.
@Suite struct APIPathTests {
  private static let inspect =
    "tcp-request inspect-delay 5s\n  tcp-request content accept if { req.ssl_hello_type 1 }\n  "

  private static func haproxy(
    route: String = "default_backend api", options: String = "", third: String = "check",
    spec: String = AddressFixture.spec()
  ) throws -> AddressFixture {
    let config = """
      defaults
        mode tcp
        timeout connect 5s
        timeout client 4h
        timeout server 4h
      frontend front
        bind *:6443
        acl by_host hdr_beg(host) api.
        acl inside src 10.0.0.0/8
        \(route)
      backend api
        option httpchk GET /readyz
        default-server check-ssl verify none inter 1s \(options)
        server m1 10.0.0.1:6443 check
        server m2 10.0.0.2:6443 check
        server m3 10.0.0.3:6443 \(third)

      """
    return try AddressFixture(["cluster.yaml": spec, "haproxy.cfg": config])
  }

  @Test(arguments: [
    "use_backend api if by_host", "use_backend api if inside by_host",
    "use_backend api if { path_beg /api } || by_host",
    inspect + "use_backend api if { ssl_fc_sni a }",
  ])
  func `a route that never matches takes the API down`(route: String) throws {
    let fixture = try Self.haproxy(route: route)
    #expect(fixture.rules == ["lb-route-never-matches"])
    #expect(fixture.assessment.status(of: .apiWrite) == .down)
  }

  @Test(arguments: [
    "use_backend api if !by_host", "use_backend api if ! by_host", "use_backend api unless by_host",
    "use_backend api if by_host or inside", "use_backend api if by_host\n  default_backend api",
    "use_backend api if by_host\n  use_backend api if inside",
    "acl by_host src 10.1.0.0/16\n  use_backend api if by_host",
  ])
  func `a route that can match is not reported`(route: String) throws {
    let fixture = try Self.haproxy(route: route)
    #expect(fixture.rules == [] && fixture.machinesTolerated == 1)
  }

  @Test func `a route by server name is reported only if the endpoint is an IP address`() throws {
    let route = Self.inspect + "use_backend api if { req.ssl_sni -i api.lan }"
    #expect(try Self.haproxy(route: route).rules == ["lb-route-never-matches"])
    let spec = AddressFixture.spec(endpoint: "api.lan:6443")
    let named = try Self.haproxy(route: route, spec: spec)
    #expect(named.rules == [] && named.machinesTolerated == 1)
  }

  @Test func `an unchecked backend keeps getting requests after it fails`() throws {
    let assessment = try Self.haproxy(third: "").assessment
    for node in assessment.elements(of: .node) {
      let misrouted = assessment.misrouting(of: .apiWrite, afterFailingAnyOf: [node])
      #expect(misrouted.map(\.server) == (node.name == "m3" ? ["m3"] : []))
      let writes = assessment.outcomes(afterFailing: [node]).first { $0.service == .apiWrite }
      #expect(writes?.status == .works)
      #expect(writes?.why.contains("some requests fail") == (node.name == "m3"))
    }
  }

  @Test func `connections that are left open delay clients and takeovers`() throws {
    let spec = AddressFixture.spec("  scheduler: {connectsTo: endpoint}")
    let open = try Self.haproxy(spec: spec)
    #expect(open.assessment.timing(.clientReconnect).latestSeconds == 45)
    // A takeover of 61 s was measured with these defaults.
    #expect(open.assessment.timing(.takeoverAfterHang).latestSeconds?.rounded() == 69)
    #expect(open.findings.map(\.rule).contains("lb-connections-not-closed"))
    let closed = try Self.haproxy(options: "on-marked-down shutdown-sessions", spec: spec)
    #expect(closed.assessment.timing(.clientReconnect).latestSeconds == 6)
    #expect(closed.assessment.timing(.takeoverAfterHang) == .unknown)
    #expect(!closed.findings.map(\.rule).contains("lb-connections-not-closed"))
  }

  private static func kubeVIP(_ version: String, env: String? = nil) -> String {
    """
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-vip}
    spec:
      hostAliases: [{hostnames: [kubernetes], ip: 127.0.0.1}]
      containers:
        - name: kube-vip
          image: ghcr.io/kube-vip/kube-vip:\(version)
          volumeMounts: [{name: config, mountPath: /etc/kubernetes/admin.conf}]
          env:
            - {name: address, value: 10.0.0.9}
            - {name: cp_enable, value: "true"}
            - {name: vip_leaderelection, value: "true"}
            - {name: kubernetes_addr, value: "\(env ?? "")"}
      volumes: [{name: config, hostPath: {path: /etc/kubernetes/admin.conf}}]

    """
  }

  @Test(arguments: [
    ("v1.2.2", nil, 0), ("v1.2.3", nil, 1), ("v1.2.1", nil, 1), ("v1.2.2", "kubernetes:6443", 1),
    ("v0.9.2", "https://10.0.0.9:6443", 0),
  ])
  func `a lease that is reached through the VIP cannot move`(
    version: String, env: String?, tolerated: Int
  ) throws {
    var files = ["cluster.yaml": AddressFixture.spec()]
    for number in 1...3 { files["m\(number)/kube-vip.yaml"] = Self.kubeVIP(version, env: env) }
    let fixture = try AddressFixture(files)
    #expect(fixture.machinesTolerated == tolerated)
    #expect(fixture.rules == (tolerated == 0 ? ["kube-vip-lease-through-vip"] : []))
    let advice = fixture.assessment.improvement?.best?.changes.map(\.action)
    #expect(advice == (tolerated == 0 ? ["lease-locally"] : nil))
  }

  @Test func `one faulty kube-vip leaves the others to take over`() throws {
    var files = ["cluster.yaml": AddressFixture.spec()]
    for number in 1...3 {
      files["m\(number)/kube-vip.yaml"] = Self.kubeVIP(number == 1 ? "v1.2.2" : "v1.2.3")
    }
    #expect(try AddressFixture(files).machinesTolerated == 1)
  }
}
