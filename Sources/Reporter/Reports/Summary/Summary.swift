package import ClusterModel
package import FaultTolerance
package import OutputSupport
internal import Syntax

/// The answer for one cluster: a headline with one claim, and the labelled lines that qualify it.
///
/// Every command renders this value, so that they all make the same claim on the same evidence.
package struct Summary: Hashable, Sendable {
  package var standing: VerdictLevel
  package var headline: String
  /// The requirements that are not met.
  package var unmet: [String] = []
  /// The rule of each error that `check` reports. The summaries of `check` itself leave this out.
  package var errors: [String] = []
  /// The origin of the node count, when that is not a declarative format.
  package var source: String?
  /// The topology that haplan understood from a description or a server list.
  package var readAs: String?
  /// The keys of a description that the result ignores.
  package var notRead: [String] = []
  /// The topology of a cluster that a scan found.
  package var found: String?
  /// The components that are unavailable right now.
  package var now: String?
  /// The fault tolerance once every component starts.
  package var onceFixed: String?
  /// The fault tolerance of a typical topology, when the input leaves the real one unknown.
  package var hypothetical: LabeledLine?
  /// The assumptions that the headline depends on.
  package var assumed: [Assumption] = []
  /// The missing facts that limit the headline.
  package var unknown: [Unknown] = []
  /// The missing facts that no input or requirement asks about, or that the title has. Only JSON lists them.
  package var unasked: [Unknown] = []
  /// The checks that the inputs had no evidence for.
  package var notChecked: [Unchecked] = []
  /// The fewest changes that remove the fault named in the headline, in order.
  package var fixSteps: [String] = []
  /// The same changes in one line.
  package var fix: String? { fixSteps.isEmpty ? nil : fixSteps.joined(separator: "; ") }
  /// The most useful steps to confirm an assumption or provide a missing fact.
  package var next: [NextStep] = []
  /// The other steps and alternatives, which only `--verbose` shows.
  package var furtherSteps: [NextStep] = []
  /// The unmet requirements that the title adds to the headline.
  var demands: [Headline.Demand] = []
  /// The groups and files that the headline does not hold for.
  var rivals: [Rival] = []
  /// Whether the headline says only what the cluster survives.
  var isSurvival = false
  /// Whether `onceFixed` waits for the repair of a running cluster, rather than for a component to start.
  var awaitsRepair = false
  /// The keys in `notRead` that cannot matter, which only `--verbose` shows.
  var incidentalKeys: Set<String> = []
  /// Whether `Not read` lists every key.
  var listsEveryKey = false
  /// Whether the lines omit the steps for the author of the config.
  package var isForReviewer = false
  /// The headlines once the findings are fixed. Only `check` has them.
  var outlooks: [LabeledLine] = []
  /// The suppressed findings, with their terms. Only `check` has them.
  var accepted: [String] = []
  /// The failover time, if it meets a stated limit. Only `check` has it.
  var failover: String?
  /// The profile, if the cluster is a lab. Only `check` has it.
  var lab: String?
  /// The step that confirms the guess behind a fault. On a terminal, it takes the place of `next`.
  var confirmation: NextStep?
  /// The command that applies `fixSteps`.
  var command: SuggestedCommand?

  /// The headline with the unmet requirements and the rivals.
  package var title: String {
    let claim = Headline.title(headline, demands: demands, isSurvival: isSurvival)
    if rivals.isEmpty { return claim }
    return "\(claim), unless the control plane is \(Words.truncated(rivals.map(\.text), after: 3))"
  }

  /// Puts a present failure in place of the claim about the design.
  fileprivate mutating func replaceHeadline(withDamage text: String) {
    headline = text
    isSurvival = false
    awaitsRepair = true
    // Reset `isInHeadline`, because the new headline names no requirement's failure.
    demands = demands.map { Headline.Demand(predicate: $0.predicate, loss: $0.loss) }
  }

  /// Makes a repair the only next step, and postpones the questions about the design.
  fileprivate mutating func prioritize(repair: NextStep) {
    func canWait(_ fact: Unknown) -> Bool { fact.isAboutDomains || fact.isAboutClientAccess }
    unasked += unknown.filter(canWait)
    unknown.removeAll(where: canWait)

    furtherSteps = next + furtherSteps
    next = [repair]
  }

  /// Removes the lines that only repeat the input or another line.
  mutating func removeRepetition(of cluster: Cluster) {
    // A spec without a header already states the topology in haplan's own terms.
    if cluster.stated.lacksHeader, !cluster.stated.isDescription { readAs = nil }
    assumed.removeAll { $0 == .sharedLeaseFlags }

    // A `Next` step that asks for the load balancers already says that they were not checked.
    if next.contains(where: \.asksOnlyForBalancers) {
      unknown.removeAll { $0 == .clientAccess(balancersFound: 0) || $0 == .balancerRedundancy }
    }
  }

  /// The summary without its labeled lines.
  var headingOnly: Summary {
    Summary(
      standing: standing, headline: headline, unmet: unmet, demands: demands, rivals: rivals,
      isSurvival: isSurvival)
  }

  var unreadLine: String? {
    if listsEveryKey, !notRead.isEmpty { return notRead.joined(separator: ", ") }
    let relevant = notRead.filter { !incidentalKeys.contains($0) }
    return relevant.isEmpty ? nil : Words.truncated(relevant, after: 6)
  }

  /// The outlook for a cluster that is down or has findings.
  private var outlook: [LabeledLine] {
    guard outlooks.isEmpty else { return outlooks }
    return [LabeledLine](awaitsRepair ? "Once repaired" : "Once it starts", [onceFixed])
  }

  /// The grade for an icon, which is never healthy for a cluster that fails `check`.
  package var overallStanding: VerdictLevel { unmet.isEmpty && errors.isEmpty ? standing : .fatal }

  /// The lines below the headline, in reading order. `[LabeledLine](label, texts)` creates a line for each
  /// text that is not `nil`.
  package var lines: [LabeledLine] {
    let reported = "`haplan check` reports \(Words.few(errors.uniqued))"
    // An unmet requirement is an error too, but the title already reports it.
    let hasOtherErrors = errors.count > unmet.count
    var lines = [LabeledLine]("Errors", hasOtherErrors ? [reported] : [])
    lines += [LabeledLine]("Source", [source]) + [LabeledLine]("Read as", [readAs ?? found])
    lines += [LabeledLine]("Profile", [lab])
    lines += [LabeledLine]("Not read", unknown.filter(\.isUnreadSetting).map(\.text) + [unreadLine])
    lines += [LabeledLine]("Now", [now == headline ? nil : now])
    lines += [LabeledLine]("Failover", [failover])
    lines += outlook
    if let hypothetical { lines.append(hypothetical) }
    lines += [LabeledLine]("Accepted", accepted)
    lines += [LabeledLine]("Assumed", assumed.map { isForReviewer ? $0.reviewText : $0.text })
    lines += [LabeledLine]("Unknown", unknown.filter { !$0.isUnreadSetting }.map(\.text))
    lines += [LabeledLine]("Not checked", notChecked.map(\.text))

    let numberedSteps = fixSteps.enumerated().map { index, step in "\(index + 1). \(step)" }
    lines += [LabeledLine]("Fix", fixSteps.count > 1 ? numberedSteps : fixSteps)
    if !isForReviewer { lines += [LabeledLine]("Next", next.map(\.text)) }
    return lines
  }

  /// The lines that limit what the figures prove.
  var caveatLines: [LabeledLine] {
    Summary(
      standing: standing, headline: "", source: source, notRead: notRead, now: now,
      assumed: assumed, unknown: unknown,
      notChecked: notChecked, incidentalKeys: incidentalKeys, isForReviewer: true
    ).lines
  }
}

