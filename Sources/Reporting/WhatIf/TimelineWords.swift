internal import FaultTolerance

extension FailoverTime {
  /// The range in whole seconds, rounded outward, such as `13–24 s`; `nil` if it is unknown.
  var spoken: String? {
    if isUnbounded { return "no limit" }
    guard let earliestSeconds, let latestSeconds else { return nil }
    let from = Self.whole(earliestSeconds.rounded(.down))
    let to = Self.whole(latestSeconds.rounded(.up))
    if from == 0 { return "up to \(to) s" }
    return from == to ? "\(to) s" : "\(from)–\(to) s"
  }

  private static func whole(_ seconds: Double) -> Int { Int(min(max(0, seconds), 1e12)) }

  /// The sentence for this time as that of client errors.
  var clientErrorSentence: String {
    if isUnbounded { return "Clients can see errors or delays until the failure is repaired." }
    return latestSeconds.map {
      "Clients can see errors for up to \(Self.whole($0.rounded(.up))) s."
    }
      ?? "It is unknown how long clients can see errors."
  }
}

extension TimelineEvent {
  /// The event as a clause.
  var clause: String {
    switch kind {
    case .etcdElection: "etcd elects a new leader, if it lost its leader"
    case .vipMoves: "the VIP moves, if its holder was lost"
    case .backendDropped: "the load balancer drops the backend"
    case .backendKept: "the load balancer keeps trying the backend"
    case .memberDropped where mayRestartLeaders:
      "the API servers give up on the etcd member; the controller manager and the scheduler may restart"
    case .memberDropped: "the API servers give up on the etcd member"
    case .connectionsTimeOut: "clients give up connections that the load balancer left open"
    case .controllerManagerTakeover: "a standby controller manager takes over, if needed"
    case .schedulerTakeover: "a standby scheduler takes over, if needed"
    case .nodeNotReady: "the node turns NotReady"
    case .podsEvicted: "its pods are evicted"
    }
  }

  /// The time, the event, and the setting behind it.
  var cells: [String] {
    [time.spoken ?? "unknown", clause, setting + (isDefault ? " (default)" : "")]
  }
}
