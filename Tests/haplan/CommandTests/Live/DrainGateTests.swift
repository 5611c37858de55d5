import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The parts of `can-drain` that scripts rely on: codes, overrides and fresh evidence.
@Suite struct DrainGateTests {
  private func report(_ result: Haplan.Result) throws -> [String: Any] {
    try #require(JSONSerialization.jsonObject(with: Data(result.stdout.utf8)) as? [String: Any])
  }

  private func unchecked(_ report: [String: Any]) -> [String] {
    (report["unchecked"] as? [[String: String]] ?? []).compactMap { $0["code"] }
  }

  @Test func `--skip overrides one check, and the answer says so`() throws {
    var cluster = RecordedCluster(3)
    cluster.machines[1].isCordoned = true
    let refused = try report(cluster.run("can-drain", "m1", "--quick", "-o", "json"))
    #expect(refused["reason"] as? String == "cordons")
    let skipped = try report(
      cluster.run("can-drain", "m1", "--quick", "--skip", "cordons", "-o", "json"))
    #expect(
      skipped["reason"] as? String == "safe" && skipped["skipped"] as? [String] == ["cordons"])
    #expect(unchecked(skipped) == ["load-balancer", "leases", "host-config"])
    cluster.machines[2].isReady = false
    let outage = try cluster.run("can-drain", "m1", "--quick", "--skip", "cordons")
    #expect(outage.status == 1 && outage.stdout.contains("Skipped  cordons"), "\(outage)")
    #expect(try cluster.run("can-drain", "m1", "--skip", "outage").stderr.contains("webhooks"))
  }

  @Test func `a yes names the omitted rule in text, JSON and gauges`() throws {
    var cluster = RecordedCluster(3)
    cluster.refused = ["validatingwebhookconfigurations"]
    let text = try cluster.run("can-drain", "w1", "--quick").stdout
    #expect(text.contains("Not checked  the admission webhooks (grant `list`"), "\(text)")
    let json = try report(cluster.run("can-drain", "w1", "--quick", "-o", "json"))
    #expect(unchecked(json).contains("webhooks"))
    let gauges = try cluster.run("status", "-o", "prometheus").stdout
    #expect(gauges.contains(#"node="m1",check="webhooks"} 1"#), "\(gauges)")
  }

  /// The API server on m3 is down, so only etcdctl confirms its member. m2 is cordoned at first.
  @Test(.slow, arguments: [true, false])
  func `after a retry, only a command confirms a member`(isCommand: Bool) throws {
    var cluster = RecordedCluster(3)
    cluster.machines[2].stopped = ["kube-apiserver"]
    let (directory, later) = (try TemporaryDirectory(), try TemporaryDirectory())
    _ = try cluster.install(in: later)
    cluster.machines[1].isCordoned = true
    cluster.broken = [
      "validatingwebhook": "cp '\(later.file("objects/nodes").path)' nodes; cat none"
    ]
    let environment = try cluster.install(in: directory)
    let health = (1...3).map { "https://10.0.0.\($0):2379 is healthy: committed\n" }
    try directory.write("health.txt", health.joined())
    let source = isCommand ? ["--from-command", "cat health.txt"] : ["health.txt"]
    let result = try Haplan.run(
      ["can-drain", "m1", "live:", "--wait", isCommand ? "5m" : "20s"] + source, env: environment,
      cwd: directory.url)
    #expect(result.stderr.contains("m2 is cordoned"), "\(result)")
    #expect((result.status == 0) == isCommand, "\(result)")
    #expect(isCommand || result.stdout.contains("depends on health.txt"), "\(result)")
  }

  @Test func `a member that is not confirmed is not counted as up`() throws {
    var cluster = RecordedCluster(5)
    cluster.machines[4].stopped = ["kube-apiserver"]
    let result = try cluster.run("can-drain", "m1", "--quick")
    #expect(result.status == 0 && !result.stdout.contains("4 of 5"), "\(result)")
    #expect(result.stdout.contains(/(?s)Not checked.*the health of etcd member m5/), "\(result)")
    #expect(result.stdout.contains(/\nx m5 +unknown +down\n/), "\(result)")
  }
}
