internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Rules
internal import Syntax

/// One row of a comparison for people.
struct ComparisonRow {
  let label: String
  /// The cell of each design.
  let cells: [ReviewGrid.Cell]

  init(_ label: String, _ cells: [ReviewGrid.Cell]) {
    self.label = label
    self.cells = cells
  }

  /// The row with only the results, for a table with a row per design.
  var withoutCauses: ComparisonRow { ComparisonRow(label, cells.map { .init($0.text, $0.tone) }) }

  var differs: Bool { Set(cells.map(\.plainText)).count > 1 }
}

extension ReviewGrid.Cell {
  /// The cell for a fact that a design's input does not give.
  static var notStated: Self { .init("not stated") }
}

/// Chooses the rows of a comparison for people.
extension DesignComparison {
  /// The most designs that can be read side by side. More get a row each.
  static let maxDesignsSideBySide = 6

  var tableRows: [ComparisonRow] {
    let failures = ComparedFailures(
      designs: designs, isBrief: designs.count > Self.maxDesignsSideBySide && !isDetailed)
    return requirementResults + sizeRows + placementRows + failures.rows + timeRows + optionalRows
  }

  private func row(_ label: String, _ text: (ComparedDesign) -> String) -> ComparisonRow {
    ComparisonRow(label, designs.map { .init(text($0)) })
  }

  private var requirementResults: [ComparisonRow] {
    designs.flatMap(\.requirements).uniqued(by: \.id).map { requirement in
      let cells = designs.map { design -> ReviewGrid.Cell in
        guard let own = design.requirements.first(where: { $0.id == requirement.id }) else {
          return .notStated
        }
        let showsCause = !own.witness.isEmpty && designs.count <= Self.maxDesignsSideBySide
        return .init(
          own.status.word, detail: showsCause ? own.reason(in: design.failures) : nil, own.tone)
      }
      return ComparisonRow("Required: \(requirement.text)", cells)
    }
  }

  private var sizeRows: [ComparisonRow] {
    let balancers = row("Load balancers", \.balancerText)
    return [row("Machines", \.machineText), row("etcd quorum", \.quorumText)]
      + (balancers.differs || isDetailed ? [balancers] : [])
  }

  /// The number of etcd members in each failure domain, for the types that some design cannot lose.
  private var placementRows: [ComparisonRow] {
    rows.filter { $0.id.hasPrefix("spread/") }.compactMap { spread in
      let tolerances = figures("tolerance/\(spread.id.trimmingPrefix("spread/"))")
      guard isDetailed || tolerances.contains(where: { $0?.count == 0 }) else { return nil }
      return ComparisonRow(spread.title, spread.values.map { $0.map { .init($0) } ?? .notStated })
    }
  }

  private var timeRows: [ComparisonRow] {
    let leases = row("Lease / renew / retry", \.leaseText)
    let hasLimit = designs.contains {
      $0.assessment.cluster.stated.requirements?.controllerTakeover != nil
    }
    var rows = [row("Controller failover", \.failoverText)]
    // This is the price of a short lease.
    let stalls = row("API outage that restarts a leader", \.stallText)
    if stalls.differs { rows.append(stalls) }
    if leases.differs || hasLimit || isDetailed { rows.append(leases) }
    guard isDetailed else { return rows }

    let labels = [
      "etcd-election": "etcd election", "etcd-member": "API errors after losing an etcd member",
      "api-server": "API server failover", "load-balancer": "VIP failover",
    ]
    return rows
      + allRows.filter { $0.group == .failover }.compactMap { figure in
        guard let label = labels[String(figure.id.trimmingPrefix("failover/"))] else { return nil }
        return ComparisonRow(label, figure.values.map { .init($0 ?? "none") })
      }
  }

  /// The rows that only some comparisons have. The availability needs failure rates, which the user has to give.
  private var optionalRows: [ComparisonRow] {
    var rows: [ComparisonRow] = []
    if designs.contains(where: { $0.described.availabilityWords != nil }) {
      rows.append(row("API availability") { $0.described.availabilityWords?.0 ?? "not stated" })
      rows.append(row("Downtime per year", \.downtimeText))
    }

    let findings = row("Config findings", \.findingText)
    if findings.differs || isDetailed && premises == nil { rows.append(findings) }
    if designs.contains(where: { $0.cost != nil }) {
      rows.append(row("Cost") { $0.cost ?? "not stated" })
    }
    return rows
  }
}

