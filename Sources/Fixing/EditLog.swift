internal import ClusterModel
internal import FaultTolerance
internal import HaplanKit
internal import Reporting
internal import Rules
internal import Syntax

/// The net changes of a run, each with its position, which follows the later edits. A value that two
/// fixes set is one change, and an edit to text that is then removed is none.
struct EditLog {
  private struct Item {
    var offset: Int
    /// The imperative, or the words after it if `fix` is set.
    let text: String
    let cluster: String?
    /// The index of the fix whose title the imperative starts with.
    var fix: Int?
    let isGuess: Bool
  }

  private struct Fix {
    var entry: FixResult.Entry
    var values: [Finding.FlagValue]
    /// The index of the fix whose title also describes this one, or else its own.
    var leader: Int
  }

  private var items: [String: [Item]] = [:]
  private var fixes: [Fix] = []
  /// The index of the first fix that set each flag.
  private var setters: [[String?]: Int] = [:]

  /// The fixes that were applied, in order.
  var applied: [FixResult.Entry] {
    fixes.map { fix in
      var entry = fix.entry
      entry.title = fixes[fix.leader].entry.title
      entry.isUnsafe = fixes[fix.leader].entry.isUnsafe
      return entry
    }
  }

  /// Adds the proposals that are about to be applied to `state`. `edits` has all of their edits.
  mutating func record(
    _ proposals: [Proposal], edits: EditSet, in state: FixState,
    entry: (Finding, Finding.FixEdits) -> FixResult.Entry
  ) {
    let positions = edits.positionsByPath
    for (path, positions) in positions { moveItems(in: path, to: positions, by: proposals) }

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

    let resolved = proposals.flatMap { proposal -> [(Finding, Finding.FixEdits)] in
      guard case .findings(let findings, let fix) = proposal.purpose else { return [] }
      return findings.map { ($0, fix) }
    }
    for (finding, fix) in resolved.sorted(by: { $0.0.span < $1.0.span }) {
      guard let index = addFix(entry(finding, fix), setting: fix.values) else { continue }
      let owner = Self.owner(ofFlagIn: finding, state: state)
      let changes = fix.edits.uniqued(by: \.span.file).map {
        LocatedChange(owner.map { " for \($0)" } ?? "", by: $0)
      }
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
  private mutating func addFix(_ entry: FixResult.Entry, setting values: [Finding.FlagValue])
    -> Int?
  {
    let keys = values.map { [entry.finding.path, $0.name] + $0.owner }
    let index = fixes.count
    let leader =
      zip(keys, values).firstResult { key, value in
        setters[key].flatMap { fixes[$0].values.contains(value) ? nil : $0 }
      } ?? index
    fixes.append(Fix(entry: entry, values: values, leader: leader))
    for key in keys { setters[key] = leader }
    if leader == index { return index }

    let kept = fixes[leader].values.filter { old in !values.contains { $0.name == old.name } }
    let settings = (kept + values).map { "--\($0.name) to \($0.value)" }.uniqued
    fixes[leader].values = kept + values
    fixes[leader].entry.title = "set \(Words.listed(settings))"
    if entry.isUnsafe { fixes[leader].entry.isUnsafe = true }
    return nil
  }

  /// Moves the items of a file. If a machine is removed, that replaces the fixes to its own settings.
  private mutating func moveItems(
    in path: String, to positions: EditSet.Positions, by proposals: [Proposal]
  ) {
    items[path] = items[path]?.compactMap { item in
      let place = item.offset..<item.offset
      let removal = positions.edits(at: place).first {
        $0.replacement.isEmpty && $0.span.start < item.offset && item.offset < $0.span.end
      }
      if let removal, let fix = item.fix,
        let edit = proposals.firstResult({ $0.edits.contains(removal) ? $0.topology : nil })
      {
        fixes[fix].entry.title = ImprovementWording.joined(edit.change.steps)
        return nil
      }

      var moved = item
      moved.offset = positions.range(after: place).lowerBound
      return moved
    }
  }

  /// Returns the changes in file order, with their lines in the files of `state`.
  func edits(in state: FixState) -> [FixText.Edit] {
    items.keys.sorted(by: ByteSearch.isOrdered).flatMap { path -> [FixText.Edit] in
      let bytes = state.texts[path] ?? []
      var line = 1
      var counted = 0
      let edits = items[path, default: []].sorted { $0.offset < $1.offset }.map { item in
        let end = min(item.offset, bytes.count)
        line += bytes[counted..<end].count { $0 == UInt8(ascii: "\n") }
        counted = end

        let entry = item.fix.map { fixes[$0].entry }
        let edit = FixText.Edit(
          path: path, line: line, imperative: (entry?.title ?? "") + item.text,
          cluster: item.cluster, isUnsafe: entry?.isUnsafe ?? false)
        return (edit: edit, isGuess: item.isGuess)
      }
      return (edits.filter { !$0.isGuess } + edits.filter(\.isGuess)).map(\.edit)
        .uniqued(by: { "\($0.line) \($0.imperative)" })
    }
  }
}
