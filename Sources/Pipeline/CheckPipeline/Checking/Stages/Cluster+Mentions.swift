internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import Syntax

extension Cluster {
  /// Returns whether a mention leaves a component's setting in doubt.
  ///
  /// - Parameter isParsed: Whether a reader has made a fact of the mention, although no cluster uses that.
  func mayBeChanged(by mention: SettingMention, of component: Component, isParsed: Bool)
    -> Bool
  {
    let setting = mention.setting
    guard stated.managedProvider == nil else { return false }
    if setting == .clusterInit { return mention.value != "false" && mayHaveOtherDatastore }
    if setting == .datastore { return mayHaveOtherDatastore }
    if setting == .etcdServers || component == .etcd, stated.otherDatastore != nil { return false }

    let replicas = invocations(of: component)
    let sets = flagSets.filter { $0.component == component }
    let isSeenRunning = !replicas.isEmpty && replicas.allSatisfy(\.isRunning)
    let isStatedByUser = sets.contains { $0.format == .haplan && $0.flag(setting.flag) != nil }
    // The mention is in a script or a template for the command lines that were read.
    let isSourceOfFacts = isParsed && sets.contains(where: \.isCommandLine)
    guard !isSeenRunning, !isStatedByUser, !isSourceOfFacts else { return false }

    guard let value = mention.value else { return true }
    let empty = Invocation(component: component, machine: nil, layers: [], sets: [])
    // A replica whose files are missing has no value to compare.
    let known = replicas.filter { $0.flag(setting.flag) != nil || $0.incompletenessReason == nil }
    return !(known.isEmpty ? [empty] : known).allSatisfy { has(value, for: setting, in: $0) }
  }

  /// Returns the cluster with a conflict for each value in `.haplan.yaml` that a literal in the files contradicts.
  func comparingDeclaredValues(with mentions: [SettingMention], files: [SourceFile]) -> Cluster {
    guard let declaration = stated.declaration else { return self }
    var stale = declaration.flags.flatMap { set in
      set.flags.compactMap { conflict(with: $0, of: set, mentions: mentions, files: files) }
    }

    // The URL of a datastore may have a password.
    if let declared = declaration.datastore, declared.value == "etcd",
      !mentions.contains(where: { $0.setting == .clusterInit }),
      let other = mentions.first(where: { $0.setting == .datastore && $0.value != nil })
    {
      stale.append(
        Conflict(
          .datastore, declared: declared, found: Located("an external datastore", other.span)))
    }
    return stale.isEmpty ? self : with(conflicts: conflicts + stale)
  }

  private func conflict(
    with flag: Flag, of set: FlagSet, mentions: [SettingMention], files: [SourceFile]
  ) -> Conflict? {
    guard let setting = DecidingSetting(rawValue: flag.name), let declared = flag.text else {
      return nil
    }

    // A script or a patch overrides the flags that were read, and may name the old value beside the new one.
    let unread = mentions.filter { $0.setting == setting && $0.components.contains(set.component) }
      .map { Located($0.value, $0.span) }
    let read = flagSets.filter { $0.component == set.component }.compactMap { $0.flag(flag.name) }
      .filter {
        $0 != flag && ($0.text == nil || files[$0.valueSpan.file]?.text($0.valueSpan) == $0.text)
      }
      .map { Located($0.text, $0.valueSpan) }

    let replica = Invocation(component: set.component, machine: nil, layers: [0], sets: [set])
    let contradicting = (unread.isEmpty ? [read] : unread.grouped(by: \.span.file)).first {
      values in
      values.allSatisfy { $0.value.map { !has($0, for: setting, in: replica) } ?? false }
    }
    guard let found = contradicting?.last, let text = found.value else { return nil }
    return Conflict(
      setting, declared: Located(declared, flag.valueSpan), found: Located(text, found.span))
  }

  /// Returns whether a command line has a value already, or would have it by default.
  private func has(_ value: String, for setting: DecidingSetting, in replica: Invocation) -> Bool {
    let stated = replica.flag(setting.flag)?.flag.text
    switch setting {
    case .leaderElection:
      return GoBool.parse(value) == GoBool.parse(stated ?? "\(LeaderElection.electsByDefault)")
    case .lease, .renewDeadline, .retryPeriod:
      let standard = LeaderElection.Timing(rawValue: setting.flag)?.standard
      let effective = stated.map { GoDuration.parse($0) } ?? standard
      return effective != nil && effective == GoDuration.parse(value)
    case .heartbeat: return value == stated ?? "\(defaultEtcdTiming.heartbeat)"
    case .electionTimeout: return value == stated ?? "\(defaultEtcdTiming.election)"
    case .etcdServers, .datastore, .clusterInit: return value == stated
    }
  }

  /// Whether k3s or RKE2 runs the cluster, and only the absence of a setting decides its datastore.
  private var mayHaveOtherDatastore: Bool {
    let isRunning = formats.contains { $0.has(.showsRunningCluster) }
    let isExternal =
      stated.otherDatastore != nil && !stated.usesSQLite || etcd.topology?.value == .external
    return [.k3s, .rke2].contains(managingTool) && !isRunning && !isExternal
      && stated.declaration?.datastore == nil
  }
}

extension Conflict {
  fileprivate init(_ setting: DecidingSetting, declared: Located<String>, found: Located<String>) {
    self.init(fact: setting.title, first: declared, second: found, changesCount: false)
    isDeclared = true
    reach = setting.decidesOnlyFailover ? .takeover : .topology
  }
}
