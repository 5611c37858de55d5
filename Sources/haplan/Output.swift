import CheckPipeline
import Fixing
import OutputSupport
import ProjectConfig
import Reports
import Syntax
import SystemCalls

/// Writes to standard output, standard error and files, masking secrets.
enum Output {
  enum Stream: Int32 {
    /// Standard output, for the command's result.
    case results = 1
    /// Standard error, for everything else.
    case notices = 2
  }

  /// Returns to the start of the line and erases it (ECMA-48, EL).
  static let eraseLine = "\r\u{1B}[K"

  /// Masks the secrets of the inputs in everything that is written. It changes only while no other
  /// thread is running.
  nonisolated(unsafe) private static var redactor = Redactor()

  /// Returns the paths of the inputs, which no result may replace. Few runs need them.
  nonisolated(unsafe) private static var inputPaths: [() -> [String]] = []

  /// The one input that the command may replace, because it rewrites that file in another form.
  nonisolated(unsafe) static var rewrittenInput: String?

  /// Keeps the secrets of these inputs out of all further output, and their files from being replaced.
  static func protect(_ reading: Reading) {
    redactor.learn(reading)
    inputPaths.append { reading.usedPaths }
  }

  static func protect(_ file: SourceFile) {
    redactor.learn(file)
    inputPaths.append { [file.path] }
  }

  static func print(_ bytes: [UInt8]) throws(ExitStatus) {
    try printVerbatim(redactor.document(bytes))
  }

  /// Writes to standard output without masking, for text that replaces the user's own. A failure
  /// ends the command, unless the reader has closed the pipe.
  static func printVerbatim(_ bytes: [UInt8]) throws(ExitStatus) {
    do throws(System.Failure) {
      try System.writeIgnoringClosedPipe(bytes, to: Stream.results.rawValue)
    } catch {
      notice("standard output \(error.message)")
      throw .impossible
    }
  }

  static func print(_ text: String) throws(ExitStatus) { try print(Array(text.utf8)) }

  /// Writes to standard error, ignoring failures because there is nowhere to report them.
  static func printToStandardError(_ text: String) { printToStandardError(Array(text.utf8)) }

  static func printToStandardError(_ bytes: [UInt8]) {
    _ = System.write(redactor.document(bytes), to: Stream.notices.rawValue)
  }

  /// Writes to `path`, or to standard output if it is `nil`. If `old` is given, the file must still
  /// have that content.
  static func deliver(
    _ bytes: [UInt8], to path: String?, from old: [UInt8]? = nil, makingDirectory: Bool = false
  ) throws(ExitStatus) {
    // An update of the user's own file must keep that file's bytes.
    let bytes = old == nil ? redactor.document(bytes) : bytes
    try write(bytes, to: path, from: old, makingDirectory: makingDirectory)
  }

  /// Writes the changes that plain `git apply` can make as a patch. For any other file, it gives the
  /// reason and the `alternative`.
  static func deliverPatch(of changes: [FixResult.Change], to path: String?, alternative: String)
    throws(ExitStatus)
  {
    let root = Repository.root
    var patch: [UInt8] = []
    for change in changes {
      let diff = UnifiedDiff(
        name: root.nameInDiff(change.path), from: change.before, to: change.after)
      if let reason = FixedFiles.encodingRefusal(of: change.path) {
        notice("no patch for \(change.path): \(reason)")
      } else if diff.exposesSecret {
        notice("no patch for \(change.path): it would show a secret; \(alternative)")
      } else {
        patch += diff.bytes
      }
    }
    try write(patch, to: path, from: nil, makingDirectory: false)
  }

  private static func write(
    _ bytes: [UInt8], to path: String?, from old: [UInt8]?, makingDirectory: Bool
  ) throws(ExitStatus) {
    guard let path else { return try printVerbatim(bytes) }
    if old == nil, path != rewrittenInput { try prepareToReplace(path, with: bytes) }

    do throws(System.Failure) {
      if makingDirectory, let directory = PathName.directory(of: path) {
        try System.makeDirectory(directory)
      }
      try System.writeFile(path, bytes, from: old)
    } catch {
      notice("\(path) \(error.message)")
      throw .impossible
    }
  }

