import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Syntax
import TestSupport
import Testing

/// Less evidence about the load balancers never meets a requirement that more evidence does not.
@Suite struct MissingBalancerLawTests {
  private static let policy = """
    requirements: {survive: [1 machine, 2 machines, 1 zone, {machine: 1, of: api-write}]}

    """

  /// Returns the IDs of the requirements that are met without any qualification.
  private static func plainlyMet(_ item: LawCase) -> Set<String> {
    let ids = item.reading.describedClusters.flatMap { cluster in
      let assessment = Assessment(cluster)
      return zip(assessment.requirements, RequirementResult.all(of: assessment))
        .filter { outcome, _ in outcome.status == .met && outcome.scope == nil }.map(\.1.id)
    }
    return Set(ids)
  }

  private static func expectNothingGained(from whole: LawCase, in reduced: LawCase) {
    let gained = plainlyMet(reduced).subtracting(plainlyMet(whole))
    #expect(gained.isEmpty, "\(gained) \(reduced.comment)")
  }

  @Test func `deleting load balancers from a spec meets no further requirement`() throws {
    var count = 0
    for seed in (0..<UInt64(120)).sampled.sliced {
      var random = SeededRandom(seed)
      var spec = try #require(YAMLTree.documents(RandomSpec(seed: seed).text).first?["spec"])
      guard case .list(let balancers)? = spec["loadBalancers"] else { continue }
      spec["name"] = .scalar("design")
      if random.oneIn(2) { spec["controlPlane"]?["endpoint"] = .scalar("10.0.0.4:6443") }
      count += 1

      func read(_ list: YAMLTree?) throws -> LawCase {
        var spec = spec
        spec["loadBalancers"] = list
        return try LawCase(
          "seed \(seed)", [("cluster.yaml", spec.document), (".haplan.yaml", Self.policy)])
      }
      let whole = try read(.list(balancers))
      for rest in [YAMLTree.list(Array(balancers.dropLast())), .list([]), nil] {
        Self.expectNothingGained(from: whole, in: try read(rest))
      }
    }
    Sample.expectCases(count, atLeast: 80)
  }

  @Test func `deleting the files of load balancers meets no further requirement`() throws {
    var count = 0
    for item in LawCorpus.examples + LawCorpus.recorded {
      if Sample.hasEnough(count) { break }
      guard let cluster = item.cluster, !item.files.contains(where: { $0.path == ".haplan.yaml" })
      else { continue }

      let nodeFiles = Set(cluster.nodes.map(\.span.file) + cluster.etcd.members.map(\.span.file))
      let paths = cluster.balancers.map(\.span.file).filter { !nodeFiles.contains($0) }.uniqued
        .compactMap { item.reading.file($0)?.path.dropFirst(item.directory.count + 1) }
      guard let first = paths.first else { continue }

      let files = item.files + [(".haplan.yaml", Self.policy)]
      let whole = try LawCase(item.name, files)
      for deleted in [[first], paths].uniqued {
        let reduced = try LawCase(item.name, files.filter { !deleted.contains($0.path[...]) })
        // If a spec lists the file under `sources`, the run fails with "could not check".
        guard reduced.reading.problems.isEmpty else { continue }
        // Without a proxy, a VIP on the nodes leads to its holder's API server, which is a sound design.
        let left = reduced.cluster?.balancers.filter(\.kind.isSelfHosted) ?? []
        let isVIPOnNodes = left.allSatisfy { $0.kind == .keepalived && $0.node != nil }
        let hadProxy = cluster.balancers.contains(where: \.kind.isProxy)
        if isVIPOnNodes, hadProxy, left.count > 1 { continue }

        count += 1
        Self.expectNothingGained(from: whole, in: reduced)
      }
    }
    Sample.expectCases(count, atLeast: 30)
  }
}
