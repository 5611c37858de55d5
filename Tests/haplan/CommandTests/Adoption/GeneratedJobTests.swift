import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The CI jobs that `init --ci` writes, the action, and the project's own workflow.
@Suite struct GeneratedJobTests {
  private static func has(_ program: String) -> Bool {
    (try? Haplan.shell("command -v \(program)", []).status) == 0
  }

  @Test(.slow, .requiresLinux(for: "the Linux tarball"), arguments: ["github", "gitlab", "action"])
  func `a job installs a release, passes a good change and fails a bad one`(system: String) throws {
    try expectJobToWork(system)
  }

  @Test(.requires("PyYAML", (try? Haplan.shell("python3 -c 'import yaml'", []))?.status == 0))
  func `the documented job builds once, and compares only in pull requests`() throws {
    try expectJobToWork("guide")
  }

  private func expectJobToWork(_ system: String) throws {
    let directory = try TemporaryDirectory()
    let result = try Haplan.shell(
      "exec python3 Tests/haplan/CommandTests/Fixtures/ci_jobs.py \"$0\" \"$@\"",
      [Haplan.binary.path, Haplan.root.path, directory.url.path, system],
      env: ["BUILT_IN_RELEASE": Haplan.releaseURL])
    #expect(result.stdout == "passed\n", "\(result.stderr)")
  }

  @Test(.requires("actionlint", Self.has("actionlint")))
  func `the workflows pass actionlint`() throws {
    let directory = try TemporaryDirectory()
    for (name, flags) in ["plain": [], "from": ["--from", "https://example.com/haplan"]] {
      let workflow = try Haplan.run(["init", "--ci", "github", "--print"] + flags).stdout
      try directory.write("\(name).yml", workflow)
    }
    let guide = try String(contentsOf: Haplan.root.appending(path: "docs/ci.md"), encoding: .utf8)
    let blocks = guide.components(separatedBy: "```")
    let job = try #require(blocks.first { $0.contains("OWNER/haplan") })
    try directory.write("guide.yml", String(job.dropFirst("yaml\n".count)))
    let result = try Haplan.shell(
      "actionlint .github/workflows/*.yml \"$0\"/*.yml", [directory.url.path])
    #expect(result.status == 0, "\(result.stdout)\(result.stderr)")
  }

  @Test(arguments: ["github", "gitlab"])
  func `init mentions the action only for GitHub`(system: String) throws {
    let result = try Haplan.run(["init", "--ci", system, "--print"])
    let isGitHub = system == "github"
    #expect(result.stdout.contains("GitHub Action") == isGitHub)
  }

  @Test func `a Git URL is written without its credentials`() throws {
    let result = try Haplan.run([
      "init", "--ci", "gitlab", "--print", "--from",
      "https://me:secret@example.com/haplan.git#0a1b2c3",
    ])
    #expect(result.stdout.contains("\"https://example.com/haplan.git#0a1b2c3\""))
    #expect(
      !(result.stdout + result.stderr).contains("secret")
        && result.stderr.contains("credentials were not written"))
  }

  @Test(arguments: [
    "example.com/x", "https://", "https://user:secret@example.com", "https://example.com/$(id)",
    "https://example.com/'",
  ])
  func `a release URL that is unsafe to embed in a job is rejected`(url: String) throws {
    let result = try Haplan.run(["init", "--ci", "github", "--print", "--from", url])
    #expect(result.status == 2 && result.stdout.isEmpty && !result.stderr.contains("secret"))
  }

  @Test func `the release script embeds its URL and restores the source`() throws {
    let directory = try TemporaryDirectory()
    let address = "Sources/Features/UserManual/ReleaseAddress.swift"
    let script = """
      set -e; mkdir -p "$0/bin" "$0/Tools" "$0/$(dirname "$1")"; cp bin/release "$0/bin"; cp "$1" "$0/$1"
      printf '#!/bin/sh\\n' >"$0/bin/install-needs"
      printf '#!/bin/sh\\ngrep "builtIn =" %s; exit 1\\n' "$1" >"$0/Tools/build-with-profile"
      chmod +x "$0"/bin/* "$0"/Tools/*
      RELEASES=https://example.com/v1/ "$0/bin/release" || cmp "$1" "$0/$1"
      """
    let result = try Haplan.shell(script, [directory.url.path, address])
    #expect(result.status == 0, "\(result.stderr)")
    #expect(result.stdout.contains("builtIn = \"https://example.com/v1\"\n"))
  }

  @Test(arguments: ["jq", "conftest"].filter(has))
  func `the custom policy in the CI guide passes a good cluster and fails a bad one`(tool: String)
    throws
  {
    let guide = try String(contentsOf: Haplan.root.appending(path: "docs/ci.md"), encoding: .utf8)
    let blocks = guide.components(separatedBy: "```")
    let script = try #require(blocks.first { $0.hasPrefix("sh\n") && $0.contains("| \(tool) ") })
    let rego = try #require(blocks.first { $0.hasPrefix("rego\n") })
    for (nodes, status) in [("zones: {a: 1, b: 1, c: 1}", 0), ("count: 3", 1)] {
      let directory = try TemporaryDirectory()
      try directory.write("policy/zones.rego", String(rego.dropFirst(5)))
      try directory.write(
        "prod/c.yaml", Specs.spec(named: "p", "controlPlane: {\(nodes)}", "etcd: stacked"))
      let result = try Haplan.shell(
        "haplan() { \"$0\" \"$@\"; }; \(script.dropFirst(3))", [Haplan.binary.path],
        cwd: directory.url
      )
      #expect(result.status == status, "\(result.stdout)\(result.stderr)")
    }
  }

  @Test func `SARIF embeds the help text instead of a link`() throws {
    let sarif = try Haplan.run(["check", "-o", "sarif", "-"], text: Specs.twoMembers).stdout
    #expect(sarif.contains("How to fix") && !sarif.contains("https://haplan.dev"))
  }
}
