import CommandTestSupport
import TestSupport
import Testing

/// `diff` says why it fails, and mentions the changes that it cannot compare.
@Suite struct FailureReasonTests {
  private func diff(from old: [String: String], to new: [String: String]) throws -> Haplan.Result {
    let files = try TemporaryDirectory()
    for (path, text) in old { try files.write("old/\(path)", text) }
    for (path, text) in new { try files.write("new/\(path)", text) }
    return try files.haplan("diff old new")
  }

  private func diff(from old: String, to new: String) throws -> Haplan.Result {
    try diff(from: ["cluster.yaml": old], to: ["cluster.yaml": new])
  }

  private static func spec(
    nodes: Int = 3, scheduler: String = "", manager: String = "", more: String = ""
  ) -> String {
    """
    name: prod
    controlPlane:
      count: \(nodes)
      scheduler: {flags: {\(scheduler)}}
      controllerManager: {flags: {\(manager)}}
    etcd: stacked
    \(more)

    """
  }

  @Test func `only a worse figure makes a cluster worse`() throws {
    let fewer = try diff(from: Self.spec(nodes: 5), to: Self.spec())
    #expect(fewer.status == 1 && fewer.stdout.contains("prod (worse)"), "\(fewer.stdout)")

    let even = try diff(from: Self.spec(), to: Self.spec(nodes: 4))
    #expect(even.status == 1 && even.stdout.contains("prod (new finding)"), "\(even.stdout)")
    #expect(!even.stdout.contains("worse"))
  }

  @Test func `a repaired timing is no baseline, but another component's and a limit are`() throws {
    let faulty = "leader-elect-lease-duration: 11s"
    #expect(try diff(from: Self.spec(scheduler: faulty), to: Self.spec()).status == 0)

    let slower = try diff(
      from: Self.spec(scheduler: faulty), to: Self.spec(manager: "leader-elect-lease-duration: 40s")
    )
    #expect(slower.status == 1 && slower.stdout.contains("prod (worse)"), "\(slower.stdout)")

    let limit = "requirements: {controllerTakeover: 30s}"
    let overLimit = Self.spec(scheduler: "leader-elect-lease-duration: 40s", more: limit)
    #expect(try diff(from: Self.spec(scheduler: faulty, more: limit), to: overLimit).status == 1)
  }

  @Test(arguments: [("15s", Int32(0)), ("60s", 1)])
  func `a longer lease fails even if the nodes are unknown`(lease: String, status: Int32) throws {
    let config =
      "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: 10.4.0.9:6443\n"
    let flag =
      "controllerManager: {extraArgs: [{name: leader-elect-lease-duration, value: \(lease)}]}\n"
    #expect(
      try diff(from: ["kubeadm.yaml": config], to: ["kubeadm.yaml": config + flag]).status == status
    )
  }

  private static func units(members: Int, state: (Int) -> String) -> [String: String] {
    let list = (1...members).map { "e\($0)=http://10.4.0.\($0):2380" }.joined(separator: ",")
    return Dictionary(
      uniqueKeysWithValues: (1...members).map { number in
        let address = "http://10.4.0.\(number)"
        let flags = [
          "name=e\(number)", "initial-cluster=\(list)", "initial-cluster-state=\(state(number))",
          "initial-advertise-peer-urls=\(address):2380", "listen-peer-urls=\(address):2380",
          "advertise-client-urls=\(address):2379", "listen-client-urls=\(address):2379",
        ]
        return (
          "e\(number)/etcd.service",
          "[Service]\nExecStart=/usr/bin/etcd --\(flags.joined(separator: " --"))\n"
        )
      })
  }

  @Test(arguments: ["new", "existing"])
  func `members that would start as new get a notice, which does not fail the run`(state: String)
    throws
  {
    let result = try diff(
      from: Self.units(members: 3) { _ in "new" },
      to: Self.units(members: 5) { $0 > 3 ? state : "new" })
    #expect(result.status == 0, "\(result.stdout)")
    #expect(
      result.stdout.contains("`haplan migrate` prints the steps") == (state == "new"),
      "\(result.stdout)")
  }

  @Test func `a computed address keeps kube-vip known`() throws {
    func inventory(vip: String) -> [String: String] {
      [
        "hosts.ini":
          "[kube_control_plane]\nm1\nm2\nm3\n[etcd:children]\nkube_control_plane\n[kube_node]\nw1\n",
        "group_vars/all.yml":
          "kube_vip_enabled: true\nkube_vip_controlplane_enabled: true\nkube_vip_arp_enabled: true\n"
          + "kube_vip_address: \(vip)\nloadbalancer_apiserver: {address: \(vip), port: 6443}\n",
      ]
    }
    let result = try diff(
      from: inventory(vip: "10.4.0.9"), to: inventory(vip: "\"{{ subnet | ipaddr(9) }}\""))
    #expect(result.status == 0, "\(result.stdout)")
  }
}
