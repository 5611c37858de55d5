import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The built-in documentation: help, `explain`, completions and generated files.
@Suite struct BuiltInHelpTests {
  static let commands = [
    "check", "table", "what-if", "diagram", "report", "explain", "rules", "schema", "completions",
  ]

  @Test func `--version prints only the version`() throws {
    let result = try Haplan.run(["--version"])
    #expect(result.status == 0)
    #expect(result.stderr.isEmpty)
    #expect(result.stdout.wholeMatch(of: /\d+\.\d+\.\d+\n/) != nil)
  }

  @Test(arguments: [["--help"], ["-h"], ["help"]] + commands.map { [$0, "--help"] })
  func `help has examples and exits 0`(_ words: [String]) throws {
    let result = try Haplan.run(words)
    #expect(result.status == 0)
    #expect(result.stderr.isEmpty)
    #expect(result.stdout.contains("EXAMPLES\n  haplan "))
  }

  private static func options(in text: String) -> [String] {
    text.matches(of: /\n  (?:-\w, )?(--[a-z-]+)/).map { String($0.1) }
  }

  private static let mainCommands = [
    "check", "improve", "diff", "table", "report", "what-if", "plan", "init", "explain", "status",
    "can-drain", "migrate",
  ]

  @Test(
    arguments: mainCommands.filter { $0 != "init" && $0 != "explain" } + [
      "diagram", "convert", "inputs",
    ])
  func `help shows at most ten options, and the others are still documented`(command: String) throws
  {
    let help = try Haplan.run([command, "--help"]).stdout
    let shown = Self.options(in: help)
    let shared = Self.options(in: try Haplan.run(["explain", "options"]).stdout)
    let all = Self.options(in: try Haplan.run([command, "--help-hidden"]).stdout)
    #expect((1...10).contains(shown.count) && help.contains("haplan \(command) --help-hidden"))
    #expect(shared.contains("--as-of") && shared.contains("--kubeconfig"))
    #expect(Set(all).isSuperset(of: shown + shared))
    let manual = try Haplan.run(["man", "haplan-\(command)"]).stdout.replacing("\\-", with: "-")
    let completions = try Haplan.run(["completions", "bash"]).stdout
    #expect(all.filter { !manual.contains($0) || !completions.contains($0) } == [])
  }

  @Test(arguments: [[]] + mainCommands.map { [$0] }, [50, 80])
  func `help fits the terminal`(words: [String], width: Int) throws {
    let help = try Haplan.run(words + ["--help-hidden"], env: ["COLUMNS": "\(width)"]).stdout
    #expect(help.contains("USAGE") && help.split(separator: "\n").filter { $0.count > width } == [])
  }

  @Test func `explain alone lists topics that it can explain`() throws {
    let index = try Haplan.run(["explain"])
    let topics = index.stdout.matches(of: /\n  ([a-z-]+)\s/).map { String($0.1) }
    #expect(index.status == 0 && topics.contains("quorum") && topics.count > 10)
    #expect(try topics.filter { try Haplan.run(["explain", $0]).status != 0 } == [])
  }

  @Test(arguments: ["report", "check"])
  func `a file name after -o suggests --output-file`(_ command: String) throws {
    let result = try Haplan.run([command, "-o", "report.html", "examples/good/stacked-3"])
    #expect(result.status == 2 && result.stderr.contains("'--output-file report.html'"))
    #expect(try !Haplan.run([command, "-o", "htm"]).stderr.contains("--output-file "))
  }

