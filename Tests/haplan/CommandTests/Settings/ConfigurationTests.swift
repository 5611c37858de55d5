import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// How `.haplan.yaml` is discovered and applied.
@Suite struct ConfigurationTests {
  private func rules(
    _ words: [String], in directory: TemporaryDirectory, at place: String = ".",
    env: [String: String] = [:]
  ) throws -> [String] {
    try Haplan.run(
      ["check", "-o", "json"] + words, env: env, cwd: directory.file(place).standardizedFileURL
    ).findings().map { "\($0["rule"] ?? "") \($0["severity"] ?? "")" }
  }

  private func repository() throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory()
    try directory.write(".git/HEAD", "ref: refs/heads/main\n")
    try directory.write("prod/c.yaml", Specs.twoMembers)
    try directory.write("lab/c.yaml", Specs.twoMembers)
    return directory
  }

  @Test func `the nearest config applies, up to the repository root`() throws {
    let directory = try repository()
    try directory.write(".haplan.yaml", "severity: {etcd-two-members: warning}\n")
    try directory.write("lab/.haplan.yaml", "severity: {quorum: note}\n")
    let expected = ["etcd-two-members note", "etcd-two-members warning"]
    #expect(try rules(["."], in: directory) == expected)
    #expect(try rules([directory.url.path], in: directory) == expected)
    #expect(try rules(["c.yaml"], in: directory, at: "prod") == ["etcd-two-members warning"])
    #expect(try rules(["../prod/c.yaml"], in: directory, at: "lab") == ["etcd-two-members warning"])
    #expect(
      try rules(["--isolated", "prod"], in: directory) == ["etcd-two-members error"])
    // A nested repository does not inherit the outer config.
    try directory.write("prod/.git/HEAD", "")
    #expect(try rules(["prod"], in: directory) == ["etcd-two-members error"])
  }

  @Test func `a config that is a list is rejected`() throws {
    let directory = try repository()
    try directory.write(".haplan.yaml", "- a\n")
    let result = try Haplan.run(["check", "."], cwd: directory.url)
    #expect(result.status == 2)
    #expect(result.stderr.contains("the document must be a mapping, not a list"))
  }

  @Test func `select, ignore and per-file-ignores apply`() throws {
    let directory = try repository()
    try directory.write(".haplan.yaml", "ignore: [quorum]\n")
    #expect(try rules(["."], in: directory).isEmpty)
    try directory.write(".haplan.yaml", "select: [leader-election]\n")
    #expect(try rules(["."], in: directory).isEmpty)
    #expect(try rules(["--select", "quorum", "."], in: directory).count == 2)
    for pattern in ["lab/", "lab/*.yaml", "/lab", "**/lab/**"] {
      try directory.write(".haplan.yaml", "per-file-ignores: {'\(pattern)': [etcd-two-members]}\n")
      #expect(try rules(["."], in: directory).count == 1, "\(pattern)")
      #expect(try rules(["c.yaml"], in: directory, at: "lab").isEmpty, "\(pattern)")
    }
  }

  @Test func `excluded files are skipped in scans but read when named`() throws {
    let directory = try repository()
    try directory.write(".haplan.yaml", "exclude: [lab/, '*.yml']\n")
    try directory.write("prod/x.yml", Specs.twoMembers)
    #expect(try rules(["."], in: directory).count == 1)
    #expect(try rules(["lab/c.yaml"], in: directory).count == 1)
  }

  @Test func `the profile applies to clusters that do not set one`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(".haplan.yaml", "profile: lab\n")
    try directory.write("a.yaml", Specs.twoMembers)
    try directory.write(
      "b.yaml", Specs.spec(named: "b", "profile: prod", "controlPlane: {count: 2}", "etcd: stacked")
    )
    func profiles(_ words: [String]) throws -> [String?] {
      let report = try Haplan.run(["check", "-o", "json"] + words, cwd: directory.url).json()
      return try #require(report["clusters"] as? [[String: Any]]).map { $0["profile"] as? String }
    }
    #expect(try profiles(["."]) == ["prod", "lab"] || profiles(["."]) == ["lab", "prod"])
    #expect(try profiles(["--profile", "standard", "."]) == ["standard", "standard"])
  }

  @Test func `another config can be selected by flag or environment`() throws {
    let directory = try repository()
    try directory.write("other.yaml", "ignore: [quorum]\n")
    try directory.write(".haplan.yaml", "severity: {quorum: note}\n")
    #expect(try rules(["--config", "other.yaml", "."], in: directory).isEmpty)
    #expect(try rules(["."], in: directory, env: ["HAPLAN_CONFIG": "other.yaml"]).isEmpty)
    #expect(
      try rules(["--isolated", "."], in: directory, env: ["HAPLAN_CONFIG": "other.yaml"]).count == 2
    )
    #expect(
      try Haplan.run(["check", "--config", "gone.yaml", "."], cwd: directory.url).status == 2)
  }

  @Test(arguments: [
    ("ignroe: [quorum]", "1:1", "did you mean `ignore`?"),
    ("ignore: [quorom]", "1:10", "did you mean `quorum`?"),
    ("severity: {quorum: fatal}", "1:20", "must be note, warning or error"),
    ("select: quorum", "1:9", "must be a list"),
    ("profile: hard", "1:10", "must be auto, lab"),
    ("ignore: [", "2:1", "expected a value"),
    ("ignore: []\n---\nignore: []", "3:1", "expected a single YAML document"),
  ])
  func `an invalid config aborts the run with a located error`(
    text: String, place: String, message: String
  ) throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.sound)
    try directory.write(".haplan.yaml", text + "\n")
    for command in [["check"], ["table"]] {
      let result = try Haplan.run(command + ["c.yaml"], cwd: directory.url)
      #expect(result.status == 2)
      #expect(result.stdout.isEmpty)
      #expect(result.stderr.contains("--> .haplan.yaml:\(place)"), "\(result.stderr)")
      #expect(result.stderr.contains(message), "\(result.stderr)")
    }
  }

  @Test func `config show prints the effective settings in config syntax`() throws {
    let directory = try repository()
    let text = """
      ignore: [quorum]
      severity:
        input: note
      per-file-ignores:
        'lab/': [pki]
      exclude: ['x/', '*.yml']
      profile: prod

      """
    try directory.write(".haplan.yaml", text)
    let shown = try Haplan.run(["config", "show"], cwd: directory.url)
    #expect(shown.status == 0)
    #expect(shown.stdout == "# from .haplan.yaml\n" + text)
    let file = try Haplan.run(["config", "show", "lab/c.yaml"], cwd: directory.url)
    #expect(file.stdout.contains("ignore: [pki, quorum]\n"))
    let empty = try TemporaryDirectory()
    let none = try Haplan.run(["config", "show"], cwd: empty.url)
    #expect(none.stdout.hasPrefix("# no configuration"))
  }

  @Test(arguments: [".haplan.yaml", ".haplan.yml"]) func `run-wide settings apply`(
    _ name: String
  )
    throws
  {
    let directory = try TemporaryDirectory()
    try directory.write("in/c.yaml", Specs.twoMembers)
    try directory.write("in/\(name)", "fail-on: never\n")
    #expect(try Haplan.run(["check", "in"], cwd: directory.url).status == 0)
    #expect(try Haplan.run(["check", "--fail-on", "error", "in"], cwd: directory.url).status == 1)
    let accept = ["check", "--write-baseline", "in/known.json", "in"]
    #expect(try Haplan.run(accept, cwd: directory.url).status == 0)
    // The path is relative to the config's directory.
    try directory.write("in/\(name)", "baseline: known.json\n")
    let result = try Haplan.run(["check", "in"], cwd: directory.url)
    #expect(result.status == 0)
    #expect(result.stdout.hasSuffix("1 suppressed; the risk in pair is accepted\n"))
  }
}
