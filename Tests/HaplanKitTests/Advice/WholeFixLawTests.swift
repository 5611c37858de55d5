import Reporting
import Rules
import TestSupport
import Testing

@testable import Fixing

/// The changes that `check` prints are those that `improve --write` makes and lists.
/// `ImprovePreviewTests` compares plain `improve` with `--write`.
@Suite struct WholeFixLawTests {
  /// The words that depend on how changes are grouped into sentences.
  private static let glue: Set<Substring> = ["a", "an", "and", "another", "the"]

  private static func words(_ texts: [String]) -> Set<Substring> {
    // One sentence may count the machines that several name one at a time.
    let all = texts.flatMap { $0.split(separator: /[ ,;]/) }.filter { Int($0) == nil }
    return Set(all.map { $0.hasSuffix("s") ? $0.dropLast() : $0 }).subtracting(glue)
  }

  /// Returns the kinds of change to machines and to `--etcd-servers` that some imperatives name.
  private static func actions(_ texts: [String]) -> Set<Substring> {
    words(texts).intersection([
      "add", "remove", "move", "place", "spread", "backend", "--etcd-server",
    ])
  }

  @Test func `check prints every change of its command, and no other`() throws {
    var count = 0
    for item in LawCorpus.all {
      if Sample.hasEnough(count) { break }
      let runner = CommandRunner(repository: try TestRepository(item.files))
      let report = runner.check
      guard let command = report.fixCommand?.command else { continue }

      let result = runner.run(command)
      let printed = report.findings.compactMap(\.plannedFix?.title)
      let made = result.applied.map(\.title) + result.topologyChanges.flatMap(\.steps)
      let listed = result.edits.map(\.imperative)
      #expect(Self.words(printed) == Self.words(made), "\(printed) \(made) \(item.comment)")
      #expect(Self.actions(printed) == Self.actions(listed), "\(printed) \(listed) \(item.comment)")
      count += 1
    }
    Sample.expectCases(count, atLeast: 100)
  }
}
