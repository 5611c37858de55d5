internal import ClusterModel
internal import Syntax

/// The timings in generated files, which match the recommendations of haplan's rules.
enum RecommendedTimings {
  /// The leader election defaults of kube-controller-manager and kube-scheduler (component-base
  /// config/v1alpha1/defaults.go). They allow five renewal attempts and have two seconds to spare.
  static let election = [
    ("leader-elect", "true"), ("leader-elect-lease-duration", "15s"),
    ("leader-elect-renew-deadline", "10s"), ("leader-elect-retry-period", "2s"),
  ]
  /// The defaults of Kubernetes 1.32 and later
  /// (pkg/controller/nodelifecycle/config/v1alpha1/defaults.go).
  static let nodeMonitor = [
    ("node-monitor-period", "5s"), ("node-monitor-grace-period", "50s"),
  ]
  /// etcd's defaults (server/embed/config.go). The election timeout is a tenth of the renew
  /// deadline.
  static let etcd = EtcdTiming.Defaults.etcd.flags

  /// A load balancer probes each API server every second with a two-second timeout, and marks it
  /// down after three failures. That takes at most nine seconds, less than the renew deadline.
  static let checkSeconds = 1
  static let checkTimeoutSeconds = 2
  static let checkFailures = 3
  /// The interval of keepalived's check script.
  static let scriptSeconds = 2
  static let checkSuccesses = 2
  /// The idle timeout, which is long because kubelets and controllers hold quiet watches for hours.
  static let idleHours = 4
  /// How long a terminating API server keeps serving after `/readyz` starts to fail. It exceeds the
  /// time that load balancers need to notice.
  static let shutdownDelaySeconds = 10

  /// Returns the health check of the generated HAProxy config.
  static func haproxyCheck(at span: Span) -> HealthCheck {
    var check = HealthCheck(
      kind: .defaulted(.https), interval: .defaulted(Int64(checkSeconds) * 1000),
      fall: .defaulted(checkFailures), span: span)
    check.path = .defaulted("/readyz")
    check.timeout = .defaulted(Int64(checkTimeoutSeconds) * 1000)
    check.closesConnections = true
    return check
  }
}

extension PlanRequest {
  /// Returns the timing flags that differ from the recommended ones.
  func changedTimings(of component: Component) -> [(String, String)] {
    zip(timings(of: component), PlanRequest(name: name).timings(of: component)).filter { $0 != $1 }
      .map(\.0)
  }

  /// Returns a component's timing flags. An existing cluster keeps its own values.
  func timings(of component: Component) -> [(String, String)] {
    let recommended =
      switch component {
      case .apiServer: [("shutdown-delay-duration", "\(RecommendedTimings.shutdownDelaySeconds)s")]
      case .controllerManager: RecommendedTimings.election + RecommendedTimings.nodeMonitor
      case .scheduler: RecommendedTimings.election
      case .etcd: RecommendedTimings.etcd
      }
    // Only a number or a duration is safe in every generated format.
    return zip(settings.overriding(recommended, of: component), recommended).map { own, usual in
      own.1.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == ".") } ? own : usual
    }
  }
}
