import ClusterModel
import FormatRegistry
import FormatTestSupport
import Syntax
import TestSupport
import Testing

@Suite("Edits preserve the style of nginx configs, and nginx accepts the result")
struct NginxEditingTests {
  typealias Case = HAProxyEditingTests.Case

  static let cases = [
    Case(
      testDescription: "a new server copies its siblings", text: NginxFixtures.stream,
      change: .addBackends([.init(name: "m4", host: "10.240.0.13")]),
      before: "        server 10.240.0.12:6443 backup;\n",
      after: "        server 10.240.0.12:6443 backup;\n"
        + "        server 10.240.0.13:6443 max_fails=3 fail_timeout=30s weight=5;\n"),
    Case(
      testDescription: "an IPv6 server on the same line", text: NginxFixtures.oneLine,
      change: .addBackends([.init(name: "m3", host: "fd00::3")]), before: "max_fails=0; }",
      after: "max_fails=0; server [fd00::3]:6443 max_fails=0; }"),
    Case(
      testDescription: "a line is removed with its comment", text: NginxFixtures.stream,
      change: .removeBackend(0),
      before: "        server 10.240.0.10:6443 max_fails=3 fail_timeout=30s;  # rack a\n", after: ""
    ),
    Case(
      testDescription: "one of several servers on a line", text: NginxFixtures.oneLine,
      change: .removeBackend(0),
      before: " server 10.240.0.10:6443;", after: ""),
    Case(
      testDescription: "a check", text: NginxFixtures.oneLine, change: .enableChecks,
      before: "max_fails=0", after: "max_fails=1"),
  ]

  @Test(arguments: cases)
  func `an edit changes nothing else`(_ item: Case) throws {
    let (read, balancer) = try Rendering.balancer(item.text)
    let edits = try #require(BalancerEditing.edits(item.change, of: balancer, file: read.file))
    let text = read.file.text(after: edits)
    #expect(text == item.text.replacing(item.before, with: item.after))
    #expect(text != item.text)
  }

  @Test(.slow, .requires("nginx", ConfigValidator.nginx.isInstalled), arguments: cases)
  func `nginx accepts the config before and after the edit`(_ item: Case) throws {
    let (read, balancer) = try Rendering.balancer(item.text)
    let edits = try #require(BalancerEditing.edits(item.change, of: balancer, file: read.file))
    for text in [item.text, read.file.text(after: edits)] {
      let verdict = try ConfigValidator.nginx.validate(text)
      #expect(verdict.accepts, "\(verdict.output)")
    }
  }

  @Test(.slow, .requires("nginx", ConfigValidator.nginx.isInstalled))
  func `nginx rejects invalid configs`() throws {
    for text in [
      NginxFixtures.stream.replacing("max_fails=3", with: "max_fail=3"),
      NginxFixtures.stream.replacing("10.240.0.10:6443 max", with: "10.240.0.10 max"),
      NginxFixtures.stream.replacing("kube_apiserver;", with: "elsewhere.invalid;"),
      NginxFixtures.stream + "}",
      NginxFixtures.oneLine.replacing("max_fails=0;", with: "max_fails=0"),
    ] {
      #expect(try !ConfigValidator.nginx.validate(text).accepts, "\(text)")
    }
  }

  @Test(.slow, .requires("nginx", ConfigValidator.nginx.isInstalled))
  func `nginx accepts the HTTP fixture`() throws {
    let verdict = try ConfigValidator.nginx.validate(NginxFixtures.http)
    #expect(verdict.accepts, "\(verdict.output)")
  }
}
