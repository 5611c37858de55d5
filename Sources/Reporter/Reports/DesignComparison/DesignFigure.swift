internal import FaultTolerance

/// One value of a comparison in JSON and CSV.
struct DesignFigure: Equatable {
  /// The meaning of a value, for the conclusion.
  enum Meaning: Equatable {
    case count(Int)
    case down
    case requirement(isMet: Bool)
  }

  static let unknown = DesignFigure("unknown")

  let text: String
  /// `nil` if a count is unknown or only a bound, or if nothing depends on the value.
  let meaning: Meaning?
  /// The single points of failure behind a tolerance of zero, such as `zone a`.
  var causes: [String] = []

  init(_ text: String, meaning: Meaning? = nil) {
    self.text = text
    self.meaning = meaning
  }

  /// Returns a number of failures, or `nil` if it is unknown.
  static func tolerance(_ tolerance: FailureTolerance) -> DesignFigure? {
    if let count = tolerance.proven { return DesignFigure("\(count)", meaning: .count(count)) }
    return tolerance.limit.map { DesignFigure("unknown (at most \($0))") }
  }

  var count: Int? { if case .count(let count) = meaning { count } else { nil } }
}
