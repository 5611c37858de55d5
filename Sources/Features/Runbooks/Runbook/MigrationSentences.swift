internal import ClusterModel
internal import Syntax

/// The runbook text that all output formats share.
extension MigrationReport {
  var title: String {
    if let purpose { return "\(name): \(purpose)" }
    return from == to ? "\(name): keeps \(from)" : "\(name): from \(from) to \(to)"
  }

  /// The first line under the title.
  var verdict: String {
    if let reason { return "Not possible: \(reason)." }
    if let script {
      return script.owner.map { "\($0)." }
        ?? "\(Words.counted(script.steps.count, "step")) for \(tool ?? "a manually managed etcd")."
    }
    if steps.isEmpty {
      guard remainingWork.isEmpty else { return "No steps: no etcd member or API server changes." }
      return "Nothing to do: no etcd member, API server or load balancer changes."
    }
    let lowest = steps.map(\.toleratesDuringStep).min() ?? 0
    let changes = steps.count(where: \.changesComponents)
    let counted =
      "\(Words.counted(steps.count, "step")), of which \(changes) change"
      + "\(changes == 1 ? "s" : "") etcd members or API servers"
    let margin =
      if lowest < 0 {
        "**Quorum is lost briefly** when the tool adds a voting member before starting it"
      } else if lowest == 0 {
        "Quorum is kept throughout, but at the riskiest point etcd cannot lose any member"
      } else {
        "Quorum is kept throughout, and etcd can always lose \(Words.counted(lowest, "member"))"
      }
    return "\(counted). \(margin)."
  }

  /// A sentence that names the tool whose commands the steps use.
  var toolNotice: String {
    if let toolEvidence {
      let isUntested = script == nil && ![nil, ManagingTool.kubeadm.rawValue].contains(tool)
      let source = "These steps use \(tool ?? "etcdctl"), based on \(toolEvidence)."
      if isUntested { return source + " We have not run them on a real cluster." }
      return source + (addsKubeVIP ? " The steps for kube-vip are untested." : "")
    }
    let options = ManagingTool.documented.filter { $0 != .etcd }.map(\.option)
    return
      "These steps assume a manually managed etcd, because no input shows an installer. If one manages "
      + "this cluster, do not run them; pass --tool with one of: \(options.joined(separator: ", "))."
  }

  var endpointWarning: String? {
    guard joinsWithoutEndpoint, !steps.isEmpty else { return nil }
    return
      "kubeadm can join control-plane nodes only through a shared endpoint. If the cluster has none, "
      + "add a load balancer or VIP to the target spec to get the steps for it."
  }

  var proof: String? {
    isProven || steps.isEmpty
      ? nil
      : "The search stopped at its limit, so another order may spend less time at high risk."
  }

  /// A warning that identifies the riskiest steps.
  var highestRiskWarning: String? {
    guard let first = steps.firstIndex(where: \.isHighestRisk) else { return riskyStartWarning }
    let step = steps[first]
    let figures = step.weakestState
    let state = "when quorum is \(figures.quorum) of \(figures.voters)"
    guard step.after.tolerates <= figures.tolerates else {
      return "Highest risk: step \(first + 1), \(state). Prepare the whole step before starting it."
    }
    let ranges = highestRiskRanges.map {
      $0.first == $0.last ? "\($0.first)" : "\($0.first)–\($0.last)"
    }
    return "Highest risk: steps \(Words.listed(ranges)), \(state). Prepare all of them before "
      + "starting step \(first + 1)."
  }

  /// The warning for a cluster that is already at its weakest before the first step.
  private var riskyStartWarning: String? {
    guard let start = steps.first?.before,
      let end = steps.firstIndex(where: { $0.after.tolerates > start.tolerates })
    else { return nil }
    let loss =
      start.tolerates == 0
      ? "cannot lose another member" : "can lose only \(Words.counted(start.tolerates, "member"))"
    return "Already at risk: etcd \(loss) until step \(end + 1) is done."
  }

  /// For each riskiest period, the numbers of the steps that enter and leave it.
  private var highestRiskRanges: [(first: Int, last: Int)] {
    var ranges: [(first: Int, last: Int)] = []
    for index in steps.indices where steps[index].isHighestRisk {
      if index > 0, steps[index - 1].isHighestRisk { continue }
      let end = steps[index...].firstIndex { !$0.isHighestRisk } ?? steps.count - 1
      ranges.append((index + 1, end + 1))
    }
    return ranges
  }

