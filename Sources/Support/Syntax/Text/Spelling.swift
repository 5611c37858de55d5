/// Spelling suggestions based on edit distance.
public enum Spelling {
  private typealias Letters = (count: Int, kinds: UInt32)

  /// Returns the first candidate with the smallest edit distance. The distance may be up to a third
  /// of the word's length (at least 1), but no more than `most`.
  public static func nearest(
    to word: String, among candidates: [String], most: Int = .max
  ) -> String? {
    let limit = min(max(1, word.unicodeScalars.count / 3), most)
    guard word.unicodeScalars.count <= 64 else { return nil }
    var best: (word: String, distance: Int)?
    let lowercased = word.inLowercase
    let own = letters(of: word)
    for candidate in candidates where candidate.utf8.count >= own.count - limit {
      guard passesPrefilter(within: limit, own, letters(of: candidate)) else { continue }
      let distance = distance(lowercased, candidate.inLowercase)
      if distance <= limit, distance < best?.distance ?? .max { best = (candidate, distance) }
    }
    return best?.word
  }

  /// Returns the clause that ends a message with the intended word, or an empty string for `nil`.
  public static func hint(_ meant: String?) -> String {
    meant.map { "; did you mean `\($0)`?" } ?? ""
  }

  /// Returns whether a word is too close to `meant` to be a new name: apart from case and separators,
  /// they differ by at most two edits, other than a prefix such as `no`.
  public static func isTypo(_ word: String, of meant: String) -> Bool {
    let bare = [word, meant].map { $0.inLowercase.filter { $0 != "-" && $0 != "_" } }
    let differsByPrefix = bare[0].dropFirst(2) == bare[1] || bare[1].dropFirst(2) == bare[0]
    return !differsByPrefix && isWithin(2, bare[0], bare[1])
  }

  /// Returns whether the edit distance between two words is at most `limit`.
  public static func isWithin(_ limit: Int, _ left: String, _ right: String) -> Bool {
    passesPrefilter(within: limit, letters(of: left), letters(of: right))
      && distance(left, right) <= limit
  }

  /// A fast prefilter on length and letters. A letter that occurs in only one word costs an edit,
  /// and one substitution accounts for at most two such letters.
  private static func passesPrefilter(within limit: Int, _ left: Letters, _ right: Letters) -> Bool
  {
    abs(left.count - right.count) <= limit
      && (left.kinds ^ right.kinds).nonzeroBitCount <= 2 * limit
  }

  /// Returns a word's length and a case-insensitive bit set of its ASCII characters.
  private static func letters(of word: String) -> Letters {
    var (word, count, kinds) = (word, 0, UInt32(0))
    word.withUTF8 { bytes in
      for byte in bytes where byte & 0xC0 != 0x80 {
        count += 1
        if byte < 0x80 { kinds |= 1 << (byte & 0x1F) }
      }
    }
    return (count, kinds)
  }

  /// Returns the number of insertions, deletions, substitutions and adjacent transpositions between
  /// two words.
  public static func distance(_ left: String, _ right: String) -> Int {
    let a = Array(left.unicodeScalars)
    let b = Array(right.unicodeScalars)
    var last = Array(0...b.count)
    var (beforeLast, row) = (last, last)
    for i in a.indices {
      row[0] = i + 1
      for j in b.indices {
        var cost = min(row[j] + 1, last[j + 1] + 1, last[j] + (a[i] == b[j] ? 0 : 1))
        if i > 0, j > 0, a[i] == b[j - 1], a[i - 1] == b[j] {
          cost = min(cost, beforeLast[j - 1] + 1)
        }
        row[j + 1] = cost
      }
      swap(&beforeLast, &last)
      swap(&last, &row)
    }
    return last[b.count]
  }
}
