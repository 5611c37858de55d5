public import Syntax

/// Something that is not known, and what follows from that; shown under `unknown`.
public struct Gap: Sendable, Hashable {
  /// The fact that is missing where a dump of nodes shows no control plane.
  public static let hiddenControlPlane = "control-plane"

  /// What is missing where an old list names a member that is on no machine.
  public static let formerMember = "member"

  /// What is missing where a member that is not like the others is known by an address that may be
  /// any machine's.
  public static let openPlace = "machine"

  /// The fact that is missing if a webhook's match or pods are unknown.
  public static let webhook = "webhook"

  /// What it is about, `class:name` or `cluster`.
  public let about: String
  /// The fact that is missing, in one word or two: `zone`, `count`, `etcd-servers`.
  public let fact: String
  public let message: String
  public let span: Span
  /// The file that would say it, where a document names it.
  public let file: String?

  public init(about: String, fact: String, message: String, span: Span, file: String? = nil) {
    self.about = about
    self.fact = fact
    self.message = message
    self.span = span
    self.file = file
  }
}
