internal import ClusterModel
internal import FaultTolerance
internal import Rules
internal import Syntax

/// The assumptions and missing facts behind a headline.
struct Evidence {
  private(set) var assumed: [Assumption] = []
  private(set) var unknown: [Unknown] = []
  /// The missing facts that no input or requirement asks about.
  private(set) var unasked: [Unknown] = []

  /// The keys that the result ignores, starting with those that could change it.
  var notRead: [String] { cluster.stated.unreadKeys.map(\.name.value) }

  private let assessment: Assessment
  private let headline: Headline
  private var cluster: Cluster { assessment.cluster }

  /// A summary lists at most this many of the gaps that readers report; `table` lists them all.
  private static let maxMissingFacts = 3

  init(_ assessment: Assessment) {
    self.assessment = assessment
    headline = Headline(assessment)
    // Only the provider knows the topology of a managed control plane.
    if cluster.stated.managedProvider != nil, cluster.nodes.isEmpty { return }
    if assessment.isStandaloneServer {
      assumed = [.localDatastore]
      return
    }
    addCountsAndTimings()
    if assessment.hasSinglePointDespiteDoubt,
      let reason = assessment.status(of: .controlPlane).reason
    {
      unknown.append(.otherFailures(reason: reason))
    }
    addUnresolvedInputs()
    if let release = cluster.uncoveredRelease, cluster.flagSets.contains(where: { !$0.isBuiltIn }) {
      unknown.append(.flags(release: release.name, covered: release.covered))
    }
    assumed += cluster.stated.guesses.map(\.value)

    // The remaining facts qualify a claim of survival, so they matter only if there is one.
    let working = assessment.onceStarted ?? assessment
    guard cluster.isControlPlaneComplete, working.survivesAnyMachine else { return }

    assumed += cluster.datastoreAssumptions.filter { !assumed.contains($0) }
    addClientAccess(working)
    addDomains(working)
    assumed += working.enclosingDomains.map {
      .domainStaysUp(level: $0.failureClass.name, name: $0.name)
    }
    let unplaced = working.doubts.compactMap {
      if case .dependencyPlacement(let name) = $0.kind { name } else { nil }
    }
    guard !unplaced.isEmpty else { return }
    unknown.append(.placement(dependencies: unplaced))
  }

  /// Adds the assumed counts and lease timings, and an unknown node count unless the headline
  /// already reports it.
  private mutating func addCountsAndTimings() {
    assumed += cluster.conditions.compactMap(\.assumption)
    assumed += assessment.failoverAssumptions

    guard !cluster.isControlPlaneComplete else { return }
    if assessment.isEtcdOnly {
      unknown.append(.apiServers)
    } else if headline.claim != .missingTopology {
      unknown.append(.nodeCount)
    }
  }

  /// Adds the facts that the readers could not resolve, such as templates and missing files.
  private mutating func addUnresolvedInputs() {
    let missingFacts = cluster.missingFacts.filter { gap in
      // The datastore has a line of its own, and the version affects no tolerance by itself.
      let isCovered =
        (gap.topic == .datastore && cluster.datastoreName != nil) || gap.topic == .dqlite
      // haplan did not evaluate this part of the input, but another input has provided the fact.
      let isSettled = gap.evaluation != nil && !cluster.unevaluated.contains(gap)
      return !isCovered && !isSettled && gap.topic != .kubernetesVersion && !headline.isReason(gap)
    }
    let gaps = missingFacts.uniqued(by: \.message)

    // A line that says "1 more" would take as much room as the gap itself.
    if gaps.count > Self.maxMissingFacts + 1 {
      unknown += gaps.prefix(Self.maxMissingFacts).map { .input($0) }
      unknown.append(.moreInputs(gaps.count - Self.maxMissingFacts))
    } else {
      unknown += gaps.map { .input($0) }
    }
  }

  /// Adds the assumption or the missing fact about the path from clients to the API servers. It is
  /// an assumption if the headline's claim includes that path, and a missing fact otherwise.
  ///
  /// `working` is the assessment with any startup errors fixed.
  private mutating func addClientAccess(_ working: Assessment) {
    if cluster.isEndpointExternal, let node = cluster.endpointNode {
      assumed.append(.externalEndpoint(node: cluster.nodes[node].name))
    }
    let kinds = working.doubts.map(\.kind)
    if kinds.contains(.vrrpPriority) { unknown.append(.vrrpPriority) }
    for case .vipHolder(let machine) in kinds { return unknown.append(.vipHolder(machine)) }
    guard let gap = working.missingClientAccessFact else { return }

    if working.coversClientAccess {
      assumed.append(working.assumedSharedAddress ?? .clientAccess(gap))
    } else if let assumption = working.assumedClientAccess?.assumption {
      assumed.append(assumption)
    } else if working.entryPoint.isUncounted {
      unknown.append(.balancerRedundancy)
    } else {
      let balancerCount = cluster.balancers.count { $0.kind != .nodeLocal }
      let hasNoBalancer = balancerCount == 0 && working.entryPoint.isComplete
      unknown.append(hasNoBalancer ? .endpoint : .clientAccess(balancersFound: balancerCount))
    }
  }

  /// Adds the missing fact, if any, that leaves the tolerance for failure domains unknown.
  private mutating func addDomains(_ working: Assessment) {
    // If no machine has a failure domain, show "zones" only if the input mentions some, and
    // `addUnresolvedInputs` has not already explained why they are missing.
    guard let level = cluster.mainLevel else {
      if !cluster.mentionsFailureDomains {
        unasked.append(.zones)
      } else if !cluster.unevaluated.contains(where: \.isAboutDomains) {
        unknown.append(.zones)
      }
      return
    }

    let row = working.tolerance(of: .controlPlane, against: .domain(level))
    guard row?.tolerance.proven == nil else { return }
    let names = working.unplaced(at: level).map(\.name)
    unknown.append(.tolerance(level: level, unplaced: names, reason: row?.reason))
  }
}
