/// A heredoc of a shell script.
public struct Heredoc: Sendable {
  /// The source span of the body.
  public let bodySpan: Span
  /// The text that the command receives, with escapes removed and known variables expanded. Unknown
  /// expansions are kept in their source form.
  public let body: MappedText
  /// The variables in scope, or `nil` if a quoted delimiter disables expansion.
  public let variables: [String: MappedText]?
}

extension [String: MappedText] {
  /// Returns the value of an expansion, if it is known.
  func value(of expansion: ShellExpansion) -> MappedText? {
    guard case .variable(let name) = expansion.kind, let value = self[name] else { return nil }
    return expansion.requiresNonEmpty && value.isEmpty ? nil : value
  }
}
