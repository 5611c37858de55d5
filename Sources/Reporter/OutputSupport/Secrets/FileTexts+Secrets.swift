internal import Algorithms
package import Rules
package import Syntax

/// Applies the redactor to the parts of a report that point into its files.
extension FileTexts {
  /// The secrets of one file.
  struct Secrets {
    let ranges: [Range<Int>]
    /// The file with its secrets masked.
    let masked: [UInt8]
    var redactor = Redactor()

    init(_ bytes: [UInt8]) {
      ranges = SecretScanner.ranges(in: bytes)
      masked = Redactor.overwriting(ranges, in: bytes)
      redactor.learn(ranges, in: bytes)
    }

    /// Returns the secrets that overlap or touch a range.
    func secretsTouching(_ range: Range<Int>) -> ArraySlice<Range<Int>> {
      let first = ranges.partitioningIndex { $0.upperBound >= range.lowerBound }
      return ranges[first...].prefix { $0.lowerBound <= range.upperBound }
    }
  }

  /// Returns whether a file contains a secret.
  func hasSecrets(_ id: FileID) -> Bool { !secrets(id).ranges.isEmpty }

  /// Returns a part of a file with a mask for each secret.
  package func maskedText(_ range: Range<Int>, of id: FileID) -> String {
    guard let file = file(id) else { return "" }

    let inside = secrets(id).secretsTouching(range).map { $0.clamped(to: range) }
    let shifted = inside.map { $0.lowerBound - range.lowerBound..<$0.upperBound - range.lowerBound }
    return String(
      decoding: Redactor.replacing(shifted, in: Array(file.bytes[range])), as: UTF8.self)
  }

  /// Returns a line of a file as excerpts show it. See `ExcerptFilter.printable`.
  func printable(
    _ line: [UInt8], of id: FileID, marks: [(range: Range<Int>, span: Span?)]
  ) -> [UInt8] {
    file(id).flatMap { excerptFilter?.printable(line, of: $0, marks: marks) } ?? line
  }

  /// Returns the finding with its texts masked. Its edits keep the real bytes.
  package func redacted(_ finding: Finding) -> Finding {
    let spans = [finding.span] + finding.related.map(\.span)
    guard let redact = redaction(at: spans) else { return finding }
    var finding = finding
    finding.message = redact(finding.message)
    finding.label = finding.label.map(redact)
    finding.notes = finding.notes.map(redact)
    finding.help = finding.help.map(redact)
    finding.helpSteps = finding.helpSteps.map(redact)
    finding.related = finding.related.map {
      .init(redact($0.message), at: $0.span)
    }
    finding.fixes = finding.fixes.map { fix in
      var fix = fix
      fix.steps = fix.steps.map(redact)
      for index in fix.values.indices { fix.values[index].value = redact(fix.values[index].value) }
      return fix
    }
    return finding
  }

  /// Returns the problem with its texts masked.
  package func redacted(_ problem: InputProblem) -> InputProblem {
    let spans = [problem.span].compactMap(\.self) + problem.related.map(\.span)
    let redact = redaction(at: spans) ?? Redactor().message
    return InputProblem(
      redact(problem.message), problem.span,
      related: problem.related.map { .init(redact($0.message), $0.span) }, misread: problem.misread)
  }

  /// Returns the function that masks a message about `spans`, or `nil` if their files have no secrets.
  private func redaction(at spans: [Span]) -> ((String) -> String)? {
    let redactors = spans.map(\.file).uniqued.filter(hasSecrets).map { secrets($0).redactor }
    guard !redactors.isEmpty else { return nil }
    let near = spans.flatMap { span in
      secrets(span.file).secretsTouching(span.range).prefix(8).compactMap {
        file(span.file)?.text($0)
      }
    }.uniqued
    return { text in redactors.reduce(Self.masking(near, quotedIn: text)) { $1.message($0) } }
  }

  /// Masks even short or partial secrets, but only between backticks, where messages quote input.
  private static func masking(_ secrets: [String], quotedIn text: String) -> String {
    guard !secrets.isEmpty else { return text }
    let parts = text.split(separator: "`", omittingEmptySubsequences: false)
    return parts.enumerated().map { index, part in
      if index.isMultiple(of: 2) { return String(part) }
      if part.count >= 4, secrets.contains(where: { $0.contains(part) }) { return Redactor.mask }
      return secrets.reduce(String(part)) { $0.replacing($1, with: Redactor.mask) }
    }.joined(separator: "`")
  }

  /// Splits edits around the secrets that they leave unchanged. The result has the same effect.
  package func narrowed(_ edits: [TextEdit]) -> [TextEdit] {
    edits.flatMap { edit -> [TextEdit] in
      let (id, range) = (edit.span.file, edit.span.range)
      guard let file = file(id), hasSecrets(id) else { return [edit] }
      var pieces: [TextEdit] = []
      var start = range.lowerBound
      var rest = edit.replacement[...]
      for secret in secrets(id).secretsTouching(range).map({ $0.clamped(to: range) }) {
        guard !secret.isEmpty, let kept = rest.rangeOfSubstring(file.text(secret)) else { continue }
        pieces.append(
          TextEdit(Span(id, start, secret.lowerBound), String(rest[..<kept.lowerBound])))
        (start, rest) = (secret.upperBound, rest[kept.upperBound...])
      }
      if pieces.isEmpty { return [edit] }
      pieces.append(TextEdit(Span(id, start, range.upperBound), String(rest)))
      return pieces.filter { file.text($0.span) != $0.replacement }
    }
  }

  /// Returns the edits of a fix for a report, or none if they would have to contain a secret.
  package func publishedEdits(of fix: Finding.FixEdits) -> [TextEdit] {
    let edits = narrowed(fix.edits)
    let isClean = edits.allSatisfy { edit in
      secrets(edit.span.file).redactor.message(edit.replacement) == edit.replacement
    }
    return isClean ? edits : []
  }
}
