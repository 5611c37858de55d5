internal import ClusterModel
package import FaultTolerance
package import OutputSupport
internal import Syntax

/// The result of `haplan status`: each cluster's designed and current fault tolerance.
package struct StatusReport {
  /// The outcome of querying one kubeconfig context.
  package struct Query {
    /// The context as the user gave it; empty for the current one.
    let context: String
    /// Whether the cluster answered every request that could change the result.
    package let isComplete: Bool

    package init(context: String, isComplete: Bool) {
      self.context = context
      self.isComplete = isComplete
    }
  }

  /// The clusters to report: all of them, or only the changed ones if there is an earlier report.
  package let clusters: [Assessment]
  /// Whether a service is down, or something is missing and no further failure is tolerated.
  package let isEndangered: Bool
  private let queries: [Query]
  private let previousReport: SavedStatus?
  private let missing: [String]

  package init(_ clusters: [Assessment], queries: [Query], since previousReport: SavedStatus? = nil)
  {
    self.previousReport = previousReport
    self.queries = queries
    self.clusters =
      previousReport.map { previousReport in
        clusters.filter { !previousReport.changes(to: $0).isEmpty }
      } ?? clusters
    isEndangered = clusters.contains(where: \.isAtRisk)
    missing = previousReport?.missing(in: clusters) ?? []
  }

  /// Whether there is an earlier report and nothing has changed since.
  package var isUnchanged: Bool { previousReport != nil && clusters.isEmpty && missing.isEmpty }

  /// Returns the headline, the machines and the evidence of each cluster. Several healthy clusters share one line.
  package func text(on terminal: Terminal) -> [UInt8] {
    let summaries = clusters.map { (assessment: $0, summary: $0.statusSummary) }
    func isWell(_ summary: Summary) -> Bool {
      summary.now == Assessment.everythingIsUp && summary.overallStanding != .fatal
    }
    let well = summaries.filter { isWell($0.summary) }.map(\.assessment.cluster.name)
    let isMany = well.count > 1 && previousReport == nil

    var screen = Screen(on: terminal)
    for (assessment, summary) in summaries where !(isMany && isWell(summary)) {
      let changes = previousReport?.changes(to: assessment).joined(separator: "; ")
      screen.add(summary.heading(name: assessment.cluster.name, on: terminal))
      screen.add(MachineHealthTable(of: assessment.cluster).lines(on: terminal))
      screen.add(labeled: .init("Changed", [changes]) + summary.lines)
    }

    screen.add(
      missing.flatMap { Summary(.open, "no longer in the input").heading(name: $0, on: terminal) })
    if isMany {
      screen.add(
        Summary(.sound, Assessment.everythingIsUp).heading(
          name: well.joined(separator: ", "), on: terminal))
    }
    return screen.bytes
  }

  /// The gauges for a textfile collector.
  package var metrics: [UInt8] { StatusMetrics(clusters, queries: queries).text }

  /// The encoder and schema (`schema status-report`).
  package static var form: JSONForm<StatusReport> {
    .report("The output of haplan status -o json.") {
      $0.key("clusters", .list(of: cluster), "The clusters.") { $0.clusters }
      $0.key("queries", .list(of: query), "The running clusters that were queried.") { $0.queries }
    }
  }

  private static var cluster: JSONForm<Assessment> {
    .object("A cluster.") {
      $0.key("name", .text, "The cluster name.") { $0.cluster.name }
      $0.key("verdict", .text, "The failures it survives when everything is up.") { $0.verdict }
      $0.key("summary", Summary.form) { $0.statusSummary }
      $0.key("conditions", .conditions) { $0.cluster.conditions }
      $0.key("etcd", .etcd) { EtcdFacts($0.cluster) }
      $0.optional("now", .present) { $0.now }
    }
  }

  private static var query: JSONForm<Query> {
    .object("The query of one kubeconfig context.") {
      $0.key("context", .text, "The context; empty for the current one.") { $0.context }
      $0.key("success", .boolean, "Whether every request succeeded.") { $0.isComplete }
    }
  }
}

extension Assessment {
  fileprivate static let everythingIsUp = "everything is up"

  /// Whether the input shows what is running, and not only config.
  private var hasLiveState: Bool { now != nil }

  /// Whether a service is down, or is close to going down.
  fileprivate var isAtRisk: Bool {
    isEndangered || etcdRejectsWrites || cluster.needsUrgentMaintenance
      || !failedWebhooks.isEmpty || reportedError?.provesOutage == true
  }

  /// Whether a machine or component is down because of a failure, rather than for maintenance.
  private var hasFailedComponent: Bool { !cluster.failures.isEmpty }

  /// Whether the input gives the number of control-plane nodes and the location of etcd.
  private var isTopologyKnown: Bool { !cluster.hasSupposed }

  private var etcdRejectsWrites: Bool { cluster.refusal != nil }

