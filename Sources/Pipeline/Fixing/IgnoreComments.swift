package import CheckPipeline
internal import ClusterModel
internal import FormatSupport
package import OutputSupport
package import Reports
internal import Rules
internal import Syntax

/// Builds the `# haplan: ignore[…]` comments that suppress findings.
package enum IgnoreComments {
  /// Returns the command that accepts the findings which fail a run, or `nil` if none is a risk to accept.
  /// It writes a baseline if a file cannot have comments.
  package static func command(accepting report: CheckReport, options: Options) -> SuggestedCommand?
  {
    guard report.fails, report.problems.isEmpty, options.isRepeatable else { return nil }

    // A comment in saved output would be lost, and an outage needs a repair.
    let excluded = report.clusters.filter { entry in
      entry.isDown || entry.cluster.formats.allSatisfy { $0.has(.showsRunningCluster) }
    }
    let excludedNames = Set(excluded.map(\.name))
    let risks = report.findings.filter {
      $0.failsRun && $0.isAcceptable && $0.cluster.map(excludedNames.contains) != true
    }
    if risks.isEmpty { return nil }

    guard risks.allSatisfy({ report.files.file($0.span.file).map(allowsComments) == true }) else {
      return options.command([
        "check", "--write-baseline", options.baselinePath ?? "haplan-baseline.json",
      ])
    }
    if risks.count == report.findings.count { return options.command(Options.wordsToIgnore([])) }

    var options = options
    options.selected = []
    return options.command(Options.wordsToIgnore(risks.map(\.rule).uniqued))
  }

  /// Returns one comment for each statement in which a finding starts.
  static func proposals(for report: CheckReport, of reading: Reading, reason: String) -> [Proposal]
  {
    let clusters = clustersByFile(in: reading)
    let specs = reading.parts.filter { $0.format == .haplan }
    let filesWithClusterName = Set(specs.compactMap(\.name?.span.file))

    let byFile = Dictionary(grouping: report.findings, by: \.span.file)
    return byFile.sorted { $0.key < $1.key }.flatMap { id, findings -> [Proposal] in
      guard let file = report.files.file(id), allowsComments(file) else { return [] }

      let lines = report.files.lines(id)
      let strings = MultilineStrings(in: file, lines: lines)
      let byLine = Dictionary(grouping: findings) { finding in
        firstLine(ofStatementAt: finding.span, in: file, lines: lines, strings: strings)
      }
      return byLine.sorted { $0.key < $1.key }.compactMap { line, findings in
        let names = findings.map {
          name(of: $0, among: clusters[id] ?? [], isNamedInFile: filesWithClusterName.contains(id))
        }
        return proposal(
          for: findings, names: names, above: lines.range(ofLine: line), in: file, reason: reason)
      }
    }
  }

  private static func clustersByFile(in reading: Reading) -> [FileID: [ClusterName]] {
    let files = reading.filesWithCompanions()
    var clusters: [FileID: [ClusterName]] = [:]
    for cluster in reading.models {
      for file in files(cluster) { clusters[file, default: []].append(cluster.identity) }
    }
    return clusters
  }

  /// A comment would break a JSON file or a sheet for other programs.
  private static func allowsComments(_ file: SourceFile) -> Bool {
    !file.looksLikeJSON && ![".csv", ".tsv"].contains(where: file.name.inLowercase.hasSuffix)
  }

  /// Returns the nearest line at or above a location that continues neither a command nor a string.
  private static func firstLine(
    ofStatementAt span: Span, in file: SourceFile, lines: LineMap, strings: MultilineStrings
  ) -> Int {
    var line = lines.position(of: Int(span.start)).line
    while line > 1 {
      if let start = strings.firstLine(ofStringContinuingOn: line) {
        line = start
      } else if file.bytes[lines.range(ofLine: line - 1)].last == .backslash {
        line -= 1
      } else {
        break
      }
    }
    return line
  }

  /// Returns the comment, indented like the line below it, or `nil` if it would break a Markdown table.
  private static func proposal(
    for findings: [Finding], names: [String], above line: Range<Int>, in file: SourceFile,
    reason: String
  ) -> Proposal? {
    // On the first line, the comment must go after any byte order mark.
    let start = max(line.lowerBound, file.byteOrderMarkLength)
    let text = file.bytes[start..<max(start, line.upperBound)]
    if PathName.isPage(file.path), text.first == UInt8(ascii: "|") { return nil }

    let indent = String(decoding: text.prefix(while: \.isBlank), as: UTF8.self)
    let list = Set(names).sorted().joined(separator: ", ")
    let comment = "\(indent)# haplan: ignore[\(list)]" + (reason.isEmpty ? "" : " \(reason)")
    let edit = TextEdit(
      Span(file.id, start, start), comment + EditedText(file).lineBreak(at: start))
    return Proposal(resolving: findings, by: fix([edit]), in: file.path)
  }

  /// Returns a finding's rule with its subject, so that the comment hides no other risk.
  ///
  /// The subject includes the cluster if several `clusters` read the file, or if the file states the
  /// cluster's name and may later describe a second cluster. Otherwise the name is omitted, because it
  /// depends on the paths that haplan was given.
  private static func name(of finding: Finding, among clusters: [ClusterName], isNamedInFile: Bool)
    -> String
  {
    guard clusters.count > 1 || isNamedInFile,
      let cluster = clusters.first(where: { $0.text == finding.cluster })
    else {
      return SuppressionSubject.name(of: finding, cluster: nil)
    }
    // `own` is the bare name, and `text` distinguishes clusters that share it.
    let isAmbiguous = clusters.count { $0.own == cluster.own } > 1
    return SuppressionSubject.name(of: finding, cluster: isAmbiguous ? cluster.text : cluster.own)
  }

  static func fix(_ edits: [TextEdit]) -> Finding.FixEdits {
    Finding.FixEdits(title: "add a suppression comment", safety: .safe, edits: edits)
  }
}
