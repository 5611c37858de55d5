import ClusterModel
import FaultTolerance
import Syntax

/// The time within which a load balancer must stop routing to a failed API server.
struct DetectionLimit {
  /// A detection time and the limit that it exceeds.
  struct Excess: Hashable {
    /// The detection time in milliseconds.
    let detection: Int64
    let limit: Int64
    let isGracePeriod: Bool

    var comparison: String {
      let name =
        isGracePeriod ? "--node-monitor-grace-period" : "the leader election renew deadline"
      return "\(name) is \(DetectionLimit.text(limit))"
    }

    var effect: String {
      (isGracePeriod ? "nodes turn NotReady" : "controllers lose their leases")
        + " after \(DetectionLimit.text(limit))"
    }
  }

  /// Formats milliseconds as a Go duration, clamped to the longest possible duration.
  static func text(_ milliseconds: Int64) -> String {
    GoDuration.format(milliseconds.saturatingMultiply(1_000_000))
  }

  private static let graceFlag = "node-monitor-grace-period"

  /// The node monitor grace period in milliseconds, or `nil` if it is unknown or irrelevant.
  private let grace: Int64?
  /// The shortest renew deadline in nanoseconds among the components that connect through the load balancer.
  private let renewDeadline: Int64?

  init(_ view: ClusterView) {
    let cluster = view.cluster
    let managers = cluster.invocations(of: .controllerManager)
    let standard = (cluster.defaultNodeGracePeriod ?? 50) * LeaseTimings.second
    let stated = managers.map { manager in
      manager.value(Self.graceFlag, default: standard) { GoDuration.parse($0) }.value
    }
    let known = stated.compactMap(\.self).min()
    // Kubelets that connect to every API server directly do not depend on the load balancer.
    let isWaitedFor = cluster.stated.kubeletPath?.value != .everyServer
    let graceNanoseconds = managers.isEmpty ? standard : known
    grace = isWaitedFor ? graceNanoseconds.map { $0 / 1_000_000 } : nil
    let electors = view.failover.componentsUsingEndpoint.flatMap(cluster.invocations(of:))
    renewDeadline = electors.compactMap { view.election(of: $0).renewDeadline.value }.min()
  }

  /// Returns the limit that the check exceeds, or `nil` if it is fast enough or its timing is unknown.
  func exceeded(by check: HealthCheck) -> Excess? {
    check.detection.flatMap { exceeded(by: $0) }
  }

  /// Returns the limit that a detection time in milliseconds exceeds, if any.
  func exceeded(by detection: Int64) -> Excess? {
    if let grace, detection > grace {
      return Excess(detection: detection, limit: grace, isGracePeriod: true)
    }
    let stall = Stall.healthCheck(detectionMilliseconds: detection)
    if let renewDeadline, stall.outlasts(renewDeadline: renewDeadline) {
      return Excess(detection: detection, limit: renewDeadline / 1_000_000, isGracePeriod: false)
    }
    return nil
  }
}
