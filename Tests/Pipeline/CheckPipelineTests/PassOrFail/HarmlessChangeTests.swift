import ChangeGate
import CheckPipeline
import OutputSupport
import PipelineTestSupport
import Reports
import TestSupport
import Testing

/// `diff` fails for losses, and only for those.
@Suite struct HarmlessChangeTests {
  private typealias Files = [(path: String, text: String)]

  /// Compares two revisions of one directory, as `diff --rev` does.
  private func diff(from old: Files, to new: Files) throws -> DiffReport {
    let repository = try TestRepository(old)
    var base = RevisionDiff.Side(repository.read(), options: Options(), root: repository.path)
    base.isHistory = true

    for file in new { try repository.write(file.path, file.text) }
    let head = RevisionDiff.Side(repository.read(), options: Options(), root: repository.path)
    return RevisionDiff.report(from: base, to: head)
  }

  private func inventory(nodes: Int, members: Int? = nil) -> (path: String, text: String) {
    func hosts(_ prefix: String, _ count: Int) -> String {
      (1...count).map { "\(prefix)\($0)\n" }.joined()
    }
    let etcd = members.map { hosts("etcd", $0) } ?? hosts("node", nodes)
    return (
      "hosts.ini", "[kube_control_plane]\n\(hosts("node", nodes))[etcd]\n\(etcd)[kube_node]\nw1\n"
    )
  }

  private let brokenVariables = (path: "group_vars/all.yml", text: "banner: 'hello\n")
  private let repairedVariables = (path: "group_vars/all.yml", text: "banner: 'hello'\n")

  @Test(arguments: [(3, 3, false), (3, 1, true), (3, 2, true), (4, 3, false), (3, 5, false)])
  func `a repair hides no cut in the nodes`(before: Int, after: Int, isWorse: Bool) throws {
    let report = try diff(
      from: [inventory(nodes: before), brokenVariables],
      to: [inventory(nodes: after), repairedVariables])
    #expect(report.outcome == (isWorse ? .failed : .passed))
    #expect(report.repaired.count == 1)
  }

  @Test func `a repair hides no cut in the etcd members`() throws {
    let report = try diff(
      from: [inventory(nodes: 3, members: 5), brokenVariables],
      to: [inventory(nodes: 3, members: 3), repairedVariables])
    #expect(report.outcome == .failed)
  }

  @Test func `a cut beside a repair can be accepted`() throws {
    var smaller = inventory(nodes: 1)
    smaller.text += "# haplan: ignore[regression] this is now a lab\n"
    let report = try diff(
      from: [inventory(nodes: 3), brokenVariables], to: [smaller, repairedVariables])
    #expect(report.outcome == .passed)
  }

  private func spec(zones: String, lease: String, requirement: String) -> Files {
    let text = """
      name: shop
      controlPlane:
        zones: {\(zones)}
        scheduler: {flags: {leader-elect-lease-duration: \(lease)}}
      etcd: stacked
      loadBalancers: [{name: front, kind: cloud}]
      requirements: {\(requirement)}

      """
    return [("shop.yaml", text)]
  }

  @Test(arguments: [
    ("a: 3, b: 3", "survive: [1 zone]"), ("a: 1, b: 1, c: 1", "survive: [2 zones]"),
    ("a: 1, b: 1, c: 1", "duringMaintenance: {zone: 1}"),
  ])
  func `starting a stopped cluster passes, and stopping it fails`(
    zones: String, requirement: String
  )
    throws
  {
    let stopped = spec(zones: zones, lease: "8s", requirement: requirement)
    let started = spec(zones: zones, lease: "15s", requirement: requirement)
    #expect(try diff(from: stopped, to: started).outcome == .passed)
    #expect(try diff(from: started, to: stopped).outcome == .failed)
  }

  private func talos(nodes: Int, hasVIP: Bool, endpoint: String) -> Files {
    let interface = "{interface: eth0, dhcp: true\(hasVIP ? ", vip: {ip: 10.7.0.9}" : "")}"
    let entries = (1...nodes).map {
      "  - {hostname: n\($0), ipAddress: 10.7.0.\($0), controlPlane: true, "
        + "networkInterfaces: [\(interface)]}\n"
    }
    let text = "clusterName: shop\nendpoint: https://\(endpoint):6443\nnodes:\n" + entries.joined()
    return [("talconfig.yaml", text)]
  }

  @Test(arguments: [(1, "api.shop.test", false), (1, "10.7.0.9", true), (3, "api.shop.test", true)])
  func `only a single node may drop a VIP that its clients no longer use`(
    nodes: Int, endpoint: String, isWorse: Bool
  ) throws {
    let report = try diff(
      from: talos(nodes: nodes, hasVIP: true, endpoint: "10.7.0.9"),
      to: talos(nodes: nodes, hasVIP: false, endpoint: endpoint))
    #expect(report.isWorse == isWorse)
  }

  @Test func `names stay text in Markdown`() throws {
    let name = "shop<i>*x*"
    let sound = "name: \(name)\ncontrolPlane: {count: 3}\netcd: stacked\n"
    let required = sound + "requirements: {survive: [1 node]}\n"
    let changes = [sound + "broken: [\n", sound.replacing("count: 3", with: "count: 4")]
    for changed in changes {
      let report = try diff(from: [("shop.yaml", required)], to: [("shop.yaml", changed)])
      let markdown = String(decoding: DiffMarkdown.render(report), as: UTF8.self)
      let prose = markdown.split(separator: "\n").filter { !$0.hasPrefix("    ") }.joined()
      #expect(prose.contains(#"shop\<i\>\*x\*"#) && !prose.contains("<i>"), "\(markdown)")
    }
  }
}
