import Syntax
import Testing

/// The byte-level string operations give the same results as the standard library.
@Suite struct TextShortcutTests {
  /// Every text of up to four of these pieces. The long piece makes it a heap-allocated string.
  private static let texts: [String] = {
    let pieces = ["", ".", "/", "a", "Z", "É", "a-long-name-of-a-node"]
    return (0..<3).reduce(pieces) { texts, _ in texts.flatMap { text in pieces.map { text + $0 } } }
  }()

  @Test func `splitting matches split`() {
    for text in Self.texts {
      let tail = text.dropFirst()
      #expect(
        tail.fields(at: ".", keepsEmpty: true)
          == tail.split(separator: ".", omittingEmptySubsequences: false))
      #expect(text.fields(at: ".") == text.split(separator: "."))
      #expect(
        text.words(separatedBy: "./") == text.split { $0 == "." || $0 == "/" }.map(String.init))
    }
  }

  @Test func `slices at offsets match those at indices`() {
    for text in Self.texts {
      #expect(
        text.offset(ofFirst: ".").map { text.slice(to: $0) }
          == text.firstIndex(of: ".").map { String(text[..<$0]) })
      #expect(
        text.offset(ofLast: ".").map { text.slice(from: $0) }
          == text.lastIndex(of: ".").map { String(text[$0...]) })
    }
  }

  @Test func `lowercasing bytes changes only ASCII letters`() {
    for text in Self.texts {
      let result = Array(text.utf8).withUnsafeBufferPointer(String.init(lowercasingASCII:))
      #expect(result == text.replacing("Z", with: "z"))
    }
  }

  @Test func `lowercasing matches that of each character`() {
    for text in Self.texts { #expect(text.inLowercase == text.map { $0.lowercased() }.joined()) }
  }

  @Test(arguments: [0, 1, 2, 16, 17, 40]) func `the first of equal elements is kept`(count: Int) {
    let numbers = (0..<count).map { $0 * $0 % 7 }
    let expected = numbers.indices.filter { numbers.firstIndex(of: numbers[$0]) == $0 }
    #expect(numbers.uniqued == expected.map { numbers[$0] })
  }

  @Test(arguments: [0, 1, 40]) func `groups and their elements keep their order`(count: Int) {
    func key(_ number: Int) -> Int { number * number % 11 }
    let expected = (0..<count).map(key).uniqued.map { group in
      (0..<count).filter { key($0) == group }
    }
    #expect((0..<count).grouped(by: key) == expected)
  }
}
