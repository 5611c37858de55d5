import ClusterAssembly
import ClusterModel
import Syntax
import Testing

/// Compares the health check model with the responses of kube-apiserver 1.36 to `curl -k` without a
/// client certificate, and with HAProxy's evaluation of those responses.
@Suite struct CheckAnswerTests {
  /// A request and its responses: by default, with `--anonymous-auth=false`, and with an
  /// AuthenticationConfiguration that allows only the health endpoints.
  struct Request: Sendable, CustomTestStringConvertible {
    let method: String
    let path: String
    let open: Int
    let closed: Int
    let configured: Int

    init(_ method: String, _ path: String, _ open: Int, _ closed: Int, _ configured: Int) {
      (self.method, self.path) = (method, path)
      (self.open, self.closed, self.configured) = (open, closed, configured)
    }

    var testDescription: String { "\(method) \(path)" }
  }

  static let requests = [
    Request("GET", "/readyz", 200, 401, 200), Request("GET", "/livez", 200, 401, 200),
    Request("GET", "/healthz", 200, 401, 200), Request("GET", "/readyz?verbose", 200, 401, 200),
    Request("GET", "/version", 200, 401, 401), Request("GET", "/", 403, 401, 401),
    Request("GET", "/readyz/", 403, 401, 401), Request("GET", "/readyz/etcd", 403, 401, 401),
    Request("HEAD", "/readyz", 403, 401, 403), Request("OPTIONS", "/readyz", 403, 401, 403),
    Request("OPTIONS", "/", 403, 401, 401),
  ]

  @Test(arguments: requests)
  func `responses match those of a real API server`(_ request: Request) {
    let (method, path) = (request.method, request.path)
    #expect(AnonymousAccess.open.statuses(method: method, path: path) == [request.open])
    #expect(AnonymousAccess.closed.statuses(method: method, path: path) == [request.closed])
    let either = AnonymousAccess.either.statuses(method: method, path: path) ?? []
    #expect(either.contains(request.configured))
  }

  /// The API server flags, the health check request, and whether HAProxy marked the server UP.
  struct Check: Sendable, CustomTestStringConvertible {
    let flags: [String: String]
    let kind: HealthCheck.Kind
    let method: String
    let path: String
    let expected: [ClosedRange<Int>]
    let passes: Bool?

    /// `request` is a method and a path.
    init(
      _ request: String, _ passes: Bool?, kind: HealthCheck.Kind = .https,
      flags: [String: String] = [:], expected: [ClosedRange<Int>] = [200...399]
    ) {
      let words = request.split(separator: " ").map(String.init)
      (self.flags, self.kind, method, path) = (flags, kind, words[0], words[1])
      (self.expected, self.passes) = (expected, passes)
    }

    var testDescription: String { "\(flags) \(kind) \(method) \(path) \(expected)" }
  }

  private static let closed = ["anonymous-auth": "false"]
  private static let configured = ["authentication-config": "/a.yaml"]

  static let checks = [
    Check("GET /readyz", true), Check("GET /version", true), Check("GET /", false),
    Check("HEAD /readyz", false), Check("OPTIONS /", false),
    Check("GET /", true, expected: [403...403]), Check("GET /readyz", false, kind: .http),
    Check("GET /", true, kind: .http, expected: [400...400]), Check("GET /", true, kind: .tcp),
    Check("GET /", true, kind: .tls), Check("GET /readyz", false, flags: closed),
    Check("GET /readyz", true, kind: .tcp, flags: closed),
    Check("GET /readyz", true, flags: closed, expected: [200...200, 401...401]),
    // AlwaysAllow turns anonymous requests off, as in MicroK8s.
    Check("GET /readyz", false, flags: ["authorization-mode": "AlwaysAllow"]),
    Check("GET /readyz", true, flags: ["authorization-mode": "Node,RBAC"]),
    Check("GET /readyz", nil, flags: ["authorization-mode": "ABAC"]),
    // k3s serves some paths itself, without authentication.
    Check("GET /ping", nil, flags: closed),
    Check("GET /readyz", nil, flags: configured), Check("HEAD /readyz", false, flags: configured),
  ]

  @Test(arguments: checks)
  func `health check results match those of HAProxy`(_ item: Check) {
    let span = Span(FileID(0), 0, 0)
    var check = HealthCheck(
      kind: .stated(item.kind, span), interval: .defaulted(2000), fall: .defaulted(3),
      span: span)
    check.method = .stated(item.method, span)
    check.path = .stated(item.path, span)
    check.expectation = Expectation(statuses: item.expected)
    #expect(Self.cluster(item.flags).answer(to: check).passes == item.passes)
  }

  private static func cluster(_ flags: [String: String]) -> Cluster {
    let span = Span(FileID(0), 0, 0)
    var part = ClusterFragment(format: .haplan, anchor: span, isWhole: true)
    part.nodes = [NodeFact(name: "m1", span: span)]
    part.nodesStatedAt = span
    part.memberList = .onEachNode
    part.flagSets = [
      FlagSet(
        component: .apiServer, machines: .all,
        flags: flags.map {
          Flag(name: $0, value: .text($1), nameSpan: span, valueSpan: span, entrySpan: span)
        }, absence: .isDefault, style: .commandLine, anchor: span, format: .systemdUnit)
    ]
    return Cluster(merging: [part], name: "test") { _ in nil }
  }
}
