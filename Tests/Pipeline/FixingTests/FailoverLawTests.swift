import CheckPipeline
import ClusterModel
import FaultTolerance
import Fixing
import Foundation
import InputLoading
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// The fixes of all timing rules agree with each other, and with a limit on the takeover time.
@Suite struct FailoverLawTests {
  private static let layouts = [
    (lists: "local", etcd: "topology: stacked"), (lists: "all", etcd: "topology: stacked"),
    (lists: "all", etcd: "topology: external, zones: {a: 1, b: 1, c: 1}"),
    (lists: "all", etcd: "topology: external, zones: {d: 1, e: 1, f: 1}"),
  ]
  private static let leases = [
    "15s 10s 2s", "6s 4s 800ms", "4s 2s 500ms", "11s 10s 2s", "60s 40s 5s", "10s 10s 2s",
    "20500ms 18s 1s", "30s 8s 3s", "15s 2s 2s", "15s 0s 1s",
  ]
  private static let etcdTimings = [nil, (500, 2500), (250, 5000), (100, 500), (1000, 10000)]
  private static let limits: [Int?] = [nil, nil, 10, 20, 24, 30, 35, 45, 70, 120]

  private func spec(seed: Int) -> String {
    var random = SeededRandom(UInt64(seed))
    func pick<Value>(_ values: [Value]) -> Value { random.pick(values) }

    let layout = pick(Self.layouts)
    let path = pick(ControllerInstance.Path.allCases).rawValue
    func component() -> String {
      let flags = zip(LeaderElection.Timing.allCases, pick(Self.leases).split(separator: " "))
      return
        "{connectsTo: \(path), flags: {\(flags.map { "\($0.flag): \($1)" }.joined(separator: ", "))}}"
    }
    let etcdFlags = pick(Self.etcdTimings).map {
      ", flags: {heartbeat-interval: \($0), election-timeout: \($1)}"
    }
    let limit = pick(Self.limits).map { "requirements: {controllerTakeover: \($0)s}" }

    return """
      name: shop
      managedBy: \(pick(ManagingTool.allCases).option)
      controlPlane:
        zones: {a: 1, b: 1, c: 1}
        etcdEndpoints: \(layout.lists)
        controllerManager: \(component())
        scheduler: \(component())
      etcd: {\(layout.etcd)\(etcdFlags ?? "")}
      loadBalancers: [{name: api, kind: cloud}]
      \(limit ?? "")

      """
  }

  @Test(arguments: Array(1...680).sampled(every: 136).sliced)
  func `chosen timings draw no finding, and no fix works against a limit`(seed: Int) throws {
    let spec = spec(seed: seed)
    let directory = try TemporaryDirectory(files: ["shop.yaml": spec])
    var options = Options()
    options.paths = [directory.file("shop.yaml").path]
    let before = Assessment(try #require(Reading.read(options).clusters.first))

    let list = InputGatherer.gather(options.paths)
    let result = Fixer.fix(list, options: options, way: .fix(unsafe: true)) { _ in nil }
    let fixed = result.changes.first.map { String(decoding: $0.after, as: UTF8.self) } ?? spec
    try directory.write("shop.yaml", fixed)

    let reading = Reading.read(options)
    let after = Assessment(try #require(reading.clusters.first))
    let findings = Checking.report(of: reading, options: options, detail: .findings).findings
    let context: Comment = "\(spec)\nbecame\n\(fixed)"

    for component in Component.electing {
      let old = try #require(timings(of: component, in: before))
      let new = try #require(timings(of: component, in: after))
      #expect(!new.isRefused, context)

      if new.lease != old.lease || new.renewDeadline != old.renewDeadline {
        #expect(2 * new.lease >= 3 * new.renewDeadline, context)
      }
      if new.renewDeadline != old.renewDeadline,
        new.renewDeadline != LeaseTimings.standard.renewDeadline
      {
        let own = findings.filter { $0.message.hasPrefix(component.program) }
        #expect(
          own.filter { [.leaderElection, .etcdTiming].contains($0.category) }.isEmpty, context)
      }

      guard let limit = before.cluster.stated.requirements?.controllerTakeover?.value,
        let oldSeconds = before.takeover(of: component).latestSeconds
      else { continue }
      let newSeconds = try #require(after.takeover(of: component).latestSeconds)
      #expect(newSeconds <= max(oldSeconds, Double(limit) / 1e9), context)
    }

    // A limit that safe timings can meet is met, unless the installer would revert them. The next law covers that.
    if before.cluster.allowsRetiming,
      let limit = before.cluster.stated.requirements?.controllerTakeover?.value,
      case .set = before.failover.leaseChoice(within: limit)
    {
      #expect(after.requirements.map(\.status) == [.met], context)
    }
  }

  @Test(arguments: Array(1...680).sampled(every: 136).sliced)
  func `no fix shortens a lease that OpenShift manages`(seed: Int) throws {
    let spec = spec(seed: seed).replacing(/managedBy: .*/, with: "managedBy: openshift")
    let files = try AdvisedFiles(spec)
    let before = try files.assessment

    files.run(.fix(unsafe: true))
    let after = try files.assessment
    let context: Comment = "\(spec)\nbecame\n\(try files.text)"

    // The correction of a faulty lease may lengthen it. Only a limit is a reason to shorten it.
    for component in Component.electing {
      let old = try #require(timings(of: component, in: before))
      let new = try #require(timings(of: component, in: after))
      #expect(new.lease >= old.lease, context)
    }
  }

  private func timings(of component: Component, in assessment: Assessment) -> LeaseTimings? {
    assessment.cluster.invocations(of: component).first.flatMap { LeaderElection($0).timings }
  }
}
