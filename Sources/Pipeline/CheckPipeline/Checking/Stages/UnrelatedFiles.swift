internal import ClusterAssembly
internal import FormatRegistry
internal import FormatSupport
internal import InputLoading
internal import Syntax

/// Finds the unrelated files that a shell glob or `git ls-files` passes along with real config.
enum UnrelatedFiles {
  /// A longer list of paths is assumed to come from a script instead of being typed.
  private static let maxTypedPaths = 8

  /// Returns the named files to ignore, rather than to report as unsupported.
  static func among(_ readings: [FileReading], list: InputList) -> Set<FileID> {
    // If no file has facts, ignoring the others would leave the user without any explanation.
    let configDirectories = Set(readings.lazy.filter { !$0.documents.isEmpty }.map(directory))
    let namedReadings = readings.lazy.filter { $0.origin == .named }
    guard !configDirectories.isEmpty, !namedReadings.isEmpty else { return [] }

    let queriedFiles = Set(list.inputs.lazy.filter { $0.freshness == .queried }.map(\.file.id))
    let isFromScript = namedReadings.prefix(maxTypedPaths + 1).count > maxTypedPaths

    var unrelated: Set<FileID> = []
    for reading in namedReadings where reading.documents.isEmpty {
      // The output of a query or a command cannot have been passed by accident.
      if queriedFiles.contains(reading.file.id) { continue }

      if isUnrelated(reading, configDirectories: configDirectories, isFromScript: isFromScript) {
        unrelated.insert(reading.file.id)
      }
    }
    return unrelated
  }

  /// Returns whether a named file without facts was probably passed by accident.
  ///
  /// - Parameters:
  ///   - configDirectories: The directories of the files that do have facts.
  ///   - isFromScript: Whether there are too many paths for the user to have typed them.
  private static func isUnrelated(
    _ reading: FileReading, configDirectories: Set<String>, isFromScript: Bool
  ) -> Bool {
    // Images, source code, and files like `.gitkeep` are never config.
    let name = reading.file.name
    let isEmptyDotfile = reading.file.bytes.isEmpty && name.hasPrefix(".")
    if SourceCodeDetector.isName(name) || isEmptyDotfile { return true }

    // A file that was read or has another problem is not ignored. Only an unsupported format can be.
    guard case .unsupported(let isWellFormed) = reading.status else { return false }
    let ownDirectory = directory(of: reading)
    if isWellFormed {
      // A glob matches the neighbors of real config.
      if configDirectories.contains(ownDirectory) { return true }
      // A Kubernetes object of another kind is clearly unrelated.
      if FormatInput(reading.file).outline.hasObjects { return true }
    }

    // Any other file that is named like control-plane config remains a problem.
    if ConfigFileHeuristics.isName(name) { return false }

    // A recursive glob also matches files above and below the directory of real config.
    let mayBePassedInBulk =
      isFromScript || configDirectories.contains { areNested($0, ownDirectory) }
    // A syntax error may hide real config, but is normal in a template or a file without an extension.
    let hasNoRealSyntaxError = isWellFormed || TemplateScan.isName(name) || !name.hasSubstring(".")
    return mayBePassedInBulk && hasNoRealSyntaxError
  }

  /// Returns the directory of a file, which is empty for the current directory.
  private static func directory(of reading: FileReading) -> String {
    PathName.directory(of: reading.file.path) ?? ""
  }

  /// Returns whether two directories are the same, or one is inside the other.
  private static func areNested(_ first: String, _ second: String) -> Bool {
    // The current directory counts as containing every other.
    if first.isEmpty || second.isEmpty { return true }
    return "\(second)/".hasPrefix("\(first)/") || "\(first)/".hasPrefix("\(second)/")
  }
}
