extension Cluster {
  /// Returns a copy in which these command lines do not start. A component that was seen running
  /// stays up, because an observation outranks config.
  public func withStartupFailures(_ failing: [Invocation]) -> Cluster {
    var stated = stated
    stated.presence.failsAtRestart = failing.filter(stated.presence.isRunning)
    return with(refused: failing.filter { !stated.presence.isRunning($0) }, stated: stated)
  }

  /// Returns whether a component starts with this command line, as far as is known.
  public func starts(_ invocation: Invocation) -> Bool {
    if refused.isEmpty { return true }
    return !refused.contains { $0 === invocation }
      && !(!invocation.hasKnownFlags && isRefusedWhereSeen(invocation.component))
  }

  /// Returns whether an etcd member starts, given its machine's command line or the shared one.
  public func starts(_ member: Member) -> Bool {
    guard !refused.isEmpty else { return true }
    let machine = member.node.map { nodes[$0].name }
    let names = [nil, machine, member.name]
    let isSeen = invocations(of: .etcd).contains { names.contains($0.machine) }
    if !isSeen, isRefusedWhereSeen(.etcd) { return false }
    return !refused.contains { invocation in
      guard invocation.component == .etcd else { return false }
      guard let own = invocation.machine else { return etcd.members.contains { $0 === member } }
      return own == machine || own == member.name
    }
  }

  /// Returns whether a component fails to start on every machine that was found. Assumed machines
  /// are then treated the same way.
  private func isRefusedWhereSeen(_ component: Component) -> Bool {
    let seen = invocations(of: component).filter(\.hasKnownFlags)
    return controlPlaneBasis == .assumed && !seen.isEmpty
      && seen.allSatisfy { one in refused.contains { $0 === one } }
  }
}

extension KubeVIPFact {
  /// Whether kube-vip never holds the VIP, because of a `fault` or of invalid lease timings (client-go
  /// `NewLeaderElector`).
  public var isRefused: Bool {
    if fault?.isCertain == true { return true }
    guard electsLeader.value == true, let lease = lease.value,
      let renewDeadline = renewDeadline.value, let retryPeriod = retryPeriod.value
    else { return false }
    return lease <= renewDeadline
      || renewDeadline.saturatingMultiply(5) <= retryPeriod.saturatingMultiply(6)
  }
}
