internal import Syntax

/// The runbook text that all output formats share.
extension MigrationReport {
  var title: String {
    from == to ? "\(name): keeps \(from)" : "\(name): from \(from) to \(to)"
  }

  /// The first line under the title.
  var verdict: String {
    if let reason { return "Not possible: \(reason)." }
    if steps.isEmpty {
      return "Nothing to do: no etcd member, API server or load balancer changes."
    }
    let lowest = steps.map(\.toleratesDuringStep).min() ?? 0
    let changes = steps.filter { $0.before != $0.after }.count
    let counted =
      "\(Words.counted(steps.count, "step")), of which \(changes) change"
      + "\(changes == 1 ? "s" : "") etcd members or API servers"
    let margin =
      lowest < 0
      ? "**Quorum is lost briefly** when the tool adds a voting member before starting it"
      : lowest == 0
        ? "Quorum is kept throughout, but at the riskiest point etcd cannot lose any member"
        : "Quorum is kept throughout, and etcd can always lose \(Words.counted(lowest, "member"))"
    return "\(counted). \(margin)."
  }

  /// A sentence that names the tool whose commands the steps use.
  var toolNotice: String {
    tool.map { "These steps use \($0), which manages this cluster." }
      ?? "These steps assume a manually managed etcd. If kubeadm, kubespray, kOps or Cluster API "
      + "manages it, pass --tool; otherwise that tool will revert them."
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
    let figures =
      (step.intermediateStates + [step.after]).min {
        ($0.tolerates, -$0.voters) < ($1.tolerates, -$1.voters)
      }
      ?? step.after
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
    let levels = survives.map { Words.counted($0.count, $0.level) }
    return ([Words.counted(tolerates, "member")] + levels).joined(separator: ", ")
  }
}

extension MigrationReport.Figures {
  /// The membership, such as `3 voters + 1 learner`.
  var members: String {
    Words.counted(voters, "voter")
      + (learners > 0 ? " + \(Words.counted(learners, "learner"))" : "")
  }
}

extension MigrationReport.Step {
  /// A title such as `add-learner etcd-4`. It also mentions etcd members that change implicitly.
  var headline: String {
    if action == .updateInventory { return "update \(target)" }
    let touchesMembers = includes.contains { [.startMember, .removeMember].contains($0) }
    let isServer = [.addAPIServer, .removeAPIServer].contains(action)
    return "\(action.rawValue) \(target)" + (place.map { " in \($0)" } ?? "")
      + (machine.map { $0 == target ? "" : " on \($0)" } ?? "")
      + (touchesMembers && isServer
        ? target.contains(", ") ? " with their etcd members" : " with its etcd member" : "")
  }

  /// The table cells for the state after the step, which are empty if nothing changes.
  var cells: (members: String, quorum: String, margin: String) {
    guard before != after else { return ("", "", "") }
    let margin = MigrationReport.margin(after.tolerates, after.survives)
    return (after.members, String(after.quorum), margin)
  }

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
