import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Runs the examples in `docs/rules` as a reader would: saves the files, and runs the printed command.
@Suite struct RulePageTests {
  /// The code blocks under one heading.
  private struct Section {
    var files: [String: String] = [:]
    var command: String?
  }

  private static let pages = Manual.markdownFiles(in: "docs/rules")

  @Test(arguments: pages.sampled)
  func `only the bad example has the rule's finding`(_ page: String) throws {
    let rule = URL(filePath: page).deletingPathExtension().lastPathComponent
    let sections = try sections(of: page)

    let bad = try #require(sections["Example with a finding"])
    #expect(try output(of: bad).contains("[\(rule)]"))

    // The fix shows only the file that changes.
    let fixed = sections["After the fix"].map { fix in
      Section(files: bad.files.merging(fix.files) { _, new in new }, command: bad.command)
    }
    let good = sections["Example without a finding"]
    #expect(good?.files != fixed?.files, "the good example is missing, or repeats the fix")

    for case let example? in [fixed, good] {
      #expect(example.files != bad.files)
      #expect(try !output(of: example).contains("[\(rule)]"))
    }
  }

  @Test func `every upstream issue is linked`() throws {
    let link = #/\[[^\]]*#(\d+)\]\(https://github\.com/[\w.-]+/[\w.-]+/issues/\1\)/#
    for page in Self.pages {
      for source in try lines(of: page).drop(while: { $0 != "## Sources" }) {
        #expect(!source.replacing(link, with: "").contains(/#\d/), "\(page): \(source)")
      }
    }
  }

  private func lines(of page: String) throws -> [String] {
    try String(contentsOf: Haplan.root.appending(path: page), encoding: .utf8)
      .components(separatedBy: "\n")
  }

  /// Returns the sections by heading. A shell block is a command, and any other block is a file whose
  /// path is printed above it.
  private func sections(of page: String) throws -> [String: Section] {
    var sections: [String: Section] = [:]
    var heading = ""
    var path = ""
    var remaining = try lines(of: page)[...]

    while let line = remaining.popFirst() {
      if line.hasPrefix("## ") { heading = String(line.dropFirst(3)) }
      if let label = line.wholeMatch(of: /`(.+)`:/) { path = String(label.1) }
      guard line.hasPrefix("```") else { continue }

      let block = remaining.prefix { $0 != "```" }
      remaining = remaining.dropFirst(block.count + 1)
      let text = block.joined(separator: "\n") + "\n"
      if line == "```sh" {
        sections[heading, default: Section()].command = text
      } else {
        sections[heading, default: Section()].files[path] = text
      }
    }
    return sections
  }

  /// Runs the example's command in a directory with only its files, and expects them to be valid input.
  private func output(of example: Section) throws -> String {
    let command = try #require(example.command)
    let directory = try TemporaryDirectory()
    for (path, text) in example.files { try directory.write(path, text) }

    let result = try Haplan.shell(
      #"haplan() { "$0" "$@"; }; \#(command)"#, [Haplan.binary.path], cwd: directory.url)
    #expect(result.status <= 1, "\(result.stdout)\(result.stderr)")
    return result.stdout
  }
}
