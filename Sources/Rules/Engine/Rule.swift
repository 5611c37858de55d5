package import ClusterModel
package import FaultTolerance
package import Syntax

/// One check. Pure: it looks at the view and answers; no input, output, clock or memory.
package protocol Rule: Sendable {
  static var about: RuleAbout { get }
  init()
  func violations(in view: ClusterView) -> [Violation]
}

extension Rule {
  /// What it finds, each mistake once: one with the cause of an earlier one is told beside that.
  static func mistakes(in view: ClusterView) -> [Violation] {
    var mistakes: [Violation] = []
    var places: [String: Int] = [:]
    for violation in Self().violations(in: view) where !violation.isDisproved {
      if let cause = violation.cause {
        if let place = places[cause] {
          mistakes[place].take(violation, "also here")
          continue
        }
        places[cause] = mistakes.count
      }
      mistakes.append(violation)
    }
    return !mistakes.isEmpty && view.cluster.usesDqlite ? mistakes.map(\.aboutDqlite) : mistakes
  }
}

/// All that a rule may look at.
package final class ClusterView {
  package let cluster: Cluster
  /// What the cluster survives, computed as far as somebody asks.
  package let assessment: Assessment
  package let profile: Profile
  /// The inputs of the run, by file number.
  package let files: [SourceFile]
  /// Files that the user named one by one, not found in a folder.
  package let namedFiles: Set<FileID>
  /// How each elector elects, read once for all rules.
  private lazy var elections = cluster.invocations.filter(\.component.electsLeader)
    .map { LeaderElection($0) }
  /// The electors that elect: the timings of the others are never looked at by their programs, and
  /// where it is not known whether one elects, nothing is judged.
  private(set) lazy var judgedElectors: [JudgedElector] =
    elections
    .filter { $0.elect.value == true || isCutShort($0) }
    .map { JudgedElector($0, in: self) }
  /// The etcd clusters whose number of members is a fact.
  private(set) lazy var countedEtcdClusters: [EtcdCluster] = cluster.etcdClusters.filter { etcd in
    etcd.isComplete && !(etcd.name != nil && etcd.standsWith(cluster.etcd))
  }
  /// API servers whose list of etcd endpoints a document states; one for all where none is known by
  /// itself.
  private(set) lazy var serversWithStatedLists: [APIServer] =
    (cluster.commonAPIServer.map { [$0] } ?? cluster.apiServers).filter(\.servers.isStated)
  private(set) lazy var etcdProcesses: [EtcdProcess] =
    cluster.invocations(of: .etcd).map { EtcdProcess($0, in: self) }
  /// The texts that rules look at, in their order.
  private(set) lazy var marks = cluster.stated.marks.sorted { $0.span < $1.span }
  private(set) lazy var etcdListeners: [EtcdListeners?] = gatherEtcdListeners()
  /// See `gatherStatedFlags`, which every rule about flags asks for.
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

  /// How an elector elects.
  func election(of invocation: Invocation) -> LeaderElection {
    elections.first { $0.invocation === invocation } ?? LeaderElection(invocation)
  }

  /// Whether an elector elects by default on a command line that systemd ends too early:
  /// the lines are read as they are meant, and none of them says that it does not.
  private func isCutShort(_ election: LeaderElection) -> Bool {
    let invocation = election.invocation
    return invocation.flag(LeaderElection.electFlag) == nil && LeaderElection.electsByDefault
      && cluster.isCutShort(invocation)
  }

  /// The file of this number; `nil` where there is none.
  package func file(_ id: FileID) -> SourceFile? { files[id] }
}
