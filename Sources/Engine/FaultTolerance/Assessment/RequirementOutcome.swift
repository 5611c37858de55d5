package import ClusterModel
package import Syntax

/// One stated requirement, and whether the cluster meets it. Every command reports this value.
package struct RequirementOutcome: Sendable {
  /// Whether the cluster meets the requirement.
  package enum Status: String, CaseIterable, Sendable {
    case met
    case notMet = "not-met"
    /// The input is not enough to show that the requirement is met, or that it is not.
    case notProven = "not-proven"
  }

  /// The requirement, with the result that decides its status.
  package enum Kind: Sendable {
    case survive(Requirements.Survive, Assessment.Survival)
    /// The failures to survive while a node is drained.
    case maintenance([Requirements.Failures], Assessment.Survival)
    /// The fraction of time for which API writes may be down, and the expected one if it is known.
    case availability(limit: Double, expected: Double?)
    /// The limit in nanoseconds, and the worst case in seconds of each component that has one.
    case takeover(limit: Int64, latest: [Component: Double])
    case certificateOrBackup(CertificateOrBackupResult)
    /// A key that states a requirement in a form that haplan cannot read.
    case unread(key: String)
  }

  /// The part of the path from clients to etcd for which a requirement is met, if that is not all of it.
  package enum Scope: Sendable, CaseIterable {
    /// A spec or description mentions neither an endpoint nor a load balancer.
    case withoutClientAccess
    /// Every node has a proxy of its own, and other clients have no redundant address.
    case insideCluster
    /// A database replaces etcd, and haplan does not know its fault tolerance.
    case withoutDatastore

    /// The words that follow "met".
    package var qualifier: String {
      switch self {
      case .withoutClientAccess: "for etcd and the API servers only"
      case .insideCluster: "for clients inside the cluster only"
      case .withoutDatastore: "apart from the datastore"
      }
    }
  }

  package let kind: Kind
  package let status: Status
  /// The location that states the requirement.
  package let span: Span
  /// The reason for `notProven`, unless that is a missing fact which `kind` shows.
  package var doubt: Doubt?
  /// The limit of `met`; `nil` if there is none.
  package var scope: Scope?

  /// Whether the result depends on the number and placement of machines.
  package var concernsTopology: Bool {
    switch kind {
    case .survive, .maintenance, .availability: true
    case .takeover, .certificateOrBackup, .unread: false
    }
  }

  /// The smallest set of failures that breaks the requirement; empty if there is none.
  package var witness: [Element] {
    switch kind {
    case .survive(_, .fails(let witness)), .maintenance(_, .fails(let witness)): witness
    default: []
    }
  }

  /// Whether a requirement to survive failures is broken without any.
  package var isAlreadyDown: Bool {
    switch kind {
    case .survive(_, let survival), .maintenance(_, let survival): survival == .fails(witness: [])
    default: false
    }
  }

  /// The components that take longer to fail over than this requirement allows.
  package var slowComponents: [Component] {
    guard case .takeover(let limit, let latest) = kind else { return [] }
    let limitSeconds = Double(limit) / 1e9
    return Component.electing.filter { (latest[$0] ?? 0) > limitSeconds }
  }
}

extension Assessment {
  /// Computes the value that `requirements` caches, in the order of the spec.
  func findRequirements() -> [RequirementOutcome] {
    // A requirement that could not be parsed is listed as not proven, so that a typo cannot pass.
    evaluateRequirements()
      + cluster.stated.unreadRequirements.map {
        .init(kind: .unread(key: $0.value), status: .notProven, span: $0.span)
      }
  }

  /// Returns whether a requirement to survive these failures would be met.
  package func meets(_ failures: [Requirements.Failures]) -> Bool {
    let entry = Requirements.Survive(
      failures: failures, service: .controlPlane, span: cluster.anchor)
    return outcome(ofSurviving: entry).status == .met
  }

  /// Returns the outcome of each requirement that could be read.
  private func evaluateRequirements() -> [RequirementOutcome] {
    guard let stated = cluster.stated.requirements else { return [] }

    var outcomes = stated.survive.map(outcome(ofSurviving:))
    if let entry = stated.duringMaintenance {
      outcomes.append(
        outcome(ofSurviving: entry.value.withDrainedNode, service: .controlPlane, at: entry.span) {
          .maintenance(entry.value, $0)
        })
    }
    if let limit = stated.unavailability { outcomes.append(outcome(ofUnavailability: limit)) }
    if let limit = stated.controllerTakeover { outcomes.append(outcome(ofTakeover: limit)) }
    outcomes += cluster.certificateAndBackupResults.map {
      .init(kind: .certificateOrBackup($0), status: .init(isMet: $0.isMet), span: $0.limit.span)
    }

    // A cluster from notes or examples may not exist, so it cannot fail a requirement from another file.
    guard let doubt = doubts.first(reaching: .unmetPolicy) else { return outcomes }
    return outcomes.map { outcome in
      let failsPolicy = outcome.status == .notMet && !cluster.files.contains(outcome.span.file)
      return failsPolicy ? outcome.unproven(because: doubt) : outcome
    }
  }

  private func outcome(ofSurviving entry: Requirements.Survive) -> RequirementOutcome {
    outcome(ofSurviving: entry.failures, service: entry.service, at: entry.span) {
      .survive(entry, $0)
    }
  }

