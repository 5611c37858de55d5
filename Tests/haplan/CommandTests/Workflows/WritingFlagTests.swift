import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Every flag that writes, with a partial input, a misspelled path, and the user's own file as its target.
@Suite struct WritingFlagTests {
  let repository: TeamRepository
  var directory: TemporaryDirectory { repository.directory }

  init() throws { repository = try TeamRepository() }

  /// The commands whose result does not show an input problem.
  static let documents = [
    "table", "table -o json", "table --summary", "report", "diagram", "what-if", "convert",
    "improve", "improve -o yaml", "improve --diff", "plan",
  ].map { "\($0) --output-file TARGET" }

  static let reports = [
    "check --output-file TARGET", "check --report json=TARGET", "inputs --output-file TARGET",
    "diff clusters/c.yaml --output-file TARGET", "migrate clusters/c.yaml --output-file TARGET",
  ]

  @discardableResult
  private func run(_ command: String, target: String = "") throws -> Haplan.Result {
    try repository.run(command.replacing("TARGET", with: target).components(separatedBy: " "))
  }

  private func expectRefusal(of command: String, target: String = "") throws {
    let before = try directory.snapshot()
    let result = try run(command, target: target)
    #expect(result.status == 2, "\(target): \(result.stderr)")
    #expect(try directory.snapshot() == before, "\(target)")
  }

