internal import Syntax
internal import SystemCalls

#if canImport(Glibc)
  internal import Glibc
#else
  internal import Darwin
#endif

/// The text of an input. An input over the size limit is streamed through `ListFilter`.
struct InputText {
  /// The maximum size of a streamed input. A dump of 5,000 nodes and 150,000 pods has about 1.5 GB.
  static let maxStreamBytes = 16 << 30

  let bytes: [UInt8]
  /// The original positions, if the input was filtered.
  var sourceMap: SourceMap?

  /// Reads a file of a tree. Only one on disk can be streamed.
  static func read(_ path: String, in tree: any FileTree) throws(System.Failure) -> InputText {
    if tree.isOnDisk { return try read(path) }
    return InputText(bytes: try tree.read(path, limit: SyntaxLimits.fileBytes))
  }

  /// Reads a file or a named pipe.
  static func read(_ path: String) throws(System.Failure) -> InputText {
    try System.withFile(path) { (descriptor, size) throws(System.Failure) in
      let limit = SyntaxLimits.fileBytes
      guard let size, size <= limit else { return try read(descriptor: descriptor) }
      return InputText(bytes: try System.read(descriptor: descriptor, expected: size, limit: limit))
    }
  }

  /// Reads a descriptor to its end.
  static func read(descriptor: Int32) throws(System.Failure) -> InputText {
    try read { () throws(System.Failure) in
      guard let part = System.readSome(descriptor) else {
        throw System.Failure(message: "cannot be read: \(String(cString: strerror(errno)))")
      }
      return part
    }
  }

  /// Reads the parts that `next` returns, up to an empty one.
  static func read(
    limit: Int = SyntaxLimits.fileBytes, streamLimit: Int = maxStreamBytes,
    next: () throws(System.Failure) -> [UInt8]
  ) throws(System.Failure) -> InputText {
    var part: [UInt8] = []
    while part.count <= limit {
      let more = try next()
      if more.isEmpty { return InputText(bytes: part) }
      part += more
    }
    var filter = ListFilter(limit: limit)
    var total = 0
    while true {
      total += part.count
      guard total <= streamLimit else {
        throw System.Failure(
          message: "is larger than \(streamLimit >> 30) GiB, the limit for a Kubernetes List")
      }
      do throws(ListFilter.Failure) {
        if part.isEmpty { try filter.finish() } else { try filter.append(part) }
      } catch {
        throw System.Failure(message: message(for: error, limit: limit))
      }
      if part.isEmpty { break }
      part = try next()
    }
    let anchors = filter.text.anchors.map {
      SourceMap.Anchor(
        keptOffset: $0.keptOffset, line: $0.line, column: $0.column, offset: $0.offset)
    }
    return InputText(bytes: filter.text.bytes, sourceMap: SourceMap(anchors))
  }

  private static func message(for failure: ListFilter.Failure, limit: Int) -> String {
    switch failure {
    case .tooLarge: "is larger than \(limit >> 20) MiB"
    case .keepsTooMuch:
      "has more than \(limit >> 20) MiB of objects that haplan uses: "
        + "select fewer with `kubectl get -n` or `-l`, or check `live:` instead"
    case .truncated(let line): "is truncated: the list breaks off after line \(line)"
    case .malformed(let line):
      "is not valid JSON: expected a comma and an object after the item that ends on line \(line)"
    }
  }
}

extension InputList {
  /// Returns whether only part of an input is in memory.
  package func isFiltered(_ path: String) -> Bool {
    inputs.contains { $0.file.path == path && $0.file.sourceMap != nil }
  }
}
