import ClusterModel

struct EndpointReconcilerTypeUnknown: Rule {
  private static let noReconcilerGrade = Grade.warning.only(
    "for `none` with more than one API server")

  static let about = RuleMetadata(
    name: "endpoint-reconciler-type-unknown", category: .apiServer,
    grades: [.refused, noReconcilerGrade],
    summary: "--endpoint-reconciler-type is invalid or set to `none`.",
    rationale: """
      The reconciler maintains the endpoints of the default/kubernetes Service, which pods use to reach \
      the API servers. kube-apiserver fails to start with an unknown type. With `none`, the address of \
      a failed API server is never removed, unless something else manages the endpoints.
      """,
    remedy: "Remove the flag to use the default, lease.",
    sources: [
      "pkg/controlplane/reconcilers/reconcilers.go AllTypes",
      "cmd/kube-apiserver/app/options/validation.go",
    ],
    supersedes: ["endpoint-reconciler-mixed"],
    stopsComponent: true,
    examples: [
      .bad(
        ExampleText.apiServer("endpoint-reconciler-type: ⟦Lease⟧", "profiling: false"),
        becomes: "lease"),
      .bad(ExampleText.apiServer("endpoint-reconciler-type: ⟦none⟧", "profiling: false")),
      .good(ExampleText.apiServer("endpoint-reconciler-type: lease")),
      .good(ExampleText.apiServer("endpoint-reconciler-type: master-count")),
      .good(ExampleText.apiServer(count: 1, "endpoint-reconciler-type: none")),
    ])

  /// The valid types (pkg/controlplane/reconcilers/reconcilers.go). An empty value means
  /// master-count.
  private static let validTypes = [
    APIServerCount.masterCount, APIServerCount.defaultReconciler, "none",
  ]

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .apiServer).compactMap { violation(of: $0, in: view) }
  }

  private func violation(of invocation: Invocation, in view: ClusterView) -> Violation? {
    guard let (flag, set) = invocation.flag(APIServerCount.reconcilerFlag), let text = flag.text,
      !text.isEmpty
    else { return nil }
    let title = view.title(ofFlagSet: set)
    if text == "none", view.cluster.apiServers.count > 1 {
      var violation = Violation(
        "the endpoint reconciler is disabled, so a failed API server stays in the kubernetes Service",
        of: title,
        at: flag.valueSpan)
      violation.grade = Self.noReconcilerGrade
      violation.help =
        "set --endpoint-reconciler-type=lease, unless something else manages these endpoints"
      violation.subject = "kube-apiserver"
      return violation
    }
    guard !Self.validTypes.contains(text) else { return nil }
    var violation = Violation(
      "`\(text)` is not a valid endpoint reconciler, so the API server will not start", of: title,
      at: flag.valueSpan
    )
    violation.failingInvocations = [invocation]
    violation.label = "expected lease, master-count or none"
    violation.help = "set --endpoint-reconciler-type=lease"
    violation.subject = "kube-apiserver"
    let meant = text.lowercased()
    if Self.validTypes.contains(meant) {
      violation.setFix(
        "change it to \(meant)", safety: .safe,
        [.setFlag(flagSet: set, name: APIServerCount.reconcilerFlag, value: meant)])
    }
    return violation
  }
}
