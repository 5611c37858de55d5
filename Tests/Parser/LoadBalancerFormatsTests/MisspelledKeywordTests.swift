import FormatSupport
import FormatTestSupport
import Syntax
import TestSupport
import Testing

/// Tests load balancer keywords with a missing letter or two transposed letters.
@Suite struct MisspelledKeywordTests {
  struct Sample: Sendable, CustomTestStringConvertible {
    let peer: ConfigValidator
    let path: String
    let text: String
    /// Misspelled keywords and their correct spellings.
    let typical: [(wrong: String, right: String)]
    var testDescription: String { peer.name }
  }

  static let samples = [
    Sample(
      peer: .haproxy, path: "haproxy.cfg",
      text: """
        global
          daemon
          maxconn 2000
          log 127.0.0.1 local0
        defaults
          mode tcp
          option redispatch
          retries 3
          timeout connect 5s
          timeout client 1h
          timeout server 1h
        frontend api
          bind 127.0.0.1:16443
          option tcplog
          default_backend masters
        backend masters
          balance roundrobin
          option httpchk GET /readyz
          http-check expect status 200
          default-server inter 2s fall 3 rise 2
          server m1 10.0.0.1:6443 check check-ssl verify none
          server m2 10.0.0.2:6443 check check-ssl verify none backup

        """,
      typical: [
        ("deamon", "daemon"), ("timout client", "timeout client"),
        ("timeout cleint", "timeout client"),
        ("defualt_backend", "default_backend"), ("option htpchk", "option httpchk"),
        ("6443 chek", "6443 check"), ("balanse", "balance"),
      ]),
    Sample(
      peer: .nginx, path: "nginx.conf",
      text: """
        events {}
        stream {
          upstream api {
            least_conn;
            server 10.0.0.1:6443 max_fails=3 fail_timeout=10s;
            server 10.0.0.2:6443 max_fails=3 fail_timeout=10s;
          }
          server {
            listen 127.0.0.1:16443;
            proxy_timeout 1h;
            proxy_connect_timeout 2s;
            proxy_pass api;
          }
        }

        """,
      typical: [
        ("proxy_pas ", "proxy_pass "), ("lisen", "listen"), ("max_fail=3", "max_fails=3"),
        ("fail_timout", "fail_timeout"), ("proxy_timout", "proxy_timeout"),
      ]),
    Sample(
      peer: .keepalived, path: "keepalived.conf",
      text: """
        global_defs {
          script_user root
          enable_script_security
        }
        vrrp_script api {
          script "/bin/true"
          interval 2
          weight -20
          fall 3
          rise 2
        }
        vrrp_instance API {
          state BACKUP
          interface eth0
          virtual_router_id 51
          priority 100
          advert_int 1
          authentication {
            auth_type PASS
            auth_pass secret
          }
          virtual_ipaddress {
            10.0.0.100
          }
          track_script {
            api
          }
        }

        """,
      typical: [
        ("wieght", "weight"), ("priorty", "priority"), ("virtual_ipadress", "virtual_ipaddress"),
        ("virtual_routr_id", "virtual_router_id"), ("intervall", "interval"),
      ]),
  ]

  private func problems(_ text: String, _ sample: Sample) -> [String] {
    Rendering(text, path: sample.path).result.problems.map(\.message)
      .filter { $0.hasSubstring("does not recognize") }
  }

  @Test(arguments: samples) func `common typos are reported with a suggestion`(_ sample: Sample) {
    #expect(problems(sample.text, sample).isEmpty)
    for (wrong, right) in sample.typical {
      let text = sample.text.replacing(right, with: wrong)
      #expect(text != sample.text)
      #expect(!problems(text, sample).isEmpty, "\(wrong)")
    }
  }

  /// Valid keywords from `haproxy -dKall` that resemble more common ones.
  @Test func `rare keywords are not reported as typos`() throws {
    let sample = try #require(Self.samples.first)
    for (line, others) in [
      ("  daemon\n", "maxsslconn 9,ssl-default-bind-curves X,ssl-default-server-ciphersuites X"),
      (
        "  balance roundrobin\n",
        "http-reuse safe,option ldap-check,option smtpchk,option spop-check"
      ),
    ] {
      for other in others.split(separator: ",") {
        let text = sample.text.replacing(line, with: line + "  \(other)\n")
        #expect(problems(text, sample).isEmpty, "\(other)")
      }
    }
  }

  /// Directives of nginx's stream module.
  @Test(.slow, .requires("nginx", ConfigValidator.nginx.isInstalled))
  func `rare directives are not reported as typos`() throws {
    let text = Self.samples[1].text.replacing(
      "proxy_timeout 1h;", with: "proxy_timeout 1h; preread_timeout 9s; proxy_protocol_timeout 9s;")
    #expect(try ConfigValidator.nginx.validate(text).accepts)
    #expect(problems(text, Self.samples[1]).isEmpty)
  }

  /// Removes a letter from each word in turn. The real program must reject every word that is
  /// reported as unknown.
  @Test(
    .slow, .requires("haproxy, nginx and keepalived", ConfigValidator.hasLoadBalancers),
    arguments: samples)
  func `the real program rejects every reported typo`(_ sample: Sample) throws {
    #expect(try sample.peer.validate(sample.text).accepts)
    let lines = sample.text.split(separator: "\n", omittingEmptySubsequences: false)
    for (index, line) in lines.enumerated() {
      for word in line.split(separator: " ") where word.count > 3 {
        var lines = lines.map(String.init)
        let middle = word.index(word.startIndex, offsetBy: word.count / 2)
        let wrong = word[..<middle] + word[word.index(after: middle)...]
        lines[index] = String(line).replacing(word, with: wrong)
        let text = lines.joined(separator: "\n")
        if problems(text, sample).isEmpty { continue }
        #expect(try !sample.peer.validate(text).accepts, "\(lines[index])")
      }
    }
  }
}
