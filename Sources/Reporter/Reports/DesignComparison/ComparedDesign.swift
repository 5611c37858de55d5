internal import ClusterModel
package import FaultTolerance
package import Rules
internal import Syntax

/// One design of a comparison, with the values that its own table is made from.
package struct ComparedDesign {
  let name: String
  /// The design as its input describes it.
  let described: Assessment
  /// The design that the figures are for, which is a typical topology if the input is incomplete.
  let assessment: Assessment
  let failures: FailureList
  let summary: Summary
  /// The results of its own requirements, and of those that only other designs state.
  let requirements: [RequirementResult]
  /// The errors and warnings, worst first, without those that repeat a requirement's result.
  let findings: [Finding]
  /// The cost, if the design was planned.
  let cost: String?

  /// `variants` are the same design under the requirements of the other designs.
  package init(
    _ name: String, _ described: Assessment, variants: [Assessment] = [], findings: [Finding] = [],
    cost: String? = nil
  ) {
    self.name = name
    self.described = described
    self.cost = cost
    assessment = described.typicalTopology?.assessment ?? described
    failures = FailureList(assessment)
    summary = described.summaryWithoutFix
    requirements = ([described] + variants).flatMap(RequirementResult.all).uniqued(by: \.id)
    self.findings = findings.filter { $0.rule != Catalog.unmetRequirement.name && $0.isReviewed }
      .sorted { $0.severity > $1.severity }
  }

  var isDown: Bool { assessment.status(of: .controlPlane) == .down }

  /// The longest takeover of the controller manager or the scheduler.
  struct Failover: Hashable {
    /// The seconds after the loss of a process or a machine.
    let seconds: Double
    /// The longer time after the loss of a failure domain, with that domain's type.
    var domainSeconds: Double?
    var level = ""

    var worstSeconds: Double { domainSeconds ?? seconds }
  }

  /// The failover times, rounded as every command shows them; `nil` if there is no standby, or a time is unknown.
  var failover: Failover? {
    let working = failures.assessment
    let times = Component.electing.compactMap { working.takeover(of: $0).latestSeconds }
    guard times.count == Component.electing.count,
      let worst = times.max().map(working.roundedTakeover)
    else { return nil }

    func longestTakeover(after type: FailureClass) -> Double? {
      let events = working.timelines(afterEach: working.elements(of: type).map { [$0] }).joined()
      return events.filter { [.controllerManagerTakeover, .schedulerTakeover].contains($0.kind) }
        .compactMap(\.time.latestSeconds).max().map(working.roundedTakeover)
    }
    let levels = working.cluster.levelsWidestFirst
    guard !levels.isEmpty, let afterMachine = longestTakeover(after: .machine),
      afterMachine < worst,
      let level = levels.first(where: { longestTakeover(after: .domain($0)) == worst })
    else { return Failover(seconds: worst) }
    return Failover(seconds: afterMachine, domainSeconds: worst, level: level)
  }

  /// Returns a takeover time with its unit.
  func text(ofSeconds seconds: Double) -> String {
    "\(failures.assessment.takeoverDigits(seconds)) s"
  }
}
