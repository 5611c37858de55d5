/// A finding that a comment, an annotation or a baseline entry hides.
package struct SuppressedFinding: Sendable {
  package var finding: Finding
  /// Whether a comment or an annotation hides it, rather than a baseline.
  package let isInSource: Bool
  /// The author's reason, which may be empty.
  package let reason: String
  /// Everything that the suppression says, by which `diff` tells whether it is new.
  package let wording: String
  /// The last day on which the suppression applies, if it has one.
  package var expiry: CalendarDay?

  package init(_ finding: Finding, isInSource: Bool, reason: String = "", wording: String = "") {
    self.finding = finding
    self.isInSource = isInSource
    self.reason = reason
    self.wording = wording
  }
}

extension SuppressedFinding {
  /// The terms on which the risk is accepted, such as `until 2027-01-31: REASON`.
  package var terms: String {
    let limit =
      expiry.map { "until \($0)" } ?? (isInSource ? "with no expiry date" : "in the baseline")
    return limit + (reason.isEmpty ? ", with no reason given" : ": \(reason)")
  }
}