  /// The error message in the input, if it is the first fault to repair.
  private var reportedError: KnownError? {
    if case .reported(let error, _) = damage { error } else { nil }
  }

  /// The blocking webhooks that are down, even if every service is up.
  private var failedWebhooks: [Dependency] {
    cluster.dependencies.filter { $0.kind == .webhook && $0.hasFailed }
  }

  /// A clause for each webhook whose pods are all on one machine and would block their own replacement.
  private var irreplaceablePodClauses: [String] {
    cluster.dependencies.filter { $0.kind == .webhook }.compactMap { webhook in
      let needsManualRecovery = webhook.recovery != nil
      guard needsManualRecovery, webhook.replicas.count == 1,
        let machine = webhook.replicas[0].machine
      else {
        return nil
      }
      return "webhook \(webhook.name) runs only on \(machine), and cannot restart without it"
    }
  }

  /// A clause for each machine whose loss would disconnect the kubelets on other machines.
  private var dependentKubeletClauses: [String] {
    guard hasLiveState else { return [] }
    return elements(of: .machine).compactMap { machine in
      let names = kubeletsCutOff(by: [machine])
      return names.isEmpty
        ? nil : "the kubelet on \(Words.few(names)) cannot do without \(machine.name)"
    }
  }

  /// The design's summary plus the present state. Urgent trouble replaces the headline, and any other
  /// state goes into the `Now` line.
  fileprivate var statusSummary: Summary {
    let design = designSummary
    var summary = addingHealth(to: design)

    let isUrgent = reportedError != nil || isAtRisk || hasFailedComponent
    let trouble = troubleSentence
    // A config that cannot start keeps its headline, whatever is down now.
    guard let trouble, isUrgent, !design.reportsStartupFailure else {
      summary.now = nowLine(trouble: trouble)
      return summary
    }

    let isDesignTolerant = isTopologyKnown && design.standing != .fatal
    summary.replaceHeadline(
      with: trouble, toleranceAfterRepair: isDesignTolerant ? design.headline : nil)
    return summary
  }

  /// Returns the design's summary with the standing, caveats and next steps of the running cluster.
  private func addingHealth(to design: Summary) -> Summary {
    // The summary that `haplan check` prints, without its slow search for a fix.
    let checkSummary = summaryWithoutFix
    let standing = presentStanding(designed: design.standing)
    let assumed = design.assumed + [cluster.dumpAssumption].compactMap(\.self)
    let unknown = healthQuestions.map(\.unknown) + checkSummary.unknown
    let next = Array(statusSteps(from: checkSummary).uniqued.prefix(NextSteps.limit))

    return Summary(
      standing: standing, headline: design.headline, unmet: design.unmet, errors: design.errors,
      source: design.source, readAs: design.readAs, notRead: design.notRead,
      onceFixed: design.onceFixed, hypothetical: design.hypothetical, assumed: assumed,
      unknown: unknown, unasked: checkSummary.unasked, notChecked: uncheckedHealth, next: next,
      demands: design.demands, isSurvival: design.isSurvival, incidentalKeys: design.incidentalKeys)
  }

  /// Returns the design's standing, lowered to `fatal` if the cluster is at risk, or to `open` (undecided)
  /// if its health is unknown.
  private func presentStanding(designed: VerdictLevel) -> VerdictLevel {
    if isAtRisk { return .fatal }
    if designed == .sound, !isHealthKnown { return .open }
    return designed
  }

  /// Whether the input shows the state of every API server and of the datastore.
  private var isHealthKnown: Bool {
    guard hasLiveState, reportedError == nil, cluster.failedRequests.isEmpty else { return false }

    let isStoreKnown = cluster.etcd.isComplete || cluster.stated.otherDatastore != nil
    return isStoreKnown && cluster.stated.presence.unconfirmed.doubts.isEmpty
  }

  /// The unconfirmed components and failed requests, each with the step that would resolve it.
  private var healthQuestions: [(unknown: Unknown, step: NextStep)] {
    var questions = cluster.stated.presence.unconfirmed.doubts
    // A failed request for a component's state is reported through that component instead.
    for request in cluster.failedRequests where request.affects.isEmpty {
      questions.append((.failedRequest(reason: request.reason), .collect(remedy: request.remedy)))
    }
    return questions
  }

  /// The parts whose state was not queried: load balancers, and the API if only hosts were collected.
  private var uncheckedHealth: [Unchecked] {
    let hasOnlyHosts = cluster.stated.site?.hasHosts == true && !cluster.formats.contains(.nodeDump)
    let balancers = hasLiveState ? cluster.unseenBalancers : []
    return hasOnlyHosts ? [.api] + balancers : balancers
  }

