import Reports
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
    for run in RecommendedRun.corpus {
      if Sample.hasEnough(count) { break }
      guard let result = try run.outcome.fixed?.result else { continue }

      let printed = try run.outcome.before.findings.compactMap(\.plannedFix?.title)
      let made = result.applied.map(\.title) + result.topologyChanges.flatMap(\.steps)
      let listed = result.edits.map(\.imperative)
      #expect(Self.words(printed) == Self.words(made), "\(printed) \(made) \(run.comment)")
      #expect(Self.actions(printed) == Self.actions(listed), "\(printed) \(listed) \(run.comment)")
      count += 1
    }
    Sample.expectCases(count, atLeast: 100)
  }
}
