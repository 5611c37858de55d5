import CheckPipeline
import ClusterModel
import FaultTolerance
import PipelineTestSupport
import Reports
import Rules
import Syntax
import TestSupport
import Testing

@testable import Planning

/// A plan with a limit on the takeover time is refused with a reason, or its files meet the limit.
@Suite struct FailoverPlanLawTests {
  typealias Setup = (installer: ArtifactTool, layout: PlanRequest.EtcdLayout)

  static let setups: [Setup] = ArtifactTool.allCases.filter { $0.kind == .controlPlane }.flatMap {
    installer in
    (installer.embedsEtcd ? [.stacked] : [.stacked, .external]).map { (installer, $0) }
  }

  /// These lie on both sides of the shortest limit, and of those that etcd's and k3s's defaults meet.
  static let limits: [Int64] = [10, 1, 7, 8, 9, 15, 23, 24, 29, 30, 33, 34, 120]

  private func plan(_ setup: Setup, seconds: Int64, from existing: Cluster? = nil) -> Plan {
    var request = existing.map { ClusterPlanRequest.request(for: $0) } ?? PlanRequest(name: "lab")
    if existing == nil {
      request.zones = ["a", "b", "c"].map(PlanRequest.Zone.init)
      request.layout = setup.layout
      request.placeBalancers(2...2)
      request.assumeGoalsIfNone()
      // Only the version shows that kubespray connects each controller to its own API server.
      if setup.installer == .kubespray { request.kubernetesVersion = "v1.35.0" }
    }
    request.takeoverLimit = seconds * LeaseTimings.second
    request.complete(for: [setup.installer])
    return Plan(request)
  }

  private func check(_ files: [(path: String, text: String)], seconds: Int64) throws -> (
    cluster: Cluster, findings: [Finding]
  ) {
    let repository = try TestRepository(files)
    var options = Options()
    options.paths = [repository.path]
    options.takeoverLimit = seconds * LeaseTimings.second

    let reading = Reading.read(options)
    let cluster = try #require(reading.clusters.first)
    return (cluster, Checking.report(of: reading, options: options).findings)
  }

  @Test(arguments: setups.flatMap { setup in limits.map { (setup, $0) } }.sampled(every: 34).sliced)
  func `the generated files meet the limit without the spec`(setup: Setup, seconds: Int64) throws {
    let plan = plan(setup, seconds: seconds)
    // An election of 1.9 s and a lease of 5 s leave 1.1 s for two polls.
    // With external etcd, the renew deadline and the standby each wait 10 s for a dead member.
    let shortest: Int64 = setup.layout == .stacked ? 8 : 30
    #expect(plan.isFeasible == (seconds >= shortest))
    guard plan.isFeasible else {
      #expect(plan.reason?.contains("\(shortest)s") == true && !plan.meetsEveryRequirement)
      return
    }

    let (files, warnings) = try PlanArtifacts.checkedFiles(plan)
    #expect(plan.meetsEveryRequirement && warnings.isEmpty, "\(warnings)")

    let config = files.filter { !["cluster.yaml", "README.md"].contains($0.path) }
    let (cluster, findings) = try check(config, seconds: seconds)
    #expect(Assessment(cluster).requirements.map(\.status) == [.met])

    let timingCategories: [Rules.Category] = [.leaderElection, .etcdTiming, .requirements]
    let faults = findings.filter { $0.severity == .error || timingCategories.contains($0.category) }
    #expect(faults.map(\.message) == [])
  }

  @Test(arguments: [(33, true), (34, false)])
  func `a new k3s cluster gets etcd's default timings only if it misses the limit`(
    seconds: Int64, isChanged: Bool
  ) throws {
    let plan = plan((.k3s, .stacked), seconds: seconds)
    let config = try #require(PlanArtifacts.files(plan).first { $0.path.hasSuffix("config.yaml") })
    #expect(config.text.contains("election-timeout=1000") == isChanged)
    #expect(plan.notes.contains { $0.contains("5000 ms") } == isChanged)
    #expect(!config.text.contains("leader-elect"))
  }

  @Test(arguments: [(ArtifactTool.k3s, "k3s"), (.kubespray, "kubespray")])
  func `an existing cluster keeps its election timeout`(installer: ArtifactTool, name: String)
    throws
  {
    let spec =
      "name: lab\nmanagedBy: \(name)\ncontrolPlane: {count: 3, etcdEndpoints: local}\netcd: stacked\n"
    let existing = try #require(TestRepository([("cluster.yaml", spec)]).read().clusters.first)
    #expect(!plan((installer, .stacked), seconds: 10, from: existing).isFeasible)

    let files = try PlanArtifacts.files(plan((installer, .stacked), seconds: 30, from: existing))
    let config = files.filter { !["cluster.yaml", "README.md"].contains($0.path) }
    let (cluster, _) = try check(config.map { ($0.path, $0.text) }, seconds: 30)
    #expect(cluster.longestElectionTimeout == 5000)
    #expect(Assessment(cluster).requirements.map(\.status) == [.met])
  }
}
