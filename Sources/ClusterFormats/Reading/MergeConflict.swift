internal import Syntax

/// What git leaves in a file where two changes meet: both stand there, and no program reads it.
struct MergeConflict {
  let problem: InputProblem
  /// The file with the first side of each conflict alone, every byte in its place.
  let oneSide: SourceFile

  /// `nil` where there is none.
  init?(in file: SourceFile) {
    guard ByteSearch.contains("<<<<<<< ", in: file.bytes),
      ByteSearch.contains("\n>>>>>>> ", in: file.bytes)
    else { return nil }
    var marks: [Range<Int>] = []
    var first: Range<Int>?
    var isOpen = false
    var isOther = false
    for line in file.lines {
      func begins(_ mark: String) -> Bool { file.bytes[line].starts(with: mark.utf8) }
      let isStart = begins("<<<<<<< ")
      let isEnd = begins(">>>>>>> ")
      if isStart { first = first ?? line }
      if isStart || isEnd { (isOpen, isOther) = (isStart, false) }
      if isOpen, begins("=======") || begins("||||||| ") { isOther = true }
      if isStart || isEnd || isOther { marks.append(line) }
    }
    guard let first else { return nil }
    problem = InputProblem(
      "unresolved merge conflict; keep one side and remove the markers",
      Span(file.id, first.lowerBound, min(first.upperBound, first.lowerBound + 7)))
    oneSide = file.blanked(marks)
  }
}
