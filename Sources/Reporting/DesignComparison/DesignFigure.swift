internal import FaultTolerance

/// One cell of a comparison.
struct DesignFigure: Equatable {
  /// The meaning of a cell, for the conclusion.
  enum Meaning: Equatable {
    case count(Int)
    case down
    case requirement(isMet: Bool)
  }

  static let unknown = DesignFigure("unknown")
  /// A time that is unknown only for lack of the load balancer's config.
  static let setByLoadBalancer = DesignFigure("unknown", cell: "depends on LB")

  /// The value in JSON and CSV.
  let text: String
  /// The value in a table for people, where the row's label or a note can say the rest.
  let cell: String
  /// `nil` if a count is unknown or only a bound, or if nothing depends on the value.
  let meaning: Meaning?
  /// The single points of failure behind a tolerance of zero, such as `zone a`.
  var causes: [String] = []

  init(_ text: String, cell: String? = nil, meaning: Meaning? = nil) {
    self.text = text
    self.cell = cell ?? text
    self.meaning = meaning
  }

  /// Returns a number of failures, or `nil` if it is unknown.
  static func tolerance(_ tolerance: FailureTolerance) -> DesignFigure? {
    if let count = tolerance.proven { return DesignFigure("\(count)", meaning: .count(count)) }
    return tolerance.limit.map { DesignFigure("unknown (at most \($0))") }
  }

  var isUnknown: Bool { text == Self.unknown.text }
  var count: Int? { if case .count(let count) = meaning { count } else { nil } }
}
