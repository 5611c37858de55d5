internal import ClusterModel
internal import ProjectConfig
package import Rules
internal import Syntax
internal import SystemCalls

/// Finds the `fail-on` setting for each finding, so that the order of the paths does not matter.
package struct ConfiguredFailOn {
  private let reading: Reading
  private var finder: ConfigurationFinder
  private let mainFiles: [String: FileID]
  /// The scanned directories whose config sets `fail-on`, as absolute paths, the innermost first.
  private var scans: [(directory: String, failOn: String)] = []

  package init(_ reading: Reading) {
    self.reading = reading
    finder = ConfigurationFinder(reading.options.configuration)
    mainFiles = Dictionary(reading.models.map { ($0.name, $0.mainFile) }) { first, _ in first }

    let paths = reading.options.paths.isEmpty ? ["."] : reading.options.paths
    for path in paths where System.kind(of: path) == .directory {
      guard let failOn = finder.configuration(inDirectory: path)?.failOn else { continue }
      scans.append((finder.absolute(path), failOn))
    }
    scans.sort { $0.directory.count > $1.directory.count }
  }

  /// Returns the lowest severity that fails the run, or `nil` for `never`. A nested config without
  /// `fail-on` keeps that of the scanned directory.
  package mutating func severity(for finding: Finding) -> Severity? {
    let id = finding.cluster.flatMap { mainFiles[$0] } ?? finding.span.file
    let path = finder.absolute(reading.file(id)?.path ?? "")
    // A file that another one includes is not an input, so its config has not been looked up.
    let nearest =
      reading.configurations[id]
      ?? finder.configuration(inDirectory: PathName.directory(of: path) ?? ".")

    let scan = scans.first { path.hasPrefix("\($0.directory)/") }
    guard let name = nearest?.failOn ?? scan?.failOn else { return .error }
    return Severity(rawValue: name)
  }
}
