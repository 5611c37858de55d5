package import FaultTolerance
internal import Syntax

/// Changes that are all needed, in order. A terminal numbers them, and other formats get `text`.
package struct Checklist: Hashable, Sendable {
  /// One change.
  package struct Item: Hashable, Sendable {
    package let imperative: String
    /// The lines that make the change, if haplan knows the installer's keys.
    package let settings: [ConfigLines]
    /// Whether a fix makes the change, once the earlier ones are made.
    package let hasFix: Bool
  }

  /// The sentence that leads to the items.
  package let introduction: String
  package let items: [Item]
  /// An imperative that makes the items unnecessary.
  package let alternative: String

  /// The whole list on one line.
  package var text: String {
    let steps = items.enumerated().map { index, item in
      let settings = item.settings.map { ": \($0.instruction)" }.joined()
      return "(\(index + 1)) \(item.imperative)\(settings)"
    }
    return "\(introduction): \(steps.joined(separator: "; ")); or else \(alternative)"
  }
}
