import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A runbook or a setup guide asks for nothing that exists, and keeps the user's names.
@Suite struct ExistingPartsTests {
  private func migrate(from: String, to: String, _ options: String = "") throws -> Haplan.Result {
    let directory = try TemporaryDirectory(files: ["from.yaml": from, "to.yaml": to])
    let result = try directory.haplan("migrate from.yaml to.yaml --tool kubeadm \(options)")
    try #require(result.status == 0, "\(result)")
    return result
  }

  @Test(arguments: [
    ("", "loadBalancers: {count: 2, vip: 10.4.0.9}", false),
    (", endpoint: 'api.example:6443'", "", false),
    ("", "", true),
  ])
  func `growth asks for a VIP only if no input has one`(
    endpoint: String, loadBalancers: String, asks: Bool
  ) throws {
    func spec(_ count: Int) -> String {
      "name: oak\ncontrolPlane: {count: \(count)\(endpoint)}\netcd: stacked\n\(loadBalancers)\n"
    }
    let runbook = try migrate(from: spec(3), to: spec(5), "-o markdown").stdout

    #expect(runbook.contains("add a load balancer or VIP") == asks)
    // Only kubeadm's own config proves that it uses the endpoint.
    #expect(runbook.contains("grep controlPlaneEndpoint"))
  }

  private static func cluster(etcd: String) -> String {
    let nodes = (1...3).map { "{name: n\($0), address: 10.4.0.\($0)}" }.joined(separator: ", ")
    return "name: oak\ncontrolPlane: {nodes: [\(nodes)]}\netcd: \(etcd)\n"
  }

  private static let external = cluster(
    etcd: "{topology: external, members: ["
      + (1...3).map { "{name: etcd-\($0), address: 10.4.1.\($0)}" }.joined(separator: ", ") + "]}")

  private func targets(of action: String, in result: Haplan.Result) throws -> [String] {
    let steps = try #require(try result.json()["steps"] as? [[String: Any]])
    return steps.filter { $0["action"] as? String == action }.compactMap { $0["target"] as? String }
      .sorted()
  }

  @Test func `new external members keep their names, and the old ones stay distinct`() throws {
    let result = try migrate(from: Self.cluster(etcd: "stacked"), to: Self.external, "-o json")
    #expect(try targets(of: "add-learner", in: result) == ["etcd-1", "etcd-2", "etcd-3"])
    #expect(try targets(of: "remove-member", in: result) == ["n1", "n2", "n3"])
  }

  @Test func `a name that an old member really has stays taken`() throws {
    let members = (1...3).map { "{name: etcd-\($0), node: n\($0)}" }.joined(separator: ", ")
    let from = Self.cluster(etcd: "{topology: stacked, members: [\(members)]}")
    let result = try migrate(from: from, to: Self.external, "-o json")
    #expect(try targets(of: "add-learner", in: result) == ["etcd-4", "etcd-5", "etcd-6"])
  }

  @Test func `a dual-stack node is visited once`() throws {
    let result = try migrate(
      from: "name: oak\ncontrolPlane: {nodes: [{name: n1, address: 10.4.0.1}]}\netcd: stacked\n",
      to: Self.cluster(etcd: "stacked") + "loadBalancers: {count: 2, vip: 10.4.0.9}\n",
      "--accept-outage -o json")
    let steps = try #require(try result.json()["steps"] as? [[String: Any]])
    let commands = try #require(
      steps.compactMap { $0["run"] as? [String] }.first { $0.first?.contains("NODES=") == true })

    // The stand-ins print each node's addresses on a line, and the host of each restart.
    let standIns = #"""
      begin_step() { :; }; end_step() { :; }
      kubectl() { printf '10.4.0.1 fd00::1\nfd00::2\n'; }
      ssh() { case "$*" in *restart*) echo "$2" ;; esac; }
      """#
    let run = try Haplan.shell(([standIns] + commands).joined(separator: "\n"), [])
    #expect(run.stdout == "10.4.0.1\nfd00::2\n", "\(run)")
  }

  @Test(arguments: [
    ("k3s", false), ("rke2", false), ("talos", false), ("kubespray", false), ("kubeadm", true),
    ("systemd", true),
  ])
  func `a guide asks for a network plugin only if the installer has none`(tool: String, asks: Bool)
    throws
  {
    let directory = try TemporaryDirectory()
    try directory.haplan(
      "plan --zones a,b,c --endpoint api.example:6443 --emit \(tool) --output-dir o")
    let guide = try directory.read("o/README.md").replacing("\n", with: " ")
    #expect(guide.contains("network plugin") == asks, "\(guide)")
  }
}
