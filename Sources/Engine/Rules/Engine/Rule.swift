package import ClusterModel
package import FaultTolerance
package import Syntax

/// A check on a cluster. Rules are pure: they use no I/O, clock or stored state.
package protocol Rule: Sendable {
  static var about: RuleMetadata { get }
  init()
  func violations(in view: ClusterView) -> [Violation]
}

extension Rule {
  /// Returns the rule's violations, merging those with the same cause into the first.
  static func mergedViolations(in view: ClusterView) -> [Violation] {
    var found = Self().violations(in: view)
    if found.isEmpty { return found }
    // These rules check every flag, and one suppression covers a whole command.
    if [.input, .version].contains(about.category) {
      for (index, flag) in view.flagNames(at: found.map(\.span)).enumerated() {
        if let flag { found[index].risk = Risk("--\(flag)") }
      }
    }
    assert(
      about.stopsComponent || found.allSatisfy(\.failingInvocations.isEmpty),
      "\(about.name) sets failingInvocations, so its metadata needs `stopsComponent: true`")
    let merged = found.mergedByCause(usesDqlite: view.cluster.usesDqlite).map {
      $0.deferredToRestart(ifRunningIn: view.cluster.stated.presence)
    }
    return about.usesReleaseTables ? merged.map { $0.limitedToTables(for: view.cluster) } : merged
  }
}

extension [Violation] {
  fileprivate func mergedByCause(usesDqlite: Bool) -> [Violation] {
    var merged: [Violation] = []
    var places: [String: Int] = [:]
    for violation in self where !violation.isContradictedByLiveState {
      if let cause = violation.cause {
        if let place = places[cause] {
          merged[place].merge(violation)
          continue
        }
        places[cause] = merged.count
      }
      merged.append(violation)
    }
    return usesDqlite ? merged.map(\.rephrasedForDqlite) : merged
  }
}

