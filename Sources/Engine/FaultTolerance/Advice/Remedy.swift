package import ClusterModel
internal import Syntax

/// A proposed change that leaves the control plane's machines as they are.
package enum Remedy: Sendable {
  /// Runs a dependency on several machines, each in its own domain of the given types.
  case replicate(Dependency, copies: Int, levels: [String])
  /// Applies a dependency's own `remedy`, after which the control plane no longer needs it.
  case decouple(Dependency)
  /// Brings back a dependency that is down.
  case restore(Dependency)
  /// Sets the leader election timings of every replica of these components.
  case retime([Component], LeaseTimings)
  /// Adds the endpoint's host to the serving certificates on these machines.
  case reissue(on: [String], host: String)
  /// Backs etcd up at this interval in seconds.
  case backUp(every: Int)

  /// The change as an imperative.
  package var text: String {
    switch self {
    case .replicate(let dependency, let copies, let levels):
      let apart = levels.isEmpty ? "" : " in different \(Words.listed(levels.map(Words.plural)))"
      return "run \(dependency.name) on \(copies) machines\(apart)"
    case .decouple(let dependency): return dependency.remedy ?? "remove \(dependency.name)"
    case .restore(let dependency):
      return dependency.recovery ?? dependency.remedy ?? "restore \(dependency.name)"
    case .retime(let components, let timings):
      let flags = Self.flags(timings).map { "--\($0)=\($1)" }
      return "set \(Words.listed(flags)) on every \(Words.listed(components.map(\.program)))"
    case .reissue(let machines, let host):
      return "reissue the serving certificate on \(Words.listed(machines)) with the name \(host)"
    case .backUp(let seconds): return "back up etcd at least every \(Timestamp.duration(seconds))"
    }
  }

  /// The dependency that changes, if any.
  package var dependency: Dependency? {
    switch self {
    case .replicate(let dependency, _, _), .decouple(let dependency), .restore(let dependency):
      dependency
    case .retime, .reissue, .backUp: nil
    }
  }

  /// Returns the cluster after the change.
  package func applied(to cluster: Cluster) -> Cluster {
    var stated = cluster.stated
    let index = stated.dependencies.firstIndex { $0.element == dependency?.element } ?? 0
    switch self {
    case .replicate(let dependency, let copies, let levels):
      stated.dependencies[index].replicas = (1...copies).map { number in
        let name = "\(dependency.name)-\(number)"
        return Dependency.Replica(
          machine: name,
          domains: levels.map { FailureDomain(level: $0, names: [name], span: dependency.span) })
      }
    case .decouple(let dependency):
      stated.dependencies.remove(at: index)
      stated.webhooks.removeAll { dependency.kind == .webhook && $0.name == dependency.name }
    case .restore: stated.dependencies[index].hasFailed = false
    case .retime(let components, let timings):
      return components.reduce(cluster) { $0.setting(Self.flags(timings), of: $1) }
    case .reissue(_, let host):
      for index in stated.maintenance.certificates.indices {
        stated.maintenance.certificates[index].names?.append(host)
      }
    case .backUp(let seconds):
      var backup = Backup(at: cluster.anchor)
      (backup.interval, backup.storage) = (seconds, cluster.backup?.storage)
      stated.maintenance.declaredBackup = backup
    }
    return cluster.with(stated: stated)
  }

  /// Returns the flags that set the timings.
  package static func flags(_ timings: LeaseTimings) -> [(name: String, value: String)] {
    LeaderElection.Timing.allCases.map { ($0.flag, GoDuration.format(timings[$0])) }
  }
}

extension LeaseTimings {
  /// The timings in words, such as "a lease of 15s, a renew deadline of 10s and a retry period of 2s".
  package var phrase: String {
    "a lease of \(GoDuration.format(lease)), a renew deadline of \(GoDuration.format(renewDeadline)) "
      + "and a retry period of \(GoDuration.format(retryPeriod))"
  }
}

extension Cluster {
  /// Returns the cluster with other values for flags of a component, on the replicas that `isAffected` selects.
  package func setting(
    _ values: [(name: String, value: String)], of component: Component,
    where isAffected: (Invocation) -> Bool = { _ in true }
  ) -> Cluster {
    let flags = values.map {
      Flag(name: $0, value: .text($1), nameSpan: anchor, valueSpan: anchor, entrySpan: anchor)
    }
    let set = FlagSet(
      component: component, flags: flags, style: .mapping(stringsOnly: false), anchor: anchor,
      format: .haplan)

    func changed(_ invocation: Invocation) -> Invocation {
      guard invocation.component == component, isAffected(invocation) else { return invocation }
      return invocation.overridden(by: set, at: flagSets.count)
    }
    func changed(_ instance: ControllerInstance) -> ControllerInstance {
      ControllerInstance(
        name: instance.name, node: instance.node, invocation: changed(instance.invocation),
        path: instance.path, remoteAPIServer: instance.remoteAPIServer)
    }
    return with(
      controllerManagers: controllerManagers.map(changed), schedulers: schedulers.map(changed),
      flagSets: flagSets + [set], invocations: invocations.map(changed))
  }
}

extension Assessment {
  /// Returns the verified change that meets a requirement on timings or backups; `nil` if there is
  /// none, or if the requirement is met.
  package func remedy(for outcome: RequirementOutcome) -> Remedy? {
    guard outcome.status == .notMet else { return nil }
    let remedy: Remedy? =
      switch outcome.kind {
      case .takeover(let limit, _): retiming(within: limit)
      case .certificateOrBackup:
        cluster.stated.requirements?.dataLoss.flatMap {
          $0.span == outcome.span ? .backUp(every: $0.value) : nil
        }
      case .survive, .maintenance, .availability, .unread: nil
      }
    guard let remedy else { return nil }
    let result = verifier.evaluate(remedy.applied(to: cluster)) { after in
      !after.requirements.contains { $0.span == outcome.span && $0.status == .notMet }
    }
    return result == .verified ? remedy : nil
  }

  /// Returns the change that meets a requirement on timings or backups once `fixAdvice` is applied. The new
  /// topology may add a wait to a takeover, and then needs other timings or cannot meet the limit.
  package func remedyAfterAdvice(for outcome: RequirementOutcome) -> Remedy? {
    guard let remedy = remedy(for: outcome) else { return nil }
    guard case .takeover = outcome.kind, let advised = fixAdvice?.cluster else { return remedy }

    func unmet(in assessment: Assessment) -> RequirementOutcome? {
      assessment.requirements.first { $0.span == outcome.span && $0.status == .notMet }
    }
    if unmet(in: Assessment(remedy.applied(to: advised))) == nil { return remedy }

    let afterAdvice = Assessment(advised, rules: rules)
    return unmet(in: afterAdvice).flatMap(afterAdvice.remedy)
  }

  /// Returns the change of timings that a limit on the takeover time needs, if one is possible.
  func retiming(within limit: Int64) -> Remedy? {
    guard cluster.allowsRetiming,
      case .set(let timings, let components) = failover.leaseChoice(within: limit)
    else { return nil }
    return .retime(components, timings)
  }
}
