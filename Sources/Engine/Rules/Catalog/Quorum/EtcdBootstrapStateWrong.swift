import ClusterModel

struct EtcdBootstrapStateWrong: Rule {
  private static let stateFlag = "initial-cluster-state"
  private static let validStates = ["new", "existing"]
  /// The mutually exclusive ways to find peers (etcd server/embed/config.go `Validate`).
  private static let bootstrapFlags = [
    "initial-cluster", "discovery", "discovery-srv", "discovery-endpoints",
  ]

  /// The discovery flags that etcd rejects with the state `existing`. DNS discovery is allowed.
  private static let discoveryFlags = ["discovery", "discovery-endpoints"]

  static let about = RuleMetadata(
    name: "etcd-bootstrap-state-wrong", category: .quorum, grades: [.refused],
    summary: "etcd's bootstrap flags are invalid or conflict with each other.",
    rationale: """
      etcd exits at startup if --initial-cluster-state is neither `new` nor `existing`, if more \
      than one bootstrap method is configured, or if a discovery service is used to join an \
      existing cluster. The cluster then runs without that member.
      """,
    remedy: """
      Set --initial-cluster-state to `new` when all members start together, or to `existing` when \
      a member joins a running cluster. Use either --initial-cluster or discovery, not both.
      """,
    sources: [
      "etcd server/embed/config.go Validate", "etcd server/config/config.go VerifyJoinExisting",
    ], supersedes: ["flag-value-invalid"], stopsComponent: true,
    examples: [
      .bad(
        ExampleText.unit(
          "/usr/bin/etcd", "--name=e1", "--initial-cluster-state=⟦New⟧",
          "--initial-cluster=e1=http://10.0.0.1:2380"), file: "etcd.service", becomes: "new"),
      .bad(
        """
        name: e1
        initial-cluster: e1=http://10.0.0.1:2380
        discovery-srv: ⟦example.com⟧

        """, file: "etcd.conf.yml"),
      .good(
        "name: e1\ninitial-cluster: e1=http://10.0.0.1:2380\ninitial-cluster-state: existing\n",
        file: "etcd.conf.yml"),
      .good(
        "name: e1\ndiscovery-srv: example.com\ninitial-cluster-state: existing\n",
        file: "etcd.conf.yml"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .etcd).compactMap { invocation in
      invalidStateViolation(invocation, view) ?? conflictingBootstrapViolation(invocation, view)
    }
  }

  /// Reports an --initial-cluster-state that is neither `new` nor `existing`.
  private func invalidStateViolation(_ invocation: Invocation, _ view: ClusterView) -> Violation? {
    guard let (flag, set) = invocation.flag(Self.stateFlag), let text = flag.text,
      !Self.validStates.contains(text)
    else { return nil }

    var violation = Violation(
      "invalid value `\(text)` for --\(Self.stateFlag), so etcd will not start",
      of: view.title(ofFlagSet: set), at: flag.valueSpan)
    violation.label = "expected `new` or `existing`"
    violation.help = "use `new` to bootstrap a cluster, or `existing` to join a running one"
    violation.failingInvocations = [invocation]
    // With the flag as a subject, this finding supersedes that of flag-value-invalid.
    violation.additionalSubjects = [FlagKind.subject(flagSet: set, name: Self.stateFlag)]

    // A value such as `New` is valid except for its case or whitespace.
    let normalized = text.lowercased().filter { !$0.isWhitespace }
    if Self.validStates.contains(normalized) {
      violation.setFix(
        "set --\(Self.stateFlag) to \(normalized)", safety: .safe,
        [.setFlag(flagSet: set, name: Self.stateFlag, value: normalized)])
    }
    return violation
  }

  /// Reports a member that has several ways to find its peers, or that joins through discovery.
  private func conflictingBootstrapViolation(_ invocation: Invocation, _ view: ClusterView)
    -> Violation?
  {
    let statedFlags = nonemptyBootstrapFlags(of: invocation)
    guard let lastFlag = statedFlags.last, let flagSet = invocation.flag(lastFlag.name)?.flagSet
    else { return nil }

    let joinsExistingCluster = invocation.flag(Self.stateFlag)?.flag.text == "existing"
    let title = view.title(ofFlagSet: flagSet)
    let flagNames = statedFlags.map { "--\($0.name)" }.joined(separator: " and ")

    var violation: Violation
    if statedFlags.count > 1 {
      violation = Violation(
        "\(flagNames) are mutually exclusive, so etcd will not start", of: title,
        at: lastFlag.valueSpan)
      violation.related = statedFlags.dropLast().map { flag in
        .init("--\(flag.name) set here", at: flag.valueSpan)
      }
      violation.help = "keep only one of these flags"
    } else if joinsExistingCluster, Self.discoveryFlags.contains(lastFlag.name) {
      // A discovery service only bootstraps a new cluster.
      violation = Violation(
        "\(flagNames) cannot be used to join an existing cluster, so etcd will not start",
        of: title, at: lastFlag.valueSpan)
      violation.help = "remove \(flagNames) and list the members in --initial-cluster"
    } else {
      return nil
    }

    violation.failingInvocations = [invocation]
    return violation
  }

  /// Returns the bootstrap flags that have a value. etcd treats an empty one as unset.
  private func nonemptyBootstrapFlags(of invocation: Invocation) -> [Flag] {
    Self.bootstrapFlags.compactMap { name in
      guard let flag = invocation.flag(name)?.flag, let text = flag.text, !text.isEmpty else {
        return nil
      }
      return flag
    }
  }
}
