import CommandTestSupport
import Foundation
import Testing

/// Advice that is followed word for word has the effect that it promises.
@Suite struct FollowedAdviceTests {
  @Test(arguments: [30, 20, 9]) func `the advised timings meet the takeover limit`(_ limit: Int)
    throws
  {
    func check(_ flags: String) throws -> Haplan.Result {
      let spec = Specs.spec(
        named: "c", "controlPlane:", "  count: 3", "  scheduler: {flags: [\(flags)]}",
        "  controllerManager: {flags: [\(flags)]}", "etcd: stacked",
        "requirements: {controllerTakeover: \(limit)s}")
      return try Haplan.run(["check", "-o", "json", "-"], text: spec)
    }
    let before = try check("--leader-elect-lease-duration=90s, --leader-elect-renew-deadline=60s")
    let help = try #require(before.findings().compactMap { $0["help"] as? String }.last)
    let flags = help.matches(of: /--[a-z-]+=[0-9.]+m?s/).map { String($0.0) }
    #expect(before.status == 1 && flags.count == 3, "\(help)")
    #expect(try check(flags.joined(separator: ", ")).status == 0)
  }

  @Test(arguments: [("cp1", "cp3", true), ("cp1", "cp2", false)])
  func `a tiebreaker is offered only if the load balancers survive too`(
    _ first: String, _ second: String, _ isEnough: Bool
  ) throws {
    let spec = Specs.spec(
      named: "c", "controlPlane:", "  nodes:", "    - {name: cp1, domains: {site: east}}",
      "    - {name: cp2, domains: {site: east}}", "    - {name: cp3, domains: {site: west}}",
      "etcd: stacked", "loadBalancers:",
      "  - {name: lb1, kind: haproxy, vip: 10.0.0.4, node: \(first)}",
      "  - {name: lb2, kind: haproxy, vip: 10.0.0.4, node: \(second)}")
    let text = try Haplan.run(["improve", "-"], text: spec).stdout
    #expect(text.contains("tiebreaker") == isEnough, "\(text)")
  }

  @Test(arguments: [("v1.33.2", true), ("", false)])
  func `removing --apiserver-count is safe in a spec, or for a known version`(
    _ version: String, _ isSafe: Bool
  )
    throws
  {
    let spec = Specs.spec(
      named: "c", version.isEmpty ? "profile: auto" : "kubernetesVersion: \(version)",
      "controlPlane:", "  count: 3", "  apiServer:", "    flags:", "      apiserver-count: 3",
      "      v: 2", "etcd: stacked")
    let fixed = try Haplan.run(["check", "--fix", "-"], text: spec).stdout
    #expect(fixed.contains("v: 2") && !fixed.contains("apiserver-count"))

    let flags = version.isEmpty ? [] : ["--kubernetes-version", version]
    let unit = try Haplan.run(
      [
        "check", "--fix", "--profile", "standard", "--stdin-filename", "kube-apiserver.service",
        "-",
      ] + flags,
      text: "[Service]\nExecStart=/usr/bin/kube-apiserver --apiserver-count=3 --v=2\n")
    #expect(unit.stdout.contains("--v=2") && unit.stdout.contains("apiserver-count") != isSafe)
  }

  @Test func `a mistake in every item of a list is reported once`() throws {
    let nodes = (1...3).map { "{name: cp\($0), hypervisor: esx\($0)}" }.joined(separator: ", ")
    let spec = Specs.spec(named: "c", "controlPlane: {nodes: [\(nodes)]}", "etcd: {type: stacked}")
    let messages = try Haplan.run(["check", "-o", "json", "-"], text: spec).problems()
      .compactMap { $0["message"] as? String }
    #expect(messages.count == 2, "\(messages)")
    #expect(messages.first?.hasSuffix("did you mean `domains: {hypervisor: esx1}`?") == true)
  }
}
