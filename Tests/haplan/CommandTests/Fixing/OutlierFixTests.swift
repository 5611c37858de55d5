import CommandTestSupport
import TestSupport
import Testing

/// When two settings contradict each other, the fix changes the outlier.
@Suite struct OutlierFixTests {
  private static func kubeadm(_ program: String, _ flags: KeyValuePairs<String, String>) -> String {
    let indent = program == "etcd" ? "    " : "  "
    return "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n\(program):\n"
      + (program == "etcd" ? "  local:\n" : "") + "\(indent)extraArgs:\n"
      + flags.map { "\(indent)- {name: \($0), value: \"\($1)\"}\n" }.joined()
  }

  private static func etcd(_ heartbeat: Int, _ election: Int) -> String {
    kubeadm("etcd", ["heartbeat-interval": "\(heartbeat)", "election-timeout": "\(election)"])
  }

  private static func lease(_ lease: String, _ renew: String) -> String {
    kubeadm(
      "scheduler",
      ["leader-elect-lease-duration": lease, "leader-elect-renew-deadline": renew])
  }

  @Test(arguments: [
    (etcd(200, 200), etcd(200, 2000)), (etcd(2500, 5000), etcd(500, 5000)),
    (lease("30s", "200s"), lease("30s", "20s")), (lease("30s", "2s"), lease("30s", "20s")),
    (lease("20s", "20s"), lease("30s", "20s")),
  ])
  func `the implausible timing is the one that is fixed`(_ text: String, _ onceStarted: String)
    throws
  {
    #expect(try Haplan.run(["check", "--fix", "-"], text: text).stdout == onceStarted)
  }

