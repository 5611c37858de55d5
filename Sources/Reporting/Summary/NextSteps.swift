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
    (self.assessment, self.evidence) = (assessment, evidence)
    guard !assessment.isStandaloneServer,
      cluster.stated.managedProvider == nil || !cluster.nodes.isEmpty
    else { return }
    if cluster.stated.isStarter { steps.append(.editStarterSpec) }
    let evaluations = cluster.unevaluated.compactMap(\.evaluation).uniqued.map(NextStep.evaluate)
    // Nothing else is known about such an overlay, so there is nothing else to ask.
    guard !cluster.lacks(.overlay) else {
      first = evaluations
      return
    }
    confirmGuessedCount()
    let confirmation = settings
    // More facts cannot undo a single point of failure, but they can show that a machine is one too.
    if assessment.standing != .fatal || assessment.machineTolerance ?? 0 > 0 {
      askCounts()
      askClientAccess()
      askPlacement()
      askEtcdEndpoints()
    } else if cluster.stated.site?.holder != nil, cluster.apiServers.count > 1 {
      askClientAccess()
    }
    settings.sort { $0.rank < $1.rank }
    // The `Source` line labels a guess, and a complete verdict needs no step to confirm it.
    // A fault does, because it is only a warning until then.
    if !settings.isEmpty, settings == confirmation, assessment.standing != .fatal,
      cluster.isControlPlaneComplete,
      !cluster.hasSupposed
    {
      further += [settingsStep].compactMap(\.self)
      settingsIndex = nil
    }
    if let settingsIndex, let step = settingsStep { steps.insert(step, at: settingsIndex) }
    steps = steps.uniqued
    // A new entry would not list the files that another step adds, so those come in another round.
    let isNewEntry = settingsIndex != nil && entry != nil && entry?.existing != .entry
    first = Array(steps.prefix(isNewEntry ? 1 : Self.limit))
    further = steps.dropFirst(first.count) + further
    // The real tool answers first, and the user's own statement is the alternative.
    let all = evaluations.prefix(1) + growth + first
    first = Array(all.prefix(Self.limit))
    further = all.dropFirst(Self.limit) + evaluations.dropFirst() + further
  }

  /// The step for a kubeadm node that no other can join, unless the config has changed since.
  private var growth: [NextStep] {
    guard cluster.formats == [.kubeadm], cluster.endpoint == nil, !cluster.isControlPlaneComplete,
      cluster.controlPlaneNodes.count <= 1, assessment.standing != .fatal,
      cluster.missingFacts(on: .endpoint).isEmpty
    else { return [] }
    return [.growSingleNode(cluster.commandInput)]
  }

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

  private mutating func askCounts() {
    let found = cluster.controlPlaneNodes.count
    if cluster.controlPlaneBasis == .seen {
      askNodeCount(found)
    } else if !cluster.isControlPlaneComplete {
      if assessment.isEtcdOnly, !cluster.etcd.isComplete { ask(for: cluster.memberListing) }
      askNodeCount(max(3, found))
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
    guard steps.isEmpty, settings.isEmpty, cluster.isControlPlaneComplete,
      (assessment.onceStarted ?? assessment).machineTolerance == nil
    else { return }
    if !cluster.etcd.isComplete, cluster.datastoreName == nil { ask(for: cluster.memberListing) }
  }

  private mutating func askNodeCount(_ count: Int) {
    let listing = NextStep.add(cluster.nodeListing, config: listingConfig)
    let isRunning = cluster.formats.contains { $0.has(.showsRunningCluster) }
    // The output of a running cluster is best completed with more output, unless its nodes are hidden.
    if isRunning && !cluster.lacks(.hiddenControlPlane) || specPath != nil {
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

  private var sharedBalancers: [LoadBalancer] { cluster.balancers.filter { $0.kind != .nodeLocal } }

  private mutating func askClientAccess() {
    let declaration = cluster.stated.declaration
    if evidence.unknown.contains(.endpoint) {
      if endpointName != nil { return askBalancers(at: SharedEndpoint.exampleHost) }
      guard cluster.endpoint == nil || entry != nil && declaration?.endpoint == nil else { return }
      let address = cluster.controlPlaneNodes.first?.address?.value ?? SharedEndpoint.exampleHost
      return ask(.endpoint(Self.endpoint(at: address), isSeen: false))
    }
    let sharesNoVIP = evidence.assumed.contains {
      if case .sharedAddress = $0 { true } else { false }
    }
    // The question would come up as soon as the count is known.
    let isAhead =
      !settings.isEmpty && cluster.hasSupposed && cluster.stated.balancersStatedAt == nil
      && cluster.endpointNode == nil
      && (assessment.typicalTolerance?.coversClientAccess ?? assessment.supposed?.coversClientAccess)
        == false
    guard declaration?.coversBalancers != true,
      evidence.unknown.contains(where: \.isAboutClientAccess) || isAhead
        || sharesNoVIP && entry != nil
    else { return }
    if let holder = cluster.stated.site?.holder { return ask(.holder(holder)) }

    let listener = apiListener
    let seen = likelyVIP(listener: listener?.host)
    let address = seen ?? SharedEndpoint.exampleHost
    if cluster.endpoint == nil, seen != nil, entry != nil {
      ask(.endpoint(Self.endpoint(at: address, port: listener?.port), isSeen: true))
    }
    askBalancers(at: address)
  }

  private mutating func askBalancers(at address: String) {
    ask(balancers(at: address))
    if sharedBalancers.isEmpty, let endpointName { ask(.roundRobin(name: endpointName)) }
  }

  /// The endpoint's host, if it is a DNS name.
  private var endpointName: String? {
    guard let host = cluster.endpoint.map({ HostName.addressKey($0.value) }) else { return nil }
    return IPAddress.parse(host) == nil && !Placeholder.isUnknown(host) ? host : nil
  }

  /// Whether the zones are named as AWS or Google Cloud names them: `eu-west-1a` or `europe-west1-b`.
  private var isInCloudZones: Bool {
    let zones = cluster.places.filter { $0.level == "zone" }.flatMap(\.names)
    return !zones.isEmpty
      && zones.allSatisfy { zone in
        let beforeLetter = zone.dropLast().last { $0 != "-" }
        return zone.count { $0 == "-" } >= 2 && zone.last?.isLetter == true
          && beforeLetter?.isNumber == true
      }
  }

  /// The address on which a load balancer accepts clients from other machines.
  private var apiListener: HostPort? {
    // The readers store a wildcard bind without its host.
    let listeners = sharedBalancers.flatMap(\.listenAddresses).compactMap {
      HostPort.parse($0.value.hasPrefix(":") ? "0.0.0.0" + $0.value : $0.value)
    }
    return listeners.first { !IPAddress.isLoopback($0.host) }
  }

  /// Returns a VIP that was found, preferably the endpoint's, or else another address that clients use.
  private func likelyVIP(listener: String?) -> String? {
    let endpoint = cluster.endpoint.map { HostName.addressKey($0.value) }
    let found = sharedBalancers.compactMap(\.vip).map { HostName.addressKey($0.value) }
    let others = [endpoint, listener].compactMap { $0.flatMap(IPAddress.parse) }
      .filter { !$0.isLoopback && $0.bytes.contains { $0 != 0 } }
    return found.first { $0 == endpoint } ?? found.first ?? others.first?.description
  }

  private static func endpoint(at host: String, port: Int? = nil) -> String {
    (host.hasSubstring(":") ? "[\(host)]" : host) + ":\(port ?? StandardPort.apiServer)"
  }

  /// Returns the load balancers that were found.
  private func balancers(at address: String) -> NextStep.Setting {
    let found = sharedBalancers.uniqued(by: \.machineName)
    let kind = found.first?.kind ?? (isInCloudZones ? .cloud : nil)
    let holders = found.count { $0.vip.map { HostName.addressKey($0.value) == address } ?? true }
    let count = max(1, holders)
    // The address of a single proxy may be its machine's own.
    let vip = count > 1 || found.first?.vip != nil || kind == .kubeVIP ? address : nil
    let isOnNodes = !found.isEmpty && found.allSatisfy { $0.node != nil }
    let level = cluster.mainLevel ?? "zone"
    let known = cluster.places.filter { $0.level == level }.flatMap(\.names)
    let zones =
      cluster.mentionsFailureDomains && !isOnNodes
      ? Array(repeating: known.first ?? Self.exampleZone, count: count) : nil
    // A copy of their number would hide the removal of one.
    if entry != nil, found.count > 1, let vip,
      zones == nil || found.allSatisfy({ !$0.domains.isEmpty }),
      found.compactMap(\.vip).allSatisfy({ HostName.addressKey($0.value) == vip }),
      found.allSatisfy({ $0.kind.isSelfHosted && $0.kind != .kubeVIP })
    {
      return .foundBalancers(vip: vip)
    }
    // A single proxy config may be deployed on several machines, so it shows no count.
    let isCountSeen =
      count > 1 || found.first.map { !$0.kind.isSelfHosted || $0.kind == .kubeVIP } == true
    return .balancers(
      kind, count: holders, level: level, domains: zones,
      vip: kind?.isSelfHosted == false ? nil : vip,
      isSeen: isCountSeen && zones == nil && vip != SharedEndpoint.exampleHost)
  }

  // MARK: Failure domains

  /// Machines whose zone is unknown are all put in one, which claims no redundancy.
  private static let exampleZone = "a"

  private mutating func askPlacement() {
    for unknown in evidence.unknown {
      switch unknown {
      case .zones:
        let apart = sharedBalancers.filter { $0.node == nil && $0.kind.isSelfHosted }
        askDomains("zone", of: cluster.nodes.map(\.name) + apart.map(\.name))
      case .tolerance(let level, let names, _) where !names.isEmpty: askDomains(level, of: names)
      case .placement(let names):
        if let specPath {
          steps.append(.placeDependencies(names, level: cluster.mainLevel, spec: specPath))
        }
      default: break
      }
    }
  }

  private mutating func askDomains(_ level: String, of names: [String]) {
    let nodes = cluster.controlPlaneNodes
    let isAsked = settings.contains { if case .balancers = $0 { true } else { false } }
    // The load balancers that are asked for anyway come with their zones.
    let open = names.filter { name in
      !isAsked || !sharedBalancers.contains { $0.name == name }
    }
    guard !open.isEmpty else { return }
    let areCounted = open == sharedBalancers.filter(\.isUnnamed).map(\.name)
    if level == "zone", areCounted, let specPath {
      let zones = cluster.places.filter { $0.level == level }.flatMap(\.names).uniqued
      return steps.append(.placeBalancers(open, zones: zones, spec: specPath))
    }
    // An entry can place only the control-plane nodes, and only in zones.
    guard entry != nil, level == "zone",
      open.allSatisfy({ name in nodes.contains { $0.name == name } })
    else { return steps.append(.placeMachines(open, level: level, spec: specPath)) }
    settings.removeAll { if case .nodeCount = $0 { true } else { $0 == .foundNodes } }
    let known = (cluster.places + cluster.machineGroups.flatMap(\.places)).filter {
      $0.level == level
    }.flatMap(\.names).uniqued
    let zones = nodes.map { node in
      node.domains.first { $0.level == level }?.names.first ?? known.first ?? Self.exampleZone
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
