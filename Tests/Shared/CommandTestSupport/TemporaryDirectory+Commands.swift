import Foundation
package import TestSupport

extension TemporaryDirectory {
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

  /// Commits every file, in a new Git repository if there is none.
  package func commit() throws {
    let script = """
      git init -q && git add -A &&
        git -c user.name=test -c user.email=test@example.com commit -q --allow-empty -m change
      """
    guard try Haplan.shell(script, [], cwd: url).status == 0 else {
      throw CocoaError(.fileWriteUnknown)
    }
  }
}

extension String {
  /// Returns the block of YAML that `check` prints for the user to paste, without its indentation.
  package func yamlBlock(startingWith key: String) -> String? {
    let lines = split(separator: "\n", omittingEmptySubsequences: false).drop {
      !$0.drop { $0 == " " }.hasPrefix(key)
    }
    guard let indentation = lines.first?.prefix(while: { $0 == " " }) else { return nil }
    return lines.prefix { $0.hasPrefix(indentation) }.map { $0.dropFirst(indentation.count) + "\n" }
      .joined()
  }
}
