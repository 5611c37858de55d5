package import ClusterModel
package import FaultTolerance
package import Syntax

/// Filters out suppressed findings, and reports unused and expired suppressions.
package struct SuppressionReview {
  package private(set) var accepted: [SuppressedFinding] = []
  /// The files that contain suppressions, with the narrowest suppressions first.
  private var files: [FileID: (file: SourceFile, lines: LineMap, entries: [Entry])] = [:]

  /// A suppression and the indices of its rule names that matched a finding.
  private struct Entry {
    let suppression: Suppression
    let isExpired: Bool
    var usedNameIndices: Set<Int> = []
  }

  /// Reads the suppressions in `files`. Calls `today` only for those with an expiry date.
  package init(files: [SourceFile], today: () -> CalendarDay) {
    for file in files {
      let entries = SuppressionScan.suppressions(in: file).sorted { $0.scope.rank < $1.scope.rank }
        .map { Entry(suppression: $0, isExpired: $0.isExpired(today: today)) }
      if !entries.isEmpty { self.files[file.id] = (file, LineMap(file.bytes), entries) }
    }
  }

  /// Whether no input has a suppression.
  package var isEmpty: Bool { files.isEmpty }

  /// Returns whether a finding of `rule` at `place` is suppressed.
  package func accepts(_ rule: String, about risk: Risk, in cluster: ClusterName, at place: Span)
    -> Bool
  {
    matchingSuppression(of: rule, about: risk, in: cluster, at: place) != nil
  }

  /// Returns the indices of the suppression and rule name that match a finding of `rule` at `place`.
  private func matchingSuppression(
    of rule: String, about risk: Risk, in cluster: ClusterName?, at place: Span
  ) -> (entry: Int, name: Int)? {
    guard let (_, lines, entries) = files[place.file] else { return nil }
    let line = lines.position(of: Int(place.start)).line
    for (index, entry) in entries.enumerated()
    where !entry.isExpired && entry.suppression.covers(place, line: line) {
      let name = entry.suppression.names.firstIndex { name in
        guard name.rule == rule else { return false }
        return name.subject.map { SuppressionSubject.includes($0, risk: risk, of: cluster) } ?? true
      }
      if let name { return (index, name) }
    }
    return nil
  }

  /// Returns the findings that are not suppressed, and records the others in `accepted`.
  package mutating func filter(_ findings: [Finding], of clusters: [ClusterName]) -> [Finding] {
    let byName = Dictionary(clusters.map { ($0.text, $0) }) { first, _ in first }
    return findings.compactMap { finding in
      let file = finding.span.file
      let cluster = finding.cluster.map { byName[$0] ?? ClusterName($0) }
      guard
        let (entry, name) = matchingSuppression(
          of: finding.rule, about: finding.risk, in: cluster, at: finding.span),
        let suppression = files[file]?.entries[entry].suppression
      else { return finding }
      files[file]?.entries[entry].usedNameIndices.insert(name)
      var risk = SuppressedFinding(
        finding, isInSource: true, reason: suppression.reason,
        wording: suppression.wording(of: suppression.names[name]))
      if case .until(let day) = suppression.limit { risk.expiry = day }
      accepted.append(risk)
      return nil
    }
  }

  /// Returns the findings without those that report the outage behind a suppressed requirement. They are
  /// accepted on the same terms. `assess` returns the assessment of the cluster with a name.
  package mutating func filterAcceptedOutages(
    _ findings: [Finding], assess: (String) -> Assessment?
  ) -> [Finding] {
    var open = findings
    for requirement in accepted where requirement.finding.rule == Catalog.unmetRequirement.name {
      guard let assessment = requirement.finding.cluster.flatMap(assess),
        let outage = RequirementOutage(of: requirement.finding, in: assessment)
      else { continue }

      func isSameOutage(_ finding: Finding) -> Bool {
        finding.rule != requirement.finding.rule && outage.isReported(by: finding)
      }
      for finding in open.filter(isSameOutage) {
        var entry = requirement
        entry.finding = finding
        accepted.append(entry)
      }
      open.removeAll(where: isSameOutage)
    }
    return open
  }

  /// Returns findings for unused and expired suppressions. `wasAsked` returns whether a rule ran on
  /// a file; a suppression of a rule that did not run is not reported as unused.
  package func findings(
    profileGrade: (RuleMetadata, FileID) -> Severity?, wasAsked: (String, FileID) -> Bool
  ) -> [Finding] {
    files.flatMap { id, reviewed in
      reviewed.entries.compactMap { entry -> Finding? in
        let (suppression, names) = (entry.suppression, entry.suppression.names)
        let unused = names.indices.filter { index in
          if entry.isExpired { return true }
          let rule = names[index].rule
          guard !entry.usedNameIndices.contains(index), rule != Suppression.regression else {
            return false
          }
          return wasAsked(rule, id) || Catalog.rule(named: rule) == nil
        }
        let about = entry.isExpired ? ExpiredSuppression.about : UnusedSuppression.about
        guard entry.isExpired || names.isEmpty || !unused.isEmpty,
          let severity = profileGrade(about, id)
        else { return nil }
        if !entry.isExpired, let typo = SuppressionTypo.find(in: suppression, of: reviewed.file) {
          // The author meant to suppress something, so the comment is corrected, not removed.
          let fix = Finding.FixEdits(title: typo.help, safety: .unsafe, edits: typo.edits)
          var finding = Finding(
            rule: about.name, category: about.category, severity: severity, message: typo.message,
            label: nil, notes: [], help: typo.help, cluster: nil, span: suppression.span,
            related: [], fixes: typo.edits.isEmpty ? [] : [fix])
          finding.fixRisk = "the corrected comment hides a finding"
          return finding
        }
        // A malformed date is a typo in an acceptance, so the comment stays for the author to correct.
        let hasMalformedDate = if case .unreadable = suppression.limit { true } else { false }
        let edits =
          hasMalformedDate ? [] : suppression.removal(of: unused, in: reviewed.file, reviewed.lines)
        let title = "remove the \(entry.isExpired ? "expired" : "unused") suppression"
        let fix = Finding.FixEdits(
          title: title, safety: entry.isExpired ? .safe : .unsafe, edits: edits)

        var finding = Finding(
          rule: about.name, category: about.category, severity: severity,
          message: entry.isExpired ? suppression.expiryMessage : suppression.unusedMessage(unused),
          label: nil, notes: [], help: entry.isExpired ? suppression.expiryHelp : title,
          cluster: nil, span: suppression.span, related: [], fixes: edits.isEmpty ? [] : [fix])
        finding.fixRisk = about.fixRisk
        if !entry.isExpired {
          finding.unusedSuppressions = unused.map { suppression.wording(of: names[$0]) }
        }
        return finding
      }
    }
  }
}

