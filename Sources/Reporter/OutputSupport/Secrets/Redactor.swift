package import Syntax

/// Masks secrets in everything that haplan prints. `SecretScanner` decides what a secret is.
///
/// Every mask in the output has the same length. A text
/// that quotes a secret may lack the name that identifies it, so a redactor also remembers the
/// values that it found in the input files.
package struct Redactor: Sendable {
  /// Shorter values are masked only in context, because they may equal an ordinary word.
  private static let minDistinctiveLength = 12
  /// The text that replaces a secret of any length.
  static let mask = "****"

  /// The distinctive values and their escaped forms, by their first bytes.
  private var values: [ArraySlice<UInt8>: Set<[UInt8]>] = [:]
  /// The first four bytes of those values, which rule out most offsets without a lookup.
  private var filter: [Bool] = []
  private var hasSecrets = false

  /// Creates a redactor that knows the secrets of `files`.
  package init(_ files: [SourceFile] = []) {
    for file in files { learn(file) }
  }

  /// Remembers the secrets of another file.
  package mutating func learn(_ file: SourceFile) {
    learn(SecretScanner.ranges(in: file.bytes), in: file.bytes)
  }

  mutating func learn(_ secrets: [Range<Int>], in bytes: [UInt8]) {
    for range in secrets {
      hasSecrets = true
      guard Self.isDistinctive(bytes[range]) else { continue }
      let text = String(decoding: bytes[range], as: UTF8.self)
      let json = JSONValue.text(text).render().dropFirst().dropLast(2)
      if filter.isEmpty { filter = Array(repeating: false, count: 1 << 12) }
      for value in [Array(text.utf8), Array(json), Array(XMLText.escaped(text).utf8)] {
        values[value.prefix(Self.minDistinctiveLength), default: []].insert(value)
        filter[Self.filterIndex(value, 0)] = true
      }
    }
  }

  /// Returns whether a value is unlikely to also be a word, a number or a hostname.
  private static func isDistinctive(_ value: ArraySlice<UInt8>) -> Bool {
    value.count >= minDistinctiveLength && value.contains(where: \.isLetter)
      && (value.looksGenerated
        || value.contains { !$0.isLowercase && !$0.isDigit && !$0.isOne(of: "-_. ") })
  }

  private static func filterIndex(_ bytes: [UInt8], _ offset: Int) -> Int {
    let head = Int(bytes[offset]) &* 613 &+ Int(bytes[offset + 1]) &* 149
    return (head &+ Int(bytes[offset + 2]) &* 31 &+ Int(bytes[offset + 3])) & 0xFFF
  }

  /// Masks a rendered document of any format. This costs nothing if the inputs have no secrets.
  package func document(_ bytes: [UInt8]) -> [UInt8] {
    hasSecrets ? masked(bytes, source: .document) : bytes
  }

  /// Masks one of haplan's own sentences.
  package func message(_ text: String) -> String {
    String(decoding: masked(Array(text.utf8), source: .message), as: UTF8.self)
  }

  /// Masks the value of a component's flag unless the flag is known to be harmless. An empty name
  /// stands for a fact that is not a flag.
  package static func value(_ value: String, ofFlag name: String) -> String {
    let bytes = Array(value.utf8)
    let isKeyFile = name.hasSuffix("key") && bytes[...].isPath
    let isUnknown = !name.isEmpty && !isKeyFile && !Vocabulary.isHarmless(key: name.utf8)
    let isSecret =
      isUnknown && !Vocabulary.isKeyword(bytes)
      || SecretName(Array(name.utf8)[...])?.holdsSecret(bytes[...]) == true
    let secrets = isSecret ? [bytes.indices] : SecretScanner.ranges(in: bytes, source: .message)
    return secrets.isEmpty ? value : String(decoding: replacing(secrets, in: bytes), as: UTF8.self)
  }

  private func masked(_ bytes: [UInt8], source: SecretScanner.Source) -> [UInt8] {
    Self.replacing(secrets(in: bytes, source: source), in: bytes)
  }

  func secrets(in bytes: [UInt8], source: SecretScanner.Source) -> [Range<Int>] {
    SecretScanner.ranges(in: bytes, source: source) + occurrences(in: bytes)
  }

  /// Returns the text with one mask for each run of secrets.
  static func replacing(_ secrets: [Range<Int>], in bytes: [UInt8]) -> [UInt8] {
    if secrets.isEmpty { return bytes }

    var result: [UInt8] = []
    var next: Int?
    for secret in secrets.filter({ !$0.isEmpty }).sorted(by: { $0.lowerBound < $1.lowerBound }) {
      if secret.lowerBound > next ?? -1 {
        result += bytes[(next ?? 0)..<secret.lowerBound] + mask.utf8
      }
      next = max(next ?? 0, secret.upperBound)
    }
    return result + bytes[(next ?? 0)...]
  }

  /// Returns the text with an asterisk for each byte of a secret, so that offsets stay valid. `DisplayLine` prints
  /// each run of them as one character.
  static func overwriting(_ secrets: [Range<Int>], in bytes: [UInt8]) -> [UInt8] {
    var bytes = bytes
    for index in secrets.joined() { bytes[index] = UInt8(ascii: "*") }
    return bytes
  }

  /// Returns the known values in a text, including those that a message has truncated.
  private func occurrences(in bytes: [UInt8]) -> [Range<Int>] {
    guard !values.isEmpty else { return [] }
    var ranges: [Range<Int>] = []
    var offset = 0
    while offset + Self.minDistinctiveLength <= bytes.count {
      var length = 0
      if filter[Self.filterIndex(bytes, offset)] {
        for value in values[bytes[offset..<offset + Self.minDistinctiveLength]] ?? [] {
          let common = zip(value, bytes[offset...]).prefix { $0 == $1 }.count
          let rest = bytes[(offset + common)...]
          if common == value.count || rest.begins("`") || rest.begins("…") {
            length = max(length, common)
          }
        }
      }
      if length > 0 { ranges.append(offset..<offset + length) }
      offset += max(1, length)
    }
    return ranges
  }
}
