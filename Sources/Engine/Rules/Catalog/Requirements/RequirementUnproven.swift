import ClusterModel
import FaultTolerance
import Syntax

struct RequirementUnproven: Rule {
  static let about = RuleMetadata(
    name: "requirement-unproven", category: .requirements, grades: [.unverified],
    summary: "A requirement can be neither confirmed nor refuted, because a fact is missing.",
    rationale: """
      A requirement that was not verified must not look like one that is met. For example, two \
      load balancers without a zone may both be in the same zone, and an endpoint that nothing is \
      known to serve may be one machine. A guess, a placeholder or a value that a fix made up proves nothing until you \
      confirm it. A documented default, such as stacked etcd, needs no confirmation. Neither does an \
      assumption that can only understate the fault tolerance.
      """,
    remedy: "Provide the fact that the finding names.",
    sources: ["the requirements in the cluster spec, in .haplan.yaml, or from --survive"],
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked",
          "loadBalancers: {count: 2, kind: haproxy, vip: 10.0.0.4}",
          "requirements: {survive: [1 machine, ⟦1 zone⟧]}")),
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 3, endpoint: 10.0.0.4:6443}", "etcd: stacked",
          "requirements: {survive: [⟦1 machine⟧]}")),
      .good(
        ExampleCluster.spec(
          "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked", "loadBalancers:",
          "  - {name: lb-1, kind: haproxy, vip: 10.0.0.4, domains: {zone: a}}",
          "  - {name: lb-2, kind: haproxy, vip: 10.0.0.4, domains: {zone: b}}",
          "requirements: {survive: [1 machine, 1 zone]}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    if view.assessment.requirements.isEmpty { return [] }
    // If no requirement was understood, the cluster states none.
    let requirements = cluster.stated.requirements
    // requirement-level-unknown reports these.
    let undefined =
      requirements?.uncheckable(cluster.levels, hasBalancers: !cluster.balancers.isEmpty) ?? []
    let open = view.assessment.requirements.filter { outcome in
      outcome.status == .notProven && !undefined.contains { $0.span == outcome.span }
    }
    return open.compactMap { outcome in
      var violation = violation(of: outcome, view)
      violation?.risk = outcome.risk
      if case .topic(.unreadSetting)? = violation?.need {
        violation?.related += cluster.missingFacts(on: .unreadSetting).map {
          .init("not read", at: $0.span)
        }
      }
      return violation
    }
  }

  private func violation(of outcome: RequirementOutcome, _ view: ClusterView) -> Violation? {
    if let doubt = outcome.doubt {
      var violation = view.violation(
        "requirement \"\(outcome.risk.subject)\" cannot be proven: \(doubt.reason)",
        ofRequirementAt: outcome.span)
      (violation.help, violation.need) = (Self.generalHelp, doubt.need)
      if ![violation.span, view.cluster.anchor].contains(doubt.span) {
        let label = if case .madeUp = doubt.kind { "made up by a fix" } else { "not confirmed" }
        violation.related.append(.init(label, at: doubt.span))
      }
      return violation
    }

    switch outcome.kind {
    case .survive(let entry, .unknown(let reason)): return survive(entry, reason, view)
    case .maintenance(_, .unknown(let reason)):
      let entry = view.cluster.stated.requirements?.allFailuresToSurvive.last
      return entry.map { survive($0, reason, view) }
    case .takeover(let limit, let latest):
      return takeover(Located(limit, outcome.span), known: latest, view)
    case .certificateOrBackup(let result):
      var violation = view.violation(
        "requirement \"\(result.key) \(result.limit.value)\" cannot be proven: \(result.detail)",
        ofRequirementAt: outcome.span)
      violation.help = result.help
      return violation
    // requirement-level-unknown reports missing failure rates.
    case .survive, .maintenance, .availability: return nil
    // description-key-unread reports these.
    case .unread: return nil
    }
  }

  private func survive(_ entry: Requirements.Survive, _ reason: String, _ view: ClusterView)
    -> Violation
  {
    let assessment = view.assessment
    let cluster = view.cluster
    var missing = reason
    var topic = Self.missingTopic(in: view)
    let level = entry.failures.map(\.className).first { !assessment.unplaced(at: $0).isEmpty }
    if let level, assessment.status(of: entry.service) == .works {
      let names = assessment.unplaced(at: level).map(\.name)
      let shown = Words.few(names)
      missing = "\(shown) \(names.count == 1 ? "has" : "have") no \(DomainType(level).noun)"
      topic = .failureDomains
    } else if let unread = view.assessment.doubts.first(where: \.isAboutUnreadEtcd) {
      (missing, topic) = (unread.reason, .unreadSetting)
    }

    var violation = view.violation(
      "requirement \"\(entry.failures.described)\" cannot be proven: \(missing)",
      ofRequirementAt: entry.span)
    if cluster.stated.managedProvider == nil {
      violation.need = topic.map(Need.topic)
      violation.help = Self.generalHelp
    } else {
      violation.help =
        "exempt managed control planes from the requirement, or suppress this finding"
    }
    return violation
  }

  /// Returns the first kind of fact without which no failure can be evaluated, if one is missing.
  private static func missingTopic(in view: ClusterView) -> MissingFact.Topic? {
    let cluster = view.cluster
    if !cluster.isControlPlaneComplete { return .nodeCount }
    if !cluster.etcd.isComplete { return .members }
    if cluster.apiServers.contains(where: { $0.servers.unknownReason != nil }) {
      return .etcdEndpoints
    }
    if cluster.etcd.members.contains(where: \.hasUnknownMachine) { return .machines }
    return nil
  }

  private func takeover(_ limit: Located<Int64>, known: [Component: Double], _ view: ClusterView)
    -> Violation?
  {
    // The startup error is the finding.
    let failsToStart =
      view.cluster.hasStartupFailure && view.assessment.status(of: .controlPlane) == .down
    guard !failsToStart, let component = Component.electing.first(where: { known[$0] == nil })
    else { return nil }
    let program = component.program
    let isAlone =
      view.cluster.isControlPlaneComplete && view.cluster.invocations(of: component).count == 1
    let unread = view.cluster.missingFacts(on: .unreadSetting).first
    let isElectionOff = view.cluster.invocations(of: component).contains {
      LeaderElection($0).elect.value == false
    }
    let (reason, need): (String, Need) =
      if isAlone {
        ("\(program) has no standby", .edit("run \(program) on at least 2 nodes"))
      } else if let unread {
        (unread.message, .topic(.unreadSetting))
      } else if isElectionOff {
        ("\(program) elects no leader", .edit("set --leader-elect=true on every \(program)"))
      } else if view.assessment.lacksOnlyEtcdTimings(forTakeoverOf: component) {
        ("etcd's timings are unknown", .timings)
      } else {
        ("the leader election timings of \(program) are unknown", .timings)
      }

    var violation = view.violation(
      "takeover requirement of \(GoDuration.format(limit.value)) cannot be proven: \(reason)",
      ofRequirementAt: limit.span)
    (violation.help, violation.need) = (Self.generalHelp, need)
    return violation
  }

  /// The help if no step provides the fact, as for a file that describes several clusters.
  private static let generalHelp =
    "add the missing config, or state the fact in a spec; `haplan table` lists all unknowns"

}

extension Doubt {
  /// Whether the user has to state the datastore, or the etcd members that the API servers list.
  fileprivate var isAboutUnreadEtcd: Bool {
    guard case .unknownSetting(let setting) = kind, case .topic(.unreadSetting) = need else {
      return false
    }
    return !setting.decidesOnlyFailover
  }
}
