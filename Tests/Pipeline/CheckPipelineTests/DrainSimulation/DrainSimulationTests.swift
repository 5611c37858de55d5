import CheckPipeline
import ClusterModel
import FaultTolerance
import Foundation
import InputLoading
import OutputSupport
import PipelineTestSupport
import ProjectConfig
import Reports
import TestSupport
import Testing

/// Searches for false yeses: `can-drain` queries simulated clusters, whose truth is known.
@Suite struct DrainSimulationTests {
  /// The evidence that haplan gets.
  private struct Evidence {
    var hasEndpointStatus = true
    var hasHosts = true
    var fault: SimulatedKubectl.Fault?
  }

  /// The IDs in the manual's table of failures that haplan cannot see. No other excuses a false yes.
  private static let blindSpots: Set<String> = {
    let page = URL(filePath: #filePath).appending(path: "../../../../../docs/running-cluster.md")
    let lines = (fixture { try String(contentsOf: page.standardized, encoding: .utf8) })
      .split(separator: "\n").drop { $0 != "## Blind spots" }.dropFirst().prefix {
        !$0.hasPrefix("#")
      }
    return Set(
      lines.filter { $0.hasPrefix("| `") }.map { String($0.dropFirst(3).prefix { $0 != "`" }) })
  }()

  /// Returns whether the drain would be safe without the faults that the manual lists as invisible.
  private func isExcused(
    _ drained: Set<String>, in cluster: SimulatedCluster, _ evidence: Evidence
  ) -> Bool {
    var seen = cluster
    if Self.blindSpots.contains("cut-link") { seen.cutLink = [] }
    if Self.blindSpots.contains("load-balancer-host") { seen.balancerHost = nil }
    if Self.blindSpots.contains("load-balancer-host"), !evidence.hasHosts, !seen.vipNodes.isEmpty {
      seen.vipNodes = []
      seen.backends = seen.nodes.map(\.name)
    }
    if Self.blindSpots.contains("no-room") { seen.hasSpareNode = true }
    if Self.blindSpots.contains("standby-routes") {
      let holder = cluster.holder()?.name
      for index in seen.balancers.indices where seen.balancers[index].name != holder {
        seen.balancers[index].routes = nil
      }
    }
    if Self.blindSpots.contains("host-config"), !evidence.hasHosts {
      (seen.controllerTarget, seen.workerTarget, seen.expiredControllers) = (nil, nil, [])
    }
    if Self.blindSpots.contains("lagging-member"), cluster.layout == .allMembersListed,
      !evidence.hasEndpointStatus, !evidence.hasHosts
    {
      seen.members = seen.members.map { $0 == .lagging ? .up : $0 }
    }
    return seen.survives(draining: drained)
  }

  /// Returns whether a yes names the optional rule that the role leaves out.
  private func admitsOmittedRule(_ report: DrainReport, _ evidence: Evidence) -> Bool {
    Self.blindSpots.contains("omitted-rule") && evidence.fault?.isOmittedRule == true
      && report.unchecked.contains { $0.text.contains("(grant ") }
  }

  private func options(_ cluster: SimulatedCluster, _ evidence: Evidence, status: TestRepository)
    -> Options
  {
    var options = Options()
    options.paths = ["live:"] + (evidence.hasEndpointStatus ? ["\(status.path)/status.txt"] : [])
    (options.jobs, options.configuration, options.asOf) = (1, .none, SampleCertificate.now)
    options.collectors.hosts =
      evidence.hasHosts ? cluster.reachableHosts.compactMap(SSHHost.init) : []
    options.live.host = SimulatedKubectl(cluster, fault: evidence.fault).host
    return options
  }

  /// Returns the answers, or none if the cluster cannot be read. The questions share both readings,
  /// which take most of the time.
  private func answers(
    to machines: [[String]], _ options: Options, skipping skipped: Set<DrainCheck> = []
  ) -> [DrainReport] {
    let questions = machines.map { machines in
      var question = DrainQuestion(machines: machines)
      question.query.skipped = skipped
      return question
    }
    var options = options
    options.live.machines = Set(machines.joined()).sorted()
    let snapshot = Reading.read(options)
    guard snapshot.problems.isEmpty else { return [] }
    let first = questions.map { $0.report(of: snapshot) }
    let plans = first.compactMap(\.watch)
    guard var plan = plans.first else { return first }
    plan.hosts = Set(plans.flatMap(\.hosts)).sorted()
    plan.nodes = Set(plans.flatMap(\.nodes)).sorted()
    plan.probesLoadBalancer = plans.contains(where: \.probesLoadBalancer)
    plan.probedNode = plans.compactMap(\.probedNode).first
    options.live.watch = plan
    let watched = Reading.read(options)
    return zip(questions, first).map {
      $1.watch == nil ? $1 : $0.report(of: watched)
    }
  }

  /// The counts of one run.
  private struct Tally {
    var margins = 0
    var (clusters, situations, unsafe, yeses, excused, safe, approved) = (0, 0, 0, 0, 0, 0, 0)
  }

  /// Asks about every machine and some pairs, first with complete evidence and then with less.
  private func simulate(seed: UInt64, _ tally: inout Tally) throws {
    var random = SeededRandom(seed)
    let cluster = SimulatedCluster(&random)
    let names = cluster.machines.map(\.name)
    let pairs = [["m1", "m2"], ["m3", "w1"], ["w1", "w2"], ["m2", "w3"], ["w2", "w3"]]
    let questions = (names + cluster.balancers.map(\.name)).map { [$0] } + pairs
    tally.clusters += 1
    var less = Evidence(hasEndpointStatus: random.oneIn(2), hasHosts: random.oneIn(4))
    if less.hasHosts || random.oneIn(2) { less.fault = SimulatedKubectl.Fault(&random) }
    let status = try TestRepository([("status.txt", cluster.endpointStatus)])
    // No output shows that etcd is external, so complete evidence includes the operator's word.
    let complete = answers(
      to: questions, options(cluster, Evidence(), status: status),
      skipping: cluster.layout == .external ? [.memberLocation] : [])
    let partial = answers(to: questions, options(cluster, less, status: status))
    for (evidence, reports) in [(Evidence(), complete), (less, partial)] {
      if seed.isMultiple(of: 2) {
        expectMarginHolds(
          in: cluster, options(cluster, evidence, status: status), seed: seed, &tally)
      }
      for (machines, report) in zip(questions, reports) {
        let isSafe = cluster.survives(draining: Set(machines))
        tally.situations += 1
        if !isSafe { tally.unsafe += 1 }
        guard report.status == .yes else { continue }
        tally.yeses += 1
        if !evidence.hasHosts, cluster.layout != .k3s, machines[0].hasPrefix("m") {
          #expect(report.unchecked.contains { $0.text.contains("--ssh") }, "seed \(seed)")
        }
        guard !isSafe else { continue }
        tally.excused += 1
        #expect(
          isExcused(Set(machines), in: cluster, evidence) || admitsOmittedRule(report, evidence),
          "seed \(seed), false yes: \(report.message)\n\(evidence)\n\(cluster)")
      }
    }
    for (machines, report) in zip(questions, complete)
    where cluster.survives(draining: Set(machines)) {
      tally.safe += 1
      if report.status == .yes { tally.approved += 1 }
      // A cordoned node counts as lost, and `survives` ignores cordons that alone cause an outage.
      guard !cluster.nodes.contains(where: \.isCordoned), report.reason == .outage,
        let count = report.message.firstMatch(of: /(\d) of (\d) etcd members up/)
      else { continue }
      #expect(
        2 * (Int(count.1) ?? 0) > Int(count.2) ?? 0,
        "seed \(seed), false count: \(report.message)\n\(cluster)")
    }
    if cluster.hasFormerMember { try expectNoFormerMember(in: cluster, seed: seed, status: status) }
    // The lag of a member is the one fault that only etcdctl shows.
    let hidesLag = !less.hasEndpointStatus && cluster.members.contains(.lagging)
    // Only the hosts show kubeconfigs, certificates and keepalived's config.
    let hidesFiles =
      !less.hasHosts
      && (cluster.controllerTarget ?? cluster.workerTarget != nil
        || !cluster.expiredControllers.isEmpty || !cluster.vipNodes.isEmpty)
    for (full, report) in zip(complete, partial)
    where report.status == .yes && !hidesLag && !hidesFiles {
      #expect(
        full.status == .yes || admitsOmittedRule(report, less),
        "seed \(seed), \(less) turns \(full.message) into \(report.message)")
    }
  }

  /// If `status` or its gauge says that one more machine can be lost, the same snapshot lets each one go.
  private func expectMarginHolds(
    in cluster: SimulatedCluster, _ options: Options, seed: UInt64, _ tally: inout Tally
  ) {
    let reading = Reading.read(options)
    guard reading.problems.isEmpty,
      let assessment = TableReporter.report(of: reading).clusters.first
    else { return }
    let status = StatusReport([assessment], queries: [])
    let text = String(
      decoding: status.text(on: Terminal(width: 999, theme: .plain, isASCII: false)), as: UTF8.self)
    let hasGauge = String(decoding: status.metrics, as: UTF8.self).contains(
      /service="control-plane",class="machine"\} [1-9]/)
    let isClaimed = text.contains(/the cluster survives the loss of \d more/)
    guard hasGauge || isClaimed else { return }
    tally.margins += 1
    #expect(hasGauge, "seed \(seed): \(text)")
    for machine in assessment.elements(of: .machine) {
      var question = DrainQuestion(machines: [machine.name])
      question.query.isQuick = true
      let report = question.report(of: reading)
      let lacksRedundancy = [.outage, .cordons, .margin, .incompleteInput, .componentHealth]
        .contains(report.reason)
      #expect(!lacksRedundancy, "seed \(seed): \(text)\(machine.name): \(report.message)")
    }
  }

  private func expectNoFormerMember(
    in cluster: SimulatedCluster, seed: UInt64, status: TestRepository
  ) throws {
    let evidence = Evidence(hasEndpointStatus: false, hasHosts: seed.isMultiple(of: 2))
    for model in Reading.read(options(cluster, evidence, status: status)).clusters {
      #expect(
        model.conflicts.isEmpty && !model.etcd.members.contains { $0.name == "old" },
        "seed \(seed), a replaced member counts: \(model.conflicts.map(\.fact))")
    }
  }

  @Test func `every yes is true, and nearly every safe drain gets one`() throws {
    let isLong = ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] != nil
    let (clusters, wanted): (UInt64, Int) = isLong ? (2100, 50000) : (198, 5000)
    var tally = Tally()
    for seed in (0..<clusters).sliced {
      if Sample.hasEnough(tally.unsafe, tally.safe), tally.margins > 0 { break }
      try simulate(seed: seed, &tally)
    }
    if !Sample.isPartial { print("drain simulation: \(tally)") }
    Sample.expectCases(tally.margins, atLeast: 40)
    Sample.expectCases(tally.situations, atLeast: wanted)
    Sample.expectCases(tally.unsafe, atLeast: wanted / 5)
    #expect(Sample.isPartial || tally.approved * 100 >= tally.safe * 95, "\(tally)")
    Sample.expectCases(tally.safe, atLeast: wanted / 5)
  }

  @Test(arguments: (0..<16 as Range<UInt64>).sampled.sliced)
  func `a spec of the same design never turns a no into a yes`(seed: UInt64) throws {
    var random = SeededRandom(seed + 2_000_000)
    var cluster = SimulatedCluster(&random)
    while cluster.balancers.isEmpty || cluster.layout == .external
      || !cluster.survives(draining: [])
    {
      cluster = SimulatedCluster(&random)
    }
    if seed.isMultiple(of: 2) {
      cluster.balancers[cluster.balancers.count - 1].stopped = ["haproxy", "keepalived"]
    }
    let nodes = cluster.nodes.indices.map {
      "{name: \(cluster.nodes[$0].name), address: \(cluster.address(ofNode: $0))}"
    }
    let balancers = cluster.balancers.map { "{name: \($0.name), kind: haproxy, vip: 10.0.0.100}" }
    let spec = """
      apiVersion: haplan.dev/v1alpha1
      kind: Cluster
      spec:
        controlPlane: {endpoint: "10.0.0.100:6443", nodes: [\(nodes.joined(separator: ", "))]}
        etcd: stacked
        loadBalancers: [\(balancers.joined(separator: ", "))]
      """
    let status = try TestRepository([
      ("status.txt", cluster.endpointStatus), ("cluster.yaml", spec),
    ])
    var options = options(cluster, Evidence(), status: status)
    let questions = (["m1", "m2"] + cluster.balancers.map(\.name)).map { [$0] }
    let alone = answers(to: questions, options)
    options.paths.append("\(status.path)/cluster.yaml")
    options.merges = true
    let merged = answers(to: questions, options)
    #expect(merged.count == questions.count)
    #expect(
      Reading.read(options).clusters.map { $0.balancers.count(where: \.kind.isSelfHosted) } == [
        balancers.count
      ])
    for (machines, (before, after)) in zip(questions, zip(alone, merged)) where after.status == .yes
    {
      #expect(
        before.status != .no && isExcused(Set(machines), in: cluster, Evidence()),
        "\(before.message) \(after.message)")
    }
  }

  @Test func `a unit on the nodes is stacked although kubeadm calls it external`() throws {
    var random = SeededRandom(0)
    var cluster = SimulatedCluster(&random)
    while cluster.layout != .unit || cluster.routes().isEmpty {
      cluster = SimulatedCluster(&random)
    }
    let evidence = Evidence(hasEndpointStatus: false, hasHosts: false)
    let reading = Reading.read(options(cluster, evidence, status: try TestRepository([])))
    #expect(reading.clusters.first?.etcd.members.map(\.node) == cluster.nodes.indices.map { $0 })
  }

  /// The search above shares readings between questions. This asks as the command does.
  @Test(arguments: (0..<12 as Range<UInt64>).sampled.sliced)
  func `a question with its own watch gets no false yes`(seed: UInt64) throws {
    var random = SeededRandom(seed + 1_000_000)
    let cluster = SimulatedCluster(&random)
    let machine = random.pick(["m1", "w1"])
    let status = try TestRepository([("status.txt", cluster.endpointStatus)])
    let options = options(cluster, Evidence(), status: status)
    var inputs = RepeatedReading()
    let report = DrainQuestion(machines: [machine]).ask(options, &inputs, settleSeconds: 10).report
    #expect(report?.status != .yes || isExcused([machine], in: cluster, Evidence()), "\(cluster)")
    #expect(report?.status == answers(to: [[machine]], options).first?.status)
  }
}
