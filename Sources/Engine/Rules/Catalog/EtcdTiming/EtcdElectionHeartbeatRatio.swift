import ClusterModel

struct EtcdElectionHeartbeatRatio: Rule {
  private static let lowRatioGrade = Grade.warning.only("at least 5 but fewer than 10 heartbeats")

  static let about = RuleMetadata(
    name: "etcd-election-heartbeat-ratio", category: .etcdTiming,
    grades: [.refused.only("fewer than 5 heartbeats"), lowRatioGrade],
    summary: "etcd's election timeout is too short for its heartbeat interval.",
    rationale: """
      A follower starts an election if it receives no heartbeat within the election timeout. etcd \
      will not start if the timeout is less than 5 heartbeat intervals. Below 10 intervals, a slow \
      disk or busy network can trigger needless elections, which block all writes.
      """,
    remedy:
      "Set the election timeout to 10 times the heartbeat interval (defaults: 1000 and 100 ms).",
    sources: [
      "etcd server/embed/config.go Validate", "etcd.io docs, Tuning: Time parameters",
    ],
    stopsComponent: true,
    fixRisk: "the timeouts may have been tuned for your network and disks",
    examples: [
      .bad(
        ExampleText.etcd("heartbeat-interval: 250", "election-timeout: ⟦1000⟧"), becomes: "2500"),
      .bad(
        ExampleText.etcd("heartbeat-interval: ⟦500⟧"),
        fixed: ExampleText.etcd("heartbeat-interval: 500", "election-timeout: 5000")),
      .bad(ExampleText.etcd("heartbeat-interval: 100", "election-timeout: ⟦500⟧"), becomes: "1000"),
      .bad(
        ExampleText.pod(
          "etcd", "--name=m1", "--heartbeat-interval=250", "--election-timeout=⟦1000⟧"),
        file: "etcd.yaml", becomes: "2500"),
      .good(ExampleText.etcd("heartbeat-interval: 250", "election-timeout: 2500")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.etcdProcesses.compactMap { process in
      var violation = violation(of: process, in: view)
      if violation?.failingInvocations.isEmpty == false {
        violation?.setFix(by: process.fixMatchingReplicas(in: view))
      }
      return violation
    }
  }

  private func violation(of process: EtcdProcess, in view: ClusterView) -> Violation? {
    guard let heartbeat = process.timing.heartbeat.value,
      let election = process.timing.election.value,
      election < heartbeat.saturatingMultiply(EtcdTiming.recommendedHeartbeatRatio),
      let span = process.timing.election.span ?? process.timing.heartbeat.span
    else { return nil }
    let isRefused = election < heartbeat.saturatingMultiply(EtcdTiming.minimumHeartbeatRatio)
    // An installer's own ratio, such as OpenShift's on Azure, is not the user's to change.
    let isWritten = [EtcdTiming.electionFlag, EtcdTiming.heartbeatFlag].contains {
      view.isWritten($0, in: process.invocation)
    }
    guard isRefused || isWritten else { return nil }

    let effect =
      isRefused ? "etcd will not start" : "late heartbeats can trigger elections"
    var violation = Violation(
      "election timeout \(election) ms is less than \(isRefused ? 5 : 10) times the "
        + "\(heartbeat) ms heartbeat, so \(effect)",
      of: process.title, at: span)
    violation.risk = Risk(extent: Int(heartbeat.saturatingMultiply(1000) / max(1, election)))
    violation.grade = isRefused ? nil : Self.lowRatioGrade
    violation.related = process.related(besides: span)
    violation.subject = process.subject
    violation.timedComponents = [.etcd]
    violation.failingInvocations = isRefused ? [process.invocation] : []
    let safety: Fix.Safety = isRefused ? .safe : .unsafe

    // A longer election would also make a takeover longer.
    let hasTakeoverLimit = view.cluster.stated.requirements?.controllerTakeover != nil
    let keepsElection = hasTakeoverLimit || heartbeat > EtcdTiming.maximumPlausibleHeartbeat
    if keepsElection, election <= EtcdTiming.maximumElectionTimeout,
      election >= EtcdTiming.defaultElectionTimeout,
      let change = process.change(EtcdTiming.heartbeatFlag, to: election / 10)
    {
      violation.setFix("set heartbeat-interval to \(election / 10)", safety: safety, [change])
      return violation
    }
    // Ten times such a heartbeat would outlast the controllers' leases, so both get their defaults.
    if heartbeat > EtcdTiming.maximumPlausibleHeartbeat,
      election < EtcdTiming.defaultElectionTimeout,
      let first = process.change(EtcdTiming.heartbeatFlag, to: EtcdTiming.defaultHeartbeat),
      let second = process.change(EtcdTiming.electionFlag, to: EtcdTiming.defaultElectionTimeout)
    {
      violation.setFix(
        "set heartbeat-interval to \(EtcdTiming.defaultHeartbeat) and election-timeout to "
          + "\(EtcdTiming.defaultElectionTimeout)", safety: safety, [first, second])
      return violation
    }

    let repaired = min(
      heartbeat.saturatingMultiply(EtcdTiming.recommendedHeartbeatRatio),
      EtcdTiming.maximumElectionTimeout)
    let least = isRefused ? EtcdTiming.minimumHeartbeatRatio : EtcdTiming.recommendedHeartbeatRatio
    guard repaired >= heartbeat.saturatingMultiply(least),
      let change = process.change(EtcdTiming.electionFlag, to: repaired)
    else {
      violation.help = "lower heartbeat-interval to a tenth of election-timeout"
      return violation
    }
    violation.setFix(
      "set election-timeout to \(repaired)", safety: safety, [change])
    return violation
  }
}
