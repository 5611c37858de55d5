internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Adds the unmet requirements to a headline.
extension Headline {
  /// An unmet requirement.
  struct Demand: Hashable, Sendable {
    /// The words that follow "the requirement to".
    let predicate: String
    /// The words that follow "the loss of" in the predicate, so that several demands can share a verb.
    var loss: String?
    /// Whether the headline ends with the failure domains that break the requirement.
    var isInHeadline = false
    /// Whether the headline's subject is not the cluster, as in "etcd and the API servers survive".
    var needsSubject = false
  }

  /// The unmet requirements, worded for `title`. There are none for a cluster that is down, whose
  /// headline reports only the outage.
  var demands: [Demand] {
    let unmet = assessment.requirements.filter { $0.status == .notMet }
    guard !unmet.isEmpty, outage == nil else { return [] }

    // A headline that ends with "but not of zone a" only needs "(required)" for the requirement "1
    // zone". After "zone a or rack r1", that mark would mislead unless "1 rack" is required too.
    let requiredTypes = unmet.compactMap(\.onlyFailure).filter { $0.count == 1 }.map(\.failureClass)
    let closingTypes = closingDomains.map(\.failureClass)
    let markedTypes = closingTypes.allSatisfy(requiredTypes.contains) ? closingTypes : []

    return unmet.map { outcome in
      let result = RequirementResult(outcome, of: assessment)
      var demand = Demand(
        predicate: result.demand, loss: result.loss, needsSubject: !includesClientAccess)
      guard let failure = outcome.onlyFailure else { return demand }

      // The headline already ends with the noun, as in "the loss of any 1 machine".
      if failure.failureClass == .machine, isSurvival, survivedDomains.isEmpty {
        return Demand(predicate: "survive \(failure.count)", needsSubject: demand.needsSubject)
      }
      demand.isInHeadline = failure.count == 1 && markedTypes.contains(failure.failureClass)
      return demand
    }.uniqued
  }

  var title: String { Self.title(headline, demands: demands, isSurvival: isSurvival) }

  /// Appends the unmet requirements to a headline: `…, but does not meet the requirement to …`.
  /// A requirement whose failure the headline already names only adds `(required)`.
  static func title(_ headline: String, demands: [Demand], isSurvival: Bool) -> String {
    let marked = headline + (demands.contains(where: \.isInHeadline) ? " (required)" : "")
    let others = demands.filter { !$0.isInHeadline }
    if others.isEmpty { return marked }

    // All losses share one predicate, at the position of the first.
    var predicates = others.filter { $0.loss == nil }.map(\.predicate)
    if let position = others.firstIndex(where: { $0.loss != nil }) {
      let losses = Words.listed(others.compactMap(\.loss), "or")
      predicates.insert("survive the loss of \(losses)", at: position)
    }
    let subject = others.contains(where: \.needsSubject) ? " the cluster" : ""
    let link = isSurvival ? ", but\(subject)" : "; the cluster"
    let noun = Words.noun("requirement", for: predicates.count)
    return "\(marked)\(link) does not meet the \(noun) to \(Words.listed(predicates))"
  }
}

extension RequirementOutcome {
  /// The failures that the whole control plane must survive, if they are all of one type.
  fileprivate var onlyFailure: Requirements.Failures? {
    guard case .survive(let entry, _) = kind, entry.service == .controlPlane,
      entry.failures.count == 1
    else { return nil }
    return entry.failures[0]
  }
}
