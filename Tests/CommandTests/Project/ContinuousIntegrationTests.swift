import CommandTestSupport
import Foundation
import Testing

@Suite struct ContinuousIntegrationTests {
  private func text(of path: String) throws -> String {
    try String(contentsOf: Haplan.root.appending(path: path), encoding: .utf8)
  }

  /// Returns the lines of a script, without comments and blank lines.
  private func commands(in script: String) -> [String] {
    script.split(separator: "\n")
      .map { line in line.prefix { $0 != "#" }.trimmingCharacters(in: .whitespaces) }
      .filter { !$0.isEmpty }
  }

  @Test func `CI starts with the commands of the README's quick start`() throws {
    let block = try #require(try text(of: "README.md").firstMatch(of: /```sh\n([^`]*)```/))
    let quickStart = commands(in: String(block.1))
    let preamble = ["set -euo pipefail", #"cd "$(dirname "$0")/..""#]
    #expect(Array(commands(in: try text(of: ".ci/run")).prefix(4)) == preamble + quickStart)
  }
}
