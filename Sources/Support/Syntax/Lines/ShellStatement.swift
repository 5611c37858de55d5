/// The control flow of a shell script. Unlike in `ShellScript`, no variable is expanded.
public indirect enum ShellStatement: Sendable {
  case command(ShellCommand)
  case sequence([ShellStatement])
  case pipeline([ShellStatement])
  case negation(ShellStatement)
  /// `a && b` or, without `onSuccess`, `a || b`.
  case chain(ShellStatement, onSuccess: Bool, ShellStatement)
  case conditional(ShellStatement, then: ShellStatement, else: ShellStatement)
  /// A `while` loop, an `until` loop with its condition negated, or bash's `for ((…))`, which has a `step`.
  case loop(while: ShellStatement, body: ShellStatement, step: ShellStatement? = nil)
  /// The expression in bash's `((…))`.
  case arithmetic(String)
  case iteration(name: String, values: [Word], body: ShellStatement)
  /// A `case` statement.
  case selection(Word, branches: [(patterns: [Word], body: ShellStatement)])
  case function(name: String, body: ShellStatement)
  case subshell(ShellStatement)

  /// Parses a script. Returns `nil` if it is malformed, too large, or uses other syntax than the above.
  public static func parse(_ text: MappedText) -> ShellStatement? {
    guard text.count <= ShellParser.maxBytes else { return nil }

    var parser = ShellParser(text)
    return try? parser.script()
  }
}
