import ClusterModel
import Syntax

struct APIServerCountDeprecated: Rule {
  /// The release that deprecated the flag (kubernetes/kubernetes#108062).
  private static let deprecatedSince = (major: 1, minor: 24)

  static let about = RuleMetadata(
    name: "apiserver-count-deprecated", category: .apiServer, grades: [.advice],
    summary: "kube-apiserver uses the deprecated --apiserver-count flag.",
    rationale: """
      Only the master-count reconciler, which is also deprecated, uses --apiserver-count. The lease \
      reconciler, the default since 1.11, discovers API servers through their leases. An unused count \
      goes stale and misleads readers.
      """,
    remedy: "Remove the flag, along with --endpoint-reconciler-type=master-count.",
    sources: [
      "cmd/kube-apiserver/app/options/options.go MarkDeprecated", "kubernetes/kubernetes#108062",
    ],
    fixRisk: "it can change how the API servers publish their addresses",
    examples: [
      .bad(
        ExampleText.apiServer(
          version: "v1.33.2", "anonymous-auth: false", "apiserver-count: ⟦3⟧"),
        fixed: ExampleText.apiServer(version: "v1.33.2", "anonymous-auth: false")),
      .good(ExampleText.apiServer(version: "v1.33.2", "anonymous-auth: false")),
      .good(
        ExampleText.apiServer(version: "v1.21.0", "anonymous-auth: false", "apiserver-count: 3")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let sets = view.cluster.flagSets
    // An unknown version is assumed to be a maintained one, all of which deprecate the flag.
    if let version = view.cluster.version,
      (version.major, version.minor) < Self.deprecatedSince
    {
      return []
    }
    return sets.indices.compactMap { index in
      guard sets[index].component == .apiServer,
        let flag = sets[index].flag(APIServerCount.countFlag)
      else { return nil }
      var violation = Violation(
        "--\(APIServerCount.countFlag) has been deprecated since 1.24, and only the master-count "
          + "reconciler uses it",
        of: view.title(ofFlagSet: index), at: flag.valueSpan)
      violation.help = "remove --\(APIServerCount.countFlag)"
      violation.subject = APIServerCount.subject(flagSet: index)
      violation.fix = fix(sets[index], index, view)
      return violation
    }
  }

  /// Returns a fix that removes the flag, which has no effect without the master-count reconciler.
  private func fix(_ set: FlagSet, _ index: Int, _ view: ClusterView) -> Fix {
    let count = Change.removeFlag(flagSet: index, name: APIServerCount.countFlag)
    guard let reconciler = set.flag(APIServerCount.reconcilerFlag),
      reconciler.text == APIServerCount.masterCount
    else {
      // Another file or an unresolved variable may still select that reconciler.
      let hasNoEffect = view.invocations(with: APIServerCount.countFlag, of: index).allSatisfy {
        guard let (reconciler, _) = $0.flag(APIServerCount.reconcilerFlag) else {
          return $0.incompletenessReason == nil
        }
        return reconciler.text != nil && reconciler.text != APIServerCount.masterCount
      }
      // Before 1.11, master-count was the default reconciler. Real config may be that old, but a design is not.
      let isLeaseDefault = view.cluster.version != nil || view.cluster.formats == [.haplan]
      let isSafe = hasNoEffect && isLeaseDefault
      return Fix("remove --\(APIServerCount.countFlag)", safety: isSafe ? .safe : .unsafe, [count])
    }
    return Fix(
      "remove --\(APIServerCount.countFlag) and --\(APIServerCount.reconcilerFlag)",
      safety: .unsafe,
      [count, .removeFlag(flagSet: index, name: APIServerCount.reconcilerFlag)])
  }
}
