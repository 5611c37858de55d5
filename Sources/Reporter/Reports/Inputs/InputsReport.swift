internal import OutputSupport
package import Syntax

/// The result of `haplan inputs`: each file's detected format, its facts, and the missing facts.
package struct InputsReport: Sendable {
  /// The result of reading a file.
  package enum Status: String, Sendable, CaseIterable {
    /// The file was read.
    case read
    /// The file was read as part of another file.
    case readWith = "read-with"
    /// The directory scan skipped the file.
    case skipped
    /// The file is unreadable or invalid, or was passed explicitly but is not cluster config.
    case problem
  }

  /// A detected format and the content that identifies it.
  package typealias Format = (name: String, reason: String)

  /// One fact, as the file states it.
  package struct Fact: Sendable, Hashable {
    package let name: String
    package let value: String
    package let span: Span

    /// Masks secrets in `value`. The name of a flag's fact ends in `--flag`.
    package init(name: String, value: String, span: Span) {
      self.name = name
      let flag = name.split(separator: " --").dropFirst().last ?? ""
      self.value = Redactor.value(value, ofFlag: String(flag))
      self.span = span
    }
  }

  /// A fact that is missing or could not be interpreted.
  package struct MissingFact: Sendable, Hashable {
    package let about: String
    package let fact: String
    package let message: String
    /// The step that would provide the fact, if there is one.
    package let hint: String?
    package let span: Span?

    package init(about: String, fact: String, message: String, hint: String?, span: Span?) {
      self.about = about
      self.fact = fact
      self.message = message
      self.hint = hint
      self.span = span
    }
  }

  /// The role that a file plays in the result.
  package enum Outcome: String, Sendable, CaseIterable {
    case member, shared, fragment, superseded, ignored
  }

  /// The outcome for a file, and the rule that decided it.
  package struct Disposition: Sendable {
    package let outcome: Outcome
    package let rule: String
    package let reason: String
    /// The path of the file that is used instead.
    package let supersededBy: String?

    package init(outcome: Outcome, rule: String, reason: String, supersededBy: String?) {
      self.outcome = outcome
      self.rule = rule
      self.reason = reason
      self.supersededBy = supersededBy
    }
  }

  /// One file.
  package struct Input: Sendable {
    package let path: String
    package let status: Status
    /// The reason the file was not read, or the file it was read with.
    package var reason: String?
    /// `nil` for a file that states no facts.
    package var disposition: Disposition?
    package var formats: [Format] = []
    package var machines: [String] = []
    package var clusters: [String] = []
    package var facts: [Fact] = []
    package var notUnderstood: [MissingFact] = []
    package var missing: [MissingFact] = []
    package var problems: [InputProblem] = []

    package init(path: String, status: Status) {
      self.path = path
      self.status = status
    }
  }

  /// A cluster found in the inputs, with the facts missing for its verdict.
  package typealias Cluster = (
    name: String, sources: [String], verdict: String, missing: [MissingFact]
  )

  /// The inputs, sorted by path.
  package let inputs: [Input]
  package let clusters: [Cluster]
  /// The number of scanned files that are not control-plane config.
  package let unrelatedFileCount: Int
  package let files: [SourceFile]

  package init(
    inputs: [Input], clusters: [Cluster], unrelatedFileCount: Int, files: [SourceFile]
  ) {
    self.inputs = inputs
    self.clusters = clusters
    self.unrelatedFileCount = unrelatedFileCount
    self.files = files
  }
}
