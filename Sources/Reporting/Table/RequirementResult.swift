internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// One of a cluster's stated requirements, and whether the cluster meets it.
struct RequirementResult {
  enum Status: String, CaseIterable {
    case met
    case notMet = "not-met"
    /// The input is not enough to show that the requirement is met, or that it is not.
    case notProven = "not-proven"

    var word: String { rawValue.replacing("-", with: " ") }
  }

  /// Identifies the requirement regardless of wording, such as `control-plane/zone=1+node=1`.
  let id: String
  let text: String
  let status: Status
  /// The failure that breaks the requirement, the missing fact, or the computed value.
  let detail: String?

  /// Evaluates the requirements of a cluster in the order of the spec.
  static func all(of assessment: Assessment) -> [RequirementResult] {
    guard let requirements = assessment.cluster.stated.requirements else { return [] }
    var results = requirements.survive.map { entry in
      let scope = entry.service == .controlPlane ? "" : " (\(entry.service.spoken))"
      return survivalResult(
        id: "\(entry.service.rawValue)/\(id(of: entry.failures))",
        "survive \(words(for: entry.failures))\(scope)",
        assessment.survives(entry.failures, service: entry.service))
    }
    if let failures = requirements.duringMaintenance?.value {
      results.append(
        survivalResult(
          id: "maintenance/\(id(of: failures))",
          "survive \(words(for: failures)) while a node is drained",
          assessment.duringMaintenance(failures, service: .controlPlane)))
    }
    if let limit = requirements.unavailability?.value {
      results.append(availability(limit, assessment))
    }
    if let limit = requirements.controllerTakeover?.value {
      results.append(takeover(limit, assessment))
    }
    return results
      + assessment.cluster.upkeepRequirements.map { result in
        let subject = result.key == "dataLoss" ? "data loss of at most" : "certificates valid for"
        return Self(
          id: "\(result.key)/\(result.limit.value)", text: "\(subject) \(result.limit.value)",
          status: result.isMet.map { $0 ? .met : .notMet } ?? .notProven, detail: result.detail)
      }
  }

  private static func id(of failures: [Requirements.Failures]) -> String {
    failures.map { "\($0.className)=\($0.count)" }.joined(separator: "+")
  }

  private static func words(for failures: [Requirements.Failures]) -> String {
    failures.map { Wording.counted($0.count, Wording.noun(of: $0.failureClass)) }
      .joined(separator: " plus ")
  }

  private static func survivalResult(
    id: String, _ text: String, _ survivalResult: Assessment.Survival
  ) -> RequirementResult {
    switch survivalResult {
    case .survives: return Self(id: id, text: text, status: .met, detail: nil)
    case .unknown(let reason): return Self(id: id, text: text, status: .notProven, detail: reason)
    case .fails(let witness):
      let losses = witness.map(Wording.nameWithType).joined(separator: " plus ")
      let detail = witness.isEmpty ? "down even with no failure" : "down after losing \(losses)"
      return Self(id: id, text: text, status: .notMet, detail: detail)
    }
  }

  private static func availability(_ limit: Double, _ assessment: Assessment) -> RequirementResult {
    func minutes(_ share: Double) -> String {
      let hundredths = Int((share * Requirements.minutesPerYear * 100).rounded())
      return "\(hundredths.decimals(per: 100)) minutes a year"
    }
    func result(_ status: Status, _ detail: String) -> RequirementResult {
      Self(
        id: "unavailability/\(limit)", text: "API write downtime of at most \(minutes(limit))",
        status: status, detail: detail)
    }
    let status = assessment.status(of: .apiWrite)
    if status == .down { return result(.notMet, "down even with no failure") }
    guard status == .works, let actual = assessment.unavailability(of: .apiWrite) else {
      return result(.notProven, status.reason ?? "no failure rate under assumptions applies")
    }
    return result(actual > limit ? .notMet : .met, "expected: \(minutes(actual))")
  }

  private static func takeover(_ limit: Int64, _ assessment: Assessment) -> RequirementResult {
    func result(_ status: Status, _ detail: String) -> RequirementResult {
      let duration = GoDuration.format(limit)
      return Self(
        id: "takeover/\(duration)", text: "controller and scheduler failover within \(duration)",
        status: status, detail: detail)
    }
    let times = [Component.controllerManager, .scheduler].map {
      assessment.takeover(of: $0).latestSeconds
    }
    let slowest = times.compactMap(\.self).max() ?? 0
    let detail = "worst case: \(Int((slowest * 10).rounded()).decimals(per: 10)) s"
    if slowest > Double(limit) / 1e9 { return result(.notMet, detail) }
    return times.contains(nil)
      ? result(.notProven, "no standby with known leader election settings") : result(.met, detail)
  }
}

extension JSONForm<[RequirementResult]> {
  /// The stated requirements with their results.
  static var requirementResults: Self {
    .list(
      of: .object("A stated requirement.") {
        $0.key("id", .text, "An identifier that does not depend on wording.") { $0.id }
        $0.key("requirement", .text, "The requirement in words.") { $0.text }
        $0.key("status", .word, "Whether the cluster meets the requirement.") { $0.status }
        $0.optional("detail", .text, "The reason for the status.") { $0.detail }
      })
  }
}
