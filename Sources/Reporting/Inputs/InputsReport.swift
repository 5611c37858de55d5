package import Syntax

/// What was recognised as what, the facts taken from it, and the facts that are missing.
package struct InputsReport: Sendable {
  /// What became of a file.
  package enum Status: String, Sendable, CaseIterable {
    /// Its facts were taken.
    case read
    /// It was read with another file, whose facts it completes.
    case readWith = "read-with"
    /// It was left out of a walk.
    case skipped
    /// It cannot be read, is broken, or is no cluster description though it was named.
    case problem
  }

  /// What a file was taken for, and why: what in it says so.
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

  /// Something that is not known, or was not understood.
  package struct Gap: Sendable, Hashable {
    package let about: String
    package let fact: String
    package let message: String
    /// What to give so that it is known; `nil` where nothing better can be said.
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
    /// Why it was not read, or what it was read with.
    package var reason: String?
    /// `nil` for a file that states no facts.
    package var disposition: Disposition?
    package var formats: [Format] = []
    package var machines: [String] = []
    package var clusters: [String] = []
    package var facts: [Fact] = []
    package var notUnderstood: [Gap] = []
    package var missing: [Gap] = []
    package var problems: [InputProblem] = []

    package init(path: String, status: Status) {
      self.path = path
      self.status = status
    }
  }

  /// One cluster that the files make, and what is missing for a verdict.
  package typealias Cluster = (name: String, sources: [String], verdict: String, missing: [Gap])

  /// By path.
  package let inputs: [Input]
  package let clusters: [Cluster]
  /// How many files of the folders walked are somebody else's.
  package let foreignCount: Int
  package let files: [SourceFile]

  package init(
    inputs: [Input], clusters: [Cluster], foreignCount: Int, files: [SourceFile]
  ) {
    self.inputs = inputs
    self.clusters = clusters
    self.foreignCount = foreignCount
    self.files = files
  }
}