extension Suppression {
  /// Returns whether the scope covers `place`, which starts on `line`.
  fileprivate func covers(_ place: Span, line: Int) -> Bool {
    switch scope {
    case .lines(let lines): lines.contains(line)
    case .object(let span): span.start <= place.start && place.end <= span.end
    case .file: true
    }
  }

  /// Returns whether the `until=` date has passed or is invalid.
  package func isExpired(today: () -> CalendarDay) -> Bool {
    switch limit {
    case .never: false
    case .until(let day): today() > day
    case .unreadable: true
    }
  }

  /// Returns why a comment with this reason would have no effect, if its `until=` is past or malformed.
  package static func dateFault(inReason reason: String, today: CalendarDay) -> String? {
    switch SuppressionScan.limit(in: reason).0 {
    case .never: nil
    case .until(let day): today > day ? "until=\(day) is in the past; use a later date" : nil
    case .unreadable(let text): "until=\(text) is not a valid date; use the format YYYY-MM-DD"
    }
  }

  fileprivate var expiryMessage: String {
    switch limit {
    case .unreadable(let text): "until=\(text) is not a valid date, so this suppression is ignored"
    case .until(let day): "this suppression expired on \(day)"
    case .never: ""
    }
  }

  fileprivate var expiryHelp: String {
    if case .unreadable = limit { return "use the format until=YYYY-MM-DD" }
    return "fix the finding and remove the suppression, or extend `until=`"
  }

  fileprivate func unusedMessage(_ unused: [Int]) -> String {
    let unknown = unused.map { names[$0].rule }.filter { Catalog.rule(named: $0) == nil }
    if let first = unknown.first { return "this suppression names the unknown rule `\(first)`" }
    let list = unused.map { names[$0].text() }.joined(separator: ", ")
    return "unused suppression: no finding here for \(list)"
  }

  /// Returns edits that remove the rule names at these indices. If no name remains, they remove the
  /// comment, and its line if that is left blank.
  fileprivate func removal(
    of unused: [Int], in file: SourceFile, _ map: LineMap
  ) -> [TextEdit] {
    guard isComment else { return [] }
    guard unused.count == names.count else { return unused.map { removal(of: $0, in: file) } }
    let line = map.position(of: Int(span.start)).line
    let range = map.range(ofLine: line)
    var start = Int(span.start)
    while start > range.lowerBound, file.bytes[start - 1].isBlank { start -= 1 }
    let isWholeLine = start == range.lowerBound && line < map.lineCount
    let end = isWholeLine ? map.lineStarts[line] : range.upperBound
    return [TextEdit(Span(file.id, start, end), "")]
  }

  /// Returns an edit that removes one rule name and the comma that separates it from its neighbor.
  private func removal(of index: Int, in file: SourceFile) -> TextEdit {
    let name = names[index].span
    if index + 1 < names.count {
      return TextEdit(Span(file.id, Int(name.start), Int(names[index + 1].span.start)), "")
    }
    let start = index > 0 ? Int(names[index - 1].span.end) : Int(name.start)
    return TextEdit(Span(file.id, start, Int(name.end)), "")
  }
}
