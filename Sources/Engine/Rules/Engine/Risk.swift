internal import Syntax

/// The subject of a finding, and how far the fault goes. A suppression can name the subject, and `diff`
/// compares findings by both.
package struct Risk: Hashable, Sendable {
  /// The part of the subject that no rename changes, such as a failure-domain type, a requirement or a
  /// flag. It is empty if the rule has only one.
  package let type: String
  /// The failure domains or machines that are affected, if the input names them.
  package private(set) var names: [String]
  /// A measure that grows as the fault gets worse. Only those of one rule and type are comparable.
  package private(set) var extent: Int

  /// The risk of a `controllerTakeover` requirement that is not met.
  package static let slowTakeover = Risk("controllerTakeover")

  /// The extent of a fault that needs no failure at all. It exceeds any number of machines or failure domains.
  static let extentOfOutage = 1_000_000

  /// The risk for each of several failure domains or machines; empty if there is only one.
  package var parts: [Risk] { names.count > 1 ? names.map { Risk(type, names: [$0]) } : [] }

  /// Creates a risk whose extent is the number of `names`, unless it is given.
  package init(_ type: String = "", names: [String] = [], extent: Int? = nil) {
    self.type = type
    self.names = names
    self.extent = extent ?? max(1, names.count)
  }

  /// The subject as a suppression writes it, such as `site oslo`; empty if there is none.
  package var subject: String { ([type] + names).flatMap(Self.subjectWords).joined(separator: " ") }

  /// Returns whether the subject in a suppression includes this risk. A type without names includes
  /// every risk of that type.
  package func isIncluded(in written: String) -> Bool {
    let words = Self.subjectWords(in: written)
    let typeWords = Self.subjectWords(in: type)
    guard words.starts(with: typeWords) else { return false }
    let listed = words.dropFirst(typeWords.count)
    return listed.isEmpty
      || !names.isEmpty && names.flatMap(Self.subjectWords).allSatisfy(listed.contains)
  }

  /// Adds the same fault in another place.
  mutating func add(_ other: Risk) {
    names = (names + other.names).uniqued
    extent += other.extent
  }

  /// Splits a text at everything that would end a suppression's list or its comment.
  static func subjectWords(in text: String) -> [Substring] {
    text.split { $0.isWhitespace || $0 < " " || ",()[]#".contains($0) }
  }
}
