import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The behavior of command-line options.
@Suite struct OptionTests {
  /// A spec in two zones, which produces only a warning.
  static let warned = Specs.spec(
    named: "warned", "controlPlane: {count: 9}", "etcd: stacked")

  static let wrongCalls: [[String]] = [
    ["check", "--frob"], ["check", "-o", "xml"], ["check", "-o"], ["frob"],
    ["table", "-o", "sarif"],
    ["check", "--fail-on", "bad"], ["check", "--profile", "hard"], ["check", "--color", "some"],
    ["check", "-j", "0"], ["check", "-j", "many"], ["check", "--select", "nope", "-"],
    ["check", "--ignore", "nope", "-"], ["check", "--severity", "nope=error", "-"],
    ["check", "--severity", "etcd-two-members=bad", "-"],
    ["check", "--severity", "etcd-two-members", "-"], ["explain", "nope"],
    ["schema", "nope"], ["check", "--kubernetes-version", "next", "-"], ["completions", "tcsh"],
    ["completions"], ["rules", "-o", "xml"],
  ]

  @Test(.slow, arguments: wrongCalls)
  func `a usage error exits 2 with a message on standard error`(_ words: [String]) throws {
    let result = try Haplan.run(words, text: Specs.sound)
    #expect(result.status == 2)
    #expect(result.stdout.isEmpty)
    #expect(!result.stderr.isEmpty)
  }

  @Test func `an upgrade can be checked in advance`() throws {
    let text = Specs.spec(
      named: "next", "kubernetesVersion: v1.32.1",
      "controlPlane: {count: 3, apiServer: {flags: {cloud-provider: aws}}}", "etcd: stacked")
    func rules(_ words: String...) throws -> [String] {
      let result = try Haplan.run(["check", "-o", "concise"] + words + ["-"], text: text)
      return result.stdout.split(separator: "\n").filter { $0.contains("flag-not-in-version") }
        .map(String.init)
    }
    #expect(try rules().isEmpty)
    #expect(try rules("--kubernetes-version", "1.33").count == 1)
    // A worker's kubelet may be three minor releases older. Control-plane kubelets are upgraded
    // with the control plane.
    let nodes = """
      NAME  STATUS  ROLES          AGE  VERSION
      m1    Ready   control-plane  9d   v1.33.4
      m2    Ready   control-plane  9d   v1.33.4
      m3    Ready   control-plane  9d   v1.33.4
      w1    Ready   <none>         9d   v1.31.9
      """
    for (version, count) in [("1.34", 0), ("1.35", 1)] {
      let arguments = ["check", "-o", "concise", "--kubernetes-version", version, "-"]
      let lines = try Haplan.run(arguments, text: nodes).stdout.split(separator: "\n")
      #expect(lines.count { $0.contains("version-skew") } == count)
    }
  }

  @Test func `an unknown name gets a suggestion`() throws {
    for words in [
      ["explain", "etcd-two-member"], ["check", "--select", "etcd-two-member", "-"],
      ["check", "--ignore", "etcd-two-member", "-"],
      ["check", "--severity", "etcd-two-member=note", "-"],
    ] {
      let result = try Haplan.run(words, text: Specs.sound)
      #expect(result.stderr.contains("did you mean `etcd-two-members`?"))
    }
  }

  @Test func `select, ignore and severity, by rule and by category`() throws {
    func status(_ words: String...) throws -> Int32 {
      try Haplan.run(["check"] + words + ["-"], text: Specs.twoMembers).status
    }
    #expect(try status("--select", "etcd-two-members") == 1)
    #expect(try status("--select", "quorum") == 1)
    #expect(try status("--select", "pki,leader-election") == 0)
    #expect(try status("--ignore", "etcd-two-members") == 0)
    #expect(try status("--ignore", "quorum") == 0)
    #expect(try status("--ignore", "pki") == 1)
    #expect(try status("--severity", "etcd-two-members=note") == 0)
    #expect(try status("--severity", "etcd-two-members=warning", "--fail-on", "warning") == 1)
  }

  @Test func `--quiet omits findings that do not fail the run`() throws {
    let loud = try Haplan.run(["check", "-"], text: Self.warned)
    #expect(loud.stdout.contains("etcd-too-many-members"))
    let quiet = try Haplan.run(["check", "-q", "-"], text: Self.warned)
    #expect(!quiet.stdout.contains("etcd-too-many-members"))
    #expect(quiet.status == 0)
    let failing = try Haplan.run(["check", "-q", "--fail-on", "warning", "-"], text: Self.warned)
    #expect(failing.stdout.contains("etcd-too-many-members"))
    #expect(failing.status == 1)
    let silent = try Haplan.run(["check", "-q", "--fail-on", "never", "-"], text: Specs.twoMembers)
    #expect(!silent.stdout.contains("etcd-two-members"))
    #expect(silent.status == 0)
  }

