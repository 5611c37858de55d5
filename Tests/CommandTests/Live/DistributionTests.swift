import Testing

/// Running clusters that tell of their control planes in ways of their own.
@Suite struct DistributionTests {
  enum Distribution: CaseIterable { case kubeadm, k3s, talos, kops, openshift, k0s }

  /// Three control-plane machines, with the objects by which each distribution tells of them.
  private func cluster(_ distribution: Distribution) -> RecordedCluster {
    var cluster = RecordedCluster(3)
    cluster.hasPods = distribution == .kubeadm
    func pods(_ name: String, _ words: [String]) -> [[String: Any]] {
      cluster.machines.map { machine in
        let spec: [String: Any] = [
          "nodeName": machine.name, "containers": [["name": name, "command": words]],
        ]
        let status: [String: Any] = [
          "phase": "Running", "conditions": [["type": "Ready", "status": "True"]],
        ]
        return cluster.object("Pod", ["name": "\(name)-\(machine.name)"], spec, status)
      }
    }
    switch distribution {
    case .kubeadm: break
    case .k3s: for index in 0..<3 { cluster.machines[index].votes = "" }
    case .talos:
      let server = ["/usr/local/bin/kube-apiserver", "--etcd-servers=https://127.0.0.1:2379"]
      cluster.further = [("tier=control-plane", pods("kube-apiserver", server))]
    case .kops:
      let manager = ["/bin/sh", "-c", "exec /etcd-manager --client-urls=https://__name__:4001"]
      let server = ["/usr/local/bin/kube-apiserver", "--etcd-servers=https://127.0.0.1:4001"]
      cluster.further = [
        (
          "k8s-app in",
          pods("etcd-manager-main", manager) + pods("etcd-manager-events", manager)
            + pods("kube-apiserver", server)
        )
      ]
    case .openshift:
      var list = cluster.object("ConfigMap", ["name": "etcd-endpoints"], [:], [:])
      list["data"] = ["1a": "10.0.0.1", "2b": "10.0.0.2", "3c": "10.0.0.3"]
      cluster.further = [("configmap etcd-endpoints", [list])]
      cluster.version = "v1.33.1 (openshift)"
    case .k0s:
      let members = cluster.machines.enumerated().map { number, machine in
        let status: [String: Any] = [
          "peerAddress": "10.0.0.\(number + 1)", "memberID": "a\(number)",
          "conditions": [["type": "Joined", "status": "True"]],
        ]
        return cluster.object("EtcdMember", ["name": machine.name], [:], status)
      }
      cluster.further = [("etcdmembers.etcd.k0sproject.io", members)]
      cluster.version = "v1.33.1+k0s"
    }
    return cluster
  }

  @Test(arguments: Distribution.allCases) func `one of three may go, and no second one`(
    _ distribution: Distribution
  ) throws {
    var cluster = cluster(distribution)
    #expect(try run(["status"], cluster).stdout.contains("survives any 1 machine"))
    for machine in ["m1", "m2", "m3"] {
      #expect(try run(["can-drain", machine], cluster).status == 0, "\(machine)")
    }
    cluster.machines[1].isReady = false
    for (machine, status) in [("m1", 1), ("m2", 0), ("m3", 1)] {
      #expect(try run(["can-drain", machine], cluster).status == status, "\(machine)")
    }
  }

  @Test func `a pod that is not ready is missed`() throws {
    var cluster = RecordedCluster(3)
    cluster.machines[2].stopped = ["etcd"]
    let result = try run(["can-drain", "m1"], cluster)
    #expect(
      result.stdout == "no: without m1, 1 of 3 voters up (m2), quorum 2; "
        + "etcd member m3 is not responding, so restore it first\n")
    cluster.machines[2].stopped = ["kube-apiserver"]
    #expect(try run(["can-drain", "m1"], cluster).status == 0)
  }

  /// What a program that tidies objects up has taken away is not missing in the cluster.
  @Test func `pods without a status are not down`() throws {
    let folder = try Folder()
    let text = (1...3).map { number in
      """
      - {apiVersion: v1, kind: Pod, metadata: {name: etcd-m\(number)}, status: {},
         spec: {nodeName: m\(number), containers: [{command: [etcd, --name=m\(number)]}]}}
      - {apiVersion: v1, kind: Node, metadata: {name: m\(number), labels: {node-role.kubernetes.io/control-plane: ""}},
         status: {conditions: [{type: Ready, status: "True"}]}}

      """
    }
    try folder.write("dump.yaml", "apiVersion: v1\nkind: List\nitems:\n" + text.joined())
    #expect(
      try Haplan.run(["status", "dump.yaml"], cwd: folder.url).stdout
        .hasSuffix("  now: everything is up\n"))
  }

  @Test func `thousands of workers change no answer`() throws {
    let folder = try Folder()
    let masters = (1...3).map { "m\($0)  Ready  control-plane,etcd  9d  v1.33.1+rke2r1\n" }
    let workers = (1...5000).map { "w\($0)  Ready  <none>  9d  v1.33.1+rke2r1\n" }
    try folder.write(
      "nodes.txt", "NAME  STATUS  ROLES  AGE  VERSION\n" + (workers + masters).joined())
    for (machine, status) in [("m2", 0), ("w77", 0), ("m1,m2", 1)] {
      #expect(
        try Haplan.run(["can-drain", machine, "nodes.txt"], cwd: folder.url).status == status)
    }
  }

  /// The node says Ready for up to a minute longer.
  @Test func `a machine whose API server falls silent is gone, unless its kubelet says more`()
    throws
  {
    var cluster = RecordedCluster(3)
    cluster.machines[2].silence = 20
    #expect(try run(["can-drain", "m1"], cluster).status == 0)
    cluster.machines[2].silence = 30
    #expect(try run(["status"], cluster).stdout.contains("now: m3 is not responding"))
    #expect(try run(["can-drain", "m1"], cluster).status == 1)
    cluster.machines[2].stopped = ["kube-apiserver"]
    #expect(try run(["can-drain", "m1"], cluster).status == 0)
  }

  private func run(_ words: [String], _ cluster: RecordedCluster) throws -> Haplan.Result {
    let folder = try Folder()
    return try Haplan.run(words, env: cluster.install(in: folder), cwd: folder.url)
  }
}
