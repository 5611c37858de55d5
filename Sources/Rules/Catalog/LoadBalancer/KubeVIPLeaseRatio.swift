import ClusterModel
import Syntax

struct KubeVIPLeaseRatio: Rule {
  private static let etcd = Grade.warningExceptInLab.only(
    "if the renew deadline does not exceed etcd's election timeout")
  private static let narrowMarginGrade = Grade.advice.only(
    "if it does not exceed twice the election timeout")

  static let about = RuleMetadata(
    name: "kube-vip-lease-ratio", category: .leaderElection,
    grades: [.refused, etcd, narrowMarginGrade],
    summary: "kube-vip's lease timings are invalid, or too short for etcd's election timeout.",
    rationale: """
      kube-vip uses client-go leader election to choose the node that holds the virtual IP. It exits \
      at startup, leaving the virtual IP unassigned, unless the lease duration exceeds the renew \
      deadline and the renew deadline exceeds 1.2 times the retry period. If an etcd election outlasts \
      the renew deadline, a healthy node drops the virtual IP.
      """,
    remedy: """
      Keep vip_leaseduration > vip_renewdeadline > 1.2 times vip_retryperiod, for example 15, 10 and \
      2 (whole seconds).
      """,
    sources: [
      "client-go tools/leaderelection/leaderelection.go NewLeaderElector",
      "kube-vip cmd/kube-vip.go: 5, 3 and 1 by default up to 1.0, then 15, 10 and 2",
      "kube-vip/kube-vip#282, #665",
    ],
    examples: [
      .bad(examplePod("⟦2⟧", "3", "1"), file: "kube-vip.yaml", becomes: "5"),
      .bad(examplePod("10", "⟦4⟧", "4"), file: "kube-vip.yaml", fixed: examplePod("15", "10", "2")),
      .bad(examplePod("⟦1⟧", "1", "1"), file: "kube-vip.yaml", fixed: examplePod("15", "10", "2")),
      .bad(
        examplePod("5", "⟦3⟧", "1"), file: "m1/manifests/kube-vip.yaml",
        beside: [
          "cluster.yaml": ExampleText.etcd("heartbeat-interval: 500", "election-timeout: 5000")
        ]),
      .good(examplePod("5", "3", "1"), file: "kube-vip.yaml"),
      .good(examplePod("15", "10", "2"), file: "kube-vip.yaml"),
    ])

  private static func examplePod(_ lease: String, _ renewDeadline: String, _ retryPeriod: String)
    -> String
  {
    """
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-vip, namespace: kube-system}
    spec:
      hostNetwork: true
      containers:
        - name: kube-vip
          image: ghcr.io/kube-vip/kube-vip:v0.9.2
          args: [manager]
          env:
            - {name: vip_arp, value: "true"}
            - {name: address, value: 10.0.0.4}
            - {name: cp_enable, value: "true"}
            - {name: vip_leaderelection, value: "true"}
            - {name: vip_leaseduration, value: "\(lease)"}
            - {name: vip_renewdeadline, value: "\(renewDeadline)"}
            - {name: vip_retryperiod, value: "\(retryPeriod)"}

    """
  }

  /// The leader election timings of kube-vip, in seconds.
  private struct Timings: Hashable {
    let lease: Int64
    let renewDeadline: Int64
    let retryPeriod: Int64

    var isRenewDeadlineTooShort: Bool { renewDeadline * 5 <= retryPeriod * 6 }

    func instruction(for facts: [KubeVIPFact]) -> String {
      let prefix = facts.first?.variablePrefix ?? ""
      return "set \(prefix)vip_leaseduration=\(lease), \(prefix)vip_renewdeadline=\(renewDeadline) "
        + "and \(prefix)vip_retryperiod=\(retryPeriod)"
    }
  }

  private static let manifestDefaults = Timings(lease: 5, renewDeadline: 3, retryPeriod: 1)

  /// Returns timings that are valid, and that outlast an etcd election with this timeout.
  private static func recommended(election: Int64?) -> Timings {
    // The renew deadline is the first multiple of 5 seconds above twice the election timeout.
    let renewDeadline = max(10, (min(election ?? 0, 50_000) * 2 / 5000 + 1) * 5)
    return Timings(lease: renewDeadline + 5, renewDeadline: renewDeadline, retryPeriod: 2)
  }

