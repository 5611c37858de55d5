/// The distribution of a standby's delay, in retry periods.
///
/// A standby polls every 1 + 1.2·u periods, with u uniform in [0, 1). Its delay is the sum of two
/// independent residual poll intervals: one to see the last renewal, and one to see the expiry.
enum PollDelay {
  /// One point at which the delay's survival function is evaluated.
  private struct Sample {
    /// The probability that one standby's delay is longer than this point.
    let probabilityOfLongerDelay: Double
    /// The weight of this point in Simpson's rule.
    let weight: Double
  }

  /// The most that client-go adds to a retry period at random (`JitterFactor`).
  private static let maxJitter = 1.2
  /// The longest time between two polls.
  private static let maxInterval = 2.2
  /// The mean time between two polls.
  private static let meanInterval = 1.6

  /// Returns the mean of the shortest delay among the standbys.
  static func meanOfLeast(of standbys: Int) -> Double {
    // The mean is the integral of P(shortest delay > x). The shortest delay is longer than x only
    // if that of every standby is, and the standbys poll independently.
    var mean = 0.0
    for sample in survivalSamples {
      var probabilityThatAllAreLonger = 1.0
      for _ in 0..<standbys { probabilityThatAllAreLonger *= sample.probabilityOfLongerDelay }
      mean += sample.weight * probabilityThatAllAreLonger
    }
    return mean
  }

  /// Samples of P(delay > x) over all possible delays, for integration by Simpson's rule.
  private static let survivalSamples: [Sample] = {
    // The rule needs a smooth function, so each piece between two breaks is sampled separately. The
    // breaks are the sums of any two breaks of `density`: 0, 1 and `maxInterval`.
    let breaks = [0, 1, 2, maxInterval, 1 + maxInterval, 2 * maxInterval]
    let stepsPerPiece = 128

    var samples: [Sample] = []
    for (start, end) in zip(breaks, breaks.dropFirst()) {
      let stepWidth = (end - start) / Double(stepsPerPiece)
      for step in 0...stepsPerPiece {
        let delay = start + Double(step) * stepWidth
        let probability = max(0, 1 - distributionOfSum(delay))
        let weight = simpsonCoefficient(atStep: step, of: stepsPerPiece) * stepWidth / 3
        samples.append(Sample(probabilityOfLongerDelay: probability, weight: weight))
      }
    }
    return samples
  }()

  /// Returns a coefficient of Simpson's rule, which are 1, 4, 2, 4, …, 2, 4, 1.
  private static func simpsonCoefficient(atStep step: Int, of steps: Int) -> Double {
    if step == 0 || step == steps { return 1 }
    return step.isMultiple(of: 2) ? 2 : 4
  }

  /// Returns the probability density of the residual poll interval, which is the time from a random
  /// moment to the next poll. `time` must be between 0 and `maxInterval`.
  private static func density(_ time: Double) -> Double {
    // The density is P(interval > time) / mean interval. Each interval longer than `time` has exactly
    // one moment at which `time` remains, and one interval passes per `meanInterval` on average.
    // Every interval lasts at least one period, and beyond that its jitter is uniform.
    let probabilityOfLongerInterval = time <= 1 ? 1 : (maxInterval - time) / maxJitter
    return probabilityOfLongerInterval / meanInterval
  }

  /// Returns the probability that the residual poll interval is at most `time`. That is the area
  /// under `density` up to `time`.
  private static func distribution(_ time: Double) -> Double {
    if time <= 0 { return 0 }
    if time >= maxInterval { return 1 }

    // The density is constant during the first period.
    if time <= 1 { return time / meanInterval }

    // It then falls linearly to zero, so the area beyond `time` is a triangle.
    let remainingTime = maxInterval - time
    let remainingArea = remainingTime * remainingTime / (2 * maxJitter * meanInterval)
    return 1 - remainingArea
  }

  /// Returns the probability that two residual poll intervals add up to at most `sum`. That is the
  /// integral of density(t) · distribution(sum − t) over the length t of the first one.
  private static func distributionOfSum(_ sum: Double) -> Double {
    func integrand(at time: Double, weight: Double) -> Double {
      weight * density(time) * distribution(sum - time)
    }

    // `density` changes its formula at t = 1, and `distribution` at the other three points.
    let formulaChanges = [1, sum - 1, sum - maxInterval, sum]
    let innerBreaks = formulaChanges.filter { $0 > 0 && $0 < maxInterval }.sorted()
    let breaks = [0] + innerBreaks + [maxInterval]

    // Between two breaks the integrand is at most cubic, so Simpson's rule is exact.
    var total = 0.0
    for (start, end) in zip(breaks, breaks.dropFirst()) {
      let middle = (start + end) / 2
      let weightedSum =
        integrand(at: start, weight: 1) + integrand(at: middle, weight: 4)
        + integrand(at: end, weight: 1)
      total += weightedSum * (end - start) / 6
    }
    return total
  }
}
