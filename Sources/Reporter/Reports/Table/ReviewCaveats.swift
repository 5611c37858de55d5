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

  /// Sorts the caveats into the top of the page, its end, and the hints for its author.
  init(
    _ assessment: Assessment, summary: Summary, failures: FailureList, components: ComponentTable?,
    fixed: Assessment?
  ) {
    let lists = CaveatLists(assessment, summary: summary, hasFailoverTimes: components != nil)
    hints =
      lists.steps.map { "For a more certain result, \($0.textWithLine)." } + lists.authorNotes
    if let hint = components?.failover.hintOnMissingTimes { hints.append(hint) }

    // A positive verdict may go on: "It survives the loss of any 1 zone if the load balancers are…".
    let isVerdictPositive = summary.isSurvival
    let domainSentence = isVerdictPositive ? Self.conditionalDomainSentence(failures) : nil
    if let domainSentence { opening.append(domainSentence) }

    let assumedByFix = (fixed?.reviewAssumptions ?? []).filter { !summary.assumed.contains($0) }
    closing = Self.labeled([
      ("Assumed", lists.assumptions), ("Assumed after the fix", assumedByFix.map(\.text)),
    ])

    let areDomainsExplained = domainSentence != nil
    var doubts = Self.labeled([("Unknown", lists.unknowns(includingDomains: !areDomainsExplained))])
    if let nodeCountSource = summary.source {
      doubts += Self.labeled([("Source", [nodeCountSource])])
    }

    // The doubts explain an undecided verdict, so they follow it directly.
    let isVerdictUndecided = summary.standing == .open
    if isVerdictUndecided {
      opening += doubts.map { "\($0.label): \($0.text)" }
    } else {
      closing += doubts
    }

    closing += Self.labeled([
      ("Not covered", lists.uncoveredParts),
      ("Not checked", summary.notChecked.map(\.text)),
      ("Caveats", lists.remainingCaveats),
    ])
  }

  /// Returns a sentence if surviving the loss of a failure domain depends only on the load balancers,
  /// whose failure domains the input does not give.
  private static func conditionalDomainSentence(_ failures: FailureList) -> String? {
    guard let domainType = failures.cluster.mainLevel else { return nil }
    let singleDomainFailures = failures.singles(of: .domain(domainType))
    let causes = singleDomainFailures.flatMap(\.effect.causes).uniqued
    // `.unplaced(machines, .all)`: an outage only if all of these machines are in the lost domain.
    guard causes.count == 1, case .unplaced(let machines, .all) = causes[0],
      machines.allSatisfy({ failures.machines.kinds[$0] == .balancer })
    else { return nil }

    let noun = DomainType(domainType).noun
    return
      "It survives the loss of any 1 \(noun) if the load balancers are in different \(Words.plural(noun))."
  }

  /// Joins the clauses of each label into a sentence, and drops the labels that have none.
  private static func labeled(_ lists: [(label: String, clauses: [String])]) -> [ReviewFacts.Fact] {
    lists.filter { !$0.clauses.isEmpty }.map {
      ($0.label, $0.clauses.joined(separator: "; ") + ".")
    }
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
    gaps = assessment.unknowns.filter { !Self.isReported($0, in: summary, of: assessment) }
  }

  /// The assumptions about the cluster. Those about the meaning of a file are `authorNotes`.
  var assumptions: [String] {
    var assumed = summary.assumed.filter { !$0.isAboutReading }.map(\.reviewText)
    if gaps.contains(where: isLocalEtcdGap) {
      assumed.append("each API server uses its local etcd member")
    }
    if assumesIndependentMachines { assumed.append("machines share no zone, rack or hypervisor") }
    return assumed
  }

  /// The steps that would confirm an assumption or close a gap.
  var steps: [NextStep] {
    let placement = assumesIndependentMachines ? assessment.step(providing: .failureDomains) : nil
    return ([placement] + gaps.map(assessment.step)).compactMap(\.self).uniqued
  }

  /// The sentences on how the input was understood, which only its author can confirm.
  var authorNotes: [String] {
    var notes: [String] = []
    if cluster.levelsWidestFirst.last == "zone" {
      notes.append(
        "Machines in the same zone may share a rack or hypervisor, which is not modeled.")
    }
    notes += summary.assumed.filter(\.isAboutReading).map { "Assumed that \($0.text)." }

    let harmlessKeys = summary.notRead.filter { !doubtfulKeys.contains($0) }
    if !harmlessKeys.isEmpty {
      notes.append("Not read: \(Words.truncated(harmlessKeys, after: 6)).")
    }
    return notes
  }

  /// The parts of the cluster and of the input that the verdict does not cover.
  var uncoveredParts: [String] {
    // List a missing load balancer even if the summary does not count it as an unknown.
    var unknowns = summary.unknown
    if gaps.contains(where: isMissingBalancerGap) {
      unknowns.append(.clientAccess(balancersFound: 0))
    }

    var parts = unknowns.compactMap(\.uncoveredPart).uniqued + Self.phrase(forUnread: doubtfulKeys)
    if gaps.contains(where: isVIPReleaseGap) {
      parts.append("whether the VIP leaves a node on which only the API server has crashed")
    }
    if cluster.spansSites { parts.append("latency between sites") }
    return parts
  }

  /// Returns the summary's unknowns that are not `uncoveredParts`.
  func unknowns(includingDomains: Bool) -> [String] {
    summary.unknown
      .filter { $0.uncoveredPart == nil && (includingDomains || !$0.isAboutDomains) }
      .map(\.text)
  }

  /// The gaps and doubts that appear nowhere else on the page, and the caveats on failover times.
  var remainingCaveats: [String] {
    let remaining = gaps.filter { gap in
      let isInPlacementTable = cluster.levels.contains(gap.fact)
      let isUncovered = isMissingBalancerGap(gap) || isVIPReleaseGap(gap)
      let isAboutOnlyMember = gap.topic == .etcdEndpoints && hasOneEtcdMember
      return !isInPlacementTable && !isUncovered && !isLocalEtcdGap(gap) && !isAboutOnlyMember
    }
    let timeCaveats = timed.map { ReviewFacts.timeCaveats($0) } ?? []
    let suspicions = assessment.doubts.filter { $0.kind == .finding }.map(\.reason)
    return (remaining.map(\.message) + suspicions).uniqued + timeCaveats
  }

  private var doubtfulKeys: [String] {
    assessment.doubts.compactMap { if case .unreadKey(let name, _) = $0.kind { name } else { nil } }
  }

  /// Whether the machines have no failure domains, and the summary does not list those as unknown.
  private var assumesIndependentMachines: Bool {
    let lacksDomains =
      cluster.levels.isEmpty && !cluster.hasUnresolvedDomains && cluster.nodes.count > 1
    return lacksDomains && !assessment.isPartial && !summary.unknown.contains(.zones)
  }

  /// Whether the API servers have no choice of etcd endpoints.
  private var hasOneEtcdMember: Bool { cluster.etcd.isComplete && cluster.etcd.members.count == 1 }

  private func isVIPReleaseGap(_ gap: MissingFact) -> Bool { gap.topic == .vipRelease }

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
  private static func isReported(_ gap: MissingFact, in summary: Summary, of assessment: Assessment)
    -> Bool
  {
    // `conditions` lists the node and etcd member counts that no file states, which covers this gap.
    let isAboutCount = gap.topic == .nodeCount || gap.topic == .members
    if isAboutCount, !assessment.cluster.conditions.isEmpty { return true }

    return summary.assumed.contains { $0.fills(gap, of: assessment) }
      || Headline(assessment).reports(gap) || summary.unknown.contains { $0.describes(gap) }
  }
}

