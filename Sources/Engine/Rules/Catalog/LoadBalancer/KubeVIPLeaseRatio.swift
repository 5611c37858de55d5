import ClusterModel
import FaultTolerance
import Syntax

struct KubeVIPLeaseRatio: Rule {
  private static let etcd = Grade.warningExceptInLab.only(
    "if the renew deadline does not outlast an etcd election or a dead listed member")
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
      the renew deadline, a healthy node drops the virtual IP. It can also do so while its API server \
      keeps using a dead etcd member, which takes 10 s if --etcd-servers lists several.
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

  /// The timings that `kube-vip manifest` generates.
  private static let manifestDefaults = timings(seconds: [5, 3, 1])

  private static func timings(seconds: [Int64]) -> LeaseTimings {
    let durations = seconds.map { $0.saturatingMultiply(LeaseTimings.second) }
    return LeaseTimings(lease: durations[0], renewDeadline: durations[1], retryPeriod: durations[2])
  }

  func violations(in view: ClusterView) -> [Violation] {
    let facts = view.cluster.balancers.compactMap(\.kubeVIP).filter {
      $0.electsLeader.value != false
    }
    if facts.isEmpty { return [] }

    let groups = Dictionary(grouping: facts) { fact in
      [fact.lease.value, fact.renewDeadline.value, fact.retryPeriod.value].compactMap(\.self)
    }
    let isTimeoutWritten = view.etcdProcesses.contains {
      view.isWritten(EtcdTiming.electionFlag, in: $0.invocation)
    }
    return groups.filter { $0.key.count == 3 }.compactMap { seconds, facts in
      let timings = Self.timings(seconds: seconds)
      var violation = violation(of: timings, facts, in: view)
      violation?.help = instruction(setting: view.failover.safeStandardTimings, in: facts)

      // Both values are defaults: `kube-vip manifest` generates these, and RKE2 and k3s set etcd's.
      if timings == Self.manifestDefaults, !isTimeoutWritten {
        violation?.concernsDefaultValue = true
      }
      return violation
    }
  }

  private func violation(of timings: LeaseTimings, _ facts: [KubeVIPFact], in view: ClusterView)
    -> Violation?
  {
    let renewDeadline = "renew deadline (\(seconds(timings.renewDeadline))s)"

    if LeaseTimings.isTooShort(lease: timings.lease, forRenewDeadline: timings.renewDeadline) {
      return refused(
        "lease duration (\(seconds(timings.lease))s) must exceed the \(renewDeadline)",
        [\.lease, \.renewDeadline], facts, fix: fix(for: timings, facts, in: view))
    }
    if hasTooShortDeadline(timings) {
      return refused(
        "\(renewDeadline) must exceed 1.2 times the retry period (\(seconds(timings.retryPeriod))s)",
        [\.renewDeadline, \.retryPeriod], facts, fix: fix(for: timings, facts, in: view))
    }

    guard let first = facts.first, first.renewDeadline.isStated || first.lease.isStated else {
      return nil
    }
    let span = first.renewDeadline.span ?? first.span
    let stalls = reportedStalls(outlasting: timings, in: view)
    for case .etcdElection(let timeout) in stalls {
      return electionViolation(of: timings, timeout: timeout, at: span)
    }
    guard stalls.contains(.deadMember) else { return nil }

    var violation = Violation(
      "kube-vip's \(renewDeadline) is shorter than the \(Stall.deadMemberSeconds) s for which an API "
        + "server keeps using a dead etcd member, so losing a member can drop the VIP", at: span)
    violation.grade = Self.etcd
    return violation
  }

  /// Returns the stalls that outlast the renew deadline, except those that only defaults would be compared with.
  private func reportedStalls(outlasting timings: LeaseTimings, in view: ClusterView) -> [Stall] {
    view.failover.etcdStalls.filter { stall in
      guard stall.outlasts(renewDeadline: timings.renewDeadline) else { return false }
      if stall == .deadMember { return timings != Self.manifestDefaults }
      return view.etcdProcesses.contains { $0.timing.election.value != nil }
    }
  }

  /// Reports a renew deadline that an election outlasts. `timeout` is the election timeout in milliseconds.
  private func electionViolation(of timings: LeaseTimings, timeout: Int64, at span: Span)
    -> Violation
  {
    let renewDeadline = "renew deadline (\(seconds(timings.renewDeadline))s)"
    let isCertain = timings.renewDeadline <= timeout * 1_000_000
    var violation = Violation(
      "kube-vip's \(renewDeadline) " + (isCertain ? "must exceed" : "should exceed twice")
        + " etcd's election timeout (\(DetectionLimit.text(timeout))), or an etcd election "
        + (isCertain ? "drops" : "can drop") + " the VIP",
      at: span)
    violation.grade = isCertain ? Self.etcd : Self.narrowMarginGrade
    return violation
  }

  private func hasTooShortDeadline(_ timings: LeaseTimings) -> Bool {
    LeaseTimings.isTooShort(
      renewDeadline: timings.renewDeadline, forRetryPeriod: timings.retryPeriod)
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
  /// standard timings.
  private func fix(for timings: LeaseTimings, _ facts: [KubeVIPFact], in view: ClusterView) -> Fix?
  {
    let longer = view.failover.leaseChoices(correcting: .overlap, in: timings, of: nil).first
    if let longer, longer == timings.with(lease: longer.lease),
      longer == Self.manifestDefaults || reportedStalls(outlasting: longer, in: view).isEmpty,
      let changes = changes(setting: longer, in: facts)
    {
      return Fix("raise the lease duration to \(seconds(longer.lease))s", safety: .safe, changes)
    }

    let standard = view.failover.safeStandardTimings
    return changes(setting: standard, in: facts).map {
      Fix(instruction(setting: standard, in: facts), safety: .safe, $0)
    }
  }

  /// Returns the changes that set the timings, or `nil` if a manifest lacks a variable that has to change.
  private func changes(setting timings: LeaseTimings, in facts: [KubeVIPFact]) -> [Change]? {
    var changes: [Change] = []
    for fact in facts {
      let variables = [
        (fact.lease, timings.lease), (fact.renewDeadline, timings.renewDeadline),
        (fact.retryPeriod, timings.retryPeriod),
      ]
      for (old, new) in variables where old.value != seconds(new) {
        guard let span = old.span else { return nil }
        changes.append(.replaceText(span, String(seconds(new))))
      }
    }
    return changes
  }

  private func instruction(setting timings: LeaseTimings, in facts: [KubeVIPFact]) -> String {
    let prefix = facts.first?.variablePrefix ?? ""
    return "set \(prefix)vip_leaseduration=\(seconds(timings.lease)), "
      + "\(prefix)vip_renewdeadline=\(seconds(timings.renewDeadline)) and "
      + "\(prefix)vip_retryperiod=\(seconds(timings.retryPeriod))"
  }

  /// kube-vip takes its durations in whole seconds.
  private func seconds(_ nanoseconds: Int64) -> Int64 { nanoseconds / LeaseTimings.second }
}
