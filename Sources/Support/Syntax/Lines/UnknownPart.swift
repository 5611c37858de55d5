/// A part of a text whose value is known only at run time.
public struct UnknownPart: Sendable, Hashable {
  /// Why the part is not known.
  public enum Kind: Sendable, Hashable {
    /// A `$NAME` or `${NAME}` with no known value.
    case variable(String)
    /// `$(…)`, backticks, `$((…))`, `<(…)`.
    case commandOutput
    /// A systemd specifier such as `%i`, without the percent sign.
    case specifier(String)
    /// An expression that depends on more than a variable's name, such as `${NAME##…}` or an array.
    case expression
    /// An unrendered `{{ … }}`.
    case template
  }

  /// The reason that the value is unknown.
  public let kind: Kind
  /// The part's range in the enclosing text.
  public let range: Range<Int>
  public let span: Span

  /// - Parameter range: The part's range in the enclosing text.
  public init(_ kind: Kind, _ range: Range<Int>, _ span: Span) {
    self.kind = kind
    self.range = range
    self.span = span
  }
}