extension Cluster {
  /// Whether no input gives the etcd endpoints, and each API server is taken to use the member on its node.
  var isEtcdAssumedLocal: Bool {
    apiServers.allSatisfy { server in
      guard case .assumed = server.servers.source else { return false }
      return server.listsOnlyLocalMember(of: etcd.members)
    }
  }
}

extension Unknown {
  fileprivate func describes(_ gap: MissingFact) -> Bool {
    switch self {
    case .input(let missing): missing == gap
    case .nodeCount: gap.topic == .nodeCount
    case .clientAccess, .balancerRedundancy, .endpoint: gap.topic == .clientAccess
    case .tolerance(let domainType, let unplaced, _):
      gap.fact == domainType || unplaced.isEmpty && [.placement, .machines].contains(gap.topic)
    default: false
    }
  }

  /// The part of the cluster that the verdict leaves out, if this is one.
  fileprivate var uncoveredPart: String? {
    switch self {
    case .clientAccess(balancersFound: 0): "the load balancer, which the input does not describe"
    case .clientAccess, .balancerRedundancy:
      "the load balancer's redundancy, which the input does not give"
    default: nil
    }
  }
}

extension Assumption {
  /// Returns whether this assumption was made in place of the missing fact.
  fileprivate func fills(_ gap: MissingFact, of assessment: Assessment) -> Bool {
    switch self {
    case .allEtcdEndpoints, .noLocalEtcdMember, .otherEtcdServers: gap.topic == .etcdEndpoints
    case .datastoreStaysUp: gap.topic == .datastore
    case .clientAccess(let missing): missing == gap
    case .sharedAddress, .localProxies, .balancersFound: gap == assessment.missingClientAccessFact
    // Any other assumption covers a gap only if both have the same location in the input.
    default:
      [nil, .failureDomains, .distributionVersion, .vipRelease].contains(gap.topic)
        && assessment.cluster.location(of: self) == gap.span
    }
  }

  /// Whether the assumption is about the meaning of a file's keys, which only its author can confirm.
  fileprivate var isAboutReading: Bool {
    switch self {
    case .keyIsEtcdServers, .keyIsControlPlane, .keyIsRequirement, .keysAreZones, .sameOrder,
      .sharedLeaseFlags, .secondsWithoutUnit, .repeatedEntries, .groupIsDomain:
      true
    default: false
    }
  }
}
