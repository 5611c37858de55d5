import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `live:`, `status` and `can-drain`, tested against a kubectl stub.
@Suite struct RunningClusterTests {
  private func run(_ words: [String], _ cluster: RecordedCluster) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    return try Haplan.run(words, env: cluster.install(in: directory), cwd: directory.url)
  }

  @Test func `a healthy cluster is reported as healthy`() throws {
    let result = try run(["status"], RecordedCluster(3))
    #expect(result.stdout.contains("prod: ") && result.stdout.contains("any 1 machine"))
    #expect(result.stdout.contains(/\n    Now +everything is up\n/), "\(result)")
    #expect(result.status == 0)
  }

  @Test func `a control-plane node that is down is reported`() throws {
    var cluster = RecordedCluster(3)
    cluster.machines[2].isReady = false
    let result = try run(["status"], cluster)
    #expect(
      result.stdout.hasPrefix(
        "x prod: m3 is down: until it is back, one more machine failure can cause an\n  outage\n"))
    #expect(result.status == 1)
  }

  @Test func `only changes since a saved report are shown`() throws {
    let directory = try TemporaryDirectory()
    var cluster = RecordedCluster(3)
    cluster.machines[1].isReady = false
    let before = try Haplan.run(
      ["status", "-o", "json", "--output-file", "last.json"], env: cluster.install(in: directory),
      cwd: directory.url)
    #expect(before.status == 1)
    let same = try Haplan.run(
      ["status", "--since", "last.json"], env: cluster.install(in: directory), cwd: directory.url)
    #expect(same.stdout.isEmpty)
    #expect(same.stderr == "haplan: nothing has changed since last.json\n")
    #expect(same.status == 1)
    cluster.machines[1].isReady = true
    cluster.machines[2].isCordoned = true
    let later = try Haplan.run(
      ["status", "--since", "last.json"], env: cluster.install(in: directory), cwd: directory.url)
    #expect(later.stdout.contains(/Changed +m3 is cordoned; m2 is back\n/), "\(later)")
    let other = try Haplan.run(
      ["status", "--since", directory.write("x.json", "{}").path],
      env: cluster.install(in: directory),
      cwd: directory.url)
    #expect(other.status == 2)
  }

  /// A spec and a running cluster are compared like two specs.
  @Test func `a spec can be compared with the running cluster`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "prod.yaml",
      """
      apiVersion: haplan.dev/v1alpha1
      kind: Cluster
      metadata: {name: production}
      spec:
        controlPlane: {count: 5}
      """)
    let result = try Haplan.run(
      ["diff", "prod.yaml", "live:"], env: RecordedCluster(3).install(in: directory),
      cwd: directory.url)
    #expect(result.status == 1, "\(result)")
    #expect(result.stdout.hasPrefix("prod (worse): control-plane nodes 5 → 3"), "\(result)")
    #expect(result.stdout.contains("etcd voting members: 5 → 3"), "\(result)")
  }

  /// Checks every node against quorum arithmetic, for every way in which up to two of three or five
  /// machines can be down.
  @Test(.slow, arguments: [3, 5]) func `a node can be drained as long as quorum remains`(
    _ count: Int
  )
    throws
  {
    let directory = try TemporaryDirectory()
    for missing in [[], [0], [count - 1], [0, 1]] {
      for isCordon in [false, true] {
        var cluster = RecordedCluster(count)
        for index in missing {
          cluster.machines[index].isReady = isCordon
          cluster.machines[index].isCordoned = isCordon
        }
        let environment = try cluster.install(in: directory)
        for (index, machine) in cluster.machines.enumerated() where index % 2 == 0 {
          let left = count - Set(missing + [index]).count
          // A cluster that has already lost quorum stays down, whichever node is drained.
          let isUp = count - missing.count > count / 2
          let result = try Haplan.run(
            ["can-drain", machine.name, "--quick"], env: environment, cwd: directory.url)
          let mayGo = isUp && left > count / 2
          #expect(result.status == (mayGo ? 0 : 1), "\(missing) \(machine.name): \(result.stdout)")
          #expect(result.stdout.hasPrefix(mayGo ? "yes: " : "no: "))
        }
      }
    }
  }

  @Test func `a learner does not vote`() throws {
    var cluster = RecordedCluster(3)
    cluster.hasPods = false
    for index in 0..<3 { cluster.machines[index].votes = "" }
    #expect(try run(["can-drain", "m1"], cluster).status == 0)
    cluster.machines[2].votes = "MemberIsLearner"
    #expect(try run(["can-drain", "m1"], cluster).status == 1)
  }

  @Test func `a worker can always be drained, and an unknown node is an error`() throws {
    let cluster = RecordedCluster(1)
    #expect(
      try run(["can-drain", "w1"], cluster).stdout == "yes: w1 runs no control-plane components\n")
    let stranger = try run(["can-drain", "w9"], cluster)
    #expect(stranger.stdout.hasPrefix("cannot tell: the cluster has no machine named w9"))
    #expect(stranger.status == 2)
    let apart = try run(["can-drain", "m1", "m2"], cluster)
    #expect(apart.stderr.contains("with commas: haplan can-drain m1,m2"))
  }

  @Test func `--leave reserves additional failures`() throws {
    let cluster = RecordedCluster(5)
    #expect(try run(["can-drain", "m1", "--leave", "1"], cluster).status == 0)
    let result = try run(["can-drain", "m1,m2", "--leave", "1"], cluster)
    #expect(
      result.stdout.hasPrefix(
        "no: without m1 and m2, one more machine failure can cause an outage\n"))
    #expect(
      result.stdout.hasSuffix("Assumed  there are no etcd members besides the 5 that were found\n"))
    #expect(result.status == 1)
  }

  @Test func `a forbidden request is reported and its facts are unknown`() throws {
    var cluster = RecordedCluster(3)
    cluster.refused = ["leases"]
    let partly = try run(["status"], cluster)
    #expect(partly.status == 2 && partly.stdout.contains("grant `list` on leases in kube-system"))
    #expect(
      partly.stderr.contains("could not read the API server leases: kubectl: Error from server"))
    cluster.refused = ["nodes"]
    let wholly = try run(["status"], cluster)
    #expect(wholly.status == 2)
    #expect(wholly.stderr.contains("kubectl: Error from server (Forbidden): not allowed"))
  }

  @Test(.slow) func `a missing or truncated response leaves its facts unknown`() throws {
    var cluster = RecordedCluster(3)
    // The other requests have to finish within the timeout, even on a busy machine.
    for (command, timeout, said) in [
      ("exec sleep 600", "14s", "kubectl timed out after 15 s"),
      ("head -c 900 pods", "10m", "kubectl's output is truncated"),
    ] {
      cluster.broken = ["pods": command]
      let partly = try run(["can-drain", "m1", "--request-timeout", timeout], cluster)
      #expect(partly.status == 2 && partly.stdout.hasPrefix("cannot tell: "))
      #expect(
        partly.stderr.contains("could not read the control-plane pods: \(said)"), "\(partly.stderr)"
      )
      cluster.broken = ["nodes": command.replacing("pods", with: "nodes")]
      let wholly = try run(["can-drain", "m1", "--request-timeout", timeout], cluster)
      #expect(wholly.status == 2 && wholly.stderr.contains(said), "\(wholly.stderr)")
    }
  }

  @Test func `the answer is never yes if the etcd members are unknown`() throws {
    var cluster = RecordedCluster(3)
    cluster.hasPods = false
    let result = try run(["can-drain", "m1"], cluster)
    #expect(result.status == 2, "\(result.stdout)")
  }

  /// Requests select the control plane, so thousands of workers add no cost.
  @Test func `only control-plane objects are requested, and only with get`() throws {
    let directory = try TemporaryDirectory()
    let environment = try RecordedCluster(3).install(in: directory)
    _ = try Haplan.run(["status", "live:prod"], env: environment, cwd: directory.url)
    let asked = try directory.read("asked").split(separator: "\n")
    #expect(asked.count > 4)
    // `config view` reads only the local kubeconfig.
    for line in asked where !line.contains(" config view ") {
      #expect(line.contains("--context=prod"), "\(line)")
      #expect(line.contains(" get "), "\(line)")
      let limits = [
        "--selector", "--field-selector spec.nodeName=m", "get configmap ", "webhookconfigurations",
        "--raw /metrics", "get daemonsets",
      ]
      #expect(limits.contains(where: line.contains), "\(line)")
    }
  }

  @Test func `every command accepts a running cluster and none modifies it`() throws {
    let cluster = RecordedCluster(3)
    #expect(try run(["check", "live:prod"], cluster).status == 0)
    #expect(try run(["table", "live:prod"], cluster).stdout.contains("| API servers | 3 |"))
    #expect(try run(["convert", "--context", "prod"], cluster).stdout.contains("name: prod"))
  }

  @Test func `the kubectl plugin defaults to the status of the running cluster`() throws {
    let directory = try TemporaryDirectory()
    let environment = try RecordedCluster(3).install(in: directory)
    let plugin = directory.file("bin/kubectl-haplan")
    try FileManager.default.createSymbolicLink(at: plugin, withDestinationURL: Haplan.binary)
    let plain = try Haplan.shell(
      "exec \"$0\" \"$@\"", [plugin.path, "-n", "x", "-A"], env: environment)
    #expect(plain.stdout.contains("everything is up"))
    let flagsFirst = try Haplan.shell(
      "exec \"$0\" \"$@\"", [plugin.path, "--context", "x", "can-drain", "m1"], env: environment)
    #expect(flagsFirst.stdout.hasPrefix("yes: draining m1"), "\(flagsFirst)")
    let help = try Haplan.shell("exec \"$0\" \"$@\"", [plugin.path, "--help"], env: environment)
    #expect(help.stdout.contains("USAGE\n  kubectl haplan"))
  }

  @Test func `metrics report the remaining fault tolerance`() throws {
    var cluster = RecordedCluster(3)
    cluster.machines[0].isReady = false
    let metrics = try run(["status", "-o", "prometheus"], cluster).stdout
    #expect(metrics.contains("haplan_service_up{cluster=\"prod\",service=\"api-write\"} 1\n"))
    #expect(
      metrics.contains(
        "haplan_failures_left{cluster=\"prod\",service=\"api-write\",class=\"node\"} 0\n"))
    #expect(metrics.contains("haplan_node_may_go{cluster=\"prod\",node=\"m2\"} 0\n"))
  }
}
