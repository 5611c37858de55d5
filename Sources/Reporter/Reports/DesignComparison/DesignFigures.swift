internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Rules
internal import Syntax

/// The figures of one design for JSON and CSV, which are those of `diff` and of its own table.
struct DesignFigures {
  /// The design's rows, each with one figure.
  private(set) var rows: [DesignComparison.Row] = []

  init(_ design: ComparedDesign) {
    let assessment = design.assessment
    let table = assessment.isPartial ? nil : ComponentTable(assessment)

    for figure in ComparableFigure.all {
      switch figure {
      case .parts: addMachines(assessment)
      case .etcd: addEtcd(assessment)
      case .outages: addSmallestOutage(assessment)
      case .tolerance(.controlPlane): addTolerance(assessment, components: table?.rows ?? [])
      case .availability(.apiWrite): addAvailability(design.described)
      case .times: if let table { addFailover(assessment, table: table) }
      case .requirements: addRequirements(design.requirements)
      // The tolerances of the whole control plane stand for these, and name their causes.
      case .status, .tolerance, .singlePoints, .availability, .replicas, .missingFacts: continue
      }
    }

    // An unmet requirement has its own row, whichever design states it.
    let errors = design.summary.errors.count { $0 != Catalog.unmetRequirement.name }
    if errors > 0 { add("errors", .result, "config errors", DesignFigure("\(errors)")) }
    if let cost = design.cost { add("cost", .result, "cost", DesignFigure(cost)) }
  }

  private mutating func add(
    _ id: String, _ group: DesignComparison.Group, _ title: String, _ value: DesignFigure,
    counting noun: String = ""
  ) {
    rows.append(
      DesignComparison.Row(id: id, group: group, title: title, noun: noun, figures: [value]))
  }

  private mutating func addSmallestOutage(_ assessment: Assessment) {
    let isDown = assessment.status(of: .controlPlane) == .down
    let outage = ComponentTable.smallestOutage(assessment).flatMap { cut in
      cut.first.map { Words.counted(cut.count, Words.noun(of: $0.failureClass)) }
    }
    add(
      "smallestOutage", .result, "outage after losing",
      DesignFigure(isDown ? "already down" : outage ?? "unknown"))
  }

  private mutating func addAvailability(_ assessment: Assessment) {
    guard let (percentage, downtime) = assessment.availabilityWords else { return }
    add("availability", .result, "API availability", DesignFigure(percentage))
    add("downtime", .result, "downtime", DesignFigure(downtime))
  }

  private mutating func addRequirements(_ results: [RequirementResult]) {
    for result in results {
      let meaning: DesignFigure.Meaning? =
        result.status == .notProven ? nil : .requirement(isMet: result.status == .met)
      add(
        "requirement/\(result.id)", .requirements, result.text,
        DesignFigure(result.result, meaning: meaning))
    }
  }

  private mutating func addMachines(_ assessment: Assessment) {
    let cluster = assessment.cluster
    func figure(_ count: Int) -> DesignFigure {
      cluster.isControlPlaneComplete
        ? DesignFigure("\(count)", meaning: .count(count)) : DesignFigure("at least \(count)")
    }
    var machines = figure(assessment.elements(of: .machine).count)
    if cluster.stated.otherDatastore != nil, !cluster.stated.usesSQLite {
      // The database's own machines are unknown, so the size cannot be ranked.
      machines = DesignFigure(machines.text)
    }
    add("machines", .size, "machines", machines)
    add(
      "nodes", .size, "control-plane nodes",
      figure(cluster.nodes.indices.count(where: cluster.isControlPlaneNode)))
    addLoadBalancers(assessment)
  }

  private mutating func addEtcd(_ assessment: Assessment) {
    let cluster = assessment.cluster
    guard cluster.datastoreName == nil else { return }

    let etcd = EtcdFacts(cluster)
    let members = etcd.voters.map { "\($0) (\(cluster.etcd.quorum))" } ?? "unknown"
    add("members", .size, "etcd members (quorum)", DesignFigure(members))
    add(
      "topology", .size, "etcd topology",
      DesignFigure(etcd.topology == "mixed" ? "partly stacked" : etcd.topology))
    for level in cluster.levelsWidestFirst { addSpread(over: level, in: assessment) }
  }

