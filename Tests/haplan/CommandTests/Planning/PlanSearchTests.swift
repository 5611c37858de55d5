import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Long plan searches, and the explanations of their results.
@Suite struct PlanSearchTests {
  /// A request with differently priced zones and an availability target that needs many members.
  static let long = """
    apiVersion: haplan.dev/v1alpha1
    kind: PlanRequest
    metadata: {name: long}
    spec:
      zones:
        - {name: a, costs: {node: 10}}
        - {name: b, costs: {node: 11}}
        - {name: c, costs: {node: 12}}
        - {name: d, costs: {node: 13}}
        - {name: e, costs: {node: 14}}
      topology: external
      loadBalancers: {atLeast: 2, atMost: 5}
      survive: [1 zone + 1 node]
      availability: 99.99999%
      assumptions: {node: {unavailability: 0.004}, zone: {unavailability: 0.00001}}
    """

  /// A variant of `long` whose search takes many millions of steps.
  static let longest = long.replacing("external", with: "any\n  etcdEndpoints: all").replacing(
    "99.99999%", with: "99.99999999%"
  ).replacing(
    "  topology:",
    with: """
          - {name: f, costs: {node: 15}}
          - {name: g, costs: {node: 16}}
          - {name: h, costs: {node: 17}}
        topology:
      """)

  @Test func `an interrupted search reports its distance from the optimum`() throws {
    let words = ["plan", "-", "--search-steps", "4000", "-o"]
    let text = try Haplan.run(words + ["text"], text: Self.long)
    #expect(text.status == 0)
    #expect(
      text.stdout.replacing(/\s+/, with: " ").contains(
        "the search stopped at 4000 steps; another may be cheaper by up to "))
    let json = try Haplan.run(words + ["json"], text: Self.long)
    let report = try json.json()
    #expect(report["optimal"] as? Bool == false)
    let cost = try #require(report["cost"] as? Int)
    let least = try #require(report["leastCost"] as? Int)
    #expect(least > 0 && least < cost)
    #expect(json.stderr.contains("the search stopped at 4000 steps"))
  }

  @Test func `a search that times out does not claim that no plan exists`() throws {
    let words = ["plan", "-", "--search-steps", "5"]
    let result = try Haplan.run(words, text: Self.long)
    #expect(result.status == 2 && result.stdout.isEmpty)
    #expect(
      result.stderr == """
        haplan: no plan found: the search stopped at its limit of 5 steps without finding a placement

        """)
    let text = try Haplan.run(words + ["-o", "text"], text: Self.long)
    #expect(text.status == 2 && text.stdout.hasPrefix("? long: no placement found\n"))
    #expect(try Haplan.run(["plan", "--zones", "a", "--search-steps", "0"]).status == 2)
  }

  /// `script` provides the terminal. Without a terminal, no progress is shown.
  @Test(
    .slow, .requiresLinux(for: "script -c"),
    .requires("script", FileManager.default.isExecutableFile(atPath: "/usr/bin/script")))
  func `progress is shown only on a terminal`() throws {
    let directory = try TemporaryDirectory()
    let request = try directory.write("request.yaml", Self.longest).path
    func command(steps: Int) -> String {
      "\(Haplan.binary.path) plan \(request) --search-steps \(steps) -o json"
    }
    func runOnTerminal(steps: Int) throws -> Haplan.Result {
      try Haplan.shell(
        #"script -qec "$0 >/dev/null" /dev/null </dev/null"#, [command(steps: steps)])
    }

    // Progress appears after a second, so a faster machine needs a longer search.
    var steps = 250_000
    var shown = try runOnTerminal(steps: steps)
    while !shown.stdout.contains("searching for "), steps < 16_000_000 {
      steps *= 2
      shown = try runOnTerminal(steps: steps)
    }

    let quiet = try Haplan.shell(command(steps: 2 * steps), [])
    #expect(!quiet.stderr.contains("searching") && !quiet.stderr.contains("\r"))
    #expect(shown.stdout.contains("searching for "), "\(shown.stdout)")
    #expect(shown.stdout.contains("% of the search limit"))
    // The progress line is erased at the end.
    #expect(shown.stdout.hasSuffix("\r\u{1B}[K") || shown.stdout.contains("\r\u{1B}[Khaplan: "))
  }

  @Test(
    .slow,
    arguments: [
      (
        ["--zones", "a,b,c", "--survive", "3 zones"],
        "a cluster in 3 zones cannot survive the loss of any 3, because some 3 hold at least half "
          + "of the etcd members; it is possible with 4 more zones"
      ),
      (
        ["--zones", "a,b,c", "--survive", "1 zone", "--nodes", "2"],
        "no placement within the limits meets the requirement \"1 zone\"; it is possible with 3 machines"
      ),
      (
        ["--zones", "a,b,c", "--survive", "1 zone", "--members", "2"],
        "no placement within the limits meets the requirement \"1 zone\"; it is possible with "
          + "3 etcd members"
      ),
      (
        ["--zones", "a,b,c", "--survive", "1 zone", "--members", "2", "--nodes", "2"],
        "no placement within the limits meets the requirement \"1 zone\"; it is possible with "
          + "3 etcd members and enough machines for them"
      ),
      (
        ["--zones", "a,b", "--load-balancers", "1", "--survive", "1 load-balancer"],
        "the limit of 1 load balancer is too low for the requirement \"1 load-balancer\"; it is possible "
          + "with 2 load balancers"
      ),
    ])
  func `the smallest change that helps is suggested`(_ words: [String], _ reason: String) throws {
    let result = try Haplan.run(["plan", "-o", "text"] + words)
    #expect(result.status == 1)
    #expect(
      result.stdout.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        == "x cluster: not possible Reason \(reason)")
  }

  @Test(.slow) func `the best stacked and external designs are compared`() throws {
    let result = try Haplan.run(
      ["plan", "-", "-v", "-o", "text", "--survive", "1 zone", "--survive", "1 load-balancer"],
      text: PlanTests.request)
    // External etcd needs two more machines, at 10 each.
    #expect(result.stdout.contains(/\nCost +36 +56\n/), "\(result.stdout)")
    let limited = try Haplan.run([
      "plan", "--survive", "1 zone", "--nodes", "3", "-v", "-o", "text",
    ])
    #expect(limited.stdout.contains("  external etcd cannot meet the requirement \"1 zone\"\n"))
  }

  @Test(.slow) func `an availability target without failure rates is not silently met`() throws {
    let words = ["plan", "--zones", "a,b,c", "--survive", "zone=1", "--availability", "99.99%"]
    for output in ["yaml", "json"] {
      let result = try Haplan.run(words + ["-o", output])
      #expect(result.status == 1 && result.stderr.contains("availability was not checked"))
    }
    let text = try Haplan.run(words + ["-v", "-o", "text"])
    #expect(text.stdout.contains("availability was not checked") && text.stderr.isEmpty)
    #expect(!text.stdout.contains("\"availability\" costs nothing"))
  }
}
