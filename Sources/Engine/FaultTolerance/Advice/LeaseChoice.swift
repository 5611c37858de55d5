package import ClusterModel
internal import Syntax

/// The leader election timings that meet a limit on the takeover time.
package enum LeaseChoice: Sendable, Equatable {
  /// The current timings meet the limit.
  case keep
  /// These components need other timings.
  case set(LeaseTimings, on: [Component])
  /// No safe timings meet the limit.
  case impossible(ShortestTakeover)
  /// etcd's timings are unknown, so no renew deadline is known to be safe.
  case unknown
}

extension FailoverModel {
  /// Chooses the longest timings that meet a limit in nanoseconds, and that no rule reports. It never
  /// changes etcd's timings, which may be long because a disk or a link is slow.
  package func leaseChoice(within limit: Int64) -> LeaseChoice {
    guard !hasUnknownWait, !hasUnknownCoordinator else { return .unknown }

    let model = worstCase
    let slow = Component.electing.filter { model.exceeds(limit, by: $0) }
    if slow.isEmpty { return .keep }
    guard elections != nil else { return .unknown }

    if let timings = model.longestTimings(for: slow, within: limit) {
      return .set(timings, on: slow)
    }
    return .impossible(model.shortestTakeover(of: slow, guesses: guesses))
  }

  /// Returns the timings that correct a fault of one replica, best first. Each is for a fix of its own.
  ///
  /// Under a limit on the takeover time, a correction that misses the limit gives way to one that meets it.
  /// `component` is `nil` for a lease that no limit covers, such as kube-vip's.
  package func leaseChoices(
    correcting fault: LeaseFault, in timings: LeaseTimings, of component: Component?
  ) -> [LeaseTimings] {
    if let required = component.flatMap(requiredTimings) { return [required] }

    let model = worstCase
    let components = [component].compactMap(\.self)
    let repair = LeaseRepair(
      timings, stalls: model.stalls(of: components), areStallsComplete: elections != nil)

    return repair.corrections(of: fault).map { corrected in
      // A round lease is easier to read, but a lease for a stall grows only as far as it must.
      let preferred = fault == .stall ? corrected : repair.roundingLease(of: corrected)
      guard let component, !hasUnknownWait, let limit = retimingLimit else { return preferred }

      // The defaults need no new retry period, for which an installer may have no variable.
      let defaults: [LeaseTimings] = repair.isStalled(.standard) ? [] : [.standard]
      let fitting = ([preferred, corrected] + defaults).first {
        model.meets(limit, with: $0, for: component)
      }
      return fitting ?? model.longestTimings(for: components, within: limit) ?? corrected
    }
  }

  /// Returns the timings for a replica that is to match others which have `shared`, or `nil` if it must not match
  /// them. They differ from `shared` if a fix gives those replicas new timings too.
  package func leaseChoice(matching shared: LeaseTimings, of component: Component) -> LeaseTimings?
  {
    if let required = requiredTimings(of: component) { return required }

    let model = worstCase
    let isStalled = etcdStalls.contains { $0.outlasts(renewDeadline: shared.renewDeadline) }
    let isDefault = shared.renewDeadline == cluster.defaultLeaseTimings(of: component).renewDeadline
    if isStalled, !isDefault {
      return leaseChoices(correcting: .stall, in: shared, of: component).first
    }

    guard let limit = cluster.stated.requirements?.controllerTakeover?.value, !hasUnknownWait
    else { return shared }
    // The defaults stay acceptable even if no timings meet the limit.
    return shared == .standard || model.meets(limit, with: shared, for: component) ? shared : nil
  }

  /// The limit in nanoseconds for which fixes choose timings; `nil` if there is none, or if the installer would revert
  /// those timings.
  private var retimingLimit: Int64? {
    cluster.allowsRetiming ? cluster.stated.requirements?.controllerTakeover?.value : nil
  }

  /// Returns the timings that every replica of a component gets to meet the cluster's limit, if it misses that.
  private func requiredTimings(of component: Component) -> LeaseTimings? {
    // A component that does not start has no takeover time, and so no fix for the limit.
    let starts = assessment.replicaTimings(of: component)?.contains(where: \.isRefused) == false
    guard starts, let limit = retimingLimit,
      case .set(let timings, let slow) = leaseChoice(within: limit), slow.contains(component)
    else { return nil }
    return timings
  }

  /// The upstream defaults, or the shortest safe timings if a stall outlasts those.
  package var safeStandardTimings: LeaseTimings {
    let isStalled = worstCase.stalls(of: []).contains {
      $0.outlasts(renewDeadline: LeaseTimings.standard.renewDeadline)
    }
    guard isStalled else { return .standard }

    return leaseChoices(correcting: .stall, in: .standard, of: nil).first ?? .standard
  }

  /// Returns whether a component would meet a limit in nanoseconds if every replica had these timings.
  package func meets(_ limit: Int64, with timings: LeaseTimings, for component: Component) -> Bool {
    latestSeconds(of: component, with: [timings]) <= Double(limit) / 1e9
  }

