internal import Syntax

/// Finds which of a few hundred words occur in a text, in one pass.
///
/// Each word is filed under the hash of its four rarest bytes, so most positions cost one table lookup.
package struct WordScanner: Sendable {
  /// A word to look for.
  package struct Word: Sendable {
    let text: String
    /// Whether the word counts only as a whole word that a colon follows.
    let isKey: Bool
    /// Whether the word, which is in lowercase, matches in any letter case.
    let ignoresCase: Bool
    /// The FNV-1a hash of the word, which identifies it in the result of a scan.
    let id: UInt64

    init(_ text: String, isKey: Bool, ignoresCase: Bool) {
      assert(text.utf8.count >= WordScanner.minLength, "`\(text)` is too short")
      self.text = text
      self.isKey = isKey
      self.ignoresCase = ignoresCase
      // The same text gets another ID for each way of matching it.
      let seed: UInt64 =
        if isKey {
          1
        } else if ignoresCase {
          2
        } else {
          0xCBF2_9CE4_8422_2325
        }
      id = text.utf8.reduce(seed) { hash, byte in (hash ^ UInt64(byte)) &* 0x100_0000_01B3 }
    }
  }

  /// A set of word IDs. Most lookups fail, and need only the mask.
  final class Found {
    private var mask = [UInt64](repeating: 0, count: 8)
    private(set) var ids: [UInt64] = []

    func contains(_ id: UInt64) -> Bool {
      mask[Int(id >> 61)] & (1 &<< id) != 0 && ids.contains(id)
    }

    func contains(anyOf words: [Word]) -> Bool {
      // A plain loop, for the reason given in ByteLoops.swift.
      var index = 0
      while index < words.count, !contains(words[index].id) { index += 1 }
      return index < words.count
    }

    fileprivate func insert(_ id: UInt64) {
      mask[Int(id >> 61)] |= 1 &<< id
      ids.append(id)
    }
  }

  private struct Entry {
    /// The word's place in `letters`.
    let range: Range<Int>
    /// The offset of the hashed bytes in the word.
    let offset: Int
    let isKey: Bool
    let ignoresCase: Bool
    let id: UInt64
    let hash: UInt16
    /// The number of the next entry in the same slot, or 0.
    let next: UInt16
  }

  /// The length of the shortest word.
  static let minLength = 3
  /// The size from which a text is likely to repeat its words.
  static let longText = 4096
  private static let hashBits = 16
  /// The number of hashes that share a slot.
  private static let slotWidth = 16

  private var wordIDs: Set<UInt64> = []
  private var letters: [UInt8] = []
  private var entries: [Entry] = []
  /// The number of the first entry in each slot, counted from 1.
  private var slots = [UInt16](repeating: 0, count: (1 << hashBits) / slotWidth)
  /// 1 for each hash that an entry has. It is finer than the slots, because a false hit is a mispredicted branch.
  private var marks = [UInt8](repeating: 0, count: 1 << hashBits)

  package init(_ words: [Word]) {
    for word in words where wordIDs.insert(word.id).inserted {
      let start = letters.count
      letters += word.text.utf8
      var best = (start: start, gram: 0, score: Int.min)
      for first in start...max(start, letters.count - 4) {
        var (gram, score) = (0, 0)
        for place in first..<min(first + 4, letters.count) {
          gram |= Int(letters[place]) << (8 * (place - first))
          if ByteSearch.isRare(letters[place]) { score += 1 }
        }
        // Dozens of words contain `kube`, and a shared hash would compare them all.
        if marks[Self.hash(gram)] != 0 { score -= 4 }
        if score > best.score { best = (first, gram, score) }
      }
      // Any byte may follow a word of three.
      for last in 0..<(letters.count - start > Self.minLength ? 1 : 16) {
        let hash = Self.hash(best.gram | last << 24)
        let slot = hash / Self.slotWidth
        marks[hash] = 1
        entries.append(
          Entry(
            range: start..<letters.count, offset: best.start - start, isKey: word.isKey,
            ignoresCase: word.ignoresCase,
            id: word.id, hash: UInt16(hash), next: slots[slot]))
        slots[slot] = UInt16(entries.count)
      }
    }
  }

  /// Hashes the four low bytes, in any letter case, to `hashBits` bits. Only half of the last byte counts, so a word
  /// of three needs only 16 entries.
  @inline(__always) private static func hash(_ gram: Int) -> Int {
    (((gram | 0x2020_2020) &* 0xE377_9B10) & 0xFFFF_FFFF) &>> 16
  }

  /// Returns whether a scan can find the word.
  func looksFor(_ word: Word) -> Bool { wordIDs.contains(word.id) }

  /// Returns the words in a text.
  func scan(_ text: [UInt8]) -> Found {
    let found = Found()
    guard text.count >= Self.minLength else { return found }

    // A long text repeats its words, so it is worth a copy of the marks, from which those found are removed.
    let removesMarks = text.count >= Self.longText
    var marks = marks
    let start = max(0, ByteSearch.paddingLength(in: text) - Self.minLength)
    text.withUnsafeBufferPointer { text in
      let last = text.count - Self.minLength
      var place = Self.nextMarkedPlace(in: text, from: start, marks: marks)
      while place < last {
        let hash = Self.hash(at: place, in: text)
        let hasMissingWords = addWords(withHash: hash, at: place, in: text, to: found)
        if removesMarks, !hasMissingWords { marks[hash] = 0 }
        place = Self.nextMarkedPlace(in: text, from: place + 1, marks: marks)
      }

      // Only a word of three can start at the last position.
      let tail = text[last...].reversed().reduce(0) { $0 << 8 | Int($1) }
      addWords(withHash: Self.hash(tail), at: last, in: text, to: found)
    }
    return found
  }

  /// Returns the offset of each occurrence of a word that has more than `minLength` bytes.
  func offsets(in text: [UInt8]) -> [Int] {
    var offsets: [Int] = []
    text.withUnsafeBufferPointer { text in
      var place = Self.nextMarkedPlace(in: text, from: 0, marks: marks)
      while place < text.count - Self.minLength {
        var number = slots[Self.hash(at: place, in: text) / Self.slotWidth]
        while number != 0 {
          let entry = entries[Int(number) - 1]
          number = entry.next
          if occurs(entry, at: place - entry.offset, in: text) {
            offsets.append(place - entry.offset)
          }
        }
        place = Self.nextMarkedPlace(in: text, from: place + 1, marks: marks)
      }
    }
    return offsets
  }

  /// Hashes the four bytes at a position, which must all be within the text.
  @inline(__always) private static func hash(at place: Int, in text: UnsafeBufferPointer<UInt8>)
    -> Int
  {
    let bytes = UnsafeRawBufferPointer(text).loadUnaligned(fromByteOffset: place, as: UInt32.self)
    return hash(Int(bytes.littleEndian))
  }

  /// Returns the next position whose hash is marked, or else the first with fewer than four bytes left.
  @inline(__always) private static func nextMarkedPlace(
    in text: UnsafeBufferPointer<UInt8>, from start: Int, marks: [UInt8]
  ) -> Int {
    let last = text.count - minLength
    return marks.withUnsafeBufferPointer { marks in
      guard let base = UnsafeRawPointer(text.baseAddress), let marks = marks.baseAddress else {
        return last
      }

      var place = start
      // Few hashes are marked, so four positions share one load and one branch.
      while place &+ 5 <= last {
        let bytes = base.loadUnaligned(fromByteOffset: place, as: Int.self).littleEndian
        let first = marks[hash(bytes)] | marks[hash(bytes &>> 8)]
        let second = marks[hash(bytes &>> 16)] | marks[hash(bytes &>> 24)]
        if first | second != 0 { break }
        place &+= 4
      }
      while place < last, marks[hash(at: place, in: text)] == 0 { place &+= 1 }
      return place
    }
  }

  /// Adds the words with this hash that occur at this position, and returns whether others are still missing.
  @discardableResult @inline(never) private func addWords(
    withHash hash: Int, at place: Int, in text: UnsafeBufferPointer<UInt8>, to found: Found
  ) -> Bool {
    var hasMissingWords = false
    var number = slots[hash / Self.slotWidth]
    while number != 0 {
      let entry = entries[Int(number) - 1]
      number = entry.next
      guard Int(entry.hash) == hash, !found.contains(entry.id) else { continue }

      if occurs(entry, at: place - entry.offset, in: text) {
        found.insert(entry.id)
      } else {
        hasMissingWords = true
      }
    }
    return hasMissingWords
  }

  private func occurs(_ entry: Entry, at start: Int, in text: UnsafeBufferPointer<UInt8>) -> Bool {
    let end = start + entry.range.count
    guard start >= 0, end <= text.count else { return false }

    var place = start
    while place < end {
      let byte = entry.ignoresCase ? text[place].inLowercase : text[place]
      guard byte == letters[entry.range.lowerBound + place - start] else { return false }
      place += 1
    }
    return !entry.isKey || Self.isKey(start..<end, in: text)
  }

  private static func isKey(_ word: Range<Int>, in text: UnsafeBufferPointer<UInt8>) -> Bool {
    (word.lowerBound == 0 || !text[word.lowerBound - 1].isLetter)
      && text[word.upperBound...].first { !$0.isQuote && !$0.isWhitespace } == UInt8(ascii: ":")
  }
}
