public import Syntax

/// A finding that suggests that the real cluster is weaker than its model, so that a requirement may
/// only seem to be met.
public struct FindingDoubt: Sendable {
  /// The worst that the finding can mean.
  public enum Effect: Sendable, Equatable {
    /// A component does not start.
    case outage
    /// Two machines, or two failure domains of one type, are really one.
    case sharedFailure(FailureClass)
  }

  public let effect: Effect
  /// The cause, as a clause.
  public let reason: String
  /// The imperative that settles the doubt.
  public let step: String
  public let span: Span

  public init(_ effect: Effect, reason: String, step: String, at span: Span) {
    self.effect = effect
    self.reason = reason
    self.step = step
    self.span = span
  }
}

extension Cluster {
  /// Returns the cluster with the doubts that its findings raise.
  public func with(doubts: [FindingDoubt]) -> Cluster {
    if doubts.isEmpty { return self }

    var stated = stated
    stated.doubts = doubts
    return with(stated: stated)
  }
}
