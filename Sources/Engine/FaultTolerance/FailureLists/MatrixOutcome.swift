/// A cell of the failure matrix, from best to worst. A column with two services shows the worse
/// one.
package enum MatrixOutcome: Int, Sendable {
  case works
  /// The service stays up unless an unplaced machine is in the failed domain.
  case worksIfElsewhere
  case unknown
  /// Some combinations of these failures take the service down, and others do not.
  case mayFail
  case down

  /// Whether the outcome should be highlighted.
  package var needsHighlight: Bool { self == .mayFail || self == .down }

  init(_ status: ServiceStatus?) {
    switch status {
    case .works: self = .works
    case .down: self = .down
    case .unknown, nil: self = .unknown
    }
  }

  /// Creates the outcome of a failure. `worst` is the status if all unplaced machines fail too.
  init(_ status: ServiceStatus?, worst: ServiceStatus?) {
    let isInDoubt = status == .works && worst != nil && worst != .works
    self = isInDoubt ? .worksIfElsewhere : MatrixOutcome(status)
  }

  /// Creates the outcome of any `count` failures in the class that `figures` describes.
  init(_ figures: ToleranceRow.Figures?, after count: Int, isInDoubt: Bool = false) {
    guard let figures else {
      self = .unknown
      return
    }
    let isTooFewForOutage = figures.weakestCut.map { count < $0.count } ?? true
    if isTooFewForOutage {
      self = isInDoubt ? .unknown : .works
    } else {
      self = count > figures.bestCase ? .down : .mayFail
    }
  }

  init(_ survival: Assessment.Survival) {
    switch survival {
    case .survives: self = .works
    case .fails: self = .mayFail
    case .unknown: self = .unknown
    }
  }
}