  /// Returns whether the live etcd state shows that a step is already done.
  func isDone(_ index: Int) -> Bool { resumeAt.map { index + 1 < $0 } ?? false }

  /// Returns the failures tolerated, for a table cell: `1 member, 1 zone`.
  static func margin(_ tolerates: Int, _ survives: [Survived]) -> String {
    guard tolerates >= 0 else { return "no quorum" }
    let levels = survives.map { Words.counted($0.count, DomainType($0.level).noun) }
    return ([Words.counted(tolerates, "member")] + levels).joined(separator: ", ")
  }
}

extension MigrationReport.Figures {
  /// A sort key in which the riskiest state comes first.
  var strength: (Int, Int) { (tolerates, -voters) }

  /// The membership, such as `3 voting members + 1 learner`.
  var members: String {
    Words.counted(voters, "voting member")
      + (learners > 0 ? " + \(Words.counted(learners, "learner"))" : "")
  }
}

extension MigrationReport.Step {
  /// The title as a sentence, such as `Add etcd-4 to etcd as a learner`.
  var headline: String {
    if let title { return title }
    let name = (label ?? target) + (place.map { " in \($0)" } ?? "")
    let balancer = machine.map { $0 == target ? "on \($0)" : "\(target) on \($0)" } ?? name
    let member = target.contains(", ") ? " and their etcd members" : " and its etcd member"
    return switch action {
    case .snapshot: "Take a snapshot of etcd"
    case .freeze: "Disable automation"
    case .unfreeze: "Enable automation again"
    case .updateInventory: "Update \(target)"
    case .provision: "Provision \(name)"
    case .issueCertificates: "Prepare \(name) for etcd"
    case .addLearner: "Add \(name) to etcd as a learner"
    case .startMember: "Start etcd member \(name)"
    case .promote: "Promote \(name) to a voting member"
    case .moveLeader: "Move the etcd leader off \(name)"
    case .removeMember:
      includes.contains(.removeAPIServer) ? "Remove \(name)\(member)" : "Remove \(name) from etcd"
    case .resetNode: "Stop etcd on \(name)"
    case .setEtcdServers: "Update --etcd-servers on \(name)"
    case .restartAPIServer: "Restart the API server on \(name)"
    case .addAPIServer:
      includes.contains(.startMember)
        ? "Join \(name)\(member)" : "Start the control plane on \(name)"
    case .removeAPIServer:
      includes.contains(.removeMember)
        ? "Remove \(name)\(member)" : "Stop the control plane on \(name)"
    case .drainBackend: "Drain backend \(name)"
    case .addBackend: "Add backend \(name)"
    case .removeBackend: "Remove backend \(name)"
    case .addLoadBalancer: "Set up load balancer \(balancer)"
    case .removeLoadBalancer: "Remove load balancer \(balancer)"
    case .changeConfig: "Change the config of \(name)"
    }
  }

  /// The riskiest state that the step passes through or ends in.
  var weakestState: MigrationReport.Figures {
    (intermediateStates + [after]).min { $0.strength < $1.strength } ?? after
  }

  /// Whether the step changes an etcd member or an API server.
  var changesComponents: Bool { before != after || action == .setEtcdServers }

  /// A description of the states before, during and after the step, or `nil` if nothing changes.
  var stateSummary: String? {
    guard before != after else { return nil }
    func may(_ tolerates: Int, _ survives: [MigrationReport.Survived]) -> String {
      tolerates < 0 ? "no quorum" : "can lose \(MigrationReport.margin(tolerates, survives))"
    }
    func state(_ figures: MigrationReport.Figures) -> String {
      "\(figures.members), \(may(figures.tolerates, figures.survives))"
    }
    let (first, last) = (before.apiServers ?? 0, after.apiServers ?? 0)
    let servers = first == last ? "" : "; serving API servers: \(first), then \(last)"
    return "before: \(state(before)); during: \(may(toleratesDuringStep, [])); "
      + "after: \(state(after)), quorum \(after.quorum)\(servers)"
  }
}
