import Foundation
import HaplanKit
import Reporting

/// A temporary directory of input files, which is removed when the value is released.
final class TestRepository {
  let path: String

  init(_ files: [(path: String, text: String)]) throws {
    path = FileManager.default.temporaryDirectory.appending(path: "haplan-\(UUID())/repo").path
    for file in files { try write(file.path, file.text) }
  }

  deinit {
    try? FileManager.default.removeItem(at: URL(filePath: path).deletingLastPathComponent())
  }

  func write(_ name: String, _ text: String) throws {
    let file = URL(filePath: path).appending(path: name)
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(text.utf8).write(to: file)
  }

  /// Reads the given paths, or scans the whole directory.
  func read(_ names: [String]? = nil) -> Reading {
    var options = Options()
    options.paths = names?.map { "\(path)/\($0)" } ?? [path]
    return Reading.read(options)
  }

  /// Returns the outcome for each file, by relative path, as `member [directory]`.
  func outcomes(of reading: Reading) -> [String: String] {
    var outcomes: [String: String] = [:]
    for input in InputReporter.report(of: reading).inputs {
      outcomes[String(input.path.dropFirst(path.count + 1))] = input.disposition.map {
        "\($0.outcome) [\($0.rule)]"
      }
    }
    return outcomes
  }
}
