internal import Algorithms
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
      let index = others.partitioningIndex { edit.span < $0.span }
      // The edits are sorted and disjoint, so only the two neighbors can overlap.
      let neighbors = others[max(0, index - 1)..<min(others.count, index + 1)]
      return neighbors.allSatisfy {
        !$0.span.overlaps(edit.span) && $0.span.start != edit.span.start
      }
    }
    guard isFree else { return false }

    for edit in edits {
      let path = path(edit.span.file)
      let index = byPath[path, default: []].partitioningIndex { edit.span < $0.span }
      byPath[path, default: []].insert(edit, at: index)
    }
    return true
  }

  /// Adds an edit that comes after all others in its file.
  mutating func append(_ edit: TextEdit, path: String) { byPath[path, default: []].append(edit) }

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

  /// Returns the mapping of a file's ranges to their positions after the edits.
  func positions(in path: String) -> Positions { Positions(byPath[path] ?? []) }

  /// That mapping for each file that has edits.
  var positionsByPath: [String: Positions] { byPath.mapValues(Positions.init) }

  struct Positions {
    private let edits: [TextEdit]
    /// The total growth of the edits before each index.
    private var shifts = [0]

    fileprivate init(_ edits: [TextEdit]) {
      self.edits = edits
      for edit in edits {
        let growth = edit.replacement.utf8.count - edit.span.range.count
        shifts.append(shifts[shifts.count - 1] + growth)
      }
    }

    /// Returns the edits that overlap a range, or that insert text at either of its ends.
    func edits(at range: Range<Int>) -> ArraySlice<TextEdit> {
      let first = edits.partitioningIndex { edit in
        edit.span.end > range.lowerBound
          || edit.isInsertion(at: range.lowerBound)
      }
      return edits[first...].prefix { edit in
        edit.span.start < range.upperBound
          || edit.isInsertion(at: range.upperBound)
      }
    }

    /// Returns the offset that a byte has after the edits, or `nil` if they replace it.
    func offset(after offset: Int) -> Int? {
      let index = edits.partitioningIndex { $0.span.end > offset }
      return index < edits.count && edits[index].span.start <= offset ? nil : offset + shifts[index]
    }

    /// Returns the edit whose new text overlaps or touches a range of the edited file, with the offset of that text.
    func edit(writing range: Range<Int>) -> (edit: TextEdit, start: Int)? {
      let index = edits.indices.partitioningIndex {
        Int(edits[$0].span.end) + shifts[$0 + 1] >= range.lowerBound
      }
      guard index < edits.count else { return nil }

      let start = Int(edits[index].span.start) + shifts[index]
      return start <= range.upperBound ? (edits[index], start) : nil
    }

    /// Returns whether the edits wrote or removed text in a range of the edited file, or at one of its ends.
    func isWritten(at range: Range<Int>) -> Bool { edit(writing: range) != nil }

    /// Returns the offset that a byte of the edited file had before, if no edit wrote it.
    func offset(before offset: Int) -> Int {
      offset
        - shifts[
          edits.indices.partitioningIndex { Int(edits[$0].span.end) + shifts[$0 + 1] > offset }]
    }

    /// Returns the position of a range after the edits, including the text that they write at it.
    func range(after range: Range<Int>) -> Range<Int> {
      // Widen the range to cover the edits that touch it.
      let touching = edits(at: range)
      let oldStart = min(range.lowerBound, touching.first?.span.range.lowerBound ?? .max)
      let oldEnd = max(range.upperBound, touching.last?.span.range.upperBound ?? 0)

      // The start moves with the earlier edits, and the end also with the touching ones.
      let start = oldStart + shifts[touching.startIndex]
      let end = oldEnd + shifts[touching.endIndex]
      return start..<max(start, end)
    }
  }
}

extension TextEdit {
  fileprivate func isInsertion(at offset: Int) -> Bool { span.range.isEmpty && span.end == offset }
}
