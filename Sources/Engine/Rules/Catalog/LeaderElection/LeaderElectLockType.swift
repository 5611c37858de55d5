import ClusterModel
import Syntax

struct LeaderElectLockType: Rule {
  private static let deprecatedGrade = Grade.warning.only(
    "the Kubernetes version is unknown or still supports it")

  static let about = RuleMetadata(
    name: "leader-elect-lock-type", category: .leaderElection, grades: [.refused, deprecatedGrade],
    summary: "Leader election uses a lock type that Kubernetes has removed.",
    rationale: """
      Kubernetes 1.24 removed the `endpoints` and `configmaps` lock types, and 1.27 removed \
      `endpointsleases` and `configmapsleases`. Each replica exits at startup once it is upgraded.
      """,
    remedy: """
      Remove --leader-elect-resource-lock or set it to `leases`, the only supported type. From \
      `endpoints` or `configmaps`, migrate through `endpointsleases` or `configmapsleases` so that \
      old and new replicas share a lock.
      """,
    sources: [
      "client-go tools/leaderelection/resourcelock/interface.go v0.24.0",
      "k8s.io/controller-manager options/generic.go v0.27.0",
      "kubernetes/kubernetes#106852, #114055",
    ],
    stopsComponent: true,
    fixRisk: "replicas with different lock types can lead at the same time during the rollout",
    examples: [
      .bad(
        ExampleText.controllerManager("leader-elect-resource-lock: ⟦endpoints⟧"), becomes: "leases"),
      .bad(
        ExampleText.schedulerConfiguration("resourceLock: ⟦endpointsleases⟧"),
        file: "scheduler.yaml", becomes: "leases"),
      .good(ExampleText.scheduler("leader-elect-resource-lock: leases")),
    ])

  /// The first Kubernetes minor version that rejects each lock type. Up to 1.19, these types are
  /// not reported because there was no better one.
  private static let removalVersions = [
    "endpoints": 24, "configmaps": 24, "endpointsleases": 27, "configmapsleases": 27,
  ]

  func violations(in view: ClusterView) -> [Violation] {
    let electingInvocations = view.cluster.invocations.filter(\.component.electsLeader)
    return electingInvocations.compactMap { violation(of: $0, view) }
  }

  /// Reports a lock type other than `leases`, such as `endpoints`, unless leader election is
  /// disabled or Kubernetes is older than 1.20.
  private func violation(of invocation: Invocation, _ view: ClusterView) -> Violation? {
    guard let (flag, flagSet) = invocation.flag(ElectionLock.kindFlag), let lockType = flag.text,
      lockType != "leases"
    else { return nil }
    if view.election(of: invocation).elect.value == false { return nil }

    let version = view.cluster.version
    let removalMinor = Self.removalVersions[lockType]
    let support = support(ofLockTypeRemovedIn: removalMinor, on: version)
    if support == .supported { return nil }

    let effect =
      if let removalMinor {
        "prevents startup on Kubernetes 1.\(removalMinor) and later"
      } else {
        "is invalid and prevents startup"
      }
    var violation = Violation(
      "leader election lock type `\(lockType)` \(effect)", of: view.title(ofFlagSet: flagSet),
      at: flag.valueSpan)
    if support == .rejected {
      violation.failingInvocations = [invocation]
    } else {
      violation.grade = Self.deprecatedGrade
    }

    // While the old replicas still run, switching directly from `endpoints` or `configmaps` (both
    // removed in 1.24) to `leases` would let an old and a new replica both lead.
    let needsTwoSteps = support == .deprecated && removalMinor == 24
    let intermediateType = "\(lockType)leases"
    violation.help =
      needsTwoSteps
      ? "switch all replicas to `\(intermediateType)` first, then to `leases`, "
        + "to avoid having two leaders"
      : "set --\(ElectionLock.kindFlag) to `leases`"

    // The intermediate type was removed in 1.27, so the fix uses it only if the version is known.
    let nextType = needsTwoSteps && version != nil ? intermediateType : "leases"
    // Changing the lock of running replicas is unsafe, because two can lead during the rollout.
    violation.setFix(
      "set the lock type to \(nextType)", safety: support == .rejected ? .safe : .unsafe,
      [.setFlag(flagSet: flagSet, name: ElectionLock.kindFlag, value: nextType)])
    return violation
  }

  /// The status of a lock type in the cluster's Kubernetes version.
  private enum LockTypeSupport {
    case supported
    /// The type still works, or the version is unknown, but a later version rejects it.
    case deprecated
    /// The component exits at startup.
    case rejected
  }

  /// Returns the status of a lock type other than `leases`.
  ///
  /// - Parameters:
  ///   - removalMinor: The minor version that removed the type, or `nil` if it never existed.
  ///   - version: The cluster's Kubernetes version, or `nil` if it is unknown.
  private func support(ofLockTypeRemovedIn removalMinor: Int?, on version: KubernetesVersion?)
    -> LockTypeSupport
  {
    guard let removalMinor else { return .rejected }
    guard let version else { return .deprecated }

    // `leases` became the default only in 1.20, so the other types are normal before that.
    if version < KubernetesVersion(major: 1, minor: 20, patch: nil) { return .supported }

    let removalVersion = KubernetesVersion(major: 1, minor: removalMinor, patch: nil)
    return version >= removalVersion ? .rejected : .deprecated
  }
}
