import ClusterModel
import FaultTolerance
import Syntax

/// How long it may take until nobody is sent to an API server that is gone.
struct DetectionLimit {
  /// Too long, by which limit.
  struct Excess: Hashable {
    /// Milliseconds.
    let detection: Int64
    let limit: Int64
    let isGrace: Bool

    var comparison: String {
      let name = isGrace ? "--node-monitor-grace-period" : "the leader election renew deadline"
      return "\(name) is \(DetectionLimit.text(limit))"
    }

    var effect: String {
      (isGrace ? "nodes turn NotReady" : "controllers lose their leases")
        + " after \(DetectionLimit.text(limit))"
    }
  }

  /// A time in milliseconds as people write it; one beyond what a duration holds is its longest.
  static func text(_ milliseconds: Int64) -> String {
    GoDuration.format(milliseconds.saturatingMultiply(1_000_000))
  }

  private static let graceFlag = "node-monitor-grace-period"

  /// Milliseconds; `nil` where it is not known, or of no matter.
  private let grace: Int64?
  /// The shortest renew deadline of an elector that goes through the balancer.
  private let renewDeadline: Int64?

  init(_ view: ClusterView) {
    let cluster = view.cluster
    let managers = cluster.invocations(of: .controllerManager)
    let standard = (cluster.standardGrace ?? 50) * LeaseTimings.second
    let stated = managers.map { manager in
      manager.value(Self.graceFlag, default: standard) {
        try? GoDuration.parse($0).get()
      }.value
    }
    let known = stated.compactMap(\.self).min()
    // Kubelets that find every API server by themselves wait for no balancer.
    let isWaitedFor = cluster.stated.kubeletPath?.value != .everyServer
    grace = isWaitedFor ? (managers.isEmpty ? standard : known).map { $0 / 1_000_000 } : nil
    let electors = cluster.controllerManagers + cluster.schedulers
    renewDeadline = electors.filter { $0.path == .endpoint }.compactMap { elector in
      view.election(of: elector.invocation).renewDeadline.value.map { $0 / 1_000_000 }
    }.min()
  }

  /// `nil` where the check is quick enough, or not known.
  func exceeded(by check: HealthCheck) -> Excess? {
    check.detection.flatMap { exceeded(by: $0) }
  }

  /// `detection` is in milliseconds.
  func exceeded(by detection: Int64) -> Excess? {
    if let grace, detection > grace {
      return Excess(detection: detection, limit: grace, isGrace: true)
    }
    if let renewDeadline, detection > renewDeadline {
      return Excess(detection: detection, limit: renewDeadline, isGrace: false)
    }
    return nil
  }
}
