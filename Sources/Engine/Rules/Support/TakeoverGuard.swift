import ClusterModel
import FaultTolerance
import Syntax

/// Keeps the fixes of all rules from working against a limit on the takeover time.
extension ClusterView {
  /// Returns the violation without the fixes that would break the limit, or miss it by more than before.
  func withholdingSlowerFixes(of violation: Violation) -> Violation {
    guard let limit = cluster.stated.requirements?.controllerTakeover?.value,
      !violation.fixes.isEmpty, violation.failingInvocations.isEmpty
    else { return violation }

    let times = violation.fixes.map { takeoverSeconds(after: $0, ifAbove: limit) }
    guard let quickest = times.compactMap(\.self).min() else { return violation }

    var result = violation
    result.fixes = zip(violation.fixes, times).filter { $1 == nil }.map(\.0)
    guard result.fixes.isEmpty else { return result }

    let seconds = assessment.takeoverDigits(quickest)
    result.notes.append(
      "this is not fixed automatically, because a takeover could then take \(seconds) s, "
        + "and the limit is \(GoDuration.format(limit))")
    result.help = result.help.map { "raise the limit to \(seconds)s, and then \($0)" }
    return result
  }

  /// Returns the takeover time after a fix, if the fix raises it and leaves it above a limit in nanoseconds.
  private func takeoverSeconds(after fix: Fix, ifAbove limit: Int64) -> Double? {
    let fixed = cluster.withTimings(setBy: fix)
    guard fixed !== cluster else { return nil }

    let result = Assessment(fixed)
    return Component.electing.compactMap { component -> Double? in
      guard let before = assessment.takeover(of: component).latestSeconds,
        let after = result.takeover(of: component).latestSeconds
      else { return nil }
      return after > max(before, Double(limit) / 1e9) ? after : nil
    }.max()
  }
}
