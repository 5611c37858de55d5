/// The tolerance of a failure formula for one set of base events.
struct ClassTolerance {
  /// The smallest cut set that is first in name order; `nil` if there is none.
  let weakestCut: [Int]?
  /// The most events that can occur while the formula stays false; `nil` if it is always true.
  var bestCase: Int?
  /// The number of minimal cut sets, as a decimal string.
  let cuts: String
}
