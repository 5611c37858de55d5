import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import TestSupport
import Testing

/// `convert` preserves the summary, including `Fix`, except for what it says that it dropped.
@Suite struct ConversionLawTests {
  private static func convert(_ item: LawCase) throws -> (Summary, Summary, said: String)? {
    guard let cluster = item.cluster else { return nil }
    let conversion = Converting(item.reading)
    let bytes = conversion.yaml
    let spec = try LawCase(item.name, spec: String(decoding: bytes, as: UTF8.self))
    #expect(spec.cluster != nil, "\(item.comment)\nbecame \(spec.comment)")
    guard let converted = spec.cluster else { return nil }
    // A spec describes a design, so it cannot keep a headline about what is down right now.
    let original = item.reading.evaluate([cluster])[0]
    var before = original.summary
    before.headline = original.designSummary.headline
    var after = spec.reading.evaluate([converted])[0].summary
    // The errors are in the order of their lines, which the conversion changes.
    before.errors.sort()
    after.errors.sort()
    return (before, after, conversion.notices.joined(separator: "\n"))
  }

  @Test func `a spec loses nothing`() throws {
    var fixes = 0
    for item in LawCorpus.random {
      if Sample.hasEnough(fixes) { break }
      let (before, after, said) = try #require(try Self.convert(item))
      // A step names the spec's file, which is in another directory after the conversion.
      let texts = [before, after].map {
        $0.texts.map { $0.replacing(/\S+\/cluster\.yaml/, with: "") }
      }
      #expect(texts[0] == texts[1] && said == "", item.comment)
      if before.fix != nil { fixes += 1 }
    }
    Sample.expectCases(fixes, atLeast: 60)
  }

  /// The answers of a model with everything up: its size, and how many failures of each type every
  /// service is certain to survive.
  private static func figures(of cluster: Cluster) -> [String: Int] {
    let assessment = Assessment(cluster)
    var figures = ["nodes": cluster.controlPlaneNodes.count]
    if cluster.etcd.isComplete { figures["members"] = cluster.etcd.members.count }
    for service in Service.allCases {
      for row in assessment.tolerance(of: service) {
        figures["\(service) \(row.failureClass.name)"] = row.figures?.guaranteed
      }
    }
    return figures
  }

  /// Whether the input has a mistake, or a fact that a spec has no key for.
  private static func exceedsSpec(_ cluster: Cluster, of item: LawCase) -> Bool {
    cluster.dependencies.contains { $0.kind != .external && $0.kind != .webhook }
      || cluster.balancers.contains { !$0.vrrp.isEmpty || $0.kubeVIP != nil }
      || !Assessment(cluster).holdersKeepingVIP.isEmpty
      || cluster.stated.hasKubeletsOnOneMachine || !cluster.stated.versions.isEmpty
      || item.check.findings.contains { $0.severity > .note && !$0.concernsTopology }
  }

  @Test func `any other input and its spec are models with the same figures`() throws {
    var (compared, exempt) = (0, 0)
    for item in LawCorpus.examples + LawCorpus.recorded {
      if Sample.hasEnough(compared) { break }
      guard let cluster = item.cluster else { continue }
      let conversion = Converting(item.reading)
      let bytes = conversion.yaml
      let spec = Reading.read(spec: bytes, like: Options())
      let comment: Comment = "\(item.comment)\nbecame\n\(String(decoding: bytes, as: UTF8.self))"
      let converted = try #require(spec.problems.isEmpty ? spec.clusters.first : nil, comment)
      let (before, after) = (Self.figures(of: cluster), Self.figures(of: converted))
      // A spec states as facts what was only guessed, so it may have more figures. It may have fewer
      // only if `convert` reports a loss.
      let lost = before.keys.filter { after[$0] == nil }.sorted()
      #expect(
        lost.isEmpty || !conversion.notices.isEmpty,
        "\(lost) \(comment)")
      let changed = before.filter { after[$0.key] ?? $0.value != $0.value }.keys.sorted()
      if changed.isEmpty {
        compared += before.count { after[$0.key] != nil }
        continue
      }
      exempt += 1
      #expect(
        Self.exceedsSpec(cluster, of: item),
        "\(changed.map { "\($0): \(before[$0] ?? 0) to \(after[$0] ?? 0)" }) \(comment)")
      #expect(!conversion.notices.isEmpty, comment)
    }
    Sample.expectCases(compared, atLeast: 20_000)
    #expect(exempt < 60, "\(compared) equal figures, \(exempt) exempt inputs")
  }
}
