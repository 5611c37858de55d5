internal import ClusterModel
internal import FaultTolerance
package import OutputSupport

/// The JSON report of `what-if`.
package enum WhatIfJSON {
  /// The encoder and schema (`schema what-if-report`).
  package static var form: JSONForm<WhatIfReport> {
    .report("The output of haplan what-if -o json.") {
      $0.key("clusters", .list(of: cluster), "The clusters.") { $0.clusters }
    }
  }

  private static var cluster: JSONForm<WhatIfReport.Entry> {
    .object("A cluster after the failures, with one of services, sides or scenarios.") {
      $0.key("name", .text, "The cluster name.") { $0.name }
      $0.key("failed", .elements, "The failed elements, as class:name.") { $0.failed }
      $0.optional("maintained", .elements, "The failed nodes that are in maintenance.") {
        $0.maintained.isEmpty ? nil : $0.maintained
      }
      $0.optional("assumed", .text, "An assumption that the result depends on.") {
        $0.ground
      }
      $0.optional("assumptions", .texts, "The other assumptions that the result depends on.") {
        $0.assumed.map(\.text).isEmpty ? nil : $0.assumed.map(\.text)
      }
      $0.optional("unknown", .texts, "The missing facts that could change the result.") {
        $0.unknown.map(\.text).isEmpty ? nil : $0.unknown.map(\.text)
      }
      $0.optional("services", .list(of: outcome), "The status of each service.") {
        if case .services(let outcomes, _) = $0.answer { outcomes } else { nil }
      }
      $0.optional("doubt", .text, "Other elements that may have failed too, and the effect.") {
        $0.doubt?.sentence
      }
      $0.optional("cutOff", .texts, "The clients with their own address that lose the API.") {
        $0.cutOff.isEmpty ? nil : $0.cutOff
      }
      $0.optional("down", .elements, "Every element that is down, as class:name.") { $0.down }
      $0.optional("timeline", .list(of: event), "The events that follow the failure, in order.") {
        $0.timeline.isEmpty ? nil : $0.timeline
      }
      $0.optional(
        "clientErrors", range("The time for which requests can fail if every event happens.")
      ) {
        $0.timeline.clientErrors
      }
      $0.optional("leftToLose", .map(of: .count, keys: "class")) {
        guard case .services(_, let left) = $0.answer else { return nil }
        return left.map { ($0.failureClass.name, $0.count) }
      }
      $0.optional("sides", .list(of: side), "The sides of a partition.") {
        if case .sides(let sides, _) = $0.answer { sides } else { nil }
      }
      $0.optional("votersOnSeveralSides", .texts, "Voting members that are on more than one side.")
      {
        if case .sides(_, let voters) = $0.answer { voters } else { nil }
      }
      $0.optional(
        "leaderContested", .boolean,
        "Whether several sides could form a quorum. Each is then shown as if it had the etcd leader."
      ) {
        if case .sides = $0.answer { $0.answer.isLeaderContested } else { nil }
      }
      $0.optional("scenarios", .list(of: scenario), "The result of each set of failures.") {
        if case .scenarios(let scenarios) = $0.answer { scenarios } else { nil }
      }
    }
  }

  private static func range(_ summary: String) -> JSONForm<FailoverTime> {
    .object(summary) {
      $0.key("atLeastSeconds", .number, "The shortest time; null if unknown.") {
        $0.earliestSeconds
      }
      $0.key("atMostSeconds", .number, "The longest time; null if unknown or unbounded.") {
        $0.latestSeconds
      }
      $0.optional("unbounded", .boolean, "True if it lasts until the failure is repaired.") {
        $0.isUnbounded ? true : nil
      }
    }
  }

  private static var event: JSONForm<TimelineEvent> {
    .object("An event after the failure.") {
      $0.key("event", .word, "The kind of event.") { $0.kind }
      $0.key("after", range("The time from the failure to the event.")) { $0.time }
      $0.key("setting", .text, "The setting behind the time, or the reason why it is unknown.") {
        $0.setting
      }
      $0.key("default", .boolean, "Whether the setting is a default.") { $0.isDefault }
    }
  }

  private static var outcome: JSONForm<Outcome> {
    .object("A service.") {
      $0.key("name", .word, "The service name.") { $0.service }
      $0.key("status", .status, "Whether the service is up.") { $0.status.name }
      $0.key("why", .text, "The reason for the status.") { $0.why }
      $0.optional("recovery", .text, "The manual step that ends a stuck outage.") { $0.recovery }
    }
  }

  private static var side: JSONForm<WhatIfReport.Side> {
    .object("A side of a partition.") {
      $0.key("names", .texts, "The failure domains and nodes on this side.") { $0.names }
      $0.key("services", .list(of: outcome), "The status of each service on this side.") {
        $0.services
      }
    }
  }

  private static var scenario: JSONForm<WhatIfReport.Scenario> {
    .object("Failures in addition to those of the cluster entry.") {
      $0.key("failed", .elements, "The failed elements, as class:name.") { $0.failed }
      $0.key(
        "stopped", .texts, "The services that go down only when all of these elements fail."
      ) { $0.stopped.map(\.rawValue) }
      $0.key("services", .list(of: outcome), "The status of each service.") { $0.services }
    }
  }
}
