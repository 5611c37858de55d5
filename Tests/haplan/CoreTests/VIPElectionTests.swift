import CommandTestSupport
import TestSupport
import Testing

/// Whether the VIP leaves a machine whose proxy has died. The outcomes are those of keepalived 2.2.7.
@Suite struct VIPElectionTests {
  struct Setup: Sendable, CustomTestStringConvertible {
    let priorities: [Int]
    /// Each check's command and weight.
    let checks: KeyValuePairs<String, Int>
    var option = ""
    var script = ""

    var testDescription: String { "\(priorities) \(checks) \(option) \(script)" }

    func check() throws -> (status: Int32, text: String) {
      var files = [
        "cluster.yaml": """
        name: shop
        controlPlane:
          endpoint: 10.0.0.10:8443
          nodes: [{name: m1, address: 10.0.0.1}, {name: m2, address: 10.0.0.2}, {name: m3, address: 10.0.0.3}]
        etcd: stacked
        loadBalancers: [{name: lb0, address: 10.0.0.20}, {name: lb1, address: 10.0.0.21}]
        requirements: {survive: [1 load-balancer]}

        """
      ]
      let blocks = checks.enumerated().map {
        "vrrp_script c\($0) {\n  script \"\($1.key)\"\n  weight \($1.value)\n}\n"
      }
      for (index, priority) in priorities.enumerated() {
        files["lb\(index)/check.sh"] = script.isEmpty ? nil : script
        files["lb\(index)/haproxy.cfg"] =
          "listen api\n  bind *:8443\n  mode tcp\n"
          + (1...3).map { "  server m\($0) 10.0.0.\($0):6443 check\n" }.joined()
        files["lb\(index)/keepalived.conf"] = """
          \(blocks.joined())vrrp_instance API {
            interface eth0
            virtual_router_id 51
            priority \(priority)
            \(option.replacing("PEER", with: "192.168.9.\(21 - index)"))
            virtual_ipaddress {
              10.0.0.10
            }
            track_script {
              \(checks.indices.map { "c\($0)" }.joined(separator: "\n"))
            }
          }

          """
      }
      let result = try TemporaryDirectory(files: files).haplan("check .")
      return (
        result.status, result.stdout.split(whereSeparator: \.isWhitespace).joined(separator: " ")
      )
    }
  }

  private static let (proxy, port, drain) = (
    "pidof haproxy", "nc -z localhost 8443", "test ! -e /etc/drain"
  )
  private static let file = "/etc/keepalived/check.sh"

  @Test(arguments: [
    Setup(priorities: [150, 100], checks: [proxy: 0, drain: -2]),
    Setup(priorities: [115, 100], checks: [proxy: -10, port: -10]),
    Setup(priorities: [100, 100], checks: [proxy: 2]),
    Setup(priorities: [255, 100], checks: [proxy: 0]),
    Setup(
      priorities: [150, 100], checks: [file: 2], option: "nopreempt",
      script: "pidof haproxy || killall keepalived\n"),
    Setup(priorities: [110, 100], checks: [file: -20]),
    Setup(priorities: [110, 100], checks: [file: 0, proxy: -20], script: "/opt/probe\n"),
    Setup(priorities: [110, 100], checks: [proxy: 0], option: "unicast_peer {\nPEER\n}"),
  ])
  func `the VIP moves`(setup: Setup) throws {
    let result = try setup.check()
    #expect(
      result.status == 0
        && result.text.contains("shop: survives the loss of any 1 machine passed:"),
      "\(result.text)")
  }

  @Test(arguments: [
    (Setup(priorities: [110, 100], checks: [proxy: -10]), "weight-ineffective"),
    (Setup(priorities: [150, 100], checks: [proxy: -10, drain: 0]), "weight-ineffective"),
    (Setup(priorities: [110, 100], checks: [proxy: -2, drain: -60]), "weight-ineffective"),
    (
      Setup(priorities: [100, 100], checks: [proxy: -20], option: "nopreempt"), "weight-ineffective"
    ),
    (
      Setup(priorities: [110, 100], checks: [file: 0], script: "pidof haproxy || logger down\n"),
      "script-missing"
    ),
    (Setup(priorities: [110, 100], checks: [drain: 0]), "script-missing"),
  ])
  func `the VIP stays, for the rule and for the requirement alike`(setup: Setup, rule: String)
    throws
  {
    let text = try setup.check().text
    #expect(
      text.contains("error[keepalived-\(rule)]") && text.contains("error[requirement-unmet]"),
      "\(text)")
  }

  @Test func `a script that cannot be classified proves no requirement`() throws {
    let text = try Setup(priorities: [110, 100], checks: [Self.file: 0], script: "/opt/probe\n")
      .check().text
    #expect(
      text.contains("1 requirement not proven") && !text.contains("error[keepalived"), "\(text)")
  }
}
