package import ClusterModel
internal import FormatSupport
package import Syntax

/// The evidence around the output in a paste: etcdctl's certificate paths, and kubectl's errors.
enum PastedEvidence {
  private static let maxLines = 20_000
  /// The number of lines at the end of a paste that are looked up in the table of errors.
  fileprivate static let maxErrorLines = 2_000
  /// The starts of kubectl's errors for an API that does not work, as opposed to a bad request.
  fileprivate static let apiErrors = [
    "Error from server: etcdserver:", "Error from server (Timeout)",
    "Error from server (ServiceUnavailable)",
    "Error from server (InternalError): an error on the server",
    "Error from server: rpc error", "Unable to connect to the server",
    "The connection to the server",
  ]

  fileprivate static let errorWords: Set<String> = [
    "error", "err", "failed", "failure", "unable", "cannot", "couldn", "fatal", "panic", "refused",
    "denied", "forbidden", "unauthorized", "unavailable", "exceeded", "timed", "dial", "x509",
    "etcdserver",
  ]

  /// Adds the evidence to the fragments that were read from the same file.
  static func note(in parts: inout [ClusterFragment], of file: SourceFile) {
    guard let first = parts.firstIndex(where: \.isLive), !file.looksLikeJSON else { return }
    if parts[first].stated.management == nil, let tool = certificateOwner(in: file) {
      parts[first].stated.management = Management(tool, evidence: .certificatePaths)
    }
    let lists = parts.indices.filter { parts[$0].isLive && parts[$0].format == .nodeDump }
    guard let end = lists.map({ Int(parts[$0].anchor.start) }).max(),
      let error = apiError(in: file, after: end)
    else { return }
    for index in lists {
      parts[index].stated.presence.sightings = []
      parts[index].stated.outages = nil
    }
    if error.value.hasSubstring("etcdserver:") {
      parts[lists[0]].stated.outages = [
        .ofEtcd(.stalled, "etcd did not respond to the last kubectl command", at: error.span)
      ]
    }
  }

  /// Records the known error in a paste. An object's status and a repository's documentation only quote errors.
  static func noteError(in parts: inout [ClusterFragment], of input: FormatInput) {
    guard let first = parts.firstIndex(where: \.isLive), !input.looksLikeJSON,
      !input.outline.hasObjects,
      input.isNamed || !input.isPage
    else { return }
    let lastList = parts.filter { $0.format == .nodeDump }.map { Int($0.anchor.start) }.max()
    parts[first].stated.presence.pastedError = input.file.knownError(lastAnswer: lastList ?? 0)
    // Beside such an error, a Ready node alone does not show that its etcd member is up.
    guard parts[first].stated.presence.pastedError != nil,
      parts.allSatisfy({ $0.format == .nodeDump })
    else { return }
    for index in parts.indices { parts[index].stated.presence.sightings = [] }
  }

  private static func certificateOwner(in file: SourceFile) -> ManagingTool? {
    file.lines.prefix(maxLines).filter { $0.count < 2000 }.firstResult { line in
      let words = file.wordRanges(in: line).map(file.located)
      let path = (words.value(of: "--cacert") ?? words.value(of: "ETCDCTL_CACERT"))?.value
      return path.flatMap { ManagingTool(certificatePath: String($0.drop { "'\"".contains($0) })) }
    }
  }

  /// kubectl tries localhost:8080 if it has no kubeconfig, which says nothing about the cluster.
  private static func apiError(in file: SourceFile, after offset: Int) -> Located<String>? {
    file.lines.prefix(maxLines).filter { line in
      line.lowerBound > offset && apiErrors.contains { file.bytes[line].starts(with: $0.utf8) }
    }.map(file.located).last {
      !$0.value.hasSubstring("localhost:8080") && !$0.value.hasSubstring("metrics")
    }
  }
}

extension SourceFile {
  /// Returns the known error that is closest to the cause. kubectl's errors before the offset of
  /// `lastAnswer` are over, because the API has answered since.
  package func knownError(lastAnswer: Int = 0, includesNormal: Bool = false) -> Located<KnownError>?
  {
    let found = lines.suffix(PastedEvidence.maxErrorLines).compactMap {
      line -> Located<KnownError>? in
      let text = located(line)
      let isOver =
        line.lowerBound < lastAnswer
        && PastedEvidence.apiErrors.contains(where: text.value.hasPrefix)
      guard !isOver, !text.value.hasSubstring("grep ") else { return nil }
      return KnownError.first(in: text.value).map { Located($0, text.span) }
    }
    return KnownError.all.filter { includesNormal || !$0.isNormal }.firstResult { error in
      found.last { $0.value == error }
    }
  }

  /// The last line that reads like an error message, unless other lines show that the text is YAML.
  package var unknownError: Span? {
    let recent = lines.suffix(PastedEvidence.maxErrorLines).map(located)
    let entries = recent.count { line in
      line.value.split(separator: " ").first?.hasSuffix(":") == true && !Self.isError(line.value)
    }
    return entries > 1 ? nil : recent.last { Self.isError($0.value) }?.span
  }

  /// Go programs join the causes of an error with colons, so its message resembles a YAML mapping.
  private static func isError(_ line: String) -> Bool {
    guard line.first?.isWhitespace == false, !line.hasPrefix("#") else { return false }
    let clauses = line.split(separator: ": ")
    if clauses.count > 2, clauses[0].contains(" "), !line.hasPrefix("- "), !line.hasPrefix("{") {
      return true
    }
    let words = line.inLowercase.split { !$0.isLetter && !$0.isNumber }
    return words.count > 2 && (clauses.count > 1 || words.contains("level"))
      && words.contains { PastedEvidence.errorWords.contains(String($0)) }
  }
}
