internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The questions about the values of deciding settings.
extension NextSteps {
  /// Asks for each unread setting, and for any other that its component needs for a failover time.
  mutating func askUnreadSettings() {
    for unread in cluster.stated.unreadSettings.grouped(by: \.component) {
      let component = unread[0].component
      let hasElection = component.electsLeader && !cluster.invocations(of: component).isEmpty
      let others = hasElection ? unknownElectionSettings(of: component) : []
      ask((unread.map(\.setting) + others).uniqued, of: component)
    }
  }

  /// Asks for the timings that are unknown or only assumed.
  mutating func askTimings() {
    for component in Component.electing {
      let isAssumed = assessment.assumedDefaultTimings(of: component) != nil
      ask(isAssumed ? Self.leaseTimings : unknownElectionSettings(of: component), of: component)
    }
    if Component.electing.contains(where: assessment.lacksOnlyEtcdTimings) {
      ask(DecidingSetting.flags(of: .etcd), of: .etcd)
    }
  }

  /// Asks for an `--etcd-servers` list that a file has in a form that haplan cannot resolve. Another copy of that
  /// file would not help.
  mutating func askUnresolvedEtcdEndpoints() {
    guard cluster.apiServers.contains(where: { $0.servers.unknownReason != nil }) else { return }
    guard specPath != nil else { return ask(.value(.etcdServers, of: .apiServer)) }
    steps.append(.change("list the etcd members' own names or addresses in --etcd-servers"))
  }

  private static let leaseTimings: [DecidingSetting] = [.lease, .renewDeadline, .retryPeriod]

  private mutating func ask(_ settings: [DecidingSetting], of component: Component) {
    for setting in settings { ask(.value(setting, of: component)) }
  }

  /// Returns the leader election settings that are unknown for any replica.
  private func unknownElectionSettings(of component: Component) -> [DecidingSetting] {
    let elections = cluster.invocations(of: component).map(LeaderElection.init)
    if elections.isEmpty {
      return assessment.replicaTimings(of: component) == nil ? Self.leaseTimings : []
    }

    return DecidingSetting.flags(of: component).filter { setting in
      elections.contains { election in
        guard let timing = LeaderElection.Timing(rawValue: setting.flag) else {
          return election.elect.value == nil
        }
        return election.duration(timing).value == nil
      }
    }
  }
}
