package import ClusterModel
package import Syntax

/// Limits the number of items in a list-valued flag.
package enum FlagListLimit {
  /// The reason that an oversized value is unknown.
  private static let reason = "the list exceeds the limit of \(Shape.maxItems) items"

  /// Returns an unknown value if the text has too many items, or else `nil`.
  package static func value(for text: String) -> Flag.Value? {
    guard text.utf8.count > Shape.maxItems else { return nil }
    let commas = text.utf8.count { $0 == UInt8(ascii: ",") }
    return commas < Shape.maxItems ? nil : .unknown(reason)
  }

  /// Returns a problem for each flag that exceeds the limit.
  package static func problems(in parts: [ClusterFragment]) -> [InputProblem] {
    let sets = parts.flatMap(\.flagSets).filter { !$0.isBuiltIn }
    return sets.flatMap { $0.flags.filter { $0.value == .unknown(reason) } }.map {
      InputProblem(
        "--\($0.name) has more than \(Shape.maxItems) items and was skipped",
        $0.valueSpan)
    }
  }
}
