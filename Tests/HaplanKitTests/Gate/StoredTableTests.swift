import HaplanKit
import Rendering
import Reporting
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
