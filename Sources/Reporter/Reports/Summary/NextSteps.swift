package import ClusterModel
package import FaultTolerance
internal import Syntax

/// Chooses the `Next` lines of a summary: the steps that confirm an assumption or provide a missing
/// fact.
///
/// The `ask…` methods do not prompt. They record either a step, such as adding the output of
/// `kubectl get nodes`, or a setting: a fact for the user to write into a spec or `.haplan.yaml`.
struct NextSteps {
  /// The steps to take now, the most useful first.
  private(set) var first: [NextStep] = []
  /// The steps for later, and other ways to answer the same questions.
  var further: [NextStep] = []

  /// A summary shows at most this many steps.
  static let limit = 2

  let assessment: Assessment
  let evidence: Evidence
  var cluster: Cluster { assessment.cluster }
  /// The facts to state. They form one step, because they go into one place.
  var settings: [NextStep.Setting] = []
  /// The other steps, and the position of the settings among them.
  var steps: [NextStep] = []
  private var settingsIndex: Int?

  /// Creates a list without steps.
  init(blank assessment: Assessment, _ evidence: Evidence) {
    self.assessment = assessment
    self.evidence = evidence
  }

  init(_ assessment: Assessment, _ evidence: Evidence) {
    self.init(blank: assessment, evidence)
    let isManaged = cluster.stated.managedProvider != nil && cluster.nodes.isEmpty
    if assessment.isStandaloneServer || isManaged { return }

    if cluster.stated.isStarter { steps.append(.editStarterSpec) }
    let evaluations = cluster.unevaluated.compactMap(\.evaluation).uniqued.map(NextStep.evaluate)
    // An unevaluated Kustomize overlay may change anything, so ask only for its output.
    guard !cluster.hasMissingFact(on: .overlay) else {
      first = evaluations
      return
    }

    confirmGuessedCount()
    let confirmation = settings
    askMissingFacts()
    askUnreadSettings()

    settings.sort { $0.rank < $1.rank }
    addSettingsStep(onlyConfirmsGuess: !settings.isEmpty && settings == confirmation)
    prioritizeSteps(evaluations: evaluations)
    prioritizeRivals()
  }

  /// Makes the choice of a source the only step to take now, because every other question depends on it.
  private mutating func prioritizeRivals() {
    let choices = cluster.stated.rivals.compactMap { NextStep(selecting: $0, entry: entry) }
    if choices.isEmpty { return }

    further = choices.dropFirst(Self.limit) + first + further
    first = Array(choices.prefix(Self.limit))
  }

  /// Returns the step that provides one kind of fact, whether or not a summary would ask for it.
  mutating func step(providing topic: MissingFact.Topic) -> NextStep? {
    // The number of nodes comes first, because it decides which files form the cluster.
    let dependsOnNodes = [.members, .machines, .clientAccess, .vip].contains(topic)
    if dependsOnNodes, !cluster.isControlPlaneComplete, !assessment.isEtcdOnly { return nil }

    // The members of a split etcd have listed themselves already. Only a repair changes what they list.
    if cluster.etcdFault?.fault == .split, [.nodeCount, .members].contains(topic) { return nil }

    switch topic {
    case .nodeCount, .hiddenControlPlane, .hybridRole:
      confirmGuessedCount()
      askCounts()
      if steps.isEmpty, settings.isEmpty { ask(for: cluster.nodeListing) }
    case .members: askMembers()
    case .machines: askMachinesOfMembers()
    case .etcdEndpoints:
      askEtcdEndpoints()
      if steps.isEmpty { askUnresolvedEtcdEndpoints() }
      steps.append(.addAPIServerConfig(nodes: [], config: listingConfig))
    case .clientAccess, .vip:
      askClientAccess()
      if settings.isEmpty { askBalancersAtLikelyVIP() }
    case .failureDomains:
      let level = cluster.levels.first { !assessment.unplaced(at: $0).isEmpty }
      let unplaced = level.map { assessment.unplaced(at: $0).map(\.name) }
      askDomains(level ?? "zone", of: unplaced ?? cluster.nodes.map(\.name))
    case .unreadSetting: askUnreadSettings()
    default: break
    }

    let evaluation = cluster.unevaluated.first { $0.topic == topic }?.evaluation
    settings.sort { $0.rank < $1.rank }
    return evaluation.map(NextStep.evaluate) ?? (settings.isEmpty ? nil : settingsStep)
      ?? steps.first
  }

