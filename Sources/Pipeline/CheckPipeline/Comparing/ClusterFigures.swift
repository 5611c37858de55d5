internal import ClusterModel
package import FaultTolerance
internal import OutputSupport
package import Reports
internal import Syntax

/// The figures of one cluster that `diff` compares, in report order.
package struct ClusterFigures {
  /// One figure, with its labels and the direction that counts as better.
  package struct Figure {
    /// The direction in which a figure improves.
    enum Meaning {
      case moreIsBetter, lessIsBetter, neither
      /// The true value may be lower, so only a decrease proves anything.
      case upperBound
    }

    let metric: DiffReport.Metric
    let subject: String?
    var service: Service?
    var failureClass: FailureClass?
    let value: DiffReport.Value
    let meaning: Meaning
  }

  /// The evidence for the way from clients to the API, from the weakest to the strongest.
  package enum ClientAccess: Comparable { case unknown, assumed, known }

  package let summary: Summary
  /// Whether the input shows if the control plane survives a failure, once every component starts.
  package let hasVerdict: Bool
  /// How well the input shows the way from clients to the API.
  package let clientAccess: ClientAccess
  /// The summary of the assumed topology, if the input leaves the real one unknown.
  private let assumedSummary: Summary?
  /// The assessment of the cluster as it is described.
  package let described: Assessment
  /// The assessment once every component starts.
  package let working: Assessment

  package init(_ assessment: Assessment) {
    described = assessment
    summary = assessment.summary
    let evaluated = assessment.assumingTypicalEtcd
    let started = evaluated.withoutStartupFailures
    hasVerdict = started.status(of: .controlPlane) == .down || started.machineTolerance != nil
    working = evaluated.onceStarted ?? evaluated
    if working.coversClientAccess {
      clientAccess = working.missingClientAccessFact == nil ? .known : .assumed
    } else {
      clientAccess = .unknown
    }
    assumedSummary = assessment.assumingTypicalTopology?.assessment.summaryWithoutFix
  }

  /// Returns whether less is known about client access than in an earlier version, other than because
  /// the control plane has outgrown the same load balancers.
  package func hasLostClientAccess(since earlier: ClusterFigures) -> Bool {
    clientAccess < earlier.clientAccess && !working.hasFoundBalancers(asGoodAs: earlier.working)
  }

  /// Returns the assessment behind the figures. If the etcd topology is unknown, it assumes stacked etcd as
  /// the verdict does, unless the `other` revision has external etcd.
  static func evaluated(_ described: Assessment, besides other: Cluster?) -> Assessment {
    other?.etcd.topology?.value == .external ? described : described.assumingTypicalEtcd
  }

  /// Returns the figures of an `evaluated` assessment, apart from its times.
  static func tolerances(of assessment: Assessment) -> [Figure] {
    ComparableFigure.all.flatMap { figure -> [Figure] in
      switch figure {
      case .etcd: etcd(EtcdFacts(assessment.cluster))
      case .outages: [outages(in: assessment.cluster)]
      case .status(let service): [status(of: service, in: assessment)]
      case .tolerance(let service): tolerances(of: service, in: assessment)
      case .singlePoints(let service): singlePoints(of: service, in: assessment)
      case .availability(let service):
        service == .apiWrite ? downtime(of: service, in: assessment) : []
      // These need both revisions, and have comparisons of their own: `ChangeSummary`, `TimeChanges`,
      // `addingCertainLosses`, `lossesOfEvidence` and `RequirementChanges`.
      case .parts, .times, .replicas, .missingFacts, .requirements: []
      }
    }
  }

  /// Returns the parts of the summary that count as a change: its claims and their evidence, but
  /// not its advice. Paths lose the `root` prefix, which always differs between the sides.
  package func claims(below root: String) -> [String] {
    let texts = [summary, assumedSummary].compactMap(\.self).flatMap { summary in
      var claims = summary
      // An unmet requirement is compared as a finding.
      (claims.source, claims.fixSteps, claims.next, claims.unmet) = (nil, [], [], [])
      claims.found = nil
      return [claims.headline] + claims.lines.map { "\($0.label): \($0.text)" }
    }
    return texts.map { $0.replacing(" \(root)/", with: " ") }
  }

  /// Lists the machines of a partly described cluster, because its headline only counts them.
  static func foundMachineNames(in cluster: Cluster, besides other: Cluster) -> [Figure] {
    guard !cluster.isControlPlaneComplete, !other.isControlPlaneComplete else { return [] }

    func figure(_ metric: DiffReport.Metric, _ subject: String, _ names: [String]) -> Figure {
      Figure(
        metric: metric, subject: subject,
        value: .init(names.isEmpty ? "none" : names.joined(separator: ", ")), meaning: .neither)
    }
    let nodes = figure(
      .nodesFound, "control-plane nodes found", cluster.controlPlaneNodes.map(\.name))
    let isEtcdPartial = [cluster, other].allSatisfy {
      !$0.etcd.isComplete && $0.controlPlaneNodes.isEmpty
    }
    let members = figure(.membersFound, "etcd members found", cluster.etcd.members.map(\.name))
    return isEtcdPartial ? [members] : [nodes]
  }

  private static func etcd(_ facts: EtcdFacts) -> [Figure] {
    func figure(
      _ metric: DiffReport.Metric, _ subject: String, _ value: Int?, _ meaning: Figure.Meaning
    ) -> Figure {
      Figure(
        metric: metric, subject: subject,
        value: .init(value.map { String($0) } ?? "unknown", number: value.map { Double($0) }),
        meaning: meaning)
    }
    return [
      figure(.voters, "etcd voting members", facts.voters, .neither),
      figure(.etcdTolerates, "etcd member failures tolerated", facts.tolerates, .moreIsBetter),
    ]
  }

  private static func outages(in cluster: Cluster) -> Figure {
    let names = cluster.spoken(cluster.stated.outages ?? [])
    return Figure(
      metric: .missing, subject: "already down",
      value: .init(
        names.isEmpty ? "nothing" : names.joined(separator: ", "), number: Double(names.count)),
      meaning: .lessIsBetter)
  }

  private static func status(of service: Service, in assessment: Assessment) -> Figure {
    let status = assessment.status(of: service)
    let rank: Double? =
      switch status {
      case .works: 1
      case .down: 0
      case .unknown: nil
      }
    return Figure(
      metric: .status, subject: nil, service: service, value: .init(status.name, number: rank),
      meaning: .moreIsBetter)
  }

  private static func tolerances(of service: Service, in assessment: Assessment) -> [Figure] {
    assessment.tolerance(of: service).map { row in
      Figure(
        metric: .tolerance, subject: "\(Words.plural(of: row.failureClass)) that can be lost",
        service: service, failureClass: row.failureClass,
        value: .init(
          row.countText,
          number: row.tolerance.limit.map { row.survivesAnyNumber ? .infinity : Double($0) }),
        meaning: row.tolerance.proven == nil ? .upperBound : .moreIsBetter)
    }
  }

  private static func singlePoints(of service: Service, in assessment: Assessment) -> [Figure] {
    // The length of a partial list proves nothing. `FigureChanges.addingCertainLosses` compares those.
    let points = assessment.singlePointsOfFailure(of: service)
    guard points.isComplete else { return [] }

    let extent = extent(ofSinglePoints: points.certain, in: assessment.cluster)
    return [
      Figure(
        metric: .singlePointsOfFailure, subject: "single points of failure", service: service,
        value: value(of: points, number: extent), meaning: .lessIsBetter)
    ]
  }

  private static func downtime(of service: Service, in assessment: Assessment) -> [Figure] {
    guard let availability = assessment.availability(of: service) else { return [] }

    let minutes = availability.downtimeMinutesPerYear
    let text = formatNumber(minutes)
    let words = assessment.availabilityWords(unavailability: availability.unavailability)
    return [
      Figure(
        metric: .downtimeMinutesPerYear,
        subject: "downtime (your assumptions, independent failures)", service: service,
        value: .init(
          text, spoken: words.downtime, precise: "\(text) minutes a year", number: minutes),
        meaning: .lessIsBetter)
    ]
  }

  /// Returns the single points of failure as a list. `number` ranks it.
  static func value(of points: SinglePointsOfFailure, number: Double? = nil)
    -> DiffReport.Value
  {
    guard let known = points.known else { return .init("unknown") }

    func listed(_ name: (Element) -> String) -> String {
      known.isEmpty ? "none" : known.map(name).joined(separator: ", ")
    }
    return .init(
      listed { $0.label }, spoken: listed { "\($0.failureClass.name) \($0.name)" }, number: number)
  }

  /// Returns the number by which single points of failure are compared. An API server that keeps the VIP is one
  /// only while its node holds that VIP, so it counts by its share of the nodes.
  private static func extent(ofSinglePoints points: [Element], in cluster: Cluster) -> Double {
    let servers = points.count { $0.failureClass == .apiServer }
    return Double(points.count - servers) + Double(servers)
      / Double(max(1, cluster.apiServers.count))
  }

  /// Returns the assessment that gives the times. Those in an installer's config apply to its nodes, however
  /// many there are.
  package static func timed(_ assessment: Assessment) -> Assessment {
    let lacksOnlyNodes =
      assessment.cluster.controlPlaneNodes.isEmpty && assessment.cluster.etcd.topology != nil
    return lacksOnlyNodes ? assessment.supposed ?? assessment : assessment
  }

  /// Returns the times that differ between healthy designs, and that no requirement limits.
  static func neutralTimes(of assessment: Assessment) -> [Figure] {
    let times: [(Timing, String, TimelineEvent.Kind)] = [
      (.vipFailover, "worst-case VIP failover", .vipMoves),
      (.balancerEjection, "worst-case time to drop a backend", .backendDropped),
      (.nodeToEviction, "worst-case time to pod eviction", .podsEvicted),
    ]
    let timed = timed(assessment)
    let events = timed.timelineEvents

    return times.map { timing, title, kind in
      // A default can change with the next version, so pinning it is a change too.
      let isDefault = events.contains { $0.kind == kind && $0.isDefault }
      return Figure(
        metric: .latestSeconds(timing), subject: title,
        value: value(of: timed.timing(timing), remark: isDefault ? " (default)" : ""),
        meaning: .neither)
    }
  }

  /// Returns the worst case of a time.
  static func value(of time: FailoverTime, remark: String = "") -> DiffReport.Value {
    let text = time.latestSeconds.map { "\(formatNumber($0)) s\(remark)" } ?? "unknown"
    let rounded = time.latestDigits.map { "\($0) s\(remark)" }
    return .init(text, spoken: rounded, precise: text, number: time.latestSeconds)
  }

  /// Formats a number with at most two decimal places and no trailing zeros.
  package static func formatNumber(_ number: Double) -> String {
    let hundredths = (number * 100).rounded() / 100
    return hundredths == hundredths.rounded() && hundredths.magnitude < 1e15
      ? String(Int(hundredths)) : String(hundredths)
  }
}
