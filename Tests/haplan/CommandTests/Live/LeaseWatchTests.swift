import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The lease watch, `--wait`, `--context`, and cordons as a lock between operators.
@Suite struct LeaseWatchTests {
  @Test(.slow) func `a machine that has just died is caught, except by --quick`() throws {
    var cluster = RecordedCluster(3)
    cluster.machines[2].silence = 2
    let quick = try cluster.run("can-drain", "m1", "--quick")
    #expect(quick.stdout.contains("single snapshot") && quick.status == 0, "\(quick)")
    let watched = try cluster.run("can-drain", "m1")
    #expect(watched.stdout.contains("m3 is not responding") && watched.status == 1, "\(watched)")
  }

  @Test(.slow) func `status detects that no lease is renewed, as under a NOSPACE alarm`() throws {
    var cluster = RecordedCluster(3)
    cluster.start = Date() - 60
    for index in 0..<3 { cluster.machines[index].silence = 0 }
    let result = try cluster.run("status")
    #expect(
      result.stdout.contains("etcd is not accepting writes") && result.status == 1, "\(result)")
  }

  @Test(arguments: [true, false]) func `a skewed clock is not an outage`(_ hasEndpoints: Bool)
    throws
  {
    for skewed in [[2], [1, 2]] {
      var cluster = RecordedCluster(3)
      cluster.hasEndpoints = hasEndpoints
      for index in skewed { cluster.machines[index].skew = 90 }
      #expect(try cluster.run("can-drain", "m1").status == 0, "\(skewed)")
      #expect(try cluster.run("status").stdout.contains("everything is up"), "\(skewed)")
    }
  }

  @Test func `without leases the answer names its evidence`() throws {
    var cluster = RecordedCluster(3)
    cluster.broken = ["leases": "cat none"]
    let result = try cluster.run("can-drain", "m1")
    #expect(result.stdout.contains("endpoint of the kubernetes Service"), "\(result)")
    #expect(result.stdout.contains("no API server identity leases") && result.status == 0)
  }

  @Test func `a forbidden request names the permission, and blocks workers too`() throws {
    var cluster = RecordedCluster(3)
    cluster.refused = ["leases"]
    let result = try cluster.run("can-drain", "m1")
    #expect(result.stdout.contains("grant `list` on leases in kube-system") && result.status == 2)
    #expect(try cluster.run("can-drain", "w1").status == 2)
  }

  @Test(.slow) func `a pod that turns unready after the renewals is still seen`() throws {
    var degraded = RecordedCluster(3)
    degraded.machines[2].stopped = ["kube-apiserver"]
    let (directory, later) = (try TemporaryDirectory(), try TemporaryDirectory())
    _ = try degraded.install(in: later)
    var cluster = RecordedCluster(3)
    // The leases renew at once. The pods change within three seconds, so before the watch can end.
    let change = Int(Date().timeIntervalSince1970) + 3
    let laterPods = later.file("objects/pods").path
    cluster.broken = [
      "pods --selector tier":
        "if [ $(date +%s) -lt \(change) ]; then cat pods; else cat '\(laterPods)'; fi"
    ]
    var environment = try cluster.install(in: directory)
    environment["HAPLAN_SETTLE_SECONDS"] = "4"
    let result = try Haplan.run(["can-drain", "m1"], env: environment, cwd: directory.url)
    #expect(result.stdout.hasPrefix("cannot tell: etcd member m3"), "\(result)")
  }

  @Test(.slow) func `--wait survives a kubectl error`() throws {
    var cluster = RecordedCluster(3)
    cluster.broken = [
      "nodes --selector node-role.kubernetes.io/control-plane":
        "test -e failed && exec cat nodes; : >failed; echo 'connection refused' >&2; exit 1"
    ]
    let result = try cluster.run("can-drain", "m1", "--wait", "5m")
    #expect(
      result.stderr.contains("connection refused; retrying") && result.status == 0, "\(result)")
  }

  @Test func `--wait ends a request that hangs`() throws {
    var cluster = RecordedCluster(3)
    cluster.broken = ["nodes": "exec sleep 600"]
    let result = try cluster.run("can-drain", "m1", "--wait", "1s")
    #expect(result.stderr.contains("timed out after 1 s") && result.status == 2, "\(result)")
  }

  @Test func `--context applies next to paths`() throws {
    let directory = try TemporaryDirectory()
    let environment = try RecordedCluster(3).install(in: directory)
    try directory.write("health.txt", "https://10.0.0.2:2379 is healthy: committed\n")
    for paths in [["live:"], ["health.txt"], ["live:", "health.txt"]] {
      try directory.write("asked", "")
      _ = try Haplan.run(
        ["status", "--context", "other"] + paths, env: environment, cwd: directory.url)
      let asked = try directory.read("asked").split(separator: "\n")
      #expect(!asked.isEmpty && asked.allSatisfy { $0.contains("--context=other") }, "\(paths)")
    }
    let conflict = try RecordedCluster(3).run("can-drain", "m1", "live:a", "--context", "b")
    #expect(conflict.stderr.contains("--context b conflicts with live:a") && conflict.status == 2)
  }

  @Test func `operators who cordon first cannot all proceed`() throws {
    var cluster = RecordedCluster(3)
    for (cordoned, status) in [(0, 0), (1, 1), (2, 2)] as [(Int, Int32)] {
      cluster.machines[cordoned].isCordoned = true
      #expect(try cluster.run("can-drain", "m1").status == status, "\(cordoned + 1) cordoned")
    }
    #expect(try cluster.run("can-drain", "m1", "--all-cordoned").status == 0)
  }

  @Test func `JSON and gauges use the same states`() throws {
    var cluster = RecordedCluster(3)
    cluster.machines[2].stopped = ["kube-apiserver"]
    let json = try cluster.run("status", "-o", "json").stdout.filter { !$0.isWhitespace }
    #expect(json.contains(#""name":"etcd-member:m3","state":"unconfirmed""#), "\(json)")
    #expect(
      json.contains(#""name":"api-server:m3","state":"down""#) && json.contains(#""summary":{"#))
    let gauges = try cluster.run("status", "-o", "prometheus").stdout
    #expect(gauges.contains(#"class="etcd-member",name="m3",state="unconfirmed"} 1"#))
    #expect(gauges.contains(#"service="api-write",class="node"} 0"#))
    #expect(gauges.contains(#"node="m3"} 1"#) && !gauges.contains(#"node="m1"}"#))
    #expect(gauges.contains(#"haplan_query_success{context=""} 1"#))
    cluster.refused = ["nodes"]
    let unreachable = try cluster.run("status", "live:prod", "-o", "prometheus")
    #expect(unreachable.stdout.hasSuffix("haplan_query_success{context=\"prod\"} 0\n"))
  }
}
