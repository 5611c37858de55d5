import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Load balancer fixes that would break a working config are not offered. After such a fix, HAProxy
/// would mark every server down, warn, or exit.
@Suite struct LoadBalancerFixTests {
  static let head = """
    defaults
      mode tcp
      timeout connect 5s
      timeout client 1h
      timeout server 1h

    """
  static let check = "  server m1 10.0.0.1:6443 check check-ssl verify none\n"
  static let api = "listen k8s-api\n  bind :6443\n"
  static let web = "listen web\n  bind :80\n  server w1 10.0.0.11:80 check\n"

  static let kept: [(rule: String, text: String)] = [
    (
      "lb-health-check-wrong-path",
      head + api + "  option httpchk GET /\n  http-check expect status 403\n" + check
    ),
    (
      "lb-health-check-wrong-path",
      head + api + "  option httpchk GET /version\n  http-check expect string gitVersion\n" + check
    ),
    ("lb-health-check-wrong-path", head + "  option httpchk GET /healthz\n" + api + check + web),
    (
      "lb-idle-timeout-short",
      head.replacingOccurrences(of: "client 1h", with: "client 20s") + api
        + "  option httpchk GET /readyz\n" + check + web
    ),
    (
      "lb-detection-time",
      head + "  default-server inter 1m\n" + api + "  option httpchk GET /readyz\n" + check + web
    ),
    (
      "lb-tls-terminating",
      head.replacingOccurrences(of: "mode tcp", with: "mode http") + api
        + "  option httpchk GET /readyz\n" + check + web
    ),
    (
      "lb-tls-terminating",
      head + "frontend k8s\n  mode http\n  bind :6443 ssl crt /tmp/x.pem\n  default_backend api\n"
        + "backend api\n  mode http\n  option httpchk GET /readyz\n" + check
    ),
  ]

  @Test(arguments: kept)
  func `a finding whose fix would break the config is reported but not fixed`(
    _ rule: String, _ text: String
  ) throws {
    let directory = try TemporaryDirectory()
    try directory.write("haproxy.cfg", text)
    let report = try Haplan.run(
      ["check", "-o", "json", "--profile", "prod", "--fix", "--unsafe-fixes", "haproxy.cfg"],
      cwd: directory.url)
    #expect(try report.findings().map { $0["rule"] as? String } == [rule])
    #expect(try directory.read("haproxy.cfg") == text)
  }

  /// Sections that do not use the inherited line, or that have no known servers, do not block the
  /// fix.
  @Test func `a line in defaults is fixed if only the API section uses it`() throws {
    let directory = try TemporaryDirectory()
    let stats = "listen stats\n  mode http\n  bind :9000\n  stats enable\n"
    let text = Self.head + "  option httpchk GET /healthz\n" + Self.api + Self.check + stats
    try directory.write("haproxy.cfg", text)
    let result = try Haplan.run(
      ["check", "--profile", "prod", "--fix", "--unsafe-fixes", "haproxy.cfg"], cwd: directory.url)
    #expect(result.status == 0)
    #expect(
      try directory.read("haproxy.cfg")
        == text.replacingOccurrences(of: "/healthz", with: "/readyz"))
  }

  @Test func `control-plane nodes are not added to a load balancer that lists none of them`() throws
  {
    let directory = try TemporaryDirectory()
    let text =
      Self.head + Self.api + "  option httpchk GET /readyz\n"
      + Self.check
      .replacingOccurrences(of: "10.0.0.1", with: "10.9.0.1")
    try directory.write("lb-1/haproxy.cfg", text)
    try directory.write(
      "cluster.yaml",
      Specs.spec(
        named: "prod", "controlPlane:", "  nodes:", "    - {name: n1, address: 10.0.0.1}",
        "    - {name: n2, address: 10.0.0.2}", "    - {name: n3, address: 10.0.0.3}",
        "etcd: stacked"))
    let report = try Haplan.run(
      ["check", "-o", "json", "--fix", "--unsafe-fixes", "."], cwd: directory.url)
    let rules = Set(try report.findings().compactMap { $0["rule"] as? String })
    #expect(rules.contains("lb-backend-missing"))
    #expect(try directory.read("lb-1/haproxy.cfg") == text)
  }
}
