internal import ClusterModel
internal import FaultTolerance
package import OutputSupport
package import Reports
internal import Syntax
internal import SystemCalls

/// The scenario that `what-if` evaluates.
package struct WhatIfQuestion: Sendable {
  /// The combinations of additional failures to try in turn.
  package enum Sweep: Sendable {
    case singles, pairs
  }

  /// The `--fail` arguments, as `class=name`.
  package var failures: [String] = []
  /// The `--maintain` arguments, as `node=name` or a node name.
  package var maintained: [String] = []
  /// The `--partition` argument. `|` separates the sides, and commas separate the names.
  package var partition: String?
  /// The sweep that the user asked for.
  package var requestedSweep: Sweep?
  /// Whether the answer is for a reader, who gets a sweep as rows rather than scenario by scenario.
  package var groupsFailures = false

  /// A question without any scenario is about every single failure.
  private var sweep: Sweep? {
    requestedSweep ?? (failures.isEmpty && maintained.isEmpty && partition == nil ? .singles : nil)
  }

  package init() {}

  /// The most single failures per cluster, which is enough for 200 nodes with stacked etcd.
  package static let maxSingles = 1_000
  /// The most pairs per cluster, which is enough for 200 elements.
  package static let maxPairs = 20_000

  /// Returns the shell completions for `--fail`, from the inputs on a partial command line.
  package static func failures(in words: [String]) -> [String] {
    var options = Options()
    options.paths = words.dropFirst(2).filter { !$0.hasPrefix("-") && System.kind(of: $0) != nil }
    return Reading.read(options).clusters.map { Assessment($0.withFallibleManagedBalancers) }
      .flatMap { assessment in assessment.classes.flatMap(assessment.elements) }
      .map { "\($0.failureClass.name)=\($0.name)" }.uniqued
  }

  /// Returns the result of the scenario for each cluster.
  package func report(of reading: Reading) throws(Refusal) -> WhatIfReport {
    let described = reading.clusters.map { Assessment($0) }
    let supposed = described.map(\.assumingTypicalTopology)
    let assessments = simulated(zip(described, supposed).map { $1?.assessment ?? $0 })
    let names = ElementNames(assessments: assessments)
    let maintained = try names.elements(maintained, flag: "--maintain", of: .node)
    let (named, unnamed) = names.separatingUnnamed(in: failures)
    let failed = try names.elements(named, flag: "--fail")
    let instances = try instances(of: unnamed, in: assessments, besides: maintained + failed)
    let partition = try partition.map { text throws(Refusal) in
      try sides(of: text, names)
    }
    guard partition == nil || sweep == nil else {
      throw Refusal("--partition cannot be combined with --all-single or --all-pairs")
    }
    for assessment in assessments { try checkSize(of: assessment, without: maintained + failed) }

    lazy var checked = reading.evaluate(reading.clusters)
    let entries = assessments.enumerated().map { index, assessment in
      let asked =
        (maintained + failed).uniqued.filter { ElementNames.has(assessment, $0) }
        + instances[index].map(\.element)
      let unavailable = unavailableElements(of: assessment).filter { !asked.contains($0) }
      let all = asked + unavailable
      let answer: WhatIfReport.Answer =
        listsFailures(of: assessment)
        ? .failures(
          FailureSweep(
            FailureList(assessment, after: all), of: checked[index], withPairs: sweep == .pairs))
        : answer(for: assessment, all, partition)
      var entry = WhatIfReport.Entry(
        name: assessment.cluster.name, failed: all, maintained: maintained.filter(asked.contains),
        answer: answer, doubt: isOneScenario ? assessment.doubt(afterFailing: all) : nil,
        ground: supposed[index].map { "\($0.reason), so this is the result \($0.words)" },
        memberAliases: assessment.cluster.memberAliases)
      entry.unavailable = unavailable
      entry.worstCases = instances[index].filter { !$0.isKnown }.map(\.element)
      addDetails(to: &entry, from: assessment)
      if let partition { entry.timeline = Self.takeovers(after: partition, in: entry, assessment) }
      return entry
    }
    guard groupsFailures, partition == nil, !(maintained + failed).isEmpty || !unnamed.isEmpty
    else {
      return WhatIfReport(clusters: entries)
    }

    // A reader wants the clusters that have one of the named elements.
    let isAffected = zip(assessments, instances).map { assessment, own in
      !own.isEmpty || (maintained + failed).contains { ElementNames.has(assessment, $0) }
    }
    var report = WhatIfReport(clusters: zip(entries, isAffected).filter(\.1).map(\.0))
    report.unaffected = zip(entries, isAffected).filter { !$1 }.map(\.0.name)
    return report
  }

  private var isOneScenario: Bool { sweep == nil && partition == nil }

  /// Returns the clusters to simulate. A managed load balancer can fail only if `--fail` needs it to.
  private func simulated(_ assessments: [Assessment]) -> [Assessment] {
    let names = ElementNames(assessments: assessments)
    let (named, unnamed) = names.separatingUnnamed(in: failures)
    let needsManagedBalancer =
      (try? names.elements(named, flag: "--fail")) == nil
      || unnamed.contains { $0.failureClass == .loadBalancer }
    return needsManagedBalancer
      ? assessments.map { Assessment($0.cluster.withFallibleManagedBalancers) } : assessments
  }

  /// Returns, for each cluster, the instance that stands for each kind of component in `--fail`.
  private func instances(
    of unnamed: [UnnamedFailure], in assessments: [Assessment], besides others: [Element]
  )
    throws(Refusal) -> [[UnnamedFailure.Instance]]
  {
    let instances = assessments.map { assessment in
      UnnamedFailure.worstInstances(
        of: unnamed, in: assessment,
        besides: others.filter(assessment.has) + unavailableElements(of: assessment)
      )
    }
    for (index, failure) in unnamed.enumerated() where instances.allSatisfy({ $0[index] == nil }) {
      throw Refusal(
        "--fail \(failure.word): the input shows no \(Words.noun(of: failure.failureClass)) that is still up"
      )
    }
    return instances.map { $0.compactMap(\.self) }
  }

  /// Returns whether the answer is a list of failures. For maintenance, it shows which ones are still survived.
  private func listsFailures(of assessment: Assessment) -> Bool {
    guard groupsFailures, partition == nil else { return false }
    return sweep != nil || failures.isEmpty && assessment.allElements.count <= Self.maxSingles
  }

  /// Returns the elements that are already down, which count as failed. A sweep ignores them if the cluster
  /// is down, because no additional failure could then make a difference.
  private func unavailableElements(of assessment: Assessment) -> [Element] {
    if sweep != nil, case .down? = assessment.now?.margin { return [] }
    return (assessment.now?.gone ?? []).sorted { $0.label < $1.label }
  }

  private func addDetails(to entry: inout WhatIfReport.Entry, from assessment: Assessment) {
    let (cluster, failed) = (assessment.cluster, entry.failed)
    for element in failed {
      let host = element.failureClass == .etcdMember ? entry.memberAliases[element.name] : nil
      entry.titles[element] =
        host.flatMap { $0 == element.name ? nil : "the etcd member on \($0)" }
        ?? cluster.title(of: element).map {
          element.failureClass == .machine ? "the machine of \($0)" : $0
        }
    }
    (entry.assumed, entry.unknown) = assessment.caveats(
      besides: entry.ground == nil ? [] : cluster.conditions)
    entry.lostBalancers = assessment.lostBalancersClause(afterFailing: failed)
    guard isOneScenario else { return }

    entry.cutOff = ClientWords.cutOff(assessment, afterFailing: failed)
    entry.serversWithoutEtcd = assessment.apiServersWithoutEtcd(afterFailing: failed)
    entry.down = assessment.elementsDown(afterFailing: failed)
    // A drain is orderly, so it has no failover.
    if !failures.isEmpty { entry.timeline = assessment.timeline(afterFailing: failed) }
  }

  private func answer(
    for assessment: Assessment, _ failed: [Element], _ partition: [Side]?
  ) -> WhatIfReport.Answer {
    if let partition {
      let elements = partition.map(\.elements)
      let outcomes = assessment.sides(of: elements, afterFailing: failed)
      return .sides(
        zip(partition, outcomes).map { ($0.names, $1) },
        onSeveralSides: assessment.votersOnSeveralSides(of: elements, afterFailing: failed))
    }
    if let sweep { return .scenarios(scenarios(of: sweep, assessment, failed)) }
    return .services(
      assessment.certainOutcomes(afterFailing: failed),
      left: Self.left(assessment, failed))
  }

  /// Returns how many more nodes, load balancers and failure domains can be lost.
  private static func left(_ assessment: Assessment, _ failed: [Element]) -> [WhatIfReport.Left] {
    guard assessment.afterFailing(failed)[.controlPlane]?.reason == nil else { return [] }
    let levels = assessment.cluster.levels.map(FailureClass.domain)
    return ([.node, .loadBalancer] + levels).compactMap { failureClass in
      let elements = assessment.elements(of: failureClass)
      return assessment.left(of: .controlPlane, among: elements, afterFailing: failed)
        .map { (failureClass, $0) }
    }
  }

  // MARK: Partitions

  /// Returns the standbys' takeovers on the only side that schedules pods. For that side, the others have failed.
  private static func takeovers(
    after partition: [Side], in entry: WhatIfReport.Entry, _ assessment: Assessment
  ) -> [TimelineEvent] {
    guard case .sides(let sides, _) = entry.answer else { return [] }

    let isUp = sides.map {
      $0.services.contains { $0.service == .scheduling && $0.status == .works }
    }
    guard isUp.count(where: \.self) == 1 else { return [] }

    let cutOff = zip(partition, isUp).filter { !$1 }.flatMap(\.0.elements).filter {
      ElementNames.has(assessment, $0)
    }
    return assessment.timeline(afterFailing: entry.failed + cutOff).filter {
      $0.kind == .controllerManagerTakeover || $0.kind == .schedulerTakeover
    }
  }

  private struct Side {
    var names: [String] = []
    var elements: [Element] = []
  }

  private func sides(
    of text: String, _ known: ElementNames
  ) throws(Refusal) -> [Side] {
    var seen: Set<Element> = []
    var sides: [Side] = []
    for part in text.split(separator: "|", omittingEmptySubsequences: false) {
      var side = Side()
      for piece in part.split(separator: ",") {
        let name = piece.filter { $0 != " " }
        let element = try known.place(name)
        guard seen.insert(element).inserted else {
          throw Refusal("--partition lists `\(name)` twice")
        }
        side.names.append(name)
        side.elements.append(element)
      }
      guard !side.names.isEmpty else {
        throw Refusal("--partition needs at least one name on each side, such as 'a|b,c'")
      }
      sides.append(side)
    }
    guard sides.count > 1 else {
      throw Refusal("--partition needs at least two sides, such as 'a|b,c'")
    }
    return sides
  }

  // MARK: Sweeps

  /// Refuses a sweep that has too many scenarios, before any is evaluated.
  private func checkSize(of assessment: Assessment, without failed: [Element]) throws(Refusal) {
    guard let sweep else { return }
    let singles = assessment.allElements.count { !failed.contains($0) }
    let (count, noun, limit) =
      sweep == .singles
      ? (singles, "single failures", Self.maxSingles)
      : (singles * max(0, singles - 1) / 2, "pairs", Self.maxPairs)
    guard count > limit else { return }
    throw Refusal(
      "\(assessment.cluster.name): \(count) \(noun) exceed the limit of \(limit); "
        + "choose specific failures with --fail")
  }

  private func scenarios(
    of sweep: Sweep, _ assessment: Assessment, _ failed: [Element]
  ) -> [WhatIfReport.Scenario] {
    let things = assessment.allElements.filter { !failed.contains($0) }
    let now = Set(Self.down(assessment.outcomes(afterFailing: failed)))
    var singles: [Element: Set<Service>] = [:]
    var found: [WhatIfReport.Scenario] = []
    for thing in things {
      let outcomes = assessment.outcomes(afterFailing: failed + [thing])
      let down = Self.down(outcomes)
      singles[thing] = Set(down)
      if sweep == .singles {
        found.append(([thing], outcomes, down.filter { !now.contains($0) }))
      }
    }
    guard sweep == .pairs else { return found }
    for (index, first) in things.enumerated() {
      for second in things[(index + 1)...] {
        let outcomes = assessment.outcomes(afterFailing: failed + [first, second])
        let known = (singles[first] ?? []).union(singles[second] ?? [])
        let stopped = Self.down(outcomes).filter { !known.contains($0) }
        found.append(([first, second], outcomes, stopped))
      }
    }
    return found
  }

  private static func down(_ outcomes: [Outcome]) -> [Service] {
    outcomes.filter { $0.status == .down }.map(\.service)
  }
}
