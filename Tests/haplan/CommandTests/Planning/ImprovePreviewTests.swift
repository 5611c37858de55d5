import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `check`, the table and plain `improve` print the changes that `improve --write` makes.
@Suite struct ImprovePreviewTests {
  /// A faulty spec, and the changes that its author would have made.
  struct Fault: CustomTestStringConvertible {
    let testDescription: String
    let spec: String
    /// A pattern for each change, which every command must print.
    let changes: [String]
    /// The text of the fixed file.
    let fixed: String
  }

  private static func nodes(_ level: String, _ domains: [String]) -> String {
    "name: shop\netcd: stacked\ncontrolPlane:\n  nodes:\n"
      + domains.enumerated().map {
        "    - {name: n\($0 + 1), address: 10.4.0.\($0 + 1), domains: {\(level): \($1)}}\n"
      }.joined()
  }

  private static let faults = [
    Fault(
      testDescription: "only the last member is listed",
      spec: nodes("zone", ["x", "y", "z", "y"])
        + "  apiServer: {flags: {etcd-servers: \"https://10.4.0.4:2379\"}}\n",
      changes: ["remove[a-z -]* n2", "(add|list) [^\n]*--etcd-servers"],
      fixed: "https://10.4.0.1:2379,https://10.4.0.3:2379,https://10.4.0.4:2379"),
    Fault(
      testDescription: "the load balancers have no rack",
      spec: nodes("rack", ["r1", "r2", "r3", "r1"]) + "loadBalancers: {count: 3, vip: 10.4.0.9}\n",
      changes: ["remove[a-z -]* n4", "rack for 3 load balancers"],
      fixed: "confirm: where the load balancers are"),
    Fault(
      testDescription: "the lease defaults are transposed",
      spec: nodes("zone", ["x", "y", "z"])
        + "  scheduler: {flags: {leader-elect-lease-duration: 10s, leader-elect-renew-deadline: 15s}}\n",
      changes: ["lease-duration to 15s and --leader-elect-renew-deadline to 10s"],
      fixed: "{leader-elect-lease-duration: 15s, leader-elect-renew-deadline: 10s}"),
    Fault(
      testDescription: "a typo hides a short lease",
      spec: nodes("zone", ["x", "y", "z"])
        + "  scheduler: {flags: {leader-elect-lease-duration: 20s, leader-elect-renw-deadline: 30s}}\n",
      changes: ["--leader-elect-renew-deadline", "raise --leader-elect-lease-duration to 45s"],
      fixed: "{leader-elect-lease-duration: 45s, leader-elect-renew-deadline: 30s}"),
  ]

  private func run(_ arguments: String..., in directory: URL) throws -> Haplan.Result {
    try Haplan.run(arguments, env: ["COLUMNS": "400"], cwd: directory)
  }

  @Test(arguments: faults) func `every command prints the evident fix in full`(fault: Fault) throws
  {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", fault.spec)

    for command in ["check", "table", "improve"] {
      let text = try run(command, "cluster.yaml", in: directory.url).stdout.replacing("`", with: "")
      for change in fault.changes {
        #expect(
          text.contains(try Regex(change).ignoresCase()), "\(command) lacks \(change):\n\(text)")
      }
    }
    #expect(try directory.read("cluster.yaml") == fault.spec)

    _ = try run("improve", "--write", "cluster.yaml", in: directory.url)
    #expect(try directory.read("cluster.yaml").contains(fault.fixed))
  }

  @Test func `plain improve lists the edits of --write, and ends with that command`() throws {
    /// Returns the listed edits without their first word, whose tense differs.
    func edits(in text: String) -> [String] {
      text.matches(of: /(?m)^ +(\d+)  \w+ (.*)$/).map { "\($0.1) \($0.2)" }
    }

    let examples = Haplan.root.appending(path: "examples/bad")
    var count = 0
    for name in try FileManager.default.contentsOfDirectory(atPath: examples.path) {
      let directory = try TemporaryDirectory()
      try FileManager.default.copyItem(at: examples.appending(path: name), to: directory.file(name))

      let preview = try run("improve", name, in: directory.url).stdout
      let flags = preview.contains(" (unsafe)\n") ? ["--unsafe-fixes"] : []
      let command = ["improve", "--write"] + flags + [name]
      let made = edits(
        in: try Haplan.run(command, env: ["COLUMNS": "400"], cwd: directory.url).stderr)
      #expect(edits(in: preview.replacing(" (unsafe)\n", with: "\n")) == made, "\(name)")
      #expect(
        preview.hasSuffix("\n  haplan \(command.joined(separator: " "))\n") == !made.isEmpty,
        "\(name)")
      count += made.count
    }
    #expect(count >= 10)
  }

  @Test func `a requirement that a flag breaks gets the fix of that flag`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "cluster.yaml",
      Self.nodes("zone", ["w", "x", "y", "z"])
        + "  scheduler: {flags: {leader-elect-lease-duration: 6s}}\nrequirements: {survive: [1 node]}\n"
    )
    let blocks = try run("check", in: directory.url).stdout.split(separator: "\n\n")
    let block = try #require(blocks.first { $0.contains("error[requirement-unmet]") })
    #expect(block.hasSuffix("\nfix: raise --leader-elect-lease-duration to 15s"))
  }

  @Test func `fixing one node's file in full succeeds`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "kubeadm.yaml",
      "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: api.example:6443\n"
        + "scheduler:\n  extraArgs: [{name: leader-elect-lease-duration, value: 6s}]\n")
    #expect(try run("improve", "--write", "kubeadm.yaml", in: directory.url).status == 0)
    #expect(try directory.read("kubeadm.yaml").contains("value: 15s"))
  }
}
