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

  private static func unit(_ flag: String) -> String {
    ExampleText.unit(
      "/usr/bin/kube-scheduler", "--config=/etc/kubernetes/scheduler.yaml", flag)
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .scheduler).flatMap { violations(of: $0, in: view) }
  }

  /// Reports each field of the scheduler's config files that a flag overrides with another value.
  private func violations(of invocation: Invocation, in view: ClusterView) -> [Violation] {
    let sets = view.cluster.flagSets
    let configFiles = invocation.layers.filter { sets[$0].style == .configurationFields }
    return configFiles.flatMap { file in
      sets[file].flags.compactMap { field -> Violation? in
        // Two config files belong to two schedulers or two revisions, so neither overrides the
        // other.
        guard let (flag, set) = invocation.flag(field.name), !configFiles.contains(set),
          let flagValue = flag.text, let fieldValue = field.text,
          !areEquivalent(field.name, flagValue, fieldValue)
        else { return nil }

        var violation = Violation(
          "--\(field.name)=\(flagValue) overrides the value \(fieldValue) in the config file",
          of: "kube-scheduler", at: field.valueSpan)
        violation.related = [.init("flag set to \(flagValue) here", at: flag.valueSpan)]
        violation.help = "remove either --\(field.name) or this field"
        violation.setFix(
          "set the field to \(flagValue) to match the flag", safety: .safe,
          [.setFlag(flagSet: file, name: field.name, value: flagValue)])
        return violation
      }
    }
  }

  /// Returns whether two values of a flag are equivalent, such as `1m` and `60s`.
  private func areEquivalent(_ flag: String, _ first: String, _ second: String) -> Bool {
    if first == second { return true }

    let isDuration = LeaderElection.Timing(rawValue: flag) != nil
    if isDuration {
      guard case .success(let firstDuration) = GoDuration.parse(first),
        case .success(let secondDuration) = GoDuration.parse(second)
      else { return false }
      return firstDuration == secondDuration
    }

    guard let firstBool = GoBool.parse(first) else { return false }
    return firstBool == GoBool.parse(second)
  }
}
