internal import ClusterModel
internal import InputLoading
internal import Reports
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

  /// Collects the problems of the files that could not be loaded, and of those that were read.
  ///
  /// - Parameter isStrict: Whether a scanned file that could not be loaded is a problem too.
  init(
    _ list: InputList, outcomes: FileOutcomes, declarations: Declarations, models: ClusterModels,
    files: [SourceFile], isStrict: Bool
  ) {
    let unreadable = list.unreadable + (isStrict ? list.unreadableInScan : [])
    let loadProblems = unreadable.map { file in
      ProblemReport.Problem(path: file.path, problem: InputProblem(file.message, nil))
    }
    all = loadProblems + outcomes.problems(in: files)
    fileCount = unreadable.count + outcomes.inputs.count(where: \.isRecognized)
    skipped = outcomes.inputs.compactMap { input in
      guard let reason = input.skipReason else { return nil }
      return (path: input.file.path, reason: reason)
    }

    // Any other problem may be the reason why a declared cluster is missing, and then takes precedence.
    if all.isEmpty,
      let problem = declarations.problem(ofClusterMissingFrom: models.all, files: files)
    {
      all = [problem]
      fileCount += 1
    }

    // A node count in `.haplan.yaml` is enough for a verdict, so that file can be the only input.
    if fileCount == 0, models.all.contains(where: { $0.stated.declaration != nil }) {
      fileCount = 1
    }
    isUnrendered = fileCount > 0 && skipped.count == fileCount
  }

  /// Counts the templates that were checked after all, and no longer lists them as skipped.
  ///
  /// - Parameter templates: Their readings, with the status from before they were checked.
  mutating func count(checked templates: [FileReading]) {
    // The recognized ones are in the count already.
    fileCount += templates.count { !$0.isRecognized }

    let paths = Set(templates.map(\.file.path))
    skipped.removeAll { paths.contains($0.path) }
  }
}
