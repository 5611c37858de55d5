package import ClusterModel
package import Syntax

/// Which programs end at start-up. Rules know it, and every answer rests on it: what does not start
/// serves nobody.
package enum StartUp {
  /// The rules that can tell.
  package static let rules: [any Rule.Type] = [
    APIServerPortClosed.self, ArgumentRefused.self, ConfigurationVersionRefused.self,
    EndpointReconcilerTypeUnknown.self,
    EtcdAdvertiseClientURLsMissing.self,
    EtcdClientCertIncomplete.self, EtcdDuplicatePeerURL.self,
    EtcdElectionHeartbeatRatio.self, EtcdElectionTimeoutRange.self, EtcdEnvironmentShadowed.self,
    EtcdServersLocalhostNoMember.self, EtcdServersSchemeMismatch.self,
    FeatureGateRefused.self, FlagNotInVersion.self, FlagPartnerRefused.self, FlagUnknown.self,
    FlagValueInvalid.self,
    LeaderElectFractionalLease.self, LeaderElectLeaseNotGreaterThanRenew.self,
    LeaderElectLockType.self, LeaderElectNonpositive.self,
    LeaderElectRenewNotGreaterThanJitteredRetry.self, NodeAddressInSharedConfig.self,
    UnitCommandEndsEarly.self,
    UnitDoubledBackslash.self,
  ]

  /// The command lines with which their programs end at start-up; `nil` where these rules have nothing to
  /// say at all. What somebody accepts, of a rule at a place, is taken to be wrong: a changed program may
  /// have flags of its own.
  package static func refused(
    in view: ClusterView, isAccepted: (RuleAbout, Span) -> Bool
  ) -> [Invocation]? {
    if view.cluster.flagSets.isEmpty { return [] }
    var refused = view.cluster.invocations.filter(\.isRefused)
    var isSilent = refused.isEmpty
    for rule in rules {
      let violations = rule.mistakes(in: view)
      isSilent = isSilent && violations.isEmpty
      for violation in violations where !violation.stops.isEmpty {
        guard !isAccepted(rule.about, violation.span) else { continue }
        refused += violation.stops.filter { new in !refused.contains { $0 === new } }
      }
    }
    return isSilent ? nil : refused
  }
}

extension ClusterView {
  /// The command lines in which a flag of a set counts.
  func invocations(with name: String, of flagSet: Int) -> [Invocation] {
    cluster.invocations.filter { $0.flag(name)?.flagSet == flagSet }
  }

  /// The command lines that have a flag.
  func invocations(with stated: StatedFlag) -> [Invocation] {
    stated.places.flatMap { invocations(with: stated.name, of: $0.flagSet) }
  }

  /// Those that are given a file: a flag names it, and no other's is nearer to it.
  func invocations(reading file: FileID) -> [Invocation] {
    func folders(_ file: FileID) -> [Substring] {
      self.file(file)?.path.split(separator: "/") ?? []
    }
    let path = folders(file)
    guard let name = path.last else { return [] }
    let readers = cluster.invocations.compactMap { invocation -> (Invocation, depth: Int)? in
      let isGiven = invocation.flags.contains { $0.text?.hasSuffix("/\(name)") == true }
      guard isGiven, let own = invocation.anchor?.file else { return nil }
      return (invocation, zip(path, folders(own)).prefix { $0 == $1 }.count)
    }
    let nearest = readers.map(\.depth).max()
    return readers.filter { $0.depth == nearest }.map(\.0)
  }

  /// Those of the command that a place is in: the last of its file that begins before it.
  func invocations(around place: Span, of component: Component) -> [Invocation] {
    let sets = cluster.flagSets
    let own = sets.indices.filter { index in
      sets[index].component == component && sets[index].anchor.file == place.file
        && sets[index].anchor.start <= place.start
    }
    guard let command = own.max(by: { sets[$0].anchor.start < sets[$1].anchor.start }) else {
      return []
    }
    return cluster.invocations.filter { $0.layers.contains(command) }
  }
}
