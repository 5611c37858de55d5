internal import Syntax

/// The scanner that builds a `FileOutline`. It inspects only line starts and brackets, and
/// allocates strings only for `kind` and `apiVersion`.
struct OutlineScanner {
  private let bytes: UnsafeBufferPointer<UInt8>
  private let end: Int
  private let source: [UInt8]
  private var place: Int
  private var documents: [FileOutline.Document] = []
  private var current: FileOutline.Document
  private var keysLeft = FileOutline.maxKeys
  /// The indentation of the document's top-level keys, or `nil` before the first key.
  private var topLevelIndent: Int?
  /// Whether the YAML has anything but one Kubernetes object for each document.
  private(set) var hasOtherText = false

  /// Creates a scanner. `bytes` must be the storage of `source`, which the outline retains.
  init(_ bytes: UnsafeBufferPointer<UInt8>, _ range: Range<Int>, of source: [UInt8]) {
    self.bytes = bytes
    self.source = source
    place = range.lowerBound
    end = range.upperBound
    current = FileOutline.Document(of: source)
  }

  /// Scans JSON: an object, an array of objects, or a sequence of objects.
  mutating func readJSON() -> [FileOutline.Document] {
    while place < end { readFlow() }
    finish()
    return documents
  }

  /// Scans a YAML stream.
  mutating func readYAML() -> [FileOutline.Document] {
    while place < end {
      let lineEnd = ByteSearch.firstIndex(of: 0x0A, in: bytes, place..<end) ?? end
      readLine(place, lineEnd)
      place = max(place, lineEnd + 1)
    }
    finish()
    return documents
  }

  private mutating func finish() {
    if !current.keyRanges.isEmpty, current.kind.isEmpty || current.apiVersion.isEmpty {
      hasOtherText = true
    }
    if current.kind.isEmpty, current.apiVersion == "v1", current.has("items") {
      current.kind = "List"
      current.isCut = true
    }
    if !current.keyRanges.isEmpty, documents.count < SyntaxLimits.documents {
      documents.append(current)
    }
    current = FileOutline.Document(of: source)
    topLevelIndent = nil
  }

  private mutating func readLine(_ start: Int, _ lineEnd: Int) {
    var first = start
    while first < lineEnd, bytes[first] == 0x20 { first += 1 }
    guard first < lineEnd else { return }
    let indent = first - start
    if let topLevelIndent, indent > topLevelIndent { return }
    switch bytes[first] {
    case 0x09, 0x0D, UInt8(ascii: "#"): return
    case UInt8(ascii: "-") where indent == 0 && starts(with: "---", first):
      finish()
      var rest = first + 3
      skipSpaces(&rest, lineEnd)
      if rest < lineEnd { readTopLevelLine(rest, lineEnd) }
    case UInt8(ascii: ".") where indent == 0 && starts(with: "...", first): finish()
    case UInt8(ascii: "%") where indent == 0: return
    default:
      if indent < topLevelIndent ?? 0 { hasOtherText = true }
      if !isTemplate(first) { topLevelIndent = indent }
      readTopLevelLine(first, lineEnd)
    }
  }

  private mutating func readTopLevelLine(_ start: Int, _ lineEnd: Int) {
    guard bytes[start] == UInt8(ascii: "{") else { return readKey(start, lineEnd) }
    guard !isTemplate(start), current.keyRanges.isEmpty else { return }
    place = start
    readFlow()
  }

  /// Whether `{{` or `{%` starts at this offset.
  private func isTemplate(_ start: Int) -> Bool {
    guard start + 1 < end, bytes[start] == UInt8(ascii: "{") else { return false }
    return bytes[start + 1] == UInt8(ascii: "{") || bytes[start + 1] == UInt8(ascii: "%")
  }

