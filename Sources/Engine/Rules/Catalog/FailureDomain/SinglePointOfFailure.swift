import ClusterModel
import FaultTolerance
import Syntax

/// Reports the `x` summaries that no other rule accounts for, so that none passes silently.
struct SinglePointOfFailure: Rule {
  private static let singleDomainGrade = Grade.warning.only(
    "the cluster is in one rack, room or zone, and lists no others")
  private static let outageGrade = Grade.refused.only("the control plane is already down")

  static let about = RuleMetadata(
    name: "single-point-of-failure", category: .failureDomain,
    grades: [.error, singleDomainGrade, .unrequiredDomain, outageGrade],
    summary: "Losing one machine or failure domain takes the control plane down.",
    rationale: """
      Replicas protect only against the failures that they do not share: three nodes in one zone, \
      or on one datastore, fail together. This rule gives every summary marked `x` a finding. It \
      stays silent if a more specific rule, or an unmet requirement, reports the same cause.
      """,
    remedy: """
      Run `haplan improve` for the smallest change. If the risk is accepted, suppress the finding \
      and give the reason.
      """,
    sources: ["kubernetes.io, Running in multiple zones"],
    tradeoff: .fewDomains,
    examples: [
      .bad(ExampleCluster.spec("controlPlane: {zones: {⟦a: 3⟧}}", "etcd: stacked")),
      .bad(
        ExampleCluster.spec(
          "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked", "loadBalancers:",
          "  - {name: lb-1, kind: haproxy, vip: 10.0.0.4, domains: {zone: ⟦a⟧}}",
          "  - {name: lb-2, kind: haproxy, vip: 10.0.0.4, domains: {zone: a}}")),
      .good(ExampleCluster.spec("controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let outage = view.assessment.status(of: .controlPlane) == .down ? outageViolations(view) : []
    return outage + singlePointViolations(view)
  }

  // MARK: Single points

  private func singlePointViolations(_ view: ClusterView) -> [Violation] {
    let (cluster, assessment) = (view.cluster, view.correctedAssessment)
    let losesDomain = cluster.levels.contains {
      assessment.tolerance(against: .domain($0)).hasSinglePointOfFailure
    }
    guard assessment.standing == .fatal || cluster.isControlPlaneComplete && losesDomain else {
      return []
    }

    // Webhooks and certificates have rules of their own for the outages that they cause.
    let points = assessment.singlePointsOfFailure(of: .controlPlane).certain.filter { point in
      !assessment.dependencies(stopping: .controlPlane, afterFailing: [point])
        .contains { $0.kind == .webhook || $0.kind == .certificate }
    }
    let machines = points.filter { $0.failureClass == .machine }

    let domainViolations = cluster.levels.compactMap { level -> Violation? in
      guard let grade = Self.grade(for: assessment.domainRisk(at: level)) else { return nil }

      // A machine that is a single point of failure makes its failure domains one too.
      let domains = points.filter {
        $0.failureClass == .domain(level) && (machines.isEmpty || isFaultOfPlacement($0, view))
      }
      return violation(domains, grade: grade, view)
    }
    return [violation(machines, grade: .error, view)].compactMap(\.self) + domainViolations
  }

  private static func grade(for risk: DomainRisk) -> Grade? {
    switch risk {
    case .fault: .error
    case .notRequired: .unrequiredDomain
    case .singleDomain: singleDomainGrade
    case .assumed: nil
    }
  }

  /// Returns whether a failure domain takes down a service by holding several of its replicas.
  private func isFaultOfPlacement(_ domain: Element, _ view: ClusterView) -> Bool {
    let etcd = view.cluster.etcd
    let voters = view.voterDistribution(of: etcd, at: domain.failureClass.name).voters
    return voters.contains { $0.domain == domain.name && $0.count > max(1, etcd.tolerance) }
      || holdsAllBalancerMachines(domain, view.cluster)
  }

  /// Returns whether there are several load balancers on machines of their own, all in `domain`. The
  /// findings about etcd, the API servers and the requirements do not say that.
  private func holdsAllBalancerMachines(_ domain: Element, _ cluster: Cluster) -> Bool {
    cluster.balancers.count > 1 && placeOfAllBalancers(in: domain, cluster) != nil
      && !cluster.balancers.contains { $0.node.map(cluster.isControlPlaneNode) == true }
  }

  private func holdsAllNodes(_ domain: Element, _ cluster: Cluster) -> Bool {
    cluster.controlPlaneNodes.allSatisfy { node in
      node.domains.contains { $0.level == domain.failureClass.name && $0.names == [domain.name] }
    }
  }

  /// Returns the violation for single points of one type, unless others report all of them.
  private func violation(_ points: [Element], grade: Grade, _ view: ClusterView) -> Violation? {
    guard let failureClass = points.first?.failureClass else { return nil }

    let assessment = view.correctedAssessment
    let isMachine = failureClass == .machine
    let noun = Words.noun(of: failureClass)

    let isCovered = isCoveredByRequirement(points, view)
    func unreported(_ points: [Element], _ cause: OutageCause) -> [Element] {
      isCovered || points.isEmpty || isReportedElsewhere(cause, failureClass, atLeast: grade, view)
        ? [] : points
    }
    let ofEtcd = points.filter { assessment.afterFailing([$0])[.etcdQuorum] == .down }
    let openForEtcd = unreported(ofEtcd, isMachine ? .etcdMachine : .etcdDomain)
    let others = points.filter { !ofEtcd.contains($0) }
    let open =
      (openForEtcd + unreported(others, isMachine ? .otherMachine : .otherDomain)
      + points.filter { holdsAllBalancerMachines($0, view.cluster) }).uniqued
    guard let first = open.first else { return nil }

    let names = open.map(\.name)
    let few = Words.few(names, limit: 3)
    let subject =
      if isMachine {
        few
      } else if open.count == 1 {
        Words.named(noun, names)
      } else {
        "\(Words.plural(noun)) \(few)"
      }
    let balancers = openForEtcd.contains(first) ? nil : placeOfAllBalancers(in: first, view.cluster)
    let unnamed = isMachine ? view.cluster.unnamedSubject(for: names) : nil
    let claim =
      unnamed.map { "\($0) is" }
      ?? "\(subject) \(open.count == 1 ? "is" : "are each")"
    var violation = Violation(
      "\(claim) a single point of failure",
      at: balancers ?? view.cluster.definitionSpan(of: first) ?? view.cluster.anchor)
    violation.risk = Risk(failureClass.name, names: unnamed == nil ? names : [], extent: open.count)
    let effect =
      balancers == nil ? effect(ofLosing: first, assessment) : "makes the API unavailable"
    violation.label = "losing \(unnamed == nil ? first.name : "one node") \(effect)"
    if grade == Self.singleDomainGrade {
      violation.help = help(first, view)
    } else {
      violation.setTopologyHelp(help(first, view))
    }
    if let cause = assessment.dependencies(stopping: .controlPlane, afterFailing: [first]).first {
      violation.related = [Violation.Related(cause.failure, at: cause.span)]
      // `improve` cannot move a dependency.
      violation.help = "make \(cause.name) survive the loss of any 1 \(noun)"
      // A change of topology becomes the help only once it is known to resolve the finding.
      if let advice = view.advice, advice.topology == nil { violation.help = advice.text }
    }
    if balancers != nil {
      violation.notes = ["every load balancer is in \(Words.named(noun, [first.name]))"]
      violation.help = "run load balancers in at least 2 \(Words.plural(noun))"
    }
    if !isMachine, view.assessment.elements(of: failureClass).count == 1,
      view.cluster.stated.requirements == nil
    {
      violation.notes.append(
        "if one \(noun) is intended, set `requirements: {survive: [1 machine]}`")
    }
    let guess = assessment.guessBehindFailure { other in
      other.singlePointsOfFailure(of: .controlPlane).certain.contains {
        $0.failureClass == failureClass
      }
    }
    if let guess {
      violation.isUnconfirmed = true
      violation.notes.append("this depends on which machine is which: \(guess.reason)")
    }
    violation.causes = view.causes(ofLosing: [first])
    violation.grade = grade
    violation.basis = view.cluster.controlPlaneBasis
    violation.dependsOnMembers = open.allSatisfy {
      openForEtcd.contains($0) && !holdsAllNodes($0, view.cluster)
    }
    return violation
  }

  /// Returns the location that assigns the first load balancer to `domain`, if all are in it.
  private func placeOfAllBalancers(in domain: Element, _ cluster: Cluster) -> Span? {
    let places = cluster.balancers.map { balancer in
      cluster.places(balancer.domains, on: balancer.node).first {
        $0.level == domain.failureClass.name && $0.names == [domain.name]
      }
    }
    return places.contains { $0 == nil } ? nil : places.first??.span
  }

  private func effect(ofLosing point: Element, _ assessment: Assessment) -> String {
    let states = assessment.afterFailing([point])
    return switch Service.allCases.first(where: { states[$0] == .down }) {
    case .etcdQuorum: "loses etcd quorum"
    case .apiWrite: "makes the API unavailable"
    case .nodeHeartbeats: "cuts kubelets off from the API"
    case .scheduling: "stops scheduling"
    case .reconciliation: "stops the controllers"
    case .controlPlane, nil: "takes the control plane down"
    }
  }

  private func help(_ point: Element, _ view: ClusterView) -> String {
    let name = point.failureClass.name
    let command =
      "run `haplan improve --survive \(ShellWord.quoted("1 " + name))` for the smallest change"
    guard point.failureClass != .machine else { return command }

    let spread =
      "spread the control plane over 3 \(Words.plural(Words.noun(of: point.failureClass)))"
    // `improve` cannot move a dependency.
    guard view.cluster.dependencies.isEmpty else { return spread }

    let isOnly = view.assessment.elements(of: point.failureClass).count == 1
    return isOnly ? "\(spread); \(command)" : command
  }

  // MARK: Other findings for the same cause

  /// Returns whether requirement-unmet reports the loss of one of these points.
  private func isCoveredByRequirement(_ points: [Element], _ view: ClusterView) -> Bool {
    view.correctedAssessment.requirements.map(\.witness).contains { witness in
      guard witness.count == 1 else { return false }
      return points.contains { point in
        point == witness[0] || point.failureClass == .machine && point.name == witness[0].name
      }
    }
  }

  /// Returns whether another rule reports this cause, at least as severely as this rule would. Ignored
  /// rules count too, so that ignoring one of them does not make this rule take its place.
  private func isReportedElsewhere(
    _ cause: OutageCause, _ failureClass: FailureClass, atLeast own: Grade, _ view: ClusterView
  ) -> Bool {
    // lb-out-of-reach names the machines to which the VIP cannot move.
    if [.otherMachine, .otherDomain].contains(cause), !view.cluster.holdersOutsideVIPNetwork.isEmpty
    {
      return true
    }
    let least = own.severity(in: view.profile) ?? .note
    let places = Set(view.cluster.places.filter { $0.level == failureClass.name }.map(\.span))
    return Catalog.rules.contains { rule in
      let about = rule.about
      guard cause.isNamed(by: about, canStopService: about.grades.contains(where: \.canStopService))
      else {
        return false
      }
      return view.violations(of: rule).contains { violation in
        let grade = violation.grade ?? about.grades.first
        // The labels of a node list share one location.
        let isOtherType =
          violation.risk.type != failureClass.name
          && view.cluster.levels.contains(violation.risk.type)
        return cause.isNamed(by: about, canStopService: grade?.canStopService == true)
          && grade?.severity(in: view.profile).map { $0 >= least } == true
          && (failureClass == .machine || places.contains(violation.span) && !isOtherType)
      }
    }
  }

  // MARK: An outage

  /// Returns a violation for a control plane that is down, unless another rule reports an error.
  private func outageViolations(_ view: ClusterView) -> [Violation] {
    let isReportedElsewhere =
      view.cluster.hasStartupFailure
      || Catalog.rules.contains { rule in
        rule != Self.self
          && view.violations(of: rule).contains {
            let grade = $0.grade ?? rule.about.grades[0]
            return grade.severity(in: view.profile) == .error && rule.about.accountsForOutage(grade)
          }
      }
    let service = Service.allCases.first { view.assessment.status(of: $0) == .down }
    guard !isReportedElsewhere, let service else { return [] }
    var violation = Violation(
      "the control plane is down with this config (unavailable: \(service.spoken))",
      at: view.cluster.controlPlaneStatedAt ?? view.cluster.anchor)
    violation.grade = Self.outageGrade
    violation.risk = Risk("outage")
    violation.help = "run `haplan table` to see which components are missing"
    return [violation]
  }
}
