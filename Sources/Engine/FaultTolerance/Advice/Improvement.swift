package import ClusterModel
package import Syntax

/// A set of changes that makes a cluster meet its goals: the smallest one, if the goals concern one type
/// of failure domain. Each option has passed the `ChangeVerifier`.
package struct Improvement: Sendable {
  /// A set of changes that meets the goals.
  package struct Option: Sendable {
    /// The changes to settings, load balancers, etcd members and control-plane nodes.
    package let changes: [TopologyChange]
    /// The cluster after the changes.
    package let cluster: Cluster
    /// If the goals are met one at a time, the improvement for each, which starts from the result of the
    /// previous one. Empty if one search found all of the changes.
    var stages: [Improvement] = []

    /// The number of changes that require work.
    package var count: Int { changes.count(where: \.requiresWork) }
    var newMachineCount: Int { changes.count { if case .add = $0 { true } else { false } } }
    /// Whether the option needs new failure domains.
    package var addsDomains: Bool { changes.contains { $0.target?.isNew ?? false } }
  }

  package let goals: ImprovementGoals
  /// The failure domain level at which machines are placed.
  package let level: String?
  /// The current number of failure domains at that level.
  package let domains: Int
  /// The best option; `nil` if none was found.
  package private(set) var best: Option?
  /// Whether the search proved that no smaller set of supported changes meets the goals.
  package private(set) var isProvenMinimal: Bool
  /// Whether there are too few failure domains, regardless of the number of machines.
  package let hasTooFewDomains: Bool
  /// The rules whose errors ruled out the smallest changes that meet the goals.
  package private(set) var blockingRules: [String]
  /// If there is no option, the goals that the search could not meet, even one at a time.
  package private(set) var blockedGoals: [Requirements.Survive]
  private let search: ImprovementSearch

  /// Runs the search.
  package init(_ assessment: Assessment, _ goals: ImprovementGoals) {
    self.init(assessment.cluster, goals, verifier: assessment.verifier)
  }

  /// A search places machines in one type of failure domain, so it may miss goals for other types. Those
  /// are also tried one at a time, and the result with fewer changes wins.
  init(_ cluster: Cluster, _ goals: ImprovementGoals, verifier: ChangeVerifier) {
    guard goals.unmetLevels.count > 1 else {
      self.init(searching: cluster, goals, verifier: verifier)
      if best == nil, goals.unmet.count > 1 {
        adopt(StagedSearch(cluster, goals, verifier: verifier))
      }
      return
    }
    let staged = StagedSearch(cluster, goals, verifier: verifier)
    // A search in racks cannot add a zone, so none of its candidates is worth assessing if one is needed.
    let widest = cluster.levelsWidestFirst.first(where: goals.unmetLevels.contains)
    let needsWiderDomain =
      widest != goals.level(in: cluster)
      && ImprovementSearch(MachineLayout(cluster, level: widest), goals, verifier).hasTooFewDomains
    let limit = needsWiderDomain ? 0 : staged.option.map { $0.count - 1 }
    self.init(searching: cluster, goals, verifier: verifier, atMost: limit)
    if best == nil { adopt(staged) }
    isProvenMinimal = false
  }

  private mutating func adopt(_ staged: StagedSearch) {
    best = staged.option
    isProvenMinimal = false
    blockedGoals = staged.blockedGoals
    if blockingRules.isEmpty { blockingRules = staged.blockingRules }
  }

  /// Runs one search, for all of the goals at once.
  init(
    searching cluster: Cluster, _ goals: ImprovementGoals, verifier: ChangeVerifier,
    atMost limit: Int? = nil
  ) {
    self.goals = goals
    level = goals.level(in: cluster)
    let layout = MachineLayout(cluster, level: level, usedNames: verifier.rules?.usedNames)
    domains = layout.places.count { $0.count == 1 && $0 != [""] }
    var search = ImprovementSearch(layout, goals, verifier)
    hasTooFewDomains = search.hasTooFewDomains
    var best = search.bestOption(atMost: limit)
    var plainSearch = search
    if let count = best?.count, let stricter = goals.requiringPreferred {
      var other = ImprovementSearch(layout, stricter, verifier)
      if let option = other.bestOption(atMost: count), option.count == count,
        !option.addsDomains
      {
        best = option
        search = other
      }
    }
    self.best = best.map { plainSearch.withoutNeedlessPlacements($0) }
    isProvenMinimal = search.isComplete
    blockingRules = search.blockingRules
    blockedGoals = best == nil ? goals.unmet : []
    self.search = search
  }

  /// Returns the parts of an option in order, each with the improvement that gives its failure-domain type.
  package func stages(of option: Option) -> [(improvement: Improvement, option: Option)] {
    option.stages.isEmpty
      ? [(self, option)] : option.stages.compactMap { stage in stage.best.map { (stage, $0) } }
  }

  /// Returns an option with only some of the changes, which need not meet the goals.
  package func option(limitedTo changes: [TopologyChange]) -> Option? {
    TopologyEditor.result(of: changes, search.layout).map { Option(changes: changes, cluster: $0) }
  }

  /// The cluster before any change.
  package var original: Cluster { search.layout.cluster }

  /// The best alternative to `best`: one without new failure domains if `best` needs them, or else
  /// one of another kind and similar size. For an even number of etcd members, it is the best way to
  /// change that number in the other direction.
  package var next: Option? {
    guard let best, best.stages.isEmpty else { return nil }
    if goals.oddMemberCounts != nil, original.needsOddMemberCount(original.etcd) {
      let count = original.etcd.voters.count
      var other = goals
      other.oddMemberCounts = best.cluster.etcd.voters.count < count ? count...Int.max : 1...count
      if let option = Improvement(original, other, verifier: search.verifier).best { return option }
    }
    var search = search
    return search.alternative(to: best)
  }

  /// Returns the values of an option that no input gives: new failure domains, the domains of machines
  /// that had none, and a new VIP.
  package func madeUpValues(of option: Option) -> [MadeUpValue] {
    let known = Set(original.allDomains.map { [$0.level] + $0.names })
    var values = option.cluster.allDomains.filter { !known.contains([$0.level] + $0.names) }.map {
      MadeUpValue($0.names[0], replaceWith: "a real \(DomainType($0.level).noun)")
    }
    for stage in stages(of: option) {
      for case .place(let machine, let target) in stage.option.changes where !target.isNew {
        values.append(MadeUpValue(target.name, placing: machine.kind.machines))
      }
    }
    if option.cluster.sharedEndpoint?.isPlaceholder == true { values.append(.vip) }
    return values.uniqued(by: \.note)
  }

  /// Returns the names of an option's new machines, unless the input only counts their peers.
  package func madeUpHosts(of option: Option) -> [MadeUpValue] {
    option.changes.compactMap { change in
      guard case .add(let machine, _) = change else { return nil }
      let hasNamedPeer =
        switch machine.kind {
        case .controlPlaneNode: original.controlPlaneNodes.contains { !$0.isUnnamed }
        case .etcdMember: original.etcd.members.contains(where: \.isNameStated)
        case .balancer: original.balancers.contains { !$0.isUnnamed }
        }
      return hasNamedPeer ? MadeUpValue(host: machine.name) : nil
    }
  }

  /// Returns the changed cluster in which moved machines are replacements without the old
  /// addresses.
  package func clusterOfNewMachines(_ option: Option) -> Cluster? {
    var cluster = original
    for stage in stages(of: option) {
      let layout = MachineLayout(cluster, level: stage.improvement.level)
      guard
        let changed = TopologyEditor.result(of: stage.option.changes, layout, keepsAddresses: false)
      else { return nil }
      cluster = changed
    }
    return cluster
  }

  /// Returns whether an etcd-only witness is enough in each new failure domain. A witness can be a
  /// small machine at a more distant site.
  package func needsWitnessAlone(_ option: Option) -> Bool {
    // Other installers can only add whole control-plane nodes.
    original.formats.contains(where: { $0.has(.allowsWitness) })
      && option.stages.isEmpty && search.needsWitnessAlone(option)
  }
}

extension Assessment {
  /// Computes the value that `improvement` caches.
  func findImprovement() -> Improvement? {
    if cluster.isOnOneComputer { return nil }
    if let onceStarted { return onceStarted.improvement }
    guard (corrected ?? self).status(of: .controlPlane) == .works, cluster.isControlPlaneComplete,
      cluster.etcd.isComplete, let goals = implicitGoals
    else { return nil }

    let improvement = Improvement(self, goals)
    // A default goal that is out of reach must not cost the fix for a requirement or a single machine.
    guard improvement.best == nil, let first = toleranceGoals,
      first.unmet != goals.unmet || cluster.needsOddMemberCount(cluster.etcd)
    else { return improvement }
    return Improvement(self, first)
  }
}

extension Cluster {
  /// Whether the nodes are containers on one host, so that adding more tolerates no more failures.
  package var isOnOneComputer: Bool { formats.contains(.kind) }
}
