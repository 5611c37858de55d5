package import ClusterModel
internal import Syntax

/// The etcd elections that a lease has to outlast.
extension Cluster {
  /// The timings of each etcd member, or `nil` if a flag has a value that could not be resolved.
  ///
  /// A timing that the input does not state is the installer's default, or else etcd's. So is one that
  /// etcd would reject, because another finding reports that. There are none without etcd.
  var etcdElections: [ElectionTiming]? {
    guard stated.otherDatastore == nil else { return [] }

    let defaults = defaultEtcdTiming
    var elections: [ElectionTiming] = []
    for invocation in invocations(of: .etcd) {
      if invocation.hasUnresolvedEtcdTiming { return nil }

      let timing = EtcdTiming(invocation)
      let election = ElectionTiming(
        heartbeatMilliseconds: timing.heartbeat.statedValue ?? defaults.heartbeat,
        electionMilliseconds: timing.election.statedValue ?? defaults.election)
      if let election { elections.append(election) }
    }
    guard elections.isEmpty else { return elections }

    let standard = ElectionTiming(
      heartbeatMilliseconds: defaults.heartbeat, electionMilliseconds: defaults.election)
    return [standard].compactMap(\.self)
  }

  /// The longest election timeout of any member in milliseconds; `nil` if it is unresolved, or if
  /// there is no etcd.
  package var longestElectionTimeout: Int64? { etcdElections?.map(\.timeoutMilliseconds).max() }

  /// The longest time in seconds for which a standby cannot read the lease, because the failure that
  /// took down its leader also took down etcd's. It is `nil` if etcd's timings are unresolved.
  package var electionBeforeTakeover: Double? {
    guard canLoseBothLeaders else { return 0 }
    return etcdElections.map { $0.map(\.latestSeconds).max() ?? 0 }
  }

  /// Whether an etcd command line may set the timings in a place that haplan could not read, such as an
  /// unresolved `$ETCD_OPTS` or a config file that is not in the input.
  var mayHideEtcdTimings: Bool {
    invocations(of: .etcd).contains { invocation in
      if invocation.flag("config-file") != nil { return !invocation.hasConfigurationFile }
      guard invocation.flag(EtcdTiming.electionFlag) == nil else { return false }

      return invocation.layers.map { flagSets[$0] }.contains { set in
        let isCommand = [.commandLine, .argumentList].contains(set.style)
        return isCommand && set.absence != .isDefault
      }
    }
  }

  /// Whether one machine or failure domain can hold both etcd's leader and that of the controller
  /// manager or the scheduler.
  var canLoseBothLeaders: Bool {
    guard placement(of: etcd) == .external else { return true }

    let hosts = (controllerManagers + schedulers).map(\.node).uniqued
    let voterDomains = etcd.voters.map { places($0.domains, on: $0.node) }
    return hosts.contains { host in
      if let host, etcd.voters.contains(where: { $0.node == host }) { return true }

      let hostDomains = places([], on: host)
      guard !voterDomains.isEmpty else { return !hostDomains.isEmpty }
      return voterDomains.contains { Self.mayShareDomain($0, hostDomains) }
    }
  }

  /// Returns whether two machines may be in one failure domain. If only one of them has a domain of
  /// some type, the other may be in it too.
  private static func mayShareDomain(_ first: [FailureDomain], _ second: [FailureDomain]) -> Bool {
    (first + second).map(\.level).contains { level in
      let names = [first, second].map { $0.filter { $0.level == level }.flatMap(\.names) }
      return names.contains([]) || !Set(names[0]).isDisjoint(with: names[1])
    }
  }
}

extension Invocation {
  /// Whether etcd's heartbeat interval or election timeout is set to an unknown value, such as a variable.
  fileprivate var hasUnresolvedEtcdTiming: Bool {
    [EtcdTiming.heartbeatFlag, EtcdTiming.electionFlag].contains { name in
      flag(name).map { $0.flag.text == nil } ?? false
    }
  }
}

extension Fact {
  fileprivate var statedValue: Value? { isStated ? value : nil }
}