  /// Returns the reason why timings that `leaseChoice` chose have a longer lease than the default, as a clause; `nil`
  /// if they do not.
  package func reasonForLongLease(in timings: LeaseTimings, of components: [Component]) -> String? {
    let standard = LeaseTimings.standard
    guard timings.lease > standard.lease else { return nil }

    let start =
      "the proposed lease (\(GoDuration.format(timings.lease))) is longer than the default of \(GoDuration.format(standard.lease))"
    let longestStall = worstCase.stalls(of: components).max {
      $0.safeRenewSeconds < $1.safeRenewSeconds
    }
    guard let longestStall,
      longestStall.safeRenewSeconds * LeaseTimings.second >= timings.renewDeadline
    else {
      return
        "\(start), because the limit allows it, and a leader then outlasts a longer outage of the API"
    }

    let saving =
      timings.retryPeriod < standard.retryPeriod
      ? "; the shorter retry period saves more time than that adds" : ""
    return "\(start), because \(longestStall.reason)\(saving)"
  }

  /// Returns what the cluster's limit needs once the API servers list every member, if that slows a takeover.
  package var leaseChoiceAfterLongerLists: LeaseChoice? {
    guard awaitsLongerLists, let limit = cluster.stated.requirements?.controllerTakeover?.value
    else { return nil }
    return leaseChoice(within: limit)
  }

  /// Returns whether a limit in nanoseconds is missed if the guesses are wrong.
  func mayExceed(_ limit: Int64) -> Bool {
    let model = worstCase
    return Component.electing.contains { model.exceeds(limit, by: $0) }
  }

  /// Returns whether the known timings of a component miss a limit in nanoseconds.
  private func exceeds(_ limit: Int64, by component: Component) -> Bool {
    guard let replicas = assessment.replicaTimings(of: component) else { return false }
    return latestSeconds(of: component, with: replicas) > Double(limit) / 1e9
  }

  private func latestSeconds(of component: Component, with replicas: [LeaseTimings]) -> Double {
    TakeoverTimes.latestSeconds(of: replicas, afterAnyOf: possibleWaits(of: component)) ?? .infinity
  }

  // MARK: Candidates

  /// Returns the longest safe timings with which all of these components meet a limit in nanoseconds.
  private func longestTimings(for components: [Component], within limit: Int64) -> LeaseTimings? {
    guard elections != nil else { return nil }

    let componentWaits = components.flatMap(possibleWaits)
    return candidates(for: components).first { timings in
      componentWaits.allSatisfy { waits in
        let seconds = TakeoverTimes.latestSeconds(of: [timings], after: waits) ?? .infinity
        return seconds <= Double(limit) / 1e9
      }
    }
  }

  private func shortestTakeover(of slow: [Component], guesses: [Assumption]) -> ShortestTakeover {
    let stalls = stalls(of: slow)
    let quickestCandidate = Array(candidates(for: slow).suffix(1))

    // Timings that the user has tuned may be quicker than any candidate, and count unless a stall outlasts them.
    let seconds = Component.electing.compactMap { component -> Double? in
      guard let replicas = assessment.replicaTimings(of: component) else { return nil }
      let current = latestSeconds(of: component, with: replicas)
      guard slow.contains(component) else { return current }

      let isStalled = replicas.contains { timings in
        stalls.contains { $0.outlasts(renewDeadline: timings.renewDeadline) }
      }
      let retimed = latestSeconds(of: component, with: quickestCandidate)
      return isStalled ? retimed : min(current, retimed)
    }
    let milliseconds = Int64(((seconds.max() ?? 0) * 1000).rounded())
    let tenths = (milliseconds + 99) / 100

    let longest = stalls.map(\.safeRenewSeconds).max()
    let obstacles = stalls.filter { $0.safeRenewSeconds == longest }
    return ShortestTakeover(
      limit: tenths * 100_000_000,
      // A slow request is worth naming only if nothing else needs as long a deadline.
      obstacles: obstacles.count > 1 ? obstacles.filter { $0 != .slowRequest } : obstacles,
      loadBalancerWait: slow.map { waits(of: $0).loadBalancer }.max() ?? 0, guesses: guesses,
      isCoordinated: slow.contains(where: coordinatedComponents.contains))
  }

  /// Returns safe timings from the longest to the shortest. No duration grows from one to the next.
  ///
  /// They shrink in the upstream ratio of 15:10:2, until the renew deadline reaches the minimum that the
  /// stalls allow. After that, only the retry period shrinks. A Lease stores whole seconds.
  private func candidates(for components: [Component]) -> [LeaseTimings] {
    let second = LeaseTimings.second
    func timings(lease: Int64, maxRetry: Int64 = .max) -> LeaseTimings {
      let renewDeadline = lease * 2 / 3 * second
      return LeaseTimings(
        lease: lease * second, renewDeadline: renewDeadline,
        retryPeriod: min(renewDeadline / 5, maxRetry))
    }

    let minLease = (3 * stalls(of: components).safeRenewSeconds + 1) / 2
    let maxLease = LeaseRepair.maxRenewSeconds * 3 / 2
    let proportional = (minLease...maxLease).reversed().map { timings(lease: $0) }
    let quickerRetries = [second, second / 2, second / 4].map {
      timings(lease: minLease, maxRetry: $0)
    }
    return proportional + quickerRetries
  }
}
