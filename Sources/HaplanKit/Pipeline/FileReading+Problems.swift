internal import ClusterModel
internal import Discovery
internal import FormatRegistry
internal import FormatSupport
internal import HaplanFormats
internal import Settings
internal import Syntax

extension FileReading {
  /// Returns a problem if a file is empty, binary, or haplan's own config.
  static func unreadableProblem(_ file: SourceFile) -> InputProblem? {
    if ConfigurationFinder.isName(file.name) {
      return InputProblem("this is haplan's own config file, not a cluster config", nil)
    }
    if file.bytes.isEmpty || file.bytes.allSatisfy({ $0 == 0x20 || (0x09...0x0D).contains($0) }) {
      return InputProblem("the file is empty", nil)
    }
    guard let offset = ByteSearch.firstIndex(of: 0, in: file.bytes), offset < 1 << 16 else {
      return nil
    }
    let fault =
      if Compression.isCompressed(file.bytes) {
        "is compressed: decompress it first"
      } else if TextEncoding.hasByteOrderMark(file.bytes) {
        "is not valid UTF-16: save it as UTF-8"
      } else {
        "is binary"
      }
    return InputProblem("the file \(fault)", Span(file.id, offset, offset + 1))
  }

  /// Returns a problem for the first byte that is not valid UTF-8.
  static func encodingProblem(in file: SourceFile) -> InputProblem? {
    guard let offset = firstInvalidUTF8(file.bytes) else { return nil }
    let byte = String(file.bytes[offset], radix: 16, uppercase: true)
    return InputProblem(
      "the file is not UTF-8: invalid byte 0x\(byte)", Span(file.id, offset, offset + 1))
  }

  private static func firstInvalidUTF8(_ bytes: [UInt8]) -> Int? {
    // Validation is nearly free for ASCII. The slow search runs only if it fails.
    if ByteSearch.isASCII(bytes) || String(validating: bytes, as: UTF8.self) != nil {
      return nil
    }
    var decoder = UTF8()
    var iterator = bytes.makeIterator()
    var offset = 0
    while true {
      switch decoder.decode(&iterator) {
      case .scalarValue(let scalar): offset += UTF8.width(scalar)
      case .emptyInput: return nil
      case .error: return min(offset, bytes.count - 1)
      }
    }
  }

  /// Returns the problem with a named file in no supported format, such as a syntax error or
  /// template syntax. Returns `nil` if the file is simply unrelated.
  static func problemOfUnsupported(_ input: FormatInput) -> InputProblem? {
    if let problem = encodingProblem(in: input.file) { return problem }
    if let problem = input.controlFlow { return problem }
    if let place = unversionedKindSpan(input) {
      return InputProblem(
        "apiVersion is missing: a spec must start with `apiVersion: \(ClusterSchema.apiVersion)`",
        place
      )
    }
    guard !input.isPage, looksLikeDocument(input), let problem = input.documents.problems.first
    else { return nil }
    return problem.span.flatMap { TemplateScan.expression(in: input.file, before: $0) }.map {
      InputProblem("this file is a template; render it first", $0)
    } ?? problem
  }

  /// Returns the next step for a file that has an error message instead of config.
  static func problemOfPastedError(_ input: FormatInput) -> InputProblem? {
    let name = input.file.name.inLowercase
    if [".yaml", ".yml", ".json"].contains(where: name.hasSuffix) { return nil }
    if let error = input.file.knownError() {
      // An excerpt would mask most words of the error, so the problem is about the whole file.
      return InputProblem(
        "this error means that \(error.value.meaning); \(error.value.next())",
        Span(error.span.file, 0, 0))
    }
    let isPaste =
      !name.hasSubstring(".") || [".txt", ".log", ".out"].contains(where: name.hasSuffix)
    guard isPaste, !input.outline.hasObjects, let place = input.file.unknownError else {
      return nil
    }
    return InputProblem(
      "this error is not one that haplan recognizes; pass the output of `kubectl get nodes -o wide` and "
        + "`\(EtcdQuery.clusterStatus.rawValue)`, or run `haplan status --ssh NODE,NODE,NODE`",
      place)
  }

  /// Returns the location of `kind` in a spec or plan request that has no `apiVersion`.
  private static func unversionedKindSpan(_ input: FormatInput) -> Span? {
    guard input.contains("kind"), let root = input.documents.documents.first?.root,
      root.kind == .mapping, root["apiVersion"] == nil, let kind = root["kind"],
      [ClusterSchema.kind, "PlanRequest"].contains(kind.text), root["spec"] != nil
    else { return nil }
    return kind.span
  }

  /// Returns whether a file is probably meant to be YAML or JSON, based on its name or an
  /// `apiVersion` key.
  private static func looksLikeDocument(_ input: FormatInput) -> Bool {
    let name = input.file.name.inLowercase
    if SourceCodeDetector.isName(input.file.name) { return false }
    return [".yaml", ".yml", ".json"].contains { name.hasSuffix($0) }
      || input.contains("apiVersion") || !name.hasSubstring(".")
  }
}
