internal import ClusterModel
internal import FaultTolerance
internal import Rules
internal import Syntax

/// One cell of a comparison.
struct DesignFigure {
  /// The meaning of a cell, for the conclusion.
  enum Meaning: Equatable {
    case count(Int)
    case down
    case requirement(isMet: Bool)
  }

  let text: String
  /// `nil` if a count is unknown or only a bound, or if nothing depends on the value.
  let meaning: Meaning?

  init(_ text: String, meaning: Meaning? = nil) {
    self.text = text
    self.meaning = meaning
  }

  /// Returns a number of failures, or `nil` if it is unknown.
  static func tolerance(_ tolerance: FailureTolerance) -> DesignFigure? {
    if let count = tolerance.proven { return DesignFigure("\(count)", meaning: .count(count)) }
    return tolerance.limit.map { DesignFigure("unknown (at most \($0))") }
  }

  /// Returns a failover time, which is `nil` if it is unknown.
  static func time(_ words: String?) -> DesignFigure { DesignFigure(words ?? "unknown") }

  var count: Int? { if case .count(let count) = meaning { count } else { nil } }
}

/// The column of one design, from the figures of `diff` and of its own table.
struct DesignFigures {
  private(set) var all:
    [(id: String, group: DesignComparison.Group, title: String, noun: String, value: DesignFigure)] =
      []
  /// The limits of the figures, with one clause each.
  private(set) var caveats: [Summary.Line] = []
  /// The assumptions without which the design would survive fewer failures.
  private(set) var decisiveAssumptions: [String] = []
  /// The clauses that explain the failover times.
  private(set) var failoverNotes: [String] = []
  /// Whether the figures leave out how clients reach the API, or rest on a typical topology.
  let isIncomplete: Bool

  /// `variants` are the same design under the requirements of the other designs. A design that
  /// `isGenerated` has no load balancer on purpose, so that is not a missing fact.
  init(_ described: Assessment, variants: [Assessment], isGenerated: Bool) {
    let assessment = described.typicalTopology?.assessment ?? described
    let table = assessment.isPartial ? nil : ComponentTable(assessment)
    let components = table?.rows ?? []
    isIncomplete =
      !isGenerated && (described.typicalTopology != nil || !assessment.coversClientAccess)
    addSize(assessment)
    addTolerance(assessment, components: components)
    if let table { addFailover(assessment, table: table) }

    let isDown = assessment.status(of: .controlPlane) == .down
    let outage = ComponentTable.smallestOutage(assessment).flatMap { cut in
      cut.first.map { Words.counted(cut.count, Words.noun(of: $0.failureClass)) }
    }
    add(
      "smallestOutage", .result, "outage after losing",
      DesignFigure(isDown ? "already down" : outage ?? "unknown"))
    if let (percentage, downtime) = described.availabilityWords {
      add("availability", .result, "API availability", DesignFigure(percentage))
      add("downtime", .result, "downtime", DesignFigure(downtime))
    }
    for result in ([described] + variants).flatMap(RequirementResult.all).uniqued(by: \.id) {
      let meaning: DesignFigure.Meaning? =
        result.status == .notProven ? nil : .requirement(isMet: result.status == .met)
      add(
        "requirement/\(result.id)", .requirements, result.text,
        DesignFigure(result.result, meaning: meaning))
    }
    var summary = described.summaryWithoutFix
    if isGenerated { summary.unknown.removeAll(where: \.isAboutClientAccess) }
    // An unmet requirement has its own row, whichever design states it.
    let errors = summary.errors.count { $0 != Catalog.unmetRequirement.name }
    if errors > 0 {
      add("errors", .result, "config errors", DesignFigure("\(errors)"))
    }
    caveats = [Summary.Line]("Evaluated", [described.typicalTopology?.words]) + summary.caveatLines
    if described.availabilityWords != nil {
      caveats += [Summary.Line]("Failure rates", described.failureRatePhrases)
      caveats += [Summary.Line]("Left out of the availability", described.availabilityOmissions)
    }
    decisiveAssumptions = described.reviewAssumptions.map(\.text)
    if assessment.elements(of: .loadBalancer).isEmpty,
      assessment.cluster.balancers.contains(where: { $0.kind != .nodeLocal })
    {
      decisiveAssumptions.append("the managed load balancer stays up")
    }
    if isGenerated {
      caveats += [Summary.Line](
        "Not covered", ["the load balancer, which decides the failover times that are unknown"])
    }
    if assessment.cluster.spansSites {
      caveats += [Summary.Line]("Not covered", ["latency between sites"])
    }
  }

  private mutating func add(
    _ id: String, _ group: DesignComparison.Group, _ title: String, _ value: DesignFigure,
    counting noun: String = ""
  ) {
    all.append((id, group, title, noun, value))
  }

