internal import Syntax

/// The words that a text must contain for a reader to apply. One pass finds those of all signatures.
///
/// A signature must also match a paste that contains such a text, so it relies on words rather than on
/// the layout of the file.
package struct Signature: Sendable, ExpressibleByStringLiteral {
  fileprivate enum Condition: Sendable {
    case anyWord([WordScanner.Word])
    case group([Condition], needsAll: Bool)
    case test(@Sendable (FormatInput) -> Bool)

    var words: [WordScanner.Word] {
      switch self {
      case .anyWord(let words): words
      case .group(let parts, _): parts.flatMap(\.words)
      case .test: []
      }
    }

    /// The conditions of which this one needs any, without nesting.
    var alternatives: [Condition] {
      if case .group(let parts, needsAll: false) = self { parts } else { [self] }
    }

    /// Returns a condition that is met if any part is. Their plain words become one list, which is tried first.
    static func any(of parts: [Condition]) -> Condition {
      var words: [WordScanner.Word] = []
      var others: [Condition] = []
      for part in parts.flatMap(\.alternatives) {
        if case .anyWord(let more) = part { words += more } else { others.append(part) }
      }

      if others.isEmpty { return .anyWord(words) }
      return .group(words.isEmpty ? others : [.anyWord(words)] + others, needsAll: false)
    }

    func isMet(by input: FormatInput, _ found: WordScanner.Found) -> Bool {
      switch self {
      case .anyWord(let words): found.contains(anyOf: words)
      case .group(let parts, needsAll: true): parts.allSatisfy { $0.isMet(by: input, found) }
      case .group(let parts, needsAll: false): parts.contains { $0.isMet(by: input, found) }
      case .test(let isMet): isMet(input)
      }
    }
  }

  fileprivate let condition: Condition

  /// The words that the scanner must look for.
  package var words: [WordScanner.Word] { condition.words }

  package init(stringLiteral word: String) { self = .words([word]) }

  private init(condition: Condition) { self.condition = condition }

  package init(_ parts: [Signature], needsAll: Bool = false) {
    let conditions = parts.map(\.condition)
    condition = needsAll ? .group(conditions, needsAll: true) : .any(of: conditions)
  }

  /// Matches if any of the parts does.
  package static func any(_ parts: Signature...) -> Signature { Signature(parts) }

  /// Matches if all of the parts do.
  package static func all(_ parts: Signature...) -> Signature { Signature(parts, needsAll: true) }

  /// Matches any of these words, which need at least three bytes each.
  package static func words(
    _ words: some Sequence<String>, areKeys: Bool = false, ignoringCase: Bool = false
  ) -> Signature {
    Signature(
      condition: .anyWord(words.map { .init($0, isKey: areKeys, ignoresCase: ignoringCase) }))
  }

  /// Matches any of these names as a YAML or JSON key, at any depth.
  package static func key(_ names: String...) -> Signature { words(names, areKeys: true) }

  /// A condition that words cannot express. Put it last, so that only few files pay for it.
  package static func test(_ isMet: @escaping @Sendable (FormatInput) -> Bool) -> Signature {
    Signature(condition: .test(isMet))
  }

  /// Matches punctuation that is too short for the scanner.
  package static func mark(_ bytes: StaticString) -> Signature { test { $0.contains(bytes) } }

  /// Returns whether a text that is not a file of its own matches. Without a catalog that has this
  /// signature, each call builds a scanner.
  package func appears(in bytes: [UInt8], formats: (any FormatCatalog.Type)? = nil) -> Bool {
    let file = SourceFile(id: FileID(0), path: "", bytes: bytes)
    return FormatInput(file, formats: formats ?? NoFormats.self).matches(self)
  }
}

extension FormatInput {
  /// Returns whether the file matches a signature, which must be part of its catalog's `signatures`.
  /// A file with only specs matches none.
  package func matches(_ signature: @autoclosure () -> Signature) -> Bool {
    if hasOnlySpecs { return false }
    let signature = signature()
    let hasCatalog = formats != NoFormats.self
    // The check is slow, so only the law that turns the shortcuts off makes it.
    assert(
      usesShortcuts || !hasCatalog || signature.words.allSatisfy(formats.scanner.looksFor),
      "undeclared signature")
    let found = hasCatalog ? foundWords : WordScanner(signature.words).scan(file.bytes)
    return signature.condition.isMet(by: self, found)
  }

  /// Whether the file matches any of its catalog's signatures.
  var matchesCatalog: Bool { formats.signatures.condition.isMet(by: self, foundWords) }

  /// Returns how certain it is that the file is in a format.
  package func detection(of format: any Format.Type) -> Detection {
    if let known = detections[ObjectIdentifier(format)] { return known }

    let isOurs = hasOnlySpecs && format.traits.contains(.readsSpecs)
    guard isOurs || !usesShortcuts || matches(format.signature) else { return .none }

    let detection = format.detect(self)
    detections[ObjectIdentifier(format)] = detection
    return detection
  }

  /// Returns whether the file may be in a format.
  package func mayBe(_ format: any Format.Type) -> Bool { detection(of: format) != .none }
}
