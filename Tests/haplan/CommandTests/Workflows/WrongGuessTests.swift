import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A wrong option, command or topic leads to a right command.
@Suite struct WrongGuessTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  /// Returns the commands that a failed guess prints on lines of their own, without their comments.
  private func suggestions(for guess: String) throws -> [String] {
    let result = try directory.haplan(guess)
    #expect(result.status == 2 && result.stdout.isEmpty, "\(result)")
    return result.stderr.split(separator: "\n").filter {
      $0.hasPrefix("  ") && !$0.hasPrefix("  See")
    }
    .map { $0.prefix { $0 != "#" }.trimmingCharacters(in: .whitespaces) }
  }

  @Test(arguments: [
    ("check", ["--survive", "--fix", "--profile"]),
    ("improve", ["--survive", "--diff", "--write"]),
    ("diff", ["--rev"]), ("table", ["--topology", "--members", "--zones", "--compare"]),
    ("what-if", ["--fail", "--maintain", "--partition"]),
    ("plan", ["--zones", "--survive", "--topology", "--vip", "--emit"]),
    ("migrate", ["--survive", "--dead"]), ("can-drain", ["--wait"]), ("init", ["--ci"]),
    ("config show", []),
  ])
  func `an unknown option shows the main ones, from the command's help`(
    command: String, options: [String]
  ) throws {
    let examples = try suggestions(for: "\(command) --xyzzy")
    let help = try directory.haplan("\(command) --help").stdout

    #expect((1...4).contains(examples.count), "\(examples)")
    #expect(
      examples.allSatisfy { help.contains($0) && $0.contains("haplan \(command)") }, "\(examples)")
    #expect(options.filter { !examples.joined(separator: " ").contains($0) } == [])
  }

  @Test(arguments: [
    "plan --tolerate 2", "plan --masters=5", "plan -n 5", "plan --members 5", "plan --members 3,5",
    "table --stacked", "table --availability", "what-if --members 3", "compare stacked external",
    "quorum 5", "design", "availability", "explain latency", "explain stacked or external",
    "check --nodes 3 --zones 2", "plan --availability 99.99", "plan --sites 2 --witness",
  ])
  func `a design question leads to a command that needs no file`(guess: String) throws {
    let first = try #require(try suggestions(for: guess).first { !$0.contains(/\.[a-z]|\/| \.$/) })
    let result = try directory.haplan(String(first.dropFirst("haplan".count)))
    #expect(result.status == 0 && !result.stdout.isEmpty, "\(first): \(result)")
  }

  @Test(arguments: [
    ("plan --tolerate 2", "--survive 2"), ("table --availability", "--assume"),
    ("check --members 5", "table --members"), ("quorum 5", "explain quorum"),
    ("simulate", "what-if"), ("compare stacked external", "table --topology"),
    ("validate cluster.yaml", "check cluster.yaml"), ("explain latency", "explain timings"),
    ("availability cluster.yaml", "table cluster.yaml --assume"),
  ])
  func `the best match comes first`(guess: String, part: String) throws {
    let examples = try suggestions(for: guess)
    #expect(examples.first?.contains(part) == true, "\(examples)")
  }

  @Test(arguments: [
    ("validate a b", "validate"), ("config list", "list"), ("frob --zones 3", "frob"),
  ])
  func `an unknown command is called that`(guess: String, name: String) throws {
    let error = try directory.haplan(guess).stderr
    #expect(error.hasPrefix("haplan: unknown command `\(name)`\n"), "\(error)")
    #expect(!error.contains("nexpected argument"), "\(error)")
  }

  @Test(arguments: [
    "check", "improve", "diff a b", "table --members 3,5", "report", "what-if --fail m1", "plan",
    "migrate a b", "status", "can-drain m1", "diagram", "convert", "inputs", "init",
    "explain quorum", "rules", "schema", "config show",
  ])
  func `an unknown option is reported before its value`(command: String) throws {
    let error = try directory.haplan("\(command) --xyzzy 2").stderr
    #expect(error.hasPrefix("haplan: Unknown option '--xyzzy'.\n"), "\(error)")
  }

  @Test(arguments: ["table --masters 2", "table --topology external --masters=2"])
  func `masters are control-plane nodes`(guess: String) throws {
    #expect(try directory.haplan(guess).stderr.contains("Did you mean '--control-planes'?"))
  }

  @Test func `machines without --fail get no result`() throws {
    try directory.write("c.yaml", "masters: [m1, m2, m3]\netcd: stacked\n")
    let result = try directory.haplan("what-if c.yaml m1 m2")
    #expect(result.status == 2 && result.stdout.isEmpty, "\(result)")
    #expect(result.stderr.contains("pass --fail m1,m2"), "\(result)")

    for file in ["typo.yaml", "haproxy.cfg", "keepalived.conf", "etcd.service"] {
      #expect(try directory.haplan("what-if c.yaml \(file)").stderr.contains("cannot be opened"))
    }
    #expect(try directory.haplan("what-if c.yaml 10.0.0.1").stderr.contains("--fail 10.0.0.1"))
  }

  @Test(arguments: [("--survve 2", true), ("--lease 10s", false)])
  func `only a typo gets another option's name`(guess: String, isTypo: Bool) throws {
    #expect(try directory.haplan("plan \(guess)").stderr.contains("Did you mean") == isTypo)
  }

  @Test(arguments: [("--members 5", true), ("--members 5 --survive 2", false)])
  func `plan says that --members is a maximum if it needs fewer`(options: String, isSaid: Bool)
    throws
  {
    let result = try directory.haplan("plan --zones 3 \(options)")
    #expect(result.status == 0)
    #expect(result.stderr.contains("haplan table --members 3,5") == isSaid)
  }

  @Test func `a known command with a wrong argument is not unknown`() throws {
    #expect(try !directory.haplan("rules extra").stderr.contains("unknown command"))
    #expect(try suggestions(for: "table --exact").isEmpty)
  }

  @Test func `explain lists the topics and rules that mention a word`() throws {
    let pages = try suggestions(for: "explain vip")
    #expect(pages.contains("haplan explain timings"))
    #expect(pages.contains("haplan explain vip-ignores-api-server"))
  }

  @Test(arguments: [
    ("failover", "timings"), ("lease", "timings"), ("leader election", "timings"),
    ("leader_election", "timings"), ("etcd-servers", "etcd-servers-incomplete"),
    ("stacked vs external", "topologies"), ("two data centers", "domains"), ("majority", "quorum"),
    ("requirements", "survive"), ("disaster recovery", "recovery"), ("baseline", "configuration"),
    ("exit code", "output"), ("LB", "lb-single-instance"), ("spof", "single-point-of-failure"),
  ])
  func `explain opens a page for its usual names`(name: String, page: String) throws {
    let result = try directory.haplan("explain \(name)")
    #expect(result.status == 0 && result.stdout.lowercased().hasPrefix(page), "\(result)")
  }

  @Test(arguments: ["xyzzy", "''", "5", "ease"])
  func `explain points to its index if no page mentions a word`(word: String) throws {
    #expect(try suggestions(for: "explain \(word)").isEmpty)
    #expect(try directory.haplan("explain \(word)").stderr.contains("`haplan explain` to list"))
  }
}
