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

  @Test("finds the same matches in a slice of bytes as the standard library")
  func byteRanges() {
    for text in Self.words(upTo: 6) {
      let bytes = Array(("a" + text).utf8).dropFirst()
      for word in Self.words(upTo: 3).dropFirst() {
        #expect(bytes.rangesOfSubstring(word) == bytes.ranges(of: word.utf8), "\(word) in \(text)")
      }
    }
  }

  @Test("formats a fraction without trailing zeros")
  func decimals() {
    let texts = [0, 7, 50, 1000, 1005, 1500, 20_010].map { $0.decimals(per: 1000) }
    #expect(texts == ["0", "0.007", "0.05", "1", "1.005", "1.5", "20.01"])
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
