internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The parts of a headline that name the faults of a control plane that is up.
struct FaultClauses {
  private let cluster: Cluster
  private let points: SinglePoints

  /// The most names in a list. A longer list ends with a count.
  private static let maxNames = 4

  init(_ assessment: Assessment) {
    cluster = assessment.cluster
    points = SinglePoints(assessment)
  }

  /// Returns a clause such as `lb1 is a single point of failure, and so is zone a`.
  func singlePoints(isConditional: Bool) -> String {
    let names = points.machines.map(name)
    // For nodes without names, the subject is singular: "each of the 3 control-plane nodes".
    let unnamed = cluster.unnamedSubject(for: points.machines.map(\.name))
    let isPlural = unnamed == nil && names.count > 1
    let verb =
      switch (isConditional, isPlural) {
      case (false, false): "is"
      case (false, true): "are each"
      case (true, false): "would be"
      case (true, true): "would each be"
      }
    let subject = unnamed ?? Words.few(names, limit: Self.maxNames)
    let clause = "\(subject) \(verb) a single point of failure"

    let domains = points.independentDomains.map { phrase(forOneOf: [$0]) }
    if domains.isEmpty { return clause }

    let presentTense = domains.count > 1 ? "are" : "is"
    let auxiliary = isConditional ? "would" : presentTense
    return "\(clause), and so \(auxiliary) \(Words.few(domains, limit: Self.maxNames))"
  }

  /// Returns the whole claim for a control plane of which only some single points of failure are known.
  func certainSinglePoints(isConditional: Bool) -> String {
    guard points.machines.isEmpty else {
      return (isConditional ? "" : "not highly available: ")
        + singlePoints(isConditional: isConditional)
    }

    let domains = points.independentDomains.grouped(by: \.failureClass).map(phrase)
    return
      "losing \(Words.listed(domains, "or")) \(isConditional ? "would take" : "takes") the control plane down"
  }

  /// Returns the words that follow a claim of survival, such as `, but not of zone a or rack r1`.
  /// `crash` is the phrase for a process crash that is not survived either.
  func exceptions(crash: String?) -> String {
    let types = points.independentDomains.grouped(by: \.failureClass)
    if types.isEmpty { return crash.map { ", but not \($0)" } ?? "" }

    let phrases = types.map(phrase)
    // Keep nested lists apart: "zone a or b, or of rack r1".
    let hasInnerList = types.contains { $0.count > 1 }
    let domains = hasInnerList ? phrases.joined(separator: ", or of ") : Words.listed(phrases, "or")
    return ", but not of \(domains)" + (crash.map { ", and not \($0)" } ?? "")
  }

  /// The clause on components whose replicas are active at once, or an empty string.
  var disabledElection: String {
    let nouns = cluster.componentsWithoutElection.compactMap(\.failureClass).map {
      "the " + Words.noun(of: $0)
    }
    return nouns.isEmpty ? "" : "; leader election is disabled for \(Words.listed(nouns))"
  }

  private func name(of element: Element) -> String { cluster.title(of: element) ?? element.name }

  /// Returns a phrase for failure domains of one type, such as `zone a or b`.
  private func phrase(forOneOf domains: [Element]) -> String {
    var names = domains.map(name)
    if names.count > Self.maxNames {
      let shown = names.prefix(Self.maxNames - 1)
      names = shown + ["\(names.count - shown.count) others"]
    }
    return Words.named(Words.noun(of: domains[0].failureClass), names)
  }
}
