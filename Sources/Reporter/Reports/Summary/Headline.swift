internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Rules
internal import Syntax

/// Builds a summary's headline, such as `survives the loss of any 1 machine, but not of zone a`,
/// and its conditional outcomes.
///
/// If the input lacks the node count or the location of etcd, a *typical topology* is supposed: 3
/// control-plane nodes, or an etcd member on each node.
struct Headline {
  let assessment: Assessment
  var cluster: Cluster { assessment.cluster }

  /// The word before "survives", with its space.
  private let adverb: String

  /// After a change, `adverb` is "now" or "still".
  init(_ assessment: Assessment, adverb: String? = nil) {
    self.assessment = assessment
    self.adverb = adverb.map { $0 + " " } ?? ""
  }

  /// The kind of statement that the input supports.
  enum Claim: Equatable {
    case standaloneServer
    /// The status and the tolerance of a complete control plane.
    case outcome
    case managed(provider: String)
    /// The dump shows no control plane.
    case hidden(MissingFact)
    case etcdOutcome
    /// These programs will not start, however many nodes there are.
    case willNotStart(String)
    /// The number of nodes, or the place where etcd runs, is unknown.
    case missingTopology
  }

  var claim: Claim {
    if assessment.isStandaloneServer { return .standaloneServer }
    if cluster.isControlPlaneComplete, assessment.typicalTopology == nil { return .outcome }
    if cluster.nodes.isEmpty {
      if let provider = cluster.stated.managedProvider { return .managed(provider: provider.value) }
      if let gap = cluster.missingFacts(on: .hiddenControlPlane).first { return .hidden(gap) }
    }
    if assessment.isEtcdOnly { return .etcdOutcome }
    if let programs = componentsFailingOnEveryNode { return .willNotStart(programs) }

    let isDown = cluster.isControlPlaneComplete && assessment.status(of: .controlPlane) == .down
    return isDown ? .outcome : .missingTopology
  }

  /// The cause of the outage that the input shows, if it shows one.
  var outage: String? {
    switch claim {
    case .outcome: assessment.status(of: .controlPlane) == .down ? outageCause : nil
    case .etcdOutcome: etcdOutage
    case .willNotStart(let programs): "\(programs) will not start"
    default: nil
    }
  }

  /// Whether the input shows an outage, on evidence that is too weak for an error.
  var isOutageUnproven: Bool { outage != nil && !assessment.isOutageProven }

  /// The claim as a sentence.
  var headline: String {
    if let outage, isOutageUnproven { return "may be down, because \(outage)" }
    return switch claim {
    case .standaloneServer:
      "not highly available: without cluster-init, no other server can join this one"
    case .outcome: outcome()
    case .managed(let provider): "managed control plane (\(provider)): its topology is not visible"
    case .hidden(let gap): gap.message
    case .etcdOutcome: etcdOutcome
    case .willNotStart(let programs): "\(programs) will not start with this config"
    case .missingTopology: "fault tolerance unknown: \(missingTopology)"
    }
  }

  /// Whether the headline says what the cluster survives, and names no failure that it does not survive.
  var isSurvival: Bool { isOnlyAboutLosses && SinglePoints(assessment).independentDomains.isEmpty }

  /// The failure domains after "but not", if the headline ends with them.
  var closingDomains: [Element] {
    isOnlyAboutLosses ? SinglePoints(assessment).independentDomains : []
  }

  /// Whether the headline claims to survive a machine, and has no clause on a crash or on leader election.
  private var isOnlyAboutLosses: Bool {
    claimsMachineTolerance && fatalCrash == nil && cluster.componentsWithoutElection.isEmpty
  }

  private var claimsMachineTolerance: Bool {
    claim == .outcome && assessment.survivesAnyMachine
      && assessment.status(of: .controlPlane) == .works
  }

  /// A phrase for the crash of a process that is a single point of failure although its machine is
  /// not. For example, the VIP leaves a dead machine, but stays on one where only HAProxy has
  /// crashed.
  var fatalCrash: String? {
    guard !cluster.balancers.isEmpty, claimsMachineTolerance,
      assessment.singlePointsOfFailure(of: .controlPlane).certain.contains(where: { !$0.isDomain })
    else { return nil }

    let failures = FailureList(assessment)
    func isProcess(_ element: Element) -> Bool { failures.machines.hosts[element] != nil }
    let row = failures.singles.first { row in
      assessment.isSinglePointOfFailure(row) && row.failure.namedElements.contains(where: isProcess)
    }
    return row.map { failures.phrase(for: $0.failure) }
  }

  /// Whether the title starts with a verb whose subject is the cluster.
  private var startsWithVerb: Bool {
    claim == .outcome && outage == nil && assessment.survivesAnyMachine
      && includesClientAccess
  }

  /// Whether the claim includes the path from clients to the API servers, if only by assumption.
  var includesClientAccess: Bool {
    assessment.coversClientAccess || assessment.assumedClientAccess != nil
  }

