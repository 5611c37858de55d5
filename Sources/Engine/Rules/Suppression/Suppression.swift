package import Syntax

/// A comment or annotation in an input file that suppresses findings.
package struct Suppression: Sendable {
  /// The pseudo rule name that accepts regressions in `diff`, in the change that adds the comment.
  package static let regression = "regression"

  /// A rule as written in the suppression: `rule` or `rule(subject)`.
  package struct Name: Sendable {
    package let rule: String
    /// The risk or cluster that limits the suppression; `nil` if it covers every finding of the rule.
    var subject: String?
    package let span: Span

    /// The text after `cluster=`, if there is any.
    package var cluster: String? { subject.flatMap { SuppressionSubject.parts(of: $0).cluster } }

    /// Returns the name as it is written, with this or another rule.
    func text(rule other: String? = nil) -> String {
      (other ?? rule) + (subject.map { "(\($0))" } ?? "")
    }
  }

  /// The part of the file in which a finding must start to be suppressed.
  enum Scope: Sendable {
    /// A range of 1-based line numbers.
    case lines(ClosedRange<Int>)
    /// The source range of a Kubernetes object.
    case object(Span)
    case file

    /// The order in which scopes are matched, narrowest first.
    var rank: Int {
      switch self {
      case .lines: 0
      case .object: 1
      case .file: 2
      }
    }
  }

  /// The expiry of a suppression.
  enum Limit: Sendable {
    case never
    /// The last day on which the suppression applies.
    case until(CalendarDay)
    /// The text after `until=`, if it is not a valid date.
    case unreadable(String)
  }

  /// The comment from `#` on, or the annotation's key and value.
  package let span: Span
  /// The suppressed rules. A suppression that names none has no effect.
  package let names: [Name]
  let scope: Scope
  let limit: Limit
  package let reason: String
  /// Whether the suppression is a comment rather than an annotation.
  let isComment: Bool

  /// Whether the suppression applies to its whole file.
  package var coversFile: Bool { if case .file = scope { true } else { false } }

  /// Returns everything that the suppression says about one of its names, by which `diff` tells
  /// whether a change has added or reworded it.
  package func wording(of name: Name) -> String { "\(name.text()) \(limit) \(reason)" }
}
