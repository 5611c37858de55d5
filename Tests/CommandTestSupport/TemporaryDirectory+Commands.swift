import Foundation

extension TemporaryDirectory {
  /// Creates a directory with these texts, by relative path.
  package convenience init(files: [String: String]) throws {
    try self.init()
    for (path, text) in files { try write(path, text) }
  }

  /// Runs haplan here, with arguments as a shell would read them. No line of the output wraps.
  @discardableResult package func haplan(_ arguments: String) throws -> Haplan.Result {
    try Haplan.shell(
      #""$0" "# + arguments, [Haplan.binary.path], env: ["COLUMNS": "1000"], cwd: url)
  }

  /// Replaces a text in a file, which must have it.
  package func replace(_ old: String, with new: String, in path: String) throws {
    let text = try read(path)
    guard text.contains(old) else { throw CocoaError(.coderValueNotFound) }
    try write(path, text.replacing(old, with: new))
  }
}
