import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Whatever identifies an installer, a repair uses its programs and no other installer's.
@Suite struct ManagingToolLawTests {
  struct Input: Sendable, CustomTestStringConvertible {
    let tool: String
    let files: [String: String]

    init(_ tool: String, _ files: [String: String]) {
      self.tool = tool
      self.files = files
    }

    var testDescription: String { "\(tool): \(files.keys.sorted())" }
  }

  /// A text that only this tool's recovery has.
  static let marks = [
    "none": "/etc/default/etcd", "kubeadm": "kubeadm reset", "kubespray": "cluster.yml",
    "k3s": "k3s server", "rke2": "rke2 server", "talos": "talosctl -n", "k0s": "k0s install",
    "kops": "etcd-manager", "cluster-api": "KubeadmControlPlane", "openshift": "etcd operator",
    "microk8s": "dqlite", "other": "does not support",
  ]

  static func rows(_ row: String) -> String {
    (1...3).map { row.replacing("§", with: "\($0)") + "\n" }.joined()
  }

  static let members = rows("a§a, started, n§, https://10.3.0.§:2380, https://10.3.0.§:2379, false")
  static let hosts = rows("n§ ansible_host=10.3.0.§")
  static let talosMembers =
    "NODE       ID    HOSTNAME   PEER URLS               CLIENT URLS             LEARNER\n"
    + rows("10.3.0.1   a§a   n§         https://10.3.0.§:2380   https://10.3.0.§:2379   false")
  static let k0sctl =
    "apiVersion: k0sctl.k0sproject.io/v1beta1\nkind: Cluster\nspec:\n  hosts:\n"
    + rows("  - {role: controller+worker, dataDir: /srv/k§, ssh: {address: 10.3.0.§}}")
  static let pod = """
    apiVersion: v1
    kind: Pod
    metadata: {name: etcd}
    spec:
      volumes: [{name: data, hostPath: {path: /mnt/fast}}]
      containers:
      - name: etcd
        volumeMounts: [{name: data, mountPath: /data}]
        command: [etcd, --name=n1, --data-dir=/data/etcd, --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt]

    """

  static func nodes(_ version: String) -> String {
    "NAME STATUS ROLES AGE VERSION INTERNAL-IP\n"
      + rows("n§ NotReady control-plane,etcd 9d \(version) 10.3.0.§").replacing(
        "n1 Not", with: "n1 ")
  }

  static func readyNodes(_ version: String) -> String { nodes(version).replacing("Not", with: "") }

