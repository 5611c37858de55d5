package import ClusterModel
package import Syntax

/// The outcome for one file, and the rule that decided it.
package struct Disposition: Sendable, Hashable {
  /// The role that a file plays in the result.
  package enum Outcome: String, Sendable {
    /// The file belongs to a cluster, or defines several clusters itself.
    case member
    /// The file was linked to several clusters.
    case shared
    /// The file is linted, but is too incomplete for a verdict.
    case fragment
    /// Another file is used instead.
    case superseded
    /// The file belongs to no cluster.
    case ignored
  }

  package let outcome: Outcome
  package let rule: AssemblyRule
  /// The path of the file that is used instead.
  package let supersededBy: String?

  package init(_ outcome: Outcome, _ rule: AssemblyRule, supersededBy: String? = nil) {
    self.outcome = outcome
    self.rule = rule
    self.supersededBy = supersededBy
  }
}

/// Documents of one file that a rule kept out of the clusters.
package struct Exclusion: Sendable {
  package let file: FileID
  package let path: String
  package var documents: [Document]
  package let disposition: Disposition
  /// Whether the documents still give the number of nodes, because their replacement lists none.
  package internal(set) var keepsCount = false
  /// The file that this one is named after, if only its name suggests a copy: `hosts.ini` for `hosts-ha.ini`.
  var original: String?

  /// The path of the file that is used instead, if there is one.
  package var displacingPath: String? { disposition.supersededBy ?? original }

  /// Whether the file may decide what is deployed, unlike a sample, a backup or documentation.
  package var isRealConfig: Bool {
    (disposition.rule.setsAsideRealConfig || original != nil)
      && !documents.contains { $0.part.provenance.limit.isIllustration }
  }

  /// Excludes `documents`, which are superseded if `replacement` is given and ignored otherwise.
  package init(
    file: FileID, path: String, documents: [Document], rule: AssemblyRule,
    replacement: String? = nil
  ) {
    self.file = file
    self.path = path
    self.documents = documents
    disposition = Disposition(
      replacement == nil ? .ignored : .superseded, rule, supersededBy: replacement)
  }

  init(_ document: Document, _ rule: AssemblyRule, replacement: String? = nil) {
    self.init(
      file: document.file, path: document.path, documents: [document], rule: rule,
      replacement: replacement)
  }

  /// Returns exclusions for the files that have documents in `before` and none in `after`.
  static func ofFiles(
    in before: [Document], missingFrom after: [Document], _ rule: AssemblyRule,
    replacement: (Document) -> String?
  ) -> [Exclusion] {
    guard before.count != after.count else { return [] }
    let kept = Set(after.map(\.file))
    return before.filter { !kept.contains($0.file) }.map {
      Exclusion($0, rule, replacement: replacement($0))
    }
  }
}

extension Authority {
  /// Whether facts with this limit only illustrate a cluster.
  package var isIllustration: Bool { self == .sample || self == .documentation }
}
