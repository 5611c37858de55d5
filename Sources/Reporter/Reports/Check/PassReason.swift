internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Rules
internal import Syntax

/// The reason why a cluster that is marked `x` does not fail the run.
package enum PassReason: Hashable, Sendable {
  case lab
  /// A comment, a baseline, a flag or a config lets its fault pass.
  case accepted
  /// The fault rests on a guess, which this step confirms.
  case guess(NextStep)
}

extension CheckReport {
  /// The clusters that are marked `x`, each with the reason why it does not fail the run.
  package var passReasons: [(cluster: String, reason: PassReason)] {
    let marked = clusters.filter { $0.summary.standing == .fatal }
    if marked.isEmpty { return [] }

    let guesses = Dictionary(grouping: findings.filter(\.isGuess), by: \.cluster)
    let accepted = Dictionary(grouping: suppressed.map(\.finding), by: \.cluster)
    let isRelaxed = changesRules || findings.contains { $0.severity == .error && !$0.failsRun }

    return marked.compactMap { report in
      if report.profile == .lab || report.cluster.containerTool != nil {
        return (report.name, .lab)
      }

      let hasAcceptedError = accepted[report.name, default: []].contains {
        $0.severity == .error || $0.isGuess
      }
      // A finding about a file names no cluster.
      let candidates =
        guesses[report.name]
        ?? guesses[nil, default: []].filter { report.cluster.files.contains($0.span.file) }
      let guess =
        candidates.first(where: \.concernsRedundancy) ?? (hasAcceptedError ? nil : candidates.first)
      if let guess { return (report.name, .guess(NextStep(confirming: guess, in: report.cluster))) }

      return hasAcceptedError || isRelaxed ? (report.name, .accepted) : nil
    }
  }

  /// The clauses that end the result line of a run that passes, such as `; dev is a lab`.
  func passClauses(withSteps: Bool = true) -> String {
    passReasons.grouped { $0.reason.rank }.sorted { $0[0].reason.rank < $1[0].reason.rank }.map {
      group in
      let names = Words.few(group.map { Visible.text($0.cluster) })
      switch group[0].reason {
      case .lab: return group.count == 1 ? "; \(names) is a lab" : "; \(names) are labs"
      case .accepted: return "; the risk in \(names) is accepted"
      case .guess where !withSteps: return "; the verdict for \(names) rests on a guess"
      case .guess(let step):
        let subject = group.count == 1 ? "it" : Visible.text(group[0].cluster)
        return
          "; the verdict for \(names) rests on a guess: to confirm \(subject), \(step.textWithLine)"
      }
    }.joined()
  }
}

extension PassReason {
  /// The position in the result line, which ends with the step.
  fileprivate var rank: Int {
    switch self {
    case .lab: 0
    case .accepted: 1
    case .guess: 2
    }
  }
}

extension NextStep {
  /// Creates the step that turns a finding which rests on a guess into an error, if the guess is right.
  fileprivate init(confirming finding: Finding, in cluster: Cluster) {
    let entry = cluster.stated.site?.entry
    let isAboutNodes = finding.caps.contains { cap in
      switch cap {
      case .doubt(.nodeCount), .doubt(.members), .doubt(.domains), .doubt(.located): true
      default: false
      }
    }
    let mayLackMachines = finding.caps.contains(.doubt(.foundMachines))
    let mayLackNodes = mayLackMachines && cluster.controlPlaneBasis == .seen
    let mayLackBalancers = mayLackMachines && finding.category == .loadBalancer

    var settings: [Setting] = []
    let areNodesDeclared = cluster.stated.declaration?.confirmsCount == true
    if isAboutNodes || mayLackNodes, !areNodesDeclared {
      settings.append(NextSteps.confirmationOfNodes(in: cluster))
    }
    if mayLackBalancers { settings.append(BalancerSuggestion(cluster: cluster).settingAsFound) }

    if let entry, !settings.isEmpty {
      self = .declare(settings, entry)
    } else if mayLackNodes {
      self = .passNodeCount(cluster.controlPlaneNodes.count)
    } else if mayLackMachines, !mayLackBalancers, cluster.etcd.basis != .stated {
      self = .add(cluster.memberListing, config: entry?.existing == .entry ? entry?.config : nil)
    } else if mayLackBalancers {
      self = .mergeSpec([BalancerSuggestion(cluster: cluster).settingAsFound])
    } else {
      self = .raiseSeverity(rule: finding.rule, config: entry?.config ?? ".haplan.yaml")
    }
  }
}
