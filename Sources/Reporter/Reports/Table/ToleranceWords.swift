package import FaultTolerance

extension ToleranceRow {
  /// Whether failures of this type can never take the service down, so that their count does not matter.
  package var survivesAnyNumber: Bool { figures.map { $0.weakestCut == nil } ?? false }

  /// The number of failures that the service survives, such as `1`, `≤ 1` or `any`.
  package var countText: String {
    switch tolerance {
    case .exact(let count): survivesAnyNumber ? "any" : "\(count)"
    case .atMost(let count): survivesAnyNumber ? "≤ any" : "≤ \(count)"
    case .unknown: "unknown"
    }
  }
}
