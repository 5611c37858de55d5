import ChangeGate
import CheckPipeline
import OutputSupport
import PipelineTestSupport
import Reports
import TestSupport
import Testing

/// `table --check` fails for the figures and names that a stored table has, whatever its format.
@Suite struct StoredTableTests {
  private typealias Files = GateRow.Files

  private static func report(of files: Files) throws -> TableReport {
    let repository = try TestRepository(files.map { ($0.key, $0.value) })
    return withExtendedLifetime(repository) { TableReporter.report(of: repository.read()) }
  }

  private static func stale(
    _ before: Files, _ after: Files, isJSON: Bool, edit: (String) -> String = \.self
  ) throws -> String {
    let old = try report(of: before)
    let stored = isJSON ? TableJSON.form(old.files).render(old) : TableMarkdown.render(old)
    let text = edit(String(decoding: stored, as: UTF8.self))
    return TableCheck.differences(in: text, try report(of: after)).stale.joined(separator: "\n")
  }

  private static func spec(
    nodes: Int = 3, balancers: String = "count: 2, vip: 10.0.0.9", _ more: String...
  ) -> Files {
    .spec(
      "controlPlane: {count: \(nodes)}", "etcd: stacked", "loadBalancers: {\(balancers)}",
      more.joined(separator: "\n"))
  }

  private static func kubeVIP(isOn: Bool) -> Files {
    var cluster = GateCluster()
    cluster.hasBalancers = isOn
    return GateLayout.kubespray.files(of: cluster)
  }

  private static func lease(_ duration: String) -> Files {
    .spec(
      "controlPlane: {count: 3, scheduler: {flags: {leader-elect-lease-duration: \(duration)}}}",
      "etcd: stacked")
  }

  private static let changes: [(Files, Files, String?)] = [
    (spec(), spec(), nil),
    (spec(), spec(balancers: "count: 2"), "cluster shop: VIP 10.0.0.9 removed\n"),
    (spec(), spec(balancers: "count: 1, vip: 10.0.0.9"), "cluster shop: load balancers 2 → 1\n"),
    (spec(), spec(nodes: 5), "cluster shop: control-plane nodes 3 → 5\n"),
    (kubeVIP(isOn: true), kubeVIP(isOn: false), "cluster repo: kube-vip turned off\n"),
    (lease("15s"), lease("60s"), "cluster shop: failover of the scheduler: "),
    (spec(), spec("requirements: {survive: [1 node]}"), "cluster shop: requirement "),
  ]

  @Test(arguments: changes.indices, [false, true])
  func `every format names a change in the words of diff`(index: Int, isJSON: Bool) throws {
    let (before, after, start) = Self.changes[index]
    let text = try Self.stale(before, after, isJSON: isJSON)
    #expect(start.map(text.hasPrefix) ?? text.isEmpty, "\(text)")
    #expect(!text.contains("→ any"), "\(text)")
  }

  private static func zones(_ zones: String, _ more: String = "") -> Files {
    .spec(
      "controlPlane: {\(zones.isEmpty ? "count: 3" : "zones: {\(zones)}")}", "etcd: stacked",
      "loadBalancers: [{name: api, kind: cloud}]", more)
  }

  private static func retry(_ period: String) -> Files {
    lease(period).mapValues { $0.replacing("lease-duration", with: "retry-period") }
  }

  private static func rate(_ share: String) -> Files {
    zones("", "assumptions: {node: {unavailability: \(share)}}")
  }

  private static let uncounted = Files.spec(
    "controlPlane: {endpoint: 'api.example.test:6443'}", "etcd: stacked")

  /// The two versions, whether the table is a JSON report, and the texts that the result has and lacks.
  private static let figures: [(Files, Files, isJSON: Bool, has: [String], lacks: [String])] = [
    (
      zones("a: 1, b: 1, c: 1"), zones("a: 1, b: 2"), true,
      ["zones that can be lost: 1 of 3 → 0 of 2"], ["single point"]
    ),
    (
      zones("a: 2, b: 1"), zones("a: 1, b: 2"), true,
      ["zone b is now a single point", "zone a is no longer"], []
    ),
    (
      zones("a: 2, b: 2, c: 1"), zones("a: 3, b: 1, c: 1"), true, ["zones that can be lost: 1 → 0"],
      ["etcd members:"]
    ),
    (
      zones("a: 1, b: 1, c: 1"), zones(""), true, ["zones that can be lost: 1 of 3 → not stated"],
      []
    ),
    (rate("0.001"), rate("0.01"), false, ["availability: 99.9"], ["etcd quorum"]),
    (rate("0.001"), rate("0.0010001"), false, [], ["availability"]),
    (rate("0.001"), rate("0.0010001"), true, ["availability: "], []),
    (retry("1900ms"), retry("1950ms"), true, ["failover of the scheduler"], []),
    (retry("1900ms"), retry("1950ms"), false, [], ["failover"]),
    (lease("15s"), lease("5s"), false, ["status: up → down"], []),
    (uncounted, zones(""), false, [], ["cluster"]),
    (
      uncounted, uncounted.mapValues { $0.replacing("{endpoint", with: "{count: 1, endpoint") },
      false, ["→ 0 of 1"], []
    ),
    (spec(), spec(nodes: 7), true, [" more"], []),
  ]

