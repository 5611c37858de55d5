import FaultTolerance
import Reports
import TestSupport
import Testing

/// The reading of playbooks at scale, and its limits.
@Suite struct PlaybookTests {
  /// Three repositories whose verdict depends on their playbooks, with the finding of each.
  private static let designs: [(repository: AnsibleRepository, rule: String?)] = [
    (AnsibleRepository(), nil),
    (
      AnsibleRepository().adding("group_vars/edge.yml", "penalty: -5\n"),
      "keepalived-weight-ineffective"
    ),
    (
      AnsibleRepository().adding("group_vars/k8s_masters.yml", "endpoint: 10.8.0.11:6443\n"),
      "control-plane-endpoint-is-a-node"
    ),
  ]

  /// Adds playbooks that sort before and after the cluster's own, and roles that include each other.
  private static func addingUnrelated(
    _ count: Int, to repository: AnsibleRepository, _ random: inout SeededRandom
  ) -> AnsibleRepository {
    var result = repository
    let roles = (0..<random.number(1...6)).map { "app\($0)" }
    for role in roles {
      let tasks = [
        "- package: {name: chrony}",
        "- set_fact: {\(role)_ready: true}\n  when: \(role)_port == 80",
        "- include_role: {name: \(random.pick(roles))}", "- include_tasks: main.yml",
        "- block:\n  - template: {src: site.conf.j2}\n  when: \(role)_ready",
        "- shell: systemctl status kubeadm-cleanup",
      ]
      result.files["roles/\(role)/tasks/main.yml"] =
        tasks.filter { _ in random.chance(0.6) }.joined(separator: "\n") + "\n"
      result.files["roles/\(role)/defaults/main.yml"] = "\(role)_port: 80\n"
      result.files["roles/\(role)/templates/site.conf.j2"] =
        "upstream \(role) {\n  server 127.0.0.1:{{ \(role)_port }};\n}\n"
    }
    for number in 0..<count {
      let hosts = random.pick(["all", "edge", "k8s_masters", "k8s_masters[1:]", "all,!edge", "db"])
      let used = roles.filter { _ in random.chance(0.7) }.joined(separator: ", ")
      result.files["playbooks/\(random.pick(["a", "z"]))\(number).yml"] =
        "- hosts: \(hosts)\n  roles: [\(used)]\n"
    }
    return result
  }

  @Test(.slow) func `unrelated playbooks change no verdict and no finding`() throws {
    let expected = try Self.designs.map { try $0.repository.check() }
    for (design, result) in zip(Self.designs, expected) {
      #expect(
        result.findings.map { $0.contains(design.rule ?? "") } == (design.rule == nil ? [] : [true])
      )
    }
    for seed in (0..<UInt64(200)).sliced {
      var random = SeededRandom(seed)
      let (index, count) = (random.below(Self.designs.count), random.number(1...60))
      let result = try Self.addingUnrelated(count, to: Self.designs[index].repository, &random)
        .check()
      #expect(result.findings == expected[index].findings, "seed \(seed)")
      #expect(result.summary?.headline == expected[index].summary?.headline, "seed \(seed)")
      #expect(
        result.summary?.unknown.count == expected[index].summary?.unknown.count, "seed \(seed)")
    }
  }

  @Test(.slow) func `facts that later playbooks set do not count toward the limit`() throws {
    var repository = Self.designs[0].repository
    let expected = try repository.check()
    repository.files["roles/app/tasks/main.yml"] =
      "- set_fact: {ready: true}\n- template: {src: app.conf.j2}\n  when: ready\n"
    repository.files["roles/app/templates/app.conf.j2"] = "upstream app { server a:{{ n }}; }\n"
    for n in 0..<700 {
      repository.files["playbooks/p\(n).yml"] = "- {hosts: all, vars: {n: \(n)}, roles: [app]}\n"
    }
    let result = try repository.check()
    #expect(result.findings == expected.findings)
    #expect(result.summary?.unknown.count == expected.summary?.unknown.count)
  }

  private static let deep = Dictionary(
    uniqueKeysWithValues: (0...40).map {
      ("roles/d\($0)/tasks/main.yml", "- include_role: {name: d\($0 + 1)}\n")
    })
  private static let wide = Dictionary(
    uniqueKeysWithValues: (0...6).map { level in
      let task = "- include_role: {name: d\(level + 1)}\n"
      return ("roles/d\(level)/tasks/main.yml", String(repeating: task, count: 8))
    })
  private static func template(_ text: String) -> [String: String] {
    ["roles/d0/tasks/main.yml": "- template: {src: t.j2}\n", "roles/d0/templates/t.j2": text]
  }
  private static let manyHosts = [
    "hosts.ini": (AnsibleRepository().files["hosts.ini"] ?? "") + "[db]\ndb[1:300]\n"
  ]
  private static let loops = String(repeating: "{% for a in groups['all'] %}", count: 12)
  private static let limits: [String: [String: String]] = [
    "32 deep": deep, "200,000": wide,
    "larger than 1 MiB": template("# 6443\n" + String(repeating: "# ......\n", count: 120_000)),
    "16 MiB": template("6443 " + loops + String(repeating: "{% endfor %}", count: 12)),
    "256 hosts": template("listen api\n  bind :6443\n  server a 10.8.0.11:6443\n").merging(
      manyHosts
    ) { $1 },
  ]

  @Test(.slow, arguments: limits.keys.sorted())
  func `a limit is named, and makes client access unknown`(_ limit: String) throws {
    var repository = Self.designs[1].repository.adding(
      "playbooks/z.yml", "- hosts: all\n  roles: [d0]\n")
    repository.files.merge(Self.limits[limit] ?? [:]) { $1 }
    let (summary, findings) = try repository.check()
    #expect(summary?.unknown.contains { $0.text.contains(limit) } == true)
    #expect(summary?.standing == .open)
    // The design's real fault needs the hosts of its play, which only these two limits hide.
    let fault = "warning keepalived-weight-ineffective keepalived.conf.j2:4"
    #expect(findings == (["32 deep", "200,000"].contains(limit) ? [] : [fault]))
  }
}
