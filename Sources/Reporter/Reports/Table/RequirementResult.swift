internal import ClusterModel
package import FaultTolerance
internal import OutputSupport
internal import Syntax

extension RequirementOutcome.Status {
  /// The status in a sentence or a table.
  package var word: String { rawValue.replacing("-", with: " ") }
}

/// The wording of a `RequirementOutcome`.
package struct RequirementResult {
  /// Whether a requirement is met.
  package typealias Status = RequirementOutcome.Status

  /// Identifies the requirement regardless of wording, such as `control-plane/zone=1+node=1`.
  package let id: String
  package let text: String
  package let status: Status
  /// The failure that breaks the requirement, the missing fact, or the computed value.
  package private(set) var detail: String?

  /// The requirement as a predicate that follows "the requirement to".
  let demand: String
  /// The failures in that predicate, such as `any 1 zone`, if it is only about surviving them.
  private(set) var loss: String?
  /// The failures that break the requirement; empty if there are none.
  let witness: [Element]
  let scope: RequirementOutcome.Scope?

  /// The status with its scope, such as `met for etcd and the API servers only`.
  package var result: String { status.word + (scope.map { " \($0.qualifier)" } ?? "") }

  /// The detail, followed by the scope.
  fileprivate var qualifiedDetail: String? {
    guard let scope else { return detail }
    return (detail.map { "\($0), " } ?? "") + scope.qualifier
  }

  /// The requirement and the reason for its status, on one line.
  var line: String { text + (detail.map { " (\($0))" } ?? "") }

  /// Returns the wording of a cluster's requirements, in the order of the spec.
  package static func all(of assessment: Assessment) -> [RequirementResult] {
    assessment.requirements.map { RequirementResult($0, of: assessment) }
  }

  /// Returns the reason for the status, with the cause of an outage.
  func reason(in failures: FailureList) -> String? {
    if witness.isEmpty { return detail }
    return failures.explanation(ofLosing: witness) ?? detail
  }

  static func grid(of results: [RequirementResult], failures: FailureList) -> ReviewGrid {
    let rows = results.map { result in
      ReviewGrid.Row(cells: [
        .init(result.text.sentenceCased),
        .init(result.result, detail: result.reason(in: failures), result.tone),
      ])
    }
    return ReviewGrid(kind: .requirements, headings: ["Requirement", "Result"], rows: rows)
  }

  var tone: ReviewGrid.Tone {
    switch status {
    case .met: .good
    case .notMet: .alarm
    case .notProven: .doubtful
    }
  }

  init(_ outcome: RequirementOutcome, of assessment: Assessment) {
    let cluster = assessment.cluster
    status = outcome.status
    scope = outcome.scope
    witness = outcome.status == .notMet ? outcome.witness : []

    switch outcome.kind {
    case .survive(let entry, let survival):
      let failures = Self.words(for: entry.failures)
      let serviceSuffix = entry.service == .controlPlane ? "" : " (\(entry.service.spoken))"
      id = "\(entry.service.rawValue)/\(Self.id(of: entry.failures))"
      text = "survive \(failures)\(serviceSuffix)"
      demand = "survive the loss of any \(failures)\(serviceSuffix)"
      detail = Self.detail(survival, in: cluster)
      loss = entry.service == .controlPlane ? "any \(failures)" : nil
    case .maintenance(let failures, let survival):
      id = "maintenance/\(Self.id(of: failures))"
      text = "survive \(Self.words(for: failures)) while a node is drained"
      demand = text
      detail = Self.detail(survival, in: cluster)
    case .availability(let limit, let expected):
      let percentage = Self.percent(1 - limit)
      id = "unavailability/\(limit)"
      text = "\(percentage) availability of API writes (down at most \(Self.downtime(limit)))"
      demand = "be \(percentage) available"
      if let expected {
        detail = "down \(Self.downtime(expected))"
      } else if status == .notMet {
        detail = Self.detail(.fails(witness: []), in: cluster)
      } else {
        detail =
          assessment.status(of: .apiWrite).reason ?? "no failure rate under assumptions applies"
      }
    case .takeover(let limit, let latest):
      let duration = GoDuration.format(limit)
      id = "takeover/\(duration)"
      text = "controller and scheduler failover within \(duration)"
      demand = "fail over within \(duration)"
      if status != .notProven {
        detail = "up to \(assessment.takeoverDigits(latest.values.max() ?? 0)) s"
      } else if Component.electing.contains(where: assessment.lacksOnlyEtcdTimings) {
        detail = "etcd's timings are unknown"
      } else {
        detail = "no standby with known leader election settings"
      }
    case .certificateOrBackup(let result):
      let limit = result.limit.value
      let isDataLoss = result.key == "dataLoss"
      id = "\(result.key)/\(limit)"
      text = isDataLoss ? "data loss of at most \(limit)" : "certificates valid for \(limit)"
      demand = isDataLoss ? "lose at most \(limit) of data" : "have \(text)"
      detail = result.detail
    case .unread(let key):
      id = "unread/\(key)"
      text = key
      demand = "meet \(key)"
      detail = "not understood"
    }
    if let doubt = outcome.doubt { detail = doubt.reason }
  }

  private static func id(of failures: [Requirements.Failures]) -> String {
    failures.map { "\($0.writtenName)=\($0.count)" }.joined(separator: "+")
  }

  /// Returns a phrase for simultaneous failures, such as `1 zone plus 1 machine`.
  private static func words(for failures: [Requirements.Failures]) -> String {
    failures.map { failure in
      let noun =
        failure.sparesEtcdHosts ? "control-plane node" : Words.noun(of: failure.failureClass)
      return Words.counted(failure.count, noun)
    }.joined(separator: " plus ")
  }

  private static func detail(_ survival: Assessment.Survival, in cluster: Cluster) -> String? {
    switch survival {
    case .survives: return nil
    case .unknown(let reason): return reason
    case .fails(let witness):
      return witness.isEmpty
        ? "down even with no failure" : "down after losing \(cluster.loss(of: witness))"
    }
  }

  /// Formats a fraction with up to five decimals: 0.9995 gives `99.95%`.
  static func percent(_ share: Double) -> String {
    "\(Int((share * 1e7).rounded()).decimals(per: 100_000))%"
  }

  /// Returns the downtime for a fraction of the time, as every report writes it.
  static func downtime(_ share: Double) -> String {
    "\(YearlyDowntime(unavailability: share).precise) a year"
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
        $0.optional("detail", .text, "The reason for the status, or the limit of `met`.") {
          $0.qualifiedDetail
        }
      })
  }
}