  @Test(arguments: figures.indices)
  func `a figure is compared at the precision of the table`(index: Int) throws {
    let row = Self.figures[index]
    let text = try Self.stale(row.0, row.1, isJSON: row.isJSON)
    #expect(
      row.has.allSatisfy(text.contains) && !row.lacks.contains(where: text.contains), "\(text)")
  }

  @Test func `a table makes no claim about a service that it lacks`() throws {
    let text = try Self.stale(Self.spec(), Self.spec(), isJSON: false) {
      $0.replacing(/\nscheduling .*/, with: "")
    }
    #expect(text.isEmpty)
  }

  @Test func `an exact check of an older report compares numbers, and not sentences`() throws {
    let report = try Self.report(of: Self.spec())
    let text = String(decoding: TableJSON.form(report.files).render(report), as: UTF8.self)
    #expect(
      TableCheck.changedFigures(inReport: text.replacing("\"stated\"", with: "\"seen\""), report)
        .isEmpty)
    #expect(
      TableCheck.changedFigures(
        inReport: text.replacing("\"quorum\": 2", with: "\"quorum\": 3"), report
      ).count == 1)
  }

  @Test func `a page without a table is stale, until an update adds one`() throws {
    let report = try Self.report(of: Self.spec())
    #expect(
      TableCheck.differences(in: "# Design\n", report).stale.joined().hasPrefix(
        "no haplan table found"))

    let page = try TableUpdate(of: "", at: "design.md", with: report).text
    #expect(page.hasPrefix("<!--") && TableCheck.differences(in: page, report).stale.isEmpty)
    #expect(try TableUpdate(of: page, at: "design.md", with: report).changes.isEmpty)
    #expect(
      try TableUpdate(of: "# Design", at: "design.md", with: try Self.report(of: [:])).text
        == "# Design")
  }

  @Test func `the table of a missing cluster is located only in a user's page`() throws {
    let (report, empty) = (try Self.report(of: Self.spec()), try Self.report(of: [:]))
    func locations(in bytes: [UInt8], edit: (String) -> String = { $0 }) -> [String?] {
      TableCheck.unmatchedTables(in: edit(String(decoding: bytes, as: UTF8.self)), empty).map(
        \.location)
    }
    #expect(locations(in: TableMarkdown.render(report))[0]?.hasPrefix("lines 1-") == true)
    #expect(
      locations(in: TableMarkdown.render(report)) { String($0.drop { $0 != "\n" }) } == [
        "its table"
      ])
    #expect(locations(in: TableHTML.render(report)) == [nil])
    #expect(!TableFileKind.hasUsersText(String(decoding: TableHTML.render(report), as: UTF8.self)))
  }

  private static func endpoints(last: String) -> Files {
    let urls = ["10.2.1.3", "10.2.1.10", last].map { "https://\($0):2379" }.joined(separator: ", ")
    return .inventory(nodes: 3).mapValues {
      $0.replacing("[etcd:children]\nkube_control_plane\n", with: "")
    } + [
      "kubeadm.yaml":
        "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\netcd: {external: {endpoints: [\(urls)]}}\n"
    ]
  }

  @Test func `an address that the page does not print cannot make it stale`() throws {
    let (before, after) = (Self.endpoints(last: "10.2.1.1"), Self.endpoints(last: "10.2.1.2"))
    #expect(try Self.stale(before, after, isJSON: false).isEmpty)

    // Earlier layouts recorded it, because the page has each of its numbers.
    let withOldRecord = try Self.stale(before, after, isJSON: false) {
      $0.replacing("\n-->", with: "\nshows machine 10.2.1.1\n-->")
    }
    #expect(withOldRecord.isEmpty)
  }
}