  static let inputs: [Input] = {
    var inputs = marks.keys.sorted().map {
      Input(
        $0,
        [
          "cluster.yaml":
            "installer: \($0)\nmasters: [10.3.0.1, 10.3.0.2, 10.3.0.3]\netcd: stacked\n"
        ])
    }
    for (tool, directory) in [
      ("k3s", "/var/lib/rancher/k3s/server/tls/etcd"),
      ("rke2", "/var/lib/rancher/rke2/server/tls/etcd"),
      ("k0s", "/var/lib/k0s/pki/etcd"), ("kubeadm", "/etc/kubernetes/pki/etcd"),
      ("kubespray", "/etc/ssl/etcd/ssl"), ("none", "/opt/tls"),
    ] {
      inputs.append(
        Input(tool, ["paste.txt": "$ etcdctl --cacert=\(directory)/ca.crt member list\n" + members])
      )
    }
    for tool in ["k3s", "rke2", "k0s"] {
      inputs.append(Input(tool, ["nodes.txt": nodes("v1.33.1+\(tool)"), "members.txt": members]))
    }
    for tool in ["k3s", "rke2"] {
      inputs.append(Input(tool, ["hosts.ini": "[\(tool)_servers]\n" + hosts]))
      let config = "node-name: n1\nnode-ip: 10.3.0.1\ncluster-init: true\n"
      inputs.append(
        Input(tool, ["n1/etc/rancher/\(tool)/config.yaml": config, "members.txt": members]))
    }
    let play =
      "- hosts: masters\n  tasks:\n  - command: kubeadm init --control-plane-endpoint 10.3.0.9\n"
    let scripts = [
      "k3s": "k3sup install --cluster --ip 10.3.0.1\n",
      "rke2": "rke2 server --node-ip 10.3.0.1 --tls-san 10.3.0.9\n",
      "kubeadm":
        "kubeadm init --control-plane-endpoint 10.3.0.9 --apiserver-advertise-address 10.3.0.1\n",
    ]
    for (tool, script) in scripts.sorted(by: <) {
      inputs.append(Input(tool, ["install.sh": "#!/bin/sh\n" + script, "members.txt": members]))
    }
    let peers = (1...3).map { "\"n\($0)\":\"https://10.3.0.\($0):2380\"" }.joined(separator: ",")
    let machine =
      "version: v1alpha1\nmachine: {type: controlplane}\ncluster:\n  controlPlane: {endpoint: 'https://10.3.0.9:6443'}\n"
    return inputs + [
      Input("k0s", ["members.json": "{\"members\":{\(peers)}}\n"]),
      Input("k0s", ["paste.txt": "$ k0s etcd member-list\n{\"members\":{\(peers)}}\n"]),
      Input("talos", ["controlplane.yaml": machine, "members.txt": members]),
      Input(
        "microk8s",
        [
          "cluster.yaml": rows(
            "- Address: 10.3.0.§:19001\n  ID: §\n  Role: 0")
        ]),
      Input("talos", ["members.txt": talosMembers]), Input("k0s", ["k0sctl.yaml": k0sctl]),
      Input("kubeadm", ["etcd.yaml": pod, "members.txt": members]),
      Input("kubeadm", ["hosts.ini": "[masters]\n\(hosts)[workers]\nw1\n", "site.yml": play]),
      Input(
        "kubespray",
        ["hosts.ini": "[kube_control_plane]\n\(hosts)[etcd:children]\nkube_control_plane\n"]),
      Input(
        "none",
        ["hosts.ini": "[kube_master]\n\(hosts)[etcd:children]\nkube_master\n[kube_node]\nw1\n"]),
    ]
  }()

  static let recover = ["migrate", ".", "--dead", "10.3.0.2,10.3.0.3", "--recover"]

