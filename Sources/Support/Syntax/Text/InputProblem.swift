/// An error that prevents a file from being read as its author intended. It never stops other files
/// from being read.
public struct InputProblem: Hashable, Sendable {
  public let message: String
  /// The location, or `nil` if the whole file is unreadable.
  public let span: Span?
  /// Related locations, such as the first of two duplicate keys.
  public let related: [Note]
  /// The range that was not read as intended. Other findings in it are suppressed, and no edit to
  /// the file is considered safe.
  public var misread: Span?
  /// The key, if the problem is that a mapping has it twice. Some programs only warn about that.
  public var duplicateKey: String?
  /// Whether the problem is only that a name or a value is not on haplan's list for another program.
  /// A newer release may have added it, so the file is still read, and a rule reports a warning.
  public private(set) var isUnfamiliar = false

  /// A message attached to a related location.
  public struct Note: Hashable, Sendable {
    public let message: String
    public let span: Span

    public init(_ message: String, _ span: Span) {
      self.message = message
      self.span = span
    }
  }

  public init(_ message: String, _ span: Span?, related: [Note] = [], misread: Span? = nil) {
    self.message = message
    self.span = span
    self.related = related
    self.misread = misread
  }

  /// Returns the problem for an unfamiliar name or value. `what` is a phrase such as "HAProxy setting `x`".
  public static func unfamiliar(_ what: String, meant: String? = nil, at span: Span) -> InputProblem
  {
    var problem = InputProblem("unrecognized \(what)\(Spelling.hint(meant))", span)
    problem.isUnfamiliar = true
    return problem
  }
}