extension ComparedDesign {
  /// The control-plane nodes, and then the other machines: `3 + 3 etcd + 2 LB`.
  fileprivate var machineText: String {
    let cluster = assessment.cluster
    if cluster.stated.managedProvider != nil, cluster.nodes.isEmpty { return "managed" }

    let nodeCount = assessment.elements(ofKind: .controlPlaneNode).count
    let etcdHostCount = assessment.elements(ofKind: .etcdMachine).count
    let balancerCount = assessment.elements(of: .machine).count - nodeCount - etcdHostCount
    var parts = [cluster.isControlPlaneComplete ? "\(nodeCount)" : "at least \(nodeCount)"]
    if etcdHostCount > 0 { parts.append("\(etcdHostCount) etcd") }
    if balancerCount > 0 { parts.append("\(balancerCount) LB") }

    let isAssumed = described.typicalTopology != nil && !described.cluster.isControlPlaneComplete
    return parts.joined(separator: " + ") + (isAssumed ? " (assumed)" : "")
  }

  fileprivate var quorumText: String {
    let cluster = assessment.cluster
    if let datastore = cluster.datastoreName { return "no etcd (\(datastore))" }
    return EtcdFacts(cluster).voters.map { "\(cluster.etcd.quorum) of \($0)" } ?? "not stated"
  }

  /// The number and the kind of the load balancers, with their spread: `2 haproxy in 1 zone`.
  var balancerText: String {
    let cluster = assessment.cluster
    let shared = cluster.balancers.filter { $0.kind != .nodeLocal }
    guard !shared.isEmpty else {
      if !cluster.balancers.isEmpty { return "node-local" }
      return cluster.stated.balancersStatedAt == nil ? "not stated" : "none"
    }

    let kinds = shared.grouped(by: \.kind).map { group -> String in
      let kind = group[0].kind
      if kind == .cloud { return "managed" }
      if !kind.isSelfHosted { return kind.rawValue }
      if group.allSatisfy({ $0.node != nil }) {
        return
          "\(kind == .other ? "" : kind.rawValue + " ")on \(Words.counted(group.count, "node"))"
      }
      return "\(group.count)" + (kind == .other ? "" : " \(kind.rawValue)") + spread(of: group)
    }
    return (assessment.entryPoint.isUncounted ? "at least " : "") + kinds.joined(separator: ", ")
  }

  private func spread(of balancers: [LoadBalancer]) -> String {
    guard let level = assessment.cluster.mainLevel else { return "" }
    let domains = balancers.compactMap { $0.domains.first { $0.level == level }?.names }
    guard domains.count == balancers.count else { return "" }
    return " in \(Words.counted(Set(domains.joined()).count, DomainType(level).noun))"
  }

  fileprivate var failoverText: String {
    guard let failover else {
      let hasOneNode =
        assessment.cluster.isControlPlaneComplete && assessment.cluster.controlPlaneNodes.count == 1
      return hasOneNode ? "no standby" : "unknown"
    }
    let afterDomain = failover.domainSeconds.map {
      " (\(DomainType(failover.level).noun): \(text(ofSeconds: $0)))"
    }
    return text(ofSeconds: failover.seconds) + (afterDomain ?? "")
  }

  /// The timings of the controller manager and the scheduler, once if they are the same.
  fileprivate var leaseText: String {
    let timings = Component.electing.map { component in
      (described.replicaTimings(of: component) ?? assessment.replicaTimings(of: component) ?? [])
        .map { timings in
          [timings.lease, timings.renewDeadline, timings.retryPeriod].map(GoDuration.format).joined(
            separator: " / ")
        }.uniqued.joined(separator: ", ")
    }.map { $0.isEmpty ? "unknown" : $0 }
    return timings[0] == timings[1] ? timings[0] : "\(timings[0]) (scheduler: \(timings[1]))"
  }

  /// The shortest renew deadline, after which a leader that cannot reach the API exits.
  fileprivate var stallText: String {
    let timings = Component.electing.flatMap {
      described.replicaTimings(of: $0) ?? assessment.replicaTimings(of: $0) ?? []
    }
    return timings.map(\.renewDeadline).min().map {
      text(ofSeconds: Double($0) / Double(LeaseTimings.second))
    } ?? "unknown"
  }

  fileprivate var downtimeText: String {
    guard described.availabilityWords != nil, let share = described.unavailability(of: .apiWrite)
    else {
      return "not stated"
    }
    return described.yearlyDowntime(unavailability: share)
  }

  /// The number of findings of each severity, with their rules. The other rows show the faults of the topology.
  fileprivate var findingText: String {
    let findings = findings.filter { !$0.concernsTopology }
    guard !findings.isEmpty else { return "none" }

    let counts = findings.grouped(by: \.severity).map {
      Words.counted($0.count, $0[0].severity.rawValue)
    }
    return
      "\(counts.joined(separator: ", ")) (\(Words.truncated(findings.map(\.rule).uniqued, after: 2)))"
  }
}
