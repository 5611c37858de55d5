internal import Foundation
public import Testing

/// The error of a test that cannot run in CI.
struct MissingTool: Error, CustomStringConvertible {
  let description: String
}

extension Trait where Self == ConditionTrait {
  /// Marks a test that needs other programs. Without them it is skipped, but in CI, which sets
  /// HAPLAN_STRICT, it fails.
  public static func requires(
    _ tools: String, _ areInstalled: @autoclosure @escaping @Sendable () -> Bool
  ) -> Self {
    .enabled("requires \(tools)") {
      let isPossible = areInstalled()
      if !isPossible, ProcessInfo.processInfo.environment["HAPLAN_STRICT"] != nil {
        throw MissingTool(description: "this test requires \(tools)")
      }
      return isPossible
    }
  }

  /// Marks a test that is skipped on other systems. `feature` names what they lack.
  public static func requiresLinux(for feature: String) -> Self {
    #if os(Linux)
      let isLinux = true
    #else
      let isLinux = false
    #endif
    return .enabled(if: isLinux, "requires Linux for \(feature)")
  }

  /// Marks a test that needs a program on the PATH.
  public static func requires(_ program: String) -> Self {
    .requires(
      program,
      (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").contains {
        FileManager.default.isExecutableFile(atPath: "\($0)/\(program)")
      })
  }
}