  /// Records the keys of the next flow mapping, or of each mapping in a list, and advances past it.
  private mutating func readFlow() {
    var depth = 0
    var keyDepth = 1
    var isKeyNext = false
    while place < end {
      switch bytes[place] {
      case UInt8(ascii: "["):
        if depth == 0 { keyDepth = 2 }
        depth += 1
        isKeyNext = false
      case UInt8(ascii: "{"):
        depth += 1
        isKeyNext = depth == keyDepth
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        if depth == keyDepth { finish() }
        depth -= 1
        isKeyNext = false
        if depth <= 0 {
          place += 1
          return
        }
      case UInt8(ascii: ","): isKeyNext = depth == keyDepth
      case 0x09, 0x0A, 0x0D, 0x20: break
      case UInt8(ascii: "\""):
        let close = stringEnd(place)
        if isKeyNext { readKey(place, min(close + Self.maxValueLookahead, end)) }
        isKeyNext = false
        place = close
      default:
        if isKeyNext { readKey(place, min(place + Self.maxValueLookahead, end)) }
        isKeyNext = false
      }
      place += 1
    }
  }

  /// The number of bytes after a flow key in which to look for its value.
  private static let maxValueLookahead = 96

  /// Returns the offset of the string's closing quote.
  private func stringEnd(_ start: Int) -> Int {
    var place = start + 1
    while place < end, bytes[place] != UInt8(ascii: "\"") {
      place += bytes[place] == UInt8(ascii: "\\") ? 2 : 1
    }
    return min(place, end - 1)
  }

  /// Records the key at `start`, if any, and its value if it is `kind` or `apiVersion`.
  private mutating func readKey(_ start: Int, _ limit: Int) {
    guard keysLeft > 0, let (key, colon) = key(start, limit), !key.isEmpty else {
      // The items of a list need no indentation.
      if !starts(with: "- ", start) { hasOtherText = true }
      return
    }
    keysLeft -= 1
    if current.keyRanges.isEmpty { current.keyRanges.reserveCapacity(16) }
    current.keyRanges.append(key)
    if key.count == 4, starts(with: "kind", key.lowerBound) {
      current.kind = scalar(colon + 1, limit)
    } else if key.count == 10, starts(with: "apiVersion", key.lowerBound) {
      if !current.apiVersion.isEmpty { hasOtherText = true }
      current.apiVersion = scalar(colon + 1, limit)
    }
  }

  /// Returns the range of the key without quotes, and the offset of its colon.
  private func key(_ start: Int, _ limit: Int) -> (Range<Int>, colon: Int)? {
    if bytes[start].isQuote {
      let range = start + 1..<limit
      guard start + 1 < limit,
        let close = ByteSearch.firstIndex(of: bytes[start], in: bytes, range)
      else { return nil }
      var colon = close + 1
      skipSpaces(&colon, limit)
      guard colon < limit, bytes[colon] == UInt8(ascii: ":") else { return nil }
      return (start + 1..<close, colon)
    }
    guard let colon = ByteSearch.firstIndex(of: UInt8(ascii: ":"), in: bytes, start..<limit),
      colon + 1 == limit || bytes[colon + 1].isWhitespace
    else { return nil }
    var end = colon
    while end > start, bytes[end - 1].isWhitespace { end -= 1 }
    return (start..<end, colon)
  }

  /// Returns the next plain or quoted scalar, skipping any anchor or tag.
  private func scalar(_ start: Int, _ limit: Int) -> String {
    var first = start
    skipSpaces(&first, limit)
    while first < limit, bytes[first] == UInt8(ascii: "&") || bytes[first] == UInt8(ascii: "!") {
      while first < limit, !bytes[first].isWhitespace { first += 1 }
      skipSpaces(&first, limit)
    }
    guard first < limit else { return "" }
    var last = first
    if bytes[first].isQuote {
      last = ByteSearch.firstIndex(of: bytes[first], in: bytes, first + 1..<limit) ?? limit
      first += 1
    } else {
      while last < limit, !endsPlainScalar(bytes[last]) { last += 1 }
      while last > first, bytes[last - 1].isWhitespace { last -= 1 }
    }
    return String(decoding: UnsafeBufferPointer(rebasing: bytes[first..<last]), as: UTF8.self)
  }

  private func endsPlainScalar(_ byte: UInt8) -> Bool { byte.isOne(of: "#,}\n") }

  private func starts(with word: StaticString, _ start: Int) -> Bool {
    ByteSearch.starts(with: word, at: start, in: bytes, limit: end)
  }

  private func skipSpaces(_ place: inout Int, _ limit: Int) {
    while place < limit, bytes[place].isWhitespace { place += 1 }
  }
}
