internal import ClusterModel
package import FormatSupport
package import Syntax

/// Extracts the files embedded in a script or in documentation. The surrounding text is blanked
/// out, so that byte offsets still match the original file.
package struct EmbeddedFiles {
  /// The maximum number of bytes copied per script, which bounds the cost of thousands of heredocs.
  static let maxBytes = 1 << 24

  private let file: SourceFile
  private let formats: any FormatCatalog.Type
  private var remainingBytes = EmbeddedFiles.maxBytes
  /// A missing fact for each manifest of a supported program that was read and does not parse.
  private(set) var unparsedManifests: [MissingFact] = []

  package init(of file: SourceFile, formats: any FormatCatalog.Type) {
    self.file = file
    self.formats = formats
  }

  /// Returns a written file as a source file that ends at its last span, or `nil` if over budget.
  package mutating func file(of item: WrittenFile) -> SourceFile? {
    guard let text = text(of: item) else { return nil }
    return SourceFile(id: text.id, path: text.path, bytes: text.bytes, variables: item.variables)
  }

  private mutating func text(of item: WrittenFile) -> SourceFile? {
    let path = item.path
    let ranges = item.places.filter { $0.file == file.id }.map {
      $0.range.clamped(to: 0..<file.bytes.count)
    }
    guard let last = ranges.last, ranges.allSatisfy({ !$0.isEmpty }),
      last.upperBound <= remainingBytes
    else { return nil }
    remainingBytes -= last.upperBound
    if ranges.count == 1 {
      let text = maskingCommandSubstitutions(file.excerpt(last, path: path), last)
      // `---` separates YAML documents only in the first column.
      let isIndented = [" ---\n", "\t---\n", "\n\t"].contains {
        ByteSearch.firstIndex(of: $0, in: text.bytes, from: text.textStart) != nil
      }
      return isIndented ? text.withoutIndentation ?? text : text
    }
    var bytes = [UInt8](repeating: 0x20, count: last.upperBound)
    for range in ranges {
      bytes.replaceSubrange(range, with: file.bytes[range])
      // The neighboring bytes were quotes or spaces, so they can become line breaks.
      if range.lowerBound > 0 { bytes[range.lowerBound - 1] = 0x0A }
      if range.upperBound < bytes.count { bytes[range.upperBound] = 0x0A }
    }
    return maskingCommandSubstitutions(
      SourceFile(id: file.id, path: path ?? file.path, bytes: bytes), last)
  }

  /// Returns the text with each command substitution, such as `$(… | awk '{print $5}')`, turned
  /// into a single word.
  private func maskingCommandSubstitutions(_ text: SourceFile, _ range: Range<Int>) -> SourceFile {
    guard ByteSearch.contains("$(", in: text.bytes) else { return text }
    var bytes = text.bytes
    var depth = 0
    for place in range where place > 0 {
      let byte = bytes[place]
      if byte == 0x0A { depth = 0 }
      let isInSubstitution = depth > 0 || bytes[place - 1] == UInt8(ascii: "$")
      if byte == UInt8(ascii: "("), isInSubstitution { depth += 1 }
      if byte == UInt8(ascii: ")"), depth > 0 { depth -= 1 }
      if depth > 0, "{}\"' ".utf8.contains(byte) { bytes[place] = UInt8(ascii: "_") }
    }
    return SourceFile(id: text.id, path: text.path, bytes: bytes)
  }

  /// Reads the documents in a code block.
  mutating func read(shown text: MappedText) -> ReadResult {
    read(WrittenFile(path: nil, places: [text.span], text: text))
  }

  /// Reads the documents in a written file. Shell expansion may still resolve the reported
  /// problems.
  mutating func read(_ item: WrittenFile) -> ReadResult {
    var result = ReadResult()
    guard Self.signature.appears(in: item.text?.bytes ?? []), let file = file(of: item) else {
      return result
    }
    let input = FormatInput(file, formats: formats)
    for format in formats.detected(in: input)
    where !format.traits.contains(.neverEmbedded)
      && (item.path != nil || !format.traits.contains(.embeddedOnlyAsFile))
    {
      result.merge(format.read(input))
    }

    let isWorkload = ["Pod", "DaemonSet"].contains { input.outline.has(kind: $0) }
    if result.isRecognized, isWorkload, let stop = input.documents.stop {
      unparsedManifests.append(
        MissingFact(
          unparsedManifest: item.path, isKubeVIP: input.contains("kube-vip"), at: stop,
          in: self.file))
    }
    return result
  }

  /// The formats that are worth looking for inside another file.
  static let signature: Signature = .any(
    "apiVersion", "initial-cluster", "listen-client-urls", "tls-san", "cluster-init",
    "datastore-endpoint", "backend ", "listen ", "upstream", "vrrp_instance", "cluster_init",
    "controlplane", "controlPlane:", "kube_control_plane", "kube-master", "[etcd", "[master",
    "[server", "ETCD_INITIAL_CLUSTER")
}
