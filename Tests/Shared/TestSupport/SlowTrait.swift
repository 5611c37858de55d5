internal import Foundation
public import Testing

extension Trait where Self == ConditionTrait {
  /// Marks a test that needs another program, or takes more than about a second in a debug build.
  /// `bin/test` skips it at the quick level.
  public static var slow: Self {
    .enabled(
      if: ProcessInfo.processInfo.environment["HAPLAN_SLOW_TESTS"] != nil,
      "runs in CI, or with --filter")
  }
}