  @Test func `standard input can be read and named`() throws {
    let plain = try Haplan.run(["check", "-o", "concise", "-"], text: Specs.twoMembers)
    #expect(plain.status == 1)
    #expect(plain.stdout.hasPrefix("<stdin>:5:") || plain.stdout.hasPrefix("stdin:5:"))
    let named = try Haplan.run(
      ["check", "-o", "concise", "--stdin-filename", "some/where.yaml", "-"], text: Specs.twoMembers
    )
    #expect(named.stdout.hasPrefix("some/where.yaml:5:"))
    let page = "# A page\n\n```sh\nkube-scheduler --leader-elect-lease-duration=1s\n```\n"
    let fenced = try Haplan.run(
      ["check", "-o", "concise", "--stdin-filename", "page.md", "-"], text: page)
    #expect(fenced.stdout.hasPrefix("page.md:4:"))
    #expect(fenced.status == 1)
  }

  @Test func `color follows the flag and the environment, and is off in a pipe`() throws {
    func isColoured(_ words: [String], _ env: [String: String] = [:]) throws -> Bool {
      try Haplan.run(["check"] + words + ["-"], text: Specs.twoMembers, env: env)
        .stdout.contains("\u{1B}[")
    }
    #expect(try !isColoured([]))
    #expect(try isColoured(["--color", "always"]))
    #expect(try isColoured([], ["FORCE_COLOR": "1"]))
    #expect(try !isColoured([], ["FORCE_COLOR": "1", "NO_COLOR": "1"]))
    #expect(try !isColoured(["--color", "never"], ["FORCE_COLOR": "1"]))
    #expect(try isColoured(["--color", "always"], ["NO_COLOR": "1"]))
    #expect(try !isColoured(["-o", "json", "--color", "always"]))
  }

  @Test func `--output-file receives only the results`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("pair.yaml", Specs.twoMembers)
    let direct = try Haplan.run(["check", "pair.yaml"], cwd: directory.url)
    let result = try Haplan.run(
      ["check", "--output-file", "out.txt", "pair.yaml"], cwd: directory.url)
    #expect(result.status == 1)
    #expect(result.stdout.isEmpty)
    #expect(try directory.read("out.txt") == direct.stdout)
    let names = try FileManager.default.contentsOfDirectory(atPath: directory.url.path)
    #expect(names.sorted() == ["out.txt", "pair.yaml"])
    let nowhere = try Haplan.run(
      ["check", "--output-file", "no/such/folder", "pair.yaml"], cwd: directory.url)
    #expect(nowhere.status == 2)
    #expect(nowhere.stderr.contains("no/such/folder"))
  }

  @Test func `a closed pipe is not an error`() throws {
    let script = "(\"$0\" check -o json examples/bad; echo status=$? >&2) | head -c 1"
    let result = try Haplan.shell(script, [Haplan.binary.path])
    #expect(result.stdout == "{")
    #expect(result.stderr.hasSuffix("status=1\n"), "\(result.stderr)")
  }

  @Test(
    .requiresLinux(for: "/dev/full"),
    arguments: [
      "check -", "check -o json -", "table -o json -", "convert -", "inputs -", "rules",
      "schema cluster", "explain quorum", "man", "completions bash", "--help", "--version",
    ])
  func `a write failure exits 2 with a message`(_ words: String) throws {
    for place in [">/dev/full", ">&-"] {
      let result = try Haplan.shell(
        "\"$0\" \(words) \(place)", [Haplan.binary.path], stdin: Data(Specs.sound.utf8))
      #expect(result.status == 2)
      #expect(
        result.stderr.contains("standard output cannot be written: "), "\(place) \(result.stderr)")
    }
  }

  @Test func `a value can be attached to its short option`() throws {
    for words in [["-ojson"], ["-j4", "-ojson"], ["-q", "-ojson"]] {
      let result = try Haplan.run(["check"] + words + ["-"], text: Specs.sound)
      #expect(try result.json()["formatVersion"] as? String == "1", "\(words) \(result.stderr)")
    }
    #expect(try Haplan.run(["rules", "-ojson"]).stdout.hasPrefix("{"))
    #expect(try Haplan.run(["check", "-oxml", "-"], text: Specs.sound).status == 2)
  }

  @Test func `the profile can be set by flag or environment`() throws {
    func profile(_ words: [String], _ env: [String: String] = [:]) throws -> String? {
      let report = try Haplan.run(
        ["check", "-o", "json"] + words + ["-"], text: Specs.sound, env: env)
      return try (report.json()["clusters"] as? [[String: Any]])?.first?["profile"] as? String
    }
    #expect(try profile([]) == "standard")
    #expect(try profile(["--profile", "prod"]) == "prod")
    #expect(try profile([], ["HAPLAN_PROFILE": "lab"]) == "lab")
    #expect(try profile(["--profile", "prod"], ["HAPLAN_PROFILE": "lab"]) == "prod")
    let single = Specs.spec(named: "x", "controlPlane: {count: 1}", "etcd: stacked")
    let levels = ["lab": "note", "standard": "error", "prod": "error"]
    for (name, level) in levels {
      let report = try Haplan.run(
        ["check", "-o", "concise", "--profile", name, "-"], text: single)
      #expect(report.stdout.contains("\(level)[etcd-single-member]"), "\(name)")
    }
    let wrong = try Haplan.run(
      ["check", "-"], text: Specs.sound, env: ["HAPLAN_PROFILE": "hard"])
    #expect(wrong.status == 2)
  }
}