  private mutating func askMissingFacts() {
    // Once a machine is known to be a single point of failure, more facts rarely change the
    // verdict. If only a failure domain is one, they may still show that a machine is one too.
    if assessment.standing != .fatal || assessment.survivesAnyMachine
      || assessment.hasSinglePointDespiteDoubt
    {
      askCounts()
      askClientAccess()
      askPlacement()
      askEtcdEndpoints()
    } else if cluster.stated.site?.holder != nil, cluster.apiServers.count > 1 {
      // The exception: the scan found a line that may define a VIP for these API servers.
      askClientAccess()
    }
  }

  /// Adds the one step that states all of `settings`, if there are any.
  private mutating func addSettingsStep(onlyConfirmsGuess: Bool) {
    // The summary's `Source` line already marks a guessed node count, so its confirmation can wait
    // if the topology is complete. It cannot wait if there is a single point of failure, which is
    // only a warning until the count is confirmed.
    let canWait =
      onlyConfirmsGuess && assessment.standing != .fatal && !cluster.hasMissingFact(on: .hybridRole)
      && cluster.isControlPlaneComplete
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
    let isNewEntry = settingsIndex != nil && canUseConfigEntry && entry?.existing != .entry
    let thisRound = Array(steps.prefix(isNewEntry ? 1 : Self.limit))
    let laterRounds = steps.dropFirst(thisRound.count) + further

    // The tool's real output comes first, and the user's own statement is the alternative.
    let candidates = evaluations.prefix(1) + singleNodeSteps + thisRound
    first = Array(candidates.prefix(Self.limit))
    further = Array(candidates.dropFirst(Self.limit)) + evaluations.dropFirst() + laterRounds
  }

