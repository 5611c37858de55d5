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
    view.cluster.invocations.compactMap { $0.component.electsLeader ? violation($0, view) : nil }
  }

  /// Reports a lock type other than `leases`, such as `endpoints`, unless leader election is
  /// disabled.
  private func violation(_ invocation: Invocation, _ view: ClusterView) -> Violation? {
    guard let (flag, set) = invocation.flag(ElectionLock.kindFlag), let text = flag.text,
      text != "leases", view.election(of: invocation).elect.value != false
    else { return nil }

    // An unknown type is always rejected. For a removed type, that depends on the version.
    let version = view.cluster.version
    let removedIn = Self.removalVersions[text]
    var isRefused = removedIn == nil
    if let removedIn, let version {
      if version <= KubernetesVersion(major: 1, minor: 19, patch: nil) { return nil }
      isRefused = version >= KubernetesVersion(major: 1, minor: removedIn, patch: nil)
    }

    let title = view.title(ofFlagSet: set)
    let effect =
      removedIn.map { "prevents startup on Kubernetes 1.\($0) and later" }
      ?? "is invalid and prevents startup"
    var violation = Violation(
      "leader election lock type `\(text)` \(effect)", of: title, at: flag.valueSpan)
    violation.grade = isRefused ? nil : Self.deprecatedGrade

    // Switching directly from `endpoints` or `configmaps` (removed in 1.24) to `leases` would let an
    // old and a new replica both lead.
    let needsTwoSteps = !isRefused && removedIn == 24
    // The intermediate type was removed in 1.27, so the fix uses it only if the version is known.
    let nextType = needsTwoSteps && version != nil ? "\(text)leases" : "leases"
    violation.help =
      needsTwoSteps
      ? "switch all replicas to `\(text)leases` first, then to `leases`, to avoid having two leaders"
      : "set --\(ElectionLock.kindFlag) to `leases`"
    violation.failingInvocations = isRefused ? [invocation] : []
    violation.setFix(
      "set the lock type to \(nextType)", safety: isRefused ? .safe : .unsafe,
      [.setFlag(flagSet: set, name: ElectionLock.kindFlag, value: nextType)])
    return violation
  }
}
