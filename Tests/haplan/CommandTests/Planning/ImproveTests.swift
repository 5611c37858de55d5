import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// End-to-end tests of `improve`.
@Suite struct ImproveTests {
  static let twoZones = Specs.spec(
    named: "shop", "controlPlane:", "  nodes:", "    - {name: m1, domains: {zone: a}}",
    "    - {name: m2, domains: {zone: a}}  # the old hall", "    - {name: m3, domains: {zone: b}}",
    "etcd: stacked", "loadBalancers:", "  - name: lb-1", "    kind: haproxy",
    "    vip: 10.0.0.9", "    domains: {zone: a}")

  @Test func `each change is listed with its location`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("shop.yaml", Self.twoZones)
    let words = ["improve", "shop.yaml", "--survive", "1 zone"]
    let text = try Haplan.run(words, cwd: directory.url)
    #expect(text.status == 0, "\(text.stderr)")
    #expect(text.stdout.contains("Would change shop.yaml:\n"), "\(text.stdout)")
    #expect(text.stdout.contains(" 8  move m2 to a third zone\n"))
    #expect(
      text.stdout.replacing(/\s+/, with: " ").contains(
        "two zones are not enough, however many etcd members they have"))
    let report = try Haplan.run(words + ["-o", "json"], cwd: directory.url).json()
    let cluster = try #require((report["clusters"] as? [[String: Any]])?.first)
    #expect(cluster["feasible"] as? Bool == true && cluster["optimal"] as? Bool == true)
    let summaries = ["summary", "summaryAfter"].map { cluster[$0] as? [String: Any] }
    #expect(summaries.map { $0?["mark"] as? String } == ["x", ""])
    let changes = try #require(cluster["changes"] as? [[String: Any]])
    #expect(changes.map { $0["action"] as? String } == ["add", "move"])
    #expect(changes.map { $0["to"] as? String } == ["b", "c"])
  }

  /// Both the printed YAML and the edited input must meet the requirement.
  @Test(
    .slow,
    arguments: [
      ("1 zone", Self.twoZones),
      ("1 zone", Specs.spec(named: "n", "controlPlane: {zones: {a: 3}}", "etcd: stacked")),
      ("2 nodes", Specs.spec(named: "n", "controlPlane: {count: 3}", "etcd: stacked")),
      ("1 zone", Specs.spec(named: "n", "controlPlane: {count: 3}", "etcd: stacked")),
      (
        "1 zone",
        Specs.spec(
          named: "n", "controlPlane:", "  zones:", "    a: 1", "    b: 1", "    c: 1",
          "  etcdEndpoints: all", "etcd:", "  topology: external", "  zones:", "    a: 3",
          "    b: 1  # new", "    c: 1", "loadBalancers: {kind: haproxy, count: 1, vip: 10.0.0.9}")
      ),
      (
        "1 machine",
        Specs.spec(
          named: "n", "controlPlane: {nodes: [{name: m1, address: 10.0.0.1}]}", "etcd: stacked",
          "loadBalancers:", "  - {name: lb-1, kind: haproxy, backends: [\"10.0.0.1:6443\"]}")
      ),
    ])
  func `the improved spec meets the requirement`(_ asked: String, _ spec: String) throws {
    let directory = try TemporaryDirectory()
    try directory.write("own.yaml", spec)
    let words = ["improve", "own.yaml", "--survive", asked]
    let yaml = try Haplan.run(words + ["-o", "yaml"], cwd: directory.url)
    #expect(yaml.status == 0, "\(yaml.stderr)")
    let again = try Haplan.run(["improve", "-", "--survive", asked], text: yaml.stdout)
    #expect(again.stdout.contains("No changes needed"), "\(yaml.stdout)\n\(again.stdout)")
    let diff = try Haplan.run(words + ["--diff"], cwd: directory.url)
    #expect(diff.status == 1 && !diff.stderr.contains("cannot"), "\(diff.stderr)")
    try directory.write("change.diff", diff.stdout)
    let patch = try Haplan.shell("patch -p1 < change.diff", ["sh"], cwd: directory.url)
    #expect(patch.status == 0, "\(diff.stdout)\n\(patch.stdout)")
    let edited = try Haplan.run(words, cwd: directory.url)
    #expect(edited.stdout.contains("No changes needed"), "\(diff.stdout)\n\(edited.stdout)")
  }

  @Test func `new nodes do not inherit the first one's address as their API server`() throws {
    let spec = Specs.spec(
      named: "n", "controlPlane:", "  nodes: [{name: m1, address: 10.0.0.1}]",
      "  scheduler: {flags: {master: \"https://10.0.0.1:6443\"}}", "etcd: stacked")
    let grown = try Haplan.run(["improve", "-", "-o", "yaml"], text: spec).stdout
    #expect(grown.contains("- name: m2  # replace: m2 with a real host"), "\(grown)")
    let confirmed = grown.replacing(/\s+# replace: .*/, with: "")
    #expect(
      try Haplan.run(["check", "--fail-on", "warning", "-"], text: confirmed).status == 0,
      "\(grown)")
  }

  @Test func `a fault that no machine can fix is named`() throws {
    let text = try Haplan.run(
      ["improve", "-"], text: "masters: 3\netcd: stacked\nscheduler: {leader_elect: no}\n"
    ).stdout
    #expect(
      !text.contains("No changes needed") && text.contains("--leader-elect"),
      "\(text)")
  }

  @Test func `the table, the finding and improve agree`() throws {
    let path = "examples/bad/two-zones"
    let check = try Haplan.run(["check", path]).stdout
    #expect(check.contains("\nfix: move master-2 to a third zone\n"), "\(check)")
    #expect(check.contains("\nfix: move lb-2 to zone b\n"), "\(check)")
    let table = try Haplan.run(["table", "-o", "markdown", path]).stdout
    #expect(table.contains("| Move master-2 to a third zone |"), "\(table)")
    #expect(table.contains("| Move lb-2 to zone b |"), "\(table)")
    let text = try Haplan.run(["improve", path]).stdout
    #expect(text.contains("move lb-2 to zone b"), "\(text)")
    #expect(text.contains("move master-2 to a third zone"))
  }

  /// No machine is added if flags prevent the existing standbys from starting.
  @Test func `flag changes come before new machines`() throws {
    let refused = "controllerManager: {flags: {leader-elect-lease-duration: 10s}}"
    let spec = Specs.spec(
      named: "n", "controlPlane:", "  nodes:", "    - {name: m1}", "    - {name: m2, \(refused)}",
      "    - {name: m3, \(refused)}", "etcd: stacked")
    let text = try Haplan.run(["check", "-"], text: spec).stdout
    #expect(
      text.contains("x n: not highly available: m1 is a single point of failure\n"), "\(text)")
    #expect(text.contains("fix: raise --leader-elect-lease-duration to 15s"), "\(text)")
    #expect(!text.contains("leader-elect-durations-differ"), "\(text)")
  }

  @Test func `migrate --survive gives the steps to the improved cluster`() throws {
    let directory = try TemporaryDirectory()
    let members = ["a", "a", "b"].enumerated().map {
      "{name: etcd-\($0 + 1), domains: {zone: \($1)}}"
    }
    try directory.write(
      "ring.yaml",
      Specs.spec(
        named: "ring", "controlPlane: {zones: {a: 1, b: 1, c: 1}, etcdEndpoints: all}",
        "etcd: {topology: external, members: [\(members.joined(separator: ", "))]}"))
    let way = try Haplan.run(["migrate", "ring.yaml", "--survive", "1 zone"], cwd: directory.url)
    #expect(way.status == 0, "\(way.stderr)")
    #expect(way.stdout.contains("move etcd-2 from zone a to zone c\n"), "\(way.stdout)")
    #expect(way.stdout.contains("Remove etcd-2 from etcd"))
    #expect(try Haplan.run(["migrate", "ring.yaml"], cwd: directory.url).status == 2)
  }

  @Test func `invalid and unanswerable requests are reported`() throws {
    let spec = Specs.spec(named: "n", "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked")
    let unknown = try Haplan.run(["improve", "-", "--survive", "1 rakc"], text: spec)
    #expect(unknown.status == 2 && unknown.stderr.contains("failure domain `rakc`"))
    let partial = try Haplan.run(
      ["improve", "-", "--survive", "1 node"],
      text: "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n")
    #expect(
      partial.status == 2 && partial.stdout.contains("Cannot suggest changes"), "\(partial.stdout)")
    let open = try Haplan.run(
      ["improve", "-"],
      text: Specs.spec(
        named: "n", "failureDomains: [zone]", "controlPlane: {count: 3}", "etcd: stacked"))
    #expect(
      open.stdout.replacing(/\s+/, with: " ").contains(
        "spread the 3 control-plane nodes across 3 zones (1-1-1)"),
      "\(open.stdout)")
    let kept = try Haplan.run(["improve", "-"], text: spec)
    #expect(kept.status == 0 && kept.stdout.contains("No changes needed"), "\(kept.stdout)")
  }

  /// Every single point of failure gets advice, in any input format.
  @Test(.slow, arguments: Example.all.filter { $0.kind == .bad }.sliced)
  func `every bad example has an answer`(_ example: Example) throws {
    let report = try Haplan.run(["improve", "-o", "json", example.path]).json()
    for cluster in try #require(report["clusters"] as? [[String: Any]]) {
      let verdict = cluster["verdict"] as? String ?? ""
      guard verdict.contains("but not of") || verdict.contains("single point of failure") else {
        continue
      }
      // All kind nodes run on one host, and no topology change removes a dependency.
      let isHelpless = ["kind-", "key-service", "webhook"].contains(where: example.path.contains)
      let changes = cluster["changes"] as? [Any] ?? []
      #expect(changes.isEmpty == isHelpless, "\(verdict)")
      #expect(cluster["feasible"] as? Bool == !isHelpless, "\(verdict)")
    }
  }

  /// A flag that a release lacks would prevent its components from starting.
  @Test(.slow, arguments: ["1.20.0", "1.24.0", "1.29.0", "1.33.0", "1.37.0"])
  func `planned files have only flags of their release`(_ version: String) throws {
    let directory = try TemporaryDirectory()
    for tool in ["systemd", "kubeadm"] where tool == "systemd" || version != "1.20.0" {
      let words = [
        "plan", "--zones", "a,b,c", "--survive", "1 zone", "--endpoint", "10.0.0.9:6443",
        "--kubernetes-version", "v\(version)", "--emit", tool, "--output-dir", tool,
      ]
      let plan = try Haplan.run(words, cwd: directory.url)
      #expect(plan.status == 0, "\(plan.stderr)")
      let findings = try Haplan.run(
        ["check", "-o", "json", "--profile", "prod", tool], cwd: directory.url
      ).findings()
      let rules = findings.filter { $0["severity"] as? String != "note" }
        .compactMap { $0["rule"] as? String }
      #expect(Set(rules).subtracting(["placeholder-left"]).isEmpty, "\(tool) \(rules)")
    }
  }

  /// A new machine joins `all` and the groups of its roles, regardless of host variables.
  @Test(arguments: [
    (
      "hosts.ini",
      "[all]\nm1 ansible_host=10.0.0.1\nm2 ansible_host=10.0.0.2\nw1\n\n[kube_control_plane]\nm[1:2]\n\n"
        + "[etcd]\nm1\nm2\n\n[kube_node]\nw1\nm1\n",
      [
        " m2 ansible_host=10.0.0.2\n+m3 ansible_host=192.0.2.11  # replace: ", " m[1:2]\n+m3\n",
        " m2\n+m3\n \n",
      ]
    ),
    (
      "hosts.yaml",
      """
      all:
        hosts:
          m1: {ansible_host: 10.0.0.1}
          m2:
            ansible_host: 10.0.0.2
        children:
          kube_control_plane:
            hosts:
              m1:
              m2:
          etcd:
            hosts: &etcd
              m1:
              m2:
      """,
      [
        "       ansible_host: 10.0.0.2\n+    m3:\n",
        "+      ansible_host: 192.0.2.11  # replace: 192.0.2.11 with the address of m3\n   children:\n",
        "         m2:\n+        m3:\n     etcd:",
        "         m2:\n+        m3:\n",
      ]
    ),
    ("hosts.ini", "[kube_control_plane]\nm[1:3]\n\n[etcd]\nm1\nm2\n", [" m2\n+m3\n"]),
  ]) func `an inventory gets the new machine in its groups`(
    _ name: String, _ text: String, _ wanted: [String]
  ) throws {
    let directory = try TemporaryDirectory()
    try directory.write(name, text + "\n")
    let diff = try Haplan.run(["improve", name, "--diff"], cwd: directory.url)
    #expect(diff.status == 1, "\(diff)")
    for part in wanted { #expect(diff.stdout.contains(part), "\(diff.stdout)") }
    #expect(diff.stdout.split(separator: "\n").count { $0.hasPrefix("+") } == 1 + wanted.count)
  }
  /// Existing unused machines are preferred to new ones.
  @Test(arguments: [
    (
      ["etcd:", "  topology: stacked", "  members: [{name: e1, node: m1}, {name: e2, node: m2}]"],
      "add an etcd member on m3"
    ),
    (
      ["etcd:", "  topology: stacked", "  members: [{name: m1, node: m1}]"],
      "add an etcd member on each of m2 and m3"
    ),
    (
      ["etcd: stacked", "sources: [{path: haproxy.cfg}]"],
      "make haproxy route to every listed API server"
    ),
  ]) func `no machine is added if an unused one exists`(_ lines: [String], _ step: String) throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "haproxy.cfg",
      "defaults\n  mode tcp\nlisten api\n  bind *:6443\n  server a 10.0.0.1:6443\n"
        + "  server b 10.0.0.2:6443 weight 0\n  server c 10.0.0.3:6443 disabled\n")
    let nodes = (1...3).map { "{name: m\($0), address: 10.0.0.\($0)}" }.joined(separator: ", ")
    try directory.write(
      "n.yaml",
      "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nmetadata: {name: n}\nspec:\n"
        + (["controlPlane: {nodes: [\(nodes)]}"] + lines).map { "  \($0)\n" }.joined())
    let result = try Haplan.run(["improve", "n.yaml"], cwd: directory.url)
    #expect(result.stdout.contains(step), "\(result)")
    #expect(!result.stdout.contains(/\d\.? +add (?!an etcd member on |`check`)/), "\(result)")
  }
}
