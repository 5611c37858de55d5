internal import Foundation
public import Testing

extension Trait where Self == ConditionTrait {
  /// Marks a test that needs another program, or takes more than about a second in a debug build.
  /// `bin/test` skips it unless it gets `--all` or `--filter`.
  public static var slow: Self {
    .enabled(
      if: ProcessInfo.processInfo.environment["HAPLAN_SLOW_TESTS"] != nil, "runs in bin/test --all")
  }
}
