internal import Foundation
public import Testing

/// The share of its cases that a test runs, which depends on the level of the run.
///
/// The quick level runs the cases that `sampled` selects, CI those that `sliced` selects, and the complete
/// level all of them.
public enum Sample {
  /// Whether this is the quick level: `bin/test` without options, or `swift test`.
  public static let isQuick = ProcessInfo.processInfo.environment["HAPLAN_SLOW_TESTS"] == nil

  /// Whether this is the CI level, or a filtered run without `--all`.
  public static var isSliced: Bool { Slice.current != nil }

  /// Whether some cases are skipped. A bound on a ratio or on a rare kind of case holds only for the full set.
  public static var isPartial: Bool { isQuick || isSliced }

  /// A prime, so that the sample does not follow a pattern in the cases.
  fileprivate static let step = isQuick ? 23 : 1

  /// Returns `count`, or the smaller number of rounds for the quick level.
  public static func rounds(_ count: Int) -> Int { (count + step - 1) / step }

  /// Returns whether a law may stop because its quick sample has two cases of each kind that it counts.
  /// A slice and the full set never stop early.
  public static func hasEnough(_ counts: Int...) -> Bool {
    isQuick && counts.allSatisfy { $0 >= 2 }
  }

  /// Expects that a law checked at least `minimum` cases of the full set, or one case of the quick sample.
  ///
  /// A law skips the inputs that it does not apply to, so it would otherwise pass without a case. A slice may
  /// have no such input.
  public static func expectCases(
    _ count: Int, atLeast minimum: Int, sourceLocation: SourceLocation = #_sourceLocation
  ) {
    if isSliced { return }

    let required = isQuick ? 1 : minimum
    #expect(count >= required, "the law checked too few cases", sourceLocation: sourceLocation)
  }
}

extension Sequence {
  /// An evenly spaced sample of the cases at the quick level, and all of them otherwise.
  public var sampled: [Element] { sampled(every: Sample.step) }

  /// Returns the cases to run, like `sampled`, with a step that suits their number and cost.
  public func sampled(every step: Int) -> [Element] {
    // A list that comes from a slice may be empty.
    if Sample.isSliced { return Array(self) }

    let cases = requiringCases()
    guard Sample.isQuick else { return cases }

    return stride(from: 0, to: cases.count, by: step).map { cases[$0] }
  }

  /// The cases of the current slice in CI, and all of them otherwise.
  ///
  /// Slice only one of a test's nested loops, and never a list that comes from a slice, such as those of
  /// `LawCorpus`. Otherwise some cases would be in no slice.
  public var sliced: [Element] {
    let cases = requiringCases()
    return Slice.current?.select(from: cases) ?? cases
  }

  /// Stops the run if the list is empty, because a test without arguments would pass.
  private func requiringCases() -> [Element] {
    let cases = Array(self)
    guard !cases.isEmpty else { fatalError("no test cases of type \(Element.self)") }
    return cases
  }
}
