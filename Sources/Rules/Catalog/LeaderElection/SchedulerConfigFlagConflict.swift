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

  private func violations(of invocation: Invocation, in view: ClusterView) -> [Violation] {
    let sets = view.cluster.flagSets
    let files = invocation.layers.filter { sets[$0].style == .configurationFields }
    return files.flatMap { file in
      sets[file].flags.compactMap { field -> Violation? in
        // Two config files belong to two schedulers or two revisions, so neither overrides the
        // other.
        guard let (flag, set) = invocation.flag(field.name), !files.contains(set),
          let text = flag.text, let other = field.text, !areEquivalent(field.name, text, other)
        else { return nil }
        var violation = Violation(
          "--\(field.name)=\(text) overrides the value \(other) in the config file",
          of: "kube-scheduler", at: field.valueSpan)
        violation.related = [.init("flag set to \(text) here", at: flag.valueSpan)]
        violation.help = "remove either --\(field.name) or this field"
        violation.setFix(
          "set the field to \(text) to match the flag", safety: .safe,
          [.setFlag(flagSet: file, name: field.name, value: text)])
        return violation
      }
    }
  }

  /// Returns whether two values of a flag are equivalent, such as `1m` and `60s`.
  private func areEquivalent(_ flag: String, _ first: String, _ second: String) -> Bool {
    if first == second { return true }
    if LeaderElection.Timing(rawValue: flag) != nil {
      let values = [first, second].map { try? GoDuration.parse($0).get() }
      return values[0] != nil && values[0] == values[1]
    }
    return GoBool.parse(first) != nil && GoBool.parse(first) == GoBool.parse(second)
  }
}
