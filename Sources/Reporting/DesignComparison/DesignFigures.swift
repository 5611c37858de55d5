internal import ClusterModel
internal import FaultTolerance
internal import Rendering
internal import Rules
internal import Syntax

/// The column of one design, from the figures of `diff` and of its own table.
struct DesignFigures {
  /// The label of the last note.
  static let notCovered = "Not covered"

  /// The design's rows, each with one figure.
  private(set) var rows: [DesignComparison.Row] = []
  /// The limits of the figures, with one clause each.
  private(set) var caveats: [LabeledLine] = []
  /// Whether the figures leave out how clients reach the API, or rest on a typical topology.
  let isIncomplete: Bool
  /// Whether the design comes from options. It then has no load balancer on purpose, so that is not
  /// a missing fact.
  private let isGenerated: Bool
  /// Whether nothing is known about a load balancer. One note then stands for all that follows from it.
  private let lacksLoadBalancer: Bool

  /// `variants` are the same design under the requirements of the other designs.
  init(_ described: Assessment, variants: [Assessment], isGenerated: Bool) {
    let assessment = described.typicalTopology?.assessment ?? described
    let table = assessment.isPartial ? nil : ComponentTable(assessment)
    self.isGenerated = isGenerated
    isIncomplete =
      !isGenerated && (described.typicalTopology != nil || !assessment.coversClientAccess)

    var summary = described.summaryWithoutFix
    lacksLoadBalancer = isGenerated || summary.unknown.contains(.clientAccess(balancersFound: 0))
    if lacksLoadBalancer { summary.unknown.removeAll(where: \.isAboutClientAccess) }
    caveats = [LabeledLine]("Evaluated", [described.typicalTopology?.words]) + summary.caveatLines
    if lacksLoadBalancer { addCaveat(Self.notCovered, "the load balancer (LB)") }
    if assessment.cluster.spansSites { addCaveat(Self.notCovered, "latency between sites") }

    addSize(assessment)
    addTolerance(assessment, components: table?.rows ?? [])
    if let table { addFailover(assessment, table: table) }
    addSmallestOutage(assessment)
    addAvailability(described)
    addRequirements(([described] + variants).flatMap(RequirementResult.all).uniqued(by: \.id))

    // An unmet requirement has its own row, whichever design states it.
    let errors = summary.errors.count { $0 != Catalog.unmetRequirement.name }
    if errors > 0 {
      add("errors", .result, "config errors", DesignFigure("\(errors)"), isShown: false)
    }
    // In a design that is down or has a single point of failure, the opening reports the fault.
    if errors > 0, assessment.survivesAnyMachine, assessment.status(of: .controlPlane) == .works {
      addCaveat("Errors", "`haplan check` reports \(errors)")
    }

    for case .layer2Network(let level, _) in described.reviewAssumptions {
      // The names would differ between the designs, and so repeat the note.
      addCaveat(
        "Assumed",
        "the VIP can move between \(Words.plural(of: .domain(level))), which needs one layer 2 network or BGP"
      )
    }
    if assessment.elements(of: .loadBalancer).isEmpty,
      assessment.cluster.balancers.contains(where: { $0.kind != .nodeLocal })
    {
      addCaveat("Assumed", "the managed load balancer stays up")
    }
  }

  private mutating func add(
    _ id: String, _ group: DesignComparison.Group, _ title: String, _ value: DesignFigure,
    label: String? = nil, counting noun: String = "", isShown: Bool = true
  ) {
    rows.append(
      DesignComparison.Row(
        id: id, group: group, title: title, label: isShown ? label ?? title : nil, noun: noun,
        figures: [value]))
  }

  private mutating func addCaveat(_ label: String, _ text: String) {
    caveats.append(LabeledLine(label: label, text: text))
  }

  private mutating func addSmallestOutage(_ assessment: Assessment) {
    let isDown = assessment.status(of: .controlPlane) == .down
    let outage = ComponentTable.smallestOutage(assessment).flatMap { cut in
      cut.first.map { Words.counted(cut.count, Words.noun(of: $0.failureClass)) }
    }
    // It may count machines for one design and zones for another, which would mislead a reader.
    add(
      "smallestOutage", .result, "outage after losing",
      DesignFigure(isDown ? "already down" : outage ?? "unknown"), isShown: false)
  }

  private mutating func addAvailability(_ assessment: Assessment) {
    guard let (percentage, downtime) = assessment.availabilityWords,
      let share = assessment.unavailability(of: .apiWrite)
    else { return }

    add("availability", .result, "API availability", DesignFigure(percentage))
    add(
      "downtime", .result, "downtime",
      DesignFigure(downtime, cell: assessment.yearlyDowntime(unavailability: share)),
      label: "downtime per year")
    addCaveat("Failure rates", assessment.briefFailureRatePhrases.joined(separator: ", "))
    addCaveat(Self.notCovered, "downtime from other failures, failover or maintenance")
  }

  private mutating func addRequirements(_ results: [RequirementResult]) {
    for result in results {
      let meaning: DesignFigure.Meaning? =
        result.status == .notProven ? nil : .requirement(isMet: result.status == .met)
      if let scope = result.scope, !(lacksLoadBalancer && scope == .withoutClientAccess) {
        addCaveat("Requirements", "checked \(scope.qualifier)")
      }
      add(
        "requirement/\(result.id)", .requirements, result.text,
        DesignFigure(result.result, cell: result.status.word, meaning: meaning))
    }
  }

  private mutating func addSize(_ assessment: Assessment) {
    let cluster = assessment.cluster
    let etcd = EtcdFacts(cluster)
    func figure(_ count: Int) -> DesignFigure {
      cluster.isControlPlaneComplete
        ? DesignFigure("\(count)", meaning: .count(count)) : DesignFigure("at least \(count)")
    }
    var machines = figure(assessment.elements(of: .machine).count)
    if let datastore = cluster.stated.otherDatastore, !cluster.stated.usesSQLite {
      // The database's own machines are unknown, so the size cannot be ranked.
      machines = DesignFigure(machines.text, cell: "\(machines.text) plus \(datastore.value)")
    }
    add("machines", .size, "machines", machines)
    add(
      "nodes", .size, "control-plane nodes",
      figure(cluster.nodes.indices.count(where: cluster.isControlPlaneNode)))
    addLoadBalancers(assessment)
    guard cluster.datastoreName == nil else { return }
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
        label: type == .machine ? "machines of any kind" : nil,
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
      // Apart from an election, a client waits only for the load balancer's health checks and its VIP.
      let dependsOnBalancer =
        isMember ? election != nil : [.apiServer, .loadBalancer].contains(row.failureClass)
      let figure =
        time.map { DesignFigure($0) } ?? (dependsOnBalancer ? .setByLoadBalancer : .unknown)
      if time == nil, dependsOnBalancer, !lacksLoadBalancer {
        addCaveat(
          Self.notCovered, "the failover times that depend on the config of the load balancer (LB)")
      }

      if isMember {
        add(
          "failover/etcd-election", .failover, "etcd election",
          election.map { DesignFigure($0) } ?? .unknown)
      }
      add(
        "failover/\(row.failureClass.name)", .failover, Words.noun(of: row.failureClass), figure,
        label: isMember ? "etcd member (API errors)" : nil)
      if isMember, table.reconnection != nil, assessment.failover.memberLossMayRestartLeaders {
        addCaveat(
          "Risk",
          "losing an etcd member may restart the controller manager and the scheduler, or delay their failover"
        )
      }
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
