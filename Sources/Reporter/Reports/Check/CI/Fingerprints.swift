package import OutputSupport
package import Rules
internal import Syntax

/// Identifies findings across runs. A fingerprint is unique within a report, and does not change
/// when lines move or a message is reworded.
package struct Fingerprints {
  private let files: FileTexts
  private let root: SourceRoot
  private let hashesSecrets: Bool
  private var occurrenceCounts: [String: Int] = [:]

  /// A legacy fingerprint hashes the message without this suffix.
  private static let legacySuffix = ", if these are all"

  /// `hashesSecrets` gives the fingerprints that older baselines have for lines with a secret. Never print those.
  package init(_ files: FileTexts, root: SourceRoot, hashesSecrets: Bool = false) {
    self.hashesSecrets = hashesSecrets
    self.files = files
    self.root = root
  }

  /// Returns 32 hex digits derived from the rule, the file, the cluster, the flag and the source
  /// text. Findings that agree in all of these are numbered in report order.
  package mutating func fingerprint(of finding: Finding) -> String {
    uniqueFingerprint(content(of: finding, cluster: finding.cluster ?? ""))
  }

  private func content(of finding: Finding, cluster: String) -> String {
    Self.joined(
      finding.rule, path(of: finding.span), cluster, finding.flag ?? "", line(of: finding.span),
      "v2")
  }

  /// Returns the fingerprint of an input problem.
  mutating func fingerprint(of problem: ProblemReport.Problem) -> String {
    let path = root.relative(problem.path) ?? problem.path
    return uniqueFingerprint(
      Self.joined("input-problem", path, problem.problem.span.map(line) ?? ""))
  }

  /// Returns whether `print` is a legacy fingerprint of `finding`. That form also hashes the message,
  /// so the caller passes the `message` that was stored with the fingerprint, and the number of
  /// `duplicates` that may have shared it.
  package func isLegacy(
    _ print: String, of finding: Finding, message: String, duplicates: Int,
    formerName: String? = nil
  ) -> Bool {
    let isSuffixed = message.hasSuffix(Self.legacySuffix)
    let message = isSuffixed ? String(message.dropLast(Self.legacySuffix.count)) : message
    let (path, line) = (path(of: finding.span), line(of: finding.span))
    // A cluster may have been named after a file or directory at the time.
    let parts = (files.file(finding.span.file)?.path ?? "").split { "/.".contains($0) }
    let clusters = [finding.cluster ?? "", formerName ?? ""] + [""] + parts.map(String.init)
    let contents =
      clusters.map { Self.joined(finding.rule, path, $0, message, line) }
      + [formerName].compactMap(\.self).map { content(of: finding, cluster: $0) }
    return contents.contains { content in
      (0..<duplicates + 2).contains { Self.name(of: content, $0) == print }
    }
  }

  private static func joined(_ parts: String...) -> String { parts.joined(separator: "\u{0}") }

  private func path(of span: Span) -> String {
    let path = files.file(span.file)?.path ?? ""
    return root.relative(path) ?? path
  }

  /// Returns the source line that a span starts on, without whitespace and secrets.
  private func line(of span: Span) -> String {
    let lines = files.lines(span.file)
    let range = lines.range(ofLine: lines.position(of: Int(span.start)).line)
    let text =
      hashesSecrets
      ? files.file(span.file)?.text(range) ?? "" : files.maskedText(range, of: span.file)
    return text.filter { $0 != " " && $0 != "\t" }
  }

  private mutating func uniqueFingerprint(_ content: String) -> String {
    let number = occurrenceCounts[content, default: 0]
    occurrenceCounts[content] = number + 1
    return Self.name(of: content, number)
  }

  private static func name(of content: String, _ number: Int) -> String {
    hash(number == 0 ? content : "\(content)\u{0}\(number)")
  }

  /// Returns two 64-bit FNV-1a hashes (draft-eastlake-fnv) in hex. Not cryptographic.
  static func hash(_ text: String) -> String {
    var first: UInt64 = 0xCBF2_9CE4_8422_2325
    var second: UInt64 = 0x9AE1_6A3B_2F90_404F
    for byte in text.utf8 {
      first = (first ^ UInt64(byte)) &* 0x100_0000_01B3
      second = (second ^ UInt64(byte)) &* 0x100_0000_01B3
    }
    return first.hex(16) + (second ^ (first >> 29)).hex(16)
  }
}
