import Reports
import Rules
import TestSupport
import Testing

/// A template is checked or named, however it is deployed and whatever else is unknown.
@Suite struct LooseTemplateTests {
  typealias Repository = AnsibleRepository
  private let faulty = Repository()
    .replacing("default-server check ", with: "default-server ", in: Repository.haproxy)
    .replacing("  track_script {\n    proxy\n  }\n", with: "", in: Repository.keepalived)
  private let expected = ["keepalived-script-missing", "lb-no-health-check"]
  private let tasks = "roles/edge/tasks/main.yml"

  private func warnings(_ repository: Repository) throws -> [String] {
    try repository.check().findings.filter {
      !$0.hasPrefix("note") && !$0.contains("no-cluster-checked")
    }
    .map { String($0.split(separator: " ")[1]) }.sorted()
  }

  @Test(
    arguments: [
      ("roles/edge/tasks/main.yml", "- include_tasks: \"{{ ansible_os_family }}.yml\"\n"),
      ("hosts.ini", "[edge]\nedge1 ansible_host=10.8.0.21 rank=120\nedge2 rank=100\n"),
      ("hosts.ini", ""),
    ].sampled(every: 5))
  func `a template that no cluster uses adds findings, but no redundancy`(
    path: String, text: String
  ) throws {
    #expect(try warnings(faulty.adding(path, text)) == expected)
    let healthy = Repository().adding(path, text)
    #expect(try warnings(healthy) == [])
    #expect(try healthy.check().summary?.headline != "survives the loss of any 1 machine")
  }

  @Test func `a template gets the same findings whether or not its role has tasks`() throws {
    let spare =
      "defaults\n  mode tcp\nlisten api\n  bind *:6443\n"
      + (1...3).map { "  server s\($0) {{ address\($0) }}:6443\n" }.joined()
    let repository = Repository().adding("roles/spare/templates/spare.cfg.j2", spare)
    #expect(try warnings(repository) == ["lb-no-health-check"])
    for path in ["roles/spare/tasks/main.yml", "playbooks/spare.yml"].sampled {
      let text = path.hasPrefix("roles") ? "[]\n" : "- {hosts: edge, vars: {file: spare.cfg.j2}}\n"
      #expect(try warnings(repository.adding(path, text)) == ["lb-no-health-check"])
    }
  }

  @Test func `a template that cannot be checked is named`() throws {
    let repository = Repository().adding(tasks, "[]\n")
      .replacing("  bind", with: "{% include 'more.j2' %}\n  bind", in: Repository.haproxy)
    #expect(
      try repository.check().summary?.notChecked.contains { $0.text.contains("haproxy.cfg.j2") }
        == true)
  }

  @Test func `keepalived for another service is ignored`() throws {
    let other = "vrrp_instance dns {\n  virtual_ipaddress {\n    10.8.0.53\n  }\n}\n"
    #expect(
      try Repository().adding("roles/dns/templates/keepalived.conf.j2", other).check().findings
        == [])
  }

  @Test func `unknown addresses do not hide a missing health check`() throws {
    let repository = faulty.replacing(
      ".ansible_host", with: ".ansible_eth0.ipv4.address", in: Repository.haproxy
    )
    .replacing(
      "  virtual_ipaddress", with: "  unicast_peer {\n {{ peer }}\n }\n  virtual_ipaddress",
      in: Repository.keepalived)
    #expect(try warnings(repository) == expected)
  }

  @Test func `a role's parameter outranks its variables`() throws {
    let repository = Repository().adding("roles/edge/vars/main.yml", "idle: 20s\n")
    #expect(try warnings(repository) == ["lb-idle-timeout-short"])
    #expect(
      try warnings(
        repository.replacing("[edge]", with: "[{role: edge, idle: 4h}]", in: "playbooks/m.yml"))
        == [])
  }

  @Test func `a default applies only if no file can define the variable`() throws {
    let repository = Repository().replacing(
      "{{ idle }}", with: "{{ quiet | default('20s') }}", in: Repository.haproxy)
    #expect(try warnings(repository) == ["lb-idle-timeout-short"])
    #expect(
      try warnings(repository.adding("group_vars/edge.yml", "$ANSIBLE_VAULT;1.1;AES256\n")) == [])
  }

  @Test func `a loop in a value does not make an inventory a template`() throws {
    let section = "[all:vars]\nlist=\"{% for h in groups.edge %}{{ h }}{% endfor %}\"\n[edge]"
    let repository = Repository().replacing("[edge]", with: section, in: "hosts.ini")
    #expect(try repository.check().summary?.headline == "survives the loss of any 1 machine")
  }
}
