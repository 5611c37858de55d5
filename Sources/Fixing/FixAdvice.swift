internal import ClusterModel
package import Discovery
package import HaplanKit
package import Reporting
internal import Rules
internal import Settings
internal import Syntax
internal import SystemCalls

/// Finds the command that `check` recommends, and what it corrects, by running it in memory.
package struct FixAdvice {
  private let list: InputList
  private let reading: Reading
  private let options: Options
  private let standardInput: String?

  package init(_ list: InputList, reading: Reading, options: Options, standardInput: String? = nil)
  {
    self.list = list
    self.reading = reading
    self.options = options
    self.standardInput = standardInput
  }

  /// Returns the report with a `Next` step for each spec, description or inventory whose topology has to
  /// change. `withCounts` adds the number of findings that each command corrects, which takes longer.
  package func added(to report: CheckReport, withCounts: Bool) -> CheckReport {
    var report = report
    let improved = addNextSteps(to: &report)
    guard withCounts, report.problems.isEmpty else { return report }
    if let improved {
      let after =
        improved.hasOptionsOfCheck
        ? improved.result.report
        : FixState(list, options: options, texts: improved.result.texts).report
      report.fixCounts.improved = corrected(report, after)
    }
    guard report.findings.contains(where: \.hasApplicableFix),
      report.fixCounts.improved < report.findings.count
    else { return report }
    let all = fix(unsafe: true)
    report.fixCounts.unsafe = corrected(report, all.report)
    report.fixCounts.safe =
      all.applied.contains(where: \.isUnsafe)
      ? corrected(report, fix(unsafe: false).report) : report.fixCounts.unsafe
    return report
  }

  private func fix(unsafe: Bool) -> FixResult {
    Fixer.fix(
      list, reading: reading, options: options, way: .fix(unsafe: unsafe),
      refusal: FixedFiles.refusal(for: list, standardInput: standardInput))
  }

  /// Returns the number of findings that are gone, counting repeated ones once, as text output does.
  private func corrected(_ before: CheckReport, _ after: CheckReport) -> Int {
    func counts(_ report: CheckReport) -> [[String]: Int] {
      var report = report
      report.clusters = before.clusters
      let keys = report.mergingDuplicates.findings.map {
        [$0.rule, $0.severity.rawValue, report.files.path($0.span.file)]
      }
      return Dictionary(keys.map { ($0, 1) }, uniquingKeysWith: +)
    }
    let left = counts(after)
    return counts(before).reduce(0) { $0 + max(0, $1.value - left[$1.key, default: 0]) }
  }

  // MARK: Topology

  /// Adds the steps, and returns the command that they recommend.
  private func addNextSteps(to report: inout CheckReport) -> ImproveRun? {
    let faulty = Set(
      report.findings.filter {
        ($0.concernsTopology || !$0.helpSteps.isEmpty) && $0.severity > .note
      }
      .compactMap(\.cluster))
    let candidates = editableClusters(of: report, among: faulty)
    if candidates.isEmpty { return nil }
    let clustersByFile = Dictionary(grouping: report.clusters, by: \.cluster.anchor.file)
    let files = candidates.map { report.clusters[$0].cluster.anchor.file }.uniqued.filter {
      clustersByFile[$0, default: []].count <= CheckReport.maxFixes && !reading.isRepeated(path($0))
    }
    let fixable = report.findings.filter(\.hasApplicableFix).map(\.span.file)
    var commands = [(paths: files.map(path), clusters: files.flatMap { clustersByFile[$0] ?? [] })]
    // The run's own paths are shorter than several files, and cover the fixes in other files.
    if Set(files + fixable).count > 1, report.clusters.count <= CheckReport.maxFixes,
      options.collectors.isEmpty,
      reading.files.allSatisfy({ !reading.isRepeated($0.path) && isLocal($0.path) })
    {
      commands.insert((options.paths.isEmpty ? ["."] : options.paths, report.clusters), at: 0)
    }
    let run =
      files.isEmpty
      ? nil
      : commands.firstResult {
        ImproveRun(
          paths: $0.paths, like: options, checked: (list, reading), expecting: $0.clusters,
          changingOnly: faulty)
      }
    for index in candidates {
      let cluster = report.clusters[index]
      let steps =
        run?.result.topologyChanges.filter { $0.cluster == cluster.name }.flatMap(\.steps) ?? []
      if let run, !steps.isEmpty {
        let isFix =
          steps.allSatisfy(cluster.summary.fixSteps.contains)
          && !run.result.unwritten.contains { $0.change.cluster == cluster.name }
        report.clusters[index].summary.next.insert(
          .applyPatch(arguments: run.arguments, steps: isFix ? [] : steps), at: 0)
      } else if !cluster.summary.fixSteps.isEmpty {
        report.clusters[index].summary.next.insert(
          .applyByHand(path: path(cluster.cluster.anchor.file)), at: 0)
      }
    }
    return run
  }

  /// Returns the indices of the first faulty clusters that are in a file which `improve` may write.
  private func editableClusters(of report: CheckReport, among faulty: Set<String>) -> [Int] {
    let indices = report.clusters.indices.filter { index in
      let cluster = report.clusters[index].cluster
      return faulty.contains(cluster.name) && cluster.hasEditableFormat
        && cluster.stated.outages == nil
    }
    if indices.isEmpty || options.paths.contains("-") { return [] }
    let scope = WriteScope(list)
    let fixable = Set(report.findings.filter(\.hasApplicableFix).map(\.cluster))
    return indices.prefix(CheckReport.maxFixes).filter { index in
      let cluster = report.clusters[index]
      let path = path(cluster.cluster.anchor.file)
      // `improve` would repeat a search that has failed, unless `--survive` or a fix changes its outcome.
      let isHopeless =
        cluster.isSearchExhausted && options.survive.isEmpty && !fixable.contains(cluster.name)
      return !isHopeless && isLocal(path) && scope.refusal(of: path) == nil
        && System.kind(of: path) == .file
    }
  }

  private func path(_ id: FileID) -> String { reading.file(id)?.path ?? "" }

  private func isLocal(_ path: String) -> Bool {
    if case .local = reading.sources[path] { true } else { false }
  }
}