  /// Everything that is down or needs maintenance, or `nil` if there is nothing.
  private var troubleSentence: String? {
    // Skip the webhook that the design's headline already names.
    let inHeadline = Headline(self).failedDependency
    let webhooks = failedWebhooks.filter { $0.failure != inHeadline?.failure }
    let webhookOutage = webhooks.isEmpty ? nil : webhooks.outageSentence

    let outages = [reportedError?.meaning, webhookOutage, outageSentence].compactMap(\.self)
    let clauses = outages + cluster.maintenanceClauses
    return clauses.isEmpty ? nil : clauses.joined(separator: "; ")
  }

  /// The state to report if no trouble was found; `nil` if a webhook is down.
  private var noTroubleSentence: String? {
    guard failedWebhooks.isEmpty else { return nil }
    guard hasLiveState else { return "the input does not show what is running" }
    return isHealthKnown && cluster.unseenBalancers.isEmpty
      ? Self.everythingIsUp : "nothing is known to be down"
  }

  /// Returns the `Now` line: the present state, and the machines that a webhook or a kubelet requires.
  private func nowLine(trouble: String?) -> String? {
    let state = [trouble ?? noTroubleSentence].compactMap(\.self)
    let clauses = state + irreplaceablePodClauses + dependentKubeletClauses
    return clauses.isEmpty ? nil : clauses.joined(separator: "; ")
  }

  /// Returns the `Next` steps. A repair comes first, and otherwise the questions about health do.
  private func statusSteps(from summary: Summary) -> [NextStep] {
    let questions = healthQuestions.map(\.step)
    let needsRepair = damage != nil
    if needsRepair { return summary.next + questions }
    if !hasLiveState { return questions + summary.next }

    var steps = questions + summary.next.filter { !$0.isAboutDesign }
    let presence = cluster.stated.presence
    let isQueriedWithoutSSH = presence.query != nil && presence.hosts.isEmpty
    let foundNoBalancer = summary.unknown.contains(.clientAccess(balancersFound: 0))
    if isQueriedWithoutSSH, foundNoBalancer {
      steps.append(.collect(remedy: "pass --ssh with the load balancer hosts"))
    }
    return steps
  }

  /// The things that are missing now and their consequence; `nil` if nothing is known to be missing.
  private var outageSentence: String? {
    guard hasLiveState else { return nil }
    if let presentSentence { return presentSentence }

    // No outage is known, but an etcd member that cannot vote also lowers the fault tolerance.
    let clauses = cluster.nonVoters.map(\.clause)
    if clauses.isEmpty { return nil }
    let remainingTolerance = confirmedMargin.spoken(nil)
    return "\(Words.listed(clauses)): \(remainingTolerance)"
  }
}

extension Summary {
  /// Whether a component rejects its config, so that the fault tolerance applies only after a fix.
  fileprivate var reportsStartupFailure: Bool { onceFixed != nil && !awaitsRepair }

  /// Makes the headline report present trouble instead of the failures that the cluster survives.
  fileprivate mutating func replaceHeadline(with trouble: String, toleranceAfterRepair: String?) {
    headline = trouble
    isSurvival = false
    onceFixed = toleranceAfterRepair
    awaitsRepair = true
  }
}

extension NextStep {
  /// Whether the step asks for failure domains or has config to paste. `status` leaves those to `check`.
  fileprivate var isAboutDesign: Bool {
    switch self {
    case .placeMachines, .placeDependencies: true
    default: !settings.isEmpty
    }
  }
}

extension JSONForm<ComponentHealth> {
  fileprivate static var health: Self {
    .object("The state of an etcd member or API server.") {
      $0.key("name", .text, "Its type and name, such as etcd-member:m1.") { $0.identifier }
      $0.key("state", .word, "Only up counts toward a yes from can-drain.") { $0.word }
      $0.optional("evidence", .text, "The evidence that it is up.") { $0.evidence?.spoken }
      $0.optional("reason", .text, "The reason why it is unconfirmed.") { $0.doubt?.reason }
      $0.optional("next", .text, "The step that would confirm it.") { $0.doubt?.remedy }
    }
  }
}

extension JSONForm<Assessment> {
  /// The encoder for a cluster's current state.
  static var present: Self {
    .object("The current state: failed components and the remaining fault tolerance.") {
      $0.key(
        "gone",
        .list(
          of: .object("A machine or component that is down or cordoned.") {
            $0.key("name", .text, "Its type and name, such as node:m1.") { (outage: Outage) in
              outage.identifier
            }
            $0.key("why", .text, "The evidence.") { (outage: Outage) in outage.reason }
          }), "The machines and components that are down or cordoned."
      ) { $0.cluster.stated.outages ?? [] }
      $0.key("components", .list(of: .health), "The etcd members and API servers.") {
        $0.cluster.stated.presence.components
      }
      $0.key("verdict", .text, "The failures that the cluster survives now.") { $0.verdict }
      $0.key("services", TableJSON.services, "The control-plane services.") { $0 }
    }
  }
}
