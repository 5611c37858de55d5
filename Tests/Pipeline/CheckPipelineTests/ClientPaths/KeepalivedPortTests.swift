import CheckPipeline
import Reports
import Rules
import Testing

/// A keepalived script is reported if nothing in the input listens on the port that it probes.
@Suite struct KeepalivedPortTests {
  private static let haproxy = """
    global
      stats socket /run/haproxy.sock
      stats socket ipv4@127.0.0.1:9999
    defaults
      mode tcp
    listen stats
      bind :8404
    listen api
      bind :7443
      server cp1 10.0.0.1:6443 check
      server cp2 10.0.0.2:6443 check

    """
  private static let nginx = """
    http { server { listen 127.0.0.1:8404; } }
    stream {
      upstream api { server 10.0.0.1:6443; server 10.0.0.2:6443; }
      server { listen 7443; proxy_pass api; }
    }

    """

  /// Returns the help of each finding on a script's port.
  private static func help(
    _ command: String, beside files: [(path: String, text: String)] = [("haproxy.cfg", haproxy)],
    setting: String = "", otherInstance: String = "", rule: String = "lb-health-check-refused"
  ) throws -> [String?] {
    let keepalived = """
      vrrp_script proxy {
        script "\(command)"
      }
      vrrp_instance api {
        interface eth0
        virtual_router_id 20
        \(setting)
        virtual_ipaddress {
          10.0.0.9
        }
        track_script {
          proxy
        }
      }
      \(otherInstance)

      """
    let all = (files + [("keepalived.conf", keepalived)]).map { ("lb1/\($0.path)", $0.text) }
    let findings = try CheckedDirectory.check(all).report.findings
    return findings.filter { $0.rule == rule && $0.severity > .note }.map(
      \.help)
  }

  @Test(arguments: [
    "/usr/bin/curl -sfk https://127.0.0.1:PORT/healthz", "wget -qO- localhost:PORT",
    "nc -z -w 2 127.0.0.1 PORT", "/bin/bash -c '</dev/tcp/127.0.0.1/PORT'",
    "/etc/keepalived/check_port.sh PORT",
  ])
  func `only a port without a listener is reported`(_ command: String) throws {
    #expect(
      try Self.help(command.replacing("PORT", with: "8443")) == ["make proxy probe port 7443"])
    #expect(try Self.help(command.replacing("PORT", with: "7443")).isEmpty)
  }

  @Test(arguments: ["8404", "9999", "10248", "$PORT"])
  func `statistics, a component's port and an unknown port are not reported`(_ port: String) throws
  {
    #expect(try Self.help("curl -f http://localhost:\(port)/").isEmpty)
  }

  @Test(arguments: [("nc -z localhost 6443", 1), ("nc -z localhost 6443 && pidof haproxy", 0)])
  func `a TCP probe of only the API server's port bypasses the proxy`(
    _ command: String, _ count: Int
  ) throws {
    #expect(try Self.help(command, rule: "keepalived-script-missing").count == count)
    #expect(try Self.help(command).isEmpty)
  }

  /// The backends are 10.0.0.1 and 10.0.0.2.
  @Test(arguments: [("10.0.0.5", true), ("10.0.0.1", false), ("172.16.0.1", false)])
  func `no API server listens on a dedicated load balancer`(_ own: String, _ isDedicated: Bool)
    throws
  {
    let command = "curl -sfk https://localhost:6443/healthz"
    let setting = "unicast_src_ip \(own)"
    #expect(try Self.help(command, setting: setting).count == (isDedicated ? 1 : 0))
    #expect(
      try Self.help(command, setting: setting, rule: "keepalived-script-missing").count
        == (isDedicated ? 0 : 1))
  }

  @Test func `every listener of nginx counts`() throws {
    let files = [("nginx.conf", Self.nginx)]
    #expect(try Self.help("curl -f http://localhost:8404/", beside: files).isEmpty)
    #expect(try Self.help("curl -f http://localhost:8405/", beside: files).count == 1)
  }

  @Test(arguments: [(8443, 1), (7443, 0)])
  func `a script beside the config is read with its variables`(_ port: Int, _ count: Int) throws {
    let script = "#!/bin/sh\nPORT=\(port)\ncurl -sfk https://localhost:${PORT}/ || exit 1\n"
    let files = [("haproxy.cfg", Self.haproxy), ("check.sh", script)]
    #expect(try Self.help("/etc/keepalived/check.sh", beside: files).count == count)
  }

  @Test func `nothing is reported if the proxy's ports are unknown`() throws {
    let command = "curl -f http://localhost:8443/"
    let range = Self.haproxy.replacing(":8404", with: ":8400-8500")
    #expect(try Self.help(command, beside: []).isEmpty)
    #expect(try Self.help(command, beside: [("haproxy.cfg", range)]).isEmpty)
  }

  @Test func `the script of another VIP is not checked`() throws {
    let ingress = """
      vrrp_script ingress {
        script "curl -f http://localhost:10254/healthz"
      }
      vrrp_instance ingress {
        virtual_ipaddress {
          10.0.0.80
        }
        track_script {
          ingress
        }
      }
      """
    #expect(try Self.help("killall -0 haproxy", otherInstance: ingress).isEmpty)
  }
}