  private mutating func addSize(_ assessment: Assessment) {
    let cluster = assessment.cluster
    let etcd = EtcdFacts(cluster)
    func figure(_ count: Int) -> DesignFigure {
      cluster.isControlPlaneComplete
        ? DesignFigure("\(count)", meaning: .count(count)) : DesignFigure("at least \(count)")
    }
    add("machines", .size, "machines", figure(assessment.elements(of: .machine).count))
    add(
      "nodes", .size, "control-plane nodes",
      figure(cluster.nodes.indices.count(where: cluster.isControlPlaneNode)))
    guard cluster.datastoreName == nil else { return }
    let members = etcd.voters.map { "\($0) (\(cluster.etcd.quorum))" } ?? "unknown"
    add("members", .size, "etcd members (quorum)", DesignFigure(members))
    add(
      "topology", .size, "etcd topology",
      DesignFigure(etcd.topology == "mixed" ? "partly stacked" : etcd.topology))
  }

  private mutating func addTolerance(_ assessment: Assessment, components: [ComponentTable.Row]) {
    let cluster = assessment.cluster
    let figures = ClusterFigures.tolerances(of: ClusterFigures.evaluated(assessment, besides: nil))
    let down =
      assessment.status(of: .controlPlane) == .down ? DesignFigure("down", meaning: .down) : nil
    for type in [.machine, .etcdMember, .loadBalancer]
      + cluster.levelsWidestFirst.map(FailureClass.domain)
    {
      let figure = figures.first {
        $0.metric == .tolerance && $0.service == .controlPlane && $0.failureClass == type
      }
      guard let text = figure?.value.spoken else { continue }
      let tolerance = assessment.tolerance(against: type)
      var value = down ?? .tolerance(tolerance) ?? DesignFigure(text)
      // A component keeps its own figure in a faulty cluster, as do load balancers from a partial list.
      if down != nil || type == .loadBalancer && cluster.stated.balancersStatedAt == nil,
        let component = components.first(where: { $0.failureClass == type })
      {
        value = DesignFigure(component.state.tolerance.text)
      }
      add(
        "tolerance/\(type.name)", .tolerance,
        (type == .machine ? "any " : "") + Words.plural(of: type), value,
        counting: Words.noun(of: type))
      guard type == .machine else { continue }
      add(
        "tolerance/control-plane-node", .tolerance, "control-plane nodes",
        down ?? (tolerance == .unknown ? nil : nodeTolerance(assessment))
          ?? DesignFigure("unknown"),
        counting: "control-plane node")
    }
  }

  private mutating func addFailover(_ assessment: Assessment, table: ComponentTable) {
    for row in table.rows where row.canFailOver && !row.isSecondaryEtcd {
      var time = row.failover
      if row.failureClass == .etcdMember {
        let election = assessment.timing(.etcdElection).spoken
        add("failover/etcd-election", .failover, "etcd election", .time(election))
        time = Self.clientErrorsAfterMemberLoss(assessment)
        failoverNotes = Self.notesOnMemberLoss(assessment, reconnection: table.reconnection)
      }
      add(
        "failover/\(row.failureClass.name)", .failover, Words.noun(of: row.failureClass),
        .time(time))
    }
  }

  /// Returns the longest time for which clients can see errors after one etcd member or its machine
  /// fails, or `nil` if any part of it is unknown. The election alone would favor stacked etcd, where
  /// clients must also leave the member's API server.
  private static func clientErrorsAfterMemberLoss(_ assessment: Assessment) -> String? {
    let cluster = assessment.cluster
    let members = cluster.etcd.voters.map { Element(.etcdMember, $0.name) }
    let machines = cluster.etcd.voters.compactMap(\.node).map {
      Element(.node, cluster.nodes[$0].name)
    }
    let events = assessment.timelines(afterEach: (members + machines).map { [$0] }).flatMap(\.self)
    guard var errors = events.clientErrors else { return nil }
    if errors.isUnbounded { return FailoverTimes.unbounded }

    // The events belong to different failures, so only their upper limit holds for all.
    errors.earliestSeconds = 0
    return errors.spoken
  }

  private static func notesOnMemberLoss(_ assessment: Assessment, reconnection: String?) -> [String]
  {
    let cluster = assessment.cluster
    var notes = ["the time for an etcd member is how long clients can see errors after its loss"]
    if cluster.etcd.voters.compactMap(\.node).contains(where: cluster.isControlPlaneNode) {
      notes.append(
        "with stacked etcd, that includes the time to leave the API server on the same node")
    }
    if let reconnection {
      let restarts =
        assessment.failover.memberLossMayRestartLeaders
        ? ", and the controller manager and the scheduler may restart in that time" : ""
      notes.append(
        "an API server that lists several members can take \(reconnection) to leave a dead one"
          + restarts)
    }
    return notes
  }

  private func nodeTolerance(_ assessment: Assessment) -> DesignFigure? {
    let nodes = ReviewGroup.machines(of: assessment.cluster).first { $0.kind == .controlPlaneNode }
    return .tolerance(assessment.tolerance(among: nodes?.elements ?? []))
  }
}
