import Fixing
import Foundation
import PipelineTestSupport
import Reports
import Rules
import Testing

/// One proxy config that runs on several machines is fixed once.
@Suite struct SharedConfigFixTests {
  @Test(arguments: [
    ("lb-health-check-tcp-only", 3, " check"), ("lb-no-health-check", 3, ""),
    ("lb-backend-missing", 2, " check"),
  ])
  func `a fix edits a shared config once`(rule: String, backendCount: Int, options: String) throws {
    let nodes = (1...3).map { "m\($0) ansible_host=10.8.0.\($0)\n" }.joined()
    let backends = (1...backendCount).map { "  server m\($0) 10.8.0.\($0):6443\(options)\n" }
    let holders = (1...2).map { number in
      (
        "lb/keepalived-gate\(number).conf",
        "vrrp_instance api {\n  interface eth0\n  virtual_router_id 8\n  priority 10\(number)\n  virtual_ipaddress {\n    10.8.0.9\n  }\n}\n"
      )
    }
    let repository = try TestRepository(
      holders + [
        ("hosts.ini", "[kube_control_plane]\n\(nodes)[etcd:children]\nkube_control_plane\n"),
        ("lb/haproxy.cfg", "defaults\n  mode tcp\nlisten api\n  bind *:6443\n" + backends.joined()),
      ])
    let runner = CommandRunner(repository: repository)
    try #require(runner.check.findings.contains { $0.rule == rule })

    runner.fix(unsafe: true)
    #expect(!runner.check.findings.contains { $0.rule == rule })
    let config = try String(contentsOfFile: repository.path + "/lb/haproxy.cfg", encoding: .utf8)
    #expect(config.ranges(of: "server m3 ").count == 1 && config.ranges(of: "httpchk").count == 1)
  }
}
