public import Syntax

/// The origin of a control-plane node count that does not come from a declarative format.
public struct CountSource: Sendable, Hashable {
  /// The construct that gives the count, such as "group masters"; `nil` for a whole file.
  public var subject: String?
  public var span: Span
  /// The reasons why the count may be wrong, such as "guessed from its name".
  public var caveats: [String]
  /// The path and line of `span`. It is set when the cluster is built.
  public var location = ""

  public init(_ subject: String?, at span: Span, caveats: [String]) {
    self.subject = subject
    self.span = span
    self.caveats = caveats
  }

  /// Creates the source of a count that was guessed from the name of a group or a variable.
  public static func name(_ subject: String, at span: Span) -> CountSource {
    CountSource(subject, at: span, caveats: ["guessed from its name"])
  }

  /// The source as one phrase: "group masters, hosts.ini:4 (guessed from its name)".
  public var text: String {
    [subject, location].compactMap(\.self).joined(separator: ", ")
      + " (\(caveats.joined(separator: ", ")))"
  }
}
