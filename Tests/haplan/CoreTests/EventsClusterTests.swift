import ClusterModel
import Rules
import Testing

/// `--etcd-servers-overrides` stores some resources, such as events, in another etcd cluster.
@Suite struct EventsClusterTests {
  private static let nodes = "controlPlane: {count: 3}"
  private static let inconsistent = "warning[etcd-multi-cluster-members-inconsistent]"

  /// Before Kubernetes 1.34, a separate etcd cluster affects only its own resources.
  @Test(arguments: [
    (1, "1.33", "error[etcd-single-member]", "blocks writes to events"),
    (1, "1.34", "error[etcd-single-member]", "single point of failure for the 3 API servers"),
    (2, "1.33", "error[etcd-two-members]", "single point of failure for writes to events"),
    (2, "1.34", "error[etcd-two-members]", "blocks all writes"),
    (3, "1.34", "", ""),
    (5, "1.33", inconsistent, "writes to events survive different failures"),
    (5, "1.34", inconsistent, "only as fault tolerant as the weaker etcd cluster"),
    (
      4, "1.34", "error[etcd-even-member-count] warning[etcd-multi-cluster-members-inconsistent]",
      "etcd cluster events: 4 members"
    ),
  ])
  func `a separate etcd cluster has its own quorum`(
    count: Int, version: String, findings: String, text: String
  ) throws {
    let events = "{name: events, resources: [/events], topology: external, count: \(count)}"
    try Checked(
      "kubernetesVersion: '\(version)'", Self.nodes,
      "etcd: {topology: stacked, overrides: [\(events)]}"
    )
    .findings(in: .quorum).expect(findings, text: text)
  }

  /// Returns the settings of an etcd cluster whose members run on these nodes.
  private static func stacked(on nodes: String) -> String {
    let members = nodes.split(separator: " ").map { "{node: \($0)}" }
    return "topology: stacked, members: [\(members.joined(separator: ", "))]"
  }

  private func check(main: String, overrides: [String]) throws -> Checked {
    let entries = zip(["events", "leases"], overrides).map {
      "{name: \($0), resources: [/\($0)], \($1)}"
    }
    return try Checked(
      "kubernetesVersion: '1.33'",
      "controlPlane: {nodes: [{name: m1}, {name: m2}, {name: m3}, {name: m4}]}",
      "etcd: {\(main), overrides: [\(entries.joined(separator: ", "))]}")
  }

  private static let single = "error[etcd-single-member]"
  private static let two = "error[etcd-two-members]"

  @Test(arguments: [
    ("m1 m2 m3", ["m3 m2 m1"], "", ""),
    ("m1 m2 m3", ["m1 m2 m4"], inconsistent, "runs on m4, where the main cluster has no member"),
    ("m1", ["m1"], single, "etcd cluster events also has its only member on this machine"),
    ("m1", ["m2"], "\(single) \(single)", "blocks writes to events"),
    (
      "m1 m2", ["m1 m2"], two,
      "is a single point of failure\nquorum is 2 of 2, so losing either blocks all writes"
    ),
    ("m1 m2", ["m3 m4"], "\(two) \(two)", "blocks writes to events"),
    ("m1 m2 m3", ["m1 m2", "m1 m2"], two, "etcd cluster leases runs on the same machines"),
  ])
  func `clusters on the same machines share a finding`(
    main: String, overrides: [String], findings: String, text: String
  ) throws {
    try check(main: Self.stacked(on: main), overrides: overrides.map(Self.stacked))
      .findings(in: .quorum).expect(findings, text: text)
  }

  private static func external(_ count: Int) -> String { "topology: external, count: \(count)" }

  @Test(arguments: [
    (external(2), external(2), "\(two) \(two)"),
    (
      "topology: external, members: [{node: m1}, {node: m2}, {node: m3}]", stacked(on: "m1 m2 m4"),
      ""
    ),
    (
      stacked(on: "m1 m2 m3"), "topology: external, members: [{node: m1}, {node: m2}, {node: m4}]",
      ""
    ),
    // A cluster of unknown size is not compared.
    (external(3), "topology: external", ""), ("topology: external", external(3), ""),
  ])
  func `only the machines of stacked clusters are compared`(
    main: String, events: String, findings: String
  ) throws {
    try check(main: main, overrides: [events]).findings(in: .quorum).expect(findings)
  }

  @Test(arguments: [
    ("1 2 3", "1 2", "--etcd-servers-overrides is"), ("1 2", "1 2 3", "--etcd-servers is"),
  ])
  func `a finding names the flag that lists the members`(main: String, events: String, text: String)
    throws
  {
    func urls(_ numbers: String, port: Int) -> [String] {
      numbers.split(separator: " ").map { "http://10.7.1.\($0):\(port)" }
    }
    let flags =
      "--etcd-servers=\(urls(main, port: 2379).joined(separator: ",")) "
      + "--etcd-servers-overrides=/events#\(urls(events, port: 2383).joined(separator: ";"))"
    let checked = try Checked(files: ["kube-apiserver.service": Unit.text("kube-apiserver", flags)])
    #expect(checked.findings(of: "etcd-two-members").text.contains("listed in \(text)"))
  }

  @Test func `each cluster has its own spread over the zones`() throws {
    try check(
      main: "topology: external, zones: {a: 1, b: 1, c: 1}",
      overrides: ["topology: external, zones: {a: 2, b: 1}"]
    )
    .findings(of: "two-zone-control-plane").expect(
      "error[two-zone-control-plane]", text: "etcd cluster events")
  }
}