  /// Throws if replacing the file at `path` would lose an input or the user's own work.
  private static func prepareToReplace(_ path: String, with bytes: [UInt8]) throws(ExitStatus) {
    guard System.kind(of: path) == .file else { return }
    if isInput(path) {
      notice("\(path) is an input and was not changed; write the result to another file")
      throw .impossible
    }

    switch OutputTarget(at: path, for: bytes) {
    case .replaceable: return
    case .earlierSpec: return try backUp(path)
    case .config:
      notice(
        "\(path) looks like config and was not changed; write to another file, or delete it first")
    case .usersPage:
      notice(
        "\(path) has other text and was not changed; use `haplan table --update`, or delete it first"
      )
    }
    throw .impossible
  }

  /// Returns whether the run's result rests on the file at `path`.
  static func isInput(_ path: String) -> Bool {
    inputPaths.contains { paths in paths().contains { System.isSame($0, path) } }
  }

  /// Ends the command if an input has a problem and a file exists at `path`, so that an incomplete
  /// result never replaces a complete one.
  static func keep(_ path: String?, afterProblemsIn reading: Reading) throws(ExitStatus) {
    guard let path, !reading.problems.isEmpty, System.kind(of: path) == .file else { return }

    printProblems(of: reading)
    notice("\(path) was not changed, because an input has a problem")
    throw .impossible
  }

  /// Keeps a copy of the file that a spec is about to replace.
  static func backUp(_ path: String) throws(ExitStatus) {
    // A read-only file is not replaced.
    guard !System.isReadOnly(path) else { return }
    do throws(System.Failure) {
      let backup = try System.backUp(path, limit: SyntaxLimits.fileBytes)
      notice(
        "saved the original as \(backup), because the spec does not keep all of its comments and keys"
      )
    } catch {
      notice("\(path) was not changed, because its backup \(error.message)")
      throw .impossible
    }
  }

  /// Returns the text of a file such as a saved report or a design document.
  static func document(at path: String) throws(ExitStatus) -> String {
    do throws(System.Failure) {
      return String(
        decoding: try System.read(path, limit: SyntaxLimits.fileBytes), as: UTF8.self)
    } catch {
      notice("\(path) \(error.message)")
      throw .impossible
    }
  }

  /// Returns whether a result goes to a terminal. `path` is its file, or `nil` for standard output.
  static func isTerminal(_ path: String?) -> Bool { path == nil && System.isTerminal(1) }

  /// Returns the width from COLUMNS, or else that of the stream if it is a terminal.
  static func width(of stream: Stream?) -> Int? {
    if let asked = System.environment("COLUMNS").flatMap({ Int($0) }), asked > 0 { return asked }
    guard let descriptor = stream?.rawValue, System.isTerminal(descriptor) else { return nil }
    return System.columns(of: descriptor) ?? Terminal.defaultWidth
  }

  /// Standard error. In a log, which has no width, each message stays on one line.
  static var noticeTerminal: Terminal { Terminal(width: width(of: .notices) ?? .max) }

  /// Prints a notice on standard error, with control characters escaped.
  static func notice(_ text: String) {
    let lines = noticeTerminal.labeled("haplan", nil, redactor.message(text), indent: 2)
    printToStandardError(lines.joined(separator: "\n") + "\n")
  }

  /// Shows the problems of the inputs on standard error.
  static func printProblems(of reading: Reading) {
    guard !reading.problems.isEmpty else { return }
    printDiagnostics(Checking.problems(of: reading))
  }

  /// Shows problems on standard error.
  static func printDiagnostics(_ problems: ProblemReport) {
    printToStandardError(CheckText.renderProblems(of: problems, on: noticeTerminal))
  }

  /// Shows the problems of the inputs, and throws exit status 2 if there are any.
  static func exitOnProblems(of reading: Reading) throws(ExitStatus) {
    printProblems(of: reading)
    if !reading.problems.isEmpty { throw .impossible }
  }

  /// Shows the errors in a config file or baseline, and returns the exit status.
  static func printDiagnostics(_ faults: [ConfigurationFinder.Fault]) -> ExitStatus {
    for fault in faults {
      let problems = fault.problems.map {
        ProblemReport.Problem(path: fault.file.path, problem: $0)
      }
      printDiagnostics(ProblemReport(problems: problems, files: [fault.file]))
    }
    return .impossible
  }

  static func exit(_ status: ExitStatus) -> Never { System.exit(status.rawValue) }
}
