import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Commands that write keep the user's other work, and write no secret.
@Suite struct KeptWorkTests {
  private static func kubeadm(_ rest: String) -> String {
    "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterName: kubernetes\n\(rest)\n"
  }

  @Test func `clusters with a default name each keep their table`() throws {
    let directory = try TemporaryDirectory(files: [
      "design.md": "# Design\n",
      "prod/kubeadm.yaml": Self.kubeadm("controlPlaneEndpoint: 10.1.0.9:6443"),
      "edge/kubeadm.yaml": Self.kubeadm("controlPlaneEndpoint: 10.2.0.9:6443"),
    ])
    for (cluster, count) in [("prod", 5), ("edge", 7), ("edge", 3)] {
      #expect(
        try directory.haplan("table --update design.md \(cluster) --control-planes \(count)").status
          == 0)
    }

    #expect(try directory.read("design.md").matches(of: /parts nodes (\d)/).map(\.1) == ["5", "3"])
  }

  @Test func `an HTML page keeps the user's paragraph`() throws {
    let directory = try TemporaryDirectory(files: [
      "design.html": "<html><body><p>Our design</p></body></html>\n",
      "a.yaml": "name: a\ncontrolPlane: {count: 3}\n",
    ])
    try directory.haplan("table --update design.html a.yaml")
    try directory.replace("3", with: "5", in: "a.yaml")
    try directory.haplan("table --update design.html a.yaml")

    let page = try directory.read("design.html")
    #expect(
      page.contains("<p>Our design</p>") && page.matches(of: /parts nodes (\d)/).map(\.1) == ["5"])
  }

  @Test func `a table is stale once the failover is shorter than it says`() throws {
    let lease = "{flags: {leader-elect-lease-duration: 60s}}"
    let directory = try TemporaryDirectory(files: [
      "design.md": "",
      "a.yaml":
        "name: a\ncontrolPlane: {count: 3, scheduler: \(lease), controllerManager: \(lease)}\n",
    ])
    try directory.haplan("table --update design.md a.yaml")
    #expect(try directory.haplan("table --check design.md a.yaml").status == 0)

    try directory.replace("60s", with: "15s", in: "a.yaml")
    #expect(try directory.haplan("table --check design.md a.yaml").status == 1)
  }

  @Test func `a running cluster is never fixed`() throws {
    let result = try RecordedCluster(3).run("check", "--fix", "--unsafe-fixes", "live:")
    #expect(
      result.stderr.contains("no file was changed") || result.stderr.contains("never modifies"),
      "\(result)")
  }

  private static func unit(password: String) -> [String: String] {
    [
      "kube-scheduler.service":
        "[Service]\nExecStart=/usr/bin/kube-scheduler --leader-elect-lease-duration=5s --token=\(password)\n"
    ]
  }

  @Test func `a fingerprint is the same for every secret`() throws {
    let baselines = try ["plum", "a-much-longer-Pa55word"].map { password in
      let directory = try TemporaryDirectory(files: Self.unit(password: password))
      try directory.haplan("check --write-baseline b.json kube-scheduler.service")
      return try directory.read("b.json")
    }

    #expect(baselines[0] == baselines[1] && baselines[0].contains("leader-elect-lease"))
  }

  @Test func `a baseline that hashes a secret still matches`() throws {
    let directory = try TemporaryDirectory(files: Self.unit(password: "plum"))
    try directory.write(
      "b.json",
      """
      {"formatVersion": "1", "accepted": [{"rule": "leader-elect-lease-not-greater-than-renew",
        "path": "kube-scheduler.service", "message": "lease", "fingerprint": "6b64fd9a2fa4275ef7d59e3064a371f5"}]}
      """)

    let result = try directory.haplan(
      "check --select leader-election --baseline b.json kube-scheduler.service")
    #expect(result.status == 0 && result.stdout.contains("1 suppressed"), "\(result)")
  }

  @Test func `a mask has one length`() throws {
    let outputs = try ["plum", "a-much-longer-Pa55word"].map { password in
      try TemporaryDirectory(files: Self.unit(password: password)).haplan(
        "inputs -v kube-scheduler.service"
      ).stdout
    }

    #expect(outputs[0] == outputs[1] && outputs[0].contains("****"), "\(outputs)")
  }

  @Test func `improve gives a node its etcd member before it adds a machine`() throws {
    let directory = try TemporaryDirectory(files: [
      "hosts.ini":
        "[kube_control_plane]\npear ansible_host=10.0.0.1\nplum ansible_host=10.0.0.2\n\n[etcd]\npear\n"
    ])
    try directory.haplan("improve --write hosts.ini")

    let result = try directory.haplan("table -o markdown hosts.ini")
    #expect(result.stdout.contains("parts nodes 3, etcd-members 3"), "\(result)")
  }

  @Test func `a cluster that git-crypt encrypts only in the base is not compared`() throws {
    let directory = try TemporaryDirectory(files: ["hosts.ini": "\0GITCRYPT\0abc"])
    try directory.commit()
    try directory.write(
      "hosts.ini", "[kube_control_plane]\ncp1\ncp2\n[etcd:children]\nkube_control_plane\n")

    let result = try directory.haplan("diff --rev HEAD")
    #expect(result.status == 0 && result.stdout.contains("not compared: hosts.ini"), "\(result)")
  }
}
