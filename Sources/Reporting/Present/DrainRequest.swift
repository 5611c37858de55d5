package import ClusterModel
internal import FaultTolerance
internal import Syntax

/// A `can-drain` query: whether some machines can be taken down now.
package struct DrainRequest {
  /// The answer in one word.
  package enum Status: String, CaseIterable { case yes, no, unknown }

  private let machines: [String]
  /// The number of further machine failures that must stay tolerated.
  package var leave = 0
  /// Whether a single snapshot of a running cluster is enough.
  package var isQuick = false
  /// Whether the control-plane nodes are cordoned permanently, to keep workloads off them.
  package var acceptsAllCordoned = false

  package init(machines: [String]) { self.machines = machines }

  /// Returns the answer for the cluster that has the machines.
  package func answer(_ clusters: [Cluster]) -> DrainReport {
    var report = locate(in: clusters)
    report.machines = machines
    return report
  }

  private func locate(in clusters: [Cluster]) -> DrainReport {
    let all = clusters.flatMap { $0.nodes.map(\.name) + $0.stated.workerNames }
    let machines = self.machines.map { name in
      // A hostname may be fully qualified while the node name is not, or the reverse.
      let near = all.filter { HostName.areEquivalent($0, name) }
      return clusters.lazy.compactMap { $0.machine(at: name) }.first
        ?? (near.count == 1 ? near[0] : name)
    }
    let owners = clusters.filter { machines.contains(where: $0.hasMachine) }
    let stranger = machines.first { name in !owners.contains { $0.hasMachine(name) } }
    if let stranger {
      if let failure = clusters.flatMap(\.failedRequests).first(where: \.concernsWorkers) {
        return .blocked(by: failure)
      }
      let names = clusters.flatMap { $0.controlPlaneNodes.map(\.name) + $0.externalMemberMachines }
        .uniqued
      let known = names.isEmpty ? "" : " (control plane: \(Wording.listed(Array(names.prefix(9)))))"
      return .unknown("the cluster has no machine named \(stranger)\(known)")
    }
    guard let cluster = owners.first, owners.count == 1 else {
      return .unknown(
        "clusters \(Wording.listed(owners.map(\.name))) each have a machine named "
          + "\(Wording.listed(machines, "or")); if they are the same cluster, pass --merge")
    }
    var report = answer(for: machines, Assessment(cluster))
    if report.status == .yes {
      report.notes +=
        cluster.missingFacts.filter { $0.fact == MissingFact.webhook }.map(\.message).uniqued
    }
    if report.status != .unknown, let note = cluster.savedOutputNote { report.notes.append(note) }
    return report
  }

  /// Returns the answer for machines that the assessed cluster knows by these names.
  func answer(for machines: [String], _ assessment: Assessment) -> DrainReport {
    let cluster = assessment.cluster
    let requestedMachines = machines.filter { !cluster.stated.workerNames.contains($0) }
    let leaving = machines.map { Element(.machine, $0) }
    if let outage = (assessment.now ?? assessment).dependencyOutage(afterFailing: leaving) {
      return DrainReport(.no, "no: without \(Wording.listed(machines)), \(outage.why)")
    }
    if requestedMachines.isEmpty {
      if let failure = cluster.failedRequests.first(where: \.concernsWorkers) {
        return .blocked(by: failure)
      }
      let verb = machines.count == 1 ? "runs" : "run"
      return DrainReport(
        .yes, "yes: \(Wording.listed(machines)) \(verb) no control-plane components")
    }
    var report = cluster.consideringMaintenance(
      evaluate(requestedMachines, assessment), draining: requestedMachines)
    guard let query = cluster.stated.presence.query else { return report }
    // The response to a failed request could have turned any other answer into a no.
    if report.status != .no, let failure = query.failures.first { return .blocked(by: failure) }
    if report.status == .yes, cluster.stated.presence.isFullyCordoned, !acceptsAllCordoned {
      return .unknown(
        "every control-plane node is cordoned, so others may be about to go down too; if they are "
          + "cordoned permanently, pass --all-cordoned", isTransient: true)
    }
    let awaited = cluster.stated.presence.awaitedLeases.filter {
      !requestedMachines.contains($0.machine ?? "")
    }
    if isQuick {
      report.notes.append("--quick took a single snapshot, which can miss a recent failure")
    } else if query.watch == nil, report.status == .yes || awaited.contains(where: \.isDisputed) {
      report.leasesToWatch = awaited.map(\.host)
      if awaited.isEmpty {
        report.notes.append(
          "there are no API server identity leases to watch, so a recent failure can be missed")
      }
    }
    return report
  }

  private func evaluate(_ requestedMachines: [String], _ assessment: Assessment) -> DrainReport {
    let cluster = assessment.cluster
    let gap = cluster.missingFacts.first {
      [MissingFact.formerMember, MissingFact.unknownMachine].contains($0.fact)
    }
    let answer = assessment.mayGoDown(requestedMachines, leaving: leave)
    guard cluster.stated.outages != nil else {
      // If the design cannot tolerate the drain, the answer is no whatever is running.
      if gap == nil, case .no = answer {
        var report = DrainReport(.no, answer.sentence(requestedMachines, assessment))
        report.isTransient = false
        return report
      }
      return .unknown(
        "the input does not show what is running now; to check the design instead, run "
          + "`haplan what-if --maintain \(requestedMachines[0])`")
    }
    if let gap { return .unknown(gap.message, isTransient: true) }
    if let refusal = cluster.refusal { return DrainReport(.no, "no: \(refusal)") }
    // With fewer etcd members than control-plane nodes, it is unknown which nodes have one.
    let areFewer = cluster.etcd.members.count < cluster.controlPlaneNodes.count
    if case .unknown = answer, !areFewer || !cluster.etcd.isComplete,
      let supposed = assessment.assumingTypicalTopology
    {
      // If all members are known, a machine cannot take an unknown member down with it.
      if cluster.isControlPlaneComplete, cluster.etcd.isComplete {
        let answer = supposed.assessment.mayGoDown(requestedMachines, leaving: leave)
        if answer.status == .yes { return report(answer, requestedMachines, supposed.assessment) }
        if case .unconfirmed = answer {
          return report(answer, requestedMachines, supposed.assessment)
        }
      }
      let best = supposed.assessment.mayGoDownAtBest(requestedMachines, leaving: leave)
      return .unknown(
        "\(supposed.ground): \(best.sentence(requestedMachines, supposed.assessment))")
    }
    if case .unknown(let reason) = answer, cluster.controlPlaneBasis == .unknown {
      return .unknown("\(reason); to confirm, add the output of `kubectl get nodes -o yaml`")
    }
    return report(answer, requestedMachines, assessment)
  }

  private func report(
    _ answer: DrainVerdict, _ requestedMachines: [String], _ assessment: Assessment
  )
    -> DrainReport
  {
    var report = DrainReport(answer.status, answer.sentence(requestedMachines, assessment))
    report.isTransient = answer.status != .yes
    guard answer.status == .yes else { return report }
    let cluster = assessment.cluster
    let cordoned = (cluster.stated.outages ?? []).filter { $0.cause == .cordoned }.map(\.name)
    let remaining = cluster.stated.presence.components.filter {
      !(requestedMachines + cordoned).contains($0.machine ?? $0.name)
    }
    report.evidence = remaining.evidenceLines
    let indirect = remaining.filter {
      $0.failureClass == .etcdMember && $0.evidence != .committedRenewal
    }
    if remaining.contains(where: { $0.evidence == .leaseRenewed }), !indirect.isEmpty {
      report.notes.append(
        "the lease renewals prove that etcd has quorum now, but not the health of \(indirect.spoken)"
      )
    }
    return report
  }
}

