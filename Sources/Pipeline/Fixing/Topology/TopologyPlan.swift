internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import FormatRegistry
internal import Reports
internal import Syntax

/// The answer of `improve` for one cluster, and the ways to write it, from the best to the least complete.
struct TopologyPlan {
  let entry: ImproveReport.Entry
  private let targets: [Target]
  private let files: [SourceFile]

  /// A document that the plan may edit.
  private struct Target {
    let document: MachineDocument
    let file: SourceFile
    let editor: ClusterEditor
  }

  static let unsupportedNotation = "haplan cannot write this change in the file's notation"
  private static let unsupportedFormat =
    "haplan changes the topology only in a spec, a description or an inventory"

  static func all(in state: FixState, surviving goals: [Requirements.Survive]) -> [TopologyPlan] {
    let reading = state.reading
    let answers = Improving.answers(for: reading, surviving: goals, findings: state.findingsOfCheck)
    var editors: [FileID: ClusterEditor] = [:]

    func target(for document: MachineDocument) -> Target? {
      // Offsets in a rendered template do not apply to its source.
      guard let file = reading.file(document.anchor.file), file.isVerbatim else { return nil }
      let editor = editors[file.id] ?? ClusterEditor(file)
      editors[file.id] = editor
      return Target(document: document, file: file, editor: editor)
    }
    return answers.map { entry in
      let targets = entry.assessment.cluster.editableDocuments.compactMap(target)
      return TopologyPlan(entry: entry, targets: targets, files: reading.files)
    }
  }

  private var cluster: Cluster { entry.assessment.cluster }

  /// A key that was not read, and that leaves the machines in doubt.
  private var doubtfulKey: String? {
    cluster.stated.unreadKeys.first { $0.concern?.isAboutMachines == true }?.name.value
  }

  /// The preferred way to write the changes, whether or not a trial has rejected it.
  var bestProposal: Proposal? { firstProposal { _ in true } }

  /// Returns the first available way to write the changes. In order of preference, it writes the best
  /// option, the second best if etcd needs an odd member count, or as many parts as the file can express.
  func firstProposal(where isAvailable: (Proposal) -> Bool) -> Proposal? {
    guard case .change(let improvement, let best, _) = entry.answer, !targets.isEmpty,
      doubtfulKey == nil, !best.parts.isEmpty
    else { return nil }

    // `isWhole` is false for a subset of the changes, which need not meet the goals.
    func proposal(for option: Improvement.Option?, of improvement: Improvement, isWhole: Bool)
      -> Proposal?
    {
      guard let option else { return nil }
      let edits = writers(improvement, option).flatMap { $0.candidates(isWhole: isWhole) }
      return edits.map { Proposal($0, in: $0.change.path) }.first(where: isAvailable)
    }

    if let whole = proposal(for: best, of: improvement, isWhole: true) { return whole }
    // Adding a host instead would make one up, although the best change is only a matter of order.
    if writers(improvement, best).contains(where: \.removesHost), best.parts.count == 1 {
      return nil
    }
    if cluster.needsOddMemberCount(cluster.etcd),
      let other = proposal(for: improvement.next, of: improvement, isWhole: true)
    {
      return other
    }

    // Fall back to a subset of the changes. A plan may have one stage per goal, and only the first
    // can be written alone, because later ones build on its machines.
    guard let (stage, option) = improvement.stages(of: best).first else { return nil }
    return Self.subsets(of: option.parts).firstResult { changes in
      proposal(for: stage.option(limitedTo: changes), of: stage, isWhole: false)
    }
  }

  /// Returns the changes of all parts, then of all but one, of all but two, and of each alone.
  /// A part is a group of changes that must stay together, such as the addition of two etcd
  /// members.
  private static func subsets(of parts: [[TopologyChange]]) -> [[TopologyChange]] {
    let singles = parts.indices.map { [$0] }
    let pairs = parts.indices.flatMap { second in (0..<second).map { first in [first, second] } }
    let omissions: [[Int]] = [[]] + singles + pairs

    let larger = omissions.map { omitted in
      parts.indices.filter { !omitted.contains($0) }.flatMap { parts[$0] }
    }
    return (larger + parts).filter { !$0.isEmpty }.uniqued
  }

  /// Returns the changes that the cluster still needs, if there are any besides fixes to its flags.
  func unwritten(obstacle: (Proposal) -> FixResult.Obstacle) -> FixResult.Unwritten? {
    guard case .change(let improvement, let best, _) = entry.answer, !best.parts.isEmpty
    else { return nil }

    // Without a writer, the cluster has no document that haplan can edit.
    guard let writer = writers(improvement, best).first else {
      let change = FixResult.TopologyChange(
        cluster: cluster.name, path: files[cluster.anchor.file]?.path ?? "",
        steps: ImprovementWording(improvement, best).clauses)
      return FixResult.Unwritten(
        change: change, obstacle: .canceled(Self.unsupportedFormat), lines: nil)
    }

    return FixResult.Unwritten(
      change: writer.change,
      obstacle: bestProposal.map(obstacle) ?? .canceled(reasonForNoEdit(by: writer)),
      lines: writer.linesToPaste.uniqued)
  }

  private func reasonForNoEdit(by writer: TopologyWriter) -> String {
    if let doubtfulKey {
      return "`\(doubtfulKey)` was not read; run `haplan check`, and fix that warning first"
    }
    if writer.removesHost {
      return
        "the installer needs the host in the inventory to remove its etcd member. Edit a copy, and "
        + "follow `haplan migrate OLD NEW`"
    }
    let isAboutDocument = writer.option.changes.allSatisfy(writer.isAboutDocument)
    return isAboutDocument ? Self.unsupportedNotation : "another file has these settings"
  }

  private func writers(_ improvement: Improvement, _ option: Improvement.Option) -> [TopologyWriter]
  {
    targets.map { target in
      TopologyWriter(
        cluster: cluster, improvement: improvement, option: option, document: target.document,
        file: target.file, files: files, editor: target.editor)
    }
  }
}
