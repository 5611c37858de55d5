package import ClusterModel
internal import OutputSupport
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
    /// The change of profile, if the finding would be milder or absent without it.
    package var stricterProfile: (old: Profile, new: Profile)?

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
      let hidden = oldSuppression.map {
        " (hidden by an earlier \($0.isInSource ? "suppression" : "baseline entry"))"
      }
      let profile = stricterProfile.map {
        " (reported because the profile changes from \($0.old.rawValue) to \($0.new.rawValue))"
      }
      return (hidden ?? "") + (profile ?? "")
    }

    /// The fix of a finding that fails the run, or else its help. Either is labeled as help, because only
    /// `check` verifies that a fix can be applied.
    var remedy: LabeledLine? {
      guard severity >= .warning else { return nil }

      let finding = finding.withOneRemedy
      return (finding.fixes.first?.title ?? finding.help).map {
        LabeledLine(label: "help", text: $0)
      }
    }
  }
}
