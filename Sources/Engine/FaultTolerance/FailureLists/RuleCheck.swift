package import ClusterModel
internal import Synchronization

/// An assessment's link to the rules, which are defined in a later module.
package struct RuleCheck: Sendable {
  /// The rule of each error that `check` reports for the cluster. `check` itself leaves this empty.
  package var errors: [String] = []
  /// Returns the rule of each error of a changed cluster that would rule out the change.
  let run: @Sendable (_ changed: Assessment, _ original: Assessment) -> [String]

  /// Returns whether the evidence for a cluster's outage is enough for `check` to fail.
  package let provesOutage: @Sendable (Assessment) -> Bool
  /// Returns whether `check` reports a VIP that stays after a process crash, but not as a fault.
  package var toleratesCrash: @Sendable (Assessment) -> Bool = { _ in false }
  package let usedNames: UsedNames?

  package init(
    usedNames: UsedNames? = nil,
    provesOutage: @escaping @Sendable (Assessment) -> Bool = { _ in true },
    run: @escaping @Sendable (_ changed: Assessment, _ original: Assessment) -> [String]
  ) {
    self.usedNames = usedNames
    self.provesOutage = provesOutage
    self.run = run
  }
}

/// Evaluates proposed changes to a cluster as `check` would. All advice passes through it.
package struct ChangeVerifier: Sendable {
  /// The evaluation of one change.
  package enum Result: Sendable, Equatable {
    /// The fault is gone and no error is new.
    case verified
    case faultRemains
    /// The fault is gone, but these rules report errors that they did not report before.
    case causesErrors([String])
  }

  let rules: RuleCheck?
  private let cluster: Cluster
  private let original = OriginalErrors()

  /// The errors of the unchanged cluster, once a change has needed them.
  private final class OriginalErrors: Sendable {
    let counts = Mutex<[String: Int]?>(nil)
  }

  init(_ assessment: Assessment) { (rules, cluster) = (assessment.rules, assessment.cluster) }

  /// Evaluates the changed cluster. `isFixed` returns whether it no longer has the fault.
  package func evaluate(_ changed: Cluster, isFixed: (Assessment) -> Bool) -> Result {
    let after = Assessment(changed, rules: rules)
    guard isFixed(after) else { return .faultRemains }
    let unchanged = Assessment(cluster, rules: rules)
    let errors = errors(of: after, since: unchanged)
    if errors.isEmpty { return .verified }
    let before =
      original.counts.withLock { $0 } ?? self.errors(of: unchanged, since: unchanged)
    original.counts.withLock { $0 = before }
    let new = errors.filter { $1 > before[$0] ?? 0 }.keys
    return new.isEmpty ? .verified : .causesErrors(new.sorted())
  }

  private func errors(of changed: Assessment, since unchanged: Assessment) -> [String: Int] {
    Dictionary((rules?.run(changed, unchanged) ?? []).map { ($0, 1) }, uniquingKeysWith: +)
  }
}
