internal import FormatSupport
internal import Syntax

extension LookalikeCharacters {
  /// Reports the lookalike if one caused a problem or prevented the file from being recognized.
  static func explain(_ result: ReadResult, of input: FormatInput) -> ReadResult {
    let file = input.file
    guard !ByteSearch.isASCII(file.bytes) else { return result }
    var result = result
    if result.isRecognized {
      let lines = LineMap(file.bytes)
      result.problems = result.problems.map { problem in
        guard let span = problem.span else { return problem }
        let line = lines.position(of: Int(span.start)).line
        let range =
          lines.range(ofLine: max(1, line - 1)).lowerBound..<lines.range(ofLine: line).upperBound
        return self.problem(in: file, range) ?? spaceAfterColonProblem(in: file, range.lowerBound)
          ?? problem
      }
    } else if mayHideDocument(input),
      let problem = problem(in: file, file.byteOrderMarkLength..<file.bytes.count),
      let meant = meant(by: file),
      !Formats.isCertain(input) && Formats.isCertain(input.with(meant))
        || indentation(in: file) != nil && Formats.read(input.with(meant)).isRecognized
    {
      result.isRecognized = true
      result.problems = [problem]
    }
    return result
  }

  /// Whether a lookalike could be hiding a supported document. An ASCII `kind` and `apiVersion`
  /// rule that out.
  private static func mayHideDocument(_ input: FormatInput) -> Bool {
    !input.outline.contains {
      !$0.kind.isEmpty && !$0.apiVersion.isEmpty
        && ($0.kind + $0.apiVersion).utf8.allSatisfy { $0 < 0x80 }
    }
  }
}
