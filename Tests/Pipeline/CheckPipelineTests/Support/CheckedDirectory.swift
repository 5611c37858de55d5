import CheckPipeline
import Foundation
import Reports
import TestSupport

/// Writes files to a temporary directory and checks them.
enum CheckedDirectory {
  /// Checks the whole directory, unless `paths` name some of its files.
  static func check(
    _ files: [(path: String, text: String)], paths: [String] = []
  ) throws -> (directory: String, reading: Reading, report: CheckReport) {
    let parent = try TemporaryDirectory()
    for (path, text) in files { try parent.write("input/\(path)", text) }

    let directory = parent.file("input")
    var options = Options()
    options.paths = paths.isEmpty ? [directory.path] : paths.map { "\(directory.path)/\($0)" }
    let reading = Reading.read(options)
    return (directory.path, reading, Checking.report(of: reading, options: options))
  }
}