  @Test(
    arguments: documents + reports + ["table --update TARGET", "check --write-baseline TARGET"])
  func `config is never the target`(_ command: String) throws {
    try directory.write("spec.json", #"{"controlPlane": {"count": 3}, "etcd": "stacked"}"#)
    try directory.write("hosts", "[kube_control_plane]\ncp1\n[etcd]\ncp1\n[kube_node]\nw1\n")
    try directory.write("broken.yaml", "controlPlane: [\n")

    // `convert` rewrites its own input on request, with a backup.
    let input = command.hasPrefix("convert") ? [] : ["clusters/a.yaml"]
    for target in input + ["clusters/b.yaml", "spec.json", "hosts", "broken.yaml"] {
      try expectRefusal(of: "\(command) clusters/a.yaml", target: target)
    }
  }

  @Test(arguments: documents + reports)
  func `a result replaces an earlier one, but no design page or baseline`(_ command: String) throws
  {
    try expectRefusal(of: "\(command) clusters/a.yaml", target: TeamRepository.page)
    try expectRefusal(of: "\(command) clusters/a.yaml", target: TeamRepository.baseline)

    try run("\(command) clusters/a.yaml", target: "result")
    var changed = repository.specs[0]
    changed.nodeCount = 5
    try directory.write(changed.path, changed.text)
    try run("\(command) clusters/a.yaml", target: "result")
    try run("\(command) clusters/a.yaml", target: "fresh")
    #expect(try directory.read("result") == directory.read("fresh"))
  }

  @Test(arguments: documents)
  func `a misspelled path keeps the earlier result`(_ command: String) throws {
    try run("\(command) clusters/a.yaml", target: "result")
    try expectRefusal(of: "\(command) clusters/typo.yaml", target: "result")
    try expectRefusal(of: "\(command) clusters/b.yaml clusters/typo.yaml", target: "result")
  }

  @Test func `a spec that is generated again keeps its edits in a backup`() throws {
    try run("convert clusters/b.yaml --output-file spec.yaml")
    let edited = try directory.read("spec.yaml") + "# Approved in March.\n"
    try directory.write("spec.yaml", edited)

    try expectRefusal(of: "convert clusters/a.yaml --output-file spec.yaml")
    #expect(try run("convert clusters/b.yaml --output-file spec.yaml").status == 0)
    #expect(try directory.read("spec.yaml.bak") == edited)
  }

  @Test(arguments: ["init", "init --clusters", "init --ci gitlab"])
  func `init replaces no file`(_ command: String) throws {
    for name in ["cluster.yaml", ".haplan.yaml", ".gitlab-ci.yml"] {
      try directory.write(name, "# Ours.\n")
    }
    let before = try directory.snapshot()
    try run(command)
    #expect(try directory.snapshot().filter { before[$0.key] != nil } == before)
  }

  @Test func `plan --emit replaces neither its input nor an edited file`() throws {
    let emit = "--emit k3s,kube-vip --vip 10.0.0.5 --output-dir out"
    try directory.write("servers.csv", "name,ip\na,10.0.0.1\nb,10.0.0.2\nc,10.0.0.3\n")
    try #require(try run("plan servers.csv \(emit)").status == 0)
    try directory.write("out/README.md", "Our notes.\n")

    try expectRefusal(of: "plan servers.csv \(emit)")
    try expectRefusal(of: "plan typo.csv \(emit) --overwrite")
    try expectRefusal(of: "plan out/cluster.yaml \(emit) --overwrite")
  }

  // MARK: Tables

  @Test(arguments: ["table -o json", "table -o html", "report"])
  func `a whole report is regenerated only from all of its clusters`(_ command: String) throws {
    try run("\(command) --output-file saved clusters")
    try expectRefusal(of: "table --update saved clusters/a.yaml")

    try directory.write("clusters/d.yaml", TeamSpec(path: "", name: "lab").text)
    #expect(try run("table --update saved clusters").stderr.contains("regenerated the report"))
    #expect(try run("table --check saved clusters").status == 0)
  }

  @Test func `the report of another command is not a table`() throws {
    try run("check -o json --output-file saved.json clusters")
    try expectRefusal(of: "table --update saved.json clusters")
  }

  @Test(arguments: ["table -o html", "report"], ["<main>\n", "</footer>\n", "</main>"])
  func `a note in a generated page survives an update`(_ command: String, after tag: String) throws
  {
    let note = "<p>Approved in March.</p>\n"
    let page = try run("\(command) clusters").stdout
    try directory.write("page.html", page.replacing(tag, with: tag + note))

    try run("table --update page.html clusters")
    #expect(try directory.read("page.html").contains(note))
  }

  @Test func `a table without its opening comment is not updated`() throws {
    let page = try directory.read(TeamRepository.page)
    try directory.write(TeamRepository.page, page.replacing(/<!-- haplan table.*/, with: ""))
    try expectRefusal(of: "table --update design.md clusters")
  }

  @Test func `a table keeps its indentation and the text after it`() throws {
    func page() throws -> String {
      let lines = try run("table clusters/b.yaml").stdout.dropLast().components(separatedBy: "\n")
      return "- Item\n\n" + lines.map { $0.isEmpty ? "" : "  " + $0 }.joined(separator: "\n")
        + " Ours.\n"
    }
    try directory.write("list.md", try page())
    #expect(try run("table --check list.md clusters/b.yaml").status == 0)

    try directory.write("clusters/b.yaml", TeamSpec(path: "", name: "prod").text)
    try run("table --update list.md clusters/b.yaml")
    #expect(try directory.read("list.md") == page())
    #expect(try run("table --check list.md --exact clusters/b.yaml").status == 0)
  }

  // MARK: Baselines

  @Test(arguments: ["--select leader-election", "--ignore quorum", "--baseline baseline.json"])
  func `a flag that hides a finding does not remove its entry`(_ flag: String) throws {
    let before = try directory.snapshot()
    #expect(try run("check \(flag) --write-baseline baseline.json clusters").status == 0)
    #expect(try directory.snapshot() == before)
  }

  @Test func `one file of a cluster does not remove the entries that need its other files`() throws
  {
    let hosts = (1...3).map { "cp\($0) ansible_host=10.4.0.1\($0)\n" }.joined()
    try directory.write("shop/hosts.ini", "[kube_control_plane]\n\(hosts)[etcd]\ncp1\ncp2\ncp3\n")
    try directory.write(
      "shop/haproxy.cfg",
      "listen api\n  mode tcp\n  bind *:6443\n  server cp1 10.4.0.11:6443 check\n  server cp2 10.4.0.12:6443 check\n"
    )
    try run("check --write-baseline baseline.json .")
    let before = try TeamRepository.entries(inBaseline: directory.read("baseline.json"))
    try #require(before.contains { $0.rule.hasPrefix("lb-backend") })

    try run("check --write-baseline baseline.json shop/haproxy.cfg")
    let after = try TeamRepository.entries(inBaseline: directory.read("baseline.json"))
    #expect(Set(before).isSubset(of: after))
  }

  @Test func `a partial check does not call other entries stale`() throws {
    #expect(try run("check --baseline baseline.json clusters/b.yaml").stderr.isEmpty)
  }

  @Test func `writing a baseline reports an entry that has expired`() throws {
    try directory.write(
      "baseline.json", try directory.read("baseline.json").replacing("2999", with: "2020"))
    let result = try run("check --write-baseline baseline.json clusters")
    #expect(result.status == 0 && result.stderr.contains("expired on 2020-01-31"))
    #expect(!result.stdout.contains("Accepted"))
  }
}
