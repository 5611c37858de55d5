internal import ClusterModel
internal import Discovery
internal import Reporting
internal import Syntax

/// The problems that keep a run from being complete, and the number of files that it covers.
struct InputProblems: Sendable {
  private(set) var all: [ProblemReport.Problem]
  /// The number of inputs that were read, had problems, or were skipped.
  private(set) var fileCount: Int
  private(set) var skipped: [CheckReport.Skipped]

  /// Whether every input was skipped as a template or an encrypted file, which no component reads
  /// as it is.
  private(set) var isUnrendered = false

  init(
    _ list: InputList, _ outcomes: FileOutcomes, _ declarations: Declarations,
    models: ClusterModels,
    files: [SourceFile], isStrict: Bool
  ) {
    let unreadable = list.unreadable + (isStrict ? list.unreadableInScan : [])
    all =
      unreadable.map {
        ProblemReport.Problem(path: $0.path, problem: InputProblem($0.message, nil))
      }
      + outcomes.problems(in: files)
    fileCount = unreadable.count + outcomes.inputs.count(where: \.isRecognized)
    skipped = outcomes.inputs.compactMap { input in input.skipReason.map { (input.file.path, $0) } }
    if all.isEmpty,
      let problem = declarations.problem(ofClusterMissingFrom: models.all, files: files)
    {
      (all, fileCount) = ([problem], fileCount + 1)
    }
    // A declared count is enough for a verdict.
    if fileCount == 0, models.all.contains(where: { $0.stated.declaration != nil }) {
      fileCount = 1
    }
    isUnrendered = fileCount > 0 && skipped.count == fileCount
  }

  /// Counts the templates that were checked after all. `inputs` have their earlier status.
  mutating func count(checked inputs: [FileReading]) {
    let paths = Set(inputs.map(\.file.path))
    fileCount += inputs.count { !$0.isRecognized }
    skipped.removeAll { paths.contains($0.path) }
  }
}
