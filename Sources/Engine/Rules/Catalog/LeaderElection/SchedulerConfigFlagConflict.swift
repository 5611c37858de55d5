import ClusterModel
import Syntax

struct SchedulerConfigFlagConflict: Rule {
  static let about = RuleMetadata(
    name: "scheduler-config-flag-conflict", category: .leaderElection, grades: [.warning],
    summary: "A kube-scheduler flag conflicts with its config file.",
    rationale: """
      Leader election flags override the --config file, whereas other flags that have a field in \
      the file are ignored. Anyone who reads the file sees a value that is not in effect.
      """,
    remedy: "Set the value in one place only, preferably the config file.",
    sources: ["cmd/kube-scheduler/app/options/options.go ApplyTo, ApplyLeaderElectionTo"],
    examples: [
      .bad(
        ExampleText.schedulerConfiguration("leaseDuration: ⟦15s⟧"), file: "scheduler.yaml",
        beside: ["kube-scheduler.service": unit("--leader-elect-lease-duration=30s")],
        becomes: "30s"),
      .good(
        ExampleText.schedulerConfiguration("leaseDuration: 15s"), file: "scheduler.yaml",
        beside: ["kube-scheduler.service": unit("--leader-elect-lease-duration=15000ms")]),
    ])

  /// Returns an example unit file that runs the scheduler with a config file and `flag`.
  private static func unit(_ flag: String) -> String {
    ExampleText.unit(
      "/usr/bin/kube-scheduler", "--config=/etc/kubernetes/scheduler.yaml", flag)
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .scheduler).flatMap { violations(of: $0, in: view) }
  }

  /// Reports each field of the scheduler's config files that a flag overrides with another value.
  private func violations(of invocation: Invocation, in view: ClusterView) -> [Violation] {
    // A config file is read as a flag set, with each field under the name of its flag.
    let flagSets = view.cluster.flagSets
    let configFileSets = invocation.layers.filter { flagSets[$0].style == .configurationFields }

    var violations: [Violation] = []
    for configFileSet in configFileSets {
      for field in flagSets[configFileSet].flags {
        guard let (effectiveFlag, effectiveSet) = invocation.flag(field.name) else { continue }

        // Only a flag overrides a field. Two config files belong to two schedulers or two
        // revisions, so neither overrides the other.
        if configFileSets.contains(effectiveSet) { continue }

        if let violation = conflict(of: field, in: configFileSet, with: effectiveFlag) {
          violations.append(violation)
        }
      }
    }
    return violations
  }

  /// Reports a config file field if the flag that overrides it has a different value. The fix
  /// copies the flag's value into the file, which is safe because that value is already in effect.
  ///
  /// - Parameter configFileSet: The index of the flag set that contains `field`.
  private func conflict(of field: Flag, in configFileSet: Int, with flag: Flag) -> Violation? {
    guard let flagValue = flag.text, let fieldValue = field.text,
      !areEquivalent(flagValue, fieldValue, forFlag: field.name)
    else { return nil }

    var violation = Violation(
      "--\(field.name)=\(flagValue) overrides the value \(fieldValue) in the config file",
      of: "kube-scheduler", at: field.valueSpan)
    violation.related = [.init("flag set to \(flagValue) here", at: flag.valueSpan)]
    violation.help = "remove either --\(field.name) or this field"
    violation.setFix(
      "set the field to \(flagValue) to match the flag", safety: .safe,
      [.setFlag(flagSet: configFileSet, name: field.name, value: flagValue)])
    return violation
  }

  /// Returns whether two values of a flag are equivalent, such as `1m` and `60s`.
  private func areEquivalent(_ first: String, _ second: String, forFlag flag: String) -> Bool {
    if first == second { return true }

    let isDuration = LeaderElection.Timing(rawValue: flag) != nil
    if isDuration {
      guard let firstDuration = GoDuration.parse(first),
        let secondDuration = GoDuration.parse(second)
      else { return false }
      return firstDuration == secondDuration
    }

    // Go accepts several spellings of a Boolean, such as `true`, `True` and `1`.
    guard let firstBool = GoBool.parse(first) else { return false }
    return firstBool == GoBool.parse(second)
  }
}
