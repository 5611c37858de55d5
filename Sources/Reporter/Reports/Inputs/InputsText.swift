package import OutputSupport
internal import Syntax

/// The report of `inputs` for people: a block for each file, then one for each cluster.
package enum InputsText {
  /// A longer value does not widen its column.
  private static let maxAlignedWidth = 32

  /// Returns the report as UTF-8. With `isVerbose`, it names the assembly rules.
  package static func render(_ report: InputsReport, theme: Theme, isVerbose: Bool = false)
    -> [UInt8]
  {
    var text = ""
    let files = FileTexts(report.files)
    for input in report.inputs { text += block(input, files, theme, isVerbose: isVerbose) + "\n" }
    for cluster in report.clusters { text += block(cluster, files, theme) + "\n" }
    if report.unrelatedFileCount > 0 {
      let count = report.unrelatedFileCount
      text +=
        "\(count) other \(count == 1 ? "file contains" : "files contain") no control-plane config\n"
    } else if text.hasSuffix("\n\n") {
      text.removeLast()
    }
    return Array(text.utf8)
  }

  private static func block(
    _ input: InputsReport.Input, _ files: FileTexts, _ theme: Theme, isVerbose: Bool
  ) -> String {
    var lines = [
      "\(theme.paint(Visible.text(input.path), .strong)): \(Visible.text(summary(of: input)))"
    ]
    if let disposition = input.disposition {
      lines.append(
        "  " + Visible.text(text(disposition)) + (isVerbose ? " [\(disposition.rule)]" : ""))
    }

    let nameWidth = input.facts.map { DisplayWidth.of($0.name) }.max() ?? 0
    let valueWidth =
      input.facts.map { DisplayWidth.of($0.value) }.filter { $0 <= maxAlignedWidth }.max() ?? 0
    for fact in input.facts {
      let name = Terminal.padded(Visible.text(fact.name), nameWidth)
      let value = Terminal.padded(Visible.text(truncated(fact.value)), valueWidth)
      lines.append("  \(name)  \(value)  \(theme.paint(files.place(fact.span), .place))")
    }

    lines += section("not understood", input.notUnderstood, files, theme, .warning)
    lines += section("missing", input.missing, files, theme, .note)
    for problem in input.problems {
      let place = problem.span.map { "  \(theme.paint(files.place($0), .place))" } ?? ""
      lines.append("  \(theme.paint("problem", .error)): \(Visible.text(problem.message))\(place)")
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// "used: routes to the cluster's nodes".
  private static func text(_ disposition: InputsReport.Disposition) -> String {
    let outcome =
      switch disposition.outcome {
      case .member: "used"
      case .fragment: "checked for mistakes only"
      default: disposition.outcome.rawValue
      }
    return "\(outcome)\(disposition.supersededBy.map { " by \($0)" } ?? ""): \(disposition.reason)"
  }

  /// "systemd-unit (runs kube-apiserver), machine m1, cluster prod".
  private static func summary(of input: InputsReport.Input) -> String {
    var parts: [String] = []
    switch input.status {
    case .read:
      if input.formats.isEmpty, input.clusters.isEmpty {
        parts.append("recognized, but contains no cluster facts")
      }
    case .readWith: break
    case .skipped: parts.append("skipped")
    case .problem:
      if input.formats.isEmpty { parts.append("not read") }
    }
    parts += input.formats.map { format in
      format.reason.isEmpty ? format.name : "\(format.name) (\(format.reason))"
    }
    if input.status == .readWith, let reason = input.reason { parts.append(reason) }
    for (noun, names) in [("machine", input.machines), ("cluster", input.clusters)]
    where !names.isEmpty {
      parts.append("\(Words.noun(noun, for: names.count)) \(Words.truncated(names, after: 4))")
    }
    return parts.joined(separator: ", ")
  }

  private static func block(
    _ cluster: InputsReport.Cluster, _ files: FileTexts, _ theme: Theme
  ) -> String {
    let count = cluster.sources.count
    var lines = [
      "\(theme.paint(Visible.text(cluster.name), .strong)) (a cluster of \(Words.counted(count, "file"))): "
        + Visible.text(cluster.verdict)
    ]
    lines += section("unknown", cluster.missing, files, theme, .note)
    return lines.joined(separator: "\n") + "\n"
  }

  private static func section(
    _ title: String, _ missingFacts: [InputsReport.MissingFact], _ files: FileTexts, _ theme: Theme,
    _ role: Theme.Role
  ) -> [String] {
    missingFacts.flatMap { gap -> [String] in
      let place = gap.span.map { "  \(theme.paint(files.place($0), .place))" } ?? ""
      let line = "  \(theme.paint(title, role)): \(Visible.text(gap.message))\(place)"
      return [line]
        + (gap.hint.map { ["    \(theme.paint("next:", .help)) \(Visible.text($0))"] } ?? [])
    }
  }

  private static func truncated(_ text: String) -> String {
    text.unicodeScalars.count > 100
      ? String(String.UnicodeScalarView(text.unicodeScalars.prefix(99))) + "…" : text
  }
}
