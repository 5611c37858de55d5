import CheckPipeline
import ClusterModel
import Reports
import Rules
import TestSupport
import Testing

/// A scan creates a cluster only from evidence of Kubernetes, and counts each machine once.
@Suite struct ScanEvidenceTests {
  private static let description = "masters: 2\netcd: stacked\n"
  private static let inventory =
    "[kube_control_plane]\n" + (1...3).map { "elm\($0) ansible_host=10.5.0.\($0)\n" }.joined()
    + "[etcd:children]\nkube_control_plane\n"

  private func scan(_ files: [String: String]) throws -> (reading: Reading, rules: [String]) {
    let (_, reading, report) = try CheckedDirectory.check(files.map { ($0.key, $0.value) })
    return (reading, report.findings.filter { $0.severity > .note }.map(\.rule))
  }

  private func deployment(of program: String, flags: String) -> [String: String] {
    [
      "hosts.ini": Self.inventory + "[pair]\nelm1\nelm2\n",
      "site.yml": "- hosts: kube_control_plane\n  roles: [server]\n",
      "roles/server/tasks/main.yml":
        "- template:\n    src: unit.service.j2\n    dest: /etc/systemd/system/\(program).service\n",
      "roles/server/templates/unit.service.j2":
        "[Service]\nExecStart=/usr/bin/\(program) \(flags)\n",
    ]
  }

  @Test(arguments: [
    ("ansible_host=172.29.0.1", true), ("ansible_host=10.5.0.7", false), ("", false),
  ])
  func `a kubeadm config joins the only inventory that can be in its network`(
    otherHost: String, joins: Bool
  ) throws {
    let result = try scan([
      "site/ansible/hosts.ini":
        "[k8s_masters]\n" + (1...3).map { "elm\($0) ansible_host=10.5.0.\($0)\n" }.joined(),
      "site/kubeadm/config.yaml":
        "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
        + "controlPlaneEndpoint: 10.5.0.1:6443\n",
      "other/hosts.ini": "[kube_control_plane]\noak1 \(otherHost)\n[etcd]\noak1\n",
    ])
    #expect(result.rules.contains("control-plane-endpoint-is-a-node") == joins)
  }

  @Test func `an inventory in the networks of two kubeadm configs joins neither`() throws {
    let config = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
    let result = try scan([
      "ansible/hosts.ini":
        "[k8s_masters]\n" + (1...3).map { "elm\($0) ansible_host=10.5.\($0).1\n" }.joined(),
      "oak/config.yaml": config + "controlPlaneEndpoint: 10.5.1.9:6443\n",
      "ash/config.yaml": config + "controlPlaneEndpoint: 10.5.2.9:6443\n",
    ])
    #expect(result.reading.models.map(\.files.count) == [1, 1, 1])
  }

  @Test(arguments: ["# {{ generated }}", "# tasks: none", "# Replaces the Redis masters."])
  func `a comment does not hide a description`(comment: String) throws {
    let result = try scan(["east.yaml": "\(comment)\n\(Self.description)"])
    #expect(result.rules.contains("etcd-two-members"))
  }

  @Test(arguments: [
    ["site.yml": "- {hosts: masters, roles: [etcd]}\n- {hosts: master2, roles: [master, etcd]}\n"],
    ["values.yaml": description, "Chart.yaml": "apiVersion: v2\nname: elm\nversion: 1.0.0\n"],
    ["size.yml": description, "site.yml": "- {hosts: all, vars_files: [size.yml], tasks: []}\n"],
    ["roles/elm/defaults/main.yml": description],
    ["db.yaml": "masters: 2\nlease_duration: 2s\ntablets: 6\n"],
  ])
  func `another tool's file is not a cluster`(files: [String: String]) throws {
    let result = try scan(files)
    #expect(result.reading.describedClusters.isEmpty)
    #expect(result.rules.allSatisfy { $0 == "no-cluster-checked" })
  }

  @Test(arguments: [
    ("outage.txt", "We tried:\n\n$ kube-scheduler --leader-elect-lease-duration=5s\n"),
    (
      "notes/exam.txt",
      "NAME   STATUS   ROLES           AGE   VERSION\nlab    Ready    control-plane   2d    v1.33.1\n"
    ),
  ])
  func `a transcript is not a second cluster`(path: String, text: String) throws {
    let files = ["envs/east.yaml": "masters: 3\netcd: stacked\n"]
    let result = try scan(files.merging([path: text]) { $1 })
    #expect(result.reading.describedClusters.map(\.name) == ["east"])
    #expect(try result.rules == scan(files).rules)
  }

  @Test func `a fatal flag in a template stops the component on every host`() throws {
    let files = deployment(of: "kube-scheduler", flags: "--leader-elect-lease-duration={{ 5 }}s")
    let cluster = try #require(scan(files).reading.describedClusters.first)
    #expect(cluster.refused.compactMap(\.machine).sorted() == ["elm1", "elm2", "elm3"])
  }

  @Test(arguments: [("elm", 1), ("oak", 2)])
  func `a list of an inventory's virtual machines is the same cluster`(name: String, count: Int)
    throws
  {
    let machines = (1...3).map { "  - {name: \(name)\($0), hostname: \(name)\($0)}\n" }.joined()
    let result = try scan([
      "ansible/hosts.ini": Self.inventory,
      "vagrant/vms.yml": "controlplanes:\n\(machines)workers: [{name: w1}]\n",
    ])
    #expect(result.reading.describedClusters.count == count)
  }

  @Test(
    arguments: [
      (
        "kube-scheduler", "--leader-elect-lease-duration={{ VALUE }}s", "15", "5",
        "leader-elect"
      ),
      (
        "kube-apiserver",
        "--etcd-servers={% for h in groups['VALUE'] %}https://{{ hostvars[h].ansible_host }}:2379{% if not loop.last %},{% endif %}{% endfor %}",
        "etcd", "pair", "etcd-servers-incomplete"
      ),
      (
        "etcd",
        "--name={{ inventory_hostname }} --initial-cluster={% for h in groups['VALUE'] %}{{ h }}=https://{{ hostvars[h].ansible_host }}:2380{% if not loop.last %},{% endif %}{% endfor %}",
        "etcd", "pair", "etcd-initial-cluster-mismatch"
      ),
    ].sampled(every: 5))
  func `a deployed unit template is checked`(
    program: String, flags: String, good: String, bad: String, rule: String
  ) throws {
    func rules(_ value: String) throws -> [String] {
      try scan(deployment(of: program, flags: flags.replacing("VALUE", with: value))).rules
    }
    let added = try Set(rules(bad)).subtracting(rules(good))
    #expect(added.contains { $0.contains(rule) }, "\(added)")
  }
}
