internal import Syntax

/// The words of a wrong guess, for finding the examples and pages that mention them.
package struct SearchWords {
  /// The letters that a longer word must share, so that "tolerate" finds "tolerance".
  private static let stemLength = 6
  /// Words of at most this length, such as "ha" and "vip", match only themselves.
  private static let abbreviationLength = 3

  private let stems: [String]

  /// Takes the words from arguments such as `--lease-duration`. Numbers are skipped.
  package init(_ arguments: [String]) {
    stems = arguments.flatMap(Self.words).map { String($0.prefix(Self.stemLength)) }.uniqued
  }

  /// Returns how many of the words a text mentions.
  package func matches(in text: String) -> Int {
    let words = Self.words(of: text)
    return stems.count { stem in words.contains { Self.word($0, matches: stem) } }
  }

  /// Returns how often a text mentions any of the words.
  func occurrences(in text: String) -> Int {
    Self.words(of: text).count { word in stems.contains { Self.word(word, matches: $0) } }
  }

  private static func word(_ word: String, matches stem: String) -> Bool {
    stem.count > abbreviationLength ? word.hasPrefix(stem) : word == stem
  }

  /// Returns the words of a text in lowercase, without a plural `s`.
  private static func words(of text: String) -> [String] {
    text.inLowercase.split { !$0.isLetter && !$0.isNumber }
      .filter { $0.count > 1 && $0.first?.isLetter == true }
      .map { String($0.count > abbreviationLength && $0.hasSuffix("s") ? $0.dropLast() : $0) }
  }
}
