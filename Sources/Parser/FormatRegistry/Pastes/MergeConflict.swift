internal import FormatSupport
internal import Syntax

/// An unresolved Git merge conflict in a file.
struct MergeConflict {
  let problem: InputProblem
  /// The file with only the first side of each conflict. Byte offsets are preserved.
  let oneSide: SourceFile

  /// Returns `nil` if the file has no conflict markers.
  init?(in file: SourceFile) {
    guard ByteSearch.contains("<<<<<<< ", in: file.bytes),
      ByteSearch.contains("\n>>>>>>> ", in: file.bytes)
    else { return nil }
    var marks: [Range<Int>] = []
    var first: Range<Int>?
    var isInConflict = false
    var isOther = false
    for line in file.lines {
      func begins(_ mark: String) -> Bool { file.bytes[line].starts(with: mark.utf8) }
      let isStart = begins("<<<<<<< ")
      let isEnd = begins(">>>>>>> ")
      if isStart { first = first ?? line }
      if isStart || isEnd { (isInConflict, isOther) = (isStart, false) }
      if isInConflict, begins("=======") || begins("||||||| ") { isOther = true }
      if isStart || isEnd || isOther { marks.append(line) }
    }
    guard let first else { return nil }
    problem = InputProblem(
      "unresolved merge conflict; keep one side and remove the markers",
      Span(file.id, first.lowerBound, min(first.upperBound, first.lowerBound + 7)))
    oneSide = file.blanked(marks)
  }
}
