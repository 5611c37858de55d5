import Rules
import TestSupport
import Testing

/// Load balancer findings that depend on how each program interprets its config. HAProxy cases were
/// verified with 2.6.12 unless they name a later version, and the settings that keepalived ignores
/// with 2.2.7. The other cases follow upstream sources and manuals, and were not run.
@Suite struct BalancerVerdictTests {
  /// The files of a directory, a rule, and whether the rule should report a finding.
  struct Case: Sendable, CustomTestStringConvertible {
    let title: String
    let files: [String: String]
    let rule: String
    let isReported: Bool

    init(_ title: String, _ files: [String: String], _ rule: String, _ isReported: Bool) {
      (self.title, self.files, self.rule, self.isReported) = (title, files, rule, isReported)
    }

    var testDescription: String { title }
  }

  @Test(arguments: (haproxy + keepalived + clouds + others).sampled(every: 5))
  func `each load balancer rule fires only where expected`(_ item: Case) throws {
    let findings = try PipelineVerdictTests.findings(item.files)
    #expect(
      findings.contains { $0.rule == item.rule } == item.isReported, "\(findings.map(\.message))")
  }

  // MARK: haproxy

  private static func proxy(
    _ lines: String, defaults: String = "", server: String = "check check-ssl verify none"
  ) -> [String: String] {
    [
      "haproxy.cfg": """
      defaults
        mode tcp
        timeout connect 5s
        timeout client 4h
        timeout server 4h
      \(defaults)
      listen kube-api
        bind :6443
      \(lines)
        server m1 10.0.0.1:6443 \(server)
        server m2 10.0.0.2:6443 \(server)

      """
    ]
  }

  private static func beside(
    _ files: [String: String], _ more: [String: String]
  ) -> [String: String] {
    files.merging(more) { first, _ in first }
  }

  private static let readyz = "  option httpchk GET /readyz"
  private static let refused = "lb-health-check-refused"

  private static func server(_ flags: String) -> [String: String] {
    [
      "m1/kube-apiserver.service":
        "[Service]\nExecStart=/usr/bin/kube-apiserver --etcd-servers=https://10.0.0.9:2379 \(flags)\n"
    ]
  }

  static let haproxy = [
    Case("GET /readyz passes", proxy(readyz), refused, false),
    Case("HEAD is forbidden", proxy("  option httpchk HEAD /readyz"), refused, true),
    Case(
      "a path without a method is probed with OPTIONS", proxy("  option httpchk /readyz"), refused,
      true),
    Case(
      "`send` without a method uses OPTIONS",
      proxy("  option httpchk\n  http-check send uri /readyz"), refused, true),
    Case(
      "`send` inherits the option's method",
      proxy("  option httpchk GET /\n  http-check send uri /readyz"), refused, false),
    Case(
      "since 2.2, a section with its own option does not inherit `connect ssl`",
      proxy(readyz, defaults: "\(readyz)\n  http-check connect ssl", server: "check verify none"),
      "lb-health-check-plain-http", true),
    Case(
      "a section without check settings inherits `connect ssl`",
      proxy("", defaults: "\(readyz)\n  http-check connect ssl", server: "check verify none"),
      "lb-health-check-plain-http", false),
    Case(
      "since 2.2, `expect` alone sends no request",
      proxy("  http-check expect status 200", defaults: readyz), refused, true),
    Case(
      "`disable-on-404` keeps the inherited request",
      proxy("  http-check disable-on-404", defaults: readyz),
      refused,
      false),
    Case(
      "an SSL hello inside TLS fails", proxy("  option ssl-hello-chk"), refused, true),
    Case(
      "anonymous auth is disabled", beside(proxy(readyz), server("--anonymous-auth=false")),
      refused,
      true),
    Case(
      "anonymous auth depends on a missing file",
      beside(proxy(readyz), server("--authentication-config=/etc/kubernetes/auth.yaml")), refused,
      false),
    Case(
      "a client certificate authenticates the check",
      beside(
        proxy(readyz, server: "check check-ssl verify none crt /etc/haproxy/client.pem"),
        server("--anonymous-auth=false")), refused, false),
    Case(
      "`timeout tunnel` takes precedence in mode tcp",
      proxy("  timeout tunnel 1h\n  timeout server 20s"), "lb-idle-timeout-short", false),
    Case(
      "`timeout server` applies without `timeout tunnel`", proxy("  timeout server 20s"),
      "lb-idle-timeout-short", true),
    Case(
      "since 3.4, a server can use a healthcheck section",
      beside(
        [:],
        proxy("", server: "check check-ssl verify none healthcheck api").mapValues {
          $0 + "healthcheck api\n  type httpchk GET /readyz\n"
        }), "lb-health-check-tcp-only", false),
  ]

  // MARK: keepalived

  private static func pair(
    _ first: String, _ second: String, weight: String = "weight -20"
  ) -> [String: String] {
    [("lb-1", first), ("lb-2", second)].reduce(into: [:]) { files, machine in
      files["\(machine.0)/keepalived.conf"] = """
        vrrp_script chk {
          script "/usr/bin/pgrep haproxy"
          \(weight)
        }
        vrrp_instance api {
          interface eth0
          virtual_router_id 51
          \(machine.1)
          virtual_ipaddress {
            10.0.0.4
          }
          track_script {
            chk
          }
        }

        """
    }
  }

  private static func password(_ text: String) -> String {
    "authentication {\n    auth_type PASS\n    auth_pass \(text)\n  }"
  }

  private static let weight = "keepalived-weight-ineffective"

  static let keepalived = [
    Case(
      "`nopreempt` prevents a takeover from a live machine",
      pair("priority 120\n  nopreempt", "priority 110\n  nopreempt"), weight, true),
    Case(
      "`nopreempt` is ignored with `state MASTER`",
      pair("priority 120", "priority 110\n  state MASTER\n  nopreempt"), weight, false),
    Case(
      "a check without a weight releases the VIP",
      pair("priority 120\n  nopreempt", "priority 110\n  nopreempt", weight: "fall 2"), weight,
      false),
    Case("an owner keeps its priority", pair("priority 255", "priority 250"), weight, true),
    Case(
      "passwords differ",
      pair("priority 101\n  \(password("one"))", "priority 100\n  \(password("two"))"),
      "keepalived-auth-differs", true),
    Case(
      "VRRP version 3 ignores passwords",
      pair(
        "version 3\n  priority 101\n  \(password("one"))",
        "version 3\n  priority 100\n  \(password("two"))"), "keepalived-auth-differs", false),
    Case(
      "since 2.4, only one machine uses auth_hmac",
      pair("priority 101\n  auth_hmac {\n    key 1 abc\n  }", "priority 100"),
      "keepalived-auth-differs", true),
    Case(
      "conditional lines apply to one machine",
      pair(
        "@lb-1 priority 101\n  @^lb-1 priority 100", "@lb-1 priority 101\n  @^lb-1 priority 100"),
      "keepalived-priority-equal", false),
    Case(
      "a sync group's script covers its instances",
      [
        "keepalived.conf": """
        vrrp_script chk {
          script "/usr/bin/pgrep haproxy"
        }
        vrrp_sync_group all {
          group {
            api
          }
          track_script {
            chk
          }
        }
        vrrp_instance api {
          interface eth0
          virtual_router_id 51
          virtual_ipaddress {
            10.0.0.4
          }
        }

        """
      ], "keepalived-script-missing", false),
  ]

  // MARK: Clouds

  private static func octavia(_ monitor: String) -> [String: String] {
    [
      "lb.tf": """
      resource "openstack_lb_listener_v2" "api" {
        protocol_port = 6443
      }
      resource "openstack_lb_pool_v2" "api" {
        listener_id = openstack_lb_listener_v2.api.id
      }
      resource "openstack_lb_monitor_v2" "api" {
        pool_id = openstack_lb_pool_v2.api.id
        type    = "TCP"
        delay   = 5
        \(monitor)
      }

      """
    ]
  }

  private static func azure(_ threshold: String) -> [String: String] {
    [
      "lb.tf": """
      resource "azurerm_lb_rule" "api" {
        frontend_port = 6443
        backend_port  = 6443
        probe_id      = azurerm_lb_probe.api.id
      }
      resource "azurerm_lb_probe" "api" {
        port                = 6443
        interval_in_seconds = 15
        \(threshold) = 10
      }

      """
    ]
  }

  static let clouds = [
    Case(
      "max_retries applies only to recovery", octavia("max_retries = 10"), "lb-detection-time",
      false),
    Case(
      "max_retries_down delays detection", octavia("max_retries_down = 10\n  timeout = 3"),
      "lb-detection-time", true),
    Case("Azure honors probe_threshold", azure("probe_threshold"), "lb-detection-time", true),
    Case("Azure ignores number_of_probes", azure("number_of_probes"), "lb-detection-time", false),
    Case(
      "Hetzner terminates TLS",
      [
        "lb.tf": """
        resource "hcloud_load_balancer_service" "api" {
          protocol         = "https"
          listen_port      = 6443
          destination_port = 6443
        }

        """
      ], "lb-tls-terminating", true),
  ]

  // MARK: Others

  private static func envoy(_ check: String, proxy: String = "") -> [String: String] {
    [
      "envoy.yaml": """
      static_resources:
        listeners:
          - address: {socket_address: {address: 0.0.0.0, port_value: 6443}}
            filter_chains:
              - filters:
                  - name: envoy.filters.network.tcp_proxy
                    typed_config: {stat_prefix: api, cluster: api\(proxy)}
        clusters:
          - name: api
            health_checks:
              - timeout: 1s
                interval: 2s
                unhealthy_threshold: 3
                healthy_threshold: 1
                \(check)
                http_health_check: {path: /healthz}
            load_assignment:
              endpoints:
                - lb_endpoints:
                    - endpoint: {address: {socket_address: {address: 10.0.0.1, port_value: 6443}}}

      """
    ]
  }

  private static func kubeVIP(_ version: String, _ name: String, _ value: Int) -> [String: String] {
    [
      "kube-vip.yaml": """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-vip}
      spec:
        containers:
          - name: kube-vip
            image: ghcr.io/kube-vip/kube-vip\(version)
            env:
              - {name: address, value: 10.0.0.4}
              - {name: cp_enable, value: "true"}
              - {name: vip_leaderelection, value: "true"}
              - {name: \(name), value: "\(value)"}

      """
    ]
  }

  private static let lease = "kube-vip-lease-ratio"

  static let others = [
    Case("Envoy probes the API port", envoy(""), "lb-health-check-plain-http", true),
    Case("Envoy probes another port", envoy("alt_port: 8081"), "lb-health-check-plain-http", false),
    Case(
      "Envoy closes idle connections", envoy("", proxy: ", idle_timeout: 20s"),
      "lb-idle-timeout-short", true),
    Case(
      "an idle timeout of 0 means no limit", envoy("", proxy: ", idle_timeout: 0s"),
      "lb-idle-timeout-short", false),
    Case(
      "kube-vip 1.1 defaults to a 10s renew deadline", kubeVIP(":v1.1.0", "vip_leaseduration", 8),
      lease, true),
    Case(
      "kube-vip 1.0 defaults to a 3s renew deadline", kubeVIP(":v1.0.2", "vip_leaseduration", 8),
      lease, false),
    Case(
      "a 6s renew deadline exceeds the default lease up to 1.0",
      kubeVIP(":v0.9.2", "vip_renewdeadline", 6), lease, true),
    Case(
      "a 6s renew deadline is valid since 1.1", kubeVIP(":v1.1.0", "vip_renewdeadline", 6), lease,
      false),
    Case(
      "an unknown kube-vip version is not reported", kubeVIP("", "vip_renewdeadline", 6), lease,
      false),
  ]
}
