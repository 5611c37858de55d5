internal import ClusterAssembly
internal import Discovery
internal import FormatRegistry
internal import FormatSupport
internal import Syntax

/// Finds the unrelated files that a shell glob or `git ls-files` passes along with real config.
enum UnrelatedFiles {
  /// A longer list of paths is assumed to come from a script instead of being typed.
  private static let maxTypedPaths = 8

  /// Returns the named files to ignore. An unsupported file that is named like control-plane config
  /// usually remains a problem.
  static func among(_ readings: [FileReading], _ list: InputList) -> Set<FileID> {
    func directory(_ reading: FileReading) -> String {
      PathName.directory(of: reading.file.path) ?? ""
    }
    func isAbove(_ one: String, _ other: String) -> Bool {
      one.isEmpty || "\(other)/".hasPrefix("\(one)/")
    }
    let directories = Set(readings.lazy.filter { !$0.documents.isEmpty }.map(directory))
    let named = readings.lazy.filter { $0.origin == .named }
    guard !directories.isEmpty, !named.isEmpty else { return [] }
    let queried = Set(list.inputs.lazy.filter { $0.freshness == .queried }.map(\.file.id))
    let isList = named.prefix(maxTypedPaths + 1).count > maxTypedPaths
    let others = readings.filter { reading in
      guard reading.documents.isEmpty, reading.origin == .named,
        !queried.contains(reading.file.id)
      else { return false }
      let name = reading.file.name
      // These are images, source code, and files like `.gitkeep`.
      if SourceCodeDetector.isName(name) || reading.file.bytes.isEmpty && name.hasPrefix(".") {
        return true
      }
      guard case .unsupported(let isWellFormed) = reading.status else { return false }
      let own = directory(reading)
      // A Kubernetes object of another kind is clearly unrelated.
      if isWellFormed,
        directories.contains(own) || FormatInput(reading.file).outline.hasObjects
      {
        return true
      }
      return !ConfigFileHeuristics.isName(name)
        && (isList || directories.contains { isAbove($0, own) || isAbove(own, $0) })
        && (isWellFormed || TemplateScan.isName(name) || !name.hasSubstring("."))
    }
    return Set(others.map(\.file.id))
  }
}
