internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The assumptions and unknowns of a review page, each of which appears once.
struct ReviewCaveats {
  /// The sentences that follow the verdict.
  private(set) var opening: [String] = []
  /// The labeled clauses that end the page.
  private(set) var closing: [ReviewFacts.Fact] = []
  /// The inputs that would settle an assumption or an unknown, and other notes for the author.
  private(set) var hints: [String] = []

  /// `components` is `nil` if the input covers only a part of the cluster.
  init(
    _ assessment: Assessment, summary: Summary, components: ComponentTable?, failures: FailureList
  ) {
    let cluster = assessment.cluster
    let evaluated = assessment.typicalTopology?.assessment ?? assessment
    let gaps = assessment.unknowns.filter { !Self.mentions(summary, $0, of: assessment) }
    let localEtcd = gaps.filter { $0.topic == .etcdEndpoints && cluster.isEtcdAssumedLocal }
    var assumed = summary.assumed.filter { !$0.isAboutReading }.map(\.text)
    if !localEtcd.isEmpty { assumed.append("each API server uses its local etcd member") }
    if cluster.levels.isEmpty, cluster.nodes.count > 1, !assessment.isPartial,
      !summary.unknown.contains(.zones)
    {
      assumed.append("machines share no zone, rack or hypervisor")
      hints.append(MissingFactHints.domains("zone", of: cluster))
    }
    hints += gaps.compactMap { $0.file ?? MissingFactHints.hint(for: $0, of: cluster) }
    let times = components == nil ? [] : evaluated.timelineEvents
    if times.contains(where: \.needsBalancerConfig) {
      hints.append("the load balancer's config, which gives its failover times")
    }
    hints = hints.uniqued.map { "For a more certain result, provide \($0)." }
    if cluster.levelsWidestFirst.last == "zone" {
      hints.append(
        "Machines in the same zone may share a rack or hypervisor, which is not modeled.")
    }
    hints += summary.assumed.filter(\.isAboutReading).map { "Assumed that \($0.text)." }
    let unread = cluster.stated.unreadKeys
    let harmless = unread.filter { $0.concern == nil }.map(\.name.value)
    if !harmless.isEmpty { hints.append("Not read: \(Words.truncated(harmless, after: 6)).") }

    let doubtful = unread.filter { $0.concern != nil }.map(\.name.value)
    // A verdict without the load balancer says so itself, and is certain as far as it goes.
    let noBalancer = gaps.filter {
      $0.topic == .clientAccess && cluster.balancers.isEmpty && cluster.endpoint == nil
    }
    let uncovered = (summary.unknown + noBalancer.map { _ in .clientAccess(balancersFound: 0) })
      .compactMap(\.uncoveredPart).uniqued
    let condition = summary.isSurvival ? Self.domainCondition(failures) : nil
    let unknown = summary.unknown.filter {
      $0.uncoveredPart == nil && (condition == nil || !$0.isAboutDomains)
    }
    let doubts = Self.labeled([
      ("Unknown", unknown.map(\.text)), ("Source", [summary.source].compactMap(\.self)),
    ])
    let isUncertain = summary.standing == .open
    opening = [condition].compactMap(\.self) + (isUncertain ? doubts.map { "\($0): \($1)" } : [])
    // The placement shows the machines that lack a failure domain, and the failures a VIP that may stay.
    let hasVIPRow = failures.singles.contains { $0.effect.causes == [.vipMayStay] }
    let shown = cluster.levels + (hasVIPRow ? ["vip-release"] : [])
    let others = gaps.filter {
      !localEtcd.contains($0) && !noBalancer.contains($0) && !shown.contains($0.fact)
    }.map(\.message).uniqued
    closing =
      Self.labeled([("Assumed", assumed)]) + (isUncertain ? [] : doubts)
      + Self.labeled([
        (
          "Not covered",
          uncovered + Self.phrase(forUnread: doubtful)
            + (cluster.spansSites ? ["latency between sites"] : [])
        ),
        ("Not checked", summary.notChecked.map(\.text)),
        ("Caveats", others + (components == nil ? [] : ReviewFacts.timeCaveats(evaluated))),
      ])
  }

