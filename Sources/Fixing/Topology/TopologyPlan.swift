internal import ClusterFormats
internal import ClusterModel
internal import FaultTolerance
internal import HaplanKit
internal import Reporting
internal import Syntax

/// The answer of `improve` for one cluster, and the ways to write it, from the best to the least complete.
struct TopologyPlan {
  let entry: ImproveReport.Entry
  private let file: SourceFile
  private let files: [SourceFile]
  private let editor: ClusterEditor

  static let unsupportedNotation = "haplan cannot write this change in the file's notation"

  static func all(in state: FixState, surviving goals: [Requirements.Survive]) -> [TopologyPlan] {
    let reading = state.reading
    let answers = Improving.answers(for: reading, surviving: goals, findings: state.findingsOfCheck)
    var editors: [FileID: ClusterEditor] = [:]
    return answers.compactMap { entry in
      guard let file = reading.file(entry.assessment.cluster.anchor.file) else { return nil }
      let editor = editors[file.id] ?? ClusterEditor(file)
      editors[file.id] = editor
      return TopologyPlan(entry: entry, file: file, files: reading.files, editor: editor)
    }
  }

  private var cluster: Cluster { entry.assessment.cluster }

  /// A key that was not read, and that leaves the machines in doubt.
  private var doubtfulKey: String? {
    cluster.stated.unreadKeys.first { $0.concern?.isAboutMachines == true }?.name.value
  }

  /// Returns the first way to write the changes that is available: all of them, the other way out of an
  /// even member count, or else as many parts as the file can express.
  func firstProposal(where isAvailable: (Proposal) -> Bool) -> Proposal? {
    guard case .change(let improvement, let best, _) = entry.answer, cluster.hasEditableFormat,
      doubtfulKey == nil, !best.parts.isEmpty
    else { return nil }

    func first(_ option: Improvement.Option?, of improvement: Improvement, isWhole: Bool)
      -> Proposal?
    {
      option.flatMap {
        writer(improvement, $0).candidates(isWhole: isWhole).map { Proposal($0, in: file.path) }
          .first(where: isAvailable)
      }
    }
    if let whole = first(best, of: improvement, isWhole: true) { return whole }
    if cluster.hasEvenMemberCount,
      let other = first(improvement.next, of: improvement, isWhole: true)
    {
      return other
    }

    // A later stage builds on the machines of the first.
    guard let (stage, option) = improvement.stages(of: best).first else { return nil }
    return Self.subsets(of: option.parts).firstResult { changes in
      first(stage.option(limitedTo: changes), of: stage, isWhole: false)
    }
  }

  /// Returns the changes of all parts, then of all but one, of all but two, and of each alone.
  private static func subsets(of parts: [[TopologyChange]]) -> [[TopologyChange]] {
    let omitted: [[Int]] =
      [[]] + parts.indices.map { [$0] }
      + parts.indices.flatMap { second in (0..<second).map { [$0, second] } }
    let larger = omitted.map { omitted in
      parts.indices.filter { !omitted.contains($0) }.flatMap { parts[$0] }
    }
    return (larger + parts).filter { !$0.isEmpty }.uniqued
  }

  /// Returns the changes that the cluster still needs, if there are any besides fixes to its flags.
  func unwritten(obstacle: (Proposal) -> FixResult.Obstacle) -> FixResult.Unwritten? {
    guard case .change(let improvement, let best, _) = entry.answer, !best.parts.isEmpty
    else { return nil }
    let writer = writer(improvement, best)
    let reason =
      !cluster.hasEditableFormat
      ? "haplan changes the topology only in a spec, a description or an inventory"
      : doubtfulKey.map { "`\($0)` was not read; run `haplan check`, and fix that warning first" }
    return FixResult.Unwritten(
      change: writer.change,
      obstacle: firstProposal { _ in true }.map(obstacle)
        ?? .canceled(reason ?? Self.unsupportedNotation),
      lines: cluster.hasEditableFormat ? writer.linesToPaste.uniqued : nil)
  }

  private func writer(_ improvement: Improvement, _ option: Improvement.Option) -> TopologyWriter {
    TopologyWriter(
      cluster: cluster, improvement: improvement, option: option, file: file, files: files,
      editor: editor)
  }
}