  /// Evaluates a requirement to survive some failures. `kind` wraps the result for the outcome.
  private func outcome(
    ofSurviving failures: [Requirements.Failures], service: Service, at span: Span,
    kind: (Survival) -> RequirementOutcome.Kind
  ) -> RequirementOutcome {
    var survival = survivesInAnyPlacement(failures, service: service)
    if survival.status == .notMet,
      let doubt = guessBehindFailure(where: {
        $0.survivesInAnyPlacement(failures, service: service).status == .notMet
      })
    {
      return RequirementOutcome(kind: kind(survival), status: .notMet, span: span)
        .unproven(because: doubt)
    }

    // If the list of load balancers may be incomplete, `survives` assumes that clients get through.
    // The assumption is unproven if every known load balancer could be in the lost failure domain.
    if survival == .survives, needsClientAccess(service),
      let reason = unplacedFoundBalancersReason(for: failures)
    {
      survival = .unknown(reason)
    }

    let outcome = RequirementOutcome(kind: kind(survival), status: survival.status, span: span)
    return limitingToEvidence(outcome, of: service, failures: failures)
  }

  /// Returns the result of `survives`, or a failure if that is unknown but holds wherever the machines are.
  private func survivesInAnyPlacement(_ failures: [Requirements.Failures], service: Service)
    -> Survival
  {
    let survival = survives(failures, service: service)
    guard case .unknown = survival,
      let witness = outageInAnyPlacement(within: failures, service: service)
    else { return survival }
    return .fails(witness: witness)
  }

  private func outcome(ofUnavailability limit: Located<Double>) -> RequirementOutcome {
    let outcome = modeledOutcome(ofUnavailability: limit)
    if outcome.status == .notMet,
      let doubt = guessBehindFailure(where: {
        $0.modeledOutcome(ofUnavailability: limit).status == .notMet
      })
    {
      return outcome.unproven(because: doubt)
    }
    return limitingToEvidence(outcome, of: .apiWrite, failures: nil)
  }

  /// Returns the outcome that the model gives, whatever guesses it rests on.
  private func modeledOutcome(ofUnavailability limit: Located<Double>) -> RequirementOutcome {
    let status = status(of: .apiWrite)
    let expected = status == .works ? unavailability(of: .apiWrite) : nil
    let isMet: Bool? = status == .down ? false : expected.map { $0 <= limit.value }

    return RequirementOutcome(
      kind: .availability(limit: limit.value, expected: expected),
      status: .init(isMet: isMet), span: limit.span)
  }

  private func outcome(ofTakeover limit: Located<Int64>) -> RequirementOutcome {
    let limitSeconds = Double(limit.value) / 1e9
    let model = failover
    var latest: [Component: Double] = [:]
    for component in Component.electing {
      guard let seconds = takeover(of: component, after: model.waits(of: component)).latestSeconds
      else { continue }

      // If etcd's timings are unknown, the rest can still exceed the limit.
      if !model.hasUnknownWait || seconds > limitSeconds { latest[component] = seconds }
    }

    // Timings that client-go rejects give no time, but no repair of them beats the shortest possible one.
    let refused = Component.electing.filter {
      replicaTimings(of: $0)?.contains(where: \.isRefused) == true
    }
    if !refused.isEmpty, case .impossible(let shortest) = model.leaseChoice(within: limit.value),
      shortest.guesses.isEmpty
    {
      for component in refused { latest[component] = Double(shortest.limit) / 1e9 }
    }

    // One slow component breaks the requirement, but meeting it needs the times of all components.
    let status: RequirementOutcome.Status =
      if latest.values.contains(where: { $0 > limitSeconds }) {
        .notMet
      } else if latest.count == Component.electing.count {
        .met
      } else {
        .notProven
      }
    let outcome = RequirementOutcome(
      kind: .takeover(limit: limit.value, latest: latest), status: status, span: limit.span)

    // A patch is as likely to shorten the default timings as to lengthen them.
    let reasonsForSlowness = outcome.slowComponents.map(assumedDefaultTimings)
    if case .timingsNotPatched(let directory)?? = reasonsForSlowness.first,
      !reasonsForSlowness.contains(nil),
      let doubt = doubts.first(where: {
        $0.kind == .assumption(.timingsNotPatched(directory: directory))
      })
    {
      return outcome.unproven(because: doubt)
    }
    guard outcome.status == .met else {
      // A misspelled key leaves its timing unknown, and only its correction helps.
      let key = doubts.first {
        if case .unreadKey = $0.kind { $0.reach.contains(.takeover) } else { false }
      }
      return outcome.status == .notProven ? key.map(outcome.unproven) ?? outcome : outcome
    }

    // The times prove nothing if some are assumed, or if a component may not start at all.
    let doubt = doubts.first(reaching: .takeover) ?? doubt(aboutSlowerTakeoverThan: limit.value)
    return doubt.map(outcome.unproven) ?? outcome
  }
}

extension RequirementOutcome {
  /// Returns the outcome as `notProven`, with any survival result replaced by the doubt's reason.
  func unproven(because doubt: Doubt) -> RequirementOutcome {
    let kind: Kind =
      switch kind {
      case .survive(let entry, _): .survive(entry, .unknown(doubt.reason))
      case .maintenance(let failures, _): .maintenance(failures, .unknown(doubt.reason))
      case .availability, .takeover, .certificateOrBackup, .unread: kind
      }
    return RequirementOutcome(kind: kind, status: .notProven, span: span, doubt: doubt)
  }
}

extension RequirementOutcome.Status {
  fileprivate init(isMet: Bool?) {
    switch isMet {
    case true?: self = .met
    case false?: self = .notMet
    case nil: self = .notProven
    }
  }
}

extension Assessment.Survival {
  fileprivate var status: RequirementOutcome.Status {
    switch self {
    case .survives: .met
    case .fails: .notMet
    case .unknown: .notProven
    }
  }
}