  /// Returns the sentence on failure domains, if only the location of the load balancers leaves them open.
  private static func domainCondition(_ failures: FailureList) -> String? {
    guard let level = failures.cluster.mainLevel else { return nil }
    let causes = failures.singles(of: .domain(level)).flatMap(\.effect.causes).uniqued
    guard causes.count == 1, case .unplaced(let machines, .all) = causes[0],
      machines.allSatisfy({ failures.machines.kinds[$0] == .balancer })
    else { return nil }

    let noun = DomainType(level).noun
    return
      "It survives the loss of any 1 \(noun) if the load balancers are in different \(Words.plural(noun))."
  }

  private static func phrase(forUnread keys: [String]) -> [String] {
    guard !keys.isEmpty else { return [] }
    let names = Words.few(keys.map { "`\($0)`" }, limit: 7)
    return ["the \(Words.noun("key", for: keys.count)) \(names), which haplan did not read"]
  }

  private static func labeled(_ lists: [(String, [String])]) -> [ReviewFacts.Fact] {
    lists.filter { !$1.isEmpty }.map { ($0, $1.joined(separator: "; ") + ".") }
  }

  /// Returns whether the summary already reports a gap, verbatim or by its topic.
  private static func mentions(_ summary: Summary, _ gap: MissingFact, of assessment: Assessment)
    -> Bool
  {
    let isAboutCount = gap.topic == .nodeCount || gap.topic == .members
    if isAboutCount, !assessment.cluster.conditions.isEmpty { return true }
    let isAssumed = summary.assumed.contains { assumption in
      switch assumption {
      case .allEtcdEndpoints: gap.topic == .etcdEndpoints
      case .datastoreStaysUp: gap.topic == .datastore
      case .clientAccess(let own): own.message == gap.message
      case .sharedAddress: gap == assessment.missingClientAccessFact
      default:
        gap.topic == nil
          && assessment.cluster.stated.guesses.contains(Located(assumption, gap.span))
      }
    }
    return isAssumed || Headline(assessment).reports(gap)
      || summary.unknown.contains { unknown in
        switch unknown {
        case .input(let own): own.message == gap.message
        case .nodeCount: gap.topic == .nodeCount
        case .clientAccess, .externalClients, .balancerRedundancy, .endpoint:
          gap.topic == .clientAccess
        case .tolerance(let level, _, let reason): gap.fact == level || reason == gap.message
        default: false
        }
      }
  }
}

extension Cluster {
  /// Whether no input gives the etcd endpoints, and each API server is taken to use the member on its node.
  var isEtcdAssumedLocal: Bool {
    apiServers.allSatisfy { server in
      guard case .assumed = server.servers.source else { return false }
      return server.servers.members.map { etcd.members[$0].node } == [server.node]
    }
  }
}

extension Unknown {
  /// The part of the cluster that the verdict leaves out, if this is one.
  fileprivate var uncoveredPart: String? {
    switch self {
    case .clientAccess(balancersFound: 0): "the load balancer, which the input does not describe"
    case .externalClients: "the load balancer for clients outside the cluster"
    case .clientAccess, .balancerRedundancy:
      "the load balancer's redundancy, which the input does not give"
    default: nil
    }
  }
}

extension Assumption {
  /// Whether the assumption is about the meaning of a file's keys, which only its author can confirm.
  fileprivate var isAboutReading: Bool {
    switch self {
    case .keyIsEtcdServers, .keyIsControlPlane, .keyIsRequirement, .keysAreZones, .sameOrder,
      .sharedLeaseFlags, .secondsWithoutUnit, .repeatedEntries, .groupIsDomain, .variableIsDomain:
      true
    default: false
    }
  }
}