  /// The step to grow a kubeadm cluster that has no `controlPlaneEndpoint`, without which no other
  /// control-plane node can join. It is empty for any other cluster.
  private var singleNodeSteps: [NextStep] {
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

  /// The cluster's entry under `clusters` in `.haplan.yaml`, which may not exist yet.
  var entry: ClusterSite.Entry? { cluster.stated.site?.entry }

  /// Whether further facts go into `.haplan.yaml`, in an existing entry or a new one.
  var canUseConfigEntry: Bool { entry != nil }

  var specPath: String? { if case .spec(let path) = home { path } else { nil } }

  /// The config that lists the cluster's files, if one does.
  var listingConfig: String? { entry?.existing == .entry ? entry?.config : nil }

  /// The step that states all of `settings`. It is `nil` if they have no place, because the
  /// cluster's files describe other clusters too.
  var settingsStep: NextStep? {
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

  /// Adds a setting. The first one determines the position of `settingsStep` among the steps.
  mutating func ask(_ setting: NextStep.Setting) {
    settingsIndex = settingsIndex ?? steps.count
    settings.append(setting)
  }

  mutating func ask(for listing: Listing) {
    steps.append(.add(listing, config: listingConfig))
  }

  // MARK: Counts

  /// Asks the user to confirm the control-plane nodes, if they are in doubt.
  private mutating func confirmGuessedCount() {
    guard cluster.stated.countSource != nil, let entry else { return }

    let isInDoubt = assessment.doubts.contains { doubt in
      switch doubt.kind {
      case .count, .assumption(.installedOnGroups): true
      case .missingFact(let fact): fact.topic == .hybridRole
      default: false
      }
    }
    // An entry also settles where etcd runs, and the clusters of one inventory need their groups.
    if isInDoubt || cluster.hasSupposed || !entry.others.isEmpty {
      ask(Self.confirmationOfNodes(in: cluster))
    }
  }

  /// Returns the setting that confirms the control-plane nodes that were found.
  static func confirmationOfNodes(in cluster: Cluster) -> NextStep.Setting {
    // `control-plane-group` cannot select a group of an inventory that a documentation page quotes.
    guard let source = cluster.stated.countSource, let groups = source.groups,
      !PathName.isPage(source.path)
    else { return .foundNodes }
    return .inventoryGroups(groups)
  }

  /// Asks for the numbers of control-plane nodes and etcd members, if no file states them.
  private mutating func askCounts() {
    let nodeCount = cluster.controlPlaneNodes.count
    if cluster.controlPlaneBasis == .seen {
      // The nodes that were found are only assumed to be all.
      askNodeCount(flagValue: nodeCount)
    } else if !cluster.isControlPlaneComplete {
      if assessment.isEtcdOnly, !cluster.etcd.isComplete { ask(for: cluster.memberListing) }
      // The count is unknown, so suppose at least the typical 3 nodes.
      askNodeCount(flagValue: max(3, nodeCount))
    }

    // Do not ask for the etcd members until the datastore is known.
    if cluster.stated.unreadSettings.contains(where: \.setting.selectsDatastore) { return }

    for condition in cluster.conditions {
      switch condition.kind {
      case .assumed(.membersFound): ask(for: condition.listing)
      // The node count that `settings` asks for will imply stacked etcd, unless a file lists
      // members.
      case .unknownEtcd where settings.isEmpty || !cluster.etcd.members.isEmpty:
        ask(for: condition.listing)
      default: break
      }
    }

    // If the tolerance is unknown and there is no step yet, the member list may settle it.
    guard steps.isEmpty, settings.isEmpty, cluster.isControlPlaneComplete,
      (assessment.onceStarted ?? assessment).machineTolerance == nil
    else { return }
    if !cluster.etcd.isComplete, cluster.datastoreName == nil { askMembers() }
  }

  private mutating func askMembers() {
    // A design has no running etcd to list its members.
    let lacksOnlyCount = cluster.stated.specStatesExternalEtcd && cluster.etcd.members.isEmpty
    if lacksOnlyCount, cluster.formats == [.haplan], let specPath {
      steps.append(.countMembers(spec: specPath))
    } else {
      ask(for: cluster.memberListing)
    }
  }

  /// Asks for the list that lacks the addresses by which members are matched with nodes, if either does.
  private mutating func askMachinesOfMembers() {
    if cluster.etcd.basis != .stated || cluster.etcd.members.contains(where: \.peerURLs.isEmpty) {
      askMembers()
    } else if !cluster.formats.contains(.nodeDump),
      cluster.controlPlaneNodes.contains(where: \.addresses.isEmpty)
    {
      ask(for: cluster.nodeListing)
    }
  }

  /// Asks for the number of control-plane nodes. The user can add a node list to the input, set
  /// `control-planes` in `.haplan.yaml`, or pass `--control-planes`, for which `flagValue` is the
  /// likely value. One way is suggested now, and the alternatives go to `further`.
  private mutating func askNodeCount(flagValue: Int) {
    let addNodeList = NextStep.add(cluster.nodeListing, config: listingConfig)
    let passFlag = NextStep.passNodeCount(flagValue)

    // A running cluster can list its nodes, unless its node list has already shown no control plane.
    let isRunning = cluster.formats.contains { $0.has(.showsRunningCluster) }
    let canListNodes = isRunning && !cluster.hasMissingFact(on: .hiddenControlPlane)

    if canListNodes || specPath != nil {
      steps.append(addNodeList)
      further.append(passFlag)
    } else if canUseConfigEntry {
      askNodeCountInConfigEntry()
      further += [passFlag, addNodeList]
    } else {
      steps.append(passFlag)
      further.append(addNodeList)
    }
  }

  /// Asks for `control-planes: found` in `.haplan.yaml` if the nodes that were found are assumed to
  /// be all, and otherwise for `control-planes: N`.
  private mutating func askNodeCountInConfigEntry() {
    // At this point, a setting can only come from `confirmGuessedCount`, and gives the count too.
    guard settings.isEmpty else { return }

    if cluster.controlPlaneBasis == .seen {
      ask(.foundNodes)
    } else {
      ask(.nodeCount(max(1, cluster.controlPlaneNodes.count)))
    }
  }
}

extension Assessment {
  /// Returns the step that provides a kind of missing fact. Every command gives this one.
  package func step(providing topic: MissingFact.Topic) -> NextStep? {
    // Only the provider knows more about a managed control plane.
    if cluster.stated.managedProvider != nil, cluster.nodes.isEmpty { return nil }

    var steps = NextSteps(blank: self, Evidence(self))
    return steps.step(providing: topic)
  }

  /// Returns the step that provides the input that a finding lacks.
  package func step(providing need: Need) -> NextStep? {
    switch need {
    case .topic(let topic): return step(providing: topic)
    case .fact(let fact): return step(providing: fact)
    case .edit(let imperative): return .change(imperative)
    case .choice(let rival): return NextStep(selecting: rival, entry: cluster.stated.site?.entry)
    case .timings:
      var steps = NextSteps(blank: self, Evidence(self))
      steps.askTimings()
      return steps.settings.isEmpty ? nil : steps.settingsStep
    }
  }

  /// Returns the step that provides a missing fact.
  package func step(providing fact: MissingFact) -> NextStep? {
    if let evaluation = fact.evaluation { return .evaluate(evaluation) }
    if let file = fact.file { return .addFile(file) }

    // A fact may be named after a failure-domain type, such as `rack`.
    let topic = cluster.levels.contains(fact.fact) ? .failureDomains : fact.topic
    return topic.flatMap(step)
  }
}
