internal import ClusterModel
internal import FaultTolerance
package import Reporting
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

  /// A question without any scenario is about every single failure.
  private var sweep: Sweep? {
    requestedSweep ?? (failures.isEmpty && maintained.isEmpty && partition == nil ? .singles : nil)
  }

  package init() {}

  /// The maximum number of scenarios per cluster, which is enough for all pairs of 200 elements.
  package static let maxScenarios = 20_000

  /// Returns the shell completions for `--fail`, from the inputs on a partial command line.
  package static func failures(in words: [String]) -> [String] {
    var options = Options()
    options.paths = words.dropFirst(2).filter { !$0.hasPrefix("-") && System.kind(of: $0) != nil }
    return Reading.read(options).clusters.map { Assessment($0) }
      .flatMap { assessment in assessment.classes.flatMap(assessment.elements) }
      .map { "\($0.failureClass.name)=\($0.name)" }.uniqued
  }

  /// Returns the result of the scenario for each cluster.
  package func report(of reading: Reading) throws(Refusal) -> WhatIfReport {
    let described = reading.clusters.map { Assessment($0) }
    let supposed = described.map(\.assumingTypicalTopology)
    let assessments = zip(described, supposed).map { $1?.assessment ?? $0 }
    let names = ElementNames(assessments: assessments)
    let maintained = try names.elements(maintained, flag: "--maintain", of: .node)
    let failed = try names.elements(failures, flag: "--fail")
    let partition = try partition.map { text throws(Refusal) in
      try sides(of: text, names)
    }
    guard partition == nil || sweep == nil else {
      throw Refusal("--partition cannot be combined with --all-single or --all-pairs")
    }
    var entries: [WhatIfReport.Entry] = []
    for (assessment, supposed) in zip(assessments, supposed) {
      let asked = (maintained + failed.filter { !maintained.contains($0) }).filter {
        ElementNames.has(assessment, $0)
      }
      // Elements that are already down count as failed. A sweep ignores them if the cluster is
      // down, because no additional failure could then make a difference.
      let isDown = if case .down? = assessment.now?.margin { true } else { false }
      let present = sweep == nil || !isDown ? assessment.now : nil
      let gone = (present?.gone ?? []).subtracting(asked)
      let all = asked + gone.sorted { $0.label < $1.label }
      let answer = try answer(for: assessment, all, partition)
      let isOfServices = if case .services = answer { true } else { false }
      var entry = WhatIfReport.Entry(
        name: assessment.cluster.name, failed: all,
        maintained: maintained.filter { ElementNames.has(assessment, $0) },
        answer: answer, doubt: isOfServices ? assessment.doubt(afterFailing: all) : nil,
        ground: supposed.map { "\($0.reason), so this is the result \($0.words)" },
        gap: Self.gap(of: assessment),
        memberAliases: assessment.cluster.memberAliases)
      for element in assessment.elements(of: .loadBalancer) + assessment.elements(of: .machine) {
        entry.titles[element] = assessment.cluster.title(of: element).map {
          element.failureClass == .machine ? "the machine of \($0)" : $0
        }
      }
      (entry.assumed, entry.unknown) = assessment.caveats(
        besides: supposed == nil ? [] : assessment.cluster.conditions)
      if isOfServices {
        entry.cutOff = ClientWords.cutOff(assessment, afterFailing: all)
        entry.down = assessment.elementsDown(afterFailing: all)
        // A drain is orderly, so it has no failover.
        if !failed.isEmpty { entry.timeline = assessment.timeline(afterFailing: all) }
      }
      entry.lostBalancers = assessment.lostBalancersClause(afterFailing: all)
      entries.append(entry)
    }
    return WhatIfReport(clusters: entries)
  }

  /// Returns the reason why the control plane's status is unknown, with a hint, or `nil` if it is
  /// known.
  private static func gap(of assessment: Assessment) -> String? {
    guard
      let reason = assessment.status(of: .controlPlane).reason ?? assessment.unknownMachinesReason
    else {
      return nil
    }
    let isCounted =
      assessment.cluster.isControlPlaneComplete
      || assessment.cluster.stated.managedProvider != nil
    return reason + (isCounted ? "" : "; pass --control-planes N to set the number of nodes")
  }

  private func answer(
    for assessment: Assessment, _ failed: [Element], _ partition: [Side]?
  ) throws(Refusal) -> WhatIfReport.Answer {
    if let partition {
      let elements = partition.map(\.elements)
      let outcomes = assessment.sides(of: elements, afterFailing: failed)
      return .sides(
        zip(partition, outcomes).map { ($0.names, $1) },
        onSeveralSides: assessment.votersOnSeveralSides(of: elements, afterFailing: failed))
    }
    if let sweep { return .scenarios(try scenarios(of: sweep, assessment, failed)) }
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

  private func scenarios(
    of sweep: Sweep, _ assessment: Assessment, _ failed: [Element]
  ) throws(Refusal) -> [WhatIfReport.Scenario] {
    let things = assessment.allElements.filter { !failed.contains($0) }
    let count = sweep == .singles ? things.count : things.count * max(0, things.count - 1) / 2
    guard count <= Self.maxScenarios else {
      throw Refusal(
        "\(assessment.cluster.name): \(count) pairs exceed the limit of \(Self.maxScenarios); "
          + "choose specific failures with --fail")
    }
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
