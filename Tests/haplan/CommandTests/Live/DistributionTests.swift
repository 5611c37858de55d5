import CommandTestSupport
import TestSupport
import Testing

/// Running clusters of distributions that expose control-plane state in their own ways.
@Suite struct DistributionTests {
  @Test(.slow, arguments: Distribution.allCases)
  func `one of three nodes can be drained, but not a second`(
    _ distribution: Distribution
  ) throws {
    var cluster = RecordedCluster(3)
    let status = try cluster.installed(by: distribution).run("status")
    #expect(status.stdout.contains("everything is up") && status.status == 0, "\(status)")
    let healthy = try cluster.installed(by: distribution).run("can-drain", "m3")
    #expect(healthy.stdout.contains("identity lease renewed") && healthy.status == 0, "\(healthy)")
    cluster.machines[1].isReady = false
    for (machine, status) in [("m1", 1), ("m2", 0), ("m3", 1)] {
      let result = try cluster.installed(by: distribution).run("can-drain", machine)
      #expect(result.status == status, "\(machine): \(result)")
    }
  }

  @Test func `the kOps events cluster is evaluated`() throws {
    var cluster = RecordedCluster(3)
    cluster.machines[2].stopped = ["etcd-manager-events"]
    let result = try cluster.installed(by: .kops).run("can-drain", "m1")
    #expect(
      result.stdout.contains("the events etcd member on m3") && result.status == 1, "\(result)")
  }

  @Test func `a pod that is not ready counts as down`() throws {
    var cluster = RecordedCluster(3)
    cluster.machines[2].stopped = ["etcd"]
    let result = try run(["can-drain", "m1"], cluster)
    #expect(result.stdout.hasPrefix("no: draining m1 would leave 1 of 3 "))
    #expect(result.stdout.contains("etcd member m3 is not responding\n"))
    #expect(
      result.stdout.contains(/\nx m3 +down +up\n/)
        && result.stdout.hasSuffix("restore m3, then ask again\n"))
  }

  @Test func `an unready API server makes the state of its only etcd member unknown`() throws {
    var cluster = RecordedCluster(3)
    cluster.machines[2].stopped = ["kube-apiserver"]
    let local = try cluster.run("can-drain", "m1")
    #expect(local.stdout.hasPrefix("cannot tell: etcd member m3 is not confirmed up"), "\(local)")
    #expect(try cluster.run("can-drain", "m3").status == 0)
    cluster.listsAllMembers = true
    let listed = try cluster.run("can-drain", "m1")
    #expect(listed.stdout.contains("etcd members m2 and m3: pod is Ready"), "\(listed)")
    #expect(listed.stdout.contains(/(?s)Not checked.*the health of etcd members m2 and m3/))
    #expect(listed.status == 0)
  }

  /// A tool that cleans up objects may strip the status of a healthy pod.
  @Test func `pods without a status are not down`() throws {
    let directory = try TemporaryDirectory()
    let text = (1...3).map { number in
      """
      - {apiVersion: v1, kind: Pod, metadata: {name: etcd-m\(number)}, status: {},
         spec: {nodeName: m\(number), containers: [{command: [etcd, --name=m\(number)]}]}}
      - {apiVersion: v1, kind: Node, metadata: {name: m\(number), labels: {node-role.kubernetes.io/control-plane: ""}},
         status: {conditions: [{type: Ready, status: "True"}]}}

      """
    }
    try directory.write("dump.yaml", "apiVersion: v1\nkind: List\nitems:\n" + text.joined())
    let result = try Haplan.run(["status", "dump.yaml"], cwd: directory.url)
    #expect(
      result.stdout.contains("nothing is known to be down") && result.status == 0, "\(result)")
  }

  @Test(.slow) func `thousands of workers do not change the answer`() throws {
    let directory = try TemporaryDirectory()
    let masters = (1...3).map { "m\($0)  Ready  control-plane,etcd  9d  v1.33.1+rke2r1\n" }
    let workers = (1...5000).map { "w\($0)  Ready  <none>  9d  v1.33.1+rke2r1\n" }
    try directory.write(
      "nodes.txt", "NAME  STATUS  ROLES  AGE  VERSION\n" + (workers + masters).joined())
    for (machine, status) in [("m2", 0), ("w77", 0), ("m1,m2", 1)] {
      #expect(
        try Haplan.run(["can-drain", machine, "nodes.txt"], cwd: directory.url).status == status)
    }
  }

  /// The node keeps reporting Ready for up to a minute.
  @Test func `a silent API server means its machine is down, unless the kubelet reports otherwise`()
    throws
  {
    var cluster = RecordedCluster(3)
    cluster.machines[2].silence = 30
    cluster.machines[2].isInService = false
    #expect(try run(["status"], cluster).stdout.contains("m3 is not responding"))
    #expect(try run(["can-drain", "m1"], cluster).status == 1)
    cluster.listsAllMembers = true
    cluster.machines[2].stopped = ["kube-apiserver"]
    #expect(try run(["can-drain", "m1"], cluster).status == 0)
  }

  private func run(_ words: [String], _ cluster: RecordedCluster) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    return try Haplan.run(words, env: cluster.install(in: directory), cwd: directory.url)
  }
}
