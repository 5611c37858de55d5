internal import ClusterModel
internal import Syntax

/// The events in which the clients' VIP moves to another machine.
extension Assessment {
  /// The move after the holder's machine fails, and the move after only a process on it does.
  var vipEvents: [TimelineEvent] {
    let machines = machinesThatMayHoldVIP
    let electionSetting = vipElectionSetting
    let missingConfigReason =
      "the input lacks the timings of keepalived or kube-vip; \(TimelineEvent.sourcesHint)"

    var afterMachineFailure = TimelineEvent(
      .vipMoves, time: vipFailover, setting: electionSetting,
      reasonIfUnknown: missingConfigReason, triggers: triggers(onLossOf: machines))
    afterMachineFailure.needsBalancerConfig = afterMachineFailure.time == .unknown

    // keepalived notices a failed process only through a track script.
    var processSetting = electionSetting
    if !vipInstances.isEmpty {
      processSetting = TimelineEvent.Setting(
        text: "the track script's interval and fall, and " + electionSetting.text, isDefault: false)
    }
    let processReason =
      afterMachineFailure.needsBalancerConfig
      ? missingConfigReason : "it needs a `track_script` with a known `interval` and `fall`"

    // A process that goes down with its machine is covered by the first event.
    func eventAfterFailedCheck(of processes: [Element]) -> TimelineEvent {
      TimelineEvent(
        .vipMoves, time: vipFailoverAfterProxy, setting: processSetting,
        reasonIfUnknown: processReason,
        triggers: triggers(onLossOf: processes, unlessDown: machines))
    }
    let afterLastBackend = watchedBackends.map { backends in
      var event = eventAfterFailedCheck(of: backends)
      event.conditions = backends.map { ([$0], true) }
      return event
    }

    return [afterMachineFailure] + afterLastBackend + [
      eventAfterFailedCheck(of: processesBehindVIP)
    ]
  }

  /// The backends of each proxy that gives up the VIP once they are all down, if a peer has others.
  private var watchedBackends: [[Element]] {
    model.holdersWithFewerBackends.map { cluster.balancers[$0] }.filter {
      $0.vrrpWatchesBackends == true
    }
    .map {
      cluster.apiServers(behind: $0).map { Element(.apiServer, cluster.apiServers[$0].name) }
    }
  }

  /// The nodes and dedicated machines that may hold the VIP.
  private var machinesThatMayHoldVIP: [Element] {
    var machines = entryPoint.mayBeOnAnyNode ? apiServerNodeElements : []
    for holder in vipHolders {
      let failureClass: FailureClass = holder.node == nil ? .machine : .node
      machines.append(Element(failureClass, cluster.machine(of: holder)))
    }
    return machines
  }

  /// The processes whose failure can move the VIP: the load balancers, and the API servers to which
  /// the VIP leads without a proxy.
  private var processesBehindVIP: [Element] {
    let directServers =
      entryPoint.mayBeOnAnyNode
      ? Array(cluster.apiServers.indices)
      : vipHolders.filter(cluster.isBareVIP).flatMap(cluster.apiServers(reachedThrough:))

    let balancers = vipHolders.map { Element(.loadBalancer, $0.name) }
    let servers = directServers.map { Element(.apiServer, cluster.apiServers[$0].name) }
    return balancers + servers
  }

  /// The setting of keepalived, kube-vip or Talos that determines how soon a new holder is elected.
  private var vipElectionSetting: TimelineEvent.Setting {
    let advertIntervals = vipInstances.map(\.advertInterval)
    let leaseDurations = vipHolders.compactMap(\.kubeVIP?.lease)
    let isDefault = !(advertIntervals + leaseDurations).contains(where: \.isStated)
    if hasTalosVIP {
      return TimelineEvent.Setting(text: "Talos's 60 s lease in etcd", isDefault: isDefault)
    }

    var values: [String] = []
    for milliseconds in advertIntervals.compactMap(\.value) {
      values.append("advert_int \(Int(milliseconds).decimals(per: 1000))")
    }
    for seconds in leaseDurations.compactMap(\.value) {
      values.append("vip_leaseduration \(seconds)")
    }
    return TimelineEvent.Setting(text: Words.listed(values.uniqued, "or"), isDefault: isDefault)
  }
}
