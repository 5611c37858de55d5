internal import Syntax

/// Finds the secrets in a text of any format, in one pass. The scanner works on bytes rather than
/// on parsed documents, because files with syntax errors are the ones that get quoted.
struct SecretScanner {
  /// The origin of a text, which decides the notations that are recognized.
  enum Source {
    /// An input file: every notation.
    case file
    /// haplan's own sentences, in which `token: …` is prose: `name=value` and known shapes.
    case message
    /// A rendered document, whose syntax must stay intact: known shapes only.
    case document
  }

  /// The most bytes that are searched around a name, which keeps the scan linear.
  static let maxSearchDistance = 400

  let bytes: [UInt8]
  let source: Source
  private var found: [Range<Int>] = []
  /// The offset before which everything has been examined.
  var cursor = 0

  /// Returns the secrets in order. No two overlap, and none contains a line break.
  static func ranges(in bytes: [UInt8], source: Source = .file) -> [Range<Int>] {
    var scanner = SecretScanner(bytes: bytes, source: source)
    while let (offset, hint) = scanner.nextHint() {
      scanner.examine(hint, at: offset)
      scanner.cursor = max(scanner.cursor, offset + 1)
    }
    return Array(RangeSet(scanner.found).ranges)
  }

  /// This loop is all that runs on a text without secrets. Setting bit 5 lowercases a letter.
  private func nextHint() -> (offset: Int, hint: SecretHint)? {
    let endings = SecretHint.endings
    return bytes.withUnsafeBufferPointer { buffer in
      guard let base = buffer.baseAddress else { return nil }
      let count = buffer.count
      var window: UInt32 = 0
      var index = cursor
      while index < count {
        window = window &<< 8 | UInt32(base[index] | 0x20)
        index += 1
        if endings[SecretHint.slot(of: window)], let match = SecretHint.match(endOf: window) {
          return (index - match.length, match.hint)
        }
        if base[index - 1] == 0x2E, index + 16 <= count, base[index] > 0x2F,
          base[index + 15] > 0x2F,
          index + 16 == count || base[index + 16] < 0x30 || base[index + 16] > 0x39
        {
          return (index - 1, .dot)
        }
      }
      return nil
    }
  }

  private mutating func examine(_ hint: SecretHint, at offset: Int) {
    switch hint {
    case .url: scanURL(at: offset + 3)
    case .pem: scanPrivateKey(at: offset)
    case .encoded: scanEncodedToken(at: offset)
    case .dot: scanBootstrapToken(dot: offset)
    case .name where source != .document: scanName(around: offset)
    case .authorization where source == .file: scanAuthorization(at: offset)
    case .shortFlag where source == .file: scanShortFlag(at: offset)
    case .name, .authorization, .shortFlag: break
    }
  }

  /// Records a secret, one range for each of its lines, and continues after it.
  mutating func add(_ range: Range<Int>) {
    for line in bytes[range].split(whereSeparator: \.isLineBreak) {
      let text = line.drop(while: \.isBlank)
      if !text.isEmpty { found.append(text.indices) }
    }
    cursor = max(cursor, range.upperBound)
  }

  /// Returns the byte at an offset, or a line feed outside the text.
  subscript(offset: Int) -> UInt8 { offset >= 0 && offset < bytes.count ? bytes[offset] : 0x0A }

  func hasText(_ text: String, at offset: Int) -> Bool {
    offset >= 0 && offset <= bytes.count && bytes[offset...].begins(text)
  }

  /// Returns the end of the run of matching bytes that begins at `start`.
  func end(from start: Int, limit: Int = .max, while matches: (UInt8) -> Bool) -> Int {
    var end = min(start, bytes.count)
    while end < bytes.count, end - start < limit, matches(bytes[end]) { end += 1 }
    return end
  }

  /// Returns the start of the run of matching bytes that ends at `end`, within `maxSearchDistance`.
  func start(before end: Int, while matches: (UInt8) -> Bool) -> Int {
    var start = end
    while start > 0, end - start < Self.maxSearchDistance, matches(bytes[start - 1]) { start -= 1 }
    return start
  }

  /// Returns the part of a line that precedes an offset, within `maxSearchDistance`.
  func line(before offset: Int) -> ArraySlice<UInt8> {
    bytes[start(before: offset) { !$0.isLineBreak }..<offset]
  }
}
