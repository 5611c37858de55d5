internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Chooses the steps that settle the questions of a summary, for the kind of input that the user has.
struct NextSteps {
  /// The steps to take now, the most useful first.
  private(set) var first: [NextStep] = []
  /// The steps for later, and other ways to answer the same questions.
  private(set) var further: [NextStep] = []

  /// A summary shows at most this many steps.
  static let limit = 2

  private let assessment: Assessment
  private let evidence: Evidence
  private var cluster: Cluster { assessment.cluster }
  /// The facts to state. They form one step, because they go into one place.
  private var settings: [NextStep.Setting] = []
  /// The other steps, and the position of the settings among them.
  private var steps: [NextStep] = []
  private var settingsIndex: Int?

  init(_ assessment: Assessment, _ evidence: Evidence) {
    self.assessment = assessment
    self.evidence = evidence
    let isManaged = cluster.stated.managedProvider != nil && cluster.nodes.isEmpty
    if assessment.isStandaloneServer || isManaged { return }

    if cluster.stated.isStarter { steps.append(.editStarterSpec) }
    let evaluations = cluster.unevaluated.compactMap(\.evaluation).uniqued.map(NextStep.evaluate)
    // Nothing else is known about such an overlay, so there is nothing else to ask.
    guard !cluster.hasMissingFact(on: .overlay) else {
      first = evaluations
      return
    }

    confirmGuessedCount()
    let confirmation = settings
    askMissingFacts()

    settings.sort { $0.rank < $1.rank }
    addSettingsStep(onlyConfirmsGuess: !settings.isEmpty && settings == confirmation)
    prioritizeSteps(evaluations: evaluations)
  }

  private mutating func askMissingFacts() {
    // More facts cannot undo a single point of failure, but they can show that a machine is one too.
    if assessment.standing != .fatal || assessment.survivesAnyMachine {
      askCounts()
      askClientAccess()
      askPlacement()
      askEtcdEndpoints()
    } else if cluster.stated.site?.holder != nil, cluster.apiServers.count > 1 {
      askClientAccess()
    }
  }

  /// Adds the one step that states all of `settings`, if there are any.
  private mutating func addSettingsStep(onlyConfirmsGuess: Bool) {
    // The `Source` line labels a guess, and a complete verdict needs no step to confirm it.
    // A fault does, because it is only a warning until then.
    let canWait =
      onlyConfirmsGuess && assessment.standing != .fatal && cluster.isControlPlaneComplete
      && !cluster.hasSupposed
    if canWait {
      if let settingsStep { further.append(settingsStep) }
      settingsIndex = nil
    } else if let settingsIndex, let settingsStep {
      steps.insert(settingsStep, at: settingsIndex)
    }
  }

  /// Divides the steps between `first` and `further`. `evaluations` are the steps that run a tool
  /// whose input haplan does not evaluate.
  private mutating func prioritizeSteps(evaluations: [NextStep]) {
    steps = steps.uniqued

    // A new entry would not list the files that another step adds, so those come in another round.
    let isNewEntry = settingsIndex != nil && entry != nil && entry?.existing != .entry
    let thisRound = Array(steps.prefix(isNewEntry ? 1 : Self.limit))
    let laterRounds = steps.dropFirst(thisRound.count) + further

    // The tool's real output comes first, and the user's own statement is the alternative.
    let candidates = evaluations.prefix(1) + growth + thisRound
    first = Array(candidates.prefix(Self.limit))
    further = Array(candidates.dropFirst(Self.limit)) + evaluations.dropFirst() + laterRounds
  }

  /// The step for a kubeadm node that no other can join, unless the config has changed since.
  private var growth: [NextStep] {
    guard cluster.formats == [.kubeadm], cluster.endpoint == nil, !cluster.isControlPlaneComplete,
      cluster.controlPlaneNodes.count <= 1, assessment.standing != .fatal,
      cluster.missingFacts(on: .endpoint).isEmpty
    else { return [] }
    return [.growSingleNode(cluster.commandInput)]
  }

  /// The file in which the user states facts about this cluster.
  private var home: ClusterSite.Home {
    cluster.stated.site?.home
      ?? (cluster.formats == [.haplan] ? .spec(path: "the spec") : .mergedSpec)
  }

  private var entry: ClusterSite.Entry? { cluster.stated.site?.entry }

  private var specPath: String? { if case .spec(let path) = home { path } else { nil } }

  /// The config that lists the cluster's files, if one does.
  private var listingConfig: String? { entry?.existing == .entry ? entry?.config : nil }

