/// `NAME=value` in an environment file or an `Environment=` line.
public struct EnvironmentAssignment: Sendable, Hashable {
  public let name: String
  public let nameSpan: Span
  /// The value with quotes removed and escapes decoded.
  public let value: MappedText
  /// The span from the name through the value, including quotes.
  public let span: Span
  /// Whether the value's flags continue on the next line, which systemd ignores.
  public internal(set) var isCut = false

  /// The span of the value, excluding the surrounding quotes.
  public var valueSpan: Span { value.span }

  /// Parses an `Environment=` line, decoding C escapes and `%%`. Words without a name are skipped.
  /// If a value contains another specifier, only its name is returned.
  public static func read(
    _ entry: UnitFile.Entry
  ) -> (known: [EnvironmentAssignment], unknownNames: [String]) {
    var splitter = ExecWordSplitter(entry.value)
    var found: (known: [EnvironmentAssignment], unknownNames: [String]) = ([], [])
    while true {
      switch splitter.next() {
      case .word(let word):
        let word = ExecExpansion.markingSpecifiers(in: word)
        guard let assignment = EnvironmentAssignment(word) else { continue }
        if word.isKnown {
          found.known.append(assignment)
        } else {
          found.unknownNames.append(assignment.name)
        }
      case .separator: continue
      case .unbalanced, .end: return found
      }
    }
  }
}

extension EnvironmentAssignment {
  /// Parses a `NAME=value` word, or returns `nil` for any other word.
  public init?(_ word: Word) {
    guard let equals = word.equalsSign else { return nil }
    let text = word.text
    self.init(
      name: text.string(0..<equals), nameSpan: text.span(of: 0..<equals),
      value: text.slice(equals + 1..<text.count), span: word.span)
  }
}
