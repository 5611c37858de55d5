import ClusterModel
import Syntax

/// The values of `--assume`.
typealias AssumedRates = [(name: String, failing: FailureRate)]

extension AssumedRates {
  /// The rate of each type. The last value for a type wins.
  var byType: [String: FailureRate] {
    Dictionary(map { ($0.name, $0.failing) }) { _, last in last }
  }

  /// Prints a notice for each value that is probably an availability, because it is above one half.
  func warnAboutAvailabilities() {
    for (name, rate) in self where rate.unavailability > 0.5 {
      let millionths = Int((rate.unavailability * 1_000_000).rounded())
      let percentage = "\(millionths.decimals(per: 10_000))%"
      let type = Visible.text(name)
      Output.notice(
        "--assume takes the fraction of time that is down, so each \(type) is now down \(percentage) "
          + "of the time; for \(percentage) availability, pass "
          + "\(type)=\((1_000_000 - millionths).decimals(per: 1_000_000))")
    }
  }
}
