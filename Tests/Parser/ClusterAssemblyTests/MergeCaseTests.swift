import ClusterAssembly
import ClusterModel
import Foundation
import Syntax
import TestSupport
import Testing

/// Runs the cases in `testdata`. Each has one fragment per line, then `----`, then the merged
/// cluster; descriptions go between cases. Set HAPLANTEST_RECORD=1 to re-record the clusters.
@Suite struct MergeCaseTests {
  struct Case: CustomTestStringConvertible {
    let testDescription: String
    let parts: [String]
    let cluster: RecordedText

    var lines: [FragmentLine] {
      get throws { try parts.enumerated().map { try FragmentLine($1, number: $0) } }
    }
  }

  private static let directory = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .appendingPathComponent("testdata")

  /// Splits the file into blocks of consecutive lines.
  private static func blocks(_ file: URL) throws -> [[String]] {
    try String(contentsOf: file, encoding: .utf8).components(separatedBy: "\n\n").map {
      $0.split(separator: "\n").map(String.init)
    }
  }

  private static let files: [URL] =
    (try? FileManager.default.contentsOfDirectory(at: directory, includingPropertiesForKeys: nil)
      .sorted { $0.path < $1.path }) ?? []

  private static func makeCase(_ block: [String], in file: URL, firstLine: Int = 1) -> Case? {
    guard let line = block.firstIndex(of: "----") else { return nil }
    return Case(
      testDescription: "\(file.lastPathComponent): \(block[0])", parts: Array(block[..<line]),
      cluster: RecordedText(
        block[(line + 1)...].joined(separator: "\n"), in: file, firstLine: firstLine + line + 1))
  }

  static let cases: [Case] = files.flatMap { file in
    var line = 1
    return ((try? blocks(file)) ?? []).compactMap { block in
      defer { line += block.count + 1 }
      return makeCase(block, in: file, firstLine: line)
    }
  }

  @Test func `the recorded cases are found`() throws {
    #expect(Self.cases.count > 15)
    guard ProcessInfo.processInfo.environment["HAPLANTEST_RECORD"] == "1" else { return }
    for file in Self.files {
      let texts = try Self.blocks(file).map { block in
        guard let found = Self.makeCase(block, in: file) else { return block }
        return found.parts + ["----"] + MergedCluster(try found.lines).lines
      }
      let text = texts.map { $0.joined(separator: "\n") }.joined(separator: "\n\n") + "\n"
      try text.write(to: file, atomically: true, encoding: .utf8)
    }
  }

  @Test(arguments: cases) func `fragments merge into the recorded cluster`(_ example: Case) throws {
    example.cluster.expect(toMatch: MergedCluster(try example.lines).lines.joined(separator: "\n"))
  }

  // MARK: Properties

  @Test(arguments: cases) func `the order of fragments does not matter`(_ example: Case) throws {
    try Self.checkOrder(example.lines)
  }

  @Test(arguments: cases) func `a duplicate fragment changes nothing`(_ example: Case) throws {
    try Self.checkRepeats(example.lines)
  }

  @Test(.slow) func `the properties hold for random fragments`() throws {
    var random = SeededRandom(20_261_218)
    let cases = (0..<400).map { _ in
      (0..<Int.random(in: 1...4, using: &random)).map { _ in Self.part(&random) }
    }

    for lines in cases.sliced {
      let parts = try lines.enumerated().map { try FragmentLine($1, number: $0) }
      try Self.checkOrder(parts)
      try Self.checkRepeats(parts)
    }
  }

  /// If two sources of equal precedence disagree, the fact is unknown and both locations are
  /// reported.
  @Test(arguments: ["version", "endpoint", "datastore", "zone", "etcd"])
  func `conflicting sources of equal precedence leave a fact unknown`(_ fact: String) throws {
    func clause(_ value: String) -> String {
      switch fact {
      case "zone": "nodes m1@\(value)"
      case "etcd": "etcd \(value == "a" ? "stacked" : "external")"
      default: "\(fact) \(value)"
      }
    }
    let parts = try ["a", "b"].enumerated().map {
      try FragmentLine("haplan \(clause($1))", number: $0)
    }
    let cluster = MergedCluster(parts).cluster
    #expect(cluster.kubernetesVersion == nil && cluster.endpoint == nil)
    #expect(cluster.stated.otherDatastore == nil && cluster.etcd.topology == nil)
    #expect(cluster.nodes.allSatisfy { $0.domains.isEmpty })
    #expect(cluster.conflicts.count == 1)
    let places = cluster.conflicts.flatMap { [$0.first.span.file, $0.second.span.file] }
    #expect(Set(places) == [FileID(0), FileID(1)])
  }

  private static func checkOrder(_ parts: [FragmentLine]) throws {
    let own = MergedCluster(parts).meaning
    for shift in parts.indices {
      let turned = Array(parts[shift...] + parts[..<shift])
      #expect(MergedCluster(turned).meaning == own, "\(texts(turned))")
      #expect(MergedCluster(turned.reversed()).meaning == own, "\(texts(turned.reversed()))")
    }
  }

  private static func checkRepeats(_ parts: [FragmentLine]) throws {
    let own = MergedCluster(parts).meaning
    for part in parts { #expect(MergedCluster(parts + [part]).meaning == own, "\(texts([part]))") }
  }

  private static func texts(_ parts: [FragmentLine]) -> String {
    parts.map { $0.file.text($0.file.span) }.joined(separator: "\n")
  }

  /// Returns a random fragment from a config file or a live cluster.
  private static func part(_ random: inout SeededRandom) -> String {
    let zones = ["@a", "@b", ""]
    let nodes = (1...3).map { number in
      "m\(number)=10.0.0.\(number)\(zones.randomElement(using: &random) ?? "")"
    }
    let version =
      Bool.random(using: &random) ? "; version v1.3\(Int.random(in: 4...5, using: &random))" : ""
    let format = Bool.random(using: &random) ? "haplan" : "node-dump"
    return "\(format) all nodes \(nodes.joined(separator: " "))\(version)"
  }

}
