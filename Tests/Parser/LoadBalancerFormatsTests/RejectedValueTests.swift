import ClusterModel
import FormatSupport
import FormatTestSupport
import Syntax
import TestSupport
import Testing

/// Tests values and misplaced directives that a load balancer rejects or misinterprets. Each case
/// is confirmed with the real program.
@Suite struct RejectedValueTests {
  struct Mistake: Sendable, CustomTestStringConvertible {
    let sample: MisspelledKeywordTests.Sample
    let right: String
    let wrong: String
    var testDescription: String { "\(sample.peer.name): \(wrong)" }
    var text: String { sample.text.replacing(right, with: wrong, maxReplacements: 1) }
  }

  private static func mistakes(_ sample: Int, _ list: KeyValuePairs<String, String>) -> [Mistake] {
    list.map { Mistake(sample: MisspelledKeywordTests.samples[sample], right: $0, wrong: $1) }
  }

  static let refused =
    mistakes(
      0,
      [
        "balance roundrobin": "balance roundrobbin", "mode tcp": "mode TCP",
        "timeout connect 5s": "timeout connect 5 s", "timeout client 1h": "timeout client",
        "bind 127.0.0.1:16443": "bind 16443", "127.0.0.1:16443": "127.0.0.1:99999",
        "expect status 200": "expect 200", "http-check expect": "http-check expects",
        "status 200": "status OK", "inter 2s": "inter=2s", "inter 2s ": "inter 2 s ",
        "fall 3": "fall three", "rise 2": "rise 0", "server m2": "server m1",
        "option httpchk": "httpchk", "10.0.0.1:6443": "https://10.0.0.1:6443",
        "10.0.0.1:6443 check": "10.0.0.1 6443 check", "server m1 10.0.0.1": "server 10.0.0.1",
        "10.0.0.2": "10.0.0.256", "check-ssl verify none": "check-ssl",
        "verify none": "verify=none", "verify none ": "verify nonee ",
        "frontend api": "frontend api {", "frontend api\n": "frontend\n",
        "  server m1": "  server: m1",
        "check-ssl": "ssl-check", "global": "Global",
        "verify none backup": "verify none weight 300",
        "global\n": "\u{FEFF}global\n", "backend masters": "Backend masters",
        "default_backend masters": "default_backend master", "retries 3": "retry 3",
        "timeout connect 5s": "contimeout 5000", "frontend api\n": "frontend api :16444\n",
        "10.0.0.2:6443": "10.0.0.2", "option tcplog": "server m0 10.0.0.9:6443",
        "retries": "max_retries", "  daemon": "  mode tcp", "  mode tcp": "  mode tcp\n  daemon",
        "local0": "local0 notce", "16443": "16443 accept_proxy",
        "balance roundrobin": "stick on src",
        "option tcplog": "tcp-request connection reject if office",
        "rise 2": "rise 2 resolvers dns", "rise 2\n": "rise 2 on-marked-down shutdown\n",
        "http-check expect status 200": "http-check connect tls",
        "http-check expect": "http-check send meth GET url /readyz\n  http-check expect",
      ])
    + mistakes(
      1,
      [
        "server 10.0.0.1:6443": "server https://10.0.0.1:6443", "10.0.0.1:6443": "10.0.0.1",
        "10.0.0.2:6443": "10.0.0.2:99999", "max_fails=3": "max_fails=many",
        "max_fails=3 ": "max_fails 3 ", "fail_timeout=10s": "fail_timeout=10sec",
        "least_conn;": "least_conn", "127.0.0.1:16443;": "127.0.0.1:16443", "listen ": "listen: ",
        "16443;": "16443 tcp;", "proxy_pass api": "proxy_pass master",
        "pass api": "pass https://api",
        "pass api;": "pass api:6443;", "proxy_connect_timeout 2s": "proxy_connect_timeout 2 s",
        "proxy_timeout 1h;": "proxy_timeout 1h; server_name x;",
        "proxy_timeout 1h": "proxy_timeout",
        "proxy_pass api;": "", "upstream api": "upstream", "stream {": "http {",
        "events": "\u{FEFF}events", "stream {": "streams {", "events {}": "events {",
        "listen 127.0.0.1:16443;": "", "least_conn;": "balance leastconn;",
        "proxy_timeout 1h;": "proxy_timeout 1h; proxy_timeout 2h;",
        "pass api;": "pass api; proxy_buffering off;",
        "max_fails=3": "max_connections=3", "events {}": "events { worker_connection 9; }",
        "16443;": "16443 http2;", "pass api;": "pass api; proxy_next_upstream error timeout;",
        "pass api;": "pass api; access_log /dev/null main;",
      ])
    + mistakes(
      2,
      [
        "virtual_router_id 51": "virtual_router_id 511", "priority 100": "priority high",
        "advert_int 1": "advert_int 1s", "state BACKUP": "state backup", "type PASS": "type MD5",
        "10.0.0.100": "10.0.0.256", "100\n  }": "100/33\n  }", "  virtual_router_id 51\n": "",
        "    api\n": "    haproxy\n", "interval 2": "interval two", "weight -20": "weight -300",
        "script api": "script", "script \"/bin/true\"": "", "auth_pass": "auth_pas",
        "global_defs": "\u{FEFF}global_defs", "vrrp_instance API": "vrrp_instances API",
        "virtual_ipaddress": "virtual_ip", "virtual_router_id": "router_id",
        "advert_int 1": "garp_master_delay 1s", "track_script": "track_process",
      ])

