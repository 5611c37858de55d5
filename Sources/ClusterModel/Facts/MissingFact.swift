public import Syntax

/// A fact that the input does not provide, and the consequence. Reports list it under `unknown`.
public struct MissingFact: Sendable, Hashable {
  /// The fact that is missing if a node dump shows no control-plane node.
  public static let hiddenControlPlane = "control-plane"

  /// The fact that is missing if an outdated list names an etcd member that is on no machine.
  public static let formerMember = "member"

  /// The fact that is missing if an atypical etcd member has an address that could belong to any
  /// machine.
  public static let unknownMachine = "machine"

  /// The fact that is missing if a webhook's match or pods are unknown.
  public static let webhook = "webhook"

  /// The subject, as `class:name` or `cluster`.
  public let about: String
  /// A short name for the fact, such as `zone`, `count` or `etcd-servers`.
  public let fact: String
  public let message: String
  public let span: Span
  /// The file that would provide the fact, if the input names one.
  public let file: String?

  public init(about: String, fact: String, message: String, span: Span, file: String? = nil) {
    self.about = about
    self.fact = fact
    self.message = message
    self.span = span
    self.file = file
  }
}
