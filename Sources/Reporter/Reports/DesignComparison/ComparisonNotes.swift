internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Syntax

/// The notes below a comparison, of which there are at most two.
extension DesignComparison {
  /// Returns the notes that have something to say. `isDetailed` adds the limits of the other failover times.
  func notes(isDetailed: Bool) -> [String] {
    // A plan states its own assumptions and risks.
    if designs.contains(where: { $0.cost != nil }) { return [] }

    let limits = [
      note("Assumed") { (premises ?? []) + $0.assumptions },
      note("Not covered") { design in
        design.omissions(isGenerated: premises != nil) + (isDetailed ? design.failoverRisks : [])
      },
    ].compactMap(\.self)
    let slowerColumns = designs.indices.filter { designs[$0].failover?.domainSeconds != nil }
    guard let level = slowerColumns.first.flatMap({ designs[$0].failover?.level }) else {
      return limits
    }

    let slowerFailover =
      "With \(phrase(forDesigns: slowerColumns.map { names[$0] })), controller failover takes longer after the loss of "
      + "a \(DomainType(level).noun), because the standby then also waits for a lost etcd member."
    return [slowerFailover] + (limits.isEmpty ? [] : [limits.joined(separator: " ")])
  }

  /// Returns a note that has each clause once. Those that apply to all designs come first, and the others name theirs.
  private func note(_ label: String, clauses: (ComparedDesign) -> [String]) -> String? {
    let owned = zip(designs, names).flatMap { design, name in
      clauses(design).uniqued.map { (text: $0, owner: name) }
    }
    let texts = owned.grouped(by: \.text).sorted { $0.count > $1.count }.map { group in
      group[0].text
        + (group.count == designs.count ? "" : " (\(phrase(forDesigns: group.map(\.owner))))")
    }
    return texts.isEmpty ? nil : "\(label): \(texts.joined(separator: "; "))."
  }

  /// Returns a phrase for some of the designs, which is their etcd topology if no other design has it.
  private func phrase(forDesigns owners: [String]) -> String {
    let topologies = figures("topology")
    for topology in ["stacked", "external"] {
      let designs = names.indices.filter { topologies[$0]?.text == topology }.map { names[$0] }
      if owners.count > 1, designs == owners { return "\(topology) etcd" }
    }
    return Words.listed(owners)
  }
}

extension ComparedDesign {
  fileprivate var assumptions: [String] {
    var clauses = [described.typicalTopology.map { "a typical topology, \($0.words)" }].compactMap(
      \.self)
    if let source = summary.source { clauses.append("the number of nodes in \(source)") }
    if summary.now != nil { clauses.append("the present failures are repaired") }
    clauses += summary.assumed.map(\.reviewText)

    // The names of the domains would differ between the designs, and so repeat the clause.
    for case .layer2Network(let level, _) in described.reviewAssumptions {
      clauses.append(
        "the VIP can move between \(Words.plural(of: .domain(level))), which needs one layer 2 network or BGP"
      )
    }
    let hasSharedBalancer = assessment.cluster.balancers.contains { $0.kind != .nodeLocal }
    if hasSharedBalancer, assessment.elements(of: .loadBalancer).isEmpty {
      clauses.append("the managed load balancer stays up")
    }
    if described.availabilityWords != nil {
      clauses.append(described.briefFailureRatePhrases.joined(separator: ", "))
    }
    return clauses
  }

  /// Returns what the results leave out. A generated design has no load balancer on purpose.
  fileprivate func omissions(isGenerated: Bool) -> [String] {
    let lacksBalancer = isGenerated || summary.unknown.contains(.clientAccess(balancersFound: 0))
    var clauses = lacksBalancer ? ["the load balancer"] : []
    clauses += summary.unknown.filter { !(lacksBalancer && $0.isAboutClientAccess) }.map(\.text)
    clauses += summary.notChecked.map(\.text)
    if let keys = summary.unreadLine { clauses.append("the unread keys \(keys)") }
    if assessment.cluster.spansSites { clauses.append("latency between sites") }

    for scope in requirements.compactMap(\.scope)
    where !(lacksBalancer && scope == .withoutClientAccess) {
      clauses.append("part of the requirements, which are checked \(scope.qualifier)")
    }
    if described.availabilityWords != nil {
      clauses.append("downtime from other failures, failover or maintenance")
    }
    return clauses
  }

  fileprivate var failoverRisks: [String] {
    let listsSeveralMembers = FailoverTimes(events: assessment.timelineEvents).reconnection != nil
    guard listsSeveralMembers, assessment.failover.memberLossMayRestartLeaders else { return [] }
    return [
      "a restart of the controller manager and the scheduler after the loss of an etcd member"
    ]
  }
}
