import ClusterModel
import Syntax

struct EtcdElectionTimeoutRange: Rule {
  static let about = RuleMetadata(
    name: "etcd-election-timeout-range", category: .etcdTiming, grades: [.refused],
    summary: "etcd's heartbeat interval or election timeout is out of range.",
    rationale: """
      etcd will not start if the heartbeat interval or election timeout is 0, or if the election \
      timeout exceeds 50000 ms. Both values are in milliseconds, in flags and in the config file.
      """,
    remedy: """
      Use a heartbeat interval of 100 and an election timeout of 1000 within a region. Raise them \
      only if latency between members is high.
      """,
    sources: ["etcd server/embed/config.go Validate, maxElectionMs"],
    supersedes: ["etcd-election-heartbeat-ratio"],
    stopsComponent: true,
    examples: [
      .bad(ExampleText.etcd("election-timeout: ⟦50001⟧"), becomes: "1000"),
      .bad(ExampleText.etcd("heartbeat-interval: ⟦0⟧", "election-timeout: 2000"), becomes: "200"),
      .good(ExampleText.etcd("heartbeat-interval: 100", "election-timeout: 1000")),
      .good(ExampleText.etcd("heartbeat-interval: 5000", "election-timeout: 50000")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.etcdProcesses.compactMap { process in
      var violation = violation(of: process)
      violation?.setFix(by: process.fixMatchingReplicas(in: view))
      return violation
    }
  }

  private func violation(of process: EtcdProcess) -> Violation? {
    var faults: [Located<String>] = []
    if case .stated(0, let span) = process.timing.heartbeat {
      faults.append(Located("heartbeat interval is 0", span))
    }
    let longest = EtcdTiming.maximumElectionTimeout
    if case .stated(let election, let span) = process.timing.election,
      election == 0 || election > longest
    {
      let fault = election == 0 ? "is 0" : "\(election) ms exceeds the maximum of \(longest) ms"
      faults.append(Located("election timeout \(fault)", span))
    }
    guard let first = faults.first else { return nil }
    var violation = Violation(
      "\(faults.map(\.value).joined(separator: " and ")), so etcd will not start",
      of: process.title, at: first.span)
    violation.related = process.related(besides: first.span)
    violation.subject = process.subject
    violation.timedComponents = [.etcd]
    violation.failingInvocations = [process.invocation]
    violation.help = "set election-timeout to 10 times heartbeat-interval, between 1 and 50000 ms"
    violation.fix = fix(process)
    return violation
  }

  /// Returns a fix that makes the election timeout ten heartbeats, using the upstream defaults if
  /// neither value can be kept.
  private func fix(_ process: EtcdProcess) -> Fix? {
    guard let heartbeat = process.timing.heartbeat.value,
      let election = process.timing.election.value
    else { return nil }
    let ratio = EtcdTiming.recommendedHeartbeatRatio
    let keepsElection = election >= ratio && election <= EtcdTiming.maximumElectionTimeout
    let newHeartbeat =
      if heartbeat > 0 {
        heartbeat
      } else if keepsElection {
        election / ratio
      } else {
        EtcdTiming.defaultHeartbeat
      }
    let newElection = keepsElection ? election : newHeartbeat.saturatingMultiply(ratio)
    guard newElection <= EtcdTiming.maximumElectionTimeout else { return nil }

    let values = [
      (flag: EtcdTiming.heartbeatFlag, old: heartbeat, new: newHeartbeat),
      (flag: EtcdTiming.electionFlag, old: election, new: newElection),
    ].filter { $0.old != $0.new }
    let changes = values.compactMap { process.change($0.flag, to: $0.new) }
    let settings = Words.listed(values.map { "\($0.flag) to \($0.new)" })
    return changes.isEmpty ? nil : Fix("set \(settings)", safety: .safe, changes)
  }
}