/// `improve --write` in memory, with the options of `check` that decide its goal.
private struct ImproveRun {
  private(set) var arguments: [String] = []
  let result: FixResult
  /// Whether both commands have the same options, and so the same inputs and findings.
  let hasOptionsOfCheck: Bool

  /// Returns `nil` unless the command sees these clusters as `check` does, and changes only faulty ones.
  init?(
    paths: [String], like checked: Options, checked inputs: (list: InputList, reading: Reading),
    expecting clusters: [ClusterReport], changingOnly faulty: Set<String>
  ) {
    var options = Options()
    options.paths = paths
    options.configuration = checked.configuration
    options.profile = checked.profile
    options.jobs = checked.jobs
    let configured = options.withConfiguredBaseline
    hasOptionsOfCheck = configured == checked
    let list = hasOptionsOfCheck ? inputs.list : Reading.gather(options)
    let reading = hasOptionsOfCheck ? inputs.reading : Reading.read(list, options: options)
    guard reading.problems.isEmpty, (try? Improving.validate(checked.survive, for: reading)) != nil,
      reading.clusters.elementsEqual(clusters, by: { $0 === $1.cluster })
        || Set(reading.clusters.map { [$0.name] + $0.machineOutline })
          == Set(clusters.map { [$0.name] + $0.cluster.machineOutline })
    else { return nil }
    result = Fixer.fix(
      list, reading: reading, options: configured,
      way: .improve(surviving: checked.survive, unsafe: true),
      refusal: FixedFiles.refusal(for: list, standardInput: nil))
    let changed = result.topologyChanges.map(\.cluster)
    guard !changed.isEmpty, faulty.isSuperset(of: changed),
      !result.obstacles.contains(where: \.isRefusal),
      !result.answers.contains(where: { if case .unknown = $0.answer { true } else { false } })
    else { return nil }
    if result.applied.contains(where: \.isUnsafe) { arguments.append("--unsafe-fixes") }
    switch checked.configuration {
    case .nearest: break
    case .none: arguments.append("--isolated")
    case .file(let config): arguments += ["--config", config]
    }
    if let profile = checked.profile { arguments += ["--profile", profile.rawValue] }
    arguments += checked.survive.flatMap { ["--survive", $0.failures.described] }
    arguments += paths.map { $0.hasPrefix("-") ? "./" + $0 : $0 }
  }
}

extension Finding {
  fileprivate var hasApplicableFix: Bool {
    fixes.contains { $0.safety != .suggestion && !$0.edits.isEmpty }
  }
}
