internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Rules
internal import Syntax

/// The net changes of a run, each with its position, which follows the later edits. A value that two
/// fixes set is one change, and an edit to text that is then removed is none.
struct EditLog {
  /// One line of the log, such as "add the control-plane node m3", at a byte offset in its file.
  private struct Item {
    var offset: Int
    /// The imperative, or the words after it if `fix` is set.
    var text: String
    let cluster: String?
    /// The index of the fix whose title the imperative starts with.
    var fix: Int?
    let isGuess: Bool
  }

  private struct Fix {
    var entry: FixResult.Entry
    var values: [Finding.FlagValue]
    /// The index of the earlier fix that this one was merged into, or else its own index.
    var titleIndex: Int
  }

  private var items: [String: [Item]] = [:]
  private var fixes: [Fix] = []
  /// The index of the first fix that set each flag.
  private var setters: [[String?]: Int] = [:]

  /// The fixes that were applied, in order.
  var applied: [FixResult.Entry] {
    fixes.map { fix in
      var entry = fix.entry
      entry.title = fixes[fix.titleIndex].entry.title
      entry.isUnsafe = fixes[fix.titleIndex].entry.isUnsafe
      return entry
    }
  }

  /// Adds the proposals that are about to be applied to `state`. `edits` has all of their edits.
  mutating func record(
    _ proposals: [Proposal], edits: EditSet, in state: FixState,
    makeEntry: (Finding, Finding.FixEdits) -> FixResult.Entry
  ) {
    // The new edits shift the text that the existing items point to.
    let positions = edits.positionsByPath
    for (path, positions) in positions { moveItems(in: path, to: positions, by: proposals) }

    // Logs each change at the offset that it has after the edits.
    func add(_ changes: [LocatedChange], cluster: String?, fix: Int? = nil) {
      for change in changes {
        let path = state.path(change.span.file)
        guard let start = positions[path]?.range(after: change.span.range).lowerBound else {
          continue
        }
        items[path, default: []].append(
          Item(
            offset: start + change.inset, text: change.text, cluster: cluster, fix: fix,
            isGuess: change.isGuess))
      }
    }

    for edit in proposals.compactMap(\.topology) {
      add(edit.locatedChanges, cluster: edit.change.cluster)
    }

    let resolved = proposals.flatMap { proposal -> [(finding: Finding, fix: Finding.FixEdits)] in
      guard case .findings(let findings, let fix) = proposal.purpose else { return [] }
      return findings.map { ($0, fix) }
    }
    for (finding, fix) in resolved.sorted(by: { $0.finding.span < $1.finding.span }) {
      guard let index = addFix(makeEntry(finding, fix), setting: fix.values) else { continue }

      // Each edited file gets one line: the fix's title, followed by the flag's component, if any.
      let suffix = Self.owner(ofFlagIn: finding, state: state).map { " for \($0)" } ?? ""
      let changes = fix.edits.uniqued(by: \.span.file).map { LocatedChange(suffix, by: $0) }
      add(changes, cluster: finding.cluster, fix: index)
    }
  }

  /// Returns the component whose leader election flag a finding is about, or both if they share its line.
  private static func owner(ofFlagIn finding: Finding, state: FixState) -> String? {
    guard finding.category == .leaderElection else { return nil }

    let sets = state.reading.models.first { $0.name == finding.cluster }?.flagSets ?? []
    let owners = sets.filter { $0.flags.contains { $0.valueSpan == finding.span } }
    let programs = owners.map(\.component.program).uniqued.sorted()
    return programs.count > 1 ? Words.listed(programs) : finding.componentTitle
  }