  @Test(arguments: commands)
  func `only a command that accepts --output-file suggests it`(_ command: String) throws {
    let misuse = try Haplan.run([command, "-o", "out.txt"]).stderr
    // The value is missing, so the parser stops before the command runs.
    let refusal = try Haplan.run([command, "--output-file"]).stderr
    #expect(
      misuse.contains("'--output-file out.txt'")
        == refusal.contains("Missing value for '--output-file"))
  }

  @Test func `help names every command`() throws {
    let help = try Haplan.run(["--help"]).stdout
    #expect(help.matches(of: /\n  ([a-z-]+)  +[A-Z]/).map { String($0.1) } == Self.mainCommands)
    #expect(
      help.contains(
        "Also: diagram, convert, inputs, rules, schema, config, lsp, completions, man\n"))
    #expect(help.contains("EXIT STATUS"))
  }

  @Test func `the rule catalog is available in three formats`() throws {
    let json = try Haplan.run(["rules", "-o", "json"])
    let rules = try #require(try json.json()["rules"] as? [[String: Any]])
    #expect(rules.count >= 30)
    let text = try Haplan.run(["rules"])
    let markdown = try Haplan.run(["rules", "-o", "markdown"])
    #expect([json.status, text.status, markdown.status] == [0, 0, 0])
    for rule in rules {
      let name = try #require(rule["name"] as? String)
      #expect(name.utf8.count <= 56)
      #expect(name.wholeMatch(of: /[a-z0-9]+(-[a-z0-9]+)*/) != nil)
      #expect(text.stdout.contains("  \(name)\n      "))
      #expect(markdown.stdout.contains("- [`\(name)`](rules/\(name).md) ("))
    }
  }

  @Test(.slow) func `every rule and topic is explained`() throws {
    let report = try Haplan.run(["rules", "-o", "json"]).json()
    let rules = try #require(report["rules"] as? [[String: Any]]).compactMap {
      $0["name"] as? String
    }
    for name in rules {
      let page = try Haplan.run(["explain", name])
      #expect(page.status == 0)
      #expect(page.stdout.hasPrefix("\(name) ("))
      for part in ["\nWhy\n", "\nWhat to do\n", "\nSeverity"] {
        #expect(page.stdout.contains(part), "\(name) lacks\(part)")
      }
    }
    for topic in ["timings", "quorum", "domains", "classes", "profiles", "survive"] {
      let page = try Haplan.run(["explain", topic])
      #expect(page.status == 0)
      #expect(page.stdout.hasPrefix("\(topic): "))
    }
  }

  @Test(
    arguments: [
      ["rules"], ["explain"],
    ]
      + [
        "options", "topics", "description", "recovery", "input-problem", "spec",
        "spec.controlPlane",
        "cluster-spec", "plan-request", "configuration", "output", "leader-elect-nonpositive",
      ].map { ["explain", $0] })
  func `terminal pages fit 80 columns`(_ words: [String]) throws {
    let page = try Haplan.run(words)
    #expect(page.status == 0)
    #expect(page.stdout.split(separator: "\n").filter { $0.count > 80 } == [])
    #expect(["```", "](", "|---", "## "].filter { page.stdout.contains($0) } == [])
  }

  @Test func `the example in the descriptions topic is read in full and passes`() throws {
    let example = try Haplan.run(["explain", "descriptions"]).stdout.split(separator: "\n\n")[2]
    let result = try Haplan.run(["check", "--fail-on", "note", "-"], text: example + "\n")
    #expect(result.status == 0 && !result.stdout.contains("Not read"), "\(result.stdout)")
    #expect(result.stdout.contains("any 1 machine or any 1 zone"))
  }

  @Test func `the name in an error about unreadable input is explained`() throws {
    let error = try Haplan.run(
      ["check", "-"], text: "apiVersion: haplan.dev/v1alpha1\n\tkind: x\n")
    let name = try #require((error.stdout + error.stderr).firstMatch(of: /error\[([a-z-]+)\]/)?.1)
    let page = try Haplan.run(["explain", String(name)])
    #expect(page.status == 0 && page.stdout.hasPrefix("input-problem: "))
  }

  @Test func `a spec key is explained with all of its forms`() throws {
    let page = try Haplan.run(["explain", "spec.loadBalancers"]).stdout
    #expect(page.contains("Type: list of strings or mappings, or mapping"))
    #expect(page.contains("\n  backends\n") && page.contains("\n  count\n"))
    let flags = try Haplan.run(["explain", "spec.etcd.members.flags"]).stdout
    #expect(flags.contains("Example: {heartbeat-interval: 250}"))
    #expect(try Haplan.run(["explain", "spec.etcd.nope"]).status == 2)
  }

  @Test(.requires("zsh"), .requires("fish"), arguments: ["bash", "zsh", "fish"])
  func `completion scripts are valid shell syntax`(_ shell: String) throws {
    let script = try Haplan.run(["completions", shell])
    #expect(script.status == 0)
    for command in Self.commands { #expect(script.stdout.contains(command)) }
    let check = "exec \(shell) -n \"$1\""
    let directory = try TemporaryDirectory()
    try directory.write("script", script.stdout)
    let read = try Haplan.shell(check, ["sh", directory.file("script").path])
    #expect(read.status == 0, "\(read.stderr)")
  }

  @Test(arguments: [("docs/rules.md", ["rules", "-o", "markdown"])])
  func `generated files are up to date`(_ path: String, _ words: [String]) throws {
    let kept = try? String(
      contentsOf: Haplan.root.appendingPathComponent(path), encoding: .utf8)
    #expect(try Haplan.run(words).stdout == kept, "\(path) is stale: run bin/generate")
  }

  @Test func `the staleness check covers every generated file`() throws {
    let directory = Haplan.root.appendingPathComponent("schemas").path
    let names = try FileManager.default.contentsOfDirectory(atPath: directory).sorted()
    let known = try Haplan.run(["schema"]).stdout.split(separator: "\n")
    #expect(names == known.map { "\($0).schema.json" }.sorted() && names.count >= 5)
    for name in known {
      let kept = try? String(
        contentsOf: Haplan.root.appendingPathComponent("schemas/\(name).schema.json"),
        encoding: .utf8)
      let fresh = try Haplan.run(["schema", String(name)]).stdout
      #expect(fresh == kept, "\(name) is stale: run bin/generate")
    }
  }
}
