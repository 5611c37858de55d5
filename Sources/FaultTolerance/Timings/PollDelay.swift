/// The distribution of a standby's delay, in retry periods.
///
/// A standby polls every 1 + 1.2·u periods, with u uniform in [0, 1). Its delay is the sum of two
/// independent residual poll intervals: one to see the last renewal, and one to see the expiry.
enum PollDelay {
  /// The longest time between two polls.
  private static let maxInterval = 2.2
  private static let mean = 1.6

  /// Returns the mean of the shortest delay among the standbys.
  static func meanOfLeast(of standbys: Int) -> Double {
    survivalSamples.reduce(0.0) { total, point in
      total + point.weight * (0..<standbys).reduce(1.0) { power, _ in power * point.beyond }
    }
  }

  /// Samples of the delay's survival function, with their weights for Simpson's rule. The function
  /// is smooth between the breaks.
  private static let survivalSamples: [(beyond: Double, weight: Double)] = {
    let steps = 128
    let breaks = [0, 1, 2, maxInterval, 1 + maxInterval, 2 * maxInterval]
    return zip(breaks, breaks.dropFirst()).flatMap { start, end in
      let width = (end - start) / Double(steps)
      return (0...steps).map { step in
        let isAtBreak = step == 0 || step == steps
        let innerShare: Double = step.isMultiple(of: 2) ? 2 : 4
        let share = isAtBreak ? 1 : innerShare
        let delay = start + Double(step) * width
        return (max(0, 1 - distributionOfSum(delay)), share * width / 3)
      }
    }
  }()

  /// Returns the density of the residual poll interval between 0 and `maxInterval`: P(poll > x) / mean.
  private static func density(_ time: Double) -> Double {
    (time <= 1 ? 1 : (maxInterval - time) / 1.2) / mean
  }

  private static func distribution(_ time: Double) -> Double {
    if time <= 0 { return 0 }
    if time >= maxInterval { return 1 }
    if time <= 1 { return time / mean }
    let rest = maxInterval - time
    return 1 - rest * rest / (2 * 1.2 * mean)
  }

  /// Returns the CDF of the sum of two residuals. The integrand is piecewise cubic, so Simpson's
  /// rule is exact.
  private static func distributionOfSum(_ sum: Double) -> Double {
    let inner = [1, sum - 1, sum - maxInterval, sum].filter { $0 > 0 && $0 < maxInterval }.sorted()
    let breaks = [0] + inner + [maxInterval]
    var total = 0.0
    for (start, end) in zip(breaks, breaks.dropFirst()) {
      let middle = (start + end) / 2
      let pieces = [(start, 1.0), (middle, 4.0), (end, 1.0)]
      // The density is discontinuous only at the ends of its support, which are also breaks.
      total +=
        pieces.reduce(0) { $0 + $1.1 * density($1.0) * distribution(sum - $1.0) }
        * (end - start) / 6
    }
    return total
  }
}
