internal import ClusterFormats
internal import Syntax

/// Edits of several files, by path; none overlaps another. Turns places before them into places
/// after.
struct EditSet {
  /// Sorted by place.
  private(set) var byPath: [String: [TextEdit]] = [:]

  /// Takes the edits of a fix in where they touch none that is there: neither overlap nor the same
  /// place of insertion. All or none; false where it is none.
  mutating func add(_ edits: [TextEdit], path: (FileID) -> String) -> Bool {
    let isFree = edits.allSatisfy { edit in
      let others = byPath[path(edit.span.file)] ?? []
      let index = others.place(of: edit)
      // Those further away lie behind these two.
      return others[max(0, index - 1)..<min(others.count, index + 1)].allSatisfy {
        !$0.span.overlaps(edit.span) && $0.span.start != edit.span.start
      }
    }
    guard isFree else { return false }
    for edit in edits {
      let path = path(edit.span.file)
      let index = byPath[path, default: []].place(of: edit)
      byPath[path, default: []].insert(edit, at: index)
    }
    return true
  }

  /// The bytes of a file after its edits.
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

  /// Where a range of a file stands after its edits; what was put in at its ends belongs to it.
  func moved(_ range: Range<Int>, path: String) -> Range<Int> {
    var shift = 0
    var growth = 0
    var (start, end) = (range.lowerBound, range.upperBound)
    for edit in byPath[path] ?? [] {
      let place = edit.span.range
      let grown = edit.replacement.utf8.count - place.count
      if place.upperBound < start || (place.upperBound == start && !place.isEmpty) {
        shift += grown
      } else if place.lowerBound < end || (place.lowerBound == end && place.isEmpty) {
        start = min(start, place.lowerBound)
        end = max(end, place.upperBound)
        growth += grown
      }
    }
    return (start + shift)..<max(start + shift, end + shift + growth)
  }
}

extension [TextEdit] {
  /// Where an edit belongs among these, which are sorted: behind its equals.
  fileprivate func place(of edit: TextEdit) -> Int {
    var (low, high) = (0, count)
    while low < high {
      let middle = (low + high) / 2
      if edit.span < self[middle].span { high = middle } else { low = middle + 1 }
    }
    return low
  }
}