/// The input of every rule: a cluster, its source files and cached derived data.
package final class ClusterView {
  package let cluster: Cluster
  /// The failures that the cluster tolerates, computed on demand.
  package let assessment: Assessment
  package let profile: Profile
  /// The input files, indexed by file ID.
  package let files: [SourceFile]
  /// The files that were passed explicitly rather than found by scanning a directory.
  package let namedFiles: Set<FileID>
  /// Whether findings get advice that needs a search. Those that only verify advice do not.
  let offersAdvice: Bool
  /// The leader election settings of each controller manager and scheduler.
  private(set) lazy var elections = cluster.invocations.filter(\.component.electsLeader)
    .map { LeaderElection($0) }
  /// The controller managers and schedulers that are known to use leader election. The others
  /// ignore their lease timings, or might, so they are not checked.
  private(set) lazy var electingComponents: [ElectingComponent] =
    elections
    .filter { $0.elect.value == true || isTruncated($0) }
    .map { ElectingComponent($0, in: self) }
  /// Those of them whose timings may differ from the defaults, which are valid.
  private(set) lazy var electingComponentsWithFlags: [ElectingComponent] =
    cluster.invocations.contains { $0.component.electsLeader && $0.hasKnownFlags }
    ? electingComponents.filter(\.invocation.hasKnownFlags) : []
  /// The API servers that set a timing for coordinated leader election, which they validate since 1.34
  /// even if its feature gate is off.
  private(set) lazy var coordinatingAPIServers: [ElectingComponent] =
    cluster.invocations(of: .apiServer).filter { invocation in
      LeaderElection.Timing.allCases.contains { invocation.flag($0.flag(of: .apiServer)) != nil }
        && cluster.version.map { ($0.major, $0.minor) >= (1, 34) } ?? true
    }
    .map { ElectingComponent(LeaderElection($0), in: self) }
  /// The etcd clusters whose size is known, except additional ones on the main cluster's machines.
  private(set) lazy var countedEtcdClusters: [EtcdCluster] = cluster.etcdClusters.filter { etcd in
    etcd.isComplete && !(etcd.name != nil && etcd.sharesMachines(cluster.etcd))
  }
  /// The API servers with an explicit list of etcd endpoints. If only shared flags are known, one
  /// entry represents all API servers.
  private(set) lazy var serversWithStatedLists: [APIServer] =
    (cluster.commonAPIServer.map { [$0] } ?? cluster.apiServers).filter(\.servers.isStated)
  private(set) lazy var failover = assessment.failover
  private(set) lazy var etcdProcesses: [EtcdProcess] =
    cluster.invocations(of: .etcd).map { EtcdProcess($0, in: self) }
  /// The source ranges that the readers marked for rules, in source order.
  private(set) lazy var marks = cluster.stated.marks.sorted { $0.span < $1.span }
  private(set) lazy var etcdListeners: [EtcdListeners?] = gatherEtcdListeners()
  /// The cached result of `gatherStatedFlags()`, which every flag rule uses.
  private(set) lazy var statedFlags: [StatedFlag] = gatherStatedFlags()
  private(set) lazy var addressRoles = AddressRoles(cluster)
  /// The health checks of all load balancers.
  private(set) lazy var loadBalancerChecks: [LoadBalancerCheck] = gatherLoadBalancerChecks()
  /// The distribution of each etcd cluster's voting members at each level, once it was requested.
  var voterDistributions: [(etcd: EtcdCluster, distribution: VoterDistribution)] = []
  /// The rules that have run and found nothing, here or in an earlier pass.
  private var silentRules: [any Rule.Type]
  /// The rules that have run and found something.
  private var results: [(rule: any Rule.Type, violations: [Violation])] = []

  package init(
    cluster: Cluster, assessment: Assessment, profile: Profile, files: [SourceFile],
    namedFiles: Set<FileID>, silentRules: [any Rule.Type] = [], offersAdvice: Bool = true
  ) {
    self.offersAdvice = offersAdvice
    self.silentRules = silentRules
    self.silentRules.reserveCapacity(Catalog.rules.count)
    self.cluster = cluster
    self.assessment = assessment
    self.profile = profile
    self.files = files
    self.namedFiles = namedFiles
  }

  /// The assessment once the faulty settings are fixed, which have findings of their own.
  var correctedAssessment: Assessment { assessment.corrected ?? assessment }

  /// The verified changes that remove the cluster's fault, if findings get advice.
  var advice: Advice? { offersAdvice ? assessment.advice : nil }

  /// Runs a rule, and keeps its violations for the rules that depend on it.
  func run(_ rule: any Rule.Type) -> [Violation] {
    let violations = rule.mergedViolations(in: self)
    if violations.isEmpty { silentRules.append(rule) } else { results.append((rule, violations)) }
    return violations
  }

  /// Returns the violations of another rule, which is run only if it has not run yet.
  func violations(of rule: any Rule.Type) -> [Violation] {
    if silentRules.contains(where: { $0 == rule }) { return [] }
    return results.first { $0.rule == rule }?.violations ?? run(rule)
  }

  /// Returns the leader election settings of a controller manager or scheduler.
  func election(of invocation: Invocation) -> LeaderElection {
    elections.first { $0.invocation === invocation } ?? LeaderElection(invocation)
  }

  /// Returns whether leader election is on by default in a command that systemd truncates. The
  /// command is checked as the author intended it, including the lines that systemd drops.
  private func isTruncated(_ election: LeaderElection) -> Bool {
    let invocation = election.invocation
    return invocation.flag(LeaderElection.electFlag) == nil && LeaderElection.electsByDefault
      && cluster.isTruncated(invocation)
  }

  /// Returns the name of the flag that is written at each place, if there is one.
  fileprivate func flagNames(at places: [Span]) -> [String?] {
    let flags = cluster.flagSets.filter { $0.style != .derived }.flatMap(\.flags)
    // Most places are exactly a name, so a command with thousands of faulty flags needs no search for each.
    let names = Dictionary(flags.map { ($0.nameSpan, $0.name) }) { first, _ in first }
    return places.map { place in
      names[place]
        ?? flags.first { $0.nameSpan.overlaps(place) || $0.valueSpan.overlaps(place) }?.name
    }
  }

  /// Returns the input file with this ID, if any.
  package func file(_ id: FileID) -> SourceFile? { files[id] }
}
