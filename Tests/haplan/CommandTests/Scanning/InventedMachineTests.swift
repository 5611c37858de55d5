import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A scan invents no machine, route or address.
@Suite struct InventedMachineTests {
  private static func pod(_ name: String, flags: [String]) -> String {
    """
    apiVersion: v1
    kind: Pod
    metadata: {name: \(name), namespace: kube-system}
    spec:
      containers:
        - name: \(name)
          command: [\(name), \(flags.map { "\"\($0)\"" }.joined(separator: ", "))]

    """
  }

  /// The static pods of three stacked nodes.
  private static let manifests: [String: String] = {
    var files: [String: String] = [:]
    for number in 1...3 {
      let address = "10.1.0.\(number)"
      files["node\(number)/kube-apiserver.yaml"] = pod(
        "kube-apiserver",
        flags: ["--advertise-address=\(address)", "--etcd-servers=https://127.0.0.1:2379"])
      files["node\(number)/etcd.yaml"] = pod(
        "etcd",
        flags: [
          "--name=node\(number)", "--advertise-client-urls=https://\(address):2379",
          "--listen-client-urls=https://127.0.0.1:2379,https://\(address):2379",
          "--initial-advertise-peer-urls=https://\(address):2380",
          "--listen-peer-urls=https://\(address):2380",
        ])
    }
    return files
  }()

  @Test(arguments: [
    ("setup.sh", "", 3), ("node2/setup.sh", "", 3), ("setup.sh", "--node-name node3", 3),
    ("setup.sh", "--apiserver-advertise-address 10.1.0.2", 3),
    ("setup.sh", "--apiserver-advertise-address 10.1.0.4", 4),
  ])
  func `kubeadm init ran on a known node, unless it names another`(
    path: String, flag: String, nodeCount: Int
  ) throws {
    let script = "kubeadm init --control-plane-endpoint 10.1.0.100:6443 --upload-certs \(flag)\n"
    let directory = try TemporaryDirectory(files: Self.manifests.merging([path: script]) { $1 })
    let output = try directory.haplan("check --merge .").stdout.inOneLine
    #expect(output.contains("\(nodeCount) control-plane nodes"), "\(output)")
  }

  @Test(arguments: [("cp", true), ("etcd", false)])
  func `a backend reaches an API server only on a machine that has one`(
    prefix: String, isReachable: Bool
  ) throws {
    let spec = """
      controlPlane: {nodes: [{name: cp1}, {name: cp2}, {name: cp3}]}
      etcd: {topology: external, members: [{name: etcd1}, {name: etcd2}, {name: etcd3}]}
      loadBalancers: [{name: api, kind: cloud, backends: [\(prefix)1, \(prefix)2, \(prefix)3]}]

      """
    let result = try TemporaryDirectory(files: ["c.yaml": spec]).haplan("check c.yaml")
    #expect(result.stdout.contains("c: survives") == isReachable, "\(result)")
    #expect(result.stdout.contains("[lb-backend-") == !isReachable, "\(result)")
  }

  @Test(arguments: [(7443, false), (6443, true)])
  func `the port of an unnamed node counts`(backendPort: Int, isReported: Bool) throws {
    let servers = (1...3).map { "  server m\($0) 10.1.0.\($0):\(backendPort) check\n" }.joined()
    let output = try TemporaryDirectory(files: [
      "init.sh":
        "kubeadm init --control-plane-endpoint 10.1.0.100:6443 --apiserver-bind-port 7443\n",
      "haproxy.cfg":
        "frontend api\n  bind *:6443\n  default_backend kube-apiserver\nbackend kube-apiserver\n"
        + servers,
    ]).haplan("check --merge .").stdout
    #expect(output.contains("[lb-out-of-reach]") == isReported, "\(output)")
  }

  /// A certificate that is valid only for `api.example`.
  private static let certificate = """
    -----BEGIN CERTIFICATE-----
    MIH5MIGsoAMCAQICFCicVJi0T6b/chgjMHcHB62QZfBNMAUGAytlcDAOMQwwCgYD
    VQQDDANhcGkwIBcNMjYxMjI1MjEwNjU1WhgPMjEwMDExMjcyMTA2NTVaMA4xDDAK
    BgNVBAMMA2FwaTAqMAUGAytlcAMhAKcqxElXTjYKf1MkVdJqVOtaD4hB4vx8ALBd
    I0AsAq9IoxowGDAWBgNVHREEDzANggthcGkuZXhhbXBsZTAFBgMrZXADQQAXlbeg
    DI9knsFnh4Y8jmEVA+Ovy1btIO4A8rFxC+KTZztwa8bsRjh+gYjGHfb/Fh0shk8q
    mYR9ZIP01Zc7nNEA
    -----END CERTIFICATE-----

    """

