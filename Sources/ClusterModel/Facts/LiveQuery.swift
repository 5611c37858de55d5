/// The record of one query of a running cluster: the requests that failed, and the leases that renewed.
///
/// It travels with the cluster's objects as one more object of kind `kind`, so every command that accepts
/// `live:` sees it.
public struct LiveQuery: Hashable, Sendable {
  /// The object kind under which the record is serialized.
  public static let kind = "HaplanLiveQuery"

  /// A request that was refused, timed out or was truncated.
  public struct Failure: Hashable, Sendable {
    /// The noun phrase for the data, such as "the control-plane pods".
    public let subject: String
    /// An imperative that would make the request succeed.
    public let remedy: String
    /// The component types whose state the request would have shown.
    public let affects: [FailureClass]
    /// Whether the request could have shown that a worker runs part of the control plane.
    public let concernsWorkers: Bool

    public init(subject: String, remedy: String, affects: [FailureClass], concernsWorkers: Bool) {
      self.subject = subject
      self.remedy = remedy
      self.affects = affects
      self.concernsWorkers = concernsWorkers
    }

    /// The failure as a clause.
    public var reason: String { "\(subject) could not be read" }
  }

  /// The result of watching the identity leases.
  public struct Watch: Hashable, Sendable {
    /// A healthy API server renews its lease every 10 s, plus up to 4% of jitter.
    public static let seconds = 13

    /// The hosts whose lease changed during the watch.
    public let renewed: Set<String>
    /// Whether the watch lasted for `seconds`, so that every other lease has missed a renewal.
    public let isComplete: Bool

    public init(renewed: Set<String>, isComplete: Bool) {
      self.renewed = renewed
      self.isComplete = isComplete
    }
  }

  public let failures: [Failure]
  /// `nil` for a single snapshot.
  public let watch: Watch?

  public init(failures: [Failure], watch: Watch?) {
    self.failures = failures
    self.watch = watch
  }
}
