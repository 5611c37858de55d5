import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Repository setup: `init`, CI jobs, pre-commit hooks, completions and watch mode.
@Suite struct AdoptionTests {
  @Test func `init writes a valid spec and never overwrites one`() throws {
    let directory = try TemporaryDirectory()
    let result = try Haplan.run(["init"], cwd: directory.url)
    #expect(result.status == 0)
    #expect(
      result.stderr == """
        Wrote cluster.yaml, and cluster.schema.json for your editor.
        Edit cluster.yaml to match your cluster, then run:
          haplan check

        """)
    let check = try Haplan.run(["check", "-o", "json", "."], cwd: directory.url)
    #expect(check.status == 0)
    #expect(try check.findings().map { $0["rule"] as? String } == ["no-cluster-checked"])
    #expect(
      try directory.read("cluster.yaml").hasPrefix("# yaml-language-server: $schema=cluster."))
    try directory.write("cluster.yaml", "mine")
    #expect(try Haplan.run(["init"], cwd: directory.url).status == 2)
    #expect(try directory.read("cluster.yaml") == "mine")
  }

  @Test func `init lists the files of a single cluster as the spec's sources`() throws {
    let directory = try TemporaryDirectory()
    for number in 1...3 {
      try directory.write(
        "m\(number)/kube-apiserver.service",
        "[Service]\nExecStart=/usr/bin/kube-apiserver --advertise-address=10.0.0.\(number) "
          + "--etcd-servers=http://127.0.0.1:2379\n")
    }
    func verdict() throws -> String? {
      let report = try Haplan.run(["check", "-o", "json", "."], cwd: directory.url).json()
      return (report["clusters"] as? [[String: Any]])?.first?["verdict"] as? String
    }
    let before = try verdict()
    #expect(try Haplan.run(["init"], cwd: directory.url).status == 0)
    #expect(
      try directory.read("cluster.yaml").contains("- {path: m2/kube-apiserver.service, node: m2}"))
    #expect(try verdict() == before && before != nil)
  }

  @Test(.slow) func `every commented-out line of the spec can be enabled`() throws {
    let directory = try TemporaryDirectory()
    let spec = try Haplan.run(["init", "--print"]).stdout
    // Commented-out keys begin with a lowercase letter or a dash, unlike sentences.
    let lines = spec.split(separator: "\n").map { (line: Substring) -> String in
      guard let hash = line.firstIndex(of: "#") else { return String(line) }
      let rest = line[line.index(after: hash)...].dropFirst()
      let isKey = rest.contains(": ") || rest.hasSuffix(":")
      let isSentence = rest.first?.isUppercase == true || rest.hasPrefix("yaml-language")
      return isKey && !isSentence ? String(line[..<hash] + rest) : String(line)
    }
    try directory.write("all.yaml", lines.joined(separator: "\n") + "\n")
    let check = try Haplan.run(["check", "-o", "json", "all.yaml"], cwd: directory.url)
    #expect(try check.problems().isEmpty, "\(check.stdout)")
    #expect(lines.contains("  controllerManager:") && !check.stdout.contains("notRead"))
  }

  @Test(arguments: [
    ("github", ".github/workflows/haplan.yml"), ("gitlab", ".gitlab-ci.yml"),
    ("pre-commit", ".pre-commit-config.yaml"),
  ])
  func `init writes a CI job`(name: String, path: String) throws {
    let directory = try TemporaryDirectory()
    #expect(try Haplan.run(["init", "--ci", name], cwd: directory.url).status == 0)
    let printed = try Haplan.run(["init", "--ci", name, "--print"]).stdout
    #expect(try directory.read(path) == printed)
    #expect(printed.contains("haplan check") && printed.contains("haplan diff"))
    // A second run must not overwrite the job.
    #expect(try Haplan.run(["init", "--ci", name], cwd: directory.url).status == 2)
  }

  /// Runs the real pre-commit, if it is installed.
  @Test(.requires("pre-commit", CompletionTests.has("pre-commit")))
  func `pre-commit blocks a commit that lowers tolerance`() throws {
    let directory = try TemporaryDirectory()
    try FileManager.default.createSymbolicLink(
      at: directory.file("haplan"), withDestinationURL: Haplan.binary)
    let setUp = """
      set -e; mkdir .tools; mv haplan .tools/haplan; export PATH="$PWD/.tools:$PATH" HOME="$PWD"
      git init -q -b main .; git config user.email a@b; git config user.name n
      echo .tools >.gitignore; haplan init --ci pre-commit; pre-commit install
      git add .; git commit -q -m one
      """
    try directory.write("c.yaml", DiffTests.before)
    let first = try Haplan.shell(setUp, [], cwd: directory.url)
    #expect(first.status == 0, "\(first.stderr)\(first.stdout)")
    let commit = "export PATH=\"$PWD/.tools:$PATH\" HOME=\"$PWD\"; git commit -q -a -m next"
    try directory.write("c.yaml", DiffTests.after)
    let worse = try Haplan.shell(commit, [], cwd: directory.url)
    #expect(worse.status == 1)
    let words = worse.stderr.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains("prod (worse)"), "\(worse.stderr)")
    try directory.write("c.yaml", "# words\n" + DiffTests.before)
    #expect(try Haplan.shell(commit, [], cwd: directory.url).status == 0)
  }

  /// Runs the hooks of `.pre-commit-config.yaml` as pre-commit does, on the staged content.
  @Test func `the hooks block a commit that lowers tolerance`() throws {
    let directory = try TemporaryDirectory()
    try FileManager.default.createSymbolicLink(
      at: directory.file("bin-haplan"), withDestinationURL: Haplan.binary)
    let setUp = """
      set -e; mkdir .tools; mv bin-haplan .tools/haplan; export PATH="$PWD/.tools:$PATH"
      git init -q -b main .; git config user.email a@b; git config user.name n
      echo .tools >.gitignore; haplan init --ci pre-commit
      cat >.git/hooks/pre-commit <<'HOOK'
      #!/bin/sh
      sed -n 's/^ *entry: //p' .pre-commit-config.yaml | while read -r line; do
        sh -c "$line" || exit 1
      done
      HOOK
      chmod +x .git/hooks/pre-commit
      git add .; git commit -q -m one
      """
    // `check` passes both versions, so only `diff` can block the commit.
    let (five, three) = (DiffTests.spec("a: 2, b: 2, c: 1"), DiffTests.before)
    try directory.write("c.yaml", five)
    let first = try Haplan.shell(setUp, [], cwd: directory.url)
    #expect(first.status == 0, "\(first.stderr)\(first.stdout)")
    let commit = "export PATH=\"$PWD/.tools:$PATH\"; git commit -q -a -m next"
    try directory.write("c.yaml", three)
    let worse = try Haplan.shell(commit, [], cwd: directory.url)
    #expect(worse.status == 1)
    // git forwards a hook's output to standard error.
    let words = worse.stderr.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(words.contains("prod (worse)"), "\(worse.stderr)")
    try directory.write("c.yaml", "# words\n" + five)
    #expect(try Haplan.shell(commit, [], cwd: directory.url).status == 0)
  }

  @Test func `the action downloads this version and runs valid commands`() throws {
    func read(_ path: String) throws -> String {
      try String(contentsOf: Haplan.root.appendingPathComponent(path), encoding: .utf8)
    }
    let version = try Haplan.run(["--version"]).stdout.filter { $0 != "\n" }
    #expect(try read("action.yml").contains("default: \"\(version)\""))
    #expect(
      try Haplan.run(["init", "--ci", "github", "--print"]).stdout.contains(
        "name=\"haplan-\(version)-linux-$arch\""))
    for hook in try read(".pre-commit-hooks.yaml").split(separator: "\n")
    where hook.contains("entry: ") {
      let words = hook.split(separator: " ").dropFirst(2).map(String.init)
      let directory = try TemporaryDirectory()
      try directory.write("c.yaml", Specs.sound)
      let set = "git init -q . && exec \"$0\" \"$@\""
      let result = try Haplan.shell(set, [Haplan.binary.path] + words, cwd: directory.url)
      #expect(result.status == 0, "\(words): \(result.stderr)")
    }
  }

  @Test func `the problem matcher parses concise output`() throws {
    let url = Haplan.root.appendingPathComponent(".github/haplan-matcher.json")
    let object = try JSONSerialization.jsonObject(with: Data(contentsOf: url)) as? [String: Any]
    let matchers = try #require(object?["problemMatcher"] as? [[String: Any]])
    let expressions = try matchers.map { matcher in
      let pattern = try #require((matcher["pattern"] as? [[String: Any]])?.first)
      return try NSRegularExpression(pattern: try #require(pattern["regexp"] as? String))
    }
    let output = try Haplan.run(["check", "-o", "concise", "examples/bad"]).stdout
    let lines = output.split(separator: "\n").map(String.init)
    #expect(lines.count > 5)
    for line in lines {
      let range = NSRange(line.startIndex..., in: line)
      // Each line matches exactly one pattern. A runner recognizes the severities error and warning
      // by name, but not note.
      let takers = expressions.filter { $0.firstMatch(in: line, range: range)?.range == range }
      #expect(takers.count == 1, "\(line)")
    }
  }

  @Test func `completions cover every command`() throws {
    let help = try Haplan.run(["--help-hidden"]).stdout
    let commands = help.matches(of: /\n  ([a-z-]+)  +[A-Z]/).map { String($0.1) }
    #expect(Set(commands).isSuperset(of: ["check", "diff", "init", "lsp", "config", "man"]))
    for shell in ["bash", "zsh", "fish"] {
      let script = try Haplan.run(["completions", shell]).stdout
      for command in commands {
        #expect(script.contains(command), "\(shell): \(command)")
      }
    }
  }

  @Test func `watch checks again when a file changes`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.twoMembers)
    try directory.write("next.txt", Specs.sound)
    let script = """
      "$0" check --watch -o concise c.yaml >out 2>err & pid=$!
      runs() { until [ "$(grep -cs watching err)" = $1 ] || ! kill -0 $pid; do sleep 0.1; done; }
      runs 1
      mv next.txt c.yaml
      runs 2
      kill -9 $pid; wait $pid; grep -c watching err
      """
    let result = try Haplan.shell(script, [Haplan.binary.path], cwd: directory.url)
    #expect(result.stdout == "2\n")
    #expect(try directory.read("out").split(separator: "\n").count == 1)
  }
}
