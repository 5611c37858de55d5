package import ClusterModel
package import FaultTolerance

/// The failover time of each component, from the events that `what-if` shows. It is that of the slowest
/// event after a crash or a power loss.
package struct FailoverTimes {
  /// The words in place of a time that has no limit.
  static let unbounded = "may never finish"

  /// Every event that a failure can cause, earliest first.
  let events: [TimelineEvent]

  package init(events: [TimelineEvent]) { self.events = events }

  /// Returns the duration of a component's failover in words, or `nil` if it is unknown or no event
  /// ends a failover.
  package func durationText(for component: FailureClass) -> String? {
    let finalEvents = events(ending: component)
    guard let slowest = finalEvents.last else { return nil }
    if slowest.time.isUnbounded { return Self.unbounded }
    if let duration = slowest.time.spoken { return duration }

    // The time after a crash is unknown, but the time after a power loss may be known. A trigger
    // with an empty `unless` needs nothing else to stay up, so it also fires if the whole machine
    // is lost.
    let afterPowerLoss = finalEvents.last { $0.triggers.contains(where: \.unless.isEmpty) }
    guard let duration = afterPowerLoss?.time.spoken else { return nil }
    return "\(duration) after a power loss"
  }

  /// The time that an API server may need to leave a dead etcd member, if it lists several.
  package var reconnection: String? { events(.memberDropped).last?.time.spoken }

  /// The longer of that time and etcd's election.
  package var slowestEtcdTime: String? { events(.etcdElection, .memberDropped).last?.time.spoken }

  /// Returns the events that complete a component's failover, earliest first.
  private func events(ending component: FailureClass) -> [TimelineEvent] {
    switch component {
    case .etcdMember: return events(.etcdElection)
    case .controllerManager: return events(.controllerManagerTakeover)
    case .scheduler: return events(.schedulerTakeover)
    case .apiServer:
      // A proxy completes the failover by routing elsewhere; without one, the VIP has to move. Skip
      // the events that only an etcd member's crash triggers, which the table of failures covers.
      let proxied = events(.backendDropped, .backendKept, .connectionsTimeOut).filter {
        $0.triggers.contains { $0.element.failureClass != .etcdMember }
      }
      return proxied.isEmpty ? events(.vipMoves) : proxied
    default: return events(.vipMoves)
    }
  }

  private func events(_ kinds: TimelineEvent.Kind...) -> [TimelineEvent] {
    events.filter { kinds.contains($0.kind) }
  }
}