extension Assessment {
  /// The summary, including the fix.
  package var summary: Summary {
    var summary = summaryWithoutFix
    summary.fixSteps = smallestFix
    return summary
  }

  /// The summary without the fix, which needs a search and is by far its most expensive part. A
  /// present failure comes first, and questions about the design wait until it is repaired.
  package var summaryWithoutFix: Summary {
    var summary = designSummary
    guard let repairStep else { return summary }

    // Something has failed: report that in the headline, and the design under "Once repaired".
    if !cluster.failures.isEmpty, let now = summary.now, summary.onceFixed == nil {
      let headlineHoldsAfterRepair =
        !cluster.hasSupposed && cluster.etcd.members.allSatisfy(\.canVote)
      if headlineHoldsAfterRepair { summary.onceFixed = summary.headline }
      summary.replaceHeadline(withDamage: now)
      if isEndangered { summary.standing = .fatal }
    }
    // The only sign of a fault is an error message that was pasted, or that a live query returned.
    if case .reported(let error, _) = damage {
      summary.onceFixed = summary.onceFixed ?? summary.headline
      summary.replaceHeadline(withDamage: error.meaning)
      let isFatal = error.provesOutage || summary.standing == .fatal
      summary.standing = isFatal ? .fatal : .open
    }

    summary.prioritize(repair: repairStep)
    return summary
  }

