import ClusterModel
import FaultTolerance
import Rules
import Syntax
import TestSupport
import Testing

/// A wait counts only if the failure causes it. With the default lease, a takeover takes 23.8 s. An election of up
/// to 9.75 s adds as much, a dead listed member 14.4 s, and a load balancer 45 s.
@Suite struct FailureAtHandTests {
  private static let slowEtcd = "flags: {heartbeat-interval: 250, election-timeout: 5000}"

  private func seconds(_ time: FailoverTime?) -> Double? {
    time?.latestSeconds.map { ($0 * 100).rounded() / 100 }
  }

  /// Returns the time of an event after a failure such as `node:m1 etcd-member:e1`.
  private func seconds(to kind: TimelineEvent.Kind, after failure: String, in checked: Checked)
    throws -> Double?
  {
    let elements = failure.split(separator: " ").map { label in
      Element(
        FailureClass(String(label.prefix { $0 != ":" })),
        String(label.drop { $0 != ":" }.dropFirst()))
    }
    let events = checked.assessment.timeline(afterFailing: elements).filter { $0.kind == kind }
    try #require(events.count == 1, "\(events.map(\.setting))")
    return seconds(events[0].time)
  }

  private func external(path: String = "local", servers: String = "") throws -> Checked {
    func machines(_ prefix: String, _ network: Int) -> String {
      zip(1..., ["a", "b", "c"]).map {
        "{name: \(prefix)\($0), address: 10.7.\(network).\($0), domains: {zone: \($1)}}"
      }
      .joined(separator: ", ")
    }
    let list = servers.isEmpty ? "" : ", apiServer: {flags: {etcd-servers: \"\(servers)\"}}"
    return try Checked(
      "kubernetesVersion: v1.34.0",
      "controlPlane: {nodes: [\(machines("m", 0))], scheduler: {connectsTo: \(path)}\(list)}",
      "etcd: {topology: external, members: [\(machines("e", 1))], \(Self.slowEtcd)}",
      "loadBalancers: [{name: api, kind: cloud}]")
  }