  private var settingsStep: NextStep? {
    switch home {
    case .entry(let entry): .declare(settings, entry)
    case .spec(let path):
      .editSpec(
        settings, path: path,
        hasHeader: !cluster.stated.isDescription && !cluster.stated.lacksHeader)
    case .mergedSpec: .mergeSpec(settings)
    case .shared: nil
    }
  }

  private mutating func ask(_ setting: NextStep.Setting) {
    settingsIndex = settingsIndex ?? steps.count
    settings.append(setting)
  }

  private mutating func ask(for listing: Listing) {
    steps.append(.add(listing, config: listingConfig))
  }

  // MARK: Counts

  /// Asks the user to confirm a node count that haplan inferred, for example from an inventory group.
  private mutating func confirmGuessedCount() {
    guard let source = cluster.stated.countSource, let entry else { return }
    // The entries for the clusters of one inventory need their groups, even if those are certain.
    guard !source.caveats.isEmpty || !entry.others.isEmpty else { return }
    // The key cannot select a group of an inventory that is quoted on a page.
    if let groups = source.groups, !PathName.isPage(source.path) {
      return ask(.inventoryGroups(groups))
    }
    ask(.foundNodes)
  }

  /// Asks for the numbers of control-plane nodes and etcd members, if no file states them.
  private mutating func askCounts() {
    let nodeCount = cluster.controlPlaneNodes.count
    if cluster.controlPlaneBasis == .seen {
      askNodeCount(nodeCount)
    } else if !cluster.isControlPlaneComplete {
      if assessment.isEtcdOnly, !cluster.etcd.isComplete { ask(for: cluster.memberListing) }
      askNodeCount(max(3, nodeCount))
    }

    for condition in cluster.conditions {
      switch condition.kind {
      case .assumed(.membersFound): ask(for: condition.listing)
      // A declared count or group implies stacked etcd, unless a file says otherwise.
      case .unknownEtcd where settings.isEmpty || !cluster.etcd.members.isEmpty:
        ask(for: condition.listing)
      default: break
      }
    }

    // If the tolerance is unknown and there is no step yet, the member list may settle it.
    guard steps.isEmpty, settings.isEmpty, cluster.isControlPlaneComplete,
      (assessment.onceStarted ?? assessment).machineTolerance == nil
    else { return }
    if !cluster.etcd.isComplete, cluster.datastoreName == nil { ask(for: cluster.memberListing) }
  }

  /// Asks for the node count in the way that suits the input, and keeps the other ways for later.
  private mutating func askNodeCount(_ count: Int) {
    let listing = NextStep.add(cluster.nodeListing, config: listingConfig)
    let isRunning = cluster.formats.contains { $0.has(.showsRunningCluster) }
    // The output of a running cluster is best completed with more output, unless its nodes are hidden.
    let canListNodes = isRunning && !cluster.hasMissingFact(on: .hiddenControlPlane)
    if canListNodes || specPath != nil {
      steps.append(listing)
      further.append(.passNodeCount(count))
    } else if entry != nil {
      if settings.isEmpty {
        ask(
          cluster.controlPlaneBasis == .seen
            ? .foundNodes : .nodeCount(max(1, cluster.controlPlaneNodes.count)))
      }
      further += [.passNodeCount(count), listing]
    } else {
      steps.append(.passNodeCount(count))
      further.append(listing)
    }
  }

  // MARK: Client access

  private var balancers: BalancerSuggestion { BalancerSuggestion(cluster: cluster) }

  /// Asks for the endpoint and the load balancers, with the addresses that the input suggests.
  private mutating func askClientAccess() {
    if evidence.unknown.contains(.endpoint) { return askEndpoint() }
    guard needsBalancers else { return }
    if let holder = cluster.stated.site?.holder { return ask(.holder(holder)) }

    let listener = balancers.apiListener
    let vip = balancers.likelyVIP(listener: listener?.host)
    let address = vip ?? SharedEndpoint.exampleHost
    if cluster.endpoint == nil, vip != nil, entry != nil {
      ask(.endpoint(Self.endpoint(at: address, port: listener?.port), isSeen: true))
    }
    askBalancers(at: address)
  }

  /// Asks for the address that clients use, in a cluster without a known load balancer or VIP.
  private mutating func askEndpoint() {
    if endpointName != nil { return askBalancers(at: SharedEndpoint.exampleHost) }

    let canDeclareEndpoint = entry != nil && cluster.stated.declaration?.endpoint == nil
    guard cluster.endpoint == nil || canDeclareEndpoint else { return }

    let address = cluster.controlPlaneNodes.first?.address?.value ?? SharedEndpoint.exampleHost
    ask(.endpoint(Self.endpoint(at: address), isSeen: false))
  }

