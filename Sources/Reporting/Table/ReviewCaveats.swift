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
    let lists = CaveatLists(assessment, summary: summary, hasFailoverTimes: components != nil)
    hints =
      lists.missingInputs.map { "For a more certain result, provide \($0)." } + lists.authorNotes

    let condition = summary.isSurvival ? Self.domainCondition(failures) : nil
    if let condition { opening.append(condition) }
    closing = Self.labeled([("Assumed", lists.assumptions)])

    // The unknowns follow the verdict only if they leave it open.
    let doubts = Self.labeled([
      ("Unknown", lists.unknowns(includingDomains: condition == nil)),
      ("Source", [summary.source].compactMap(\.self)),
    ])
    if summary.standing == .open {
      opening += doubts.map { "\($0.label): \($0.text)" }
    } else {
      closing += doubts
    }

    closing += Self.labeled([
      ("Not covered", lists.uncoveredParts),
      ("Not checked", summary.notChecked.map(\.text)),
      ("Caveats", lists.remainingCaveats(besides: failures)),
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

  private static func labeled(_ lists: [(String, [String])]) -> [ReviewFacts.Fact] {
    lists.filter { !$1.isEmpty }.map { ($0, $1.joined(separator: "; ") + ".") }
  }
}

/// Sorts the limits of an assessment into the lists of a review page.
private struct CaveatLists {
  private let assessment: Assessment
  private let summary: Summary
  /// The assessment whose failover times the page shows, if it shows any.
  private let timed: Assessment?
  /// The missing facts that the summary does not report.
  private let gaps: [MissingFact]
  private var cluster: Cluster { assessment.cluster }

  init(_ assessment: Assessment, summary: Summary, hasFailoverTimes: Bool) {
    self.assessment = assessment
    self.summary = summary
    timed = hasFailoverTimes ? (assessment.typicalTopology?.assessment ?? assessment) : nil
    gaps = assessment.unknowns.filter { !Self.mentions(summary, $0, of: assessment) }
  }

  /// The assumptions about the cluster. Those about the meaning of a file are `authorNotes`.
  var assumptions: [String] {
    var assumed = summary.assumed.filter { !$0.isAboutReading }.map(\.text)
    if gaps.contains(where: isLocalEtcdGap) {
      assumed.append("each API server uses its local etcd member")
    }
    if assumesIndependentMachines { assumed.append("machines share no zone, rack or hypervisor") }
    return assumed
  }

  /// The inputs that would confirm an assumption or close a gap.
  var missingInputs: [String] {
    var inputs = assumesIndependentMachines ? [MissingFactHints.domains("zone", of: cluster)] : []
    inputs += gaps.compactMap { $0.file ?? MissingFactHints.hint(for: $0, of: cluster) }
    if let timed, timed.timelineEvents.contains(where: \.needsBalancerConfig) {
      inputs.append("the load balancer's config, which gives its failover times")
    }
    return inputs.uniqued
  }

  /// The sentences on how the input was understood, which only its author can confirm.
  var authorNotes: [String] {
    var notes: [String] = []
    if cluster.levelsWidestFirst.last == "zone" {
      notes.append(
        "Machines in the same zone may share a rack or hypervisor, which is not modeled.")
    }
    notes += summary.assumed.filter(\.isAboutReading).map { "Assumed that \($0.text)." }

    let harmlessKeys = cluster.stated.unreadKeys.filter { $0.concern == nil }.map(\.name.value)
    if !harmlessKeys.isEmpty {
      notes.append("Not read: \(Words.truncated(harmlessKeys, after: 6)).")
    }
    return notes
  }

  /// The parts of the cluster and of the input that the verdict does not cover.
  var uncoveredParts: [String] {
    // A verdict without the load balancer says so itself, and is certain as far as it goes.
    var unknowns = summary.unknown
    if gaps.contains(where: isMissingBalancerGap) {
      unknowns.append(.clientAccess(balancersFound: 0))
    }

    let relevantKeys = cluster.stated.unreadKeys.filter { $0.concern != nil }.map(\.name.value)
    var parts = unknowns.compactMap(\.uncoveredPart).uniqued + Self.phrase(forUnread: relevantKeys)
    if cluster.spansSites { parts.append("latency between sites") }
    return parts
  }

  /// Returns the summary's unknowns that are not `uncoveredParts`.
  func unknowns(includingDomains: Bool) -> [String] {
    summary.unknown
      .filter { $0.uncoveredPart == nil && (includingDomains || !$0.isAboutDomains) }
      .map(\.text)
  }

  /// Returns the gaps that appear nowhere else on the page, and the caveats on failover times.
  func remainingCaveats(besides failures: FailureList) -> [String] {
    // The placement shows the machines that lack a failure domain, and the failures a VIP that may stay.
    let hasVIPRow = failures.singles.contains { $0.effect.causes == [.vipMayStay] }
    let shown = cluster.levels + (hasVIPRow ? ["vip-release"] : [])

    let remaining = gaps.filter {
      !isLocalEtcdGap($0) && !isMissingBalancerGap($0) && !shown.contains($0.fact)
    }
    let timeCaveats = timed.map { ReviewFacts.timeCaveats($0) } ?? []
    return remaining.map(\.message).uniqued + timeCaveats
  }

  /// Whether the machines have no failure domains, and the summary does not list those as unknown.
  private var assumesIndependentMachines: Bool {
    let lacksDomains = cluster.levels.isEmpty && cluster.nodes.count > 1
    return lacksDomains && !assessment.isPartial && !summary.unknown.contains(.zones)
  }

  private func isLocalEtcdGap(_ gap: MissingFact) -> Bool {
    gap.topic == .etcdEndpoints && cluster.isEtcdAssumedLocal
  }

  private func isMissingBalancerGap(_ gap: MissingFact) -> Bool {
    gap.topic == .clientAccess && cluster.balancers.isEmpty && cluster.endpoint == nil
  }

  private static func phrase(forUnread keys: [String]) -> [String] {
    guard !keys.isEmpty else { return [] }
    let names = Words.few(keys.map { "`\($0)`" }, limit: 7)
    return ["the \(Words.noun("key", for: keys.count)) \(names), which haplan did not read"]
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
