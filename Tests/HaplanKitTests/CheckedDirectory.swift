import Foundation
import HaplanKit
import Reporting

/// Writes files to a temporary directory and checks them.
enum CheckedDirectory {
  static func check(
    _ files: [(path: String, text: String)]
  ) throws -> (folder: String, reading: Reading, report: CheckReport) {
    let folder = FileManager.default.temporaryDirectory.appending(path: "haplan-\(UUID())/input")
    defer { try? FileManager.default.removeItem(at: folder.deletingLastPathComponent()) }
    for (path, text) in files {
      let file = folder.appending(path: path)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try Data(text.utf8).write(to: file)
    }
    var options = Options()
    options.paths = [folder.path]
    let reading = Reading.read(options)
    return (folder.path, reading, Checking.report(of: reading, options: options))
  }
}
