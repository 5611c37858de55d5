import Foundation
import HaplanKit
import Reporting

/// Writes files to a temporary directory and checks them.
enum CheckedDirectory {
  /// Checks the whole directory, unless `paths` name some of its files.
  static func check(
    _ files: [(path: String, text: String)], paths: [String] = []
  ) throws -> (directory: String, reading: Reading, report: CheckReport) {
    let directory = FileManager.default.temporaryDirectory.appending(path: "haplan-\(UUID())/input")
    defer { try? FileManager.default.removeItem(at: directory.deletingLastPathComponent()) }
    for (path, text) in files {
      let file = directory.appending(path: path)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: file)
    }
    var options = Options()
    options.paths = paths.isEmpty ? [directory.path] : paths.map { "\(directory.path)/\($0)" }
    let reading = Reading.read(options)
    return (directory.path, reading, Checking.report(of: reading, options: options))
  }
}