  /// The summary of the cluster with everything up, without the fix.
  package var designSummary: Summary {
    let claim = Headline(self)
    let evidence = Evidence(self)
    let steps = NextSteps(self, evidence)
    let isOutageUnproven = claim.isOutageUnproven
    let rivals = doubts.compactMap(\.rival)

    return Summary(
      standing: isOutageUnproven || !rivals.isEmpty ? .open : grade(of: claim),
      headline: claim.headline,
      unmet: RequirementResult.all(of: self).filter { $0.status == .notMet }.map(\.line),
      errors: rules?.errors ?? [],
      source: sourceLine, readAs: readAsLine,
      notRead: evidence.notRead, found: cluster.foundOutline,
      now: presentSentence,
      onceFixed: claim.onceFixed, hypothetical: claim.hypothetical, assumed: evidence.assumed,
      unknown: (isOutageUnproven ? [.outage] : []) + evidence.unknown,
      unasked: evidence.unasked + rivals.map { .rival($0) },
      notChecked: cluster.uncheckedEvidence,
      next: steps.first, furtherSteps: steps.further, demands: claim.demands, rivals: rivals,
      isSurvival: claim.isSurvival,
      incidentalKeys: Set(cluster.stated.marks.filter(\.isIncidental).map(\.text)))
  }

  /// Returns `standing`, lowered for the faults and doubts that the summary adds to it.
  private func grade(of claim: Headline) -> VerdictLevel {
    // Agree with `check`: a crash that it does not report as a fault does not lower the grade.
    let isCrashFatal = claim.fatalCrash != nil && rules?.toleratesCrash(self) != true
    if claim.componentsFailingOnEveryNode != nil || isCrashFatal { return .fatal }
    guard standing == .sound else { return standing }

    return requirements.contains { $0.status == .notProven } ? .open : .sound
  }

  /// The origin of the node count, if there is a reason to doubt it.
  private var sourceLine: String? {
    doubts.firstResult { doubt in
      switch doubt.kind {
      case .starter: doubt.reason
      case .count(let source): source.text
      default: nil
      }
    }
  }

  /// The topology that was read from a description, a spec without a header, or a server list.
  private var readAsLine: String? {
    if cluster.stated.isDescription || cluster.stated.lacksHeader { return cluster.outline }
    guard cluster.stated.serverTable != nil, cluster.foundOutline == nil else { return nil }
    return cluster.outline
  }

  /// The assumptions that only a design review has to question.
  package var reviewAssumptions: [Assumption] {
    assumedLayer2Network.map { [.layer2Network(level: $0.level, names: $0.names)] } ?? []
  }

  /// The headline of the summary.
  package var verdict: String { Headline(self).headline }

  /// The smallest change that removes a single point of failure or meets the requirements.
  package var smallestFix: [String] {
    if isStandaloneServer {
      return ["start the server with --cluster-init and join two more servers to it"]
    }
    // A node whose address has changed needs a repair, not another topology.
    if case .moved = damage { return [] }
    // A change to the design may be the very thing that has just failed.
    if case .reported = damage { return [] }
    return cluster.nodes.count <= Self.maxMachinesForFix ? ChangeSentence.fix(self) : []
  }
}

extension Assessment {
  /// The step that repairs the cluster; `nil` if the input shows no damage.
  fileprivate var repairStep: NextStep? {
    damage.map { .repair($0, by: cluster.managingTool, input: repairInput($0)) }
  }
}
