internal import CheckPipeline
package import ClusterModel
internal import FaultTolerance
package import OutputSupport
package import Reports
internal import Rules
internal import Syntax

extension FixResult {
  /// The clusters whose files changed.
  package var changedClusters: [Cluster] {
    let paths = Set(changes.map(\.path))
    let filesOfCluster = reading.filesWithCompanions()
    return reading.describedClusters.filter { cluster in
      filesOfCluster(cluster).contains { paths.contains(reading.file($0)?.path ?? "") }
    }
  }

  /// The changes to the topology that could not be written, and the errors and warnings that remain.
  package var tasks: [FixText.Task] {
    let changes = unwritten.map { item in
      let alternative =
        switch item.lines {
        case nil: "; -o yaml prints a spec with the changes"
        case let lines?: lines.isEmpty ? "" : "; use these lines:"
        }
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
    return remainingFindings + copiedPlaceholders + backendTasks + implied + templateTasks
  }

  /// A task for each edited Cluster API template.
  package var templateTasks: [FixText.Task] {
    changes.flatMap { change -> [FixText.Task] in
      guard let file = reading.files.first(where: { $0.path == change.path }) else { return [] }
      return reading.stepsForTemplates(changedBy: UnifiedDiff.edits(of: file, to: change.before))
        .map {
          task($0.value, at: $0.span)
        }
    }
  }

  /// The made-up values that a fix copied into another tool's config, where no rule looks for them.
  /// An example is the address of a new node in haproxy.cfg.
  private var copiedPlaceholders: [FixText.Task] {
    // Search the files that accompany a spec or an inventory, but not those documents themselves.
    let machineFiles = Set(reading.models.flatMap(\.stated.machineDocuments).map(\.anchor.file))
    let files = reading.models.filter { !$0.stated.machineDocuments.isEmpty }.flatMap(\.files)
      .uniqued
    let configs = files.filter { !machineFiles.contains($0) }.compactMap(reading.file).filter(
      \.isVerbatim)

    return configs.flatMap { file in
      MadeUpValue.all(in: file.bytes).map { value, range in
        let span = Span(file.id, range.lowerBound, range.upperBound)
        return FixText.Task(place: report.files.placeOfLine(span), text: value.instruction)
      }
    }
  }

  /// A task for each backend list that does not match the new node count, unless a finding reports it.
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
    let unwrittenClusters = Set(unwritten.map(\.change.cluster))
    let findings = report.findings.filter { finding in
      let followsTopology =
        finding.concernsTopology || finding.rule == Catalog.unmetRequirement.name
      let awaitsChange = followsTopology && unwrittenClusters.contains(finding.cluster ?? "")
      return finding.severity > .note && !awaitsChange
    }

    let skippedFixes = Dictionary(skipped.map { ($0.finding, $0) }) { first, _ in first }
    let index = PlaceholderIndex(marks: reading.models.flatMap(\.stated.marks))
    let allTasks = findings.flatMap { finding in
      let obstacle = skippedFixes[finding.identity(in: report.files)]?.obstacle
      return tasks(for: finding, obstacle: obstacle, placeholders: index)
    }
    return allTasks.uniqued { [$0.place, $0.text] }
  }

  /// Counts the lines that have a made-up DNS name, including those of a multiline string, which cannot
  /// have a mark. Returns 0 for any other value, whose text may mean something else on another line.
  private func occurrences(ofHost value: MadeUpValue, in file: FileID) -> Int {
    let isDNSName = value == MadeUpValue(host: value.text) && value.text.contains(".")
    guard isDNSName, let bytes = reading.file(file)?.bytes else { return 0 }
    return bytes.split(separator: UInt8(ascii: "\n")).count { !value.ranges(in: $0).isEmpty }
  }

  /// Returns the user's tasks for a remaining finding. `obstacle` is the reason why its fix was skipped.
  private func tasks(
    for finding: Finding, obstacle: Obstacle?, placeholders index: PlaceholderIndex
  ) -> [FixText.Task] {
    let spans = [finding.span] + finding.related.map(\.span)
    let placeholders = index.placeholders(at: spans)
    // A requirement that depends on placeholders needs no step besides replacing them.
    if Catalog.rulesOfMadeUpValues.contains(finding.rule), !placeholders.isEmpty {
      return tasks(replacing: placeholders.uniqued(by: \.value), index: index)
    }

    if let checklist = finding.checklist {
      let skipped = obstacle.map { " (skipped: \($0.text))" } ?? ""
      var task = task("\(checklist.introduction)\(skipped):", at: finding.span)
      task.checklist = checklist
      if case .unsafe = obstacle { task.isFixable = true }
      return [task]
    }

    // A suggestion is never applied, so it is not reported as skipped.
    if let obstacle, obstacle != .suggestion, let fix = finding.fixes.first {
      return [task("\(fix.title) (skipped: \(obstacle.text))", at: finding.span)]
    }

    let remedy = (finding.help ?? finding.fixes.first?.title).map { "; \($0)" } ?? ""
    return [task(finding.message + remedy, at: finding.span)]
  }

  /// Returns a task for each placeholder, or a single task if all are addresses on one line.
  private func tasks(
    replacing placeholders: [PlaceholderIndex.Placeholder], index: PlaceholderIndex
  ) -> [FixText.Task] {
    // A value also has its instruction, so this matches only those that ask for "a real address".
    lazy var areAddresses = placeholders.allSatisfy {
      $0.value == MadeUpValue(address: $0.value.text)
    }
    lazy var lines = Set(placeholders.map { report.files.placeOfLine($0.span) })
    if placeholders.count > 1, areAddresses, lines.count == 1 {
      let addresses = Words.listed(placeholders.map(\.value.text))
      return [task("replace \(addresses) with real addresses", at: placeholders[0].span)]
    }

    return placeholders.map { span, value in
      // The index has only the occurrences that a comment marks.
      let count = max(index.count(of: value), occurrences(ofHost: value, in: span.file))
      return task(value.instruction + (count > 1 ? " (\(count) places)" : ""), at: span)
    }
  }

  private func task(_ text: String, at span: Span) -> FixText.Task {
    FixText.Task(place: report.files.placeOfLine(span), text: text)
  }
}
