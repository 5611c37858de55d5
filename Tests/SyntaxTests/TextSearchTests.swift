import Testing

@testable import Syntax

@Suite("Searching and comparing strings")
struct TextSearchTests {
  /// Every string over a two-letter alphabet, up to a given length.
  private static func words(upTo length: Int) -> [String] {
    var (words, last) = ([""], [""])
    for _ in 0..<length {
      last = last.flatMap { [$0 + "a", $0 + "b"] }
      words += last
    }
    return words
  }

  @Test("finds the first match, as a naive search does")
  func firstRange() {
    for text in Self.words(upTo: 6) {
      for word in Self.words(upTo: 3) {
        let place = text.indices.first { text[$0...].hasPrefix(word) }
        let found = text.rangeOfSubstring(word)
        #expect(found?.lowerBound == (word.isEmpty ? text.startIndex : place), "\(word) in \(text)")
        #expect(found.map { String(text[$0]) } ?? word == word)
        #expect(text.hasSubstring(word) == (found != nil))
      }
    }
  }

  @Test("finds matches after non-ASCII letters and within a range")
  func otherLetters() {
    let text = "Steuerebene für 主节点: master"
    #expect(text.rangeOfSubstring("主节点").map { text[$0.upperBound...] } == ": master")
    #expect(text.dropFirst(4).rangeOfSubstring("ebene").map { text[..<$0.lowerBound] } == "Steuer")
    #expect(!text.dropFirst(4).hasSubstring("Steuer"))
  }

  @Test("computes the edit distance between two words")
  func distance() {
    /// Computes the edit distance by brute force.
    func editDistance(_ left: Substring, _ right: Substring) -> Int {
      guard let one = left.first, let other = right.first else { return left.count + right.count }
      let (rest, others) = (left.dropFirst(), right.dropFirst())
      var least = min(editDistance(rest, right), editDistance(left, others)) + 1
      least = min(least, editDistance(rest, others) + (one == other ? 0 : 1))
      if one == others.first, rest.first == other {
        least = min(least, editDistance(rest.dropFirst(), others.dropFirst()) + 1)
      }
      return least
    }
    for left in Self.words(upTo: 4) {
      for right in Self.words(upTo: 4) {
        #expect(
          Spelling.distance(left, right) == editDistance(left[...], right[...]), "\(left) \(right)")
      }
    }
  }
}
