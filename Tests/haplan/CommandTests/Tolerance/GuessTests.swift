import CommandTestSupport
import TestSupport
import Testing

/// A guess excuses no fault, and a doubt invents none.
@Suite(.slow) struct GuessTests {
  @Test(arguments: [
    ("apiServer: {flags: {etcd-servers: ''}}", 1),
    ("apiServer: {flags: {etcd-servers: 'https://127.0.0.1:2379'}}", 0),
    ("flags: [--leader-elect=false, --leader-elect=true]", 2),
    ("flags: [--leader-elect=true]", 0),
    ("scheduler: [--leader-elect-renew-deadline=20s]", 1),
    ("scheduler: [--leader-elect-renew-deadline=10s]", 0),
    ("loadBalancer: {type: elb, backends: []}", 1),
    ("loadBalancer: {type: elb, backends: {first: '10.7.0.1:6443'}}", 1),
    ("loadBalancer: {type: elb, backends: [10.7.0.1, 10.7.0.2, 10.7.0.3]}", 0),
  ])
  func `an empty, repeated or unread setting is reported`(line: String, status: Int32) throws {
    let files = try TemporaryDirectory(files: ["c.yaml": "masters: 3\netcd: stacked\n\(line)\n"])
    let result = try files.haplan("check --fail-on warning c.yaml")
    #expect(result.status == status, "\(result.stdout)")
  }

  @Test(arguments: [("x: 1, y: 1, z: 1", false), ("x: 2, z: 1", true)])
  func `stacked members stay in their stated zones`(zones: String, losesQuorum: Bool) throws {
    let spec =
      "controlPlane: {zones: {x: 3, y: 1, z: 1}}\netcd: {topology: stacked, zones: {\(zones)}}"
    let result = try TemporaryDirectory(files: ["c.yaml": spec]).haplan(
      "what-if --fail zone=x c.yaml")
    #expect(result.stdout.contains(losesQuorum ? /quorum +down/ : /quorum +up/), "\(result)")
  }

  @Test(arguments: [("10s", 1), ("14s", 0)])
  func `the last value of a repeated lease is checked`(lease: String, status: Int32) throws {
    let files = try TemporaryDirectory(files: [
      "hosts.ini": SampleConfig.inventory,
      "group_vars/all.yml":
        "kube_kubeadm_controller_extra_args: {leader-elect-lease-duration: \(lease)}",
    ])
    let result = try files.haplan("check .")
    #expect(result.status == status && result.stdout.contains("warning["), "\(result.stdout)")
  }

  @Test(arguments: [("db.shop.internal:2379", 0), ("10.7.1.1:2380", 1)])
  func `an unresolved etcd name is no outage`(endpoint: String, status: Int32) throws {
    let etcd = """
      etcd:
        external: {endpoints: ['http://10.7.1.1:2379', 'http://10.7.1.2:2379', 'http://10.7.1.3:2379']}
      apiServer:
        extraArgs: [{name: etcd-servers, value: 'http://\(endpoint)'}]
      """
    let files = try TemporaryDirectory(files: ["kubeadm.yaml": SampleConfig.kubeadm + etcd])
    #expect(try files.haplan("check --control-planes 3 .").status == status)
  }

  @Test func `an endpoint belongs to the member that has its address`() throws {
    let members = "[etcd]\ndb1\ndb2 ansible_host=10.7.1.2\ndb3 ansible_host=10.7.1.3"
    let files = try TemporaryDirectory(files: [
      "hosts.ini": SampleConfig.inventory.replacing(
        "[etcd:children]\nkube_control_plane", with: members),
      "group_vars/all.yml":
        "kube_kubeadm_apiserver_extra_args: {etcd-servers: 'https://10.7.1.2:2379'}",
    ])
    #expect(try files.haplan("what-if --fail db2 .").stdout.contains(/control plane +down/))
    #expect(try files.haplan("what-if --fail db1 .").stdout.contains(/control plane +up/))
  }

  @Test(arguments: [("3", false), ("'${COUNT}'", true)])
  func `an unresolved version leaves a requirement proven`(replicas: String, isOpen: Bool) throws {
    let controlPlane = """
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: {name: shop}
      spec: {replicas: \(replicas), version: '${RELEASE}'}
      """
    let files = try TemporaryDirectory(files: [
      "shop.yaml": controlPlane,
      ".haplan.yaml":
        "requirements: {survive: [1 node]}\nclusters: [{name: shop, paths: [shop.yaml], load-balancers: [{name: nlb, kind: cloud}]}]",
    ])
    let output = try files.haplan("check .").stdout
    #expect(output.contains("requirement-unproven") == isOpen, "\(output)")
  }

  @Test(arguments: [false, true])
  func `a VIP that stays on a dead proxy marks the headline`(tracksHAProxy: Bool) throws {
    let files = try TemporaryDirectory(
      files: SampleConfig.proxies(on: ["lb1", "lb2"], tracksHAProxy: tracksHAProxy))
    try files.write("kubeadm.yaml", SampleConfig.kubeadm)
    #expect(try files.haplan("check .").stdout.contains(/[x?] shop:/) != tracksHAProxy)
  }

  @Test func `a kubeadm config does not move the proxy of its node`() throws {
    let files = try TemporaryDirectory(files: SampleConfig.proxies(on: ["node1", "node2"]))
    try files.write("node1/kubeadm.yaml", SampleConfig.kubeadm)
    let output = try files.haplan("inputs .").stdout
    #expect(output.contains(/node1\/haproxy.cfg.*machine node1/), "\(output)")
  }

  @Test func `numbered directories that each have a kubeadm config stay two clusters`() throws {
    let files = try TemporaryDirectory()
    for number in 1...2 {
      for (name, text) in [
        "kubeadm.yaml": SampleConfig.kubeadm, "haproxy.cfg": SampleConfig.haproxy,
      ] {
        let own = text.replacing("10.7.", with: "10.\(number).").replacing(
          "shop", with: "shop\(number)")
        try files.write("cluster\(number)/\(name)", own)
      }
    }
    #expect(try (files.haplan("check -o json .").json()["clusters"] as? [Any])?.count == 2)
  }
}
