internal import ClusterModel
internal import FormatRegistry
internal import FormatSupport
internal import InputLoading
internal import ProjectConfig
internal import SpecFormats
internal import Syntax

extension FileReading {
  /// Returns a problem if a file is empty, binary, or haplan's own config.
  static func unreadableProblem(_ file: SourceFile) -> InputProblem? {
    if ConfigurationFinder.isName(file.name) {
      return InputProblem("this is haplan's own config file, not a cluster config", nil)
    }
    if file.bytes.allSatisfy(isASCIIWhitespace) {
      return InputProblem("the file is empty", nil)
    }

    // A NUL byte near the start shows that the file is not UTF-8 text.
    let maxNULOffset = 64 * 1024
    guard let offset = ByteSearch.firstIndex(of: 0, in: file.bytes), offset < maxNULOffset else {
      return nil
    }
    let fault =
      if [".xlsx", ".xlsm", ".xls", ".ods"].contains(where: file.name.inLowercase.hasSuffix) {
        "is a spreadsheet workbook: save it as CSV"
      } else if Compression.isCompressed(file.bytes) {
        "is compressed: decompress it first"
      } else if TextEncoding.hasByteOrderMark(file.bytes) {
        "is not valid UTF-16: save it as UTF-8"
      } else {
        "is binary, or UTF-16 without a byte order mark: save it as UTF-8"
      }
    return InputProblem("the file \(fault)", Span(file.id, offset, offset + 1))
  }

  /// Returns whether a byte is a space, a tab, a line break, a vertical tab or a form feed.
  private static func isASCIIWhitespace(_ byte: UInt8) -> Bool {
    byte == 0x20 || (0x09...0x0D).contains(byte)
  }

  /// Returns the problem with a named file in no supported format, such as a syntax error or
  /// template syntax. Returns `nil` if the file is simply unrelated.
  static func problemOfUnsupported(_ input: FormatInput) -> InputProblem? {
    // A list of servers checks the values that it uses.
    if !input.isSpreadsheet, let problem = input.file.encodingProblem { return problem }
    if let templateProblem = input.controlFlow { return templateProblem }
    if let kindSpan = unversionedKindSpan(input) {
      return InputProblem(
        "apiVersion is missing: a spec must start with `apiVersion: \(ClusterSchema.apiVersion)`",
        kindSpan
      )
    }

    // A syntax error means nothing in a file that was never meant to be YAML or JSON.
    guard !input.isPage, looksLikeDocument(input), let syntaxError = input.documents.problems.first
    else { return nil }

    // If an unquoted `{{ … }}` precedes the error, report that cause instead of its symptom.
    if let errorSpan = syntaxError.span,
      let expression = TemplateScan.expression(in: input.file, before: errorSpan)
    {
      return InputProblem("this file is a template; render it first", expression)
    }
    return syntaxError
  }

  /// Returns a problem that gives the next step, if a file has an error message instead of config.
  static func problemOfPastedError(_ input: FormatInput) -> InputProblem? {
    let name = input.file.name.inLowercase
    let isYAMLOrJSON = [".yaml", ".yml", ".json"].contains(where: name.hasSuffix)
    // Such a file is meant as config, even if it quotes an error.
    if isYAMLOrJSON { return nil }

    if let error = input.file.knownError(includesNormal: true) {
      // An excerpt would mask most words of the error, so the problem is about the whole file.
      return InputProblem(
        "this \(error.value.isNormal ? "line" : "error") means that \(error.value.meaning); \(error.value.next())",
        Span(error.span.file, 0, 0))
    }

    // An unknown error is weaker evidence, so it counts only in a file that looks like saved output.
    let isSavedOutput =
      !name.hasSubstring(".") || [".txt", ".log", ".out"].contains(where: name.hasSuffix)
    guard isSavedOutput, !input.outline.hasObjects, let errorSpan = input.file.unknownError else {
      return nil
    }
    return InputProblem(
      "this error is not one that haplan recognizes; pass the output of `kubectl get nodes -o wide` and "
        + "`\(EtcdQuery.clusterStatus.rawValue)`, or run `haplan status --ssh NODE,NODE,NODE`",
      errorSpan)
  }

  /// Returns the location of `kind` in a spec or plan request that has no `apiVersion`.
  private static func unversionedKindSpan(_ input: FormatInput) -> Span? {
    // The text search avoids parsing a file that cannot match.
    guard input.contains("kind"), let root = input.documents.documents.first?.root,
      root.kind == .mapping
    else { return nil }
    guard root["apiVersion"] == nil, let kind = root["kind"] else { return nil }

    let isHaplanKind = [ClusterSchema.kind, "PlanRequest"].contains(kind.text)
    return isHaplanKind && root["spec"] != nil ? kind.span : nil
  }

  /// Returns whether a file is probably meant to be YAML or JSON, because it has such an extension,
  /// no extension, or an `apiVersion` key. Source code never is, although it may embed a manifest.
  private static func looksLikeDocument(_ input: FormatInput) -> Bool {
    let name = input.file.name.inLowercase
    if SourceCodeDetector.isName(input.file.name) { return false }
    return [".yaml", ".yml", ".json"].contains { name.hasSuffix($0) }
      || input.contains("apiVersion") || !name.hasSubstring(".")
  }
}
