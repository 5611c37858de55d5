internal import Syntax

/// The words that a program knows at a place of its configuration, as far as they tell a misspelt one:
/// those that people write, and what else it knows that is nearly one of them.
struct Keywords {
  /// Says what the program does with a word that it does not know.
  let program: String
  let consequence: String
  private let usual: [String]
  private let further: Set<String>
  /// What is meant by words that are not nearly one of them.
  private let instead: [String: String]
  /// Whether these are all that any release of it knows.
  private let areAll: Bool
  private let mostSlips: Int

  init(
    _ program: String, _ consequence: String = "", usual: String, further: String = "",
    instead: [String: String] = [:], areAll: Bool = false, mostSlips: Int = .max
  ) {
    self.mostSlips = mostSlips
    self.instead = instead
    self.areAll = areAll
    self.program = program
    self.consequence = consequence
    self.usual = usual.split(whereSeparator: \.isWhitespace).map(String.init)
    self.further = Set(further.split(whereSeparator: \.isWhitespace).map(String.init))
  }

  /// Whether the program knows a word, as far as this tells.
  func has(_ word: String) -> Bool { usual.contains(word) || further.contains(word) }

  /// The problem with a word that is nearly one of these; `nil` where it is one, or another's business.
  func problem(_ word: ConfigWord, _ name: String? = nil) -> InputProblem? {
    let text = name ?? word.text
    let meant = correction(of: text)
    guard meant != nil || areAll && !has(text) && !ValueForm.isOpen(text) else { return nil }
    return InputProblem(
      "\(program) does not recognize "
        + "`\(text.prefix(60))`\(meant == nil ? " here" : "")\(consequence)"
        + (meant.map { "; did you mean `\($0)`?" } ?? ""), word.span)
  }

  /// The keys of a mapping that are nearly one of these.
  func problems(inKeysOf node: DataNode?) -> [InputProblem] {
    guard let node, node.kind == .mapping else { return [] }
    return node.entries.compactMap { key, _ in
      problem(ConfigWord(text: key.text, span: key.valueSpan, isQuoted: false))
    }
  }

  /// What a mapping has under a key, or under a misspelt one that means it.
  func value(of key: String, in node: DataNode) -> DataNode? {
    node[key] ?? node.entries.first { correction(of: $0.key.text) == key }?.value
  }

  /// The word that was meant; `nil` where it is one, or another's business.
  func correction(of text: String) -> String? {
    has(text) ? nil : instead[text] ?? meant(by: text)
  }

  private func meant(by text: String) -> String? {
    let bare = text.utf8.prefix { $0.isNamePart || $0 == UInt8(ascii: "-") }
    guard bare.count == text.utf8.count else {
      // `server:`, `check;`, `inter=3s`
      let name = String(bare) ?? ""
      let rest = text.utf8.dropFirst(bare.count)
      guard has(name), let mark = rest.first, ":;,=".utf8.contains(mark) else { return nil }
      return ([name] + [String(rest.dropFirst()) ?? ""]).filter { !$0.isEmpty }.joined(
        separator: " ")
    }
    // `ssl-check`
    func parts(_ word: String) -> [Substring] {
      word.split { $0 == "-" || $0 == "_" }.sorted()
    }
    let own = parts(text)
    return Spelling.nearest(to: text, among: usual, most: mostSlips)
      ?? (own.count > 1 ? usual.first { parts($0) == own } : nil)
  }
}

extension Sequence {
  /// What is wrong with each, up to as much as is said of one file.
  func problems(_ find: (Element) -> [InputProblem]) -> [InputProblem] {
    var found: [InputProblem] = []
    for element in self where found.count < SyntaxLimits.problems { found += find(element) }
    return Array(found.prefix(SyntaxLimits.problems))
  }
}
