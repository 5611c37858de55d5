/// A command in an `Exec…=` line, as systemd would run it (systemd.service(5), "Command lines").
public struct ExecCommand: Sendable {
  /// Prefixes of the program (`@`, `-`, `:`, `+`, `!`), in the order written.
  public let prefixes: String
  /// The program and its arguments, with variables expanded. Never empty.
  public let words: [Word]
  /// The span from the first word through the last.
  public let span: Span
  /// The broken line continuations at which systemd ends the command, ignoring the rest of `words`.
  public let breaks: [UnitFile.Break]

  /// The arguments, excluding the process name that the `@` prefix introduces.
  public var arguments: [Word] {
    Array(words.dropFirst(prefixes.hasSubstring("@") ? 2 : 1))
  }

  /// Parses the commands in an entry's value.
  /// - Parameter environment: The variables from the unit's `Environment=` lines and environment
  ///   files. Any other variable is left unexpanded and marked as unknown.
  /// - Returns: The commands. If a quote is unclosed, systemd drops the line, so only the quote's
  ///   span is returned.
  public static func read(
    _ entry: UnitFile.Entry, environment: [String: MappedText] = [:]
  ) -> (commands: [ExecCommand], unbalancedQuote: Span?) {
    var splitter = ExecWordSplitter(entry.value)
    var commands: [ExecCommand] = []
    var words: [Word] = []
    while true {
      switch splitter.next() {
      case .word(let word):
        words.append(word)
      case .separator:
        if let command = make(words, entry, environment) { commands.append(command) }
        words = []
      case .unbalanced(let place):
        return ([], place)
      case .end:
        if let command = make(words, entry, environment) { commands.append(command) }
        return (commands, nil)
      }
    }
  }

  private static func make(
    _ words: [Word], _ entry: UnitFile.Entry, _ environment: [String: MappedText]
  ) -> ExecCommand? {
    guard let first = words.first, let last = words.last else { return nil }
    let count = first.text.bytes.prefix { "@-:+!".utf8.contains($0) }.count
    let prefixes = first.text.string(0..<count)
    var program = first.slice(count..<first.text.count)
    program.span = first.span
    // The `:` prefix disables variable expansion. The program itself is never expanded.
    let expands = !prefixes.hasSubstring(":")
    var expansion = ExecExpansion(environment: environment)
    let arguments = words.dropFirst().flatMap {
      expands ? expansion.expand($0) : [ExecExpansion.markingSpecifiers(in: $0)]
    }
    return ExecCommand(
      prefixes: prefixes, words: [ExecExpansion.markingSpecifiers(in: program)] + arguments,
      span: first.span.file == last.span.file ? first.span.union(last.span) : first.span,
      breaks: entry.breaks)
  }
}
