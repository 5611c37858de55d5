import ClusterModel
import Rules
import Testing

/// Some installers support more member counts than etcd recommends, and others fewer.
@Suite struct InstallerQuorumTests {
  /// With fencing, a two-node OpenShift cluster continues on one node.
  @Test(arguments: [
    ("replicas: 1", "error[etcd-single-member]"), ("replicas: 2", "error[etcd-two-members]"),
    ("replicas: 2, fencing: {credentials: []}", ""),
    ("replicas: 4", "note[etcd-even-member-count]"),
    ("replicas: 6", "error[etcd-even-member-count]"),
  ])
  func `OpenShift supports four members, and two with fencing`(pool: String, findings: String)
    throws
  {
    let config = """
      apiVersion: v1
      baseDomain: shop.test
      metadata: {name: shop}
      controlPlane: {name: master, \(pool)}
      compute: [{name: worker, replicas: 2}]
      platform: {none: {}}

      """
    try Checked(files: ["install-config.yaml": config]).findings(in: .quorum).expect(findings)
  }

  /// Checks three kOps instance groups. `size` is that of the first, and `events` has the groups of that cluster.
  private func checkKops(size: String = "minSize: 1, maxSize: 1", events: String = "abc") throws
    -> Checked
  {
    func members(_ groups: String) -> String {
      groups.map { "{name: \($0), instanceGroup: \($0)}" }.joined(separator: ", ")
    }
    let cluster = """
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: shop.test}
      spec:
        etcdClusters:
          - {name: main, etcdMembers: [\(members("abc"))]}
          - {name: events, etcdMembers: [\(members(events))]}
        subnets: [{name: a, zone: a}, {name: b, zone: b}, {name: c, zone: c}]

      """
    let groups = "abc".map { group in
      """
      ---
      apiVersion: kops.k8s.io/v1alpha2
      kind: InstanceGroup
      metadata: {name: \(group), labels: {kops.k8s.io/cluster: shop.test}}
      spec: {role: Master, subnets: [\(group)], \(group == "a" ? size : "minSize: 1, maxSize: 1")}

      """
    }
    return try Checked(files: ["kops.yaml": cluster + groups.joined()])
  }

  @Test(arguments: [
    ("minSize: 1, maxSize: 1", false), ("minSize: 1, maxSize: 2", true), ("minSize: 1", false),
    ("minSize: 2", true),
  ])
  func `kOps requires one machine for each member`(size: String, isRejected: Bool) throws {
    try checkKops(size: size).findings(of: "etcd-auto-scaling-group")
      .expect(isRejected ? "error[etcd-auto-scaling-group]" : "")
  }

  @Test(arguments: [("abc", ""), ("a", "error[etcd-multi-cluster-members-inconsistent]")])
  func `kOps requires the same members in each etcd cluster`(events: String, findings: String)
    throws
  {
    try checkKops(events: events).findings(in: .quorum).expect(findings)
  }

  @Test(arguments: ["10.7.1.1:19001", "10.7.1.1:19001 10.7.1.2:19001"])
  func `MicroK8s grows with its own command`(voters: String) throws {
    let status = """
      microk8s is running
      high-availability: no
        datastore master nodes: \(voters)
        datastore standby nodes: none

      """
    let found = try Checked(files: ["status.txt": status]).findings(in: .quorum)
    #expect(found.map(\.concernsTopology) == [false])
    #expect(found.text.contains("microk8s add-node"))
  }

  /// The member list has three members, and the nodes show that the third is no longer at its address.
  @Test(arguments: [
    ("x3", "etcd member e3 (a3a3a3a3a3a3a3a3) is not on any known machine"),
    ("e3", "etcd member e3 is listed at 10.7.1.3, but node e3 is now at 10.7.1.9"),
  ])
  func `a member whose machine is gone or has moved cannot vote`(node: String, text: String) throws
  {
    let nodes = [("e1", 1), ("e2", 2), (node, 9)].map { name, host in
      """
      - kind: Node
        metadata:
          name: \(name)
          labels: {node-role.kubernetes.io/control-plane: ''}
          annotations: {kubeadm.alpha.kubernetes.io/cri-socket: /run/containerd.sock}
        status: {addresses: [{type: InternalIP, address: 10.7.1.\(host)}], nodeInfo: {kubeletVersion: v1.33.1}}

      """
    }
    try Checked(files: [
      "members.txt": ("vvv" as Members).memberList,
      "nodes.yaml": "apiVersion: v1\nkind: List\nitems:\n" + nodes.joined(),
    ]).findings(of: "etcd-stale-member").expect("error[etcd-stale-member]", text: text)
  }

  @Test func `a Cluster API control plane is one group of several machines`() throws {
    let controlPlane = """
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: {name: shop}
      spec: {replicas: 3}

      """
    try Checked(files: ["control-plane.yaml": controlPlane]).findings(in: .quorum).expect("")
  }
}
