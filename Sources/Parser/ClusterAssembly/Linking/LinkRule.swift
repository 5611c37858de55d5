internal import ClusterModel

/// A proposal that one candidate belongs to another. Candidates are given by index.
struct Link {
  /// How a source is divided if its targets turn out to be different clusters.
  enum Sharing {
    /// The source belongs to one cluster, so several targets are a tie.
    case none
    /// Every target gets all of the source's documents.
    case whole
    /// Every target gets the load balancers that route to it, and those that route to no target.
    case sections([Section])
  }

  /// One load balancer of a config that may serve several clusters.
  struct Section {
    let balancer: LoadBalancerFact
    /// The candidates that have its backends.
    let targets: [Int]
  }

  let source: Int
  /// Every candidate that fits the evidence.
  let targets: [Int]
  var sharing = Sharing.none
}

/// The evidence behind a link, from weakest to strongest.
enum LinkStrength: Comparable {
  /// Nothing else nearby could be meant.
  case onlyCandidate
  /// The paths suggest it.
  case layout
  /// Both sides name the same host.
  case sharedHost
  /// Both sides run or list the same etcd members.
  case sharedMembers
  /// One side contains the other, or repeats it.
  case containment
}

/// The change that the resolver makes when it accepts a link.
enum LinkEffect {
  /// The source's documents are added to the target.
  case attach
  /// As `attach`, but only if no other source has a link of the same rule to the target.
  case attachIfOnly
  /// Source and target are equal parts of one cluster.
  case unite
  /// The target is used instead of the source.
  case supersede
}

/// A pure function from candidates to links. No rule sees the results of another.
protocol LinkRule {
  static var name: AssemblyRule { get }
  static var strength: LinkStrength { get }
  static var effect: LinkEffect { get }

  /// Returns the links that the rule proposes.
  static func links(in index: CandidateIndex) -> [Link]

  /// Whether the two sides may be joined. They include what stronger links have added to them.
  static func allows(_ source: [Document], joining target: [Document]) -> Bool

  /// Returns the source's documents as the target should receive them.
  static func adapt(_ source: [Document]) -> [Document]
}

extension LinkRule {
  static var effect: LinkEffect { .attach }

  static func allows(_ source: [Document], joining target: [Document]) -> Bool { true }

  /// A directory name is only a guess at the machine once its files join another directory's
  /// cluster, and an etcd template contributes settings but no member.
  static func adapt(_ source: [Document]) -> [Document] {
    if source.areEtcdTemplate { return source.map { CommonFiles.settings(of: $0, isShared: true) } }
    return source.map { document in
      var document = document
      document.isMachineGuessed = document.part.machineHint == nil
      return document
    }
  }
}

/// The list of link rules.
enum LinkRules {
  /// The resolver orders the rules by strength. Rules of equal strength apply in this order.
  static var all: [any LinkRule.Type] {
    [
      NodeTreeRule.self, SameMachinesRule.self, OlderVersionRule.self, CommandOutputsRule.self,
      SameFileRule.self, EtcdPeersRule.self, NodeFilesRule.self, EtcdMembersRule.self,
      ClusterDumpRule.self, BackendsRule.self, SpecMachinesRule.self, SameHostsRule.self,
      NamedFilesRule.self, NamedPeersRule.self, AnsibleRoleRule.self,
      SimilarPathRule.self,
      OnlyClusterRule.self, OnlyLoadBalancerRule.self,
    ]
  }
}