  private mutating func addLoadBalancers(_ assessment: Assessment) {
    let shared = assessment.cluster.balancers.filter { $0.kind != .nodeLocal }
    if shared.isEmpty { return }

    let kinds = shared.grouped(by: \.kind).map { group in
      group[0].kind == .other ? "\(group.count)" : "\(group.count) \(group[0].kind.rawValue)"
    }
    let bound = assessment.entryPoint.isUncounted ? "at least " : ""
    add(
      "loadBalancers", .size, "load balancers", DesignFigure(bound + kinds.joined(separator: ", ")))
  }

  /// Adds the number of voting members in each failure domain, such as `2-1`, which explains most
  /// tolerances for that type of domain. It is left out unless each member is in exactly one.
  private mutating func addSpread(over level: String, in assessment: Assessment) {
    let cluster = assessment.cluster
    let counts = VoterDistribution(cluster.etcd, at: level, in: cluster).sizes
    let isEachInOne = !counts.isEmpty && counts.reduce(0, +) == cluster.etcd.voters.count
    guard cluster.etcd.isComplete, isEachInOne else { return }

    add(
      "spread/\(level)", .size, "etcd members per \(DomainType(level).noun)",
      DesignFigure(counts.map(String.init).joined(separator: "-"), meaning: .count(counts.count)))
  }

  private mutating func addTolerance(_ assessment: Assessment, components: [ComponentTable.Row]) {
    let cluster = assessment.cluster
    let rows = assessment.assumingTypicalEtcd.tolerance(of: .controlPlane)
    let down =
      assessment.status(of: .controlPlane) == .down ? DesignFigure("down", meaning: .down) : nil
    for type in [.machine, .etcdMember, .loadBalancer]
      + cluster.levelsWidestFirst.map(FailureClass.domain)
    {
      guard let text = rows.first(where: { $0.failureClass == type })?.countText else { continue }
      let tolerance = assessment.tolerance(against: type)
      var value = down ?? .tolerance(tolerance) ?? DesignFigure(text)
      // A component keeps its own figure in a faulty cluster, as do load balancers from a partial list.
      if down != nil || type == .loadBalancer && cluster.stated.balancersStatedAt == nil,
        let component = components.first(where: { $0.failureClass == type })
      {
        value = DesignFigure(component.state.tolerance.text)
      }
      // A machine that the input only counts has a made-up name.
      if value.count == 0, type != .machine || !cluster.nodes.contains(where: \.isUnnamed) {
        let classes = type == .machine ? [.node, .machine] : [type]
        let points = assessment.singlePointsOfFailure(of: .controlPlane).certain
        value.causes =
          points.filter { classes.contains($0.failureClass) }
          .map { $0.isDomain ? Words.nameWithType($0) : $0.name }.uniqued
      }
      add(
        "tolerance/\(type.name)", .tolerance,
        (type == .machine ? "any " : "") + Words.plural(of: type), value,
        counting: Words.noun(of: type))
      guard type == .machine else { continue }
      add(
        "tolerance/control-plane-node", .tolerance, "control-plane nodes",
        down ?? (tolerance == .unknown ? nil : nodeTolerance(assessment)) ?? .unknown,
        counting: "control-plane node")
    }
  }

  private mutating func addFailover(_ assessment: Assessment, table: ComponentTable) {
    let election = assessment.timing(.etcdElection).spoken
    for row in table.rows where row.canFailOver && !row.isSecondaryEtcd {
      let isMember = row.failureClass == .etcdMember
      let time = isMember ? Self.clientErrorsAfterMemberLoss(assessment) : row.failover
      if isMember {
        add(
          "failover/etcd-election", .failover, "etcd election",
          election.map { DesignFigure($0) } ?? .unknown)
      }
      add(
        "failover/\(row.failureClass.name)", .failover, Words.noun(of: row.failureClass),
        time.map { DesignFigure($0) } ?? .unknown)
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

  private func nodeTolerance(_ assessment: Assessment) -> DesignFigure? {
    let nodes = ReviewGroup.machines(of: assessment.cluster).first { $0.kind == .controlPlaneNode }
    return .tolerance(assessment.tolerance(among: nodes?.elements ?? []))
  }
}
