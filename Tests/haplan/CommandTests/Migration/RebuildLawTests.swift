import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A replacement gets what the README of a new cluster gives the same machine.
@Suite struct RebuildLawTests {
  private func plan(_ options: String, network: String = "10.3.0.") throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory()
    try directory.write(
      "servers.yaml",
      "vip: '\(network)9'\nservers:\n"
        + (1...5).map { "- {name: n\($0), ip: '\(network)\($0)', rack: r\($0)}\n" }.joined())
    let result = try Haplan.run(
      ["plan", "servers.yaml", "--output-dir", "out", "--emit"]
        + options.components(separatedBy: " "), cwd: directory.url)
    try #require(result.status == 0, "\(result)")
    return directory
  }

  private func repair(_ dead: String, in directory: TemporaryDirectory, format: String = "markdown")
    throws -> Haplan.Result
  {
    try Haplan.run(
      ["migrate", "out", "-o", format, "--dead", dead] + (dead.contains(",") ? ["--recover"] : []),
      cwd: directory.url)
  }

  @Test func `a join takes an address from the backends, and labels its guess at the VIP`() throws {
    let spec = """
      apiVersion: haplan.dev/v1alpha1
      kind: Cluster
      metadata: {name: shop}
      spec:
        managedBy: kubeadm
        controlPlane: {nodes: [{name: n1}, {name: n2}, {name: n3}]}
        etcd: stacked
        loadBalancers:
          - {name: p1, kind: haproxy, node: n1, vip: 10.3.0.9}
          - {name: p2, kind: haproxy, node: n2, vip: 10.3.0.9}
      """
    let config =
      "listen kube-apiserver\n  bind :8443\n  mode tcp\n"
      + (1...3).map { "  server n\($0) 10.3.0.\($0):6443 check\n" }.joined()
    let text = try ManagingToolLawTests.run(
      ["migrate", ".", "--dead", "n2", "-o", "json"],
      ["cluster.yaml": spec, "n1/haproxy.cfg": config]
    ).words
    #expect(text.contains("advertiseAddress: 10.3.0.2"))
    #expect(text.contains("This assumes that keepalived holds the VIP"))
  }

  @Test func `etcdctl runs on a stacked node, which has the certificates`() throws {
    let text = try repair("n2", in: plan("systemd,keepalived")).stdout
    #expect(text.contains("etcdctl() { ssh 10.3.0.1 "))
  }

  @Test func `seeing the certificates of more nodes is not a regression`() throws {
    func spec(datedNodes: Int) -> String {
      let nodes = (1...3).map {
        "{name: n\($0)\($0 > datedNodes ? "" : ", certificates: {apiserver: 2099-01-01}")}"
      }
      return "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nmetadata: {name: shop}\n"
        + "spec: {etcd: stacked, controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}}\n"
    }
    let text = try ManagingToolLawTests.run(
      ["diff", "-v", "a.yaml", "b.yaml"],
      ["a.yaml": spec(datedNodes: 1), "b.yaml": spec(datedNodes: 3)]
    ).words
    #expect(text.contains("certificates that can be lost") && !text.contains("worse"), "\(text)")
  }

  @Test(
    .slow,
    arguments: [
      "kubeadm,nginx,keepalived", "kubeadm,kube-vip", "rke2,haproxy,keepalived", "talos",
      "systemd,keepalived", "kubespray,haproxy,keepalived",
    ])
  func `a repair restores every file of the machine`(tools: String) throws {
    let directory = try plan(tools)
    let files = try FileManager.default.subpathsOfDirectory(atPath: directory.file("out/n2").path)
    for dead in ["n2", "n2,n3"] {
      let text = try repair(dead, in: directory).stdout
      #expect(text.contains("haplan status live:"))
      // An `&&` inside a comment would let the next command run after a failed check.
      #expect(!text.contains(/# replace: .*&&/))
      #expect(text.contains("server/token from n1") == tools.hasPrefix("rke2"))
      for file in files where file != "kubeadm.yaml" {
        let name =
          file == "etcd.service"
          ? "etcd unit" : "/" + file.replacing(/kube-.*\.service/, with: "kube-*.service")
        #expect(text.contains(name), "\(dead): \(file)")
      }
      guard files.contains("kubeadm.yaml") else { continue }
      let config = try String(contentsOf: directory.file("out/n2/kubeadm.yaml"), encoding: .utf8)
      let check = try #require(text.firstRange(of: "ip -o address show to 10.3.0.2"))
      let reset = try #require(text.firstRange(of: "\nkubeadm reset -f"), "\(dead)")
      #expect(check.upperBound < reset.lowerBound, "\(dead)")
      // The credentials and the endpoint come from the join command.
      for line in config.split(separator: "\n") where !line.contains(/#|apiServerEndpoint/) {
        #expect(text.contains(line), "\(dead): \(line)")
      }
    }
  }

  @Test(.slow) func `a Talos recovery starts only if etcd reports that it has no leader`() throws {
    let directory = try plan("talos")
    let procedure =
      try repair("n2,n3", in: directory, format: "json").json()["procedure"] as? [String: Any]
    let check = try #require((procedure?["steps"] as? [[String: Any]])?.first?["run"] as? [String])
      .joined(separator: "\n")
    for (answer, passes) in [
      ("5a1f 900 false", false), ("connection refused", false), ("etcdserver: no leader", true),
    ] {
      let result = try Haplan.shell(
        "kubectl() { [ $1 = version ]; }\ntalosctl() { echo \(answer); }\n\(check)", [],
        cwd: directory.url)
      #expect((result.status == 0) == passes, "\(answer): \(result)")
    }
  }

  @Test(
    .slow,
    arguments: [
      (
        "talos", "n1/talos.yaml",
        "podSubnets: [\"fd00:10:244::/56\"]\n    serviceSubnets: [\"fd00:10:96::/112\"]"
      ),
      ("kubespray,kube-vip", "group_vars/all.yaml", "kube_vip_cidr: 128"),
    ])
  func `IPv6 nodes get IPv6 networks`(options: String, file: String, text: String) throws {
    let directory = try plan(options, network: "fd00:3::")
    #expect(try String(contentsOf: directory.file("out/\(file)"), encoding: .utf8).contains(text))
  }

  @Test(.slow, arguments: ["rke2", "k3s"])
  func `advice to probe readyz mentions the credentials that a distribution needs`(tool: String)
    throws
  {
    let directory = try plan("\(tool),haproxy,keepalived")
    let text = try Haplan.run(["what-if", "out", "--fail", "etcd-member=n2"], cwd: directory.url)
      .stdout
    #expect(
      text.split(whereSeparator: \.isWhitespace).joined(separator: " ").contains(
        "only with a client certificate"), "\(text)")
  }

  static let generated: [(String, String, String)] = [
    ("rke2,kube-vip --kubernetes-version 1.34", "README.md", "INSTALL_RKE2_CHANNEL=v1.34 "),
    ("rke2,kube-vip --kubernetes-version 1.34.1+rke2r3", "README.md", "VERSION=v1.34.1+rke2r3 "),
    (
      "rke2,haproxy,keepalived", "n1/keepalived.conf",
      "rke2/server/tls/client-admin.key https://127.0.0.1:6443/readyz"
    ),
    (
      "k3s,keepalived", "n1/keepalived.conf",
      " -f --cert /var/lib/rancher/k3s/server/tls/client-admin.crt "
    ),
    ("k3s,keepalived", "n1/keepalived.conf", "nopreempt"),
    (
      "k3s,haproxy,keepalived --load-balancers 2", "n4/keepalived.conf",
      "/dev/null https://127.0.0.1:6443/\""
    ),
    ("kubeadm,keepalived", "README.md", "keepalived_connect_any=1"),
    ("talos", "n2/talos.yaml", "advertisedSubnets: [\"10.3.0.2/32\"]"),
    ("k3s,kube-vip", "kube-vip.yaml", "KUBERNETES_SERVICE_HOST, value: \"127.0.0.1\""),
    ("kubeadm,nginx,keepalived", "n1/nginx.conf", "worker_rlimit_nofile 8192;"),
    ("systemd,keepalived", "README.md", "system:kubelet-api-admin"),
  ]

  @Test(.slow, arguments: generated)
  func `generated files have what a stock host needs`(options: String, file: String, text: String)
    throws
  {
    let directory = try plan(options)
    #expect(try String(contentsOf: directory.file("out/\(file)"), encoding: .utf8).contains(text))
  }
}
