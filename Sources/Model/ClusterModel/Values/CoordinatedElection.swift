public import Syntax

/// Coordinated leader election, in which one API server assigns the leases of the controller manager and the
/// scheduler (kubernetes pkg/controlplane/controller/leaderelection).
public enum CoordinatedElection {
  /// The feature gate, which the API servers and the components that they coordinate all need.
  public static let gate = "CoordinatedLeaderElection"
  /// The seconds between the coordinator's checks of a lease (`defaultRequeueInterval`).
  public static let checkSeconds = 5.0
  /// The seconds for which the coordinator waits for a dead candidate to respond (`electionDuration`).
  public static let ballotSeconds = 5.0

  /// Returns the API version of LeaseCandidate, which `--runtime-config` has to enable.
  public static func apiVersion(in release: KubernetesVersion?) -> String {
    [31: "v1alpha1", 32: "v1alpha2"][release?.minor ?? 0] ?? "v1beta1"
  }
}

extension Invocation {
  /// The location of `--feature-gates`, if it turns coordinated leader election on.
  public var coordinatedElectionGate: Span? {
    guard let flag = flag("feature-gates")?.flag, let gates = flag.text,
      gates.hasSubstring(CoordinatedElection.gate)
    else { return nil }

    let values = gates.split(separator: ",").map { $0.split(separator: "=").map(\.trimmed) }
      .filter { $0.count == 2 && $0[0].trimmingPrefix("kube:") == CoordinatedElection.gate }
    return values.last.flatMap { GoBool.parse(String($0[1])) } == true ? flag.valueSpan : nil
  }
}

extension Cluster {
  /// Returns whether a replica of a component waits for an API server to assign its lease.
  public func isCoordinated(_ component: Component) -> Bool {
    invocations(of: component).contains { $0.coordinatedElectionGate != nil }
  }
}
