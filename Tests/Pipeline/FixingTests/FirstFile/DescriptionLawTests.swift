import CheckPipeline
import ClusterModel
import FaultTolerance
import Foundation
import InputLoading
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// Every statement of a description is used or reported, and nothing else decides the answer.
@Suite struct DescriptionLawTests {
  /// Statements that haplan does not read, or reads only beside certain others.
  private static let extras = [
    "latency: 40ms", "regions: {north: 2, south: 1}", "racks: {r1: 4, r2: 4}", "api_port: 8443",
    "standby: {masters: 2}", "vip: 10.0.0.77", "arbiter: {name: vote, site: far}",
  ]

  /// Returns the top-level entries of a random description.
  private func lines(_ random: inout SeededRandom) -> [String] {
    DescriptionForm.lines(of: DescriptionForm.random(&random)) + [random.pick(Self.extras)]
  }

  /// Returns the scalars below a node, each with the keys above it.
  private func scalars(_ node: DataNode, below keys: [String] = [])
    -> [(node: DataNode, keys: [String], isKey: Bool)]
  {
    guard node.kind != .scalar else { return [(node, keys, false)] }
    return node.items.flatMap { scalars($0, below: keys) }
      + node.entries.flatMap { [($0, keys, true)] + scalars($1, below: keys + [$0.text]) }
  }

  private func changed(_ value: String) -> String {
    if let other = ["true": "false", "false": "true", "stacked": "external"][value] {
      return other
    }
    guard let index = value.lastIndex(where: \.isNumber) else { return value + "q" }
    return value.replacingCharacters(in: index...index, with: value[index] == "1" ? "7" : "1")
  }

  /// Replaces one letter of the text with one that no word of the vocabulary has.
  private func misspelled(_ text: String, _ random: inout SeededRandom) -> String? {
    text.indices.filter { text[$0].isLetter }.randomElement(using: &random).map {
      text.replacingCharacters(in: $0...$0, with: "j")
    }
  }

  @Test(arguments: (0..<40 as Range<UInt64>).sampled.sliced)
  func `a changed value or a typo changes the model, or is reported`(seed: UInt64) throws {
    var random = SeededRandom(seed)
    let before = TypedFile(lines(&random).joined(separator: "\n"))
    try #require(before.reading.problems.isEmpty, "\(before.text)")
    let source = SourceFile(id: FileID(0), path: "", text: before.text)
    let root = try #require(YAMLParser.parse(source).documents.first?.root)
    let model = before.model
    var compared = 0
    // The names of a worker and of a retired node cannot matter.
    for (node, keys, isKey) in scalars(root) where !["w1", "m4"].contains(node.text) {
      if Sample.hasEnough(compared) { break }
      let isName = node.text.wholeMatch(of: /[a-z]\d?|tie|vote|far|api\..*/) != nil
      let typo = misspelled(node.text, &random)
      for text in [isKey ? nil : changed(node.text), typo].compactMap(\.self) {
        var bytes = source.bytes
        bytes.replaceSubrange(node.valueSpan.range, with: text.utf8)
        let after = TypedFile(String(decoding: bytes, as: UTF8.self))
        if !after.reading.problems.isEmpty { continue }
        let path = keys + [String(text.prefix { $0 != "=" })]
        if path.contains(where: after.notRead.contains) { continue }
        // A misspelled word must not pass as another model, unless a rule reports it.
        let isNoticed =
          text == typo && !isName
          ? after.model == model
            || after.findings.contains { $0.span.range.overlaps(node.span.range) }
          : after.model != model
        #expect(isNoticed, "`\(node.text)` became `\(text)` in\n\(before.text)")
        compared += 1
      }
    }
    Sample.expectCases(compared, atLeast: 1)
  }

