import ClusterModel
import FormatRegistry
import FormatSupport
import FormatTestSupport
import Syntax
import TestSupport
import Testing

@Suite("Edits preserve the style of HAProxy configs, and HAProxy accepts the result")
struct HAProxyEditingTests {
  /// An edit to a fixture, with the affected line and the lines (if any) that replace it.
  struct Case: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let text: String
    let change: BalancerChange
    let before: String
    let after: String
  }

  static let added = BalancerChange.addBackends([.init(name: "m3", host: "10.240.0.12")])

  static let cases = [
    Case(
      testDescription: "a new server copies its siblings", text: HAProxyFixtures.kubeadm,
      change: added, before: "    server m2 10.240.0.11:6443 check verify none\n",
      after: "    server m2 10.240.0.11:6443 check verify none\n"
        + "    server m3 10.240.0.12:6443 check verify none\n"),
    Case(
      testDescription: "a new server continues the numbering and does not copy the backup",
      text: HAProxyFixtures.openshift,
      change: .addBackends([.init(name: "cp-2", host: "10.240.0.12")]),
      before: "  server master1 10.240.0.11:6443 check inter 1s\n",
      after: "  server master1 10.240.0.11:6443 check inter 1s\n"
        + "  server cp-2 10.240.0.12:6443 check inter 1s\n"),
    Case(
      testDescription: "several servers are numbered consecutively", text: HAProxyFixtures.plain,
      change: .addBackends([
        .init(name: "m3", host: "10.240.0.12"), .init(name: "last", host: "10.240.0.13"),
      ]), before: "  server cp2 10.240.0.11:6443\n",
      after: "  server cp2 10.240.0.11:6443\n  server cp3 10.240.0.12:6443\n"
        + "  server cp4 10.240.0.13:6443\n"),
    Case(
      testDescription: "options that name another machine are not copied",
      text: HAProxyFixtures.plain.replacing(" check\n", with: " track x/cp1\n")
        .replacing("0.11:6443\n", with: "0.11:6443 track x/cp2 weight 5\n")
        + "backend x\n  server cp1 10.240.0.10:80 check\n  server cp2 10.240.0.11:80 check\n",
      change: added, before: "  server cp2 10.240.0.11:6443 track x/cp2 weight 5\n",
      after: "  server cp2 10.240.0.11:6443 track x/cp2 weight 5\n"
        + "  server cp3 10.240.0.12:6443 check weight 5\n"),
    Case(
      testDescription: "the most common port is used",
      text: HAProxyFixtures.plain.replacing("11:6443\n", with: "11:8443\n"), change: added,
      before: "  server cp2 10.240.0.11:8443\n",
      after: "  server cp2 10.240.0.11:8443\n  server cp3 10.240.0.12:6443 check\n"),
    Case(
      testDescription: "no PROXY header precedes the client's TLS",
      text: HAProxyFixtures.plain.replacing(":6443", with: ":6443 send-proxy-v2")
        .replacing("bind :6443 send-proxy-v2", with: "bind :6443"), change: .passThroughTLS,
      before: """
          server cp1 10.240.0.10:6443 send-proxy-v2 check
          server cp2 10.240.0.11:6443 send-proxy-v2

        """,
      after: """
          server cp1 10.240.0.10:6443 check
          server cp2 10.240.0.11:6443

        """),
    Case(
      testDescription: "tabs, CRLF and IPv6; a server ID is not copied",
      text: HAProxyFixtures.odd, change: .addBackends([.init(name: "cp3", host: "fd00::3")]),
      before: "\tserver \"cp\"\\x32 ipv6@fd00::2:6443 check id 22\r\n",
      after: "\tserver \"cp\"\\x32 ipv6@fd00::2:6443 check id 22\r\n"
        + "\tserver cp3 ipv6@[fd00::3]:6443 check\r\n"),
    Case(
      testDescription: "a line is removed with its comment", text: HAProxyFixtures.odd,
      change: .removeBackend(0), before: "\tserver \"cp1\" [fd00::1]:6443 check  # the first\r\n",
      after: ""),
    Case(
      testDescription: "a check", text: HAProxyFixtures.plain, change: .enableChecks,
      before: "  server cp2 10.240.0.11:6443\n", after: "  server cp2 10.240.0.11:6443 check\n"),
    Case(
      testDescription: "readyz", text: HAProxyFixtures.openshift, change: .probeReadyz,
      before: """
          server bootstrap 10.240.0.9:6443 check inter 1s backup
          server master0 10.240.0.10:6443 check inter 1s
          server master1 10.240.0.11:6443 check inter 1s

        """,
      after: """
          option httpchk GET /readyz
          http-check expect status 200
          server bootstrap 10.240.0.9:6443 check check-ssl verify none inter 1s backup
          server master0 10.240.0.10:6443 check check-ssl verify none inter 1s
          server master1 10.240.0.11:6443 check check-ssl verify none inter 1s

        """),
    Case(
      testDescription: "readyz replaces another path", text: HAProxyFixtures.kubeadm,
      change: .probeReadyz, before: "uri /healthz", after: "uri /readyz"),
    Case(
      testDescription: "a TCP-only check", text: HAProxyFixtures.kubeadm,
      change: .probeTCP,
      before: """
            option httpchk

            http-check connect ssl
            http-check send meth GET uri /healthz
            http-check expect status 200

        """,
      after: """
            option tcp-check


        """),
  ]

  @Test(arguments: cases)
  func `an edit changes nothing else`(_ item: Case) throws {
    let (read, balancer) = try Rendering.balancer(item.text)
    let edits = try #require(BalancerEditing.edits(item.change, of: balancer, file: read.file))
    let text = read.file.text(after: edits)
    #expect(item.text.components(item.before) == 2)
    #expect(text == item.text.replacing(item.before, with: item.after))
  }

  @Test(
    .slow, .requires("haproxy", ConfigValidator.haproxy.isInstalled), arguments: cases)
  func `HAProxy accepts the config before and after the edit`(_ item: Case) throws {
    let (read, balancer) = try Rendering.balancer(item.text)
    let edits = try #require(BalancerEditing.edits(item.change, of: balancer, file: read.file))
    for text in [item.text, read.file.text(after: edits)] {
      let verdict = try ConfigValidator.haproxy.validate(text)
      #expect(verdict.accepts, "\(verdict.output)")
    }
  }

  @Test(.slow, .requires("haproxy", ConfigValidator.haproxy.isInstalled))
  func `HAProxy rejects invalid configs`() throws {
    for text in [
      HAProxyFixtures.plain + "  server cp2 10.240.0.12:6443\n",
      HAProxyFixtures.plain.replacing("check", with: "chekc"),
      HAProxyFixtures.plain.replacing("check", with: "check check-ssl"),
      HAProxyFixtures.plain.replacing("server cp1", with: "server 'cp1"),
      HAProxyFixtures.plain.replacing("cp1", with: "cp/1"),
    ] {
      #expect(try !ConfigValidator.haproxy.validate(text).accepts, "\(text)")
    }
  }
}

extension String {
  /// Returns the number of pieces that result from splitting at `text`.
  fileprivate func components(_ text: String) -> Int {
    split(separator: text, omittingEmptySubsequences: false).count
  }
}
