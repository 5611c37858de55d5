internal import ClusterModel
package import Syntax

/// A team's decision to live with the findings of a rule, whether or not it has any at present.
package struct AcceptedRisk {
  /// An unexpired suppression, with what it says about its cluster.
  package struct Comment {
    package let risk: AcceptedRisk
    /// The text after `cluster=`, if there is any.
    package let cluster: String?
    /// The text that the suppression covers; `nil` for the whole file.
    package let place: Span?
  }

  private let rule: any Rule.Type
  /// The only risk that is accepted, such as `site oslo`; `nil` for all of the rule's.
  private let subject: String?

  package init(_ rule: any Rule.Type, subject: String? = nil) {
    self.rule = rule
    self.subject = subject?.isEmpty == false ? subject : nil
  }

  /// Returns the risks that the unexpired suppressions of a file accept.
  package static func comments(in file: SourceFile, today: CalendarDay) -> [Comment] {
    let suppressions = SuppressionScan.suppressions(in: file).filter { !$0.isExpired { today } }
    if suppressions.isEmpty { return [] }

    let lines = LineMap(file.bytes)
    return suppressions.flatMap { suppression in
      let place = place(of: suppression, in: file, lines: lines)
      return suppression.names.compactMap { name -> Comment? in
        guard let rule = Catalog.rule(named: name.rule) else { return nil }
        let parts = name.subject.map(SuppressionSubject.parts)
        return Comment(
          risk: AcceptedRisk(rule, subject: parts?.risk), cluster: parts?.cluster, place: place)
      }
    }
  }

  private static func place(of suppression: Suppression, in file: SourceFile, lines: LineMap)
    -> Span?
  {
    switch suppression.scope {
    case .lines(let covered):
      let range = lines.range(ofLine: min(covered.upperBound, lines.lineCount))
      return Span(file.id, range.lowerBound, range.upperBound)
    case .object(let span): return span
    case .file: return nil
    }
  }

  /// Returns whether a change to the machines goes against the decision: it removes the risk, or adds the
  /// failure domain or the load balancer that the team does without.
  package func isOverruled(from before: ClusterView, to after: ClusterView) -> Bool {
    let (old, new) = (before.cluster, after.cluster)
    if declinesBalancers, new.balancers.count > old.balancers.count { return true }

    let known = Set(old.allDomains.map { [$0.level] + $0.names })
    let added = new.allDomains.filter { !known.contains([$0.level] + $0.names) }
    if added.contains(where: { declinesDomains(ofType: $0.level) }) { return true }

    let accepted = before.violations(of: rule).map(\.risk).filter(covers)
    return accepted.contains { risk in
      !after.violations(of: rule).contains { $0.risk.type == risk.type }
    }
  }

  private var declinesBalancers: Bool {
    rule.about.tradeoff == .singleInstance && rule.about.category == .loadBalancer
  }

  private func declinesDomains(ofType level: String) -> Bool {
    guard rule.about.tradeoff == .fewDomains || rule == RequirementUnmet.self else { return false }
    guard let subject else { return true }
    // A requirement may have the plural, as in `2 zones`.
    return Risk.subjectWords(in: subject).contains { $0 == level || $0 == Words.plural(level) }
  }

  /// Returns whether the subject includes a risk, or a part of one that has grown since.
  private func covers(_ risk: Risk) -> Bool {
    guard let subject else { return true }
    return ([risk] + risk.parts).contains { $0.isIncluded(in: subject) }
  }
}