  /// Whether the user still has to state the load balancers.
  private var needsBalancers: Bool {
    if cluster.stated.declaration?.coversBalancers == true { return false }
    if willNeedBalancers || evidence.unknown.contains(where: \.isAboutClientAccess) { return true }

    let assumesSharedAddress = evidence.assumed.contains {
      if case .sharedAddress = $0 { true } else { false }
    }
    return assumesSharedAddress && entry != nil
  }

  /// Whether the load balancers would be the next question as soon as the node count is known.
  private var willNeedBalancers: Bool {
    guard !settings.isEmpty, cluster.hasSupposed, cluster.stated.balancersStatedAt == nil,
      cluster.endpointNode == nil
    else { return false }

    let wouldBeCovered =
      assessment.typicalTolerance?.coversClientAccess ?? assessment.supposed?.coversClientAccess
    return wouldBeCovered == false
  }

  private mutating func askBalancers(at address: String) {
    ask(balancers.setting(at: address))
    if balancers.shared.isEmpty, let endpointName { ask(.roundRobin(name: endpointName)) }
  }

  /// The endpoint's host, if it is a DNS name.
  private var endpointName: String? {
    guard let host = cluster.endpoint.map({ HostName.addressKey($0.value) }) else { return nil }
    return IPAddress.parse(host) == nil && !Placeholder.isUnknown(host) ? host : nil
  }

  private static func endpoint(at host: String, port: Int? = nil) -> String {
    (host.hasSubstring(":") ? "[\(host)]" : host) + ":\(port ?? StandardPort.apiServer)"
  }

  // MARK: Failure domains

  /// Machines whose zone is unknown are all put in one, which claims no redundancy.
  static let exampleZone = "a"

  private mutating func askPlacement() {
    for unknown in evidence.unknown {
      switch unknown {
      case .zones:
        let dedicatedBalancers = balancers.shared.filter { $0.node == nil && $0.kind.isSelfHosted }
        askDomains("zone", of: cluster.nodes.map(\.name) + dedicatedBalancers.map(\.name))
      case .tolerance(let level, let names, _) where !names.isEmpty: askDomains(level, of: names)
      case .placement(let names):
        if let specPath {
          steps.append(.placeDependencies(names, level: cluster.mainLevel, spec: specPath))
        }
      default: break
      }
    }
  }

  /// Asks for the failure domains of the named machines. `level` is their type, such as `zone`.
  private mutating func askDomains(_ level: String, of names: [String]) {
    // The load balancers that are asked for anyway come with their zones.
    let asksForBalancers = settings.contains { if case .balancers = $0 { true } else { false } }
    let alreadyAsked = asksForBalancers ? balancers.shared.map(\.name) : []
    let unplaced = names.filter { !alreadyAsked.contains($0) }
    guard !unplaced.isEmpty else { return }

    let unnamedBalancers = balancers.shared.filter(\.isUnnamed).map(\.name)
    let nodeNames = cluster.controlPlaneNodes.map(\.name)
    if level == "zone", unplaced == unnamedBalancers, let specPath {
      let zones = cluster.places.filter { $0.level == level }.flatMap(\.names).uniqued
      steps.append(.placeBalancers(unplaced, zones: zones, spec: specPath))
    } else if level == "zone", entry != nil, unplaced.allSatisfy(nodeNames.contains) {
      // An entry can place only the control-plane nodes, and only in zones.
      askNodeZones()
    } else {
      steps.append(.placeMachines(unplaced, level: level, spec: specPath))
    }
  }

  private mutating func askNodeZones() {
    // The zones replace the node count, because both go under the key `control-planes`.
    settings.removeAll { if case .nodeCount = $0 { true } else { $0 == .foundNodes } }

    let domains = cluster.places + cluster.machineGroups.flatMap(\.places)
    let knownZones = domains.filter { $0.level == "zone" }.flatMap(\.names)
    let defaultZone = knownZones.first ?? Self.exampleZone
    let zones = cluster.controlPlaneNodes.map { node in
      node.domains.first { $0.level == "zone" }?.names.first ?? defaultZone
    }
    ask(.nodeZones(zones))
  }

  private mutating func askEtcdEndpoints() {
    let isSpec = cluster.formats == [.haplan] && specPath != nil
    guard evidence.assumed.contains(.allEtcdEndpoints), !isSpec else { return }
    further.append(.addAPIServerConfig(config: listingConfig))
  }
}

extension NextStep.Setting {
  /// The position among the keys of a step.
  fileprivate var rank: Int {
    switch self {
    case .inventoryGroups: 0
    case .nodeCount, .foundNodes, .nodeZones: 1
    case .endpoint: 2
    case .balancers, .foundBalancers, .roundRobin, .holder: 3
    }
  }
}