  /// Adds a fix. Returns its index, or `nil` if it became part of an earlier one for the same flag.
  /// For example, fixes that set a lease to 15s and then to 20s are logged as one that sets it to
  /// 20s.
  private mutating func addFix(_ entry: FixResult.Entry, setting values: [Finding.FlagValue])
    -> Int?
  {
    let flagKeys = values.map { [entry.finding.path, $0.name] + $0.owner }
    let overriddenFix = zip(flagKeys, values).firstResult { key, value -> Int? in
      guard let setter = setters[key], !fixes[setter].values.contains(value) else { return nil }
      return setter
    }

    let index = fixes.count
    let titleIndex = overriddenFix ?? index
    fixes.append(Fix(entry: entry, values: values, titleIndex: titleIndex))
    for key in flagKeys { setters[key] = titleIndex }

    guard let overriddenFix else { return index }
    merge(values, of: entry, intoFixAt: overriddenFix)
    return nil
  }

  /// Gives an earlier fix the flag values of a later one, so that its title has the final values.
  private mutating func merge(
    _ values: [Finding.FlagValue], of entry: FixResult.Entry, intoFixAt index: Int
  ) {
    let unchanged = fixes[index].values.filter { old in !values.contains { $0.name == old.name } }
    let finalValues = unchanged + values
    let settings = finalValues.map { "--\($0.name) to \($0.value)" }.uniqued

    fixes[index].values = finalValues
    fixes[index].entry.title = "set \(Words.listed(settings))"
    if entry.isUnsafe { fixes[index].entry.isUnsafe = true }

    // The fix for a requirement may also add the flags to another component, and its title names them all.
    guard entry.rule == Catalog.unmetRequirement.name else { return }
    if unchanged.isEmpty { fixes[index].entry.title = entry.title }
    for (path, own) in items {
      for position in own.indices where own[position].fix == index {
        items[path]?[position].text = ""
      }
    }
  }

  /// Moves the items of a file to their offsets after a batch. If the batch removes a machine, a fix
  /// to that machine's settings loses its item, and gets the removal as its title.
  private mutating func moveItems(
    in path: String, to positions: EditSet.Positions, by proposals: [Proposal]
  ) {
    guard let oldItems = items[path] else { return }

    func topologyEdit(deleting offset: Int) -> TopologyEdit? {
      let deletion = positions.edits(at: offset..<offset).first { edit in
        edit.replacement.isEmpty && edit.span.start < offset && offset < edit.span.end
      }
      guard let deletion else { return nil }
      return proposals.firstResult { $0.edits.contains(deletion) ? $0.topology : nil }
    }

    var movedItems: [Item] = []
    for var item in oldItems {
      if let fix = item.fix, let removal = topologyEdit(deleting: item.offset) {
        fixes[fix].entry.title = ImprovementWording.joined(removal.change.steps)
        continue
      }
      item.offset = positions.range(after: item.offset..<item.offset).lowerBound
      movedItems.append(item)
    }
    items[path] = movedItems
  }

  /// Returns the changes in file order, with their lines in the files of `state`.
  func edits(in state: FixState) -> [FixText.Edit] {
    items.keys.sorted(by: ByteSearch.isOrdered).flatMap { path in
      edits(inFileAt: path, bytes: state.texts[path] ?? [])
    }
  }

  /// Returns the changes to one file by line, except that guesses come last.
  private func edits(inFileAt path: String, bytes: [UInt8]) -> [FixText.Edit] {
    var changes: [FixText.Edit] = []
    var guesses: [FixText.Edit] = []
    var line = 1
    var previousOffset = 0
    for item in items[path, default: []].sorted(by: { $0.offset < $1.offset }) {
      let offset = min(item.offset, bytes.count)
      line += bytes[previousOffset..<offset].count { $0 == UInt8(ascii: "\n") }
      previousOffset = offset

      let entry = item.fix.map { fixes[$0].entry }
      let edit = FixText.Edit(
        path: path, line: line, imperative: (entry?.title ?? "") + item.text,
        cluster: item.cluster, isUnsafe: entry?.isUnsafe ?? false)
      if item.isGuess { guesses.append(edit) } else { changes.append(edit) }
    }
    return (changes + guesses).uniqued(by: { "\($0.line) \($0.imperative)" })
  }
}
