package import ClusterModel
internal import FaultTolerance
internal import HaplanKit
package import Reporting
internal import Rules
internal import Syntax

extension FixResult {
  /// The clusters whose files changed.
  package var changedClusters: [Cluster] {
    let paths = Set(changes.map(\.path))
    return reading.describedClusters.filter { cluster in
      cluster.files.contains { paths.contains(reading.file($0)?.path ?? "") }
    }
  }

  /// The changes to the topology that could not be written, and the errors and warnings that remain.
  package var tasks: [FixText.Task] {
    let changes = unwritten.map { item in
      let alternative =
        item.lines.map { $0.isEmpty ? "" : "; use these lines:" }
        ?? "; -o yaml prints a spec with the changes"
      return FixText.Task(
        place: item.change.path,
        text:
          "\(Words.listed(item.change.steps)) by hand, because \(item.obstacle.text)\(alternative)",
        lines: item.lines ?? [])
    }
    return changes + followUps
  }

  /// Returns the result as plain `improve` shows it. `command` would make the edits.
  package func preview(command: SuggestedCommand?) -> ImproveReport.Preview {
    ImproveReport.Preview(
      edits: edits, after: answers, files: report.files, tasks: followUps,
      command: edits.isEmpty ? nil : command)
  }

  /// The tasks besides the changes that could not be written.
  private var followUps: [FixText.Task] {
    let implied = topologyChanges.flatMap { change in
      change.followUps.map { FixText.Task(place: change.path, text: $0) }
    }
    return remainingFindings + copiedPlaceholders + backendTasks + implied
  }

  /// The made-up values that a fix copied into another tool's config, where no rule looks for them.
  private var copiedPlaceholders: [FixText.Task] {
    let documents = Set(reading.models.flatMap(\.stated.machineDocuments).map(\.anchor.file))
    let files = reading.models.filter { !$0.stated.machineDocuments.isEmpty }.flatMap(\.files)
      .uniqued
    let configs = files.filter { !documents.contains($0) }.compactMap(reading.file).filter(
      \.isVerbatim)

    return configs.flatMap { file in
      MadeUpValue.all(in: file.bytes).map { value, range in
        let span = Span(file.id, range.lowerBound, range.upperBound)
        return FixText.Task(place: report.files.placeOfLine(span), text: value.instruction)
      }
    }
  }

  /// Asks for the backends that do not match the new nodes, unless a finding already does.
  private var backendTasks: [FixText.Task] {
    let resized = topologyEdits.filter {
      $0.option.cluster.apiServers.count != $0.improvement.original.apiServers.count
    }
    let names = Set(resized.map(\.change.cluster))
    let backendRules = Catalog.backendListRules.map(\.name)
    let reportedFiles = report.findings.filter {
      $0.severity > .note && backendRules.contains($0.rule)
    }
    .map(\.span.file)

    var tasks: [FixText.Task] = []
    for cluster in reading.clusters where names.contains(cluster.name) {
      for balancer in cluster.balancers {
        let backends = balancer.listedBackends
        guard let last = backends.last?.text.span, backends.count != cluster.apiServers.count,
          !reportedFiles.contains(last.file)
        else { continue }

        let text = "list exactly the \(cluster.apiServers.count) control-plane nodes as backends"
        tasks.append(FixText.Task(place: report.files.placeOfLine(last), text: text))
      }
    }
    return tasks
  }

  /// The errors and warnings that remain, except those that an unwritten change would resolve.
  private var remainingFindings: [FixText.Task] {
    let waiting = Set(unwritten.map(\.change.cluster))
    let obstacles = Dictionary(skipped.map { ($0.finding, $0.obstacle) }) { first, _ in first }
    let findings = report.findings.filter { finding in
      let followsTopology =
        finding.concernsTopology || finding.rule == Catalog.unmetRequirement.name
      return finding.severity > .note
        && !(followsTopology && waiting.contains(finding.cluster ?? ""))
    }
    let index = PlaceholderIndex(marks: reading.models.flatMap(\.stated.marks))
    return findings.flatMap {
      tasks(for: $0, obstacles[$0.identity(in: report.files)] ?? nil, placeholders: index)
    }
    .uniqued { [$0.place, $0.text] }
  }

  /// Counts the lines that have a made-up DNS name, including those of a multiline string, which cannot
  /// have a mark. Other values may stand for something else in another place.
  private func occurrences(ofHost value: MadeUpValue, in file: FileID) -> Int {
    guard value == MadeUpValue(host: value.text), value.text.contains("."),
      let bytes = reading.file(file)?.bytes
    else { return 0 }
    return bytes.split(separator: UInt8(ascii: "\n")).count { !value.ranges(in: $0).isEmpty }
  }

  private func tasks(
    for finding: Finding, _ obstacle: Obstacle?, placeholders index: PlaceholderIndex
  ) -> [FixText.Task] {
    func task(_ text: String, at span: Span) -> FixText.Task {
      FixText.Task(place: report.files.placeOfLine(span), text: text)
    }
    let spans = [finding.span] + finding.related.map(\.span)
    let placeholders = index.placeholders(at: spans)
    // A requirement that depends on placeholders needs no step besides replacing them.
    let placeholderRules = [Catalog.placeholder.name, Catalog.unprovenRequirement.name]
    if placeholderRules.contains(finding.rule), !placeholders.isEmpty {
      let values = placeholders.uniqued(by: \.value)
      if values.count > 1, values.allSatisfy({ $0.value == MadeUpValue(address: $0.value.text) }),
        Set(values.map { report.files.placeOfLine($0.span) }).count == 1
      {
        let addresses = Words.listed(values.map(\.value.text))
        return [task("replace \(addresses) with real addresses", at: values[0].span)]
      }
      return values.map { span, value in
        let count = max(index.count(of: value), occurrences(ofHost: value, in: span.file))
        return task(value.instruction + (count > 1 ? " (\(count) places)" : ""), at: span)
      }
    }
    if let obstacle, obstacle != .suggestion, let fix = finding.fixes.first {
      return [task("\(fix.title) (skipped: \(obstacle.text))", at: finding.span)]
    }
    let remedy = (finding.help ?? finding.fixes.first?.title).map { "; \($0)" } ?? ""
    return [task(finding.message + remedy, at: finding.span)]
  }
}