  /// The title as a sentence about the named cluster.
  var sentence: String { "\(cluster.name)\(startsWithVerb ? "" : ":") \(title)." }

  /// The title as a clause with a subject: "the cluster survives…" or "the cluster is down…". Other
  /// titles, such as "etcd and the API servers survive…", stay as they are.
  var clause: String {
    if startsWithVerb { return "the cluster \(title)" }

    let isFault = claim == .outcome && (outage != nil || assessment.machineTolerance == 0)
    return isFault ? "the cluster is \(title)" : title
  }

  /// Returns whether the headline itself reports that this fact is missing.
  func reports(_ gap: MissingFact) -> Bool {
    if isReason(gap) { return true }
    return claim == .missingTopology && gap.topic == .nodeCount && cluster.controlPlaneNodes.isEmpty
  }

  /// Returns whether a missing fact is the reason that the headline gives for an unknown tolerance.
  func isReason(_ gap: MissingFact) -> Bool {
    switch claim {
    case .hidden(let reportedGap): return reportedGap.topic == gap.topic
    case .outcome where assessment.hasSinglePointDespiteDoubt: return false
    case .outcome:
      let status = assessment.status(of: .controlPlane)
      let row = assessment.tolerance(of: .controlPlane, against: .machine)
      let isOnlyToleranceUnknown = status == .works && row?.figures == nil
      let reason = isOnlyToleranceUnknown ? row?.reason : status.reason
      // An unread placement is the only missing fact that the model gives as a reason.
      return reason != nil && cluster.etcd.isComplete
        && gap == cluster.missingFacts(on: .placement).first
    default: return gap == unevaluatedCount
    }
  }

  /// The failed dependency that the headline gives as the cause of an outage.
  var failedDependency: Dependency? {
    claim == .outcome && assessment.status(of: .controlPlane) == .down
      ? assessment.dependencies(stopping: .controlPlane).first : nil
  }

  /// The components that will not start, however many nodes there are, if their number is unknown.
  var componentsFailingOnEveryNode: String? {
    // This cached figure exists only if the typical topology is up, so its components start.
    guard assessment.typicalTolerance == nil else { return nil }
    return assessment.typicalTopology.flatMap { Headline($0.assessment).componentsFailingToStart }
  }

  /// The outcome once the components that reject their configuration start.
  var onceFixed: String? {
    if assessment.isEtcdOnly {
      return cluster.etcd.isComplete && hasQuorum && cluster.failsToStart(.etcd)
        ? etcdTolerance : nil
    }
    guard claim == .outcome else { return nil }
    return assessment.onceStarted.map { Headline($0).outcome() }
  }

  /// The outcome for a typical topology, when the input leaves the real one unknown.
  var hypothetical: LabeledLine? {
    // An unevaluated Kustomize overlay may change anything, so no topology is supposed.
    if cluster.hasMissingFact(on: .overlay) { return nil }
    let label = cluster.isControlPlaneComplete ? "If stacked" : "If 3 nodes"
    // Use the figure that similar clusters share, which saves assessing the typical topology.
    if let typical = assessment.typicalTolerance {
      let text = survives(
        machines: typical.machines, coversClientAccess: typical.coversClientAccess,
        isConditional: true)
      return LabeledLine(label: label, text: text)
    }

    guard let supposed = assessment.typicalTopology?.assessment else { return nil }
    let supposedHeadline = Headline(supposed)
    if supposedHeadline.componentsFailingToStart == nil {
      return LabeledLine(label: label, text: supposedHeadline.outcome(isConditional: true))
    }

    // A component will not start, so give the outcome after its config is fixed.
    guard let fixed = supposed.onceStarted, fixed.machineTolerance != nil else { return nil }
    let fixedOutcome = Headline(fixed).outcome(isConditional: true)
    return LabeledLine(label: label, text: "\(fixedOutcome), once the errors are fixed")
  }

  /// The input that may give the number of nodes, if there is one that haplan does not evaluate.
  private var unevaluatedCount: MissingFact? {
    guard claim == .missingTopology, cluster.controlPlaneNodes.isEmpty else { return nil }
    return cluster.unevaluated.first { [.nodeCount, .overlay].contains($0.topic) }
  }

  private var missingTopology: String {
    if cluster.isControlPlaneComplete { return "no file says where etcd runs" }
    let count = cluster.controlPlaneNodes.count
    if count > 0, !cluster.stated.hasScriptAsNode {
      return "found only \(Words.counted(count, "control-plane node"))"
    }
    return unevaluatedCount?.message ?? "no file gives the number of control-plane nodes"
  }

  // MARK: A complete control plane