  @Test(arguments: (0..<40 as Range<UInt64>).sampled(every: 47).sliced)
  func `harmless keys, comments, order and names change no answer`(seed: UInt64) {
    var random = SeededRandom(seed)
    let lines = lines(&random)
    let expected = TypedFile((["name: shop"] + lines).joined(separator: "\n")).answer
    let harmless = [
      "workers: 12", "workers: [{name: w8, zone: far}]", "owner: {team: redis}", "x-masters: 1",
      "pod_cidr: 10.244.0.0/16", "# Runs Jenkins, Kafka and stacked Redis.",
      "# Rendered from {{ template }} by ansible.builtin.template; image: and tasks: are elsewhere.",
    ]
    let variants =
      harmless.map { lines + [$0] } + [["name: kafka-prod"] + lines, lines.reversed()]
    for variant in variants {
      let text = variant.shuffled(using: &random).joined(separator: "\n")
      let path = random.pick(["cluster.yaml", "prod.yaml", "hosts.yml", "values.yaml"])
      #expect(TypedFile(text, path: path).answer == expected, "\(path):\n\(text)")
      let scanned = TypedFile(text, path: "repo/\(path)", origin: .scanned(directory: "repo"))
      #expect(scanned.answer == expected, "scan of \(path):\n\(text)")
    }
  }

  @Test(arguments: DescriptionForm.all.indices.sampled.sliced)
  func `every compatible pair of forms equals its spec`(index: Int) {
    let first = DescriptionForm.all[index]
    for second in DescriptionForm.all[index...] where first.facts.isDisjoint(with: second.facts) {
      var spec = DescriptionForm.Spec()
      first.apply(&spec)
      second.apply(&spec)
      let file = TypedFile(DescriptionForm.lines(of: [first, second]).joined(separator: "\n"))
      let expected = TypedFile(spec.text).model
      #expect(!expected.isEmpty && file.notRead.isEmpty, "\(file.text)")
      #expect(file.model == expected, "\(file.text)")
    }
  }

  @Test func `the forms are those of the manual`() throws {
    let page = URL(filePath: #filePath).appending(path: "../../../../../docs/descriptions.md")
    let rows = try String(contentsOf: page.standardized, encoding: .utf8)
      .components(separatedBy: "\n").drop { $0 != "| Fact | Examples |" }.prefix { !$0.isEmpty }
    let forms = rows.flatMap { $0.matches(of: /`([^`]+)`/).map { String($0.1) } }
    #expect(Set(forms) == Set(DescriptionForm.all.map(\.text)))
  }
}

extension TypedFile {
  /// The machines, their connections and the settings of each cluster.
  fileprivate var model: [String] {
    reading.describedClusters.flatMap { cluster -> [String] in
      func place(_ domains: [FailureDomain], on node: Int?) -> String {
        Set(cluster.places(domains, on: node).map { "\($0.level)=\($0.names)" }).sorted().joined()
      }
      var lines = cluster.nodes.map {
        "\($0.name) \($0.isControlPlane) \($0.address?.value ?? "") \(place($0.domains, on: nil))"
      }
      lines += cluster.etcd.members.map {
        "member on \($0.node ?? -1) \($0.isLearner) \(place($0.domains, on: $0.node))"
      }
      lines += cluster.balancers.map { balancer in
        var hosts: [String] = []
        if case .stated(let backends, _) = balancer.backends { hosts = backends.map(\.text.value) }
        return "\(balancer.name) \(balancer.kind) \(balancer.vip?.value ?? "") \(hosts) "
          + place(balancer.domains, on: balancer.node)
      }
      lines += cluster.flagSets.flatMap { set in
        set.flags.map { "\(set.component) \($0.name) \($0.value)" }
      }.sorted()
      lines += cluster.stated.requirements?.survive.map(\.failures.described) ?? []
      return lines + [cluster.endpoint?.value ?? "", cluster.kubernetesVersion?.value ?? ""]
    }
  }

  /// The `Not read` lines of the summaries.
  var notRead: String {
    reading.describedClusters.flatMap { Assessment($0).designSummary.notRead }
      .joined(separator: "; ")
  }

  fileprivate var answer: [String] {
    reading.problems.map(\.problem.message) + findings.map(\.rule).sorted()
      + reading.describedClusters.map { Assessment($0).verdict }
  }
}
