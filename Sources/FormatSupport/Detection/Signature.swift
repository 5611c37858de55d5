internal import Syntax

/// The words that a text must contain for a reader to apply. One pass finds those of all signatures.
///
/// A signature must also match a paste that contains such a text, so it relies on words rather than on
/// the layout of the file.
package struct Signature: Sendable, ExpressibleByStringLiteral {
  /// One node of the expression. The nodes are stored flat, because every file evaluates hundreds.
  fileprivate enum Node {
    case word(id: UInt64)
    /// Any or all of the operands in the following `length` nodes.
    case group(needsAll: Bool, length: Int)
    case test(index: Int)
  }

  fileprivate var nodes: [Node] = []
  fileprivate var tests: [@Sendable (FormatInput) -> Bool] = []
  /// The words that the scanner must look for.
  package private(set) var words: [WordScanner.Word] = []

  package init(stringLiteral word: String) { self = .words([word]) }

  private init() {}

  package init(_ parts: [Signature], needsAll: Bool = false) {
    nodes = [.group(needsAll: needsAll, length: parts.reduce(0) { $0 + $1.nodes.count })]
    for part in parts {
      for node in part.nodes {
        if case .test(let index) = node {
          nodes.append(.test(index: tests.count + index))
        } else {
          nodes.append(node)
        }
      }
      tests += part.tests
      words += part.words
    }
  }

  /// Matches if any of the parts does.
  package static func any(_ parts: Signature...) -> Signature { Signature(parts) }

  /// Matches if all of the parts do.
  package static func all(_ parts: Signature...) -> Signature { Signature(parts, needsAll: true) }

  /// Matches any of these words, which need at least three bytes each.
  package static func words(_ words: some Sequence<String>, areKeys: Bool = false) -> Signature {
    var signature = Signature()
    signature.words = words.map { WordScanner.Word($0, isKey: areKeys) }
    signature.nodes = signature.words.map { .word(id: $0.id) }
    if signature.nodes.count != 1 {
      signature.nodes.insert(.group(needsAll: false, length: signature.nodes.count), at: 0)
    }
    return signature
  }

  /// Matches any of these names as a YAML or JSON key, at any depth.
  package static func key(_ names: String...) -> Signature { words(names, areKeys: true) }

  /// A condition that words cannot express. Put it last, so that only few files pay for it.
  package static func test(_ isMet: @escaping @Sendable (FormatInput) -> Bool) -> Signature {
    var signature = Signature()
    (signature.nodes, signature.tests) = ([.test(index: 0)], [isMet])
    return signature
  }

  /// Matches punctuation that is too short for the scanner.
  package static func mark(_ bytes: StaticString) -> Signature { test { $0.contains(bytes) } }

  /// Matches text that has such a line, unless the file is a manifest, which holds no tables.
  package static func line(_ isWanted: @escaping @Sendable (UnsafeBufferPointer<UInt8>) -> Bool)
    -> Signature
  {
    .test { !$0.outline.isManifest && $0.file.hasLine(where: isWanted) }
  }

  /// Returns whether a text that is not a file of its own matches.
  package func appears(in bytes: [UInt8]) -> Bool {
    FormatInput(parsing: SourceFile(id: FileID(0), path: "", bytes: bytes)).matches(self)
  }
}

extension FormatInput {
  /// Returns whether the file matches a signature, which must be part of its catalog's `signatures`.
  /// A file with only specs matches none.
  package func matches(_ signature: @autoclosure () -> Signature) -> Bool {
    if hasOnlySpecs { return false }
    let signature = signature()
    let hasCatalog = formats != NoFormats.self
    assert(
      !hasCatalog || signature.words.allSatisfy(formats.scanner.looksFor), "undeclared signature")
    let found = hasCatalog ? foundWords : WordScanner(signature.words).scan(file.bytes)
    return signature.nodes.withUnsafeBufferPointer { nodes in
      func holds(at start: Int) -> Bool {
        switch nodes[start] {
        case .word(let id): return found.contains(id)
        case .test(let index): return signature.tests[index](self)
        case .group(let needsAll, let length):
          var place = start + 1
          while place <= start + length {
            if holds(at: place) != needsAll { return !needsAll }
            if case .group(_, let length) = nodes[place] { place += length }
            place += 1
          }
          return needsAll
        }
      }
      return holds(at: 0)
    }
  }

  /// Returns how certain it is that the file is in a format.
  package func detection(of format: any Format.Type) -> Detection {
    let isOurs = hasOnlySpecs && format.traits.contains(.readsSpecs)
    return isOurs || matches(format.signature) ? format.detect(self) : .none
  }

  /// Returns whether the file may be in a format.
  package func mayBe(_ format: any Format.Type) -> Bool { detection(of: format) != .none }
}
