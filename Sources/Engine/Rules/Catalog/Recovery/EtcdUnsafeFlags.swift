import ClusterModel
import Syntax

struct EtcdUnsafeFlags: Rule {
  private static let resetGrade = Grade.weakness.only("--force-new-cluster with several members")

  static let about = RuleMetadata(
    name: "etcd-unsafe-flags", category: .recovery, grades: [.warning, resetGrade],
    summary: "etcd runs with a flag that is meant only for one-time recovery or testing.",
    rationale: """
      --force-new-cluster creates a single-member cluster on every start, so the next restart drops all \
      other members. --unsafe-no-fsync acknowledges writes that are still only in memory. A power \
      failure loses those writes, on all members at once if they share a power source.
      """,
    remedy: """
      Remove the flag. For a recovery, run etcd manually with --force-new-cluster once, then restart it \
      without the flag.
      """,
    sources: [
      "etcd server/etcdmain/help.go, section unsafe", "etcd.io docs op-guide/recovery",
      "etcd.io blog 2025, zombie members on upgrade",
    ],
    fixRisk: "a recovery that is in progress may still need the flag",
    examples: [
      .bad(
        ExampleText.unit(
          "/usr/bin/etcd", "--name=e1", "--force-new-cluster=⟦true⟧", "--data-dir=/var/lib/etcd"),
        file: "etcd.service",
        fixed: ExampleText.unit("/usr/bin/etcd", "--name=e1", "--data-dir=/var/lib/etcd")),
      .bad(
        ExampleText.pod("etcd", "--name=e1", "⟦--unsafe-no-fsync⟧"), file: "etcd.yaml",
        fixed: ExampleText.pod("etcd", "--name=e1")),
      .good(ExampleText.etcd("force-new-cluster: false", "unsafe-no-fsync: false")),
    ])

  /// The unsafe flags and their effects.
  private static let flags: [(name: String, effect: String)] = [
    ("force-new-cluster", "resets etcd to a single-member cluster on every start"),
    ("unsafe-no-fsync", "loses acknowledged writes in a power failure"),
  ]

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .etcd).flatMap { invocation in
      Self.flags.compactMap { violation($0, invocation, view) }
    }
  }

  private func violation(
    _ unsafe: (name: String, effect: String), _ invocation: Invocation,
    _ view: ClusterView
  ) -> Violation? {
    guard let (flag, set) = invocation.flag(unsafe.name), let text = flag.text,
      GoBool.parse(text) == true
    else { return nil }
    var violation = Violation(
      "--\(unsafe.name) \(unsafe.effect)", of: view.title(ofFlagSet: set), at: flag.valueSpan)
    if unsafe.name == "force-new-cluster", view.cluster.etcd.voters.count > 1 {
      violation.grade = Self.resetGrade
    }
    violation.setFix(
      "remove --\(unsafe.name)", safety: .unsafe,
      [.removeFlag(flagSet: set, name: unsafe.name)])
    return violation
  }
}
