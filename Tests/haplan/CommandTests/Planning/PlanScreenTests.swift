import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The text of `plan` has the verdict, the machines, the alternative and the next command.
@Suite struct PlanScreenTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  private func plan(_ arguments: String...) throws -> String {
    try Haplan.run(["plan", "-o", "text"] + arguments, env: ["COLUMNS": "200"], cwd: directory.url)
      .stdout
  }

  @Test func `the next command never overwrites a file`() throws {
    for file in ["cluster.yaml", "planned.yaml", "planned-2.yaml"] {
      #expect(try plan("--zones", "3").hasSuffix("\n  haplan plan --zones 3 > \(file)\n"))
      try directory.write(file, "")
    }
  }

  @Test func `an existing cluster gets everything that changes`() throws {
    try directory.write(
      "old.yaml",
      """
      controlPlane:
        count: 2
        apiServer: {flags: {etcd-servers: "https://10.5.0.1:2379"}}
      etcd:
        topology: external
        members: [{name: db1, address: 10.5.0.1}, {name: db2, address: 10.5.0.2}]
      """)
    let text = try plan("old.yaml")
    #expect(text.contains(/etcd-1 \(new\) +etcd\n/) && !text.contains("ZONE"))
    #expect(text.contains(/Changes +add etcd-1\n +list every etcd member in --etcd-servers\n/))
  }

  @Test func `the largest and the undersized server are left for workloads`() throws {
    try directory.write(
      "servers.csv",
      """
      name,ip,rack,cpus,ram
      big,10.5.0.1,r1,48.0,"262,144"
      tiny,10.5.0.2,r1,4.0,"1,024"
      fit,10.5.0.3,r1,4.0,"8,192"
      b,10.5.0.4,r2,4.0,"8,192"
      c,10.5.0.5,r3,4.0,"8,192"
      """)
    let text = try plan("servers.csv")
    #expect(text.contains(/fit +r1 +control plane/) && !text.contains("Not read"), "\(text)")
  }

  @Test func `without arguments, plan shows four examples`() throws {
    let result = try Haplan.run(["plan"])
    #expect(result.status == 2 && result.stderr.ranges(of: "\n  haplan plan ").count == 4)
  }
}
