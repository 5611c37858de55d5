import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Scanning a whole repository: which files describe a cluster, and which do not.
@Suite struct RepositoryTests {
  /// An inventory whose two control-plane nodes would be an error.
  static let inventory = """
    [kube_control_plane]
    m1 ansible_host=10.0.0.1
    m2 ansible_host=10.0.0.2

    [etcd:children]
    kube_control_plane

    """

  /// Runs `check .` on a valid cluster plus one other file, which `--fix` must not change.
  private func check(beside name: String, _ data: Data) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", Specs.sound)
    try directory.write(name, data)
    let fixed = try Haplan.run(["check", "--fix", "-q", "."], cwd: directory.url)
    #expect(fixed.stderr.isEmpty || !fixed.stderr.contains("Changed "))
    #expect(try Data(contentsOf: directory.file(name)) == data)
    return try Haplan.run(["check", "."], cwd: directory.url)
  }

  @Test(arguments: [
    "sample.go", "test_it.py", "Sample.swift", "it.spec.ts", "Vagrantfile", "Makefile", "lib.RB",
    "page.html",
  ])
  func `source code is not read as cluster config`(name: String) throws {
    let result = try check(beside: name, Data("text = \"\"\"\n\(Self.inventory)\"\"\"\n".utf8))
    #expect(result.status == 0 && result.stdout.hasSuffix("no findings in 1 file\n"))
  }

  @Test func `tfvars override Terraform defaults in the current directory too`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("variables.tf", "variable \"control_plane_count\" { default = 1 }\n")
    try directory.write("terraform.tfvars", "control_plane_count = 3\n")
    let result = try Haplan.run(["check", "."], cwd: directory.url)
    #expect(
      result.stdout.contains("the loss of any 1 machine") && !result.stdout.contains("single point")
    )
  }

  @Test func `a fault in a role shared by several inventories is reported once`() throws {
    let directory = try TemporaryDirectory()
    for (name, machines) in [("dev", 1), ("prod", 3)] {
      let masters = (1...machines).map { "\(name)\($0)" }.joined(separator: "\n")
      try directory.write("inventories/\(name)/hosts.ini", "[masters]\n\(masters)\n[workers]\nw\n")
    }
    try directory.write(
      "roles/init/tasks/main.yml",
      """
      - copy:
          dest: /root/kubeadm.yaml
          content: |
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            controlPlaneEndpoint: "{{ vip }}:6443"
            controllerManager:
              extraArgs: [{name: leader-elect-renew-deadline, value: 20s}]
      """)
    let result = try Haplan.run(["check", "."], cwd: directory.url)
    #expect(result.stdout.contains("\nfailed: 1 error in "), "\(result.stdout)")
  }

  @Test func `a file's format is detected from the program that it names`() throws {
    for (program, status) in [("/usr/bin/env python3", 0), ("/bin/bash", 1)] {
      let script = "#!\(program)\nkube-controller-manager --leader-elect-lease-duration=5s\n"
      let directory = try TemporaryDirectory()
      try directory.write("cluster.yaml", Specs.sound)
      try directory.write("run", script)
      #expect(try Haplan.run(["check", "."], cwd: directory.url).status == status)
    }
  }

  @Test(arguments: [
    ("hosts.ini.tpl", inventory), ("hosts.j2", inventory),
  ])
  func `templates are reported`(name: String, text: String) throws {
    let result = try check(beside: name, Data(text.utf8))
    #expect(result.status == 0)
    #expect(
      result.stderr == "haplan: skipped \(name): templates must be rendered first\n")
  }

  @Test(
    .slow,
    arguments: [
      "cluster.yaml.bak", "cluster.yaml~", "#cluster.yaml#", "cluster (1).yaml",
      "cluster.yaml.orig",
      "cluster.yaml.dpkg-old", "cluster.yaml.rpmnew", "cluster-2025-01-31.yaml",
      "cluster_old2.yaml",
      "cluster.yaml.20250131", "cluster - Copy.yaml", "cluster.yaml.2025-01-31@10:11:12~",
      "backup/cluster.yaml", "old/cluster.yaml.bak", "pkg/testdata/other.yaml",
      "tmp/kubeadm-backup-manifests-2025-01-31/x.yaml",
    ])
  func `a copy next to its original is skipped`(name: String) throws {
    let text = Specs.twoMembers.replacing("pair", with: "sound")
    #expect(try check(beside: name, Data(text.utf8)).status == 0)
  }

  @Test(arguments: [
    "backup/cluster.yaml", "legacy/cluster.yaml", "docs/cluster.yaml", "examples/pair.yaml",
    "cluster-old.yaml", "cluster-2025-01-31.yaml",
  ])
  func `a cluster with a different name is not a copy, whatever its file name`(name: String) throws
  {
    #expect(try check(beside: name, Data(Specs.twoMembers.utf8)).status == 1)
  }

  @Test func `files that are skipped by name get no notice`() throws {
    let data = Data(Specs.twoMembers.utf8)
    let result = try check(beside: "tests/pair.yaml", data)
    #expect(result.status == 0 && result.stderr.isEmpty)
    #expect(try check(beside: "tests/values.yaml", Data("a: 1\n".utf8)).stderr.isEmpty)
  }

  @Test(arguments: ["cluster-2.yaml", "cluster-new.yaml", "other.yaml.bak", "backup/other.yaml"])
  func `a file without an original is not a copy`(name: String) throws {
    #expect(try check(beside: name, Data(Specs.twoMembers.utf8)).status == 1)
  }

  @Test func `a documentation page is used only if there is no config file`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("README.md", "# It\n\n```yaml\n\(Specs.twoMembers)```\n")
    #expect(try Haplan.run(["check", "."], cwd: directory.url).status == 1)
    try directory.write("cluster.yaml", Specs.sound)
    #expect(try Haplan.run(["check", "."], cwd: directory.url).status == 0)
    #expect(try Haplan.run(["check", "README.md"], cwd: directory.url).status == 1)
  }

  // MARK: Saved and pasted text

  static let wide = Data(Specs.twoMembers.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] })

  @Test(arguments: [
    Data([0xFF, 0xFE]) + wide,
    Data([0xFF, 0xFE, 0, 0]) + Data(Specs.twoMembers.utf8.flatMap { [$0, 0, 0, 0] }),
    Data("$ kubectl get x -o yaml\n\(Specs.twoMembers)$\n".utf8),
    Data("root@m1:~# cat /etc/x.yaml\n\(Specs.twoMembers)".utf8),
    Data("```yaml\n\(Specs.twoMembers)```\n".utf8),
    Data("The cluster of the east\n\nOutput:\n\(Specs.twoMembers)".utf8),
  ])
  func `a config is read regardless of the surrounding text`(data: Data) throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", data)
    let result = try Haplan.run(["check", "-o", "json", "c.yaml"], cwd: directory.url)
    #expect(try result.findings().map { $0["rule"] as? String } == ["etcd-two-members"])
    #expect(try result.problems().isEmpty)
  }

  @Test(arguments: [
    (
      "c.yaml", Specs.twoMembers.replacingOccurrences(of: "  etcd", with: "\u{A0} etcd"),
      "non-breaking space"
    )
  ])
  func `an error describes the cause in the user's terms`(name: String, text: String, cause: String)
    throws
  {
    let result = try check(beside: name, Data(text.utf8))
    #expect(result.status == 2)
    #expect(result.stdout.contains("\(cause)") && result.stdout.contains("replace it"))
  }

  @Test func `a compressed config is reported`() throws {
    let result = try check(beside: "kubeadm.yaml.gz", Data([0x1F, 0x8B, 8, 0, 0, 0]))
    #expect(result.status == 0)
    #expect(
      result.stderr
        == "haplan: kubeadm.yaml.gz is compressed and must be decompressed first; skipped\n")
  }

  @Test(arguments: [
    (
      "hosts.yml", "$ANSIBLE_VAULT;1.1;AES256\n6161\n",
      "is encrypted and must be decrypted first; skipped"
    ),
    ("haproxy.cfg", "404: Not Found", "contains an HTTP 404 error message; skipped"),
    ("k0sctl.yaml", "\0GITCRYPT\0\u{1}", "is encrypted and must be decrypted first; skipped"),
    ("group_vars/hosts.yml", "$ANSIBLE_VAULT;1.1;AES256\n6161\n", ""),
    ("hack/etcd.sh", "#!/bin/sh\nexec etcd --name dev --force-new-cluster\n", ""),
  ])
  func `skipped files are reported`(name: String, text: String, reason: String) throws {
    let result = try check(beside: name, Data(text.utf8))
    #expect(result.status == 0)
    #expect(reason.isEmpty ? result.stderr.isEmpty : result.stderr.contains(reason))
  }

  @Test func `a Latin-1 comment does not hide a config`() throws {
    let text = "listen api\n  bind *:6443\n  server a 10.0.0.1:6443\n  server b 10.0.0.2:6443\n"
    let result = try check(beside: "haproxy.cfg", Data([0x23, 0xFC, 0x0A]) + Data(text.utf8))
    #expect(result.stdout.contains("haproxy routes to only 2 of 3 API servers"))
  }

  /// The files are passed as by `haplan check manifests/*.yaml`.
  @Test func `unrelated files next to checked ones are not errors`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.sound)
    try directory.write("d.yaml", "apiVersion: v1\nkind: Pod\nmetadata: {name: x}\n")
    let both = try Haplan.run(["check", "c.yaml", "d.yaml"], cwd: directory.url)
    #expect(both.status == 0)
    #expect(both.stderr == "haplan: ignored d.yaml: not control-plane config\n")
    #expect(try Haplan.run(["check", "d.yaml"], cwd: directory.url).status == 2)
  }

  @Test func `a unit finds its environment file in another directory of its machine`() throws {
    for place in ["etc/kubernetes/cm", "env/cm"] {
      let directory = try TemporaryDirectory()
      let unit = MachineFiles.unit("kube-controller-manager", "$ARGS")
        .replacingOccurrences(
          of: "[Service]", with: "[Service]\nEnvironmentFile=/etc/kubernetes/cm")
      try directory.write("service/cm.service", unit)
      try directory.write(place, "ARGS=--leader-elect-lease-duration=5s\n")
      let result = try Haplan.run(["check", "-o", "json", "."], cwd: directory.url)
      let rules = try result.findings().map { $0["rule"] as? String }
      #expect(rules.contains("leader-elect-lease-not-greater-than-renew"), "\(place)")
    }
  }

  /// Returns a documentation page that shows the unit of an etcd member.
  private static func guide(_ net: String, _ name: String = "e", first: Int = 1) -> String {
    let members = (first..<first + 3).map { "\(name)\($0)=https://\(net).\($0):2380" }
    return """
      # etcd

      ```ini
      [Service]
      ExecStart=/usr/bin/etcd --name=\(name)\(first) \\
        --initial-advertise-peer-urls=https://\(net).\(first):2380 \\
        --advertise-client-urls=https://\(net).\(first):2379 \\
        --initial-cluster=\(members.joined(separator: ",")) --initial-cluster-state=new
      ```

      """
  }

  /// Returns the names of the clusters that are detected in these files.
  private func clusters(_ files: [String: String]) throws -> [String] {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text) }
    let result = try Haplan.run(
      ["check", "--fail-on", "warning", "-o", "json", "."], cwd: directory.url)
    #expect(result.status == 0, "\(result.stdout)")
    let found = try result.json()["clusters"] as? [[String: Any]]
    return (found ?? []).compactMap { $0["name"] as? String }
  }

  @Test func `guides with no machine in common are separate clusters`() throws {
    let other = Self.guide("10.1.2")
    #expect(
      try clusters(["docs/a.md": Self.guide("10.1.1"), "docs/b.md": other]) == ["a", "b"])
    #expect(
      try clusters(["a.md": Self.guide("10.1.1", "north"), "x/b.md": other]).count == 2)
  }

  @Test func `complete guides are not merged because of shared example addresses`()
    throws
  {
    func page(_ hosts: ClosedRange<Int>) -> String {
      let members = hosts.map { "e\($0)=https://10.1.1.\($0):2380" }.joined(separator: ",")
      let machines = hosts.map { host in
        """
        ```ini
        [Service]
        ExecStart=/usr/bin/etcd --name=e\(host) --initial-cluster=\(members) \\
          --initial-advertise-peer-urls=https://10.1.1.\(host):2380 \\
          --advertise-client-urls=https://10.1.1.\(host):2379
        ```
        ```ini
        [Service]
        ExecStart=/usr/bin/kube-apiserver --advertise-address=10.1.1.\(host) \\
          --etcd-servers=http://10.1.1.\(host):2379
        ```

        """
      }
      return machines.joined()
        + "```ini\n[Service]\nExecStart=/usr/bin/kube-scheduler --leader-elect=true\n```\n"
    }
    let directory = try TemporaryDirectory()
    try directory.write("a.md", page(1...3))
    try directory.write("b.md", page(3...5))
    try directory.write("translated/a.md", page(1...3))
    let result = try Haplan.run(["check", "."], cwd: directory.url).stdout
    for name in ["a", "b"] {
      #expect(
        result.contains("? \(name): etcd and the API servers survive the loss of any 1 machine"),
        "\(result)")
    }
    #expect(!result.contains("translated"))
  }

  @Test func `editions and chapters of one guide are one cluster`() throws {
    let guide = Self.guide("10.1.1")
    for other in [guide, Self.guide("10.1.1", first: 2)] {
      #expect(try clusters(["docs/a.md": guide, "docs/b.md": other]).count == 1)
    }
  }

  @Test func `units with no member in common are two clusters`() throws {
    func unit(_ net: String) -> String {
      Self.guide(net).split(separator: "\n").dropFirst(2).dropLast().joined(separator: "\n")
    }
    #expect(
      try clusters(["north/etcd.service": unit("10.1.1"), "south/etcd.service": unit("10.1.2")])
        == ["north", "south"])
  }

  @Test func `a load balancer joins the cluster that it routes to`() throws {
    let directory = try TemporaryDirectory()
    func inventory(_ net: String) -> String {
      let hosts = (1...3).map { "m\($0) ansible_host=\(net).\($0)" }.joined(separator: "\n")
      return "[kube_control_plane]\n\(hosts)\n\n[etcd:children]\nkube_control_plane\n"
    }
    try directory.write("inventory/prod/hosts.ini", inventory("10.1.1"))
    try directory.write("inventory/test/hosts.ini", inventory("10.1.2"))
    try directory.write(
      "haproxy/haproxy.cfg",
      "listen api\n  bind *:6443\n  server a 10.1.2.1:6443 check\n  server b 10.1.2.2:6443 check\n")
    let report = try Haplan.run(["check", "-o", "json", "."], cwd: directory.url).json()
    let clusters = try #require(report["clusters"] as? [[String: Any]])
    #expect(
      clusters.compactMap { $0["sources"] as? [String] }.last?.contains("haproxy/haproxy.cfg")
        == true)
    #expect(clusters.count == 2)
  }

  @Test(arguments: [
    ("cluster.yml", "nodes:\n  - address: 10.0.0.1\n\trole: [controlplane, etcd]\n"),
    ("hosts.yaml", "all:\n  children:\n\tkube_control_plane:\n      hosts: {m1: {}}\n"),
  ])
  func `a broken file is reported alongside valid ones`(name: String, text: String) throws {
    let result = try check(beside: "other/\(name)", Data(text.utf8))
    #expect(result.status == 2 && result.stdout.contains("other/\(name)"))
  }

  @Test func `a file with CR line endings fails the scan`() throws {
    let text = Specs.twoMembers.replacing("\n", with: "\r")
    let result = try check(beside: "other.yaml", Data(text.utf8))
    #expect(result.status == 2 && result.stdout.contains("CR alone"))
  }

  @Test(arguments: ["CLUSTER", "Cluster."])
  func `a misspelled kind is reported`(kind: String) throws {
    let text = "apiVersion: kops.k8s.io/v1alpha2\nkind: \(kind)\nspec: {}\n"
    let result = try check(beside: "other.yaml", Data(text.utf8))
    #expect(result.status == 2 && result.stdout.contains("kind must be Cluster, not `\(kind)`"))
  }

  @Test func `an explicit directory is read even if scans skip it`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(".haplan.yaml", "exclude: [lab/]\n")
    try directory.write("cluster.yaml", Specs.sound)
    try directory.write("lab/old/cluster.yaml", Specs.twoMembers)
    for (path, status) in [(".", 0), ("lab", 1), ("lab/old", 1)] {
      #expect(try Haplan.run(["check", path], cwd: directory.url).status == status)
    }
  }

  @Test func `a test cluster that a CI workflow creates is ignored`() throws {
    let text = """
      on: push
      jobs:
        test:
          run: |
            cat <<EOF | kind create cluster --config=-
            kind: Cluster
            apiVersion: kind.x-k8s.io/v1alpha4
            nodes: [{role: control-plane}, {role: control-plane}]
            EOF

      """
    let result = try check(beside: "workflow.yaml", Data(text.utf8))
    #expect(result.status == 0 && result.stdout.hasSuffix("no findings in 1 file\n"))
  }
}
