package import Foundation

/// A temporary directory that is deleted after the test.
package final class TemporaryDirectory: Sendable {
  package let url: URL

  package init() throws {
    url =
      FileManager.default.temporaryDirectory
      .appendingPathComponent("haplan-tests-\(UUID().uuidString)").standardizedFileURL
    try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
  }

  /// Creates a directory with these texts, by relative path.
  package convenience init(files: [String: String]) throws {
    try self.init()
    for (path, text) in files { try write(path, text) }
  }

  deinit { try? FileManager.default.removeItem(at: url) }

  package func file(_ name: String) -> URL { url.appendingPathComponent(name) }

  @discardableResult
  package func write(_ name: String, _ text: String) throws -> URL {
    try write(name, Data(text.utf8))
  }

  @discardableResult
  package func write(_ name: String, _ bytes: Data) throws -> URL {
    let place = file(name)
    try FileManager.default.createDirectory(
      at: place.deletingLastPathComponent(), withIntermediateDirectories: true)
    try bytes.write(to: place)
    return place
  }

  /// Returns the contents of a file, which must be UTF-8.
  package func read(_ name: String) throws -> String {
    try String(contentsOf: file(name), encoding: .utf8)
  }

  /// Returns the contents of every file outside `.git`, by relative path.
  package func snapshot() throws -> [String: String] {
    var files: [String: String] = [:]
    for path in try FileManager.default.subpathsOfDirectory(atPath: url.path)
    where !path.hasPrefix(".git/") {
      // A directory has no contents.
      files[path] = try? read(path)
    }
    return files
  }
}
