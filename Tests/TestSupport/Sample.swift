internal import Foundation
public import Testing

/// The share of its cases that a law or a random test runs.
public enum Sample {
  /// Whether only a sample runs, as in `bin/test` without `--all`. A bound on a ratio or on a rare
  /// kind of case holds only for the full set.
  public static let isPartial = ProcessInfo.processInfo.environment["HAPLAN_SLOW_TESTS"] == nil

  /// A prime, so that the sample does not follow a pattern in the cases.
  fileprivate static let step = isPartial ? 23 : 1

  /// Returns the number of rounds for a test that runs `count` in `bin/test --all`.
  public static func rounds(_ count: Int) -> Int { (count + step - 1) / step }

  /// Returns whether a law may stop because its sample has two cases of each kind that it counts.
  /// The full set never stops early.
  public static func hasEnough(_ counts: Int...) -> Bool {
    isPartial && counts.allSatisfy { $0 >= 2 }
  }

  /// Expects that a law checked at least `minimum` cases of the full set, or one case of a sample.
  ///
  /// A law skips the inputs that it does not apply to, so it would otherwise pass without a case.
  public static func expectCases(
    _ count: Int, atLeast minimum: Int, sourceLocation: SourceLocation = #_sourceLocation
  ) {
    let required = isPartial ? 1 : minimum
    #expect(count >= required, "the law checked too few cases", sourceLocation: sourceLocation)
  }
}

extension Sequence {
  /// The cases to run: all of them, or an evenly spaced sample. An empty list stops the run, because a
  /// test without arguments would pass.
  public var sampled: [Element] { sampled(every: Sample.step) }

  /// Returns the cases to run, like `sampled`, with a step that suits their number and cost.
  public func sampled(every step: Int) -> [Element] {
    let cases = enumerated().filter { !Sample.isPartial || $0.offset.isMultiple(of: step) }.map(
      \.element)
    guard !cases.isEmpty else { fatalError("no test cases of type \(Element.self) to sample") }
    return cases
  }
}
