internal import Syntax

/// What a text must contain for a reader to apply. The words of all signatures are found in one pass.
///
/// A signature must also match a paste that contains such a text, so it relies on words rather than on
/// the layout of the file.
package enum Signature: Sendable, ExpressibleByStringLiteral {
  case word(WordScanner.Word)
  case anyOf([Signature])
  case allOf([Signature])
  /// A condition that words cannot express. Put it last, so that only few files pay for it.
  case test(@Sendable (FormatInput) -> Bool)

  package init(stringLiteral word: StaticString) {
    self =
      word.utf8CodeUnitCount < WordScanner.minLength
      ? .test { $0.contains(word) } : .word(WordScanner.Word("\(word)"))
  }

  static func any(_ parts: Signature...) -> Signature { .anyOf(parts) }

  static func all(_ parts: Signature...) -> Signature { .allOf(parts) }

  /// Matches any of these words.
  static func words(_ words: some Sequence<String>) -> Signature {
    .anyOf(words.map { .word(WordScanner.Word($0)) })
  }

  /// Matches any of these names as a YAML or JSON key, at any depth.
  static func key(_ names: String...) -> Signature { keys(names) }

  static func keys(_ names: some Sequence<String>) -> Signature {
    .anyOf(names.map { .word(WordScanner.Word($0, isKey: true)) })
  }

  /// Matches text that has such a line, unless the file is a manifest, which holds no tables.
  static func line(_ isWanted: @escaping @Sendable (UnsafeBufferPointer<UInt8>) -> Bool)
    -> Signature
  {
    .test { input in
      !input.outline.isManifest
        && input.file.bytes.withUnsafeBufferPointer { bytes in
          input.file.lines.contains { isWanted(UnsafeBufferPointer(rebasing: bytes[$0])) }
        }
    }
  }

  /// The words that the scanner must look for.
  var words: [WordScanner.Word] {
    switch self {
    case .word(let word): [word]
    case .anyOf(let parts), .allOf(let parts): parts.flatMap(\.words)
    case .test: []
    }
  }

  /// Returns whether a text that is not a file of its own matches.
  func appears(in bytes: [UInt8]) -> Bool {
    FormatInput(SourceFile(id: FileID(0), path: "", bytes: bytes)).matches(self)
  }
}

extension FormatInput {
  /// Returns whether the file matches a signature, which must be part of `Formats.signatures`.
  func matches(_ signature: Signature) -> Bool {
    switch signature {
    case .word(let word):
      assert(Formats.scanner.ids.contains(word.id), "no reader declares `\(word.text)`")
      return foundWords.contains(word.id)
    case .anyOf(let parts): return parts.contains(where: matches)
    case .allOf(let parts): return parts.allSatisfy(matches)
    case .test(let isMet): return isMet(self)
    }
  }

  /// Returns how certain it is that the file is in a format.
  func detection(of format: any Format.Type) -> Detection {
    matches(format.signature) ? format.detect(self) : .none
  }

  /// Returns whether the file may be in a format.
  func mayBe(_ format: any Format.Type) -> Bool { detection(of: format) != .none }
}
