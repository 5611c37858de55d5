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
    var mergedViolations: [Violation] = []
    var places: [String: Int] = [:]
    for violation in Self().violations(in: view) where !violation.isContradictedByLiveState {
      if let cause = violation.cause {
        if let place = places[cause] {
          mergedViolations[place].merge(violation, "also here")
          continue
        }
        places[cause] = mergedViolations.count
      }
      mergedViolations.append(violation)
    }
    return !mergedViolations.isEmpty && view.cluster.usesDqlite
      ? mergedViolations.map(\.rephrasedForDqlite) : mergedViolations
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
  /// The leader election settings of each controller manager and scheduler.
  private lazy var elections = cluster.invocations.filter(\.component.electsLeader)
    .map { LeaderElection($0) }
  /// The controller managers and schedulers that are known to use leader election. The others
  /// ignore their lease timings, or might, so they are not checked.
  private(set) lazy var electingComponents: [ElectingComponent] =
    elections
    .filter { $0.elect.value == true || isTruncated($0) }
    .map { ElectingComponent($0, in: self) }
  /// The etcd clusters whose size is known, except additional ones on the main cluster's machines.
  private(set) lazy var countedEtcdClusters: [EtcdCluster] = cluster.etcdClusters.filter { etcd in
    etcd.isComplete && !(etcd.name != nil && etcd.sharesMachines(cluster.etcd))
  }
  /// The API servers with an explicit list of etcd endpoints. If only shared flags are known, one
  /// entry represents all API servers.
  private(set) lazy var serversWithStatedLists: [APIServer] =
    (cluster.commonAPIServer.map { [$0] } ?? cluster.apiServers).filter(\.servers.isStated)
  private(set) lazy var etcdProcesses: [EtcdProcess] =
    cluster.invocations(of: .etcd).map { EtcdProcess($0, in: self) }
  /// The source ranges that the readers marked for rules, in source order.
  private(set) lazy var marks = cluster.stated.marks.sorted { $0.span < $1.span }
  private(set) lazy var etcdListeners: [EtcdListeners?] = gatherEtcdListeners()
  /// The cached result of `gatherStatedFlags()`, which every flag rule uses.
  private(set) lazy var statedFlags: [StatedFlag] = gatherStatedFlags()

  package init(
    cluster: Cluster, assessment: Assessment, profile: Profile, files: [SourceFile],
    namedFiles: Set<FileID>
  ) {
    self.cluster = cluster
    self.assessment = assessment
    self.profile = profile
    self.files = files
    self.namedFiles = namedFiles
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

  /// Returns the input file with this ID, if any.
  package func file(_ id: FileID) -> SourceFile? { files[id] }
}
