package import ClusterModel
internal import Syntax

/// Resolves etcd's timings. Each one is stated, a default, or unknown.
extension Cluster {
  /// The timings of each etcd member, or `nil` if one is unknown. There are none without etcd.
  var etcdElections: [ElectionTiming]? {
    guard stated.otherDatastore == nil else { return [] }

    // Without a command line in the input, the members are assumed to run with the defaults.
    let members = invocations(of: .etcd)
    guard !members.isEmpty else { return [ElectionTiming(defaultEtcdTiming)] }
    guard !members.contains(where: hasUnknownEtcdTiming) else { return nil }

    // A member with timings that etcd rejects does not start, and another finding reports that.
    let elections = members.compactMap(election)
    if !elections.isEmpty { return elections }

    // No member starts, so the defaults stand in for the timings that they will have once fixed.
    var fallback = ElectionTiming(defaultEtcdTiming)
    fallback.isAssumed = true
    return [fallback]
  }

  /// The longest election timeout of any member in milliseconds; `nil` if it is unknown, or if
  /// there is no etcd.
  package var longestElectionTimeout: Int64? { etcdElections?.map(\.timeoutMilliseconds).max() }

  /// The shortest election timeout of any member in milliseconds; `nil` unless the input shows all.
  package var shortestElectionTimeout: Int64? {
    guard let elections = etcdElections, !elections.contains(where: \.isAssumed) else { return nil }
    return elections.map(\.timeoutMilliseconds).min()
  }

  /// Whether the input may set etcd's timings, but haplan could not read them.
  package var hasUnknownEtcdTimings: Bool { etcdElections == nil }

  /// Returns the timings of one member, as far as its command line proves them.
  package func etcdTiming(of member: Invocation) -> EtcdTiming {
    EtcdTiming(member, defaults: etcdDefaults(of: member))
  }

  /// The timings that apply unless a flag sets them.
  package var defaultEtcdTiming: EtcdTiming.Defaults {
    if let member = invocations(of: .etcd).first { return etcdDefaults(of: member) }
    return etcdDefaultsOfInstaller ?? .etcd
  }

  /// The timings that the installer gives etcd; `nil` if it is unknown, or sets none.
  var etcdDefaultsOfInstaller: EtcdTiming.Defaults? {
    installerRunsEtcd ? installerDefaults?.etcd : nil
  }

  /// Returns the timings that apply to a member unless its flags set them: etcd's or the installer's.
  private func etcdDefaults(of member: Invocation) -> EtcdTiming.Defaults {
    // A unit or a pod shows every flag that its installer has set, so etcd's defaults apply to the
    // rest. If some flags are unreadable, the installer's value may be among them.
    let showsEveryFlag = member.layers.contains { flagSets[$0].isInstalledConfig }
    if showsEveryFlag, !hidesElectionTimeout(member) { return .etcd }

    return etcdDefaultsOfInstaller ?? .etcd
  }

  /// Returns a member's timings, or `nil` if etcd would reject them.
  private func election(of member: Invocation) -> ElectionTiming? {
    let defaults = etcdDefaults(of: member)
    let timing = EtcdTiming(member, defaults: defaults)
    var election = ElectionTiming(
      heartbeatMilliseconds: timing.heartbeat.value ?? defaults.heartbeat,
      electionMilliseconds: timing.election.value ?? defaults.election)

    // Some inputs list only a part of the flags, and haplan knows no value for the others. An
    // installer's default is known to apply then, but etcd's own is only an assumption.
    let lacksValue = timing.heartbeat.value == nil || timing.election.value == nil
    election?.isAssumed = lacksValue && defaults == .etcd
    return election
  }

  /// Returns whether a member may have a heartbeat interval or an election timeout that haplan could
  /// not read.
  private func hasUnknownEtcdTiming(_ member: Invocation) -> Bool {
    // A flag without text is set, but its value is unresolved.
    for name in [EtcdTiming.heartbeatFlag, EtcdTiming.electionFlag] {
      if let setting = member.flag(name), setting.flag.text == nil { return true }
    }

    // A hidden value is assumed to be the installer's, if the installer is known to set one.
    return hidesElectionTimeout(member) && etcdDefaultsOfInstaller == nil
  }

  /// Returns whether a command line may set the election timeout in a place that haplan could not read,
  /// such as an unresolved `$ETCD_OPTS` or a config file that is not in the input.
  private func hidesElectionTimeout(_ member: Invocation) -> Bool {
    // With a config file, etcd ignores all other flags.
    if member.flag("config-file") != nil { return !member.hasConfigurationFile }
    guard member.flag(EtcdTiming.electionFlag) == nil else { return false }

    return member.layers.contains { layer in
      let flagSet = flagSets[layer]
      let mayHaveMoreFlags = flagSet.absence != .isDefault
      return flagSet.style.isCommand && mayHaveMoreFlags
    }
  }
}

extension FlagSet {
  /// Whether the flags come from a file that an installer writes on the machine, such as a unit or a pod.
  var isInstalledConfig: Bool {
    format.has(.describesPods) || [.systemdUnit, .environmentFile].contains(format)
  }
}
