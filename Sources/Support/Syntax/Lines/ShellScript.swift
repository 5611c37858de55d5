/// The simple commands and heredocs of a shell script. Conditions are not evaluated, so the
/// commands of every branch are listed. A loop body is listed once per value if the values are
/// known.
public struct ShellScript: Sendable {
  /// The commands in source order.
  public internal(set) var commands: [ShellCommand] = []
  /// The heredocs in source order.
  public internal(set) var heredocs: [Heredoc] = []
  /// The values of the variables at the end of the script.
  public internal(set) var variables: [String: MappedText] = [:]
  /// The number of bytes that variable expansion may still add.
  var expansionBudget = expansionLimit

  /// - Parameter isDocument: Whether the text is a terminal transcript, as in documentation. If so,
  ///   prompts (`$ `, `# `, `user@host:~$ `, and `> ` after a continuation) are skipped.
  /// - Parameter variables: The variables that are set before the script starts.
  /// - Parameter opaque: The parts that are already unknown, such as systemd specifiers.
  public init(
    _ text: MappedText, isDocument: Bool = false, variables: [String: MappedText] = [:],
    preexistingUnknowns: [UnknownPart] = []
  ) {
    var reader = ShellReader(
      ShellLexer(
        text, isDocument: isDocument, variables: variables, preexistingUnknowns: preexistingUnknowns
      ))
    reader.read()
    self = reader.script
  }

  /// Parses a documentation code block that continues the shell session of `earlier`.
  public init(_ text: MappedText, after earlier: ShellScript?) {
    var lexer = ShellLexer(text, isDocument: true, variables: earlier?.variables ?? [:])
    lexer.expansionBudget = earlier?.expansionBudget ?? expansionLimit
    var reader = ShellReader(lexer)
    reader.read()
    self = reader.script
  }

  init() {}

  /// Parses the script passed to a shell with `-c`, or returns `nil` if `words` is another command.
  public static func inner(
    of words: [Word], variables: [String: MappedText] = [:]
  ) -> ShellScript? {
    var rest = words[...].withoutWrappers
    if rest.first?.program == "busybox" { rest.removeFirst() }
    guard let shell = rest.popFirst(), shells.contains(shell.program) else { return nil }
    var hasScript = false
    while let option = rest.first?.text.bytes, option.count > 1,
      option[0] == UInt8(ascii: "-") || option[0] == UInt8(ascii: "+")
    {
      rest.removeFirst()
      if option.elementsEqual("--".utf8) { break }
      let isLong = option[1] == UInt8(ascii: "-")
      if !isLong, option.contains(UInt8(ascii: "c")) { hasScript = true }
      // `-o pipefail`, `-O extglob`, `--rcfile file`.
      let takesWord =
        isLong
        ? option.elementsEqual("--rcfile".utf8) || option.elementsEqual("--init-file".utf8)
        : option.contains { $0 | 0x20 == UInt8(ascii: "o") }
      if takesWord { rest = rest.dropFirst() }
    }
    guard hasScript, let script = rest.first else { return nil }
    return ShellScript(script.text, variables: variables, preexistingUnknowns: script.unknowns)
  }

  private static let shells: Set<String> = ["sh", "bash", "dash", "ash", "zsh", "ksh", "mksh"]
}
