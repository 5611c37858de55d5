internal import ClusterModel
internal import FaultTolerance
package import OutputSupport
internal import Syntax

/// The JSON report of `table`. Figures are exact, and `null` if unknown.
package enum TableJSON {
  /// Returns the encoder and schema (`schema table-report`). `files` resolves source locations.
  package static func form(_ files: FileTexts) -> JSONForm<TableReport> {
    .report("The output of haplan table -o json.") {
      $0.key("layout", .count, "The layout version, used by table --check --exact.") { _ in
        TableLayout.current.number
      }
      $0.key("clusters", .list(of: cluster(files)), "The clusters.") { $0.clusters }
    }
  }

  private static func cluster(_ files: FileTexts) -> JSONForm<Assessment> {
    .object("A cluster and the failures it survives.") {
      $0.key("name", .text, "The cluster's name.") { $0.cluster.name }
      $0.key("verdict", .text, "The headline.") { $0.verdict }
      $0.key("summary", Summary.form) { (assessment: Assessment) -> Summary in
        var summary = assessment.summary
        summary.assumed += assessment.reviewAssumptions
        return summary
      }
      $0.key("requirements", .requirementResults, "The stated requirements.") {
        RequirementResult.all(of: $0)
      }
      $0.key("conditions", .conditions) { $0.cluster.conditions }
      $0.key("etcd", .etcd) { EtcdFacts($0.cluster) }
      $0.key("services", services, "The services.") { $0 }
      $0.optional("now", .present) { $0.now }
      $0.key("timings", timings) { $0 }
      $0.key(
        "unknown",
        .list(
          of: .object("A fact that is missing from the input.") {
            $0.key("about", .text, "The cluster or component that the fact belongs to.") {
              $0.about
            }
            $0.key("fact", .text, "The missing fact.") { $0.fact }
            $0.key("message", .text, "The consequence, or the assumption made instead.") {
              $0.message
            }
            $0.key("location", .location(in: files)) { $0.span }
          }), "The facts that are missing from the input."
      ) { $0.unknowns }
      $0.key("parts", .parts) { ClusterParts($0.cluster) }
    }
  }

  /// The encoder for the results of all services.
  static var services: JSONForm<Assessment> {
    JSONForm<[Answer]>.list(of: service).of { assessment in
      Service.allCases.map { Answer(service: $0, assessment: assessment) }
    }
  }

  /// The results for one service.
  private struct Answer {
    let service: Service
    let assessment: Assessment

    var status: ServiceStatus { assessment.status(of: service) }
  }

  private static var service: JSONForm<Answer> {
    .object("A service.") {
      $0.key("name", .word, "The service's name.") { $0.service }
      $0.key("status", .status, "The status when nothing has failed.") { $0.status.name }
      $0.optional("reason", .text, "The reason the result is unknown.") { $0.status.reason }
      $0.key("tolerance", .list(of: tolerance), "One row per component type.") {
        $0.assessment.tolerance(of: $0.service)
      }
      $0.key(
        "together", .list(of: simultaneousFailures),
        "Simultaneous failures of several component types."
      ) {
        answer in
        answer.assessment.cluster.combinedFailures.map {
          ($0, answer.assessment.survives($0, service: answer.service))
        }
      }
      $0.key(
        "singlePointsOfFailure", .elements,
        "The single points of failure. If the status is unknown, there may be others."
      ) {
        $0.assessment.singlePointsOfFailure(of: $0.service).known
      }
      $0.key("availability", availability, "Null if the spec has no assumptions.") { answer in
        guard answer.status == .works,
          let unavailability = answer.assessment.unavailability(of: answer.service)
        else { return nil }
        return (unavailability, answer.assessment.availability(of: answer.service))
      }
    }
  }

  private static var tolerance: JSONForm<ToleranceRow> {
    .object("Failures of one component type.") {
      $0.key("class", .text, "The component or failure-domain type.") { $0.failureClass.name }
      $0.key("total", .count, "The number of components of this type.") { $0.total }
      $0.key("guaranteed", .count, "The number of failures tolerated in the worst case.") {
        $0.figures?.guaranteed
      }
      $0.key("bestCase", .count, "The number of failures tolerated in the best case.") {
        $0.figures?.bestCase
      }
      $0.key("weakestCut", .elements, "A smallest set of failures that causes an outage.") {
        $0.figures?.weakestCut
      }
      $0.key("cuts", .decimals, "The number of minimal cut sets (a string above 2^53).") {
        $0.figures?.cuts
      }
      $0.optional(
        "upperBound", .boolean, "True if machines with no known domain could lower the figures."
      ) {
        $0.isUpperBound ? true : nil
      }
      $0.optional("reason", .text, "The reason this row is unknown.") { $0.reason }
    }
  }

  private typealias Combination = (failures: [Requirements.Failures], survival: Assessment.Survival)

  private static var simultaneousFailures: JSONForm<Combination> {
    .object("A combination of failures.") {
      $0.key("failures", .map(of: .count, keys: "class"), "The number of failures of each type.") {
        $0.failures.map { ($0.className, $0.count) }
      }
      $0.key("survives", .boolean, "Whether the service survives every such combination.") {
        switch $0.survival {
        case .survives: true
        case .fails: false
        case .unknown: nil
        }
      }
      $0.key("witness", .elements, "A combination that causes an outage.") {
        if case .fails(let witness) = $0.survival { witness } else { nil }
      }
      $0.optional("reason", .text, "The reason the result is unknown.") {
        if case .unknown(let reason) = $0.survival { reason } else { nil }
      }
    }
  }

  private static var timings: JSONForm<Assessment> {
    .object("Recovery times in seconds, or null if unknown.") { keys in
      for timing in Timing.allCases {
        keys.key(timing.rawValue, takeover) { $0.timing(timing) }
      }
    }
  }

  private static var takeover: JSONForm<FailoverTime> {
    .object("The time from a failure to recovery.") {
      $0.key("earliestSeconds", .number, "The best case.") { $0.earliestSeconds }
      $0.key("meanSeconds", .number, "The mean.") { $0.meanSeconds }
      $0.key("latestSeconds", .number, "The worst case.") { $0.latestSeconds }
      $0.key("marginSeconds", .number, "The minimum gap between two leaders.") { $0.marginSeconds }
    }
  }

  // MARK: Availability

  /// The availability figures. `details` is `nil` if it exceeds the computation budget.
  private static var availability: JSONForm<(unavailability: Double, details: Availability?)> {
    .object("Availability under the spec's assumptions.") {
      $0.key("unavailability", .fraction, "The fraction of time the service is down.") {
        $0.unavailability
      }
      $0.key("downtimeMinutesPerYear", .number, "Downtime per year of 525,960 minutes.") {
        $0.unavailability * Requirements.minutesPerYear
      }
      $0.key("minimalCutSets", cutSets, "Null if the cluster is too large to compute them.") {
        $0.details
      }
      $0.key("importance", .list(of: importance), "Sorted by critical importance, highest first.") {
        $0.details?.importance
      }
      $0.key("frequencyPerHour", .number, "Outages per hour; null without repair times.") {
        $0.details?.frequencyPerHour
      }
      $0.key("meanHoursBetweenFailures", .number, "The mean time between outages.") {
        $0.details?.meanHoursBetweenFailures
      }
      $0.key("meanHoursDown", .number, "The mean duration of an outage.") {
        $0.details?.meanHoursDown
      }
    }
  }

  private static var cutSets: JSONForm<Availability> {
    .object("Minimal cut sets.") {
      $0.key("total", .decimals, "The number of minimal cut sets.") { $0.cutSets }
      $0.key("byOrder", .map(of: .decimals, keys: "size")) {
        $0.cutSetsByOrder.sorted { $0.key < $1.key }.map { (String($0.key), $0.value) }
      }
      $0.key("smallest", .list(of: .texts), "Up to 20 of the smallest sets.") { $0.smallestCutSets }
    }
  }

  private static var importance: JSONForm<Availability.Importance> {
    .object("The importance measures of one failure event.") {
      $0.key("event", .text, "The event.") { $0.event }
      $0.key("birnbaum", .number, "Birnbaum (marginal) importance.") { $0.birnbaum as Double? }
      $0.key("critical", .number, "Critical importance.") { $0.critical }
      $0.key("diagnostic", .number, "Diagnostic importance.") { $0.diagnostic }
      $0.key("riskAchievement", .number, "Risk achievement worth.") { $0.riskAchievement }
      $0.key("riskReduction", .number, "Risk reduction worth.") { $0.riskReduction }
    }
  }
}

extension JSONForm<String> {
  /// A service status.
  static var status: Self { .choice(["works", "down", "unknown"]) }
}

extension JSONForm<[Element]> {
  /// A list of elements, each as `class:name`.
  static var elements: Self {
    Self(shape: JSONForm<[String]>.texts.shape) { .texts($0.map(\.label)) }
  }
}