  static func run(_ arguments: [String], _ files: [String: String]) throws -> (
    output: String, words: String
  ) {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text) }
    let result = try Haplan.run(arguments, cwd: directory.url)
    let words = (result.stdout + result.stderr).split(whereSeparator: \.isWhitespace).filter {
      $0 != "\\"
    }
    return (result.stdout, words.joined(separator: " "))
  }

  private static func tools(in text: String) -> [String] {
    marks.filter { text.contains($0.value) }.map(\.key)
  }

  @Test(.slow, arguments: inputs.sliced)
  func `a recovery uses one installer, before and after convert`(input: Input) throws {
    let converted = ["spec.yaml": try Self.run(["convert", "."], input.files).output]
    for files in [input.files, converted] {
      let text = try Self.run(Self.recover, files).words
      #expect(Self.tools(in: text) == [input.tool], "\(text.prefix(600))")
    }
  }

  @Test(arguments: ["kops", "cluster-api", "openshift", "talhelper", "k3s", "rke2", "kubespray"])
  func `a stock config identifies its installer, before and after convert`(example: String) throws {
    let path = Haplan.root.appendingPathComponent("examples/stock/\(example)").path
    let files = ["spec.yaml": try Self.run(["convert", path], [:]).output]
    let names = [
      "kops": "b,c", "talhelper": "cp-2,cp-3", "k3s": "server-2,server-3",
      "rke2": "server-2,server-3", "kubespray": "etcd2,etcd3",
    ]
    let dead = names[example] ?? "etcd-2,etcd-3"
    for input in [path, "spec.yaml"] {
      let text = try Self.run(["migrate", input, "--dead", dead, "--recover"], files).words
      #expect(
        Self.tools(in: text) == [example == "talhelper" ? "talos" : example], "\(text.prefix(600))")
    }
  }

  @Test(arguments: marks.keys.sorted())
  func `--tool overrides the evidence`(tool: String) throws {
    let text = try Self.run(Self.recover + ["--tool", tool], ["members.txt": Self.talosMembers])
      .words
    #expect(Self.tools(in: text) == [tool], "\(text.prefix(600))")
  }

  static let settings: [([String: String], String)] = [
    (["members.txt": members], "no input shows an installer"),
    (
      ["members.txt": members],
      "The data directory on n1, n2 and n3 is assumed to be /var/lib/etcd."
    ),
    (["etcd.yaml": pod, "members.txt": members], "based on the certificate paths in etcd.yaml"),
    (["etcd.yaml": pod, "members.txt": members], "cp -a /mnt/fast/etcd/ "),
    (["k0sctl.yaml": k0sctl], "--data-dir=/srv/k3 --enable-worker"),
    (
      ["members.txt": members.replacing("10.3.0.1:2380", with: "localhost:2380")],
      "--initial-advertise-peer-urls=https://10.3.0.1:2380"
    ),
    (
      [
        "members.txt": members,
        "n1/k3s.service":
          "[Service]\nExecStart=/bin/k3s server --cluster-init --node-ip 10.3.0.1\n",
      ], "--cluster-reset --node-ip=10.3.0.1"
    ),
    (
      [
        "cluster.yaml":
          "installer: kubeadm\nmasters: [10.3.0.1, 10.3.0.2, 10.3.0.3]\netcd: stacked\nendpoint: 10.3.0.2:6443\n"
      ], "The API endpoint is the address of"
    ),
    (
      [
        "cluster.yaml":
          "installer: kubeadm\nmasters: [10.3.0.1, 10.3.0.2, 10.3.0.3]\netcd: stacked\nload_balancer: kube-vip\n"
      ], "Restore kube-vip on"
    ),
  ]

  @Test(arguments: settings)
  func `a recovery uses the cluster's settings`(files: [String: String], phrase: String) throws {
    let text = try Self.run(Self.recover, files).words
    #expect(text.contains(phrase), "\(text.prefix(900))")
  }

  @Test func `a node without an etcd member is replaced without touching etcd`() throws {
    let files = ["cluster.yaml": "installer: kubeadm\nmasters: [m1, m2]\netcd: [e1, e2, e3]\n"]
    let text = try Self.run(["migrate", ".", "--dead", "m2"], files).words
    #expect(text.contains("kubectl delete node m2") && !text.contains("etcdctl"), "\(text)")
    let recovery = try Self.run(["migrate", ".", "--dead", "m2", "--recover"], files).words
    #expect(recovery.contains("omit --recover"), "\(recovery)")
  }

  @Test(arguments: 1...3, ["a-status.txt", "z-status.txt"])
  func `a member that answers on loopback is identified by its ID`(survivor: Int, file: String)
    throws
  {
    let status =
      "https://127.0.0.1:2379, a\(survivor)a, 3.5.21, 2 MB, false, false, 2, 7, 7, etcdserver: no leader\n"
    let text = try Self.run(["check", "."], ["members.txt": Self.members, file: status]).words
    let dead = (1...3).filter { $0 != survivor }.map { "n\($0)" }.joined(separator: ",")
    #expect(text.contains("--dead \(dead) --recover"), "\(text)")
  }

  static let pastes: [(String, String)] = [
    (
      talosMembers + "jo@box:~$ kubectl get nodes\n" + readyNodes("v1.33.1"),
      "any 1 machine"
    ),
    (
      talosMembers
        + "10.3.0.1   a4a              https://10.3.0.4:2380                           false\n",
      "never started"
    ),
    (
      rows("https://10.3.0.§:2379, 8e9e05c52164694d, 3.5.21, 2 MB, true, false, 2, 7§, 7§, "),
      "3 separate clusters"
    ),
    (
      members + "https://10.3.0.1:2379 is unhealthy: failed to commit proposal\n", "endpoint status"
    ),
    (
      members
        + "a4a, unstarted, , https://10.3.0.4:2380, , false\n$ etcdctl endpoint health --cluster\n"
        + rows("https://10.3.0.§:2379 is unhealthy: failed"), "no quorum"
    ),
    (
      readyNodes("v1.33.1+k3s1")
        + "$ kubectl get nodes\nError from server: etcdserver: request timed out\n",
      "did not respond"
    ),
  ]

  @Test(arguments: pastes)
  func `a paste from a broken cluster is read correctly`(paste: String, phrase: String) throws {
    let text = try Self.run(["check", "paste.txt"], ["paste.txt": paste]).words
    #expect(text.contains(phrase), "\(text)")
  }
}
