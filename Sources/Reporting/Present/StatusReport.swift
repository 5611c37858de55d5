internal import ClusterModel
package import FaultTolerance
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

  fileprivate var isAtRisk: Bool {
    isEndangered || cluster.refusal != nil || cluster.needsUrgentMaintenance
      || !failedWebhooks.isEmpty || reportedError?.provesOutage == true
  }

  private var reportedError: KnownError? {
    if case .reported(let error, _) = damage { error } else { nil }
  }

  /// The blocking webhooks that are down, even if every service is up.
  private var failedWebhooks: [Dependency] {
    cluster.dependencies.filter { $0.kind == .webhook && $0.hasFailed }
  }

  /// A clause for each webhook whose pods are all on one machine and would block their own replacement.
  private var irreplaceablePodClauses: [String] {
    cluster.dependencies.filter { $0.kind == .webhook && $0.recovery != nil }.compactMap {
      webhook in
      guard webhook.replicas.count == 1, let machine = webhook.replicas[0].machine else {
        return nil
      }
      return "webhook \(webhook.name) runs only on \(machine), and cannot restart without it"
    }
  }

  /// A clause for each machine that the kubelet of another one cannot do without.
  private var dependentKubeletClauses: [String] {
    guard now != nil else { return [] }
    return elements(of: .machine).compactMap { machine in
      let names = kubeletsCutOff(by: [machine])
      return names.isEmpty
        ? nil : "the kubelet on \(Words.few(names)) cannot do without \(machine.name)"
    }
  }

  /// The summary with the present state in it. If the cluster is at risk, that becomes the headline.
  fileprivate var statusSummary: Summary {
    let (design, common) = (designSummary, summaryWithoutFix)
    let doubts = cluster.stated.presence.unconfirmed.doubts
    let failures = cluster.failedRequests.filter(\.affects.isEmpty)
    let isStoreKnown = cluster.etcd.isComplete || cluster.stated.otherDatastore != nil
    let isProven =
      doubts.isEmpty && cluster.failedRequests.isEmpty && now != nil && isStoreKnown
      && reportedError == nil
    let named = Headline(self).failedDependency
    let webhooks = failedWebhooks.filter { $0.failure != named?.failure }
    let clauses =
      [reportedError?.meaning, webhooks.isEmpty ? nil : webhooks.outageSentence, outageSentence]
      .compactMap(\.self)
      + cluster.maintenanceClauses
    let trouble = clauses.isEmpty ? nil : clauses.joined(separator: "; ")
    let leads = reportedError != nil || isAtRisk || !cluster.failures.isEmpty
    let headline = leads && design.onceFixed == nil ? trouble : nil
    let isSurvivable = design.standing != .fatal && !cluster.hasSupposed
    let unseen = now == nil ? [] : cluster.unseenBalancers
    let calm =
      now == nil
      ? "the input does not show what is running"
      : isProven && unseen.isEmpty ? Self.everythingIsUp : "nothing is known to be down"
    let present =
      [trouble ?? (failedWebhooks.isEmpty ? calm : nil)].compactMap(\.self)
      + irreplaceablePodClauses + dependentKubeletClauses
    let standing: VerdictLevel =
      isAtRisk ? .fatal : !isProven && design.standing == .sound ? .open : design.standing
    let questions = doubts.map(\.step) + failures.map { .collect(remedy: $0.remedy) }
    // Config to paste and failure domains are about the design, which `check` asks for.
    let lacksBalancers =
      cluster.stated.presence.query != nil
      && common.unknown.contains(.clientAccess(balancersFound: 0))
    let brief =
      common.next.filter { step in
        switch step {
        case .placeMachines, .placeDependencies: false
        default: step.settings.isEmpty
        }
      }
      + (lacksBalancers && cluster.stated.presence.hosts.isEmpty
        ? [.collect(remedy: "pass --ssh with the load balancer hosts")] : [])
    let steps =
      (damage == nil ? questions + (now == nil ? common.next : brief) : common.next + questions)
      .uniqued
    return Summary(
      standing: standing, headline: headline ?? design.headline, unmet: design.unmet,
      errors: design.errors, source: design.source, readAs: design.readAs, notRead: design.notRead,
      now: headline == nil ? (present.isEmpty ? nil : present.joined(separator: "; ")) : nil,
      onceFixed: headline != nil && isSurvivable ? design.headline : design.onceFixed,
      hypothetical: design.hypothetical,
      assumed: design.assumed + [cluster.dumpAssumption].compactMap(\.self),
      unknown: doubts.map(\.unknown) + failures.map { .failedRequest(reason: $0.reason) }
        + common.unknown,
      unasked: common.unasked,
      notChecked: (cluster.stated.site?.hasHosts == true && !cluster.formats.contains(.nodeDump)
        ? [.api] : []) + unseen,
      next: Array(steps.prefix(NextSteps.limit)), demands: design.demands,
      isSurvival: headline == nil && design.isSurvival, awaitsRepair: headline != nil,
      incidentalKeys: design.incidentalKeys)
  }

  /// The things that are missing now and their consequence; `nil` if nothing is known to be missing.
  private var outageSentence: String? {
    guard now != nil else { return nil }
    if let presentSentence { return presentSentence }
    let clauses = cluster.nonVoters.map(\.clause)
    return clauses.isEmpty ? nil : "\(Words.listed(clauses)): \(confirmedMargin.spoken(nil))"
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
