internal import FaultTolerance

extension FailoverTime {
  /// The sentence for this time as that of client errors.
  package var clientErrorSentence: String {
    if isUnbounded { return "Clients can see errors or delays until the failure is repaired." }
    return latestDigits.map { "Clients can see errors for up to \($0) s." }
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
  package var cells: [String] {
    [time.spoken ?? "unknown", clause, setting + (isDefault ? " (default)" : "")]
  }
}
