internal import Syntax

/// The top-level keys of a file's documents, found in one pass without parsing so that format
/// detection is cheap. The outline can be wrong for unusual files (an unindented key in a block
/// scalar, or a `kind` whose value is on the next line), so the reader has the final say.
package struct FileOutline: Sendable {
  /// The maximum number of keys kept per file, far more than any real file has.
  static let maxKeys = 100_000

  /// The top level of one document.
  package struct Document: Sendable {
    /// The `apiVersion`, or an empty string.
    package internal(set) var apiVersion = ""
    /// The `kind`, or an empty string.
    package internal(set) var kind = ""
    /// Whether this is truncated kubectl output: a list without the `kind` that kubectl prints last.
    package var isCut = false
    let bytes: [UInt8]
    var keyRanges: [Range<Int>] = []

    init(of bytes: [UInt8]) { self.bytes = bytes }

    /// Whether the document has a `kind` or an `apiVersion`, like a Kubernetes object.
    package var isObject: Bool { !kind.isEmpty || !apiVersion.isEmpty }

    /// Whether the document has any top-level key, unlike a list.
    package var hasKeys: Bool { !keyRanges.isEmpty }

    /// The top-level keys in source order, without quotes.
    package var keys: [String] {
      keyRanges.map { String(decoding: bytes[$0], as: UTF8.self) }
    }

    /// Whether the document has this top-level key.
    package func has(_ key: String) -> Bool {
      let length = key.utf8.count
      return keyRanges.contains { place in
        place.count == length && ByteSearch.isEqual(bytes, place, key)
      }
    }
  }

  package private(set) var documents: [Document] = []
  /// Whether the file consists of Kubernetes objects in YAML, with nothing else at the top level.
  package private(set) var isManifest = false

  /// Scans a range of bytes that starts after any byte order mark.
  init(_ bytes: [UInt8], _ range: Range<Int>, isJSON: Bool) {
    (documents, isManifest) = bytes.withUnsafeBufferPointer { buffer in
      var scan = OutlineScanner(buffer, range.clamped(to: bytes.indices), of: bytes)
      let documents = isJSON ? scan.readJSON() : scan.readYAML()
      return (documents, !isJSON && !documents.isEmpty && !scan.hasOtherText)
    }
  }

  /// Whether any document has a `kind` or an `apiVersion`.
  package var hasObjects: Bool { contains(where: \.isObject) }

  /// Whether any document satisfies the predicate.
  package func contains(where isWanted: (Document) -> Bool) -> Bool {
    for index in documents.indices where isWanted(documents[index]) { return true }
    return false
  }

  /// Whether a document has this kind and an `apiVersion` that starts with `group`.
  package func has(kind: String, of group: String = "") -> Bool {
    contains { $0.kind == kind && $0.apiVersion.hasPrefix(group) }
  }

  /// Whether a document's `apiVersion` starts with `group`.
  package func has(group: String) -> Bool { contains { $0.apiVersion.hasPrefix(group) } }

  /// Whether a document's `apiVersion` starts with any of `groups`.
  package func has(anyGroup groups: [String]) -> Bool { groups.contains(where: has(group:)) }

  /// Whether a document has this top-level key.
  package func has(key: String) -> Bool { contains { $0.has(key) } }
}
