internal import ClusterModel
internal import FormatSupport
internal import OutputSupport
internal import Reports
internal import Rules
internal import Syntax

/// The stakes and the settings that a change removes from one file and adds to it. Lines count from 0.
struct FileEdit {
  typealias Stake = (line: Int, stake: TopologyStake)
  typealias Setting = (line: Int, setting: UnevaluatedLines.Setting)

  let path: Substring
  let old: UnevaluatedLines.File?
  let new: UnevaluatedLines.File?
  private let changes: [LineDiff.Change]
  private(set) var removedStakes: [Stake]
  private(set) var addedStakes: [Stake]
  private(set) var removedSettings: [Setting]
  private(set) var addedSettings: [Setting]

  init(path: Substring, old: UnevaluatedLines.File?, new: UnevaluatedLines.File?) {
    self.path = path
    self.old = old
    self.new = new

    let mayDecide = [old, new].contains { $0?.topology != nil || $0?.settings.isEmpty == false }
    func lines(_ file: UnevaluatedLines.File?) -> [ArraySlice<UInt8>] {
      file.map { file in file.source.lines.map { file.source.bytes[$0] } } ?? []
    }
    changes = mayDecide ? LineDiff.changes(from: lines(old), to: lines(new)) : []

    let (removed, added) = (changes.flatMap(\.old), changes.flatMap(\.new))
    removedStakes = Self.stakes(on: removed) {
      old?.stake(at: $0)
    } below: {
      old?.topology?.lines(below: $0)
    }
    // A line may have become a fact only in the head, so every added one counts.
    let topology =
      removedStakes.isEmpty
      ? new?.topology
      : new.map { $0.topology ?? TopologyLines(in: $0.source, isAboutControlPlane: true) }
    addedStakes = Self.stakes(on: added) {
      topology?.stake(at: $0 + 1)
    } below: {
      topology?.lines(below: $0)
    }
    removedSettings = removed.flatMap { line in (old?.settings[line] ?? []).map { (line, $0) } }
    addedSettings = added.flatMap { line in (new?.settings[line] ?? []).map { (line, $0) } }
    dropUnchanged()
  }

  /// Returns the stakes of these lines. A changed key also has those of the unchanged lines below it.
  private static func stakes(
    on lines: [Int], stake: (Int) -> TopologyStake?, below: (Int) -> [Int]?
  ) -> [Stake] {
    var seen = Set(lines)
    return lines.flatMap { line in
      let inner = (below(line + 1) ?? []).map { $0 - 1 }.filter { seen.insert($0).inserted }
      return ([line] + inner).compactMap(stake).map { (line, $0) }
    }
  }

  /// Drops whatever is both removed and added, as with a line that only moves or gains a comment.
  private mutating func dropUnchanged() {
    removedSettings.removePairs(with: &addedSettings) { $0.setting == $1.setting }
    removedStakes.removePairs(with: &addedStakes) { old, new in
      old.stake.kind == new.stake.kind && old.stake.form == new.stake.form
        && old.stake.amount == new.stake.amount && old.stake.names == new.stake.names
    }
  }

  /// Returns a change for each run of changed lines that has one of the deciding lines.
  func decidingHunks(removed: Set<Int>, added: Set<Int>) -> [(
    removed: [DiffReport.Line], added: [DiffReport.Line], comments: [Acceptance.Comment]
  )] {
    let replacements = Set(addedStakes.map(\.line) + addedSettings.map(\.line))
    return changes.compactMap { change in
      let gone = change.old.filter(removed.contains)
      guard !gone.isEmpty || change.new.contains(where: added.contains) else { return nil }

      // A line that has lost its stake is shown too, as `role: worker` is.
      let isRewritten = change.old.count == gone.count && change.new.count == gone.count
      let shown = change.new.filter {
        gone.isEmpty ? added.contains($0) : isRewritten || replacements.contains($0)
      }
      return (
        Self.printable(gone, of: old), Self.printable(shown, of: new), comments(accepting: change)
      )
    }
  }

  /// Returns the comments that the change adds among these lines, or for the whole file.
  private func comments(accepting change: LineDiff.Change) -> [Acceptance.Comment] {
    guard let file = new?.source else { return [] }

    let map = LineMap(file.bytes)
    let added = Acceptance.addedRegressionComments(
      from: [old?.source].compactMap(\.self), to: [file])
    // If two comments have the same wording, the new one is among the changed lines.
    return Acceptance.addedRegressionComments(from: [], to: [file]).filter { comment in
      let line = map.position(of: Int(comment.suppression.span.start)).line - 1
      return added.contains { $0.wording == comment.wording }
        && (comment.suppression.coversFile || change.new.contains(line))
    }
  }

  private static func printable(_ lines: [Int], of file: UnevaluatedLines.File?) -> [DiffReport
    .Line]
  {
    guard let file, !lines.isEmpty else { return [] }

    let quoted = QuotedLines(of: file.source)
    return lines.filter { !file.code[$0].isEmpty }.map { line in
      let stake = file.topology?.stake(at: line + 1)
      let text =
        file.settings[line] == nil
        ? quoted.text(ofLine: line) { TopologyLines.isHarmless($0, in: stake) }
        : quoted.text(ofLine: line, flagNames: file.settingNames)
      return DiffReport.Line(number: line + 1, text: text)
    }
  }
}

extension Array {
  /// Removes each element that has a match in `others`, along with that match.
  mutating func removePairs(with others: inout [Element], where matches: (Element, Element) -> Bool)
  {
    self = filter { element in
      guard let index = others.firstIndex(where: { matches(element, $0) }) else { return true }
      others.remove(at: index)
      return false
    }
  }
}
