import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A scan names a skipped file only if it matters, and never fails on a file of another program.
@Suite struct SkippedFileTests {
  private static let inventory = """
    [kube_control_plane]
    m1 ansible_host=10.0.0.1
    m2 ansible_host=10.0.0.2
    m3 ansible_host=10.0.0.3

    [etcd:children]
    kube_control_plane

    """

  @Test func `only -v and inputs list the files that cannot matter`() throws {
    let skipped = ["examples/small/hosts.ini", "examples/large/hosts.ini", "testdata"]
    let directory = try TemporaryDirectory(files: [
      "inventory/hosts.ini": Self.inventory, skipped[0]: "[kube_control_plane]\na\n",
      skipped[1]: "[kube_control_plane]\na\nb\n", "testdata/cluster.yaml": Specs.sound,
    ])

    let result = try directory.haplan("check .")
    #expect(result.stderr == "")
    #expect(!skipped.contains(where: result.stdout.contains), "\(result)")
    #expect(skipped.allSatisfy(try directory.haplan("check -v .").stderr.contains))
    #expect(skipped.allSatisfy(try directory.haplan("inputs .").stdout.contains))
  }

  @Test func `without a cluster, the reasons stay on the screen`() throws {
    let directory = try TemporaryDirectory(files: ["testdata/cluster.yaml": Specs.sound])
    #expect(try directory.haplan("check .").stderr.contains("testdata: named like test data"))
  }

  @Test func `a directory that may be another environment is named`() throws {
    let directory = try TemporaryDirectory(files: [
      "sites/live/hosts.ini": Self.inventory, "sites/tests/cluster.yaml": Specs.sound,
    ])
    #expect(try directory.haplan("check .").stderr.contains("ignored sites/tests"))
  }

  @Test func `an ignored kubeconfig does not silence a guide`() throws {
    let members = (1...3).map { "e\($0)=https://10.0.0.\($0):2380" }.joined(separator: ",")
    let directory = try TemporaryDirectory(files: [
      "docs/etcd.md": """
      ```ini
      [Service]
      ExecStart=/usr/local/bin/etcd --name e1 --initial-cluster \(members) \\
        --initial-advertise-peer-urls https://10.0.0.1:2380
      ```

      """,
      "docs/api.md":
        "```sh\nkube-apiserver --etcd-servers=http://10.0.0.1:2379,http://10.0.0.2:2379,http://10.0.0.3:2379\n```\n",
      "certs/worker.kubeconfig": """
      apiVersion: v1
      kind: Config
      clusters: [{name: k, cluster: {server: "https://10.7.7.7:6443"}}]
      contexts: [{name: k, context: {cluster: k, user: "system:node:worker"}}]
      current-context: k

      """,
    ])
    let output = try directory.haplan("check .").stdout.inOneLine
    #expect(output.contains(/3 (external )?etcd members/), "\(output)")
  }

  @Test func `an installer's vendored samples do not join an inventory`() throws {
    let result = try TemporaryDirectory(files: [
      "inventory/prod/hosts.ini": Self.inventory,
      "contrib/terraform/gcp/variables.tf": "variable \"master_count\" { default = 1 }\n",
    ]).haplan("check .")
    #expect(result.stdout.contains("survives") && !result.stdout.contains("contrib"), "\(result)")
  }

  /// Helm values with three of Talos's top-level keys.
  private static let helmValues =
    "version: 2\ncluster: batch\nmachine: {image: ubuntu}\nowner: ci\n"

  private static let serviceVIP = """
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: kube-vip}
    spec:
      template:
        spec:
          containers:
            - name: kube-vip
              image: ghcr.io/kube-vip/kube-vip:v0.8.0
              env:
                - {name: cp_enable, value: "false"}
                - {name: svc_enable, value: "true"}
                - {name: address, value: 10.0.0.200}

    """

  @Test(arguments: [
    ("charts/ci/values.yaml", helmValues),
    ("agent/config.yaml", "server: https://vault.example.com\ntoken: abc\ndebug: maybe\n"),
    ("raft/config.yaml", "heartbeat-interval: fast\nelection-timeout: slow\n"),
    ("site/config.yaml", "apiVersion: v1\nbaseDomain: example.com\ncontrolPlane: yes\n"),
    ("ecs/service.json", "{\"LoadBalancers\": [{\"ContainerPort\": \"http\"}]}\n"),
    ("apps/kube-vip.yaml", serviceVIP),
  ])
  func `a file of another program changes nothing`(path: String, text: String) throws {
    let files = ["inventory/hosts.ini": Self.inventory]
    let alone = try TemporaryDirectory(files: files).haplan("check .")
    let beside = try TemporaryDirectory(files: files.merging([path: text]) { $1 }).haplan("check .")

    #expect(beside.status == 0, "\(beside)")
    #expect(beside.stdout.prefix(40) == alone.stdout.prefix(40), "\(beside)")
  }

  @Test func `a real config with a typo is refused, and so is a file that the user names`() throws {
    let directory = try TemporaryDirectory(files: [
      "nodes/a.yaml": "version: v1alpha1\nmachine:\n  type: controlplane\nclustr: {}\n",
      "ci/values.yaml": Self.helmValues,
    ])
    #expect(try directory.haplan("check nodes").status == 2)
    #expect(
      try directory.haplan("check ci/values.yaml").stdout.contains("error[no-cluster-checked]"))
  }

  @Test func `a note about other distributions is left out if the installer is known`() throws {
    let template = """
      backend apiserver
        mode tcp
        option tcp-check
      {% for host in groups['kube_control_plane'] %}
        server {{ host }} {{ hostvars[host].ansible_host }}:6443 check
      {% endfor %}

      """
    let note = "keep this check on k3s"
    let plain =
      "listen apiserver\n  bind *:6443\n  mode tcp\n  option tcp-check\n"
      + (1...3).map { "  server m\($0) 10.0.0.\($0):6443 check\n" }.joined()
    #expect(
      try TemporaryDirectory(files: ["haproxy.cfg": plain]).haplan("check .").stdout.inOneLine
        .contains(note))

    let output = try TemporaryDirectory(files: [
      "inventory/hosts.ini": Self.inventory, "haproxy/haproxy.cfg.j2": template,
    ]).haplan("check .").stdout
    #expect(output.contains("lb-health-check-tcp-only") && !output.contains(note), "\(output)")
  }
}