  /// Returns the outage, the single points of failure, or the failures that are survived. With
  /// `isConditional`, it uses "would", for a topology that is only supposed.
  private func outcome(isConditional: Bool = false) -> String {
    switch assessment.status(of: .controlPlane) {
    case .down: return "\(isConditional ? "it would be " : "")down: \(outageCause)"
    case .unknown where assessment.hasSinglePointDespiteDoubt:
      return FaultClauses(assessment).certainSinglePoints(isConditional: isConditional)
    case .unknown(let reason): return "fault tolerance unknown: \(reason)"
    case .works: break
    }
    guard let row = assessment.tolerance(of: .controlPlane, against: .machine) else {
      return "fault tolerance unknown: the input has no machines"
    }
    guard let count = row.tolerance.proven else {
      return "fault tolerance unknown" + (row.reason.map { ": \($0)" } ?? "")
    }

    let faults = FaultClauses(assessment)
    let election = isConditional ? "" : faults.disabledElection
    guard count > 0 else {
      return (isConditional ? "" : "not highly available: ")
        + faults.singlePoints(isConditional: isConditional) + election
    }

    let survived = survives(
      machines: assessment.assumedClientAccess?.machines ?? count,
      coversClientAccess: includesClientAccess, isConditional: isConditional)
    return survived + survivedDomains + faults.exceptions(crash: fatalCrash) + election
  }

  /// The claim on machines, narrowed to the components that the input covers.
  private func survives(machines: Int, coversClientAccess: Bool, isConditional: Bool) -> String {
    let loss = "the loss of any " + Words.counted(machines, "machine")
    if coversClientAccess {
      return (isConditional ? "it would survive " : "\(adverb)survives ") + loss
    }
    let store = cluster.usesDqlite ? "dqlite" : "etcd"
    let subject = cluster.datastoreName == nil ? "\(store) and the API servers" : "the API servers"
    return "\(subject) \(isConditional ? "would " : adverb)survive \(loss)"
  }

  /// The clauses on the failure domains that are survived, such as ` or any 1 zone`. It is empty if
  /// a domain of the main type is a single point of failure.
  var survivedDomains: String {
    guard let main = cluster.mainLevel, !assessment.hasFatalDomain(at: main) else { return "" }
    // Surviving a zone implies surviving a rack in it. So name another type only if it cuts across
    // the main one, or if it is required and its domains are far apart.
    let others = cluster.levelsWidestFirst.filter { level in
      if cluster.requiredLevels.contains(level), DomainType(level).has(.distant) { return true }
      return DomainType(level).has(.crossing) || DomainType(main).has(.crossing)
    }
    return ([main] + others).uniqued.map(survivedClause).joined()
  }

  /// Returns an empty string unless the loss of such a domain is proven to be survived.
  private func survivedClause(_ level: String) -> String {
    guard let count = assessment.tolerance(against: .domain(level)).proven, count > 0
    else { return "" }
    return " or any \(Words.counted(count, DomainType(level).noun))"
  }

  // MARK: An outage

  private var firstServiceDown: Service? {
    Service.allCases.first { assessment.status(of: $0) == .down }
  }

  /// The reason why the control plane is down: a failed dependency, or else startup errors, or else
  /// the symptom of the first service that is down. Components that will not start are always
  /// named.
  private var outageCause: String {
    let dependency = assessment.dependencies(stopping: .controlPlane).first?.failure
    if dependency == nil, let programs = componentsFailingToStart {
      return "\(programs) will not start"
    }
    let cause = dependency ?? assessment.symptom(of: firstServiceDown ?? .controlPlane)
    let programs = failingPrograms
    return cause + (programs.isEmpty ? "" : ", and \(Words.listed(programs)) will not start")
  }

  /// The components that fail to start on every machine.
  private var failingPrograms: [String] {
    let components: [Component] = [.etcd, .apiServer, .controllerManager, .scheduler]
    return components.filter(cluster.failsToStart).map(\.program)
  }

  /// The components that reject their configuration, if that is why the control plane is down.
  private var componentsFailingToStart: String? {
    guard assessment.status(of: .controlPlane) == .down else { return nil }
    let component: Component? =
      switch firstServiceDown {
      case .etcdQuorum: .etcd
      case .apiWrite, .nodeHeartbeats: .apiServer
      case .scheduling: .scheduler
      case .reconciliation: .controllerManager
      case .controlPlane, nil: nil
      }

    let failingBalancers = cluster.balancers.filter(\.isRefused).map(\.kind.rawValue).uniqued
    if let component, cluster.failsToStart(component) {
      let allBalancersFail = cluster.balancers.allSatisfy(\.isRefused)
      return Words.listed(failingPrograms + (allBalancersFail ? failingBalancers : []))
    }

    // The service's own component starts. The load balancers that reject their config are the cause
    // only if fixing the startup errors brings the control plane up.
    guard assessment.onceStarted != nil, !failingBalancers.isEmpty else { return nil }
    return Words.listed(failingBalancers + failingPrograms)
  }

}
