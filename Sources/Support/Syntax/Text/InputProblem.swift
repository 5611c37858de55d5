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
}