  @Test(arguments: [
    ("scheduler:m1", "local", 23.8), ("node:m1", "local", 23.8), ("zone:a", "local", 47.95),
    ("node:m1 etcd-member:e2", "local", 47.95), ("scheduler:m1", "endpoint", 23.8),
    ("node:m1", "endpoint", 68.8),
    ("scheduler:m1 api-server:m2", "endpoint", 68.8), ("zone:a", "endpoint", 92.95),
  ])
  func `a failure has only the waits that it causes`(
    failure: String, path: String, expected: Double
  ) throws {
    #expect(
      try seconds(to: .schedulerTakeover, after: failure, in: external(path: path)) == expected)
  }

  @Test(arguments: [("zone:a", 47.95), ("zone:b", 47.95), ("zone:c", 33.55)])
  func `a list of two members waits only for those two`(failure: String, expected: Double) throws {
    let checked = try external(servers: "https://10.7.1.1:2379,https://10.7.1.2:2379")
    #expect(try seconds(to: .schedulerTakeover, after: failure, in: checked) == expected)
    #expect(seconds(checked.assessment.takeover(of: .scheduler)) == 47.95)
  }

  /// A node turns NotReady within 55 s of the takeover, and its pods are evicted one toleration later.
  @Test(arguments: [("node:m1", 378.8), ("zone:a", 402.95)])
  func `eviction follows the takeover after the same failure`(failure: String, expected: Double)
    throws
  {
    #expect(try seconds(to: .podsEvicted, after: failure, in: external()) == expected)
  }

  @Test(arguments: [("0", 78.8), ("1", 79.8), ("-1", nil)])
  func `a toleration of 0 s evicts at once`(toleration: String, expected: Double?) throws {
    let checked = try Checked(
      "kubernetesVersion: v1.34.0",
      "controlPlane: {nodes: [m1, m2, m3], apiServer: {flags: {default-unreachable-toleration-seconds: \(toleration)}}}",
      "etcd: stacked")
    #expect(try seconds(to: .podsEvicted, after: "node:m1", in: checked) == expected)
  }

  @Test(arguments: [("10.7.0.2", 23.8), ("10.7.0.9", 68.8)])
  func `a controller with a remote API server waits for no load balancer`(
    host: String, expected: Double
  ) throws {
    let nodes = (1...3).map { "{name: m\($0), address: 10.7.0.\($0)}" }.joined(separator: ", ")
    let checked = try Checked(
      "controlPlane: {nodes: [\(nodes)], scheduler: {flags: {master: \"https://\(host):6443\"}}}",
      "etcd: stacked")
    #expect(
      checked.cluster.schedulers.map(\.remoteAPIServer)
        == (expected < 60 ? [1, nil, 1] : [nil, nil, nil]))
    #expect(seconds(checked.assessment.takeover(of: .scheduler)) == expected)
  }

  // MARK: The cluster's figure

  struct Design: Sendable, CustomTestStringConvertible {
    /// The zone of each control-plane node; `-` for none.
    let nodes: String
    /// The same for the external etcd members; empty for stacked etcd.
    let members: String
    let lists: String
    let path: String

    var testDescription: String { "\(nodes) \(members) \(lists) \(path)" }

    /// Whether some machines have a zone and others do not.
    var hasUnstatedZones: Bool {
      (nodes + members).contains("-") && (nodes + members).contains(where: \.isLetter)
    }

    func checked() throws -> Checked {
      func machines(_ prefix: String, _ zones: String) -> String {
        zip(1..., zones).map {
          "{name: \(prefix)\($0)\($1 == "-" ? "" : ", domains: {zone: \($1)}")}"
        }.joined(separator: ", ")
      }
      let topology = members.isEmpty ? "stacked" : "external, members: [\(machines("e", members))]"
      return try Checked(
        "controlPlane: {nodes: [\(machines("m", nodes))], etcdEndpoints: \(lists), scheduler: {connectsTo: \(path)}}",
        "etcd: {topology: \(topology), \(slowEtcd)}", "loadBalancers: [{name: api, kind: cloud}]")
    }
  }

  private static let designs = ["---", "aaa", "aab", "abc", "ab", "dd", "ab-", "aabbc"].flatMap {
    nodes in
    ["", "---", "aaa", "aab", "abc", "bcc", "ab-", "aabbc"].flatMap { members in
      (members.isEmpty ? ["local", "all"] : ["all"]).flatMap { lists in
        ["local", "endpoint"].map { Design(nodes: nodes, members: members, lists: lists, path: $0) }
      }
    }
  }.filter { !$0.members.isEmpty || $0.nodes.count > 2 }

  @Test(arguments: designs.sampled(every: 5))
  func `the cluster's figure is the worst time after one failure`(_ design: Design) throws {
    let assessment = try design.checked().assessment
    let failures = assessment.classes.flatMap(assessment.elements).map { [$0] }
    let times = assessment.timelines(afterEach: failures).joined().filter {
      $0.kind == .schedulerTakeover
    }
    let worst = try #require(times.compactMap { seconds($0.time) }.max())
    let figure = try #require(seconds(assessment.takeover(of: .scheduler)))

    #expect(design.hasUnstatedZones ? figure >= worst : figure == worst)
  }

  @Test(arguments: [
    ("aaa", "aaa", 23.8), ("aaa", "abc", 23.8), ("aaa", "---", 23.8), ("abc", "abc", 47.95),
    ("abc", "aaa", 23.8),
    ("abc", "---", 33.55), ("---", "abc", 33.55), ("---", "---", 23.8), ("aab", "aab", 47.95),
    ("aad", "aab", 23.8),
  ])
  func `a failure domain counts if it leaves a standby and a quorum`(
    nodes: String, members: String, expected: Double
  ) throws {
    let checked = try Design(nodes: nodes, members: members, lists: "all", path: "local").checked()
    #expect(seconds(checked.assessment.takeover(of: .scheduler)) == expected)
  }
}
