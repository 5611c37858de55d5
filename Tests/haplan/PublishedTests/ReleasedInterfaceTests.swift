import CommandTestSupport
import Foundation
import TestSupport
import Testing

@Suite(.slow, .requires("python3")) struct ReleasedInterfaceTests {
  private static let list = "Tools/data/interface.txt"

  private func entries(in text: String) -> Set<Substring> {
    Set(text.split(separator: "\n").filter { !$0.hasPrefix("#") })
  }

  private func recordIssue(_ message: String, for entries: Set<Substring>) {
    guard !entries.isEmpty else { return }
    Issue.record("\(message):\n\(entries.sorted().joined(separator: "\n"))")
  }

  @Test func `every released command, flag, rule and schema key is still offered`() throws {
    let run = try Haplan.shell("Tools/list-interface \"$0\"", [Haplan.binary.path])
    try #require(run.status == 0, "\(run.stderr)")
    let offered = entries(in: run.stdout)
    let released = entries(
      in: try String(contentsOf: Haplan.root.appending(path: Self.list), encoding: .utf8))
    recordIssue(
      "haplan no longer offers these entries of \(Self.list); restore them",
      for: released.subtracting(offered))
    recordIssue(
      "\(Self.list) lacks these new entries; run bin/generate", for: offered.subtracting(released))
  }
}