extension DrainReport {
  fileprivate static func blocked(by failure: LiveQuery.Failure) -> DrainReport {
    .unknown("\(failure.reason); \(failure.remedy)", isTransient: true)
  }
}

extension Cluster {
  /// Returns the name of the machine with this name, address or etcd member.
  package func machine(at address: String) -> String? {
    nodes.first { node in
      node.name == address || node.addresses.contains { $0.value == address }
    }?.name
      ?? etcd.members.first { member in
        member.name == address
          || (member.peerURLs + member.clientURLs).contains {
            EndpointURL.parse($0.value)?.host == address
          }
      }.map { machine(ofMember: $0.name) }
  }

  /// The requests of the live query that failed and could have changed an answer.
  package var failedRequests: [LiveQuery.Failure] { stated.presence.query?.failures ?? [] }

  /// The machines of etcd members that are external or whose node is unknown.
  fileprivate var externalMemberMachines: [String] {
    etcd.members.filter { $0.node.map { !nodes[$0].isControlPlane } ?? true }
      .map { machine(ofMember: $0.name) }
  }

  /// Returns whether the cluster has a machine with this name.
  fileprivate func hasMachine(_ name: String) -> Bool {
    nodes.contains { $0.name == name } || stated.workerNames.contains(name)
      || externalMemberMachines.contains(name)
      || balancers.contains { $0.name == name || $0.program?.name == name }
  }
}
