package import ClusterModel

/// A service's tolerance for failures of one class.
package struct ToleranceRow: Sendable, Hashable {
  /// The figures for a service that is up.
  package struct Figures: Sendable, Hashable {
    /// The greatest k such that the service survives every set of k failures. This may be only an upper
    /// bound, so anything but a serializer must use `ToleranceRow.tolerance`.
    package let guaranteed: Int
    /// The greatest k such that the service survives some set of k failures.
    package let bestCase: Int
    /// The smallest cut set that is first in name order; `nil` if the class cannot take the service
    /// down.
    package let weakestCut: [Element]?
    /// The number of minimal cut sets in the class, as a decimal string so that it cannot overflow.
    package let cuts: String
  }

  package let failureClass: FailureClass
  /// The number of elements in the class.
  package let total: Int
  /// The figures; `nil` if the service is down or unknown, or the analysis exceeds its budget.
  package let figures: Figures?
  /// The reason why only this class has no figures; `nil` if the service's status explains it.
  package let reason: String?
  /// Whether missing facts, such as unplaced machines, could lower the figures.
  package let isUpperBound: Bool
  /// Whether the budget is the only reason why there are no figures.
  var exceedsBudget = false

  /// The number of failures that are survived in the worst case, with its certainty.
  package var tolerance: FailureTolerance { tolerance(of: figures) }

  /// Returns the tolerance for figures of this class, or of a subset of its elements. It is an upper bound
  /// if the row is one.
  func tolerance(of figures: Figures?) -> FailureTolerance {
    guard let count = figures?.guaranteed else { return .unknown }
    return isUpperBound ? .atMost(count) : .exact(count)
  }
}
