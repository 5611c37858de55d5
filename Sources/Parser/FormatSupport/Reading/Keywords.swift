package import Syntax

/// A vocabulary for detecting typos in one configuration context. `usual` holds the common
/// keywords, and `further` holds valid keywords that would otherwise look like typos of them.
package struct Keywords {
  /// The program's name. `consequence` describes how it treats an unknown keyword.
  let program: String
  let consequence: String
  private let usual: [String]
  private let further: Set<String>
  /// The corrections for mistakes that do not resemble the intended keyword.
  private let instead: [String: String]
  /// Whether the vocabulary has every keyword of the releases that haplan knows.
  private let isExhaustive: Bool
  private let maxTypos: Int

  package init(
    _ program: String, _ consequence: String = "", usual: String, further: String = "",
    instead: [String: String] = [:], isExhaustive: Bool = false, maxTypos: Int = .max
  ) {
    self.maxTypos = maxTypos
    self.instead = instead
    self.isExhaustive = isExhaustive
    self.program = program
    self.consequence = consequence
    self.usual = usual.split(whereSeparator: \.isWhitespace).map(String.init)
    self.further = Set(further.split(whereSeparator: \.isWhitespace).map(String.init))
  }

  /// Whether `word` is in the vocabulary.
  package func has(_ word: String) -> Bool { usual.contains(word) || further.contains(word) }

  /// Returns a problem for a typo or a known mistake. Any other word that resembles a keyword, or is missing
  /// from an exhaustive vocabulary, is only unfamiliar.
  package func problem(_ word: ConfigWord, _ name: String? = nil) -> InputProblem? {
    let text = name ?? word.text
    if has(text) { return nil }
    if let meant = correction(of: text) {
      return InputProblem(
        "\(program) does not recognize `\(text.prefix(60))`\(consequence)" + Spelling.hint(meant),
        word.span)
    }

    let similar = Spelling.nearest(to: text, among: usual, most: maxTypos)
    guard similar != nil || isExhaustive && !ValueConstraint.containsPlaceholder(text) else {
      return nil
    }
    // No release adds a keyword such as `}` or `-`.
    guard text.contains(where: \.isLetter) else {
      return InputProblem(
        "\(program) does not recognize `\(text.prefix(60))` here\(consequence)", word.span)
    }
    return .unfamiliar(
      "\(program.trimmingPrefix("the ")) setting `\(text.prefix(60))`", meant: similar,
      at: word.span)
  }

  /// Returns the problems with the keys of a mapping.
  package func problems(inKeysOf node: DataNode?) -> [InputProblem] {
    node.entries.compactMap { key, _ in
      problem(ConfigWord(text: key.text, span: key.valueSpan, isQuoted: false))
    }
  }

  /// Returns the value for `key` or for a misspelling of it.
  package func value(of key: String, in node: DataNode) -> DataNode? {
    node[key] ?? node.entries.first { correction(of: $0.key.text) == key }?.value
  }

  /// Returns the intended keyword, or `nil` unless `text` is a typo or a known mistake.
  package func correction(of text: String) -> String? {
    has(text) ? nil : instead[text] ?? meant(by: text)
  }

  private func meant(by text: String) -> String? {
    let bare = text.utf8.prefix { $0.isNamePart || $0 == UInt8(ascii: "-") }
    guard bare.count == text.utf8.count else {
      // Stray punctuation, as in `server:`, `check;` or `inter=3s`.
      let name = String(bare) ?? ""
      let rest = text.utf8.dropFirst(bare.count)
      guard has(name), let mark = rest.first, ":;,=".utf8.contains(mark) else { return nil }
      return ([name] + [String(rest.dropFirst()) ?? ""]).filter { !$0.isEmpty }.joined(
        separator: " ")
    }
    // Also match reordered or differently separated parts, as in `ssl-check` for `check-ssl`.
    func parts(_ word: String) -> [Substring] {
      word.split { $0 == "-" || $0 == "_" }.sorted()
    }
    let own = parts(text)
    let nearest = Spelling.nearest(to: text, among: usual, most: maxTypos)
    return nearest.flatMap { Spelling.isTypo(text, of: $0) ? $0 : nil }
      ?? (own.count > 1 ? usual.first { parts($0) == own } : nil)
  }
}

extension Sequence {
  /// Collects the problems of each element, up to the per-file limit.
  package func problems(_ find: (Element) -> [InputProblem]) -> [InputProblem] {
    var found: [InputProblem] = []
    for element in self where found.count < SyntaxLimits.problems { found += find(element) }
    return Array(found.prefix(SyntaxLimits.problems))
  }
}
