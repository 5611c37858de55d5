internal import Reporting
internal import Rules
internal import Syntax

/// Builds the `# haplan: ignore[…]` comments that suppress findings.
enum IgnoreComments {
  /// Returns one comment for each line on which a finding starts, indented like that line. For a
  /// command with continuation lines, the comment goes above its first line. Findings about
  /// suppressions are skipped, and so are JSON files, sheets and Markdown tables, which a comment
  /// would break for other programs.
  static func proposals(for report: CheckReport, reason: String) -> [Proposal] {
    let findings = report.findings.filter { $0.category != .suppression }
    let byPlace = Dictionary(grouping: findings) { finding -> Span? in
      guard let file = report.files.file(finding.span.file), !file.looksLikeJSON else { return nil }
      let lines = report.files.lines(file.id)
      var line = lines.position(of: Int(finding.span.start)).line
      while line > 1, file.bytes[lines.range(ofLine: line - 1)].last == UInt8(ascii: "\\") {
        line -= 1
      }
      let range = lines.range(ofLine: line)
      let isSheet = [".csv", ".tsv"].contains(where: file.name.inLowercase.hasSuffix)
      let isTableRow = PathName.isPage(file.path) && file.bytes[range].first == UInt8(ascii: "|")
      guard !isSheet, !isTableRow else { return nil }
      return Span(file.id, max(range.lowerBound, file.byteOrderMarkLength), range.upperBound)
    }
    let lines = byPlace.keys.compactMap(\.self).sorted()
    return lines.compactMap { line -> Proposal? in
      guard let file = report.files.file(line.file), let findings = byPlace[line] else {
        return nil
      }
      let blanks = file.bytes[line.range].prefix { $0 == 0x20 || $0 == 0x09 }
      let indent = String(decoding: blanks, as: UTF8.self)
      let isPair = file.bytes[line.range.upperBound...].first == 0x0D
      let names = Set(findings.map(name)).sorted().joined(separator: ", ")
      let why = reason.isEmpty ? "" : " \(reason)"
      let text = "\(indent)# haplan: ignore[\(names)]\(why)\(isPair ? "\r\n" : "\n")"
      let place = Span(file.id, line.range.lowerBound, line.range.lowerBound)
      return Proposal(resolving: findings, by: fix([TextEdit(place, text)]), in: file.path)
    }
  }

  /// Returns a finding's rule with its subject, so that the comment hides no other risk.
  private static func name(of finding: Finding) -> String {
    let subject = finding.risk.subject
    return subject.isEmpty ? finding.rule : "\(finding.rule)(\(subject))"
  }

  static func fix(_ edits: [TextEdit]) -> Finding.FixEdits {
    Finding.FixEdits(title: "add a suppression comment", safety: .safe, edits: edits)
  }
}
