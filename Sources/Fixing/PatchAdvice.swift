internal import ClusterModel
internal import Discovery
package import HaplanKit
package import Reporting
internal import Rules
internal import Settings
internal import Syntax
internal import SystemCalls

/// Tells the user of `check` how to make a change of topology. It recommends `improve --write` only
/// after running that command in memory.
package enum PatchAdvice {
  /// Returns the report with a `Next` step for each spec, description or inventory that needs such a change.
  package static func adding(to report: CheckReport, of reading: Reading, options: Options)
    -> CheckReport
  {
    let findings = report.findings.filter {
      ($0.concernsTopology || !$0.helpSteps.isEmpty) && $0.severity > .note
    }
    let faulty = Set(findings.compactMap(\.cluster))
    let candidates = report.clusters.indices.filter { index in
      let cluster = report.clusters[index].cluster
      return faulty.contains(cluster.name) && cluster.hasEditableFormat
        && cluster.stated.outages == nil
    }
    if candidates.isEmpty { return report }
    let scope = WriteScope(paths: options.paths)
    var report = report
    var patches: [String: TopologyPatch?] = [:]
    for index in candidates.prefix(CheckReport.maxFixes) {
      // `improve` would repeat the same search, unless `--survive` narrows its goal.
      if report.clusters[index].isSearchExhausted, options.survive.isEmpty { continue }
      let cluster = report.clusters[index].cluster
      guard let path = reading.file(cluster.anchor.file)?.path,
        !options.paths.contains("-"), case .local = reading.sources[path],
        scope.refusal(of: path) == nil, System.kind(of: path) == .file
      else { continue }
      let command = Command(path: path, like: options)
      if patches[path] == nil, !reading.isRepeated(path) {
        let neighbors = report.clusters.filter { $0.cluster.anchor.file == cluster.anchor.file }
        patches[path] = .some(command.patch(for: neighbors, changingOnly: faulty))
      }
      let fix = report.clusters[index].summary.fixSteps
      if let steps = patches[path]??.changes.first(where: { $0.cluster == cluster.name })?.steps {
        let isFix = steps.allSatisfy(fix.contains)
        report.clusters[index].summary.next.insert(
          .applyPatch(arguments: command.arguments, steps: isFix ? [] : steps), at: 0)
      } else if !fix.isEmpty {
        report.clusters[index].summary.next.insert(.applyByHand(path: path), at: 0)
      }
    }
    return report
  }

  /// `improve --write` for one file, with the options of `check` that decide its goal.
  private struct Command {
    private(set) var arguments: [String] = []
    private var options = Options()
    private let survive: [Requirements.Survive]

    init(path: String, like checked: Options) {
      options.paths = [path]
      options.configuration = checked.configuration
      options.profile = checked.profile
      survive = checked.survive
      switch checked.configuration {
      case .nearest: break
      case .none: arguments.append("--isolated")
      case .file(let config): arguments += ["--config", config]
      }
      if let profile = checked.profile { arguments += ["--profile", profile.rawValue] }
      arguments += survive.flatMap { ["--survive", $0.failures.described] }
      arguments.append(path.hasPrefix("-") ? "./" + path : path)
    }

    /// Returns the command's patch if it sees these clusters as `check` does, and would exit 0.
    func patch(for clusters: [ClusterReport], changingOnly faulty: Set<String>) -> TopologyPatch? {
      guard clusters.count <= CheckReport.maxFixes else { return nil }
      let list = Reading.gather(options)
      let reading = Reading.read(list, options: options)
      guard reading.problems.isEmpty,
        Set(reading.clusters.map { [$0.name] + $0.machineOutline })
          == Set(clusters.map { [$0.name] + $0.cluster.machineOutline }),
        let report = try? Improving.report(of: reading, surviving: survive)
      else { return nil }
      let patch = ImprovedSpec(report, of: reading, list, options).edited
      let succeeds =
        patch.refusals.isEmpty && patch.unresolved.isEmpty
        && patch.writeRefusals(in: list, except: nil).isEmpty
      return succeeds && faulty.isSuperset(of: patch.changes.map(\.cluster)) ? patch : nil
    }
  }
}
