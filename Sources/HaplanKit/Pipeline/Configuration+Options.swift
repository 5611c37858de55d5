package import Settings
internal import Syntax
internal import SystemCalls

extension Configuration {
  /// The configuration of the first input, which decides what holds for a whole run; `nil` where there
  /// is none, or where it cannot be read: reading the input says so.
  package static func ofRun(_ options: Options) -> Configuration? {
    let first = options.paths.first { $0 != "-" && !$0.hasPrefix("live:") } ?? "."
    var finder = ConfigurationFinder(options.configuration)
    let isFolder = System.kind(of: first) == .folder
    return finder.configuration(inFolder: isFolder ? first : PathName.folder(of: first) ?? ".")
  }
}
