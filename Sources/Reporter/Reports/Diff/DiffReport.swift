package import ClusterModel
package import FaultTolerance
internal import Rules
internal import Syntax

/// The differences between two versions of the config.
package struct DiffReport {
  /// Whether a change is a regression, an improvement or neither.
  package enum Direction: String, Sendable, CaseIterable {
    case worse, better, changed
  }

  /// The reason why a cluster fails the comparison. The raw value is shown in its heading.
  package enum Failure: String {
    case worseFigure = "worse"
    case newFinding = "new finding"
    case unreplacedValue = "unreplaced value"
  }

  /// A property of a cluster that can change.
  package enum Metric: Sendable, Hashable {
    case voters, etcdTolerates, missing, status, tolerance, singlePointsOfFailure
    case downtimeMinutesPerYear, nodesFound, membersFound, membersReplaced, domains, memberZone
    case balancersFound, cluster, profile, requirement, unreadKey, rules
    /// The worst case of a failover.
    case latestSeconds(Timing)
    /// A limit that the requirements set, by its key.
    case limit(String)

    /// The name in JSON.
    var name: String {
      switch self {
      case .latestSeconds(let timing): "\(timing.rawValue).latestSeconds"
      case .limit(let key): key
      default: "\(self)"
      }
    }
  }

  /// The value of a metric on one side.
  package struct Value: Sendable, Hashable {
    /// The value in JSON.
    package let text: String
    /// The value for people.
    package private(set) var spoken: String
    /// The value for people with more digits, if `spoken` is rounded.
    private let precise: String?
    /// The number by which values are ranked, or `nil` if there is none.
    package let number: Double?

    package init(
      _ text: String, spoken: String? = nil, precise: String? = nil, number: Double? = nil
    ) {
      (self.text, self.spoken, self.number) = (text, spoken ?? text, number)
      self.precise = precise
    }

    /// Returns the value with more digits, if rounding makes it read like the other side of a change.
    package func distinguished(from other: Value?) -> Value {
      guard let precise, spoken == other?.spoken else { return self }

      var value = self
      value.spoken = precise
      return value
    }
  }

  /// A metric that changed.
  package struct Fact: Sendable, Hashable {
    package let metric: Metric
    /// The metric's name for people, without the service; `nil` if the service alone names it.
    package var subject: String?
    package var service: Service?
    package let failureClass: FailureClass?
    package let before: Value
    package var after: Value
    package var direction: Direction
    /// Whether the fact is worse, and a suppression that the change adds accepts that.
    package var isAccepted = false
    /// The settings and waits that moved a time.
    package var causes: [String] = []
    /// The things that both values leave out, as noun phrases.
    package var omissions: [String] = []

    /// The causes and omissions in parentheses after a space, or nothing.
    var remark: String {
      let omitted = omissions.isEmpty ? [] : ["without \(Words.listed(omissions))"]
      let parts = (causes.isEmpty ? [] : [causes.joined(separator: ", ")]) + omitted
      return parts.isEmpty ? "" : " (\(parts.joined(separator: "; ")))"
    }

    /// Whether the fact makes `diff` fail.
    package var isRegression: Bool { direction == .worse && !isAccepted }

    /// Whether a figure only reads differently, as when it becomes a default or is no longer reported.
    var isRestatement: Bool {
      direction == .changed && isFigure
        && (before.number == nil || after.number == nil || before.number == after.number)
    }

    /// Whether haplan computes the metric, rather than reads it.
    package var isFigure: Bool {
      switch metric {
      case .tolerance, .singlePointsOfFailure, .latestSeconds, .downtimeMinutesPerYear,
        .etcdTolerates, .status:
        true
      default: false
      }
    }

    /// Returns whether this fact only repeats what another says about the nodes, etcd or the whole control plane.
    fileprivate func follows(from other: Fact) -> Bool {
      guard direction == other.direction, isAccepted == other.isAccepted else { return false }

      // The control plane's list includes those of its services. Identical changes share one line instead.
      if metric == .singlePointsOfFailure {
        let isIdentical = before.text == other.before.text && after.text == other.after.text
        return other.metric == metric && other.service == .controlPlane && !isIdentical
      }

      guard metric == .tolerance,
        let left = after.number, let otherLeft = other.after.number, left >= otherLeft
      else { return false }

      switch failureClass {
      case .etcdMember: return other.metric == .etcdTolerates
      case .machine, .apiServer, .controllerManager, .scheduler, .loadBalancer:
        return other.failureClass == .node && other.service == service
      default: return false
      }
    }

    /// The name for people. Only the metrics that every service has name their service.
    var title: String {
      let isOfEachService = [.status, .tolerance, .singlePointsOfFailure].contains(metric)
      return [subject, isOfEachService ? service?.spoken : nil].compactMap(\.self).joined(
        separator: ": ")
    }

    package init(
      _ metric: Metric, subject: String?, service: Service? = nil,
      failureClass: FailureClass? = nil,
      before: Value, after: Value, direction: Direction
    ) {
      self.metric = metric
      self.subject = subject
      self.service = service
      self.failureClass = failureClass
      self.before = before
      self.after = after
      self.direction = direction
    }
  }

  /// The changes to one cluster, or to the file-level findings.
  package struct Entry: Sendable {
    /// How the cluster itself changed.
    package enum Change: String, Sendable, CaseIterable { case same, changed, added, removed }

    package let name: String
    package let change: Change
    /// `nil` on a side that does not have the cluster.
    package let before: Summary?
    package let after: Summary?
    /// Whether the headline or the evidence behind it differs between the sides.
    package let isSummaryChanged: Bool
    package let facts: [Fact]
    /// Findings that were not there before, or have become worse.
    package let newFindings: [LocatedFinding]
    package let gone: [LocatedFinding]
    /// New findings that are suppressed or in the baseline.
    package let suppressed: [LocatedFinding]
    /// Findings for faults that were already there, but hidden by a larger one.
    package var revealed: [LocatedFinding] = []
    /// Remarks on the change that do not make it fail, each as a clause.
    package var notices: [String] = []
    /// The files whose changes cause the worse figures, relative to the sides.
    package var files: [String] = []
    /// The changes to the config of the cluster, in phrases such as `load balancers 2 → 1`.
    package var causes: [String] = []
    /// The machines that a cluster with a regression has lost, each with the path that had it.
    package var removedMachines: [String] = []
    /// The changed file that can hold a comment about the cluster, if there is one besides `.haplan.yaml`.
    package var fileForComment: String?
    /// The limits of the comparison, if the cluster is not guarded.
    package var blindSpot: BlindSpot?
    /// The way to accept the new errors and warnings; `nil` if there are none.
    package var acceptance: Acceptance?
    /// Whether a regression would remain after that, because no finding explains it.
    package var hasUnexplainedRegression = false
    /// Whether the totals include the entry. They omit a fragment, and a cluster that may have changed unseen.
    package var isCounted = true
    /// The reasons that the change gives for what it suppresses or accepts.
    package let reasons: [String]
    /// The kind of change that makes the entry fail, if any.
    package let failure: Failure?

    package init(
      name: String, change: Change, before: Summary?, after: Summary?, isSummaryChanged: Bool,
      facts: [Fact], newFindings: [LocatedFinding], gone: [LocatedFinding],
      suppressed: [LocatedFinding] = [], reasons: [String] = [], failure: Failure?
    ) {
      self.failure = failure
      self.reasons = reasons
      self.name = name
      self.change = change
      self.before = before
      self.after = after
      self.isSummaryChanged = isSummaryChanged
      self.facts = facts
      self.newFindings = newFindings
      self.gone = gone
      self.suppressed = suppressed
    }

    /// The headline of each side with the lines that only that side has; none if the summaries match.
    var shownSummaries: [(side: String, summary: Summary)] {
      guard isSummaryChanged else { return [] }
      let isExplained = before?.title != after?.title || !facts.isEmpty
      let new = after.map { ("after", $0.evidence(besides: before, withTopology: !isExplained)) }
      // Otherwise the lines that are gone may be the only change.
      let old = before.map {
        ("before", $0.evidence(besides: isExplained ? $0 : after, withTopology: !isExplained))
      }
      if let old, let new, old.1.title == new.1.title, old.1.lines.isEmpty {
        return [("still", new.1)]
      }
      return [old, new].compactMap(\.self)
    }

    /// The facts, without those that repeat a change in the headline. One that fails the run stays as its reason.
    private var additionalFacts: [Fact] {
      guard let before, let after, before.headline != after.headline else { return facts }
      let overall = facts.filter { $0.service == .controlPlane }
      let domains = overall.filter { if case .domain = $0.failureClass { true } else { false } }
      let leading =
        overall.first { $0.metric == .status || $0.failureClass == .machine }
        ?? (domains.count == 1 ? domains.first : nil)
      return facts.filter { fact in
        let isTolerance =
          [.status, .tolerance, .singlePointsOfFailure, .etcdTolerates].contains(fact.metric)
        let isReason = fact.isRegression && (fact == leading || leading?.isRegression == false)
        return !isTolerance || fact.direction != leading?.direction || isReason
      }
    }

    /// Whether a regression is not accepted, or there is a new error or warning.
    package var isWorse: Bool { failure != nil }

    /// Returns the facts for display. The figures that have only changed need `isVerbose`.
    func shownFacts(isVerbose: Bool) -> [Fact] {
      mergedFacts.filter { isVerbose || $0.direction != .changed || !$0.isFigure }
    }

    /// Returns the resolved findings for display. Notes need `isVerbose`.
    func shownGone(isVerbose: Bool) -> [LocatedFinding] {
      gone.filter { isVerbose || $0.severity > .note }
    }

    /// The facts, with identical changes to several services merged.
    private var mergedFacts: [Fact] {
      struct Key: Hashable {
        let subject, before, after, remark: String
        let isAccepted: Bool
      }
      func key(_ fact: Fact) -> Key {
        Key(
          subject: fact.subject ?? fact.title, before: fact.before.text, after: fact.after.text,
          remark: fact.remark,
          isAccepted: fact.isAccepted)
      }
      // A service that is down has no figures, which its status already says.
      let stopped = Set(self.facts.filter { $0.metric == .status }.map(\.service))
      let changes = additionalFacts.filter { !$0.isRestatement }
      var facts = changes.filter { !changes.contains(where: $0.follows) }.filter {
        $0.metric == .status || $0.service == nil || !stopped.contains($0.service)
          || $0.isRegression
      }
      if !facts.contains(where: \.isRegression) {
        facts += changes.filter(\.isRegression).prefix(1)
      }

      let groups = Dictionary(grouping: facts, by: key)
      return facts.map(key).uniqued.flatMap { key -> [Fact] in
        guard let group = groups[key], var fact = group.first, group.count > 1 else {
          return groups[key] ?? []
        }
        let services =
          group.count == Service.allCases.count
          ? "every service" : group.compactMap(\.service?.spoken).joined(separator: ", ")
        (fact.subject, fact.service) = ("\(key.subject) (\(services))", nil)
        return [fact]
      }
    }

    /// Whether the entry has no changes to report.
    package var isUnchanged: Bool {
      change == .same && facts.isEmpty && newFindings.isEmpty && gone.isEmpty && suppressed.isEmpty
        && revealed.isEmpty && notices.isEmpty
    }

    /// Whether there is anything to print below the entry's heading.
    var isShown: Bool {
      let findings = newFindings + gone + suppressed + revealed
      return !shownSummaries.isEmpty || !mergedFacts.isEmpty || !findings.isEmpty
        || !notices.isEmpty
    }

    /// Whether the entry is about a cluster, rather than about findings that belong to none.
    var isCluster: Bool { before != nil || after != nil }

    /// The heading of the entry.
    var title: String { isCluster ? name : "Findings outside the clusters" }

    /// The causes after a colon, or nothing.
    var causeSuffix: String { causes.isEmpty ? "" : ": " + causes.joined(separator: ", ") }

    /// ` (new)`, ` (removed)`, the kind of failure in parentheses, or nothing.
    var mark: String {
      switch change {
      case .added: " (new)"
      case .removed: " (removed)"
      case .same, .changed: isCluster ? failure.map { " (\($0.rawValue))" } ?? "" : ""
      }
    }
  }

  /// The entries, sorted by name.
  package let entries: [Entry]

  /// The clusters that cannot be compared, because their config has become unreadable.
  package var unreadable: [String] = []
  /// The changed files that haplan does not evaluate, or for which a declaration stands in.
  package var uncompared: [String] = []

  /// The changed lines that may decide the control plane, and that haplan cannot evaluate.
  package var decidingChanges: [DecidingChange] = []

  /// Whether the change adds a comment that accepts nothing, because several clusters would rely on it.
  package var hasSharedComment = false

  /// Whether both sides are the same path. The report then shows what `diff` would guard.
  package var isSelfComparison = false

  /// The result of this comparison.
  package let outcome: Outcome

  package init(entries: [Entry], outcome: Outcome) {
    self.entries = entries
    self.outcome = outcome
  }

  /// Whether anything got worse, or may have.
  package var isWorse: Bool { entries.contains { $0.isWorse } || !openChanges.isEmpty }

  /// The input problems that fail the run, for each side that has some.
  package var problems: [ProblemReport] = []
  /// The input problems that only an earlier commit has. Their files are among the `uncompared`.
  package var repaired: [ProblemReport.Problem] = []

  /// The result of the run, which decides its last line and its exit status.
  package enum Outcome { case passed, failed, incomplete }
}

extension Summary {
  /// Returns the headline with the evidence that another summary lacks, and without any advice.
  fileprivate func evidence(besides other: Summary?, withTopology: Bool) -> Summary {
    var result = Summary(standing: standing, headline: headline)
    result.demands = demands
    result.isSurvival = isSurvival
    result.source = source == other?.source ? nil : source
    result.readAs = withTopology && readAs != other?.readAs ? readAs : nil
    result.notRead = notRead.filter { other?.notRead.contains($0) != true }
    result.incidentalKeys = incidentalKeys
    result.now = now == other?.now ? nil : now
    // The headlines of a cluster that is down on both sides say nothing about the change.
    result.onceFixed =
      headline == other?.headline && onceFixed != other?.onceFixed ? onceFixed : nil
    result.awaitsRepair = awaitsRepair
    // A typical topology would read as reassurance beside a verdict that the change has lost.
    let isNew = other == nil || other?.hypothetical != nil && hypothetical != other?.hypothetical
    result.hypothetical = isNew ? hypothetical : nil
    result.assumed = assumed.filter { other?.assumed.map(\.text).contains($0.text) != true }
    result.unknown = unknown.filter { other?.unknown.map(\.text).contains($0.text) != true }
    return result
  }
}
