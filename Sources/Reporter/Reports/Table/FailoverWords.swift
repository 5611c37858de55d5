internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Syntax

/// The failover times of a review page as sentences.
struct FailoverWords {
  let rows: [ComponentTable.Row]
  let cluster: Cluster
  /// The time for which an API server that lists several etcd members may keep using a dead one.
  let reconnection: String?

  /// The sentence with the known times, and another if a failover may not finish.
  var sentences: [String] {
    let timed = rows.filter { $0.failover != FailoverTimes.unbounded }
    var clauses: [String] = []
    if let takeover = takeoverClause(for: timed.filter { $0.failureClass != .loadBalancer }) {
      clauses.append(takeover)
    }
    if let time = timed.first(where: { $0.failureClass == .loadBalancer })?.failover {
      clauses.append("moving the VIP takes \(time)")
    }
    var sentences = clauses.isEmpty ? [] : [clauses.joined(separator: "; ").capitalizedFirst + "."]

    if let reconnection, rows.contains(where: { $0.failureClass == .etcdMember && $0.canFailOver })
    {
      sentences.append(
        "An API server can keep sending requests to a dead etcd member for \(reconnection).")
    }

    let unbounded = rows.filter { $0.failover == FailoverTimes.unbounded }
    if !unbounded.isEmpty {
      sentences.append("Failover \(FailoverTimes.unbounded) for \(subjects(of: unbounded)).")
    }
    return sentences
  }

  /// The note for the author on the times that are missing, and on how to get them.
  var hintOnMissingTimes: String? {
    let untimed = rows.filter(\.lacksTime)
    if untimed.isEmpty { return nil }

    let times = "the failover \(Words.noun("time", for: untimed.count)) of \(subjects(of: untimed))"
    guard let inputs = neededForTimes else {
      return hasOnlyManagedBalancers
        ? "The managed load balancer determines \(times)."
        : "The config does not determine \(times)."
    }
    let action =
      cluster.formats == [.haplan] ? "list \(inputs) under `sources`" : "also pass \(inputs)"
    return "For \(times), \(action)."
  }

  /// Returns a clause in which components with the same time share a phrase, or `nil` if none has a time.
  private func takeoverClause(for rows: [ComponentTable.Row]) -> String? {
    let phrases = rows.grouped(by: \.failover).compactMap { group in
      group[0].failover.map { "\($0) for \(subjects(of: group))" }
    }
    guard let last = phrases.last else { return nil }

    let others = phrases.dropLast().joined(separator: ", ")
    return "failover takes " + (others.isEmpty ? last : "\(others), and \(last)")
  }

  private func subjects(of rows: [ComponentTable.Row]) -> String {
    Words.listed(rows.map { subject(for: $0.failureClass) })
  }

  private func subject(for component: FailureClass) -> String {
    switch component {
    case .etcdMember: "etcd's leader"
    case .apiServer, .loadBalancer: "the " + Words.plural(of: component)
    default: "the " + Words.noun(of: component)
    }
  }

  private var hasOnlyManagedBalancers: Bool {
    let shared = cluster.balancers.filter { $0.kind != .nodeLocal }
    return !shared.isEmpty && !shared.contains(where: \.kind.isSelfHosted)
  }

  /// The inputs that would give the missing failover times.
  private var neededForTimes: String? {
    let inputs = rows.filter(\.lacksTime).compactMap { row -> String? in
      switch row.failureClass {
      case .etcdMember: "the etcd flags"
      case .apiServer: missingBalancerConfig(in: [.haproxy, .nginx])
      case .loadBalancer: missingBalancerConfig(in: [.keepalived])
      default: "the leader election flags"
      }
    }
    return inputs.isEmpty ? nil : Words.listed(inputs.uniqued)
  }

  /// Returns `nil` if the load balancer is managed, or the input already has one of these formats.
  private func missingBalancerConfig(in formats: [FormatName]) -> String? {
    if hasOnlyManagedBalancers || formats.contains(where: cluster.formats.contains) { return nil }
    return "the load balancers' config"
  }
}

extension Assessment {
  /// The worst takeover time with its limit, if the cluster has one and meets it.
  var failoverWithinLimit: String? {
    requirements.firstResult { outcome in
      guard outcome.status == .met, case .takeover(let limit, let latest) = outcome.kind,
        let seconds = latest.values.max()
      else { return nil }
      return
        "up to \(takeoverDigits(seconds)) s for the controller manager and the scheduler (limit: \(GoDuration.format(limit)))"
    }
  }
}