  func violations(in view: ClusterView) -> [Violation] {
    let facts = view.cluster.balancers.compactMap(\.kubeVIP).filter {
      $0.electsLeader.value != false
    }
    if facts.isEmpty { return [] }
    let groups = Dictionary(grouping: facts) { fact in
      [fact.lease.value, fact.renewDeadline.value, fact.retryPeriod.value].compactMap(\.self)
    }
    let election = view.etcdProcesses.compactMap(\.timing.election.value).max()
    let isChosen = view.etcdProcesses.contains {
      view.isWritten(EtcdTiming.electionFlag, in: $0.invocation)
    }
    return groups.filter { $0.key.count == 3 }.compactMap { values, facts in
      let timings = Timings(lease: values[0], renewDeadline: values[1], retryPeriod: values[2])
      var violation = violation(timings, facts, election: election)
      violation?.help = Self.recommended(election: election).instruction(for: facts)
      // Both values are defaults: `kube-vip manifest` generates these, and RKE2 and k3s set etcd's.
      if timings == Self.manifestDefaults, !isChosen { violation?.concernsDefaultValue = true }
      return violation
    }
  }

  private func violation(
    _ timings: Timings, _ facts: [KubeVIPFact], election: Int64?
  ) -> Violation? {
    guard let first = facts.first else { return nil }
    if timings.lease <= timings.renewDeadline {
      return refused(
        "lease duration (\(timings.lease)s) must exceed the renew deadline (\(timings.renewDeadline)s)",
        [\.lease, \.renewDeadline], facts, fix: fix(timings, facts, election: election))
    }
    if timings.isRenewDeadlineTooShort {
      return refused(
        "renew deadline (\(timings.renewDeadline)s) must exceed 1.2 times the retry period "
          + "(\(timings.retryPeriod)s)", [\.renewDeadline, \.retryPeriod], facts,
        fix: fix(timings, facts, election: election))
    }
    guard let election, first.renewDeadline.isStated || first.lease.isStated,
      timings.renewDeadline * 1000 <= 2 * election
    else { return nil }
    let isCertain = timings.renewDeadline * 1000 <= election
    var violation = Violation(
      "kube-vip's renew deadline (\(timings.renewDeadline)s) "
        + (isCertain ? "must exceed" : "should exceed twice")
        + " etcd's election timeout (\(DetectionLimit.text(election))), or an etcd election "
        + (isCertain ? "drops" : "can drop") + " the VIP",
      at: first.renewDeadline.span ?? first.span)
    violation.grade = isCertain ? Self.etcd : Self.narrowMarginGrade
    return violation
  }

  private func refused(
    _ what: String, _ values: [KeyPath<KubeVIPFact, Fact<Int64>>], _ facts: [KubeVIPFact],
    fix: Fix?
  ) -> Violation? {
    let places = facts.map { fact in
      values.firstResult { fact[keyPath: $0].span } ?? fact.span
    }.uniqued
    guard let place = places.first else { return nil }
    var violation = Violation("\(what), or kube-vip exits at startup", of: "kube-vip", at: place)
    violation.related = places.dropFirst().map { .init("also here", at: $0) }
    violation.fix = fix
    return violation
  }

  /// Returns a fix after which kube-vip starts: a longer lease if that is enough, or else the
  /// recommended timings. It changes only variables that the manifests have.
  private func fix(_ timings: Timings, _ facts: [KubeVIPFact], election: Int64?) -> Fix? {
    func fix(_ title: String, to new: Timings) -> Fix? {
      let changes = facts.flatMap { fact -> [Change?] in
        let pairs = [
          (fact.lease, new.lease), (fact.renewDeadline, new.renewDeadline),
          (fact.retryPeriod, new.retryPeriod),
        ]
        return pairs.filter { $0.value != $1 }.map { old, value in
          old.span.map { Change.replaceText($0, String(value)) }
        }
      }
      return changes.contains(nil) ? nil : Fix(title, safety: .safe, changes.compactMap(\.self))
    }
    let second = LeaseTimings.second
    let lease = LeaseRepair.lease(
      renewDeadline: timings.renewDeadline.saturatingMultiply(second),
      retryPeriod: timings.retryPeriod.saturatingMultiply(second))
    if let lease, !timings.isRenewDeadlineTooShort,
      let longer = fix(
        "raise the lease duration to \(lease / second)s",
        to: Timings(
          lease: lease / second, renewDeadline: timings.renewDeadline,
          retryPeriod: timings.retryPeriod))
    {
      return longer
    }
    let recommended = Self.recommended(election: election)
    return fix(recommended.instruction(for: facts), to: recommended)
  }
}
