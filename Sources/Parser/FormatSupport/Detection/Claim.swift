package import Syntax

/// A reader's reason to take a document for its own.
package struct Claim {
  /// How much evidence a claim has.
  package enum Strength: Comparable {
    /// The document resembles the format, as other products' config does too.
    case weak
    /// The document fits the format, which is enough if the user has pointed to it.
    case plausible
    /// The document has positive evidence of Kubernetes.
    case strong
    /// Nothing else looks like the document.
    case certain
  }

  package let strength: Strength
  /// The keys or values behind the claim, as a clause for `inputs`.
  package let evidence: String
  /// The imperative that would strengthen the claim, if the document suggests one.
  package let step: String?

  package init(_ strength: Strength, _ evidence: String, step: String? = nil) {
    self.step = step
    self.strength = strength
    self.evidence = evidence
  }
}

/// The decision about one document that may describe a cluster.
package struct DocumentOutcome: Sendable {
  /// Whether the document is checked.
  package enum Kind: Sendable, Equatable {
    case used, unrelated
    /// `step` is the imperative that would have the document checked.
    case notChecked(step: String)
  }

  package let kind: Kind
  package let evidence: String
  let span: Span

  package init(kind: Kind, evidence: String, span: Span) {
    self.kind = kind
    self.evidence = evidence
    self.span = span
  }
}