  /// Returns a directory with one load balancer for each address of the third control-plane node.
  private func directory(_ addresses: [String]) throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory()
    for (index, address) in addresses.enumerated() {
      try directory.write(
        "lb\(index + 1)/haproxy.cfg",
        LoadBalancerFixTests.head + LoadBalancerFixTests.api + "  option httpchk GET /readyz\n"
          + ["10.0.0.11", "10.0.0.12", address].enumerated().map { number, host in
            "  server m\(number + 1) \(host):6443 check check-ssl verify none\n"
          }.joined())
    }
    return directory
  }

  @Test func `the address on two of three load balancers is applied to the third`() throws {
    let directory = try directory(["10.0.0.31", "10.0.0.13", "10.0.0.13"])
    _ = try Haplan.run(["check", "--fix", "."], cwd: directory.url)
    #expect(try directory.read("lb1/haproxy.cfg") == directory.read("lb2/haproxy.cfg"))
    #expect(try directory.read("lb2/haproxy.cfg").contains("10.0.0.13:6443"))
  }

  @Test func `neither of two disagreeing load balancers is changed`() throws {
    let directory = try directory(["10.0.0.31", "10.0.0.13"])
    let result = try Haplan.run(["check", "--fix", "--unsafe-fixes", "."], cwd: directory.url)
    #expect(result.stderr.contains("no file was changed"))
    #expect(result.stdout.contains("whichever address is wrong, 10.0.0.31 or 10.0.0.13"))
  }

  @Test(arguments: [
    (
      "[Service]\nExecStart=/usr/bin/etcd --name = e1 --initial-cluster-state = new\n",
      "[Service]\nExecStart=/usr/bin/etcd --name=e1 --initial-cluster-state=new\n"
    ),
    (
      "[Service]\nExecStart=/usr/bin/kube-scheduler --leader-elect = true\n",
      "[Service]\nExecStart=/usr/bin/kube-scheduler --leader-elect=true\n"
    ),
    (
      "[Service]\nExecStart=/usr/bin/etcd --heartbeat-interval=200 --eletcion-timeout=2000\n",
      "[Service]\nExecStart=/usr/bin/etcd --heartbeat-interval=200 --election-timeout=2000\n"
    ),
  ])
  func `a typo in a command is fixed in place`(_ text: String, _ onceStarted: String) throws {
    let arguments = ["check", "--fix", "--unsafe-fixes", "-", "--stdin-filename", "a.service"]
    #expect(try Haplan.run(arguments, text: text).stdout == onceStarted)
  }

  @Test func `a file with a duplicate key is not edited`() throws {
    let text = Self.kubeadm("scheduler", ["leader-elect-lease-duration": "9s"])
      .replacing("value: \"9s\"", with: "value: 30s, value: 9s")
    #expect(try Haplan.run(["check", "--fix", "-"], text: text).stdout == text)
  }

  @Test func `an API server on an outlier port does not cause a load balancer edit`()
    throws
  {
    let directory = try directory(["10.0.0.13", "10.0.0.13"])
    for (number, port) in [6443, 6443, 6434].enumerated() {
      try directory.write(
        "m\(number + 1)/kube-apiserver.service",
        "[Service]\nExecStart=/usr/bin/kube-apiserver --secure-port=\(port) "
          + "--advertise-address=10.0.0.1\(number + 1) --etcd-servers=http://10.0.0.2:2379\n")
    }
    let before = try directory.read("lb1/haproxy.cfg")
    let result = try Haplan.run(["check", "--fix", "."], cwd: directory.url)
    #expect(try directory.read("lb1/haproxy.cfg") == before)
    #expect(result.stdout.contains("set --secure-port to the port that the other API servers use"))
  }

  @Test func `a flag is moved to the component that it belongs to`() throws {
    let text = Self.kubeadm("scheduler", ["max-requests-inflight": "800"])
    let server = "apiServer:\n  extraArgs:\n  - {name: v, value: \"2\"}\n"
    let fixed = try Haplan.run(["check", "--fix", "-"], text: text + server).stdout
    #expect(fixed.contains("max-requests-inflight"))
    #expect(
      fixed.firstRange(of: "apiServer")!.lowerBound < fixed.firstRange(of: "max-")!.lowerBound)
  }

  @Test func `the one slow health check of three is aligned with the others`() throws {
    let directory = try directory(["10.0.0.13", "10.0.0.13"])
    let well = try directory.read("lb1/haproxy.cfg")
      .replacing("verify none", with: "verify none inter 3s")
    let second = "10.0.0.12:6443 check check-ssl verify none inter "
    try directory.write("lb1/haproxy.cfg", well)
    try directory.write("lb2/haproxy.cfg", well.replacing(second + "3s", with: second + "30s"))
    _ = try Haplan.run(["check", "--fix", "--unsafe-fixes", "."], cwd: directory.url)
    #expect(try directory.read("lb2/haproxy.cfg") == well)
    #expect(try directory.read("lb1/haproxy.cfg") == well)
  }

  /// k0s API servers reject anonymous requests for /readyz.
  @Test(arguments: ["kind: Cluster\n", "  hosts:\n", "    config:\n", ""])
  func `an unreadable cluster config prevents load balancer fixes`(_ lost: String) throws {
    let directory = try directory(["10.0.0.13"])
    let plain = try directory.read("lb1/haproxy.cfg")
      .replacing("option httpchk GET /readyz", with: "option tcp-check")
      .replacing(" check-ssl verify none", with: "")
    try directory.write("lb1/haproxy.cfg", plain)
    let hosts = (1...3).map { "  - role: controller\n    ssh: {address: 10.0.0.1\($0)}\n" }.joined()
    let text =
      "apiVersion: k0sctl.k0sproject.io/v1beta1\nkind: Cluster\nspec:\n  hosts:\n\(hosts)"
      + "  k0s:\n    version: v1.33.4+k0s.0\n    config:\n      spec: {api: {port: 6443}}\n"
    try directory.write("k0sctl.yaml", lost.isEmpty ? text : text.replacing(lost, with: ""))
    _ = try Haplan.run(["check", "--fix", "--unsafe-fixes", "."], cwd: directory.url)
    #expect(try directory.read("lb1/haproxy.cfg") == plain)
  }
}
