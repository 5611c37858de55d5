import FormatRegistry
import FormatSupport
import Syntax

/// An Ansible repository in memory, whose shape is chosen by the bytes of a fuzzer's input.
final class Repository: Companions {
  private static let groups = ["k8s_masters", "lb", "workers", "etcd", "all"]
  private static let names = ["vip", "rank", "port", "flag", "list", "item", "host"]
  private static let templates = ["keepalived.conf.j2", "haproxy.cfg.j2", "kubeadm.yaml.j2"]
  private static let lines = [
    "vrrp_instance A {\nvirtual_ipaddress {\n@\n}\npriority @\n", "}\n", "track_script {\nc\n}\n",
    "vrrp_script c {\nscript \"curl https://localhost:@\"\nweight @\n}\n",
    "listen api\nbind *:6443\ntimeout client @\n", "server @ @:6443 check\n", "default-server @\n",
    "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: @\n",
    "{% for host in ? %}", "{% for host in ? if ? %}", "{% endfor %}", "{%- if ? == ? -%}",
    "{% if ? is defined %}", "{% elif ? %}", "{% else %}", "{% endif %}", "{% set host = ? %}",
    "{% include 'x' %}", "{% macro m() %}", "{% endmacro %}", "{# #}", "@\n",
  ]

  private var tape: ArraySlice<UInt8>
  private var files: [String: SourceFile] = [:]
  private var fileCount: UInt32 = 0

  init(_ bytes: [UInt8]) {
    tape = bytes[...]
    let sections = Self.groups.dropLast().map { group in
      "[\(group)]\n"
        + repeated(4) { "\(group.prefix(1))\(number(5)) ansible_host=10.0.0.\(number(9))\n" }
    }
    add("hosts.ini", sections.joined())
    add("group_vars/all.yml", "vip: 10.0.0.9\n" + variables())
    for index in 0..<number(60) {
      let pattern = pick(Self.groups) + pick(["", "[0]", "[1:]", ",!lb", ":&etcd"])
      add(
        "playbooks/p\(index).yml",
        "- hosts: \(pattern)\n  roles:\n" + repeated(6) { "  - r\(number(6))\n" })
    }
    for role in 0..<6 {
      add("roles/r\(role)/defaults/main.yml", variables())
      for name in ["main", "more"] { add("roles/r\(role)/tasks/\(name).yml", repeated(6, task)) }
      add("roles/r\(role)/templates/\(pick(Self.templates))", repeated(16, line))
    }
  }

  /// Reads the inventory, and through it the other files.
  func read() { _ = files["hosts.ini"].map { Formats.read(FormatInput($0, companions: self)) } }

  private func add(_ path: String, _ text: String) {
    files[path] = SourceFile(id: FileID(fileCount), path: path, text: text)
    fileCount += 1
  }

  private func number(_ bound: Int) -> Int { Int(tape.popFirst() ?? 0) % bound }

  private func pick(_ choices: [String]) -> String { choices[number(choices.count)] }

  private func repeated(_ most: Int, _ text: () -> String) -> String {
    (0...number(most)).map { _ in text() }.joined()
  }

  private func expression() -> String {
    let (name, group) = (pick(Self.names), pick(Self.groups))
    return pick([
      name, "groups['\(group)']", "groups.\(group)[0]", "hostvars[host].ansible_host", "loop.last",
      "inventory_hostname", "\(name) if flag else 1", "\(name) | default(1)", "\(number(256))",
    ])
  }

  private func variables() -> String {
    repeated(4) {
      "\(pick(Self.names)): \(pick(["6443", "true", "[a, b]", "\"{{ \(expression()) }}\""]))\n"
    }
  }

  private func task() -> String {
    let action = pick([
      "template: {src: \(pick(Self.templates))}", "include_role: {name: r\(number(6))}",
      "include_tasks: \(pick(["main", "more", "../tasks/more"])).yml", "include_vars: main.yml",
      "set_fact: {\(pick(Self.names)): \"{{ \(expression()) }}\"}", "block: [{include: more.yml}]",
      "shell: \"kubeadm init --control-plane-endpoint {{ \(expression()) }}\"",
    ])
    return "- \(action)\n" + (number(3) == 0 ? "  when: \"\(expression())\"\n" : "")
  }

  /// Returns a line of a template, or some bytes of the input as they are.
  private func line() -> String {
    guard number(8) > 0 else {
      return String(decoding: (0..<number(12)).compactMap { _ in tape.popFirst() }, as: UTF8.self)
    }
    return pick(Self.lines).map {
      $0 == "@" ? "{{ \(expression()) }}" : $0 == "?" ? expression() : "\($0)"
    }
    .joined()
  }

  func file(_ path: String) -> SourceFile? { files[path] }

  func files(inDirectory directory: String, ending: String) -> [SourceFile] { [] }

  func names(inDirectory directory: String) -> (files: [String], directories: [String]) {
    let prefix = directory == "." ? "" : "\(directory)/"
    let below = files.keys.filter { $0.hasPrefix(prefix) }.map {
      $0.dropFirst(prefix.count).split(separator: "/").map(String.init)
    }
    return (
      below.filter { $0.count == 1 }.map { $0[0] }.sorted(),
      Set(below.filter { $0.count > 1 }.map { $0[0] }).sorted()
    )
  }

  func add(_ rendering: TemplateOrigin, at path: String) -> FileID? {
    fileCount += 1
    return FileID(fileCount)
  }
}
