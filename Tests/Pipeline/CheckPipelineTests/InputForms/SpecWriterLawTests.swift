import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import Runbooks
import Syntax
import TestSupport
import Testing

/// A spec stands for the input that it was written from.
@Suite struct SpecWriterLawTests {
  private static func inputs() throws -> [LawCase] {
    let ofRules = try Catalog.rules.flatMap { rule in
      rule.about.examples.map { (rule.about.name, $0) }
    }.sampled(every: 97).sliced.map { name, example in
      let files =
        [(example.fileName, example.text)]
        + example.beside.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
      return try LawCase(name, files.map { ($0, $1.filter { !"⟦⟧".contains($0) }) })
    }
    let descriptions = try (0..<150).sampled.sliced.map { seed in
      var random = SeededRandom(UInt64(seed))
      let lines = DescriptionForm.lines(of: DescriptionForm.random(&random))
      return try LawCase("description \(seed)", spec: lines.joined(separator: "\n"))
    }
    return LawCorpus.examples + ofRules + descriptions
  }

  private func converted(_ item: LawCase) throws -> LawCase {
    try LawCase(item.name, spec: String(decoding: Converting(item.reading).yaml, as: UTF8.self))
  }

  private func steps(from old: LawCase, to new: LawCase) -> [String]? {
    var migrator = Migrator()
    migrator.acceptsOutage = true
    let runbook = try? migrator.report(
      from: (old.reading.clusters, old.reading.parts), to: (new.reading.clusters, new.reading.parts)
    )
    return runbook.map { $0.steps.map { $0.title ?? "a step" } + $0.remainingWork }
  }

  private func answer(_ item: LawCase, _ cluster: Cluster) -> [String] {
    let errors = item.check.findings.filter { $0.severity == .error }.map(\.rule).uniqued.sorted()
    return errors + [Assessment(cluster).designSummary.headline]
  }

  @Test func `convert keeps the answer or names the loss, is idempotent, and needs no migration`()
    throws
  {
    var checked = 0
    var migrated = 0
    for item in try Self.inputs() {
      if Sample.hasEnough(checked, migrated) { break }
      guard let cluster = item.cluster else { continue }
      let spec = try converted(item)
      let text = spec.files[0].text
      guard let result = spec.cluster else {
        Issue.record("\(item.name): \(spec.reading.problems.map(\.problem.message))\n\(text)")
        continue
      }
      checked += 1
      let goals = [cluster, result].map { Assessment($0).requirements.count }
      #expect(goals[0] == goals[1] && !text.contains("**"), "\(item.name)")
      if !text.contains("# Conversion note: the spec") || item.name.hasPrefix("description") {
        // The spec states what the description left to a guess, and its note says so.
        let settled = text.contains("# Conversion note: the spec") ? ["requirement-unproven"] : []
        let errors = [answer(item, cluster), answer(spec, result)].map {
          Set($0.dropLast()).subtracting(settled)
        }
        #expect(errors[0] == errors[1], "\(item.name)")
      }
      if !text.contains("# Conversion note") {
        #expect(answer(item, cluster).last == answer(spec, result).last, "\(item.name)")
      }
      let lines = try [text, converted(spec).files[0].text].map { $0.split(separator: "\n") }
      let changed = Set(lines[0]).symmetricDifference(lines[1]).sorted()
      let isSame = lines[0] == lines[1]
      #expect(isSame, "\(changed) \(item.comment)")
      // Several kubeadm nodes cannot exist without an endpoint, so the runbook rightly adds one.
      if cluster.apiServers.count > 1, text.contains("control-plane-endpoint-missing") { continue }
      // A cluster that is damaged right now needs a repair to match any design.
      guard Assessment(cluster).damage == nil, let steps = steps(from: item, to: spec) else {
        continue
      }
      migrated += 1
      #expect(steps == [], item.comment)
    }
    Sample.expectCases(checked, atLeast: 500)
    Sample.expectCases(migrated, atLeast: 300)
  }

  private func spec(flags: String = "{}", _ rest: String = "") throws -> LawCase {
    try LawCase(
      "spec",
      spec: """
        apiVersion: haplan.dev/v1alpha1
        kind: Cluster
        spec:
          controlPlane: {count: 3, apiServer: {flags: \(flags)}}
          etcd: stacked
          \(rest)
        """)
  }

  @Test func `a secret is withheld and named, and a path to a key is kept`() throws {
    let original = try spec(
      flags: "{kubelet-client-key: /etc/pki/client.key, oidc-client-secret: hunter2hunter2}")
    let written = try converted(original)
    let text = written.files[0].text
    #expect(text.contains("/etc/pki/client.key") && !text.contains("hunter2"))
    #expect(text.contains("the possibly secret value of --oidc-client-secret"))
    let masked = try spec(
      flags: "{kubelet-client-key: '*******', oidc-client-secret: '**************'}")
    for other in [written, masked] {
      #expect(steps(from: original, to: other) == [] && steps(from: other, to: original) == [])
      #expect(!other.isWorse(than: original))
    }
  }

  @Test(arguments: [
    "requirements: {availability: 99.95%}", "requirements: {availability: {minutesPerYear: 260.5}}",
    "requirements: {duringMaintenance: {node: 1}, controllerTakeover: 30s, dataLoss: 12h}",
    "requirements: {survive: [2 nodes, {node: 1, of: api-write}], certificatesValidFor: 60d}",
    "assumptions: {node: {mtbf: 180d, mttr: 90m, events: {master-1: {unavailability: 0.25}}}}",
  ])
  func `requirements and failure rates are written as they were stated`(section: String) throws {
    func words(_ text: String) -> [Substring] {
      text.split { " \n{}[],\"".contains($0) }.filter { $0 != "-" }
    }
    #expect(
      try words(converted(spec(section)).files[0].text).suffix(words(section).count)
        == words(section)[...])
  }
}
