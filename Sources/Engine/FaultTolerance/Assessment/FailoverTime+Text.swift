internal import ClusterModel
internal import Syntax

/// Rounds failover times for people. Every command uses this, so that a time always has the same digits.
/// A range is rounded outward, and so never claims more than the exact figures do.
extension FailoverTime {
  /// The range, such as `13–24 s`; `nil` if it is unknown.
  package var spoken: String? {
    if isUnbounded { return "no limit" }
    guard let earliestSeconds, let latest = latestDigits else { return nil }

    let earliest = Self.digits(earliestSeconds.rounded(.down))
    if earliest == "0" { return "up to \(latest) s" }
    return earliest == latest ? "\(latest) s" : "\(earliest)–\(latest) s"
  }

  /// The worst case in seconds, such as `24` or `9.7`; `nil` if it is unknown.
  package var latestDigits: String? {
    latestSeconds.map { Self.digits(Self.roundedUp($0, toTenths: needsTenths)) }
  }

  fileprivate static func roundedUp(_ seconds: Double, toTenths: Bool) -> Double {
    // The small subtrahend keeps a floating-point error from raising the last digit.
    toTenths ? (seconds * 10 - 1e-6).rounded(.up) / 10 : seconds.rounded(.up)
  }

  fileprivate static func digits(_ seconds: Double) -> String {
    // The cap keeps the conversion to `Int` from overflowing.
    Int((min(max(0, seconds), 1e12) * 10).rounded()).decimals(per: 10)
  }
}

extension Assessment {
  /// Returns a worst-case takeover time in seconds, rounded up as reports show it.
  package func roundedTakeover(_ seconds: Double) -> Double {
    FailoverTime.roundedUp(seconds, toTenths: needsTenths(forTakeover: seconds))
  }

  /// Returns the digits of `roundedTakeover`.
  package func takeoverDigits(_ seconds: Double) -> String {
    FailoverTime.digits(roundedTakeover(seconds))
  }

  /// Returns whether whole seconds are too coarse for a takeover time. A short time would have a single
  /// digit, and a time that meets a limit such as 31.5s could seem to exceed it.
  func needsTenths(forTakeover seconds: Double) -> Bool {
    let limitNanoseconds = cluster.stated.requirements?.controllerTakeover?.value ?? 0
    return seconds < 10 || !limitNanoseconds.isMultiple(of: 1_000_000_000)
  }
}
