package import ProjectConfig
internal import Syntax
internal import SystemCalls

extension Configuration {
  /// Returns the configs of a run's paths, which supply run-wide settings such as `baseline`, in an order
  /// that does not depend on that of the paths. An invalid one is reported when the inputs are read.
  package static func ofRun(_ options: Options) -> [Configuration] {
    // Standard input and running clusters are in no directory. Without other paths, the current one applies.
    let diskPaths = options.paths.filter { $0 != "-" && !$0.hasPrefix("live:") }
    let directories = diskPaths.isEmpty ? ["."] : diskPaths.map(directory(atOrAbove:))

    var finder = ConfigurationFinder(options.configuration)
    let configurations = directories.compactMap { finder.configuration(inDirectory: $0) }
    return configurations.uniqued(by: \.path).sorted { $0.path < $1.path }
  }

  /// Returns the path itself if it is a directory, and otherwise the directory that contains it.
  private static func directory(atOrAbove path: String) -> String {
    if System.kind(of: path) == .directory { return path }
    return PathName.directory(of: path) ?? "."
  }
}

extension Options {
  /// The baseline files that the configs of the run's paths name.
  package var configuredBaselines: [String] {
    Configuration.ofRun(self).compactMap(\.baseline).uniqued
  }
}
