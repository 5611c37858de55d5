internal import OutputSupport
internal import Syntax

/// Renders a migration runbook as a Markdown checklist.
package enum MigrationMarkdown {
  /// Returns the runbook as UTF-8.
  package static func render(_ report: MigrationReport) -> [UInt8] {
    let blocks = report.blocks.map { text(of: $0, report) }
    return Array((blocks.joined(separator: "\n\n") + "\n").utf8)
  }

  private static func text(of block: MigrationReport.Block, _ report: MigrationReport) -> String {
    switch block {
    case .title(let text): "# \(escaped(text))"
    case .verdict(let text): escapedKeepingBold(text)
    case .text(let text), .intro(let text), .caution(let text): escaped(text)
    case .warning(let text): "**\(escaped(text))**"
    case .resume(let number, let remark): "**Resume at step \(number).** \(escaped(remark))"
    case .section(let title): "## \(title.prefix { $0 != ":" })"
    case .step(let number, let title, let note):
      "### \(number). \(escaped(title))\n\n- [ ] done. \(escaped(sentence(note)))"
    case .note(let text): escaped(sentence(text))
    case .alarm(let text): "**\(escaped(sentence(text)))**"
    case .label(let text): "\(sentence(text).dropLast()):"
    case .checks(let checks): checks.map { "- [ ] \(line($0))" }.joined(separator: "\n")
    case .items(let items, let isChecklist):
      items.map { "- \(isChecklist ? "[ ] " : "")\(escaped($0))" }.joined(separator: "\n")
    case .table: table(report)
    case .code(let lines): code(lines)
    }
  }

  private static func table(_ report: MigrationReport) -> String {
    var lines = [
      "| Step | etcd after | Quorum | Can lose during | Can lose after | |",
      "|---|---|---|---|---|---|",
    ]
    for row in report.overview {
      let mark = [
        row.isRiskiest ? "**highest risk**" : nil, row.isIrreversible ? "irreversible" : nil,
      ]
      .compactMap(\.self).joined(separator: ", ")
      let figures = row.after.map { after in
        [
          after.members, String(after.quorum), MigrationReport.margin(row.toleratesDuring, []),
          escaped(MigrationReport.margin(after.tolerates, after.survives)),
        ]
      }
      let cells =
        ["\(row.numbers). \(escaped(row.main.headline))"] + (figures ?? ["", "", "", ""]) + [mark]
      lines.append("| \(cells.joined(separator: " | ")) |")
    }
    return lines.joined(separator: "\n")
  }

  private static func sentence(_ text: String) -> String {
    guard let first = text.first else { return "" }
    if text.hasSuffix(".") { return text }
    // Names of programs and machines keep their case.
    let word = text.prefix { $0 != " " }
    if ["kube", "etcd"].contains(where: word.hasPrefix) || word.contains(where: \.isNumber) {
      return text + "."
    }
    return first.uppercased() + text.dropFirst() + "."
  }

  private static func line(_ check: MigrationReport.Check) -> String {
    guard let run = check.run else { return escaped(check.expect) }
    return "\(codeSpan(run)): \(escaped(check.expect))"
  }

  /// Returns a code span, with double backticks if the code contains a backtick.
  private static func codeSpan(_ code: String) -> String {
    let text = Visible.text(code)
    let ticks = text.contains("`") ? "``" : "`"
    return "\(ticks)\(text)\(ticks)"
  }

  private static func code(_ lines: [String]) -> String {
    let text = lines.flatMap { $0.split(separator: "\n", omittingEmptySubsequences: false) }
      .map { Visible.text(String($0)) }
    return "```sh\n\(text.joined(separator: "\n"))\n```"
  }

  private static func escapedKeepingBold(_ text: String) -> String {
    text.split(separator: "**", omittingEmptySubsequences: false).map { escaped(String($0)) }
      .joined(separator: "**")
  }

  private static func escaped(_ text: String) -> String { Markdown.prose(text) }
}
