import Reports
import TestSupport
import Testing

/// The findings and the summary for the templates of an Ansible role.
@Suite struct TemplateTests {
  typealias Repository = AnsibleRepository
  private let healthy = Repository()
  private let weak = Repository().adding("group_vars/edge.yml", "penalty: -5\n")
  private let weightFinding = "error keepalived-weight-ineffective keepalived.conf.j2:4"

  private func unchecked(_ repository: Repository) throws -> [String] {
    try repository.check().summary?.notChecked.map(\.text) ?? []
  }

  @Test func `a healthy role has no findings and nothing unchecked`() throws {
    let (summary, findings) = try healthy.check()
    #expect(summary?.headline == "survives the loss of any 1 machine")
    #expect(summary?.notChecked == [])
    #expect(findings == [])
  }

  @Test func `a fault that all hosts share is reported once`() throws {
    #expect(try weak.check().findings == [weightFinding])
    let short = healthy.adding("group_vars/edge.yml", "idle: 20s\n")
    #expect(try short.check().findings == ["warning lb-idle-timeout-short haproxy.cfg.j2:4"])
  }

  @Test func `a comment in the template suppresses its finding`() throws {
    let comment = "# haplan: ignore[keepalived-weight-ineffective] moved by hand\n  weight"
    #expect(
      try weak.replacing("weight", with: comment, in: Repository.keepalived).check().findings == [])
  }

  @Test(
    arguments: [
      "{{ 120 if inventory_hostname == groups['edge'][0] else 100 }}",
      "{% if inventory_hostname == 'edge1' %}120{% else %}100{% endif +%}",
      "{% set own = hostvars[inventory_hostname].rank %}{{ own }}",
    ].sampled(every: 5))
  func `each host gets its own value`(_ priority: String) throws {
    let repository = weak.replacing("{{ rank }}", with: priority, in: Repository.keepalived)
    #expect(try repository.check().findings == [weightFinding])
  }

  @Test func `a fact applies only to the hosts that set it`() throws {
    let tasks = """
      - set_fact: {rank: 200}
        when: inventory_hostname == groups['edge'][0]
      - template: {src: keepalived
      """
    let repository = healthy.replacing(
      "- template: {src: keepalived", with: tasks, in: "roles/edge/tasks/main.yml")
    #expect(try repository.check().findings == [weightFinding])
  }

  @Test(
    arguments: [
      ("{{ rank }}", "{{ 150 - groups['edge'].index(inventory_hostname) }}", 9),
      ("  weight {{ penalty }}", "{% if lookup('env', 'W') %}\n  weight -5\n{% endif %}", 4),
    ].sampled(every: 5))
  func `an unknown value has no finding, and the summary names it`(
    old: String, new: String, line: Int
  ) throws {
    let repository = weak.replacing(old, with: new, in: Repository.keepalived)
    #expect(try repository.check().findings == [])
    let text = try #require(try unchecked(repository).first)
    #expect(text.hasPrefix("parts of ") && text.contains("keepalived.conf.j2 (line \(line) "))
  }

  @Test func `a setting under an unknown condition is neither missing nor wrong`() throws {
    let repository = healthy.replacing(
      "  track_script {\n    proxy\n  }",
      with: "{% if custom is defined %}\n  track_script {\n    proxy\n  }\n{% endif %}",
      in: Repository.keepalived
    ).replacing(
      "  bind *:6443", with: "  bind *:6443\n{% if web is defined %}\n  mode http\n{% endif %}",
      in: Repository.haproxy)
    let (summary, findings) = try repository.check()
    #expect(findings == [])
    #expect(summary?.headline == "survives the loss of any 1 machine")
    #expect(summary?.notChecked.count == 2)
  }

  @Test(arguments: ["{% include 'more.j2' %}", "{{ extra_settings }}"].sampled)
  func `a template that can hold any setting gives only its VIP`(_ line: String) throws {
    let repository = weak.replacing(
      "  virtual_router_id", with: "\(line)\n  virtual_router_id", in: Repository.keepalived)
    let (summary, findings) = try repository.check()
    #expect(findings == [])
    #expect(summary?.headline == "survives the loss of any 1 machine")
    #expect(try unchecked(repository).map { $0.hasPrefix("parts of") } == [false])
  }

  @Test func `a line that the program would not accept is a finding`() throws {
    let repository = healthy.replacing("    proxy\n", with: "    prxy\n", in: Repository.keepalived)
    #expect(
      try repository.check().findings == ["warning unit-setting-ignored keepalived.conf.j2:14"])
    #expect(
      try unchecked(repository).map { $0.hasSuffix("(line 14 must be fixed first)") } == [true])
  }

  @Test func `a loop over some hosts lists only those`() throws {
    let repository = healthy.replacing(
      "groups['k8s_masters']", with: "groups['k8s_masters'] if host != 'elm3'",
      in: Repository.haproxy)
    #expect(try repository.check().findings == ["error lb-backend-missing haproxy.cfg.j2:11"])
  }

  @Test func `the flags and the endpoint of a kubeadm template are checked`() throws {
    let flags = """
      scheduler:
        extraArgs:
        - {name: leader-elect, value: "{{ elects }}"}
      controlPlaneEndpoint
      """
    let repository = healthy.replacing("controlPlaneEndpoint", with: flags, in: Repository.kubeadm)
    #expect(try repository.check().findings == [])
    let off = try repository.adding("group_vars/k8s_masters.yml", "elects: false\n").check()
    #expect(off.findings.map { $0.contains("leader-elect") && $0.hasSuffix(".j2:5") } == [true])
    let bare = healthy.replacing(
      "controlPlaneEndpoint", with: "clusterName", in: Repository.kubeadm)
    #expect(
      try bare.check().findings == ["warning control-plane-endpoint-missing kubeadm.yaml.j2:2"])
  }
}
