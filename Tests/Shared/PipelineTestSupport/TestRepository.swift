package import CheckPipeline
import Foundation
import Reports
import TestSupport

/// A temporary directory of input files, which is removed when the value is released.
package final class TestRepository {
  package let path: String
  private let directory: TemporaryDirectory

  package init(_ files: [(path: String, text: String)]) throws {
    directory = try TemporaryDirectory()
    path = directory.file("repo").path
    for file in files { try write(file.path, file.text) }
  }

  package func write(_ name: String, _ text: String) throws {
    try directory.write("repo/\(name)", text)
  }

  package func remove(_ name: String) throws {
    try FileManager.default.removeItem(atPath: "\(path)/\(name)")
  }

  /// Reads the given paths, or scans the whole directory.
  package func read(_ names: [String]? = nil) -> Reading {
    var options = Options()
    options.paths = names?.map { "\(path)/\($0)" } ?? [path]
    return Reading.read(options)
  }

  /// Returns the outcome for each file, by relative path, as `member [directory]`.
  package func outcomes(of reading: Reading) -> [String: String] {
    var outcomes: [String: String] = [:]
    for input in InputReporter.report(of: reading).inputs {
      outcomes[String(input.path.dropFirst(path.count + 1))] = input.disposition.map {
        "\($0.outcome) [\($0.rule)]"
      }
    }
    return outcomes
  }
}
