internal import ClusterFormats
internal import Syntax

/// A set of non-overlapping edits to several files. It also maps ranges to their edited positions.
struct EditSet {
  /// The edits of each file, sorted by location.
  private(set) var byPath: [String: [TextEdit]] = [:]

  /// Adds all edits of a fix, unless one of them overlaps an existing edit or starts at the same
  /// offset. Returns whether they were added.
  mutating func add(_ edits: [TextEdit], path: (FileID) -> String) -> Bool {
    let isFree = edits.allSatisfy { edit in
      let others = byPath[path(edit.span.file)] ?? []
      let index = others.insertionIndex(of: edit)
      // The edits are sorted and disjoint, so only the two neighbors can overlap.
      return others[max(0, index - 1)..<min(others.count, index + 1)].allSatisfy {
        !$0.span.overlaps(edit.span) && $0.span.start != edit.span.start
      }
    }
    guard isFree else { return false }
    for edit in edits {
      let path = path(edit.span.file)
      let index = byPath[path, default: []].insertionIndex(of: edit)
      byPath[path, default: []].insert(edit, at: index)
    }
    return true
  }

  /// Returns the contents of a file with its edits applied.
  func apply(to bytes: [UInt8], path: String) -> [UInt8] {
    guard let edits = byPath[path] else { return bytes }
    var result: [UInt8] = []
    var offset = 0
    for edit in edits {
      let range = edit.span.range.clamped(to: offset..<max(offset, bytes.count))
      result += bytes[offset..<range.lowerBound]
      result += edit.replacement.utf8
      offset = range.upperBound
    }
    return result + bytes[offset...]
  }

  /// Returns the position of a range after the edits. Text inserted at either end becomes part of
  /// it.
  func rangeAfterEdits(_ range: Range<Int>, path: String) -> Range<Int> {
    var shift = 0
    var growth = 0
    var (start, end) = (range.lowerBound, range.upperBound)
    for edit in byPath[path] ?? [] {
      let replaced = edit.span.range
      let grown = edit.replacement.utf8.count - replaced.count
      if replaced.upperBound < start
        || (replaced.upperBound == start && !replaced.isEmpty)
      {
        shift += grown
      } else if replaced.lowerBound < end
        || (replaced.lowerBound == end && replaced.isEmpty)
      {
        start = min(start, replaced.lowerBound)
        end = max(end, replaced.upperBound)
        growth += grown
      }
    }
    return (start + shift)..<max(start + shift, end + shift + growth)
  }
}

extension [TextEdit] {
  /// Returns the insertion index for an edit in this sorted array, after any equal edits.
  fileprivate func insertionIndex(of edit: TextEdit) -> Int {
    var (low, high) = (0, count)
    while low < high {
      let middle = (low + high) / 2
      if edit.span < self[middle].span { high = middle } else { low = middle + 1 }
    }
    return low
  }
}
