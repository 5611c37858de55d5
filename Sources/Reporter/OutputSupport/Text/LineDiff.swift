/// Computes a shortest line diff. If the files differ too much, everything from the first difference to the last
/// becomes one change.
package enum LineDiff {
  /// A range of old lines and the range of new lines that replaces it.
  package struct Change: Hashable {
    package var old: Range<Int>
    package var new: Range<Int>
  }

  /// The number of added or removed lines that a diff always has time for. The work grows with its square.
  private static let maxEdits = 2000

  /// Returns the changes that turn `old` into `new`, in order.
  package static func changes<Line: Equatable>(from old: [Line], to new: [Line]) -> [Change] {
    let head = zip(old, new).prefix { $0 == $1 }.count
    let tail = zip(old[head...].reversed(), new[head...].reversed()).prefix { $0 == $1 }.count
    let whole = Change(old: head..<(old.count - tail), new: head..<(new.count - tail))
    guard abs(old.count - new.count) <= maxEdits else { return [whole] }

    // Once all lines count as equal, the search ends at once.
    var comparisons = maxEdits * maxEdits + 100 * (old.count + new.count)
    let difference = Array(new[whole.new]).difference(from: Array(old[whole.old])) { left, right in
      comparisons -= 1
      return comparisons < 0 || left == right
    }
    guard comparisons >= 0 else { return [whole] }

    var (removed, inserted) = (Set<Int>(), Set<Int>())
    for edit in difference {
      switch edit {
      case .remove(let offset, _, _): removed.insert(head + offset)
      case .insert(let offset, _, _): inserted.insert(head + offset)
      }
    }

    var changes: [Change] = []
    var (oldLine, newLine) = (head, head)
    while oldLine < whole.old.upperBound || newLine < whole.new.upperBound {
      let oldEnd = (oldLine...).first { !removed.contains($0) } ?? oldLine
      let newEnd = (newLine...).first { !inserted.contains($0) } ?? newLine
      if oldEnd > oldLine || newEnd > newLine {
        changes.append(Change(old: oldLine..<oldEnd, new: newLine..<newEnd))
      }
      (oldLine, newLine) = (oldEnd + 1, newEnd + 1)
    }
    return changes
  }
}