  @Test(arguments: refused.sampled(every: 5)) func `a config that the program rejects is reported`(
    _ mistake: Mistake
  )
    throws
  {
    try #require(mistake.text != mistake.sample.text)
    let result = Rendering(mistake.text, path: mistake.sample.path).result
    // A later release may accept a word or a value that is not on haplan's lists.
    let isUnfamiliar = result.parts.flatMap(\.stated.marks).contains {
      if case .unfamiliar = $0.kind { true } else { false }
    }
    #expect(!result.problems.isEmpty || isUnfamiliar)
  }

  @Test(
    .slow, .requires("haproxy, nginx and keepalived", ConfigValidator.hasLoadBalancers),
    arguments: refused)
  func `the real program rejects the same mistakes`(_ mistake: Mistake) throws {
    let peer = mistake.sample.peer
    let answer = try peer.validate(mistake.text)
    // keepalived logs and skips lines that it does not understand.
    #expect(!answer.accepts || peer.name == "keepalived" && !answer.output.isEmpty)
  }

  static let taken =
    mistakes(
      0,
      [
        "balance roundrobin": "balance", "bind 127.0.0.1:16443": "bind :16443",
        "mode tcp": "mode tcp # plain", "10.0.0.1:6443 check": "ipv4@10.0.0.1:6443 check",
        "balance roundrobin": "balance random(2)", "status 200": "status 200,204-206",
        "expect status": "expect ! status", "verify none backup": "verify none backup disabled",
        "10.0.0.1:6443 check": "10.0.0.1 check port 6443",
        "verify none backup": "verify none send-proxy-v2",
        "balance roundrobin": "external-check command /bin/true",
        "balance roundrobin": "acl office src 10.0.0.0/8\n  use-server m1 if office !LOCALHOST",
      ])
    + mistakes(
      1,
      [
        "listen 127.0.0.1:16443": "listen 16443", "max_fails=3": "max_fails=3 backup",
        "least_conn;": "hash $remote_addr consistent;", "least_conn;": "random two least_conn;",
        "proxy_pass api": "proxy_pass 10.0.0.1:6443",
        "pass api;": "pass api; proxy_next_upstream on;",
        "stream {": "stream { log_format main '$remote_addr'; access_log /dev/null main;",
      ])
    + mistakes(
      2,
      [
        "10.0.0.100": "10.0.0.100/24 dev eth0", "advert_int 1": "advert_int 2",
        "state BACKUP": "state BACKUP\n  nopreempt",
      ])

  @Test(arguments: taken) func `a config that the program accepts is not reported`(_ form: Mistake)
    throws
  {
    let result = Rendering(form.text, path: form.sample.path).result
    #expect(result.problems.isEmpty, "\(result.problems.map(\.message))")
  }

  @Test(
    .slow, .requires("haproxy, nginx and keepalived", ConfigValidator.hasLoadBalancers),
    arguments: taken)
  func `the real program accepts the same variations`(_ form: Mistake) throws {
    #expect(try form.sample.peer.validate(form.text).accepts)
  }
}
