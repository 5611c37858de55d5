/// A single-pass JSON reader that uses a stack of brackets instead of recursion.
struct JSONReader {
  /// The tokens that the grammar allows next in the innermost collection.
  private enum Expectation { case value, valueOrEnd, key, keyOrEnd, separatorOrEnd }

  struct Failure: Error {
    let message: String
    let start: Int
    let end: Int
  }

  let bytes: UnsafeBufferPointer<UInt8>
  private let end: Int
  private var position: Int
  /// The closing bracket of each open collection.
  private var closingBrackets: [UInt8] = []

  init(bytes: UnsafeBufferPointer<UInt8>, range: Range<Int>) {
    self.bytes = bytes
    position = range.lowerBound
    end = range.upperBound
  }

  /// Feeds the builder until the input ends, is invalid or exceeds a limit.
  mutating func read(into builder: inout TreeBuilder) {
    do throws(Failure) {
      skipBlanks()
      while position < end, builder.stoppedAt == nil {
        builder.beginDocument(at: position)
        try readDocument(&builder)
        if builder.stoppedAt == nil { builder.endDocument() }
        skipBlanks()
        skipLogs()
      }
    } catch {
      builder.stop(error.message, error.start, error.end)
    }
    builder.abandonDocument()
  }

  /// Skips the container logs that `kubectl cluster-info dump` prints between objects, from
  /// `==== START logs … ====` through `==== END logs … ====`.
  private mutating func skipLogs() {
    while bytes[position..<end].starts(with: "==== START logs".utf8) {
      var isOver = false
      while position < end, !isOver {
        isOver = bytes[position..<end].starts(with: "==== END logs".utf8)
        position = bytes[position..<end].firstIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? end
      }
      skipBlanks()
    }
  }

  private mutating func readDocument(_ builder: inout TreeBuilder) throws(Failure) {
    var expected = Expectation.value
    repeat {
      skipBlanks()
      let byte = position < end ? bytes[position] : 0
      let closer = closingBrackets.last ?? 0
      let isObject = closer == UInt8(ascii: "}")
      switch expected {
      case .valueOrEnd where byte == closer, .keyOrEnd where byte == closer,
        .separatorOrEnd where byte == closer:
        position += 1
        closingBrackets.removeLast()
        builder.close(end: position)
        expected = .separatorOrEnd
      case .separatorOrEnd:
        guard byte == UInt8(ascii: ",") else { throw missingSeparator(closer) }
        position += 1
        expected = isObject ? .key : .value
      case .key, .keyOrEnd:
        guard byte == UInt8(ascii: "\"") else { throw missingKey(byte) }
        try readString(&builder)
        skipBlanks()
        guard position < end, bytes[position] == UInt8(ascii: ":") else {
          throw failure("expected ':' after the key")
        }
        position += 1
        expected = .value
      case .value, .valueOrEnd:
        expected = try readValue(byte, &builder)
      }
    } while !closingBrackets.isEmpty && builder.stoppedAt == nil
  }

  private mutating func readValue(
    _ byte: UInt8, _ builder: inout TreeBuilder
  ) throws(Failure) -> Expectation {
    switch byte {
    case UInt8(ascii: "{"), UInt8(ascii: "["):
      let isObject = byte == UInt8(ascii: "{")
      builder.open(isObject ? .mapping : .sequence, .flow, start: position, bodyStart: position)
      closingBrackets.append(isObject ? UInt8(ascii: "}") : UInt8(ascii: "]"))
      position += 1
      return isObject ? .keyOrEnd : .valueOrEnd
    case UInt8(ascii: "\""):
      try readString(&builder)
    default:
      try readLiteral(&builder)
    }
    return .separatorOrEnd
  }

  /// Reads a number, `true`, `false` or `null`.
  private mutating func readLiteral(_ builder: inout TreeBuilder) throws(Failure) {
    let start = position
    while position < end, Self.isWordByte(bytes[position]) { position += 1 }
    let word = UnsafeBufferPointer(rebasing: bytes[start..<position])
    guard !word.isEmpty else {
      throw failure(
        position < end ? "expected a value" : "unexpected end of input; expected a value")
    }
    guard JSONNumber.isValid(word) || Self.names.contains(where: { $0.elementsEqual(word) }) else {
      throw Failure(
        message: "invalid JSON value; strings must be in double quotes", start: start, end: position
      )
    }
    builder.addScalar(start: start, end: position, bodyStart: start, style: .plain, text: word)
  }

  private mutating func readString(_ builder: inout TreeBuilder) throws(Failure) {
    let start = position
    var scan = JSONStringScan(bytes: bytes, position: start + 1, end: end)
    try scan.run(from: start)
    position = scan.position
    if scan.hasEscapes {
      scan.decoded.withUnsafeBufferPointer { text in
        builder.addScalar(
          start: start, end: position, bodyStart: start, style: .doubleQuoted, text: text)
      }
    } else {
      builder.addScalar(
        start: start, end: position, bodyStart: start, style: .doubleQuoted,
        text: UnsafeBufferPointer(rebasing: bytes[(start + 1)..<(position - 1)]))
    }
  }

  private mutating func skipBlanks() {
    while position < end, bytes[position].isWhitespace { position += 1 }
  }

  private static let names = [Array("true".utf8), Array("false".utf8), Array("null".utf8)]

  private static func isWordByte(_ byte: UInt8) -> Bool {
    byte.isNamePart || "+-.".utf8.contains(byte) || byte >= 0x80
  }

  private func missingSeparator(_ closer: UInt8) -> Failure {
    let bracket = Character(UnicodeScalar(closer))
    return failure(
      position < end ? "expected ',' or '\(bracket)'" : "missing '\(bracket)'")
  }

  private func missingKey(_ byte: UInt8) -> Failure {
    if byte == UInt8(ascii: "}") { return failure("JSON does not allow a trailing comma") }
    guard position < end else { return failure("unexpected end of input; expected a key") }
    return failure("expected a key in double quotes")
  }

  private func failure(_ message: String) -> Failure {
    Failure(message: message, start: position, end: min(position + 1, end))
  }
}
