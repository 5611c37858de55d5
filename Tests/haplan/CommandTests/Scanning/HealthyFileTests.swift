import CommandTestSupport
import TestSupport
import Testing

/// A healthy file fails no run, and a file that matters is not skipped in silence.
@Suite(.slow) struct HealthyFileTests {
  @Test(arguments: [("\0GITCRYPT\0\u{2}x", 0), ("\0GARBAGE\0\u{2}x", 2)])
  func `encrypted variables are no input problem`(text: String, status: Int32) throws {
    let files = try TemporaryDirectory(files: [
      "hosts.ini": SampleConfig.inventory, "group_vars/all/keys.yml": text,
    ])
    #expect(try files.haplan("check .").status == status)
  }

  @Test(arguments: [("5s", "20s", 0), ("20s", "5s", 1)])
  func `a repeated variable has its last value`(first: String, last: String, status: Int32) throws {
    let name = "kube_controller_manager_leader_elect_lease_duration"
    let files = try TemporaryDirectory(files: [
      "hosts.ini": SampleConfig.inventory,
      "group_vars/all.yml": "\(name): \(first)\n\(name): \(last)\n",
    ])
    let result = try files.haplan("check .")
    #expect(result.status == status && result.stderr.contains("sets `\(name)` twice"), "\(result)")
  }

  @Test(arguments: [("PROBE_INTERVAL", 0), ("API_INTER", 0), ("fast", 2), ("FAST", 2), ("2_S", 2)])
  func `a placeholder can stand for a duration`(value: String, status: Int32) throws {
    let text = SampleConfig.haproxy.replacing("inter 2s", with: "inter \(value)")
    #expect(
      try TemporaryDirectory(files: ["haproxy.cfg": text]).haplan("check --allow-empty .").status
        == status)
  }

  @Test(arguments: [("", "note"), ("proxy_connect_timeout 60s;", "warning")])
  func `max_fails does not multiply the connect timeout`(setting: String, severity: String) throws {
    let servers = (1...3).map { "server 10.7.0.\($0):6443 max_fails=4;\n" }.joined()
    let text =
      "events {}\nstream {\nupstream api {\n\(servers)}\nserver { listen 8443; proxy_pass api; \(setting) }\n}\n"
    let output = try TemporaryDirectory(files: ["nginx.conf": text]).haplan("check -v .").stdout
    #expect(
      output.contains("\(severity)[lb-detection-time]") && output.contains("up to 1m"), "\(output)")
  }

  @Test func `a generated table is not config, but the page around it can be`() throws {
    let command = "```\nkube-scheduler --leader-elect-lease-duration=4s\n```\n"
    let (opening, facts) = ("<!-- haplan table v17 -->\n", "<!-- haplan facts v1\n-->\n")
    let pages = [
      (opening + command + facts, false), (opening + facts + command, true),
      (opening + command + opening + facts, true),
    ]
    for (page, isRead) in pages {
      let output = try TemporaryDirectory(files: ["ha.md": page]).haplan("check ha.md").stdout
      #expect(output.contains("[leader-elect") == isRead, "\(page)")
    }
  }

  @Test func `a virtualenv is skipped unless it is the given directory`() throws {
    let files = try TemporaryDirectory(files: [
      "tools/pyvenv.cfg": "home = /usr/bin\n", "tools/lib/cluster.yaml": SampleConfig.twoSites,
      "cluster.yaml": SampleConfig.spec,
    ])
    let scan = try files.haplan("check .")
    #expect(scan.status == 0 && scan.stderr.isEmpty)
    #expect(try files.haplan("check tools").status == 1)

    try files.write("tools/prod/cluster.yaml", SampleConfig.twoSites)
    #expect(try files.haplan("check .").stderr.contains("skipped tools"))
  }

  @Test(arguments: [("worktrees/next", 0), ("worktrees/next/modules/sites", 1)])
  func `a submodule of a worktree is not a worktree`(location: String, status: Int32) throws {
    let files = try TemporaryDirectory(files: [
      "sites/.git": "gitdir: ../.git/\(location)\n", "sites/cluster.yaml": SampleConfig.twoSites,
    ])
    #expect(try files.haplan("check --allow-empty .").status == status)
  }

  @Test(arguments: [
    ("{{ settings | to_nice_yaml }}", "/etc/rancher/rke2/config.yaml", true),
    ("{{ settings | to_nice_yaml }}", "/etc/rancher/rke2/registries.yaml", false),
    ("tls-san: [10.7.0.9]", "/etc/rancher/rke2/config.yaml", false),
  ])
  func `a server config that was not read is named`(text: String, path: String, isNamed: Bool)
    throws
  {
    let files = try TemporaryDirectory(files: [
      "hosts.ini": "[rke2_servers]\nn1\nn2\nn3\n[rke2_agents]\nw1\n",
      "templates/main.yaml.j2": text + "\n",
      "site.yml":
        "- hosts: rke2_servers\n  tasks:\n    - template: {src: main.yaml.j2, dest: \(path)}\n",
    ])
    let output = try files.haplan("check .").stdout
    #expect(output.contains("main.yaml.j2") == isNamed, "\(output)")
  }
}
