import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The first commands that a user tries lead to an answer, without needless steps.
@Suite struct FirstCommandTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  @discardableResult
  private func run(_ command: String) throws -> Haplan.Result {
    try Haplan.run(command.components(separatedBy: " "), cwd: directory.url)
  }

  @Test func `the starter spec has a verdict beside its warning`() throws {
    try run("init")
    let output = try run("check").stdout
    #expect(output.contains("warning[no-cluster-checked]"))
    #expect(output.contains("? prod: survives the loss of any 1 machine or any 1 zone"))
  }

  @Test(arguments: [
    ("name: prod\ncontrolPlane: {count: 3}\n", true), ("masters: 3\ntopology: stacked\n", false),
  ])
  func `the schema is strict unless the file is a description`(text: String, isStrict: Bool) throws
  {
    try directory.write("cluster.yaml", text)
    try run("init")

    let data = try Data(contentsOf: directory.file("cluster.schema.json"))
    let schema = try JSONSerialization.jsonObject(with: data) as? [String: Any]
    let headerless = try #require(schema?["else"] as? [String: Any])
    #expect((headerless["additionalProperties"] as? Bool == false) == isStrict)
  }

  @Test(arguments: [
    ("prod.yaml", "check prod.yaml"), ("version", "--version"), ("check --json", "check -o json"),
    ("table --csv prod.yaml", "table -o csv"),
  ])
  func `a common mistake points to the right command`(typed: String, meant: String) throws {
    let result = try run(typed)
    #expect(result.status == 2)
    #expect(result.stderr.matches(of: /Did you mean (.*)\?/).map(\.1) == ["'haplan \(meant)'"])
  }

  @Test func `check does not ask for a stated fact`() throws {
    try directory.write(
      "prod.yaml",
      """
      masters: 2
      topology: external
      etcd-servers: https://db1:2379,https://db2:2379,https://db3:2379
      load_balancer: nlb
      """)
    let output = try run("check prod.yaml").stdout
    #expect(output.contains("a managed load balancer"), "\(output)")
    #expect(!output.contains("Next") && !output.contains("Assumed"), "\(output)")
  }

  @Test func `a missing load balancer has one line`() throws {
    try directory.write("prod.yaml", "name: prod\ncontrolPlane: {count: 3}\netcd: stacked\n")
    let labels = try run("check prod.yaml").stdout.matches(of: /\n {4}(\w+)/).map(\.1)
    #expect(labels == ["Next"])
  }

  @Test func `one safe fix removes apiserver-count from a shared list`() throws {
    let start = "masters: 3\ntopology: stacked\nflags:\n  - --leader-elect=true\n"
    try directory.write("prod.yaml", start + "  - --apiserver-count=3\n")
    #expect(try run("check --fix prod.yaml").stdout.contains("no findings"))
    #expect(try directory.read("prod.yaml") == start)
  }

  @Test(arguments: [(2, "now"), (4, "still")])
  func `improve says whether the verdict changed`(count: Int, adverb: String) throws {
    try directory.write("prod.yaml", "controlPlane: {count: \(count)}\netcd: stacked\n")
    #expect(try run("improve --write prod.yaml").stderr.contains("\(adverb) survive"))
  }
}
