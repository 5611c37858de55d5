package import Settings
internal import Syntax
internal import SystemCalls

extension Configuration {
  /// Returns the config of the first input, which supplies run-wide settings such as `baseline`.
  /// Returns `nil` if there is none or if it is invalid, which is reported when the inputs are
  /// read.
  package static func ofRun(_ options: Options) -> Configuration? {
    let first = options.paths.first { $0 != "-" && !$0.hasPrefix("live:") } ?? "."
    var finder = ConfigurationFinder(options.configuration)
    let isDirectory = System.kind(of: first) == .directory
    return finder.configuration(
      inDirectory: isDirectory ? first : PathName.directory(of: first) ?? ".")
  }
}
