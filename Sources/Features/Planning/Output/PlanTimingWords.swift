internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Describes the timings that a plan changes, and their price.
extension PlanTimings {
  /// The words that follow the result of the requirement, such as `with a lease of 6s, …`.
  var summary: String? {
    guard let leases else { return nil }

    let durations = LeaderElection.Timing.allCases.map {
      "a \($0.title) of \(GoDuration.format(leases.timings[$0]))"
    }
    let scope = leases.components == Component.electing ? "" : " for \(leases.componentNames)"
    return "with \(Words.listed(durations))\(scope)"
  }

  /// The change to the flags, as an imperative.
  var step: String? { leases.map { Remedy.retime($0.components, $0.timings).text } }

  /// The prices of the changes, each as a clause.
  var tradeOffs: [String] {
    let restart = leases?.shortensRenewDeadline == true ? tool?.installer.effectOfLostLease : nil
    let leaderLoss = mayRestartWithEtcdLeader ? Stall.restartAfterLeaderLoss : nil
    return [leases?.tradeOff, reasonForLongLease, restart, leaderLoss, etcdTradeOff].compactMap(
      \.self)
  }

  private var etcdTradeOff: String? {
    replacedElectionTimeout.map { timeout in
      "etcd gets its own default election timeout of \(EtcdTiming.defaultElectionTimeout) ms "
        + "instead of the installer's \(timeout) ms, so it needs fast disks"
    }
  }
}

extension PlanTimings.Leases {
  fileprivate var componentNames: String {
    Words.listed(components.map { $0 == .scheduler ? "the scheduler" : "the controller manager" })
  }

  fileprivate var shortensRenewDeadline: Bool {
    replaced.map { timings.renewDeadline < $0.renewDeadline } ?? false
  }

  fileprivate var tradeOff: String? {
    guard let replaced else { return nil }
    let isPlural = components.count > 1

    if shortensRenewDeadline {
      let effect = isPlural ? "restart if they cannot" : "restarts if it cannot"
      return
        "\(componentNames) \(effect) reach the API for \(change(of: .renewDeadline, from: replaced))"
    }
    guard timings.retryPeriod < replaced.retryPeriod else { return nil }

    let effect = isPlural ? "renew their leases" : "renews its lease"
    return "\(componentNames) \(effect) every \(change(of: .retryPeriod, from: replaced))"
  }

  /// Returns a new duration with the old one, such as `4 s (default: 10 s)`.
  private func change(of timing: LeaderElection.Timing, from replaced: LeaseTimings) -> String {
    func seconds(_ nanoseconds: Int64) -> String {
      "\(Int(nanoseconds / 1_000_000).decimals(per: 1000)) s"
    }

    let label = replaced[timing] == timing.standard ? "default" : "now"
    return "\(seconds(timings[timing])) (\(label): \(seconds(replaced[timing])))"
  }
}
