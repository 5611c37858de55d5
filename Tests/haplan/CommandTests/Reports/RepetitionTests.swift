import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Text output says each thing once and fits the terminal, while JSON keeps everything.
@Suite struct RepetitionTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  private func run(_ command: String, columns: Int = 80) throws -> Haplan.Result {
    try Haplan.run(
      command.split(separator: " ").map(String.init), env: ["COLUMNS": "\(columns)"],
      cwd: directory.url)
  }

  @Test(
    .slow,
    arguments: [
      "kubeadm,haproxy,keepalived", "systemd,nginx,keepalived", "kubespray,haproxy,keepalived",
    ])
  func `a fresh plan of 11 machines takes at most 50 lines`(tools: String) throws {
    let plan = try run(
      "plan --zones a,b,c --survive node=2 --topology external --load-balancers 3 --emit \(tools) --output-dir out"
    )
    #expect(plan.status == 0, "\(plan.stderr)")
    let text = try run("check out").stdout
    #expect(text.count { $0 == "\n" } <= 50, "\(text)")
    let findings = try run("check out -o concise").stdout.split(separator: "\n")
    #expect(findings.count > 5)
    for finding in findings { #expect(text.contains(finding.prefix { $0 != ":" }), "\(finding)") }
  }

  @Test func `the findings of one cause have the same fix and one command`() throws {
    let nodes = ["a", "b", "c", "a"].enumerated().map { "- {name: n\($0), zone: \($1)}\n" }.joined()
    try directory.write(
      "c.yaml", "masters:\n\(nodes)etcd: stacked\nsurvive: [1 zone]\n")
    let text = try run("check c.yaml", columns: 400).stdout
    #expect(
      text.ranges(of: "fix: remove n3\n").count == 1
        && text.contains("To fix all 3 findings")
        && text.ranges(of: "haplan improve").count == 1,
      "\(text)")
    #expect(try run("check -q --fail-on warning c.yaml").stdout.ranges(of: "remove n3").count == 1)
    #expect(try run("check -o json c.yaml").stdout.ranges(of: "\"help\": \"remove n3").count == 3)
  }

  @Test func `one Next step covers every cluster, and following it gives each a verdict`() throws {
    for name in ["east", "west"] {
      try directory.write(
        "\(name)/kubeadm.yaml",
        "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterName: \(name)\ncontrolPlaneEndpoint: 192.0.2.10:6443\n"
      )
    }
    let parts = try run("check .").stdout.components(separatedBy: "Next")
    try #require(parts.count == 2, "\(parts)")
    #expect(parts[1].contains("haplan init --clusters"))
    #expect(try run("init --clusters").status == 0)
    #expect(try run("check .").stdout.ranges(of: ": fault tolerance unknown").count == 2)
    let own = try directory.read(".haplan.yaml")
      .replacing("# control-planes: N", with: "control-planes: 3")
      .replacing(
        "# load-balancers: {count: N, vip: IP}", with: "load-balancers: {count: 2, vip: 192.0.2.10}"
      )
    try directory.write(".haplan.yaml", own)
    #expect(try run("check .").stdout.ranges(of: ": survives the loss of any 1 machine").count == 2)
  }

  @Test func `notices and the last line fit the terminal`() throws {
    try directory.write(
      "c.yaml", "masters: 3\netcd: stacked\nscheduler: {lease: 5s}\nload_balancer: managed\n")
    let result = try run("check --fix c.yaml", columns: 50)
    #expect(result.stderr.contains("Changed c.yaml:") && result.stdout.contains("passed: "))
    for line in (result.stderr + result.stdout).split(separator: "\n") {
      #expect(line.count <= 50, "\(line)")
    }
  }
}
