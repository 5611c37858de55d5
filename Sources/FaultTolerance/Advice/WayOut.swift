package import ClusterModel
internal import Syntax

/// A change besides the lease timings that allows a quicker takeover. An earlier case is easier to make.
enum Speedup: CaseIterable {
  /// HAProxy closes the connections to an API server that it marks down.
  case closedConnections
  /// Admission webhooks do not intercept leases.
  case exemptLeases
  /// The controller manager and the scheduler connect to their own node's API server.
  case localAPIServer
  /// Each API server lists only the etcd member on its own node.
  case localMember
  /// etcd runs with its own default timings, instead of longer ones.
  case defaultEtcdTimings

  /// Returns whether the change would make a difference to a model.
  func isAvailable(in model: FailoverModel) -> Bool {
    switch self {
    case .closedConnections:
      let balancers = model.assessment.balancersKeepingConnections
      return !model.componentsUsingEndpoint.isEmpty && !balancers.isEmpty
        && balancers.allSatisfy { $0.format == .haproxy }
    case .exemptLeases: return !model.cluster.failOpenWebhooks(delaying: .leases).isEmpty
    case .localAPIServer: return !model.componentsUsingEndpoint.isEmpty
    case .localMember: return model.listsSeveralMembers
    case .defaultEtcdTimings:
      return (model.cluster.longestElectionTimeout ?? 0) > EtcdTiming.defaultElectionTimeout
    }
  }

  /// Changes the facts that a model stores. It looks up the other changes in `assumedChanges`.
  func apply(to model: inout FailoverModel) {
    switch self {
    case .localAPIServer: model.componentsUsingEndpoint = []
    case .localMember: model.listsSeveralMembers = false
    case .defaultEtcdTimings: model.elections = [ElectionTiming(.etcd)]
    case .closedConnections, .exemptLeases: break
    }
  }
}

/// All the changes that a limit on the takeover time needs, if lease timings alone cannot meet it.
package struct WayOut {
  private let model: FailoverModel
  private let changes: [Speedup]
  /// The lease timings that are needed after the other changes; `nil` if the current ones will do.
  package let retiming: (timings: LeaseTimings, components: [Component])?

  /// Finds the fewest and easiest changes for a limit in nanoseconds. Returns `nil` if none are enough.
  package init?(toMeet limit: Int64, in model: FailoverModel) {
    let available = Speedup.allCases.filter { $0.isAvailable(in: model.worstCase) }
    let subsets = available.reduce([[Speedup]()]) { subsets, change in
      subsets + subsets.map { $0 + [change] }
    }

    for changes in subsets.dropFirst().sorted(by: { $0.count < $1.count }) {
      var changed = model
      changed.assumedChanges = Set(changes)
      switch changed.leaseChoice(within: limit) {
      case .keep: retiming = nil
      case .set(let timings, let components): retiming = (timings, components)
      case .impossible, .unknown: continue
      }
      self.model = model
      self.changes = changes
      return
    }
    return nil
  }

  /// The changes as one imperative, in the installer's own keys if haplan knows them.
  package var text: String {
    let steps = changes.map(step)
    var text = ImprovementWording.joined(steps.map(\.text))
    if let config, steps.contains(where: { $0.lines != nil }) {
      text += "; merge these keys into \(config.usualFile)"
    }
    return retimingStep.map { "\(text); \($0)" } ?? text
  }

  // MARK: Wording

  /// An imperative, and the lines of the installer's config that carry it out.
  private struct Step {
    let imperative: String
    var lines: [String]?

    var text: String {
      imperative + (lines.map { " (\($0.map { "`\($0)`" }.joined(separator: ", ")))" } ?? "")
    }
  }

  private var cluster: Cluster { model.cluster }

  /// A spec takes plain flags, whichever installer it names.
  private var config: InstallerConfig? {
    cluster.formats == [.haplan] ? nil : cluster.installerConfig
  }

  private func step(for change: Speedup) -> Step {
    switch change {
    case .closedConnections: Step(imperative: "set `on-marked-down shutdown-sessions` in HAProxy")
    case .exemptLeases: Step(imperative: "exempt leases in kube-system from admission webhooks")
    case .localAPIServer: Step(imperative: localAPIServerStep)
    case .localMember: localMemberStep
    case .defaultEtcdTimings: etcdTimingsStep
    }
  }

  /// Returns the step that confirms a guess, if the model rests on it.
  private func confirmation(of guess: Assumption) -> String? {
    model.guesses.contains(guess) ? EvidenceGap(guess, in: cluster)?.step : nil
  }

  private var localAPIServerStep: String {
    if let step = confirmation(of: .currentKubespray) { return step }

    let step = "connect the controller manager and the scheduler to their own API server"
    guard cluster.managingTool == .kubespray else { return "\(step) (`connectsTo: local`)" }
    return "\(step), as in a cluster that was installed with kubespray 2.31 or later"
  }

  private var localMemberStep: Step {
    if let step = confirmation(of: .oneListedMember) { return Step(imperative: step) }
    guard cluster.placement(of: cluster.etcd) != .external else {
      return Step(
        imperative: "use stacked etcd, where each API server can list only its local member")
    }

    let flag = FlagAssignment("etcd-servers", "https://127.0.0.1:2379")
    return Step(
      imperative:
        "list only the local member in --etcd-servers, so that each API server goes down with it",
      lines: config?.lines(setting: [flag], on: [.apiServer]))
  }

  private var etcdTimingsStep: Step {
    // etcd rejects an election timeout below five heartbeats, so the heartbeat may have to change too.
    let standard = EtcdTiming.Defaults.etcd
    let keepsHeartbeat = model.elections?.allSatisfy {
      $0.heartbeatMilliseconds == standard.heartbeat
    }
    let flags = standard.flags.map(FlagAssignment.init).filter {
      $0.name != EtcdTiming.heartbeatFlag || keepsHeartbeat != true
    }

    // An installer's config does not reach an etcd that the installer does not run.
    let isInstalled =
      cluster.etcd.topology?.value != .external || config == .kubespray || config == .kubeKey
    let condition = "if its disks and network are fast enough"
    guard isInstalled, let lines = config?.lines(setting: flags, on: [.etcd]) else {
      let settings = Words.listed(flags.map { "--\($0.name)=\($0.value)" })
      return Step(imperative: "set etcd's \(settings) \(condition)")
    }
    return Step(imperative: "shorten etcd's timings \(condition)", lines: lines)
  }

  /// The lease timings are safe only after the other changes, so they come last, and not as lines to paste.
  private var retimingStep: String? {
    guard let (timings, components) = retiming else { return nil }

    let flags = timings.assignments.map(\.name)
    let sections = config.map { components.flatMap($0.sections) } ?? []
    let keys = sections.flatMap { $0.names(setting: flags) }
    let place =
      keys.isEmpty
      ? "on every \(Words.listed(components.map(\.program)))" : "in \(Words.listed(keys))"
    return "then set \(timings.phrase) \(place)"
  }
}
