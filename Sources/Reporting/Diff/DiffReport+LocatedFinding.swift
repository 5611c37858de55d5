package import Rules

extension DiffReport {
  /// A finding with its location as `path:line:column`.
  package struct LocatedFinding: Sendable {
    package let finding: Finding
    package let place: String
    /// Whether the base had the finding, with a lower severity or a smaller extent.
    package var isWorsened = false
    /// The comment or baseline entry from before the change that hides the finding from `check`.
    package var oldSuppression: SuppressedFinding?

    package init(_ finding: Finding, place: String) {
      self.finding = finding
      self.place = place
    }

    /// The name of the finding's rule.
    package var rule: String { finding.rule }
    /// The finding's severity.
    package var severity: Severity { finding.severity }
    /// The finding's message.
    package var message: String { finding.message }

    /// The words that follow the message.
    var remark: String {
      oldSuppression.map {
        " (hidden by an earlier \($0.isInSource ? "suppression" : "baseline entry"))"
      }
        ?? ""
    }
  }
}