  @Test(arguments: [("api.example", false), ("k8s.example", true)])
  func `a node's certificate must have the name in the kubeconfigs`(host: String, isReported: Bool)
    throws
  {
    var files: [String: String] = [:]
    for number in 1...2 {
      let home = "node\(number)/etc/kubernetes"
      files["\(home)/pki/apiserver.crt"] = Self.certificate
      files["\(home)/manifests/kube-apiserver.yaml"] = Self.pod(
        "kube-apiserver",
        flags: [
          "--advertise-address=10.1.0.\(number)", "--etcd-servers=http://10.1.0.21:2379",
          "--tls-cert-file=/etc/kubernetes/pki/apiserver.crt",
          "--tls-private-key-file=/etc/kubernetes/pki/apiserver.key",
        ])
      files["\(home)/kubelet.conf"] = Self.kubeconfig(server: host)
    }
    let output = try TemporaryDirectory(files: files).haplan("check .").stdout
    #expect(output.contains("[certificate-lacks-endpoint]") == isReported, "\(output)")
  }

  private static func kubeconfig(server: String) -> String {
    """
    apiVersion: v1
    kind: Config
    clusters: [{name: k, cluster: {server: "https://\(server):6443"}}]
    contexts: [{name: k, context: {cluster: k, user: node}}]
    current-context: k

    """
  }

  @Test func `init --clusters makes up no VIP`() throws {
    let proxy =
      "listen kube-apiserver\n  bind *:6443\n"
      + (1...3).map { "  server m\($0) 10.1.0.\($0):6443 check\n" }.joined()
    let hosts = (1...3).map { "m\($0) ansible_host=10.1.0.\($0)\n" }.joined()
    let directory = try TemporaryDirectory(files: [
      "hosts.ini": "[kube_control_plane]\n\(hosts)[etcd:children]\nkube_control_plane\n",
      "lb1/haproxy.cfg": proxy, "lb2/haproxy.cfg": proxy,
    ])
    let draft = try directory.haplan("init --clusters --print").stdout
    #expect(draft.contains("vip: IP") && !draft.contains(/vip: [\w.]*[.\d]/), "\(draft)")
  }

  @Test func `toset of a literal list has its distinct items`() throws {
    let terraform = """
      resource "hcloud_server" "control_plane" {
        for_each = toset(["a", "b", "c", "c"])
        name     = each.key
      }

      """
    let output = try TemporaryDirectory(files: ["main.tf": terraform]).haplan("check .").stdout
    #expect(output.inOneLine.contains("3 control-plane nodes"), "\(output)")
  }

  @Test(arguments: [false, true])
  func `a ClusterClass with a managed control plane has no nodes to count`(isSplit: Bool) throws {
    let definition = """
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: ClusterClass
      metadata: {name: eks}
      spec:
        controlPlane:
          ref: {kind: AWSManagedControlPlaneTemplate, name: eks}

      """
    let cluster = """
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      metadata: {name: shop}
      spec:
        topology: {class: eks, version: v1.33.0}

      """
    let files =
      isSplit
      ? ["class.yaml": definition, "shop.yaml": cluster]
      : ["shop.yaml": definition + "---\n" + cluster]
    let output = try TemporaryDirectory(files: files).haplan("check .").stdout.inOneLine
    #expect(
      output.contains("managed control plane") && !output.contains("control-planes"), "\(output)")
  }

  @Test(arguments: [("a", "error"), ("b", "warning")])
  func `a repeated member name stops only the member that has it`(
    repeated: String, severity: String
  ) throws {
    let unit = """
      [Service]
      ExecStart=/usr/bin/etcd --name a --initial-advertise-peer-urls https://10.1.0.1:2380 \\
        --initial-cluster a=https://10.1.0.1:2380,b=https://10.1.0.2:2380,\(repeated)=https://10.1.0.3:2380

      """
    let output = try TemporaryDirectory(files: ["etcd.service": unit]).haplan("check .").stdout
    #expect(output.contains("\(severity)[etcd-initial-cluster-mismatch]"), "\(output)")
  }
}
